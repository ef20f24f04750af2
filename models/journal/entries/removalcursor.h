// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterentry.h"
#include "brokers/failures/failurerules.h"
#include "journal/journal.h"

namespace dlo {

class JournalFile;

//! What a journal entry did to the contents of a DLQ.
struct DlqChange
{
    enum class Kind : std::uint8_t
    {
        Removed,
        Attempted, //!< the message was in the DLQ, and may still be
        Restored, //!< it was put back from the trash
        Cleared, //!< a purge or a server-side redrive, whose messages are not recorded
    };

    Kind kind = Kind::Attempted;
    EpochMs at = 0;
    DeadLetter letter = {};
};

//! Moves the messages out of \a changes, and adds the stated time and group, which the journal omits. For a worker.
[[nodiscard]] std::vector<LetterEntry> takeLetters(std::vector<DlqChange> &changes, const FailureRules &rules);

/*! Reads the entries of one broker in short pieces, newest first. Each pass after the first returns only the entries
    that are new or were unfinished. For the journal's worker. */
class RemovalCursor
{
public:
    static constexpr qint64 maxEntries = 200'000; //!< in one pass

    RemovalCursor(QString broker, EpochMs since);

    [[nodiscard]] Result<std::vector<DlqChange>> next(JournalFile &file);
    [[nodiscard]] bool atEnd() const { return m_below == 0; } //!< next() then begins another pass
    [[nodiscard]] bool isTruncated() const { return m_isTruncated; }

private:
    [[nodiscard]] Result<std::vector<DlqChange>> beginPass(JournalFile &file);
    [[nodiscard]] Result<std::vector<DlqChange>> select(JournalFile &file, const QString &condition,
                                                        const QVariantList &values);

    QString m_broker;
    EpochMs m_since;
    // Entry IDs. The rest of the pass lies between m_above and m_below.
    qint64 m_newest = 0;
    qint64 m_above = 0;
    qint64 m_below = 0;
    QStringList m_unfinished;
    bool m_isTruncated = false;
};

} // namespace dlo
