// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QString>

#include <cstdint>

namespace dlo {

namespace errorcodes {
Q_NAMESPACE

/*! The problems that shared code tells apart. Error::code is text, because it also carries the brokers' own codes.
 * Scripts and the journal see these names in kebab-case, so never rename one. */
enum class ErrorCode : std::uint8_t
{
    // Alerts
    AlertRule,
    AlertRulesLeftOut,
    AlertRulesNewer,
    AlertRulesNotSaved,
    AlertRulesUnreadable,
    CommandCrash,
    CommandExit,
    CommandMany,
    CommandRefused,
    CommandStart,
    CommandTime,
    TooManyRules,
    WebhookKeychain,
    WebhookMany,
    WebhookNotMigrated,
    WebhookNotSaved,
    WebhookRefused,
    WebhookStatus,
    WebhookUnreadable,
    // Stored files
    DepthHistoryCorrupt,
    DepthHistoryForeign,
    DepthHistoryLocked,
    DepthHistoryNewer,
    DepthHistoryWaits,
    DraftTooLarge,
    DraftsCorrupt,
    DraftsForeign,
    DraftsFull,
    DraftsInUse,
    DraftsNewer,
    FixDecrypted,
    FixNameInvalid,
    FixNameTaken,
    FixNotFound,
    FixesDamaged,
    FixesLocked,
    FixesNewer,
    FixesTooLarge,
    FixesUnreadable,
    Journal,
    JournalCorrupt,
    JournalForeign,
    JournalGone,
    JournalInUse,
    JournalNewer,
    JournalOlder,
    JournalWorks,
    NoDraft,
    NotesUnreadable,
    ProfilesFaulty,
    ProfilesNotSaved,
    ProfilesUnreadable,
    UnknownSettings,
    // Keys
    KeyEmpty,
    KeyKnown,
    KeyLength,
    KeyNameEmpty,
    KeyNameLong,
    KeyNameTaken,
    KeyNotHex,
    KeychainDenied,
    NoKeychain,
    TooManyKeys,
    // Plans and exports
    ChangeDecrypted,
    FileExists,
    FileIsFolder,
    FileNotRead,
    FileNotWritten,
    HeadTooLarge,
    LetterTooLarge,
    PlanDamaged,
    PlanEmpty,
    PlanFileChanged,
    PlanFileInUse,
    PlanFileNotRead,
    PlanForeign,
    PlanIncomplete,
    PlanLettersFile,
    PlanMissingMember,
    PlanNewer,
    PlanTooLarge,
    PlanTooManyLetters,
    PlanUnknownMember,
    // Headers
    HeaderNameEmpty,
    HeaderNameInvalid,
    HeaderNameNotOfType,
    HeaderNameRepeated,
    HeaderNameReserved,
    HeaderNameTooLong,
    HeaderTypeUnknown,
    HeaderValueEmpty,
    HeaderValueNotBoolean,
    HeaderValueNotInteger,
    HeaderValueNotJson,
    HeaderValueNotNumber,
    HeaderValueNotOfType,
    HeaderValueNotText,
    HeaderValueNull,
    HeaderValueTooLong,
    HeadersNotCarried,
    HeadersTooLarge,
    HeadersTooMany,
    // Payloads
    CharacterNotAllowed,
    EmptyPayload,
    InvalidJson,
    InvalidUtf8,
    LoneSurrogate,
    NulCharacter,
    NumberOverflow,
    TooDeep,
    TooLarge,
    TooManyReferences,
    // Connections and responses
    AccountUnknown,
    BadOption,
    BadProxy,
    BadToken,
    Decompression,
    EndlessPages,
    Html,
    OtherAccount,
    ProxyAuthentication,
    ProxyTunnel,
    RedirectRefused,
    TlsFile,
    TooManyRedirects,
    WrongMember,
    // Queues and actions
    BeingPurged,
    BlankPartition,
    Busy,
    CannotBeAddressed,
    Claimed,
    Delayed,
    EmptyName,
    FifoNeedsGroup,
    HeldByAnother,
    InFlightLimit,
    InRetryQueue,
    KafkaDestinationPartition,
    LeaseLost,
    ListTooLong,
    LiveQueue,
    NoDeadLetterQueue,
    NoQueue,
    NotAttributed,
    NotConsumed,
    NotReached,
    NotReceived,
    NotSeen,
    OrderInDoubt,
    OwnDeadLetterQueue,
    PayloadsNotRead,
    QueueRoleUnknown,
    QueueTypeMismatch,
    QueueUrlOtherServer,
    ReadingMovesLetters,
    ReceiveCount,
    ReceiveResponseLost,
    RunNotKept,
    Settled,
    UnknownQueue,
    Other, //!< a broker's own code, or none
};
Q_ENUM_NS(ErrorCode)

[[nodiscard]] QString codeName(ErrorCode code);
[[nodiscard]] ErrorCode errorCodeOf(const QString &name);
[[nodiscard]] bool operator==(const QString &name, ErrorCode code);

} // namespace errorcodes

using errorcodes::ErrorCode;
using errorcodes::errorCodeOf;

} // namespace dlo
