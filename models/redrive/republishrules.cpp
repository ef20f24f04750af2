// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/republishrules.h"

#include "brokers/broker.h"
#include "brokers/schemaregistry.h"
#include "payload/decode/registrycodec.h"
#include "brokers/failures/retrystate.h"
#include "change/payloadspelling.h"
#include "change/readablepayload.h"
#include "letters/search/lettersearch.h"
#include "change/chain/queuedecoders.h"
#include "letters/headerfield.h"
#include "redrive/preflight/payloadchecks.h"

#include <algorithm>
#include <ranges>
#include <QRegularExpression>

namespace dlo {

DeadLetter withOriginal(DeadLetter letter, const std::optional<WrappedMessage> &original)
{
    if (!original)
        return letter;
    letter.payload = Slice::of(original->payload);
    if (original->headers)
        letter.headers = *original->headers;
    return letter;
}

RepublishRules RepublishRules::of(const Broker *broker, IdScheme ids)
{
    RepublishRules rules;
    rules.m_numbersPartitions = broker && broker->info().capabilities.numbersPartitions;
    rules.m_decoders = broker ? broker->decoders() : nullptr;
    if (rules.m_decoders && rules.m_decoders->schemaFiles())
        rules.m_attached = std::make_shared<AttachedSchemas>(rules.m_decoders->schemaFiles());
    // The accessor changes nothing; like the other abilities it is not const.
    if (const auto schemas = broker ? const_cast<Broker *>(broker)->schemaRegistry() : nullptr)
        rules.m_schemas = schemas->source();
    if (!broker || ids == IdScheme::PerJournal)
        return rules;
    rules.m_resetsPayloads = !broker->failureRules().keepsFailureData();
    if (!broker->info().capabilities.deadLetterQueues)
        return rules;
    if (!broker->failureRules().keepsFailureData())
        rules.m_failures = broker->failureRules();
    rules.m_reading = broker->failureRules();
    rules.m_headerTypes = broker->info().capabilities.headers.types;
    rules.m_marks = broker->deadLetterMarks();
    return rules;
}

SchemaContext RepublishRules::schemasOf(const DeadLetter &letter, const QString &destination) const
{
    if (!letter.payload.isPresent())
        return {};
    SchemaContext context{.source = m_schemas, .chain = chainOf(letter)};
    if (m_decoders)
        context.spelling = m_decoders->spellingOf(letter.address.queue);
    if (m_schemas) {
        static const QRegularExpression dlqAffix(QStringLiteral("^dlq[-.]|[-._](dlt|dlq|dead-letter)$"),
                                                 QRegularExpression::CaseInsensitiveOption);
        QString topic = letter.sourceQueue.isEmpty() ? m_marks.value(letter.address.queue) : letter.sourceQueue;
        if (topic.isEmpty())
            topic = destination.isEmpty() ? QString(letter.address.queue).remove(dlqAffix) : destination;
        context.subject = topic + QStringLiteral("-value");
    }
    for (const Header &header : letter.headers) {
        if (header.name == registry::valueHeader) // the last one counts
            context.header = header.value.value_or(QByteArray());
        if (context.chain && header.value)
            context.headers.insert(header.name, *header.value);
    }
    return context;
}

std::shared_ptr<const DecoderChain> RepublishRules::chainOf(const DeadLetter &letter) const
{
    if (letter.payload.size() == 0 && std::ranges::contains(letter.headers, nullPayloadRow, &Header::name))
        return nullptr; // Protobuf would read a tombstone as a message of defaults
    return m_decoders ? m_decoders->chainFor(letter.address.queue, letter.sourceQueue, letter.payload.view()) : nullptr;
}

SchemaContext RepublishRules::changeContextOf(const DeadLetter &letter, const QString &destination) const
{
    SchemaContext context = schemasOf(letter, destination);
    const QString partition = m_numbersPartitions ? QString() : letter.address.partition.value_or(QString());
    context.headerValue = [headers = letter.headers, partition](const QString &name) -> std::optional<QByteArray> {
        if (!name.isEmpty())
            return headerValue(headers, name);
        return headerValue(headers, recordKeyRow)
            .or_else([&headers] { return headerValue(headers, routingKeyField); })
            .value_or(partition.toUtf8());
    };
    if (m_attached)
        context.rejectsType = std::bind_front(
            &AttachedSchemas::rejectsType, m_attached,
            QStringList{letter.address.queue, destination.isEmpty() ? letter.home().queue : destination});
    return context;
}

PayloadDecoding RepublishRules::payloadDecoding() const
{
    const auto decode = [rules = *this](const DeadLetter &letter) -> std::optional<ReadablePayload> {
        const Failure wrapper = rules.wrapperOf(letter);
        if (wrapper.wrapped)
            return readPayload(wrapper.wrapped->payload, rules.schemasOf(withOriginal(letter, wrapper.wrapped)));
        auto read = wrapper.lacksOriginal ? std::nullopt : readPayload(letter.payload.bytes(), rules.schemasOf(letter));
        return read && letter.protection == Protection::Envelope && !read->isDecrypted ? std::nullopt : read;
    };
    return {decode, bool(m_schemas), mayUnwrap(), m_decoders};
}

//! \a own: the rows of the wrapper, whose key and properties apply unless the mapping names others.
std::vector<Header> RepublishRules::mappedHeaders(const WrappedMessage &original, const std::vector<Header> &own) const
{
    std::vector<Header> rows = original.headers.value_or(own);
    if (original.headers && !m_headerTypes.empty()) {
        for (Header &row : rows)
            row.type = m_headerTypes.front().name;
        std::ranges::copy_if(own, std::back_inserter(rows), [this](const Header &row) {
            const auto type = std::ranges::find(m_headerTypes, row.type, &HeaderType::name);
            return type != m_headerTypes.end() && !type->names.isEmpty();
        });
    }
    const QString recordType = QStringLiteral("record");
    if (original.hasKey && m_numbersPartitions) {
        std::erase_if(rows, [&](const Header &row) { return row.name == recordKeyRow && row.type == recordType; });
        rows.push_back({recordKeyRow, recordType, original.key});
    }
    if (original.isNull)
        rows.push_back({nullPayloadRow, recordType});
    return rows;
}

//! Failure::wrapped is set only if it is sent in place of \a letter.
Failure RepublishRules::wrapperOf(const DeadLetter &letter) const
{
    if (!m_failures || !letter.payload.isPresent() || letter.protection == Protection::Envelope
        || !m_failures->mayBeWrapped(letter))
        return {};
    Failure failure = m_failures->read(letter.headers, letter.payload.view());
    auto &original = failure.wrapped;
    if (original && original->redrive != WrappedMessage::Redrive::Original)
        return {};
    if (original && original->isNull && !m_numbersPartitions)
        return {.lacksOriginal = true};
    if (original && original->isMapped && (original->headers || original->hasKey || original->isNull))
        original->headers = mappedHeaders(*original, letter.headers);
    return failure;
}

std::optional<WrappedMessage> RepublishRules::originalOf(const DeadLetter &letter) const
{
    return wrapperOf(letter).wrapped;
}

DeadLetter RepublishRules::unwrapped(const DeadLetter &letter) const
{
    return withOriginal(letter, originalOf(letter));
}

std::vector<Header> RepublishRules::withoutFailureHeaders(std::vector<Header> headers,
                                                          const std::vector<Header> &own) const
{
    if (!m_failures)
        return headers;
    const QStringList names = m_failures->strippedHeaders(own);
    std::erase_if(headers, [&](const Header &header) {
        return names.contains(header.name) && std::ranges::contains(own, header);
    });
    const auto isKey = [](const Header &row) { return row.name == recordKeyRow && row.type == u"record"; };
    const auto key = m_numbersPartitions ? m_failures->originalKey(own) : std::nullopt;
    if (key && std::ranges::equal(headers | std::views::filter(isKey), own | std::views::filter(isKey))) {
        std::erase_if(headers, isKey);
        if (!key->isEmpty())
            headers.push_back({recordKeyRow, QStringLiteral("record"), key});
    }
    return failures::withRetryStateReset(std::move(headers), own, m_failures->mapping());
}

QStringList RepublishRules::retryStateIn(QByteArrayView payload) const
{
    QByteArray copy = QByteArray::fromRawData(payload.data(), payload.size());
    return m_resetsPayloads ? failures::resetRetryState(copy, payload) : QStringList();
}

MappingProposal RepublishRules::proposeMapping(const std::vector<DeadLetter> &sample) const
{
    return m_failures ? MappingProposal::of(sample, *m_failures) : MappingProposal();
}

void RepublishRules::learnSpelling(const DeadLetter &letter) const
{
    if (!m_decoders || !letter.payload.isPresent() || letter.protection == Protection::Envelope)
        return;
    const DeadLetter original = unwrapped(letter);
    m_decoders->noteSpelling(letter.address.queue, spellingOf(original.payload.bytes(), schemasOf(original)));
}

void RepublishRules::resetPayload(OutgoingMessage &message, const RedriveRequest &request) const
{
    QByteArray reset = message.payload;
    (request.copy.keepsRetryState ? message.notReset : message.resetInPayload) += failures::resetRetryState(
        reset, message.unedited, message.headers, m_failures ? m_failures->mapping() : nullptr);
    if (!request.copy.keepsRetryState)
        message.payload = reset;
}

QString RepublishRules::defaultDestination(const DeadLetter &letter) const
{
    return letter.sourceQueue.isEmpty() ? m_marks.value(letter.address.queue) : QString();
}

void RepublishRules::address(RedriveRequest &request) const
{
    if (request.to || !request.pushes())
        return;
    if (const QString queue = defaultDestination(request.letter); !queue.isEmpty())
        request.to = Destination{
            queue, m_numbersPartitions && !request.letter.isLogRecord() ? QString() : request.letter.home().partition};
}

QString RepublishRules::trashMapping() const
{
    return m_failures && mappingDigest().isEmpty() ? QStringLiteral("-") : mappingDigest();
}

bool RepublishRules::lacksMappingOf(const DeadLetter &trashed) const
{
    if (!m_failures || trashed.mapping.isEmpty() || trashed.mapping == trashMapping())
        return false;
    const QByteArrayView payload = trashed.payload.view(); // a new mapping matters only if it finds something
    return trashed.mapping != u'-'
        || m_reading.read(trashed.headers, payload) != FailureRules().read(trashed.headers, payload);
}

//! The plan, trash or file has the letter as another failure mapping described it, so its origin is in doubt.
bool RepublishRules::wasReadWithOtherMapping(const RedriveRequest &request, const Failure &wrapper) const
{
    const DeadLetter &letter = request.letter;
    if (lacksMappingOf(letter) || (!request.copy.mapping.isEmpty() && request.copy.mapping != mappingDigest()))
        return true;
    if (!mappingDigest().isEmpty() && letter.isLogRecord() && letter.sequence.isEmpty()) {
        const auto position = m_reading.read(letter.headers, letter.payload.view()).position;
        if (position && position->partition && position->topic == request.destination().queue
            && (position->offset || letter.origin().partition.isEmpty()))
            return true;
    }
    if (wrapper.wrapped)
        return false;
    // Only a mapping can have taken the error from a body that these rules do not understand.
    if (request.action != RedriveAction::Push || letter.error.isEmpty() || !letter.address.group.isEmpty()
        || !m_reading.read(letter.headers, letter.payload.view()).format.isEmpty())
        return false;
    static const QRegularExpression mayBeEscaped(QStringLiteral("[^A-Za-z0-9 .,:_-]"));
    return letter.payload.view().contains(letter.error.left(letter.error.indexOf(mayBeEscaped)).toUtf8().prepend('"'));
}

OutgoingMessage RepublishRules::messageOf(const RedriveRequest &request) const
{
    const DeadLetter &letter = request.letter;
    const QString queue = request.destination().queue;
    OutgoingMessage message{.payload = request.payload,
                            .headers = request.headers.value_or(letter.headers),
                            .ownHeaders = letter.headers,
                            .usesDefaultDestination = !queue.isEmpty() && queue == defaultDestination(letter)};
    const bool isEdited = request.payload != letter.payload.view();
    message.unedited = isEdited ? letter.payload.bytes() : request.payload;
    const bool restoresToDlq = request.action == RedriveAction::Push && queue == letter.address.queue;
    if (!m_failures && m_resetsPayloads)
        resetPayload(message, request);
    if (!m_failures || (restoresToDlq && !request.isUnwrapped))
        return message;

    Failure wrapper = wrapperOf(letter);
    const auto original = wrapper.wrapped;
    if (isEdited && !request.isUnwrapped && (original || wrapper.lacksOriginal || !letter.payload.isPresent())) {
        DeadLetter edited = letter; // the whole record was edited
        edited.payload = Slice::of(request.payload);
        wrapper = wrapperOf(edited);
    }
    message.lacksOriginal = wrapper.lacksOriginal || wasReadWithOtherMapping(request, wrapper);
    const auto &sent = wrapper.wrapped;
    if (sent) {
        message.isUnwrapped = true;
        message.unedited = original ? original->payload : sent->payload;
        message.payload = request.isUnwrapped ? request.payload : sent->payload;
        message.ownHeaders = sent->headers.value_or(letter.headers);
    }
    if (const auto mapped = sent && sent->isMapped && sent->headers
            ? m_failures->read(letter.headers, letter.payload.view()).wrapped
            : std::nullopt) {
        if (mapped->hasKey && !mapped->key)
            message.emptyMappedFields += QStringLiteral("key");
        if (mapped->headers && mapped->headers->empty())
            message.emptyMappedFields += QStringLiteral("headers");
    }
    const auto headers = request.headers.value_or(message.ownHeaders);
    message.headers = withoutFailureHeaders(headers, message.ownHeaders);
    for (const Header &header : headers) {
        if (std::ranges::contains(message.headers, header))
            continue;
        if (header.name == recordKeyRow) {
            message.restoresKey = true;
            continue;
        }
        QStringList &names = std::ranges::contains(message.headers, header.name, &Header::name) ? message.resetInHeaders
                                                                                                : message.stripped;
        if (!names.contains(header.name))
            names.append(header.name);
    }
    resetPayload(message, request);
    message.notReset += failures::remainingRetryState(message.headers, message.payload)
        + m_failures->mappedState(message.headers, message.payload);
    message.notReset.removeDuplicates();
    message.notReset.removeIf([&message](const QString &name) { return message.resetInHeaders.contains(name); });
    return message;
}

} // namespace dlo
