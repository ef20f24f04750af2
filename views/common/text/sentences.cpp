// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "brokers/brokerregistry.h"
#include "brokers/deliverystore.h"
#include "brokers/endpointoptions.h"
#include "brokers/findingtypes.h"
#include "payload/fields/maskmarker.h"
#include "views/common/text/componentsentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"
#include "base/core/errorcode.h"
#include "redrive/pacing/returnedmessages.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

Message ofMalformed(const Error &error)
{
    switch (error.code.value()) {
    case ErrorCode::WrongMember:
        return {Tr::tr("The response has an unexpected format."),
                Tr::tr("Refresh. If the error persists, this broker version may be unsupported.")};
    case ErrorCode::EndlessPages:
        return {Tr::tr("The broker keeps returning the same messages, so the list never ends."),
                Tr::tr("Select a single queue or consumer group, or try again shortly.")};
    case ErrorCode::Decompression:
        return {Tr::tr("The response could not be decompressed."),
                Tr::tr("Refresh. If the error persists, check any proxy or gateway in front of the broker.")};
    default:
        return {Tr::tr("The response is not from this type of broker."),
                Tr::tr("Check that the address points to a broker, not a website.")};
    }
}

//! Conflicts with another action or window of this program.
std::optional<Message> ofOwnConflict(const Error &error)
{
    switch (error.code.value()) {
    case ErrorCode::Claimed:
        return Message{Tr::tr("Another window is processing this message."),
                       Tr::tr("Wait for it to finish, then refresh.")};
    case ErrorCode::Busy:
        return Message{Tr::tr("An action is in progress. Nothing was changed."),
                       Tr::tr("Wait for it to finish, then try again.")};
    case ErrorCode::JournalInUse:
        return Message{Tr::tr("The journal was not moved: another Dead Letter Office window or process is using it."),
                       Tr::tr("Close the other Dead Letter Office windows first.")};
    case ErrorCode::JournalWorks:
        return Message{Tr::tr("The journal is available again and was not moved.")};
    default:
        return std::nullopt;
    }
}

QString adviceWhileUnavailable(const Error &error)
{
    if (error.retryAfter)
        return Tr::tr("Try again in %1 s.").arg((error.retryAfter->count() + 999) / 1000);
    return Tr::tr("Try again shortly.");
}

Message ofProxy(const Error &error)
{
    if (error.code == ErrorCode::ProxyAuthentication)
        return {Tr::tr("The proxy requires a login, or rejected the username or password."),
                Tr::tr("Edit the connection and enter the proxy's username and password under “Network”.")};
    if (error.code == ErrorCode::ProxyTunnel)
        return {Tr::tr("The proxy did not open a connection to the server."),
                Tr::tr("Check the server's address, and that the proxy allows its host and port.")};
    const QString advice = Tr::tr("Check the connection's proxy settings and the network, then refresh.");
    if (error.kind == ErrorKind::Timeout)
        return {Tr::tr("Connecting through the proxy timed out."), advice};
    return {Tr::tr("The proxy could not be reached, or closed the connection."), advice};
}

Message ofKind(const Error &error)
{
    if (isProxyError(error))
        return ofProxy(error);
    if (error.code == ErrorCode::BadProxy)
        return {Tr::tr("The proxy setting is invalid."), Tr::tr("Edit the connection and correct it under “Network”.")};
    if (error.code == ErrorCode::TlsFile)
        return {Tr::tr("A certificate or key file could not be read."),
                Tr::tr("Check this connection's TLS settings.")};
    if (const auto conflict = error.kind == ErrorKind::Conflict ? ofOwnConflict(error) : std::nullopt)
        return *conflict;
    if (error.component != Component::Broker && error.kind != ErrorKind::Cancelled)
        return ofComponent(error);
    switch (error.kind) {
    case ErrorKind::Network:
        return {Tr::tr("The broker could not be reached, or the connection was lost."),
                Tr::tr("Check the address, the network and that the broker is running, then refresh.")};
    case ErrorKind::Timeout:
        return {Tr::tr("The request to the broker timed out."), Tr::tr("Refresh to see the current state.")};
    case ErrorKind::Tls:
        return {Tr::tr("A TLS connection could not be established."), Tr::tr("Check this connection's TLS settings.")};
    case ErrorKind::Auth:
        return {Tr::tr("The broker rejected the credentials."),
                Tr::tr("Re-enter the credentials. They may be incorrect or expired.")};
    case ErrorKind::Forbidden:
        return {Tr::tr("The credentials lack permission for this action."),
                Tr::tr("Use credentials with the required permission, or contact the broker's administrator.")};
    case ErrorKind::NotFound:
        return {Tr::tr("The item was not found on the broker."), Tr::tr("Refresh. Someone else may have handled it.")};
    case ErrorKind::RouteMissing:
        return {Tr::tr("The broker does not support this request.")};
    case ErrorKind::Conflict:
        return {Tr::tr("The broker rejected the request because it conflicts with the current state."),
                Tr::tr("Refresh and review the current state.")};
    case ErrorKind::RateLimited:
        return {Tr::tr("The broker is throttling requests."), adviceWhileUnavailable(error)};
    case ErrorKind::Unavailable:
        return {Tr::tr("The broker is temporarily unable to handle the request."), adviceWhileUnavailable(error)};
    case ErrorKind::Rejected:
        if (error.code == ErrorCode::TooManyRedirects)
            return {Tr::tr("The request failed after too many redirects.")};
        if (error.code == ErrorCode::RedirectRefused)
            return {Tr::tr("The request was redirected to an address that is not a broker.")};
        return {Tr::tr("The broker rejected the request.")};
    case ErrorKind::Malformed:
        return ofMalformed(error);
    case ErrorKind::TooLarge:
        return {Tr::tr("The response exceeds the size limit."),
                Tr::tr("Select a single queue or consumer group to load less at once.")};
    case ErrorKind::Cancelled:
        return {Tr::tr("The request was cancelled.")};
    }
    return {};
}

QString withServerWords(const QString &sentence, const Error &error)
{
    auto said = visible(error.serverText.simplified());
    if (said.isEmpty() && error.httpStatus > 0)
        return Tr::tr("%1 (HTTP %2)").arg(sentence, QString::number(error.httpStatus));
    if (said.isEmpty())
        return sentence;
    constexpr qsizetype longest = 300;
    if (said.size() > longest)
        said = said.left(longest) + u'…';
    // One arg() for all: the server's words may hold "%1" themselves.
    if (error.kind == ErrorKind::Malformed
        && (error.code == ErrorCode::WrongMember || error.code == ErrorCode::InvalidJson))
        return Tr::tr("%1 Location: “%2”.").arg(sentence, said); // our word for where it is, not the server's
    return error.httpStatus > 0
        ? Tr::tr("%1 Response (HTTP %3): “%2”").arg(sentence, said, QString::number(error.httpStatus))
        : Tr::tr("%1 Reason: “%2”").arg(sentence, said);
}

//! Of the file with the saved connections; serverText is where it is, or why.
std::optional<Message> ofProfiles(const Error &error)
{
    const auto &said = error.serverText;
    switch (error.code.value()) {
    case ErrorCode::ProfilesNotSaved:
        return Message{Tr::tr("The connections could not be saved. Nothing was changed. Reason: “%1”").arg(said),
                       Tr::tr("Check the settings folder's free space and permissions, then try again. Another window "
                              "may also be saving.")};
    case ErrorCode::UnknownSettings:
        return Message{said, {}};
    case ErrorCode::ProfilesFaulty:
        return Message{said, Tr::tr("Edit the connection, or correct the file and restart Dead Letter Office.")};
    default:
        break;
    }
    if (error.code != ErrorCode::ProfilesUnreadable)
        return std::nullopt;
    if (error.kind == ErrorKind::Malformed)
        return Message{Tr::tr("The connections file is damaged and was left unchanged. %1").arg(said),
                       Tr::tr("Repair or remove the file, then restart Dead Letter Office.")};
    return Message{Tr::tr("The connections file cannot be read and will not be overwritten. New connections will not "
                          "be saved. Reason: “%1”")
                       .arg(said),
                   Tr::tr("Check the settings folder's permissions, then restart Dead Letter Office.")};
}
} // namespace

Message ofError(const Error &error)
{
    if (const auto known = ofProfiles(error))
        return *known;
    if (const auto known = ofAlertRules(error))
        return *known;
    if (error.code == DeliveryStore::unreadableCode)
        return {Tr::tr("The queue was not read, because the file with its delivery count is damaged or unreadable: %1")
                    .arg(error.serverText),
                Tr::tr("Check the file's permissions, or delete it. Without it, the next read uses one delivery to "
                       "learn the count.")};
    if (error.mayHaveHappened && isIdentityError(error)) {
        Error cause = error;
        cause.mayHaveHappened = false;
        const Message known = ofError(cause);
        return {Tr::tr("%1 It is unknown whether the request took effect.").arg(known.what), known.next};
    }
    if (const auto known = ofBroker(error))
        return *known;
    Message message = ofKind(error);
    message.what = withServerWords(message.what, error);
    if (error.mayHaveHappened) {
        message.what = Tr::tr("%1 It is unknown whether the request took effect.").arg(message.what);
        message.next = Tr::tr("Do not retry until you have checked the outcome.");
    }
    return message;
}

Message ofLimitation(const Limitation &limitation)
{
    Message message = ofError(limitation.effect);
    if (!limitation.cause)
        return message;
    // The general advice for a network error is about the connection as a whole, which works.
    const auto specific = ofBroker(*limitation.cause);
    message.what += u' ' + ofError(*limitation.cause).what;
    if (specific && !specific->next.isEmpty())
        message.next = specific->next;
    return message;
}

QString whyNot(Reason reason)
{
    switch (reason) {
    case Reason::None:
        return {};
    case Reason::NotInThisVersion:
        return Tr::tr("Not supported by this broker version.");
    case Reason::NotOfThisBroker:
        return Tr::tr("Not supported by this broker type.");
    case Reason::NotDocumented:
        return Tr::tr("This feature is undocumented for this broker. If you know that it works, enable it in the "
                      "connection settings.");
    case Reason::CredentialMayNot:
        return Tr::tr("This connection's credentials lack permission for this action.");
    case Reason::BlockedByProxy:
        return Tr::tr("The broker's proxy blocks this request.");
    case Reason::NotProbed:
        return Tr::tr("Not connected yet, so the broker's capabilities are unknown.");
    case Reason::ReadOnlyConnection:
        return Tr::tr("This connection is read-only. Unlock it to send or delete.");
    case Reason::NothingSelected:
        return Tr::tr("No message is selected.");
    case Reason::SelectOne:
        return Tr::tr("Select a single message.");
    case Reason::CannotBeAddressed:
        return Tr::tr("The message's ID contains characters that this broker would misinterpret, so a different "
                      "message could be affected.");
    case Reason::PartitionReclaimed:
        return Tr::tr("The broker has reclaimed this message's partition. The message can only be read.");
    case Reason::ReceivingMovesLetters:
        return Tr::tr("Deleting it requires receiving messages from its queue, whose own redrive policy may then move "
                      "them to another queue.");
    case Reason::LiveQueue:
        return Tr::tr("No queue is known to use this one as its DLQ. Its messages may be waiting for a consumer.");
    case Reason::Handled:
        return Tr::tr("This message is already handled. Reopen it to redrive or discard it again.");
    case Reason::NotDecryptable:
        return Tr::tr("The payload is encrypted and cannot be decrypted locally.");
    case Reason::Busy:
        return Tr::tr("An action on this message is in progress.");
    case Reason::JournalUnusable:
        return Tr::tr("The journal is unavailable. Nothing can be sent or deleted without it.");
    case Reason::NoManagementApi:
        return Tr::tr("Requires the broker's management API, which is unavailable.");
    case Reason::NoMessagingPort:
        return Tr::tr("Requires the broker's messaging port, which is unavailable.");
    case Reason::UnknownOutcome:
        return Tr::tr("An earlier action on this message is unfinished. Resolve it first under “History”.");
    }
    return {};
}

QString refusal(const Broker::Refusal &refusal)
{
    if (refusal.code == maskmarker::refusalCode)
        return Tr::tr("The payload or a header contains the masked text %1. Replace it with the real value.")
            .arg(maskmarker::text);
    if (refusal.code == QLatin1StringView(finding::numbersMayBeRounded.code))
        return Tr::tr("The broker may have rounded long numbers, and their exact values could not be read.");
    if (refusal.code == ReturnedMessage::changedCode)
        return Tr::tr("Someone else has redriven it, and it failed again. It stays in the DLQ, because its payload is "
                      "not the reviewed one.");
    const auto isThisHarm = [&refusal](const FindingType *type) {
        return type->level == FindingLevel::Harm && refusal.code == QLatin1StringView(type->code);
    };
    if (std::ranges::any_of(findingTypes(), isThisHarm))
        return Tr::tr("Left out after the pause, because it would now do harm (%1).").arg(refusal.code);
    const auto located = [&refusal](const QString &withOffset, const QString &without) {
        return refusal.offset < 0 ? without : withOffset.arg(refusal.offset);
    };
    switch (errorCodeOf(refusal.code)) {
    case ErrorCode::InvalidJson:
        return Tr::tr("The payload is not valid JSON, which this broker requires.");
    case ErrorCode::TooLarge:
        return Tr::tr("The payload exceeds this broker's size limit.");
    case ErrorCode::EmptyPayload:
        return Tr::tr("This broker does not accept an empty payload.");
    case ErrorCode::InvalidUtf8:
        return located(Tr::tr("The payload has invalid UTF-8 at byte %1, which this broker cannot store."),
                       Tr::tr("The payload has invalid UTF-8, which this broker cannot store."));
    case ErrorCode::LoneSurrogate:
        return located(Tr::tr("This broker cannot store the unpaired surrogate (\\ud800–\\udfff) at byte %1."),
                       Tr::tr("This broker cannot store an unpaired surrogate (\\ud800–\\udfff)."));
    case ErrorCode::NulCharacter:
        return located(Tr::tr("This broker cannot store the character \\u0000 at byte %1."),
                       Tr::tr("This broker cannot store the character \\u0000."));
    case ErrorCode::NumberOverflow:
        return located(Tr::tr("The number at byte %1 is too large for this broker."),
                       Tr::tr("A number in the payload is too large for this broker."));
    case ErrorCode::CharacterNotAllowed:
        return located(Tr::tr("This broker does not accept the character at byte %1."),
                       Tr::tr("This broker does not accept a character in the payload."));
    case ErrorCode::TooDeep:
        return located(Tr::tr("The payload exceeds this broker's nesting limit at byte %1."),
                       Tr::tr("The payload exceeds this broker's nesting limit."));
    default:
        return Tr::tr("This broker would reject the payload (%1).").arg(refusal.code);
    }
}

} // namespace dlo::sentences
