// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <cstdint>
#include <QObject>

namespace dlo {

//! The enumerators give the stored and printed codes, so they must not be renamed.
inline namespace verdictcodes {
Q_NAMESPACE

//! Why an action ended as it did. The journal and the commands use codeName(), which must never change.
enum class VerdictCode : std::uint8_t
{
    None,
    BrokerRule, //!< the broker would refuse the payload or a header; the rule's own code is in the detail
    // Nothing was sent.
    Busy, //!< an action on this letter is under way
    Claimed, //!< another process works on it
    Unresolved, //!< an earlier action on it has an unknown outcome
    ClaimedByColleague, //!< a colleague is sending it, or has left its outcome unknown
    TeamUnreachable,
    NotConnected,
    ReadOnly,
    NotPermitted,
    OtherBroker,
    OtherAccount,
    NoDestination,
    InvalidDestination, //!< no queue or partition can have that name
    NoSource,
    DestinationIsDlq,
    NoOriginal, //!< Failure::lacksOriginal
    NotAddressable,
    ReceivingMovesLetters,
    SentBefore,
    AlreadyHandled, //!< it was redriven or discarded, and has not been reopened
    Settled, //!< the journal entry is closed already
    NoEntry,
    Cancelled,
    Journal, //!< the journal cannot be written
    JournalBehind, //!< nothing was sent, but the journal has it as begun
    PartitionStopped,
    NoPayload,
    PayloadLeftOut, //!< decrypted, and therefore not in the plan file
    BodyNotKept, //!< the broker stored the dead letter without its body, and will not replay it
    PlanOutdated, //!< the broker has more of the message than the plan
    NotDecryptable,
    DoesNotApply, //!< the change does not fit the payload
    PlanFileChanged,
    PlanFileNotRead,
    // The removal would take other dead letters along.
    SideEffects, //!< skipped, as asked
    SideEffectsUnknown, //!< the queue has unreadable rows
    SharedId, //!< a different message has the same transaction id
    RemovalDeferred, //!< sent; removed together with a later letter that has its transaction id
    SentWithOther, //!< its message was sent for another consumer group in this run
    // The dead letter was gone.
    TakenAlong, //!< removed together with another letter
    GoneByUs,
    GoneMeanwhile, //!< between our push and our removal: there may be two copies
    GoneUnproven, //!< by our replay or by someone else
    WasGone,
    RowGone, //!< someone else removed it
    // From the broker's response.
    Buffered,
    OtherTransaction,
    AlreadyThere,
    SameId, //!< AlreadyThere or SentNow; the broker does not say which
    MoveJoined,
    // From Redriver::resolve() and settle().
    KnownSent, //!< so it cannot be settled as not sent
    SentNow, //!< the first push had not been stored
    StillThere,
    TooEarly,
    TooLate, //!< the broker may not deduplicate a second push
    PayloadNotKept,
    NotStored, //!< a scan of the destination proved that the copy did not arrive
    CopyHidden, //!< an open transaction in the destination may hide the copy
    CopyUnprovable, //!< the copy is not in the destination, but may have been removed from it
    ScanFailed, //!< the destination could not be read
    ReplayFound, //!< the dead letter is gone, and its copy exists
    PurgeUnproven, //!< what is left failed at about the time of the purge
    MoveFound,
    NoMove,
    OtherMove,
    AmbiguousIdentity, //!< the broker cannot tell the letter from an identical one (Identity::Weak)
    SavedCopy, //!< the dead letter is gone and its copy may not have arrived; the trash has the message
    // A message on its last delivery was saved (RescueLog), and the trash has it.
    RescueUnknown, //!< it may have been renewed
    RescueFailed, //!< it was not renewed
    RescueDoubled, //!< it was renewed, but the original may still be there
    SettledByHand,
};
Q_ENUM_NS(VerdictCode)

//! Why a run or a preflight stopped by itself.
enum class HaltReason : std::uint8_t
{
    None,
    Auth,
    ReadOnly,
    NotConnected,
    OtherAccount,
    Journal,
    Tls,
    CannotRemove, //!< copies are accepted, removals are refused
    Network,
    Unavailable,
    RateLimited,
    HeldByAnother,
    FailureLimit,
    CanaryDied,
    CanaryFailed,
    CanaryUnchecked,
    PlanFileChanged,
    PlanFileNotRead,
    SecondOperator, //!< somebody else seems to redrive the same letters
    LeaseLost, //!< the broker took back the letters that the run held
    DestinationFull,
    OrderInDoubt, //!< the remaining messages would overtake one whose outcome is unknown
    ServerRedriveRunning, //!< the broker is redriving the same DLQ
    Buffering, //!< the broker accepts copies without storing them, as in maintenance mode
    FailedAgain, //!< more copies of a paced run than the failure limit allows
    ConsumerStalled, //!< it does not take the copies of a paced run
    PacingUnchecked, //!< a DLQ of a paced run cannot be counted or read
    RetryUnsafe, //!< a message that tries whether the consumer has recovered could be lost
    ClaimedByColleague,
    TeamUnreachable,
};
Q_ENUM_NS(HaltReason)

} // namespace verdictcodes

[[nodiscard]] constexpr bool isRescue(VerdictCode code)
{
    return code == VerdictCode::RescueUnknown || code == VerdictCode::RescueFailed
        || code == VerdictCode::RescueDoubled;
}

//! A request failed. The error tells whether at the broker, a proxy or a sign-in service.
[[nodiscard]] constexpr bool isConnectionTrouble(HaltReason reason)
{
    return reason == HaltReason::Auth || reason == HaltReason::Tls || reason == HaltReason::Network
        || reason == HaltReason::Unavailable || reason == HaltReason::RateLimited;
}

//! Why a letter is left alone before any request is made.
struct LetterRefusal
{
    VerdictCode code = VerdictCode::None;
    QString detail = {}; //!< the code of the broker's rule, or of the change that does not apply

    bool operator==(const LetterRefusal &) const = default;
    auto operator<=>(const LetterRefusal &other) const
    {
        return code != other.code ? code <=> other.code : detail.compare(other.detail) <=> 0;
    }
};

//! In kebab-case. Empty for None and BrokerRule.
[[nodiscard]] QString codeName(VerdictCode code);
[[nodiscard]] QString codeName(HaltReason reason);
//! The name of the code, or the detail where the code has none.
[[nodiscard]] QString codeName(const LetterRefusal &refusal);
//! None for a text that is no codeName().
[[nodiscard]] VerdictCode verdictCodeOf(QStringView name);

} // namespace dlo
