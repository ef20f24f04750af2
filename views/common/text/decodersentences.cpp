// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/decodersentences.h"

#include "payload/fields/decodedmessage.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {
struct DecoderTr
{
    Q_DECLARE_TR_FUNCTIONS(decoders)
};

using plantexts::number;

QString fact(const DecodedFact &fact)
{
    using Name = DecodedFact::Name;
    const auto text = visible(QString::fromLatin1(fact.value.left(200)));
    switch (fact.name) {
    case Name::FileName:
        return DecoderTr::tr("File name: %1.").arg(text);
    case Name::Comment:
        return DecoderTr::tr("Comment: %1").arg(text);
    case Name::ModifiedAt:
        return DecoderTr::tr("Modified: %1.").arg(localTime(fact.value.toLongLong() * 1000));
    case Name::Members:
        return DecoderTr::tr("Concatenated parts: %1.").arg(text);
    case Name::ContentSize:
        return DecoderTr::tr("Declared size: %1.").arg(size(fact.value.toLongLong()));
    case Name::DictionaryId:
        return DecoderTr::tr("Requires dictionary %1.").arg(text);
    case Name::SchemaId:
        return DecoderTr::tr("Schema ID: %1.").arg(text);
    case Name::Fingerprint:
        return DecoderTr::tr("Schema fingerprint: %1.").arg(text);
    case Name::Algorithm:
        return DecoderTr::tr("Declared signature algorithm: %1.").arg(text);
    case Name::TokenType:
        return DecoderTr::tr("Type: %1.").arg(text);
    case Name::SignatureBytes:
        return fact.value == "0" ? DecoderTr::tr("No signature.") : DecoderTr::tr("Signature size: %1 B.").arg(text);
    case Name::PlusIsSpace:
        return DecoderTr::tr("“+” was decoded as a space.");
    case Name::FramedStream:
        return DecoderTr::tr("Framed format.");
    case Name::SchemaType:
        return DecoderTr::tr("Format: %1.").arg(text);
    case Name::Compression:
        return DecoderTr::tr("Compression: %1.").arg(text);
    case Name::TypeName:
        return DecoderTr::tr("Type: %1.").arg(text);
    }
    return {};
}

QString note(Decoded::Note note)
{
    switch (note) {
    case Decoded::Note::None:
        return {};
    case Decoded::Note::NotVerified:
        return DecoderTr::tr("The signature was not verified. The header and claims are shown as received.");
    case Decoded::Note::GuessedTypes:
        return DecoderTr::tr(
            "Field numbers and wire types are exact. Without a schema, strings and nested messages are guessed.");
    case Decoded::Note::SchemaWouldTellMore:
        return DecoderTr::tr("Showing the bytes after the header. To read them, decode with a schema file.");
    }
    return {};
}
} // namespace

QString decoderName(DecoderId id)
{
    switch (id) {
    case DecoderId::Base64:
        return u"base64"_s;
    case DecoderId::Base64Url:
        return u"base64url"_s;
    case DecoderId::UrlEncoding:
        return DecoderTr::tr("URL encoding");
    case DecoderId::Gzip:
        return u"gzip"_s;
    case DecoderId::Zlib:
        return u"zlib"_s;
    case DecoderId::Deflate:
        return u"deflate"_s;
    case DecoderId::Zstd:
        return u"zstd"_s;
    case DecoderId::Lz4:
        return u"LZ4"_s;
    case DecoderId::Snappy:
        return u"Snappy"_s;
    case DecoderId::Cbor:
        return u"CBOR"_s;
    case DecoderId::MessagePack:
        return u"MessagePack"_s;
    case DecoderId::Bson:
        return u"BSON"_s;
    case DecoderId::Xml:
        return DecoderTr::tr("XML (formatted)");
    case DecoderId::JsonInString:
        return DecoderTr::tr("JSON string");
    case DecoderId::Jwt:
        return u"JWT"_s;
    case DecoderId::Protobuf:
        return u"Protobuf"_s;
    case DecoderId::AvroSingleObject:
        return DecoderTr::tr("Avro single object");
    case DecoderId::Confluent:
        return DecoderTr::tr("Confluent framing");
    case DecoderId::WrappedBody:
        return DecoderTr::tr("message envelope");
    case DecoderId::Registry:
        return u"Schema Registry"_s;
    case DecoderId::LocalSchema:
        return DecoderTr::tr("schema file");
    case DecoderId::Decrypt:
        return DecoderTr::tr("decryption");
    case DecoderId::Codec:
        return DecoderTr::tr("codec");
    case DecoderId::AvroContainer:
        return DecoderTr::tr("Avro container");
    }
    return {};
}

QString decoderChain(std::span<const DecoderId> ids)
{
    QString chain;
    for (const auto id : ids)
        chain = chain.isEmpty() ? decoderName(id)
                                : DecoderTr::tr("%1 in %2", "gzip in base64").arg(decoderName(id), chain);
    return chain;
}

QStringList layerNotes(const DecoderStack::Layer &layer)
{
    QStringList sentences;
    for (const auto &one : layer.decoded.facts)
        sentences.append(fact(one));
    if (const auto more = note(layer.decoded.note); !more.isEmpty())
        sentences.append(more);
    if (const QStringList &fields = layer.decoded.encryptedFields; !fields.isEmpty())
        sentences.append(DecoderTr::tr("No key decrypts %1.").arg(visible(fields.mid(0, 5).join(u", "_s))));
    if (sentences.isEmpty())
        return {};
    if (layer.id == DecoderId::LocalSchema || layer.id == DecoderId::Decrypt)
        return {sentences.join(u' ')};
    return {
        DecoderTr::tr("%1: %2", "gzip: File name in it: order.json.").arg(decoderName(layer.id), sentences.join(u' '))};
}

QString whyOnlyForLooking(const DecoderStack &stack)
{
    const auto &layers = stack.layers();
    const auto weak
        = std::ranges::find(layers, Reversal::None, [](const auto &layer) { return layer.decoded.reversal; });
    if (weak == layers.end())
        return {};
    if (weak->decoded.cutAtLimit)
        return DecoderTr::tr("Read-only: the %1 data was only partly decoded.").arg(decoderName(weak->id));
    return DecoderTr::tr("Read-only: %1 cannot be re-encoded exactly. Remove the decoder to edit.")
        .arg(decoderName(weak->id));
}

QString rewriting(std::span<const DecoderId> rewriting)
{
    if (rewriting.empty())
        return {};
    if (std::ranges::contains(rewriting, DecoderId::Registry)
        || std::ranges::contains(rewriting, DecoderId::LocalSchema))
        return DecoderTr::tr("Unedited fields will be encoded in different bytes. Their values stay the same.");
    QStringList names;
    for (const auto id : rewriting)
        names.append(decoderName(id));
    return DecoderTr::tr("The compressed bytes (%1) will differ. Apart from your changes, the content stays the same.")
        .arg(names.join(u", "_s));
}

QString decodeProblem(DecoderId id, const DecodeProblem &problem)
{
    using Code = DecodeProblem::Code;
    if (problem.limit != DecodeLimit::None)
        return changesentences::ofLimit(problem.limit);
    const auto name = decoderName(id);
    const auto at = number(problem.offset);
    switch (problem.code) {
    case Code::NotThis:
        return DecoderTr::tr("The data is not in %1 format.").arg(name);
    case Code::Truncated:
        return DecoderTr::tr("The %1 data is truncated at byte %2.").arg(name, at);
    case Code::BadCharacter:
        return DecoderTr::tr("Invalid %1 data: unexpected character at byte %2.").arg(name, at);
    case Code::BadChecksum:
        return DecoderTr::tr("Corrupt %1 data: checksum or length mismatch at byte %2.").arg(name, at);
    case Code::Malformed:
        return DecoderTr::tr("Malformed %1 data at byte %2.").arg(name, at);
    case Code::TrailingBytes:
        return DecoderTr::tr("Unexpected bytes after the end of the %1 data, at byte %2.").arg(name, at);
    case Code::TooDeep:
        return DecoderTr::tr("The %1 data is nested more than %2 levels deep at byte %3.")
            .arg(name, number(decoder::maxNesting), at);
    case Code::TooManyLayers:
        return DecoderTr::tr("The limit of %1 decoders has been reached.")
            .arg(number(qsizetype(DecoderStack::maxLayers)));
    case Code::LimitReached:
        return DecoderTr::tr("The decoded layers would exceed %1 in total.").arg(size(DecoderStack::maxTotal));
    case Code::NeedsDictionary:
        return DecoderTr::tr("The data was compressed with an external dictionary.");
    case Code::UnsupportedCompression:
        return DecoderTr::tr(
                   "The Avro codec “%1” is not supported. Supported codecs: null, deflate, snappy, zstandard.")
            .arg(visible(problem.expected));
    case Code::NeedsSchema:
        return DecoderTr::tr("%1 cannot be decoded without a schema.").arg(name);
    case Code::BadSchema:
        return DecoderTr::tr("The schema is invalid or uses an undefined name at byte %1.").arg(at);
    case Code::SchemaMismatch:
        return DecoderTr::tr("The data was not written with the selected schema.");
    case Code::UnusableSchema:
    case Code::InvalidField:
    case Code::MissingField:
    case Code::UnknownField:
    case Code::ConflictingField:
    case Code::TransformFailed:
    case Code::NotJson:
    case Code::BadValue:
    case Code::OneWay:
        return encodeProblem(id, problem);
    }
    return {};
}

QString encodeProblem(DecoderId id, const DecodeProblem &problem)
{
    using Code = DecodeProblem::Code;
    if (problem.limit != DecodeLimit::None)
        return changesentences::ofLimit(problem.limit);
    const auto name = decoderName(id);
    const auto at = number(problem.offset);
    switch (problem.code) {
    case Code::NotJson:
        return DecoderTr::tr("Cannot encode as %1: invalid JSON at byte %2 of the edited text.").arg(name, at);
    case Code::BadValue:
        return DecoderTr::tr("Cannot encode as %1: unsupported value at byte %2 of the edited text.").arg(name, at);
    case Code::OneWay:
        return DecoderTr::tr("Data decoded from %1 cannot be re-encoded.").arg(name);
    case Code::TooDeep:
        return changesentences::ofLimit(DecodeLimit::Nesting);
    case Code::UnusableSchema:
        return DecoderTr::tr("The schema is invalid or not supported.");
    case Code::InvalidField:
    case Code::MissingField:
    case Code::UnknownField:
    case Code::ConflictingField:
    case Code::TransformFailed:
        return changesentences::ofRefusal(refusalOfEncoding(problem));
    default:
        return DecoderTr::tr("Cannot encode as %1: error at byte %2 of the edited text.").arg(name, at);
    }
}

} // namespace dlo::sentences
