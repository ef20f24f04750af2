// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/migration/signatures.h"

#include "brokers/failures/stacktrace.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/pointerpath.h"
#include "messages/diagnosis/brokenrule.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/cause/cachecontext.h"
#include "messages/diagnosis/cause/failurereading.h"
#include "messages/diagnosis/cause/maskedkey.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/queueexpectations.h"
#include "messages/diagnosis/readablepayload.h"
#include "messages/diagnosis/migration/echoedvalues.h"
#include "messages/diagnosis/migration/errorsignature.h"
#include "messages/diagnosis/migration/printedexception.h"

#include <QCache>

#include <mutex>

namespace dlo {

namespace {

//! Much quicker than FailureRules::read(), which alone knows whether the trace is that of the latest failure.
bool mayHaveValidatorTrace(const std::vector<Header> &headers, const MessageDecoder &decoder)
{
    return hasMappedTrace(decoder) || std::ranges::any_of(headers, [](const Header &header) {
               return header.value && stacktrace::isHeaderName(header.name)
                   && readErrorCached(stacktrace::withoutFrames(*header.value)).kind == ErrorReading::Kind::Validation;
           });
}

//! Empty unless it has a validator's text.
QString validatorTrace(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const QByteArrayView body = letter.protection == Protection::Plain ? letter.payload.view() : QByteArrayView();
    const Failure failure
        = decoder.settings().failures.value_or(FailureRules()).read(letter.headers, body, letter.address.queue);
    const QString trace = stacktrace::withoutFrames(failure.stackTrace.toUtf8());
    return readErrorCached(trace).kind == ErrorReading::Kind::Validation ? trace : QString();
}

/*! Without errors and healthy messages, as on most SQS and RabbitMQ queues, only names, types and the event type
   decide. A long list has few such shapes, so each is compared once. */
QString causeOfShape(const JsonIndex &json, QByteArray key, const Expectations &expected)
{
    struct Shape
    {
        std::vector<JsonIndex::Token> eventTypes;
        QString cause;
    };
    constexpr qsizetype mostBytes = 4'000'000;
    static std::mutex mutex;
    static QCache<QByteArray, Shape> shapes(mostBytes);
    const auto cached = [&key](const auto &make) {
        if (const std::scoped_lock lock(mutex); const Shape *known = shapes.object(key))
            return *known;
        Shape made = make();
        const std::scoped_lock lock(mutex);
        shapes.insert(key, new Shape(made), key.size());
        return made;
    };
    for (JsonIndex::Token at = 0; at < json.count(); ++at) {
        const QByteArrayView token = json.token(at);
        if (json.isName(at))
            key.append(token);
        else
            key.append(token[0] >= '-' && token[0] <= '9' ? '0' : token[0] == 'f' ? 't' : token[0]);
    }
    const Shape shape = cached([&json] {
        Shape found;
        for (JsonIndex::Token at = 0; at < json.count(); ++at) {
            if (json.isName(at)
                && fieldrole::isEventType(pointerpath::write(std::array{exactstring::unescape(json.token(at))})))
                found.eventTypes.push_back(at + 2);
        }
        return found;
    });
    key.append('=');
    for (const JsonIndex::Token value : shape.eventTypes)
        key.append(json.token(value));
    return cached([&] { return Shape{{}, diagnosedRule(diagnose({}, {}, json.text(), expected))}; }).cause;
}

QString diagnosedCause(const DeadLetter &letter, const QString &error, ErrorReading::Kind kind,
                       const MessageDecoder &decoder)
{
    const auto payload = readPayload(letter, decoder);
    if (!payload)
        return {};
    const auto &queues = decoder.settings().expectations;
    Expectations expected = expectationsFor(letter, decoder);
    if (expected.isEmpty() && queues)
        expected = queues->of(letter.address.queue);
    const bool isSilent = kind == ErrorReading::Kind::Silent;
    if (isSilent && expected.source() == Expectations::Source::DeadLetters
        && !payload->text.contains(maskmarker::bytes)) {
        if (const auto json = JsonIndex::of(payload->text); json && json->isContainer(0))
            return causeOfShape(*json, QByteArray::number(queues->revision()) + ' ' + letter.address.queue.toUtf8(),
                                expected);
    }
    return diagnosedRule(diagnose(isSilent ? ErrorReading() : readError(error), error, payload->text, expected));
}

bool needsDiagnosis(const LetterEntry &letter, ErrorReading::Kind kind, const MessageDecoder &decoder)
{
    if (kind != ErrorReading::Kind::Silent)
        return kind == ErrorReading::Kind::Validation;
    const auto &expected = decoder.settings().expectations;
    return (expected && !expected->of(letter.queue()).isEmpty()) || !isStoredAsJson(letter, decoder)
        || !jsontext::validate(*letter.payload());
}

std::optional<QString> errorWithoutValues(const LetterEntry &letter, const QString &error, ErrorReading::Kind kind,
                                          const MessageDecoder &decoder)
{
    const QString exception = printedException(QStringView(error).trimmed());
    const EchoedValues echoed(exception.isEmpty() ? error : exception,
                              kind == ErrorReading::Kind::Unrelated ? EchoedValues::Scope::Identifiers
                                                                    : EchoedValues::Scope::All);
    if (isStoredAsJson(letter, decoder) ? !echoed.mayBeIn(*letter.payload()) : !echoed.isLikely())
        return std::nullopt;
    const auto decoded = decoder.decode(letter, decoder.hasChain(letter));
    return decoded && decoded->json() ? echoed.replaced(*decoded->json()) : std::nullopt;
}

ErrorSignatures refinedSignatures(const LetterEntry &letter, ErrorSignatures signatures, const MessageDecoder &decoder)
{
    QString error = letter.error();
    if (signatures.kind != ErrorReading::Kind::Unrelated && mayHaveTrace(letter, decoder)
        && mayHaveValidatorTrace(letter.headers(), decoder)) {
        if (QString trace = validatorTrace(letter.letter(), decoder); !trace.isEmpty()) {
            error = std::move(trace);
            const ErrorSignatures traced = errorSignatures(error);
            signatures.rename(traced.current);
            signatures.kind = traced.kind;
            signatures.isRule = traced.isRule;
            signatures.isFinal = traced.isFinal;
        }
    }
    if (!letter.payload())
        return signatures;
    if (signatures.isRule) {
        const QString placed = !signatures.isFinal && signatures.current.count(u'/') > 1
            ? diagnosedCause(letter.letter(), error, signatures.kind, decoder)
            : QString();
        if (dropsUnionTag(placed, signatures.current))
            signatures.rename(placed);
        return signatures;
    }
    const QString rule = needsDiagnosis(letter, signatures.kind, decoder)
        ? diagnosedCause(letter.letter(), error, signatures.kind, decoder)
        : QString();
    signatures.isRule = !rule.isEmpty();
    if (signatures.isRule)
        signatures.rename(rule);
    else if (const auto masked = errorWithoutValues(letter, error, signatures.kind, decoder))
        signatures.rename(foldedError(*masked));
    return signatures;
}

//! The messages of a list mostly have the same few errors.
ErrorSignatures signaturesOfError(const QString &error)
{
    constexpr qsizetype mostCharacters = 100'000;
    thread_local QCache<QString, ErrorSignatures> recent(mostCharacters);
    if (const ErrorSignatures *known = recent.object(error))
        return *known;
    ErrorSignatures signatures = errorSignatures(error);
    recent.insert(error, new ErrorSignatures(signatures), error.size() + 100);
    return signatures;
}

const SignatureNeed &sharedSignatureNeed()
{
    static const SignatureNeed need = std::make_shared<const bool>();
    return need;
}

} // namespace

SignatureNeed needSignatures()
{
    return sharedSignatureNeed();
}

bool areSignaturesNeeded()
{
    return sharedSignatureNeed().use_count() > 1;
}

const QStringList &signaturesOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return letter.block().signatures().get(cacheContextOf(decoder, CacheInput::HealthyMessages), letter.at(), [&] {
        ErrorSignatures signatures = signaturesOfError(letter.error());
        if (!signatures.isFinal)
            signatures = refinedSignatures(letter, std::move(signatures), decoder);
        return QStringList(signatures.current) + signatures.aliases;
    });
}

bool hasLinkedSignature(const LetterEntry &letter, const QString &linked, const MessageDecoder &decoder)
{
    const QString name = linked.mid(linkedSignaturePrefix.size());
    return causeOf(letter, decoder) == name
        || std::ranges::any_of(signaturesOf(letter, decoder), std::bind_front(matchesMaskedKey, name));
}

} // namespace dlo
