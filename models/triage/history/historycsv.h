// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/savefile.h"
#include "journal/journal.h"
#include "messages/names/messagenamer.h"

#include <map>

namespace dlo {

class JournalArchive;

//! What an action did to one message, in words.
struct HistoryCsvRow
{
    JournalEntry entry = {}; //!< its ID is 0 for a message that its run has not started
    DeadLetter letter = {};
    QString name = {}; //!< only for an action on a whole queue, which has no message to be named after
    QString action = {};
    QString reason = {};
    QString result = {};
    QString verdict = {};
    QString details = {};
};

/*! The History page as a table for spreadsheets, without masked or decrypted values. The file appears, or is replaced,
    only in commit(). Errors are those of openForExport(). GUI thread; it writes on a worker, one call at a time. */
class HistoryCsv
{
public:
    HistoryCsv(const QString &path, JournalArchive &archive);

    QCoro::Task<Result<void>> begin();
    //! \a whole supplies the payloads that \a rows lack.
    using WholeLetter = std::function<DeadLetter(const DeadLetter &)>;
    QCoro::Task<Result<void>> append(std::vector<HistoryCsvRow> rows, WholeLetter whole = {});
    QCoro::Task<Result<void>> commit();
    [[nodiscard]] qint64 rowCount() const { return m_rowCount; }

private:
    struct Source
    {
        MessageDecoder decoder;
        MaskRules masks;
        MessageNamer namer;
    };
    using SourceKey = std::pair<QString, QString>; //!< broker and connection

    [[nodiscard]] QByteArray linesOf(const std::vector<HistoryCsvRow> &rows, const WholeLetter &whole) const;
    [[nodiscard]] QByteArray lineOf(const HistoryCsvRow &row, const LetterEntry &letter) const;

    SaveFile m_file;
    QPointer<JournalArchive> m_archive;
    std::map<SourceKey, Source> m_sources;
    qint64 m_rowCount = 0;
};

} // namespace dlo
