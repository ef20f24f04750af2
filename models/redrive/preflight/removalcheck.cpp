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

//! A copy that is sent replaces the payload, and a mark leaves it at the broker.
void RemovalCheck::addLoss(Loss &loss, const CheckedMessage &message, bool hasKey) const
{
    if (message.verdict.settlement == Settlement::MarkHandled)
        return;
    const auto isLost = [hasKey](const DeadLetter &row) {
        const auto kept = journalrow::payloadKept(row, hasKey);
        return kept != journalrow::Kept && kept != journalrow::Encrypted;
    };
    const DeadLetter &own = message.letter();
    const bool deletes = !message.isSent();
    const bool isReadLater = (plan().payloadsAtBroker && own.protection == Protection::Plain && !own.bodyNotKept)
        || (hasKey && PayloadRecovery::readsForTrash(plan(), own));
    qsizetype lost = deletes && !isReadLater && isLost(own) ? 1 : 0;
    for (const TakenAlong &other : message.removal.takenAlong)
        lost += (deletes || other.isOtherMessage) && isLost(other.letter) ? 1 : 0;
    loss.payloads += lost;
    if (lost > 0)
        loss.rows.push_back(message.row);
}

void RemovalCheck::add(const CheckedMessage &message)
{
    ++m_processed;
    m_hasDecrypted = m_hasDecrypted || hasDecrypted(message);
    if (!message.request.removes() || message.removal.kind == RemovalDecision::Kind::Defer)
        return;
    report().removed += 1 + std::ranges::count(message.removal.takenAlong, false, &TakenAlong::isSideEffect);
    addLoss(m_withKey, message, true);
    addLoss(m_withoutKey, message, false);
}

QCoro::Task<> RemovalCheck::finish()
{
    bool hasKey = m_encrypts;
    if (m_encrypts && m_hasDecrypted && context().journal) {
        using enum TrashEncryption::Purpose;
        auto asking = TrashEncryption::of(*context().journal).writeKey(context().isDryRun ? DryRun : Check);
        hasKey = (co_await asking).has_value();
    }
    Loss &loss = hasKey ? m_withKey : m_withoutKey;
    report().irreversible = loss.payloads;
    if (loss.payloads > 0) {
        QString why = tr("The trash cannot keep a payload that the broker does not provide.");
        if (loss.payloads > m_withKey.payloads)
            why = m_encrypts
                ? tr("The trash cannot keep decrypted payloads: the keychain does not provide an encryption key.")
                : tr("The trash keeps no decrypted payloads: that is switched off in the connection's settings.");
        findings().add(Finding::about(finding::irreversible, std::move(loss.rows)).because(why));
    }
    if (preconditions::reach(can(), plan().action, plan().removeOriginal) == RemovalReach::LiveMessage)
        findings().addCount(finding::liveMessage, m_processed);
    co_return;
}

} // namespace dlo
