// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/actionpolicy.h"

#include "brokers/queueroles.h"
#include "redrive/plan/planchoices.h"
#include "redrive/preconditions.h"
#include "session/session.h"

#include <algorithm>

namespace dlo {

ActionPolicy::ActionPolicy(Session &session)
    : m_session(session)
{
    m_readSoon.setSingleShot(true);
    connect(&m_readSoon, &QTimer::timeout, this, &ActionPolicy::readUnresolved);
    // Another connection may have acted on the same broker.
    connect(&session.journal(), &Journal::changed, this, [this] {
        if (m_session.client() && !m_readSoon.isActive())
            m_readSoon.start(200);
    });
    // A journal that can be read again may be another file.
    connect(&session.journal(), &Journal::openErrorChanged, this, [this] {
        if (m_session.client() && !m_session.journal().openError())
            readUnresolved();
        Q_EMIT changed();
    });
}

QCoro::Task<void> ActionPolicy::readUnresolved()
{
    const QPointer self(this);
    const quint64 mine = ++m_readings;
    const auto read = co_await m_session.journal().unfinished();
    if (!self || mine != m_readings || !read)
        co_return;
    m_unresolved.clear();
    for (const JournalEntry &entry : *read) {
        if (entry.broker == m_session.broker())
            m_unresolved.insert(entry.letter, entry);
    }
    Q_EMIT changed();
}

Permission ActionPolicy::mayAtAll(RedriveAction action, bool elsewhere) const
{
    if (!m_session.isReady())
        return {Reason::NotProbed};
    if (const Permission able = preconditions::ability(capabilities(), action, elsewhere, false); !able)
        return able;
    if (m_session.journal().openError())
        return {Reason::JournalUnusable};
    return {m_session.writeLock().isLocked() ? Reason::ReadOnlyConnection : Reason::None};
}

//! The connection first, then the selection, then the letter: the reason named is the one that would have to go first.
Permission ActionPolicy::mayWith(RedriveAction action, bool elsewhere, const DeadLetter *letter) const
{
    if (const Permission able = mayAtAll(action, elsewhere); !able)
        return able;
    if (letter == nullptr)
        return {Reason::NothingSelected};
    if (m_session.redriver().isBusy(letter->key()))
        return {Reason::Busy};
    if (m_unresolved.contains(letter->key()))
        return {Reason::UnknownOutcome};
    if (action != RedriveAction::Push && !letter->handling.isOpen())
        return {Reason::Handled};
    // A push does not need the row's address; whether the original may go with it, may(Remove) says.
    if (removesLetter(action, false))
        return m_session.client()->addressable(*letter);
    // Pushing an envelope would give consumers the envelope (queen-cpp-0.15-observed.md, "Encrypted queues").
    return {letter->protection == Protection::Envelope ? Reason::NotDecryptable : Reason::None};
}

Permission ActionPolicy::may(RedriveAction action, const DeadLetter *letter) const
{
    if (action == RedriveAction::MoveAll)
        return letter ? mayMoveAll(letter->address.queue) : mayMoveAll({});
    if (action == RedriveAction::Purge)
        return letter ? mayPurge(letter->address.queue, letter->address.group) : mayPurge({});
    return mayWith(action, false, letter);
}

Permission ActionPolicy::mayReplayElsewhere(const DeadLetter *letter) const
{
    return mayWith(RedriveAction::Replay, true, letter);
}

Permission ActionPolicy::mayPurge(const QString &queue, const QString &group) const
{
    const bool isOnlyWay = capabilities().can(Ability::Purge) && !capabilities().can(Ability::Remove);
    return mayWithAll(isOnlyWay ? RedriveAction::Purge : RedriveAction::Remove, queue, group);
}

Permission ActionPolicy::mayMoveAll(const QString &queue) const
{
    if (m_session.isReady() && m_session.moves().isRunning(queue))
        return {Reason::Busy};
    return mayWithAll(RedriveAction::MoveAll, queue, {});
}

Permission ActionPolicy::maySetPolicy() const
{
    if (!m_session.isReady())
        return {Reason::NotProbed};
    if (const Permission able = capabilities().can(Ability::SetPolicy); !able)
        return able;
    return {m_session.writeLock().isLocked() ? Reason::ReadOnlyConnection : Reason::None};
}

Permission ActionPolicy::mayReopen() const
{
    if (m_session.isReady() && !m_session.client()->reopener())
        return {Reason::NotOfThisBroker};
    return mayAtAll(RedriveAction::Remove, false); // it undoes the same mark
}

//! Of what is done to all letters of a queue, or of one group of it, at once.
Permission ActionPolicy::mayWithAll(RedriveAction action, const QString &queue, const QString &group) const
{
    if (const Permission able = mayAtAll(action, false); !able)
        return able;
    if (queue.isEmpty())
        return {Reason::NothingSelected};
    if (isLiveQueue(capabilities(), m_session.queues(), queue))
        return {Reason::LiveQueue};
    if (m_session.isBusy() || !m_session.runs().open().empty())
        return {Reason::Busy};
    const bool open = std::ranges::any_of(m_unresolved, [&](const JournalEntry &entry) {
        const auto &of = entry.letter;
        return of.queue == queue && (group.isEmpty() || of.group.isEmpty() || of.group == group);
    });
    return {open ? Reason::UnknownOutcome : Reason::None};
}

DraftRule ActionPolicy::draftRule(const DeadLetter &letter, Protection shown) const
{
    if (m_session.profile().temporary)
        return DraftRule::Temporary;
    if (letter.protection != Protection::Plain || shown != Protection::Plain)
        return DraftRule::Encrypted;
    const auto queue = std::ranges::find(m_session.queues(), letter.address.queue, &Queue::name);
    const auto encrypted = queue == m_session.queues().end() ? std::nullopt : queue->encrypted;
    if (encrypted)
        return *encrypted ? DraftRule::EncryptedQueue : DraftRule::Keep;
    return capabilities().marksDecrypted ? DraftRule::Keep : DraftRule::NotKnown;
}

std::optional<JournalEntry> ActionPolicy::unresolved(const LetterKey &key) const
{
    const auto found = m_unresolved.constFind(key);
    return found == m_unresolved.cend() ? std::nullopt : std::optional(*found);
}

QList<JournalEntry> ActionPolicy::unfinished() const
{
    QList<JournalEntry> entries = m_unresolved.values();
    std::ranges::sort(entries, std::ranges::greater(), &JournalEntry::id);
    return entries;
}

const Capabilities &ActionPolicy::capabilities() const
{
    return m_session.info().capabilities;
}

PartitionKind ActionPolicy::partitionKind() const
{
    if (capabilities().numbersPartitions)
        return PartitionKind::Number;
    if (capabilities().pushed.of(Trait::TransactionId).why == FateReason::RedriveId)
        return PartitionKind::None;
    return hasDlqs() ? PartitionKind::FifoGroup : PartitionKind::Name;
}

bool ActionPolicy::exists(Ability ability) const
{
    return capabilities().can(ability).reason != Reason::NotOfThisBroker;
}

RedriveAction ActionPolicy::preferredRedrive() const
{
    return dlo::preferredRedrive(capabilities());
}

bool ActionPolicy::marksHandled(const LetterKey &letter) const
{
    return capabilities().settlementOf(letter) == Settlement::MarkHandled;
}

bool ActionPolicy::previewReadsOnRequest() const
{
    const Capabilities &can = capabilities();
    return can.reading == ReadEffect::None || can.settlement != Settlement::Acknowledge;
}

bool ActionPolicy::countsOnlyReceives() const
{
    const Capabilities &can = capabilities();
    return can.reading == ReadEffect::Received && !can.hasExchanges;
}

} // namespace dlo
