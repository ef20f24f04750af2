// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/messagedecoder.h"

#include "brokers/schemaregistry.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/payloadspelling.h"
#include "payload/fields/pointerpath.h"
#include "payload/decode/registrycodec.h"

#include <QRegularExpression>

namespace dlo {

namespace {

//! \a wrapper with \a payload in place of its \a original; only \a payload if the wrapper cannot hold it.
QByteArray rewrapped(QByteArray wrapper, const WrappedMessage &original, const QByteArray &payload)
{
    using enum WrappedMessage::Encoding;
    const auto json = JsonIndex::of(wrapper);
    const auto path = pointerpath::parse(original.pointer.toUtf8());
    const auto place = json && path ? pointerpath::find(*json, *path) : std::nullopt;
    const QByteArray value = original.encoding == Json
        ? payload
        : exactstring::quoted(original.encoding == Base64 ? payload.toBase64() : payload);
    if (!place || !jsontext::validate(value))
        return payload;
    return wrapper.replace(json->begin(*place), json->value(*place).size(), value);
}

std::unexpected<Refusal> undecodable()
{
    return std::unexpected(Refusal{.code = Refusal::Code::NotDecodable});
}

} // namespace

MessageDecoder::MessageDecoder(Settings settings)
    : m_settings(std::make_shared<const Settings>(std::move(settings)))
{ }

MessageDecoder MessageDecoder::of(const Broker *broker)
{
    if (!broker)
        return {};
    const Capabilities &can = broker->info().capabilities;
    Settings settings{.decoders = broker->decoders(),
                      .numbersPartitions = can.numbersPartitions,
                      .expectations = broker->expectations(),
                      .clock = broker->clock()};
    // The accessor changes nothing; like the other abilities it is not const.
    if (const auto registry = const_cast<Broker *>(broker)->schemaRegistry())
        settings.schemas = registry->source();
    if (can.deadLetterQueues) { // other brokers store a dead letter as it was delivered
        if (!broker->failureRules().keepsFailureData())
            settings.failures = broker->failureRules();
        settings.headerTypes = can.headers.types;
        settings.marks = broker->deadLetterMarks();
    }
    return MessageDecoder(std::move(settings));
}

const MessageDecoder::Settings &MessageDecoder::settings() const
{
    static const Settings none;
    return m_settings ? *m_settings : none;
}

DecodedMessage::Outcome MessageDecoder::decode(const DeadLetter &letter) const
{
    const Failure wrapper = wrapperOf(letter);
    if (wrapper.wrapped)
        return DecodedMessage::of(wrapper.wrapped->payload, contextOf(withOriginal(letter, wrapper.wrapped)));
    if (wrapper.lacksOriginal || !letter.payload.isPresent())
        return undecodable();
    auto decoded = DecodedMessage::of(letter.payload.bytes(), contextOf(letter));
    if (decoded && letter.protection == Protection::Envelope && !decoded->isDecrypted())
        return undecodable();
    return decoded;
}

DecodedMessage::Outcome MessageDecoder::decode(const LetterEntry &letter, bool hasChain) const
{
    const auto stored = letter.payload();
    if (!stored || (!hasChain && letter.protection() == Protection::Envelope))
        return undecodable();
    if (hasChain || settings().schemas || mayUnwrap())
        return decode(letter.letter());
    const QByteArray payload = QByteArray::fromRawData(stored->data(), stored->size());
    std::optional<DecodedMessage::Outcome> detected;
    const bool isUnencoded = letter.block().has(letter.at(), LetterBlock::Trait::IsUnencoded, [&] {
        detected = DecodedMessage::of(payload);
        return *detected && (*detected)->inner().layers().empty() && payload.size() <= JsonIndex::maxText;
    });
    if (detected)
        return *std::move(detected);
    return isUnencoded ? DecodedMessage::through(payload, {}) : DecodedMessage::of(payload);
}

bool MessageDecoder::isQuick(const LetterEntry &letter) const
{
    const QByteArrayView payload = letter.payload().value_or(QByteArrayView());
    constexpr QByteArrayView gzipInBase64("H4sI");
    if (hasChain(letter) || !isTextPayload(payload) || payload.contains(gzipInBase64))
        return false;
    if (!settings().schemas && !mayUnwrap())
        return true;
    const DeadLetter original = unwrapped(letter.letter());
    return !DecodedMessage::isConfigured(original.payload.view(), contextOf(original));
}

std::optional<QByteArray> MessageDecoder::forExport(const DeadLetter &letter, bool withDecrypted) const
{
    const auto chain = chainOf(letter);
    if (!chain || (!withDecrypted && (chain->mayDecrypt() || letter.protection != Protection::Plain)))
        return std::nullopt;
    const auto decoded = decode(letter);
    return decoded && (withDecrypted || !decoded->isDecrypted()) ? std::optional(decoded->text()) : std::nullopt;
}

DeadLetter MessageDecoder::portable(const DeadLetter &letter) const
{
    const auto original = originalOf(letter);
    const DeadLetter message = withOriginal(letter, original);
    const SchemaContext context = contextOf(message);
    if (!DecodedMessage::isConfigured(message.payload.view(), context))
        return letter;
    const auto decoded = DecodedMessage::configured(message.payload.bytes(), context);
    if (!decoded)
        return letter;
    DeadLetter copy = letter;
    copy.payload
        = Slice::of(original ? rewrapped(letter.payload.bytes(), *original, decoded->text()) : decoded->text());
    if (decoded->isDecrypted())
        copy.protection = Protection::DecryptedHere;
    return copy;
}

MessageDecoder MessageDecoder::forPortable() const
{
    return MessageDecoder({.failures = settings().failures, .numbersPartitions = settings().numbersPartitions});
}

bool MessageDecoder::hasChain(const LetterEntry &letter) const
{
    return settings().decoders && letter.payload() && settings().decoders->chainFor(letter);
}

bool MessageDecoder::hasDecrypted() const
{
    return settings().decoders && settings().decoders->hasDecrypted();
}

DeadLetter withOriginal(DeadLetter letter, const std::optional<WrappedMessage> &original)
{
    if (!original)
        return letter;
    letter.payload = Slice::of(original->payload);
    if (original->headers)
        letter.headers = *original->headers;
    return letter;
}

SchemaContext MessageDecoder::contextOf(const DeadLetter &letter, const QString &destination) const
{
    if (!letter.payload.isPresent())
        return {};
    SchemaContext context{.source = settings().schemas, .chain = chainOf(letter)};
    if (settings().decoders)
        context.spelling = settings().decoders->spellingOf(letter.address.queue);
    if (settings().schemas) {
        static const QRegularExpression dlqAffix(QStringLiteral("^dlq[-.]|[-._](dlt|dlq|dead-letter)$"),
                                                 QRegularExpression::CaseInsensitiveOption);
        QString topic
            = letter.sourceQueue.isEmpty() ? settings().marks.value(letter.address.queue) : letter.sourceQueue;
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

std::shared_ptr<const DecoderChain> MessageDecoder::chainOf(const DeadLetter &letter) const
{
    if (letter.payload.size() == 0 && std::ranges::contains(letter.headers, nullPayloadRow, &Header::name))
        return nullptr; // Protobuf would read a tombstone as a message of defaults
    return settings().decoders
        ? settings().decoders->chainFor(letter.address.queue, letter.sourceQueue, letter.payload.view())
        : nullptr;
}

//! \a own: the rows of the wrapper, whose key and properties apply unless the mapping names others.
std::vector<Header> MessageDecoder::mappedHeaders(const WrappedMessage &original, const std::vector<Header> &own) const
{
    std::vector<Header> rows = original.headers.value_or(own);
    if (original.headers && !settings().headerTypes.empty()) {
        for (Header &row : rows)
            row.type = settings().headerTypes.front().name;
        std::ranges::copy_if(own, std::back_inserter(rows), [this](const Header &row) {
            const auto type = std::ranges::find(settings().headerTypes, row.type, &HeaderType::name);
            return type != settings().headerTypes.end() && !type->names.isEmpty();
        });
    }
    const QString recordType = QStringLiteral("record");
    if (original.hasKey && settings().numbersPartitions) {
        std::erase_if(rows, [&](const Header &row) { return row.name == recordKeyRow && row.type == recordType; });
        rows.push_back({recordKeyRow, recordType, original.key});
    }
    if (original.isNull)
        rows.push_back({nullPayloadRow, recordType});
    return rows;
}

Failure MessageDecoder::wrapperOf(const DeadLetter &letter) const
{
    if (!settings().failures || !letter.payload.isPresent() || letter.protection == Protection::Envelope
        || !settings().failures->mayBeWrapped(letter))
        return {};
    Failure failure = settings().failures->read(letter.headers, letter.payload.view());
    auto &original = failure.wrapped;
    if (original && original->redrive != WrappedMessage::Redrive::Original)
        return {};
    if (original && original->isNull && !settings().numbersPartitions)
        return {.lacksOriginal = true};
    if (original && original->isMapped && (original->headers || original->hasKey || original->isNull))
        original->headers = mappedHeaders(*original, letter.headers);
    return failure;
}

std::optional<WrappedMessage> MessageDecoder::originalOf(const DeadLetter &letter) const
{
    return wrapperOf(letter).wrapped;
}

DeadLetter MessageDecoder::unwrapped(const DeadLetter &letter) const
{
    return withOriginal(letter, originalOf(letter));
}

void MessageDecoder::learnSpelling(const DeadLetter &letter) const
{
    if (!settings().decoders || !letter.payload.isPresent() || letter.protection == Protection::Envelope)
        return;
    const DeadLetter original = unwrapped(letter);
    settings().decoders->noteSpelling(letter.address.queue, spellingOf(original.payload.bytes(), contextOf(original)));
}

} // namespace dlo
