// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/republishrules.h"

#include "brokers/broker.h"
#include "brokers/failures/retrystate.h"
#include "messages/search/lettersearch.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fields/headerfield.h"
#include "redrive/preflight/payloadchecks.h"
#include "redrive/retryreset.h"

#include <algorithm>
#include <ranges>
#include <QRegularExpression>

namespace dlo {

RepublishRules RepublishRules::of(const Broker *broker, IdScheme ids)
{
    RepublishRules rules;
    rules.m_numbersPartitions = broker && broker->info().capabilities.numbersPartitions;
    if (!broker)
        return rules;
    rules.m_decoder = MessageDecoder::of(broker);
    const MessageDecoder::Settings &settings = rules.m_decoder.settings();
    if (settings.decoders && settings.decoders->schemaFiles())
        rules.m_attached = std::make_shared<AttachedSchemas>(settings.decoders->schemaFiles());
    if (ids == IdScheme::PerJournal) {
        rules.m_decoder = MessageDecoder(
            {.decoders = settings.decoders, .schemas = settings.schemas, .headerTypes = settings.headerTypes});
        return rules;
    }
    rules.m_keys = IdempotencyKeys::of(broker);
    rules.m_resetsPayloads = !broker->failureRules().keepsFailureData();
    if (!broker->info().capabilities.deadLetterQueues)
        return rules;
    rules.m_failures = settings.failures;
    rules.m_reading = broker->failureRules();
    return rules;
}

SchemaContext RepublishRules::changeContextOf(const DeadLetter &letter, const QString &destination) const
{
    SchemaContext context = m_decoder.contextOf(letter, destination);
    const QString partition = m_numbersPartitions ? QString() : letter.address.partition.value_or(QString());
    context.message = letter.address.queue + u'/' + letter.address.group + u'/' + letter.rowId;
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
    return m_resetsPayloads ? resetRetryStateInLayers(copy, payload) : QStringList();
}

MappingProposal RepublishRules::proposeMapping(const std::vector<DeadLetter> &sample) const
{
    return m_failures ? MappingProposal::of(sample, *m_failures) : MappingProposal();
}

void RepublishRules::resetPayload(OutgoingMessage &message, const RedriveRequest &request) const
{
    QByteArray reset = message.payload;
    (request.copy.keepsRetryState ? message.notReset : message.resetInPayload) += resetRetryStateInLayers(
        reset, message.unedited, message.headers, m_failures ? m_failures->mapping() : nullptr);
    if (!request.copy.keepsRetryState)
        message.payload = reset;
}

QString RepublishRules::defaultDestination(const DeadLetter &letter) const
{
    return letter.sourceQueue.isEmpty() ? m_decoder.settings().marks.value(letter.address.queue) : QString();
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
    if (!m_failures && m_resetsPayloads)
        resetPayload(message, request);
    if (!m_failures || (request.staysDeadLetter() && !request.isUnwrapped))
        return message;

    Failure wrapper = m_decoder.wrapperOf(letter);
    const auto original = wrapper.wrapped;
    if (isEdited && !request.isUnwrapped && (original || wrapper.lacksOriginal || !letter.payload.isPresent())) {
        DeadLetter edited = letter; // the whole record was edited
        edited.payload = Slice::of(request.payload);
        wrapper = m_decoder.wrapperOf(edited);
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
