// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QString>

#include <cstdint>

namespace dlo {

namespace errorcodes {
Q_NAMESPACE

//! The problems that shared code tells apart. Scripts and the journal see these names in kebab-case, so never rename
//! one.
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
    FixNotFound,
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
    FileContent,
    FileEmpty,
    FileEncoding,
    FileExists,
    FileIsFolder,
    FileNotRead,
    FileNotWritten,
    FileTooLarge,
    HeadTooLarge,
    LetterTooLarge,
    PlanChange,
    PlanDamaged,
    PlanEmpty,
    PlanFile,
    PlanFileChanged,
    PlanFileInUse,
    PlanFileNotRead,
    PlanForeign,
    PlanIncomplete,
    PlanLettersFile,
    PlanLineTooLong,
    PlanMissingMember,
    PlanNewer,
    PlanTooLarge,
    PlanTooManyLetters,
    PlanUnknownMember,
    PlanWrongMember,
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
    KafkaOtherCluster,
    OtherAccount,
    OtherCluster,
    Proxy,
    ProxyAuthentication,
    ProxyNotFound,
    ProxyRefused,
    ProxyTimeout,
    ProxyTunnel,
    RedirectRefused,
    SecretCommand,
    SignInRequired,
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
    Withdrawn,
    Other, //!< a broker's own code, or none
};
Q_ENUM_NS(ErrorCode)

[[nodiscard]] QString codeName(ErrorCode code);
[[nodiscard]] ErrorCode errorCodeOf(const QString &name);
[[nodiscard]] bool operator==(const QString &name, ErrorCode code);

// These rely on the order of the enumerators.
[[nodiscard]] constexpr bool isProxyCode(ErrorCode code)
{
    return code >= ErrorCode::Proxy && code <= ErrorCode::ProxyTunnel;
}
[[nodiscard]] constexpr bool isProfilesCode(ErrorCode code)
{
    return code >= ErrorCode::ProfilesFaulty && code <= ErrorCode::ProfilesUnreadable;
}
[[nodiscard]] constexpr bool isFileCode(ErrorCode code)
{
    return code >= ErrorCode::FileContent && code <= ErrorCode::FileTooLarge;
}
[[nodiscard]] constexpr bool isPlanCode(ErrorCode code)
{
    return code >= ErrorCode::PlanChange && code <= ErrorCode::PlanWrongMember;
}
[[nodiscard]] constexpr bool isPlanFileAccessCode(ErrorCode code)
{
    return code >= ErrorCode::PlanFileChanged && code <= ErrorCode::PlanFileNotRead;
}

} // namespace errorcodes

using errorcodes::ErrorCode;
using errorcodes::errorCodeOf;

//! Error::code: an ErrorCode, or the text of a code that only one broker's folder knows. Text is parsed once, here.
class ErrorId
{
public:
    ErrorId() = default;
    ErrorId(ErrorCode code)
        : m_value(code)
    { }
    ErrorId(const QString &text);
    ErrorId(QLatin1StringView text)
        : ErrorId(QString(text))
    { }

    [[nodiscard]] ErrorCode value() const { return m_value; } //!< Other for a broker's code, and for none
    [[nodiscard]] const QString &brokerCode() const { return m_brokerCode; } //!< empty unless value() is Other
    [[nodiscard]] bool isEmpty() const { return m_value == ErrorCode::Other && m_brokerCode.isEmpty(); }
    //! As it is printed and stored.
    [[nodiscard]] const QString &text() const;
    operator const QString &() const { return text(); }

    bool operator==(const ErrorId &) const = default;
    bool operator==(ErrorCode code) const { return m_value == code; }
    bool operator==(const QString &code) const { return text() == code; }
    bool operator==(QLatin1StringView code) const { return text() == code; }
    bool operator==(const char16_t *code) const { return text() == QStringView(code); }

private:
    ErrorCode m_value = ErrorCode::Other;
    QString m_brokerCode;
};

} // namespace dlo
