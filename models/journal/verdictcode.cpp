// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/verdictcode.h"

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
using NamedCode = std::pair<VerdictCode, QLatin1StringView>;
constexpr std::array verdictNames{
    NamedCode{VerdictCode::Busy, "busy"_L1},
    NamedCode{VerdictCode::Claimed, "claimed"_L1},
    NamedCode{VerdictCode::Unresolved, "unresolved"_L1},
    NamedCode{VerdictCode::NotConnected, "not-connected"_L1},
    NamedCode{VerdictCode::ReadOnly, "read-only"_L1},
    NamedCode{VerdictCode::NotPermitted, "not-permitted"_L1},
    NamedCode{VerdictCode::OtherBroker, "other-broker"_L1},
    NamedCode{VerdictCode::OtherAccount, "other-account"_L1},
    NamedCode{VerdictCode::NoDestination, "no-destination"_L1},
    NamedCode{VerdictCode::InvalidDestination, "invalid-destination"_L1},
    NamedCode{VerdictCode::NoSource, "no-source"_L1},
    NamedCode{VerdictCode::IntoOwnDlq, "destination-is-dlq"_L1},
    NamedCode{VerdictCode::NoOriginal, "no-original"_L1},
    NamedCode{VerdictCode::NotAddressable, "not-addressable"_L1},
    NamedCode{VerdictCode::ReceivingMovesLetters, "receiving-moves-letters"_L1},
    NamedCode{VerdictCode::SentBefore, "sent-before"_L1},
    NamedCode{VerdictCode::AlreadyHandled, "already-handled"_L1},
    NamedCode{VerdictCode::Settled, "settled"_L1},
    NamedCode{VerdictCode::NoEntry, "no-entry"_L1},
    NamedCode{VerdictCode::Cancelled, "cancelled"_L1},
    NamedCode{VerdictCode::Journal, "journal"_L1},
    NamedCode{VerdictCode::JournalBehind, "journal-behind"_L1},
    NamedCode{VerdictCode::PartitionStopped, "partition-stopped"_L1},
    NamedCode{VerdictCode::NoPayload, "no-payload"_L1},
    NamedCode{VerdictCode::PayloadLeftOut, "payload-left-out"_L1},
    NamedCode{VerdictCode::BodyNotKept, "body-not-kept"_L1},
    NamedCode{VerdictCode::PlanOutdated, "plan-outdated"_L1},
    NamedCode{VerdictCode::NotDecryptable, "not-decryptable"_L1},
    NamedCode{VerdictCode::DoesNotApply, "does-not-apply"_L1},
    NamedCode{VerdictCode::PlanFileChanged, "plan-file-changed"_L1},
    NamedCode{VerdictCode::PlanFileNotRead, "plan-file-not-read"_L1},
    NamedCode{VerdictCode::SideEffects, "side-effects"_L1},
    NamedCode{VerdictCode::SideEffectsUnknown, "side-effects-unknown"_L1},
    NamedCode{VerdictCode::SharedId, "shared-id"_L1},
    NamedCode{VerdictCode::RemovalDeferred, "removal-deferred"_L1},
    NamedCode{VerdictCode::SentWithOther, "sent-with-other"_L1},
    NamedCode{VerdictCode::TakenAlong, "taken-along"_L1},
    NamedCode{VerdictCode::GoneByUs, "gone-by-us"_L1},
    NamedCode{VerdictCode::GoneMeanwhile, "gone-meanwhile"_L1},
    NamedCode{VerdictCode::GoneUnproven, "gone-unproven"_L1},
    NamedCode{VerdictCode::WasGone, "was-gone"_L1},
    NamedCode{VerdictCode::RowGone, "row-gone"_L1},
    NamedCode{VerdictCode::Buffered, "buffered"_L1},
    NamedCode{VerdictCode::OtherTransaction, "other-transaction"_L1},
    NamedCode{VerdictCode::AlreadyThere, "already-there"_L1},
    NamedCode{VerdictCode::SameId, "same-id"_L1},
    NamedCode{VerdictCode::MoveJoined, "move-joined"_L1},
    NamedCode{VerdictCode::KnownSent, "known-sent"_L1},
    NamedCode{VerdictCode::SentNow, "sent-now"_L1},
    NamedCode{VerdictCode::StillThere, "still-there"_L1},
    NamedCode{VerdictCode::TooEarly, "too-early"_L1},
    NamedCode{VerdictCode::TooLate, "too-late"_L1},
    NamedCode{VerdictCode::PayloadNotKept, "payload-not-kept"_L1},
    NamedCode{VerdictCode::NotStored, "not-stored"_L1},
    NamedCode{VerdictCode::CopyHidden, "copy-hidden"_L1},
    NamedCode{VerdictCode::CopyUnprovable, "copy-unprovable"_L1},
    NamedCode{VerdictCode::ScanFailed, "scan-failed"_L1},
    NamedCode{VerdictCode::ReplayFound, "replay-found"_L1},
    NamedCode{VerdictCode::PurgeUnproven, "purge-unproven"_L1},
    NamedCode{VerdictCode::MoveFound, "move-found"_L1},
    NamedCode{VerdictCode::NoMove, "no-move"_L1},
    NamedCode{VerdictCode::OtherMove, "other-move"_L1},
    NamedCode{VerdictCode::AmbiguousIdentity, "ambiguous-identity"_L1},
    NamedCode{VerdictCode::SavedCopy, "saved-copy"_L1},
    NamedCode{VerdictCode::RescueUnknown, "rescue-unknown"_L1},
    NamedCode{VerdictCode::RescueFailed, "rescue-failed"_L1},
    NamedCode{VerdictCode::RescueDoubled, "rescue-doubled"_L1},
    NamedCode{VerdictCode::SettledByHand, "settled-by-hand"_L1},
};
static_assert(verdictNames.size() + 1 == std::size_t(VerdictCode::SettledByHand));
} // namespace

QString codeName(VerdictCode code)
{
    const auto found = std::ranges::find(verdictNames, code, &NamedCode::first);
    return found == verdictNames.end() ? QString() : QString(found->second);
}

QString codeName(const LetterRefusal &refusal)
{
    const QString name = codeName(refusal.code);
    return name.isEmpty() ? refusal.detail : name;
}

VerdictCode verdictCodeOf(QStringView name)
{
    const auto found
        = std::ranges::find_if(verdictNames, [name](const NamedCode &each) { return each.second == name; });
    return found == verdictNames.end() ? VerdictCode::None : found->first;
}

QString codeName(HaltReason reason)
{
    switch (reason) {
    case HaltReason::None:
        break;
    case HaltReason::Auth:
        return u"auth"_s;
    case HaltReason::ReadOnly:
        return u"read-only"_s;
    case HaltReason::NotConnected:
        return u"not-connected"_s;
    case HaltReason::OtherAccount:
        return u"other-account"_s;
    case HaltReason::Journal:
        return u"journal"_s;
    case HaltReason::Tls:
        return u"tls"_s;
    case HaltReason::CannotRemove:
        return u"cannot-remove"_s;
    case HaltReason::Network:
        return u"network"_s;
    case HaltReason::Unavailable:
        return u"unavailable"_s;
    case HaltReason::RateLimited:
        return u"rate-limited"_s;
    case HaltReason::HeldByAnother:
        return u"held-by-another"_s;
    case HaltReason::FailureLimit:
        return u"failure-limit"_s;
    case HaltReason::CanaryDied:
        return u"canary-died"_s;
    case HaltReason::CanaryFailed:
        return u"canary-failed"_s;
    case HaltReason::CanaryUnchecked:
        return u"canary-unchecked"_s;
    case HaltReason::PlanFileChanged:
        return u"plan-file-changed"_s;
    case HaltReason::PlanFileNotRead:
        return u"plan-file-not-read"_s;
    case HaltReason::OrderInDoubt:
        return u"order-in-doubt"_s;
    case HaltReason::ServerRedrive:
        return u"server-redrive-running"_s;
    case HaltReason::SecondOperator:
        return u"second-operator"_s;
    case HaltReason::LeaseLost:
        return u"lease-lost"_s;
    case HaltReason::DestinationFull:
        return u"destination-full"_s;
    }
    return {};
}

} // namespace dlo
