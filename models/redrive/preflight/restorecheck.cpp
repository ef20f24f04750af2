// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redrive/preflight/restorecheck.h"

#include "journal/entries/restores.h"
#include "journal/journalworker.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Those of \a rows that were reopened, or that have the ID that the broker gave a restored message.
Result<Finding::Rows> undoneAmong(JournalFile &file, const QString &broker, const PlannedLetters &letters,
                                  Finding::Rows rows)
{
    auto found
        = file.query(u"SELECT letter_key FROM reopens UNION ALL SELECT new_message_id FROM entries "
                     "WHERE broker=? AND new_transaction_id<>'' AND %1 AND new_message_id<>''"_s.arg(isRestoreRow()),
                     {broker});
    QSet<QString> undone;
    while (found.next())
        undone.insert(found.value(0).toString());
    if (undone.isEmpty())
        rows.clear();
    std::erase_if(rows, [&](quint32 row) {
        const LetterKey key = letters.key(row);
        return !undone.contains(key.rowId) && !undone.contains(key.toString());
    });
    return found.result(std::move(rows));
}

} // namespace

void RestoreCheck::add(const CheckedMessage &message)
{
    if (!plan().followsDecisions || message.isSent())
        return;
    const DeadLetter &letter = message.letter();
    const bool isReopened = letter.handling.isOpen() && letter.handling.at > 0;
    (isReopened || letter.transactionId.startsWith(restoreIdPrefix) ? m_restored : m_others).push_back(message.row);
}

QCoro::Task<> RestoreCheck::finish()
{
    if (!m_others.empty()) {
        const auto undone
            = co_await callJournal(context().journal, undoneAmong, context().origin.broker, plan().letters, m_others);
        std::ranges::copy(undone.value_or(m_others), std::back_inserter(m_restored));
    }
    findings().addRows(finding::deleteUndone, std::move(m_restored));
}

} // namespace dlo
