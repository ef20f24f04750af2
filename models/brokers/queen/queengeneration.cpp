// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queengeneration.h"
#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

/*! Of every copy: a message id and a time of its own, at the end of the partition (queen-http.md 3.2, 4 and 8). The
   number of failures is that of the partition and group: the Rust brokers set it back when a message is dead-lettered,
   C++ 0.15 does not (queen-cpp-0.15-observed.md, "Dead-lettering" and section AA). */
CopyRules rulesOfCopies(bool cpp)
{
    CopyRules rules;
    rules.setForNewMessage();
    if (cpp)
        rules.set(Trait::Attempts, Fate::Unknown, FateReason::CountedByPartition);
    rules.set(Trait::Headers, Fate::Lost, FateReason::NotCarried);
    rules.set(Trait::TraceId, Fate::Lost, FateReason::NotCarried);
    return rules;
}

//! The broker's own move, or push and delete of before 1.6 (queen-http.md 3.1, 3.2, 11 "replay loses …").
CopyRules rulesOfReplays(Generation generation)
{
    CopyRules rules = rulesOfCopies(false);
    if (generation != Generation::Rust14)
        rules.set(Trait::TransactionId, Fate::New, FateReason::FromRow);
    else
        rules.set(Trait::TransactionId, Fate::New, FateReason::BrokerMakesIt);
    if (generation == Generation::Raft)
        rules.set(Trait::Payload, Fate::Kept, FateReason::BytesKept);
    else
        rules.set(Trait::Payload, Fate::Unknown,
                  generation == Generation::Rust16 ? FateReason::BrokerReformats : FateReason::BrokerReprints);
    rules.set(Trait::Producer, Fate::Lost, FateReason::NotCarried);
    return rules;
}

//! A push of the listed payload, which has the stored bytes only from 2.7 (queen-http.md 2). The sender is the token's.
CopyRules rulesOfPushes(bool cpp)
{
    CopyRules rules = rulesOfCopies(cpp);
    rules.keepsOrder = true;
    rules.perRequest = mostPushItems;
    rules.set(Trait::TransactionId, Fate::New, FateReason::FromContent);
    rules.set(Trait::Payload, Fate::Unknown, cpp ? FateReason::BrokerRewrites : FateReason::BrokerReprints);
    rules.set(Trait::Producer, Fate::New, FateReason::OwnSender);
    return rules;
}

} // namespace

QString generationName(Generation generation, const QString &version)
{
    if (const auto number = QVersionNumber::fromString(version); number.segmentCount() >= 2)
        return u"%1.%2"_s.arg(number.majorVersion()).arg(number.minorVersion());
    switch (generation) {
    case Generation::Cpp015:
        return u"C++ 0.15"_s;
    case Generation::Rust14:
        return u"1.4"_s;
    case Generation::Rust16:
        return u"1.6"_s;
    case Generation::Raft:
        return u"2.x"_s;
    }
    return {};
}

bool isAtLeast27(const BrokerInfo &info)
{
    return info.capabilities.headers.carried || QVersionNumber::fromString(info.version) >= QVersionNumber(2, 7);
}

bool hasHiddenQueues(const BrokerInfo &info)
{
    return isAtLeast27(info) && QVersionNumber::fromString(info.version).majorVersion() < 3;
}

bool mayLeaveUnfiled(const BrokerInfo &info)
{
    return QVersionNumber::fromString(info.version) >= QVersionNumber(2, 12);
}

Capabilities capabilitiesOf(Generation generation)
{
    Capabilities can;
    for (size_t i = 0; i < size_t(Ability::AbilityCount); ++i)
        can.set(Ability(i), Reason::None);
    const bool cpp = generation == Generation::Cpp015;
    const bool moves = generation == Generation::Rust16 || generation == Generation::Raft;
    if (cpp) {
        can.set(Ability::Replay, Reason::NotInThisVersion);
        can.set(Ability::Purge, Reason::NotInThisVersion);
    }
    // Its dead letters lie beside their queue, and only a program goes through all of them.
    for (const auto ability : {Ability::MoveAll, Ability::MoveAllElsewhere, Ability::CancelMove, Ability::SetPolicy})
        can.set(ability, Reason::NotOfThisBroker);
    // 2.x hands out plain text without a word; the others say so when they decrypt, or do not in the list (section 9).
    can.newestFirst = generation != Generation::Cpp015; // that one sends all in one answer
    can.marksDecrypted = generation != Generation::Raft;
    if (!moves)
        can.set(Ability::ReplayElsewhere, Reason::NotInThisVersion);
    // Only 2.x counts the rows of one group; elsewhere the whole list would have to be read (queen-http.md 6.5).
    if (generation != Generation::Raft)
        can.set(Ability::GroupDepth, Reason::NotInThisVersion);
    // 1.x refreshes its counts about every 10 s (queen-http.md 6.5).
    if (!cpp && generation != Generation::Raft)
        can.depthLagSeconds = 15;
    // The Rust brokers decrypt in the list already.
    if (!cpp)
        can.set(Ability::DecryptOnRead, Reason::NotInThisVersion);
    can.removal = cpp ? RemovalReach::LiveMessage : RemovalReach::AllGroupsRows;
    can.removalsAtOnce = generation == Generation::Raft ? mostRaftRemovals : 0;
    can.replay = cpp ? ReplayKind::None : (moves ? ReplayKind::AtomicMove : ReplayKind::PushThenDelete);
    can.identity = Identity::Strong;
    // "unbounded, per partition" (queen-http.md section 4, "Dedup")
    can.deduplication = cpp ? Deduplication::Forever : Deduplication::Window;
    can.tellsDuplicates = true;
    can.headers.neverDropped = true;
    if (!cpp)
        can.replayed = rulesOfReplays(generation);
    can.pushed = rulesOfPushes(cpp);
    return can;
}

} // namespace dlo::queen
