// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "brokers/copyrules.h"
#include "brokers/headerrules.h"
#include "base/core/error.h"

#include <QString>

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace dlo {

struct LetterKey;

//! What a person may want of a broker.
enum class Ability : std::uint8_t
{
    ListQueues,
    ListGroups,
    ListLetters,
    Replay, //!< the broker's own move
    ReplayElsewhere, //!< the same, to another queue or partition
    Push,
    Remove,
    Depth,
    GroupDepth,
    DecryptOnRead, //!< single-message read gives plain text where the list gives an envelope
    Purge, //!< all dead letters of a queue, or of one group of it, in one call
    MoveAll, //!< the broker itself moves all letters of a dead-letter queue back to their queues (moves.h)
    MoveAllElsewhere, //!< the same, all to one queue
    CancelMove,
    SetPolicy, //!< where a queue's messages go once they were received too often
    AbilityCount
};

//! Why something is not possible. A view has a sentence for each.
enum class Reason : std::uint8_t
{
    None, //!< it is possible
    NotInThisVersion, //!< this broker has no such call
    CredentialMayNot, //!< this credential is not allowed to
    BlockedByProxy,
    NotOfThisBroker, //!< no version of this broker has it
    NotDocumented, //!< there is a call of which nobody wrote down how it works; the connection can switch it on
    NotProbed, //!< not connected yet
    ReadOnlyConnection, //!< the connection is set or locked read-only (added by the session)
    NothingSelected, //!< (added by the session)
    SelectOne, //!< works on one letter at a time (added by the session)
    CannotBeAddressed, //!< its id cannot be written into this broker's path without meaning something else
    PartitionReclaimed, //!< Queen 2.x: the row's partition is gone, the row can be read but not addressed
    ReceivingMovesLetters, //!< to be removed it must be received, and its queue hands on what is received too often
    LiveQueue, //!< no queue sends its dead letters there (added by the session)
    Handled, //!< it was redriven or discarded, and has to be reopened first (added by the session)
    NotDecryptable, //!< the payload is an envelope nobody here can open
    Busy, //!< an action on this letter is under way
    UnknownOutcome, //!< an earlier action on it has an unknown outcome, which is to be resolved first
    JournalUnusable, //!< the journal cannot be written, and nothing is sent without it (added by the session)
    NoManagementApi, //!< the broker's management API cannot be used: see BrokerInfo::limitations
    NoMessagingPort, //!< the port that carries messages cannot be used: see BrokerInfo::limitations
};

struct Permission
{
    Reason reason = Reason::NotProbed;
    [[nodiscard]] explicit operator bool() const { return reason == Reason::None; }
    bool operator==(const Permission &) const = default;
};

//! What removing a dead letter takes with it.
enum class RemovalReach : std::uint8_t
{
    RowOnly,
    AllGroupsRows, //!< Queen 1.x, 2.x: every consumer group's dead letter of this message (queen-http.md 3.4)
    LiveMessage, //!< Queen C++ 0.15: the stored message itself, also for groups that have not read it yet
};

//! What reading a list does to the letters in it.
enum class ReadEffect : std::uint8_t
{
    None,
    Audited, //!< nothing, but each reading is written down by somebody, and how often is limited (EZGH, 1.4)
    Received, //!< hides them for a while and raises their receive count (SQS, 2.3)
};

//! How the broker's own replay works.
enum class ReplayKind : std::uint8_t
{
    None,
    PushThenDelete, //!< two steps, new id each time; repeating may make a second copy (queen-http.md 3.1)
    AtomicMove, //!< one step, same id each time; repeating is harmless while the id is remembered (3.2)
};

//! How Lease::settle() takes a dead letter off the list.
enum class Settlement : std::uint8_t
{
    Delete, //!< a request removes it
    Acknowledge, //!< its delivery is acknowledged, which works only on the lease that holds it
    MarkHandled, //!< the broker keeps it, and HandledMarks hides it
};

//! What an equal LetterKey proves.
enum class Identity : std::uint8_t
{
    Strong, //!< it is the same message
    //! Only that the content is equal. rowId is a fingerprint and an occurrence, and the occurrences are numbered anew
    //! in each pass. That a key is listed after a crash does not prove that its settlement failed.
    Weak,
};

//! Whether the broker drops a push whose transaction id it has seen.
enum class Deduplication : std::uint8_t
{
    None,
    Window, //!< for a time that is set per queue and may be zero: Broker::dedupWindow()
    Forever,
};

//! What a broker can do, as data. The defaults promise nothing.
struct Capabilities
{
    std::array<Permission, size_t(Ability::AbilityCount)> abilities = {};
    RemovalReach removal = RemovalReach::RowOnly;
    ReplayKind replay = ReplayKind::None;
    Settlement settlement = Settlement::Delete;
    int deletesPerRequest = 1; //!< with Settlement::Delete: how many overlapping calls can share a request
    //! The client lets no more replays and deletes run at once, so a run starts no more. 0: no such limit.
    int removalsAtOnce = 0;
    //! Picks the letters that are marked as handled whatever \c settlement says, such as those of a stream. May be
    //! null.
    bool (*isSettledByMark)(const LetterKey &) = nullptr;
    Identity identity = Identity::Weak;
    Deduplication deduplication = Deduplication::None;
    //! A push that is dropped because its id is remembered says so. SQS answers as if it had stored it.
    bool tellsDuplicates = false;
    //! Of a message that is pushed.
    HeaderRules headers = {};
    //! What becomes of a message that the broker's own replay puts back, and of one that is pushed again.
    CopyRules replayed = {};
    CopyRules pushed = {};
    //! Other than None: nothing is read over and over unless the person asks for it.
    ReadEffect reading = ReadEffect::None;
    //! Dead letters lie in queues of their own (Queue::sources), not beside their queue.
    bool deadLetterQueues = false;
    //! Only what was received can be removed, and the oldest are received first: see Lease::reserve().
    bool removesByReceipt = false;
    //! A list begins with the newest failure, so that what is new is found without reading all.
    bool newestFirst = false;
    //! A list has the order of its queue, oldest first, and nothing else tells that order.
    bool listsInQueueOrder = false;
    //! Broker::read() honours LetterQuery::range, and sets DeadLetter::handling.
    bool readsRanges = false;
    //! Destination::partition is a number. Empty leaves the choice to the key of the message.
    bool numbersPartitions = false;
    //! For so long a purge may go on after its answer (SQS: 60).
    int purgeSeconds = 0;
    //! For so long after a change, Broker::depth() may still report the earlier value.
    int depthLagSeconds = 0;
    //! A purge skips messages that a consumer has received and not acknowledged.
    bool purgeSkipsUnacknowledged = false;
    //! What the broker decrypted it marks so. False: a payload that looks plain may have been encrypted at rest.
    bool marksDecrypted = false;
    //! Broker::push() honours PushItem::route.
    bool hasExchanges = false;
    //! A queue can show the messages of others: see Queue::readsFrom.
    bool hasReadingQueues = false;

    [[nodiscard]] Permission can(Ability ability) const { return abilities[size_t(ability)]; }
    [[nodiscard]] Settlement settlementOf(const LetterKey &letter) const
    {
        return isSettledByMark && isSettledByMark(letter) ? Settlement::MarkHandled : settlement;
    }
    [[nodiscard]] bool hasConsumerGroups() const { return can(Ability::ListGroups).reason != Reason::NotOfThisBroker; }
    //! Dead letters belong to a consumer group (Address::group). In a DLQ they never do.
    [[nodiscard]] bool lettersHaveGroups() const { return hasConsumerGroups() && !deadLetterQueues; }
    void set(Ability ability, Reason reason) { abilities[size_t(ability)] = {reason}; }
};

//! Something that the user should know about a connection that works only in part.
struct Limitation
{
    Error effect = {}; //!< BrokerDescriptor::explain() has the text for its code
    std::optional<Error> cause = std::nullopt;
    bool hidesQueues = false; //!< a part of the broker did not answer, so the latest lists lack its queues and groups
};

//! What probing found.
struct BrokerInfo
{
    QString product = {}; //!< "Queen"
    QString generation = {}; //!< the release line, such as "3.0" or "C++ 0.15"
    QString version = {}; //!< what the server says of itself; empty when it says nothing trustworthy
    //! The cluster or, where accounts share an address, the account. Empty: the broker does not tell this user.
    BrokerIdentity identity = {};
    bool isAccount = false; //!< \c identity is an account, not a cluster
    //! Where an ambient credential was found, such as "sso (work)". Not translated. Empty for an entered credential.
    QString credentialSource = {};
    bool throughProxy = false;
    Capabilities capabilities = {};
    std::vector<Limitation> limitations = {};

    //! The first limitation that comes from a failure, and that another probe may therefore lift. Null: none.
    [[nodiscard]] const Limitation *outage() const
    {
        for (const Limitation &limitation : limitations) {
            if (limitation.cause)
                return &limitation;
        }
        return nullptr;
    }
    //! Why the latest list of queues or groups is incomplete. Ask right after the call that has returned the list.
    [[nodiscard]] std::optional<Error> listGap() const
    {
        for (const Limitation &limitation : limitations) {
            if (limitation.hidesQueues)
                return limitation.cause;
        }
        return std::nullopt;
    }
};

} // namespace dlo
