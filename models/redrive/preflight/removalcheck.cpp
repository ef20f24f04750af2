// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/removalcheck.h"

#include "journal/entries/journalrow.h"
#include "journal/trash/trashencryption.h"
#include "redrive/preconditions.h"

namespace dlo {

RemovalCheck::RemovalCheck(PreflightContext &context)
    : PreflightCheck(context)
    , m_encrypts(context.journal && TrashEncryption::of(*context.journal).encrypts(context.origin.connection))
{ }

bool RemovalCheck::hasDecrypted(const CheckedMessage &message) const
{
    const auto needsKey
        = [](const DeadLetter &row) { return journalrow::payloadKept(row, true) == journalrow::Encrypted; };
    const DeadLetter &own = message.letter();
    const OutgoingMessage &copy = message.message.content;
    const bool sendsPlainText = message.request.pushes()
        && ((copy.plainText && !copy.encryptedPlaces.contains(QString()))
            || (own.protection == Protection::Envelope && own.payload.view() != message.message.item.payload));
    return needsKey(own) || sendsPlainText || PayloadRecovery::readsForTrash(plan(), own)
        || std::ranges::any_of(message.removal.takenAlong, needsKey, &TakenAlong::letter);
}

void RemovalCheck::add(const CheckedMessage &message)
{
    ++m_processed;
    report().decrypted += hasDecrypted(message) ? 1 : 0;
    if (!message.request.removes() || message.removal.kind == RemovalDecision::Kind::Defer)
        return;
    const DeadLetter &own = message.letter();
    const bool deletes = !message.isSent();
    const auto isLost = [this](const DeadLetter &row) {
        const auto kept = journalrow::payloadKept(row, m_encrypts);
        return kept != journalrow::Kept && kept != journalrow::Encrypted;
    };
    const bool isReadLater = (plan().payloadsAtBroker && own.protection == Protection::Plain && !own.bodyNotKept)
        || (m_encrypts && PayloadRecovery::readsForTrash(plan(), own));
    const bool isReplaced = (message.isChanged || message.message.content.isUnwrapped) && own.payload.isPresent();
    ++report().removed;
    report().irreversible += (deletes || isReplaced) && !isReadLater && isLost(own) ? 1 : 0;
    for (const TakenAlong &other : message.removal.takenAlong) {
        report().irreversible += (deletes || other.isOtherMessage) && isLost(other.letter) ? 1 : 0;
        report().removed += other.isSideEffect ? 0 : 1;
    }
}

QCoro::Task<> RemovalCheck::finish()
{
    if (const qsizetype lost = report().irreversible; lost > 0)
        findings().add(Finding(finding::irreversible, lost)
                           .because(tr("The trash will not keep %Ln payload(s): encrypted, possibly encrypted, or not "
                                       "provided by the broker.",
                                       nullptr, int(lost))));
    if (preconditions::reach(can(), plan().action, plan().removeOriginal) == RemovalReach::LiveMessage)
        findings().addCount(finding::liveMessage, m_processed);
    co_return;
}

} // namespace dlo
