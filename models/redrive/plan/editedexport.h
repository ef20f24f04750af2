// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "base/core/userfile.h"
#include "messages/exchange/lettersfile.h"
#include "redrive/republishrules.h"

#include <QCoreApplication>
#include <QHash>

#include <expected>
#include <stop_token>

namespace dlo {

//! An export whose payloads or headers the user has edited, as a fix for the dead letters that it was made of. For a
//! worker.
class EditedExport
{
    Q_DECLARE_TR_FUNCTIONS(EditedExport)
public:
    struct Fix
    {
        Change change = {};
        std::vector<DeadLetter> letters = {}; //!< those that it changes, in the order of the candidates
        qsizetype unchanged = 0; //!< rows
        std::vector<FileFault> problems = {}; //!< by line; their messages are not among \c letters
        QStringList ignoredHeaders = {}; //!< failure headers that were edited, but which no copy carries
    };

    [[nodiscard]] static std::expected<EditedExport, FileFault> read(const QString &file, userfile::Source source,
                                                                     const std::stop_token &stop = {});

    [[nodiscard]] bool has(const LetterKey &key) const { return m_rowsByKey.contains(key); }
    //! \a candidates: the open dead letters, or at least those that it has().
    [[nodiscard]] std::expected<Fix, FileFault> fixFor(std::vector<DeadLetter> candidates,
                                                       const RepublishRules &rules) const;

private:
    //! The payload to send in place of that of \a letter. Nothing if it was not edited. The error is a sentence.
    [[nodiscard]] static std::expected<std::optional<QByteArray>, QString> editOf(const ReadLetter &row,
                                                                                  const DeadLetter &letter,
                                                                                  const MessageDecoder &decoder);
    [[nodiscard]] FileFault problemIn(const ReadLetter &row, const QString &sentence) const;

    QString m_file;
    QHash<LetterKey, std::vector<ReadLetter>> m_rowsByKey;
    std::vector<FileFault> m_unreadable;
};

} // namespace dlo
