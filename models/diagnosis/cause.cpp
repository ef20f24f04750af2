// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "diagnosis/cause.h"

#include "brokers/failures/failureformats.h"
#include "brokers/failures/ruletext.h"
#include "brokers/failures/stacktrace.h"
#include "content/exactstring.h"
#include "content/maskmarker.h"
#include "content/pointerpath.h"
#include "diagnosis/diagnosis.h"
#include "diagnosis/echoedvalues.h"
#include "diagnosis/fieldrole.h"
#include "diagnosis/queueexpectations.h"
#include "diagnosis/readablepayload.h"

#include <QCache>

#include <algorithm>
#include <mutex>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::atomic<quint64> decoderGeneration = 0;

bool isTraceHeader(const QString &name)
{
    return name.endsWith(u"stacktrace") || name.endsWith(u"StackTrace") || name.endsWith(u"-stack")
        || name.endsWith(u"-error-details");
}

bool hasMappedTrace(const MessageDecoder &decoder)
{
    const auto &rules = decoder.settings().failures;
    return rules && rules->mapping() && !rules->mapping()->stackTrace.empty();
}

//! Only the first frame of each exception stays, which marks the end of its message.
QString withoutFrames(QByteArrayView trace)
{
    QByteArray kept;
    for (bool wasFrame = false; !trace.isEmpty();) {
        const qsizetype end = trace.indexOf('\n');
        const QByteArrayView line = end < 0 ? trace : trace.first(end + 1);
        const bool isFrame = line.startsWith("\tat ") || line.startsWith("   at ") || line.startsWith("    at ");
        if (!std::exchange(wasFrame, isFrame) || !isFrame)
            kept += line;
        trace = trace.sliced(line.size());
    }
    return QString::fromUtf8(kept);
}

//! Much quicker than FailureRules::read(), which alone knows whether the trace is that of the latest failure.
bool mayHaveValidatorTrace(const std::vector<Header> &headers, const MessageDecoder &decoder)
{
    return hasMappedTrace(decoder) || std::ranges::any_of(headers, [](const Header &header) {
               return header.value && isTraceHeader(header.name)
                   && errorKind(withoutFrames(*header.value)) == ErrorReading::Kind::Validation;
           });
}

bool mayHaveTrace(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return hasMappedTrace(decoder) || !letter.block().isPacked(letter.at())
        || std::ranges::any_of(letter.block().headerNames(), isTraceHeader, &std::pair<QString, QString>::first);
}

//! Empty unless it has a validator's text.
QString validatorTrace(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const QByteArrayView body = letter.protection == Protection::Plain ? letter.payload.view() : QByteArrayView();
    const Failure failure
        = decoder.settings().failures.value_or(FailureRules()).read(letter.headers, body, letter.address.queue);
    const QString trace = withoutFrames(failure.stackTrace.toUtf8());
    return errorKind(trace) == ErrorReading::Kind::Validation ? trace : QString();
}

QString ruleOfFault(const PayloadFault &fault)
{
    QStringList path;
    for (const QByteArray &segment : pointerpath::parse(fault.field.toUtf8()).value_or(pointerpath::Segments()))
        path.append(exactstring::shown(segment));
    return ruletext::of(ruletext::fieldOf(path), fault.violation);
}

//! Empty if the payload does not explain the failure.
QString causeOfDiagnosis(const Diagnosis &diagnosis)
{
    const bool isSilent = diagnosis.error.kind == ErrorReading::Kind::Silent;
    const auto isStated = [&diagnosis](Violation::Rule rule) {
        return std::ranges::contains(diagnosis.error.violations, rule, &Violation::rule);
    };
    if (diagnosis.isBrokenJson()
        || (diagnosis.syntax.verdict != jsonmend::Inspection::Verdict::Valid && isStated(Violation::Rule::Syntax)))
        return ruletext::of(diagnosis.syntax);
    QStringList rules;
    for (const PayloadFault &fault : diagnosis.faults) {
        if (fault.basis == PayloadFault::Basis::Error)
            rules.append(ruleOfFault(fault));
        else if (fault.basis == PayloadFault::Basis::Comparison && (isSilent || isStated(fault.violation.rule)))
            return ruleOfFault(fault);
    }
    return ruletext::joined(std::move(rules));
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
    return cached([&] { return Shape{{}, causeOfDiagnosis(diagnose({}, {}, json.text(), expected))}; }).cause;
}

QString diagnosedCause(const DeadLetter &letter, const QString &error, ErrorReading::Kind kind,
                       const MessageDecoder &decoder)
{
    const auto payload = readPayload(letter, decoder);
    if (!payload)
        return {};
    const quint64 revision = decoder.settings().expectations ? decoder.settings().expectations->revision() : 0;
    const Expectations expected = expectationsFor(letter, decoder);
    const bool isSilent = kind == ErrorReading::Kind::Silent;
    if (isSilent && expected.source() == Expectations::Source::DeadLetters
        && !payload->text.contains(maskmarker::bytes)) {
        if (const auto json = JsonIndex::of(payload->text); json && json->isContainer(0))
            return causeOfShape(*json, QByteArray::number(revision) + ' ' + letter.address.queue.toUtf8(), expected);
    }
    return causeOfDiagnosis(diagnose(isSilent ? ErrorReading() : readError(error), error, payload->text, expected));
}

bool isStoredAsJson(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const QByteArrayView start = letter.payload()->trimmed();
    return (start.startsWith('{') || start.startsWith('[')) && letter.protection() != Protection::Envelope
        && !decoder.hasChain(letter);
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
    const QString exception = stacktrace::exceptionOf(QStringView(error).trimmed());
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
        // A shorter path has lost the tag of a union.
        const qsizetype levels = signatures.current.count(u'/');
        const QString placed = !signatures.isFinal && levels > 1
            ? diagnosedCause(letter.letter(), error, signatures.kind, decoder)
            : QString();
        if (placed.startsWith(u'/') && placed.count(u'/') < levels)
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

} // namespace

const ErrorSignatures &signaturesOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    const ErrorSignatures &ofError = letter.signatures();
    if (ofError.isFinal)
        return ofError;
    const MessageDecoder::Settings &settings = decoder.settings();
    const bool isCompared = settings.expectations
        && (ofError.kind == ErrorReading::Kind::Silent || ofError.kind == ErrorReading::Kind::Validation);
    const SignatureColumn::Context context{isCompared ? settings.expectations->revision() + 1 : 0, decoderGeneration,
                                           quintptr(settings.decoders.get()),
                                           (settings.schemas ? 1U : 0U) | (settings.failures ? 2U : 0U)};
    SignatureColumn &column = letter.block().signatureColumn();
    if (const ErrorSignatures *known = column.refined(context, letter.at()))
        return *known;
    ErrorSignatures refined = refinedSignatures(letter, ofError, decoder);
    return column.setRefined(context, letter.at(),
                             refined == ofError ? std::nullopt : std::optional(std::move(refined)));
}

ErrorSignatures signaturesOf(const DeadLetter &letter, const MessageDecoder &decoder)
{
    const ErrorSignatures ofError = errorSignatures(letter.error);
    return ofError.isFinal ? ofError : refinedSignatures(LetterEntry::of(letter), ofError, decoder);
}

QString causeOf(const LetterEntry &letter, const MessageDecoder &decoder)
{
    return signaturesOf(letter, decoder).current;
}

QString causeOf(const DeadLetter &letter, const MessageDecoder &decoder)
{
    return signaturesOf(letter, decoder).current;
}

bool hasCause(const LetterEntry &letter, const QString &stored, const MessageDecoder &decoder)
{
    return letter.signatures().has(stored) || signaturesOf(letter, decoder).has(stored);
}

bool hasCause(const DeadLetter &letter, const QString &stored, const MessageDecoder &decoder)
{
    return signaturesOf(letter, decoder).has(stored);
}

QString errorTextOf(const DeadLetter &letter, const MessageDecoder &decoder)
{
    if (!mayHaveValidatorTrace(letter.headers, decoder))
        return letter.error;
    if (const ErrorSignatures own = errorSignatures(letter.error);
        own.isFinal || own.kind == ErrorReading::Kind::Unrelated)
        return letter.error;
    const QString trace = validatorTrace(letter, decoder);
    return trace.isEmpty() ? letter.error : trace;
}

void forgetCauses()
{
    ++decoderGeneration;
}

} // namespace dlo
