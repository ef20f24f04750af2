// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/decoder.h"

#include "base/core/messagememo.h"
#include "payload/decode/avrocodec.h"
#include "payload/decode/avrocontainer.h"
#include "payload/decode/base64codec.h"
#include "payload/decode/binaryjson.h"
#include "payload/decode/jsoninstring.h"
#include "payload/decode/jwt.h"
#include "payload/decode/lz4codec.h"
#include "payload/decode/protobufwire.h"
#include "payload/decode/registrycodec.h"
#include "payload/decode/snappycodec.h"
#include "payload/decode/urlencodingcodec.h"
#include "payload/decode/wrappedbody.h"
#include "payload/decode/xmlindent.h"
#include "payload/decode/zlibcodec.h"
#include "payload/decode/zstdcodec.h"
#include <ranges>
#include <array>
#include <algorithm>

namespace dlo::decoder {

namespace {

struct DecoderName
{
    const char *name;
    DecoderId id;
};

constexpr auto decoderNames = std::to_array<DecoderName>({{"decrypt", DecoderId::Decrypt},
                                                          {"codec", DecoderId::Codec},
                                                          {"schema", DecoderId::LocalSchema},
                                                          {"base64", DecoderId::Base64},
                                                          {"base64Url", DecoderId::Base64Url},
                                                          {"urlEncoding", DecoderId::UrlEncoding},
                                                          {"gzip", DecoderId::Gzip},
                                                          {"zlib", DecoderId::Zlib},
                                                          {"deflate", DecoderId::Deflate},
                                                          {"zstd", DecoderId::Zstd},
                                                          {"lz4", DecoderId::Lz4},
                                                          {"snappy", DecoderId::Snappy},
                                                          {"cbor", DecoderId::Cbor},
                                                          {"messagePack", DecoderId::MessagePack},
                                                          {"bson", DecoderId::Bson},
                                                          {"xml", DecoderId::Xml},
                                                          {"jsonInString", DecoderId::JsonInString},
                                                          {"avroSingleObject", DecoderId::AvroSingleObject},
                                                          {"confluent", DecoderId::Confluent},
                                                          {"wrappedBody", DecoderId::WrappedBody}});

DecodeResult decodeAnew(DecoderId id, QByteArrayView bytes, const DecodeOptions &options)
{
    using namespace codec;
    const auto limit = options.limit;
    switch (id) {
    case DecoderId::Base64:
        return decodeBase64(bytes, Base64Alphabet::Standard, limit);
    case DecoderId::Base64Url:
        return decodeBase64(bytes, Base64Alphabet::Url, limit);
    case DecoderId::UrlEncoding:
        return decodeUrl(bytes, limit);
    case DecoderId::Gzip:
        return decodeZlib(bytes, ZlibForm::Gzip, limit);
    case DecoderId::Zlib:
        return decodeZlib(bytes, ZlibForm::Zlib, limit);
    case DecoderId::Deflate:
        return decodeZlib(bytes, ZlibForm::Raw, limit);
    case DecoderId::Zstd:
        return decodeZstd(bytes, limit);
    case DecoderId::Lz4:
        return decodeLz4(bytes, limit);
    case DecoderId::Snappy:
        return decodeSnappy(bytes, limit);
    case DecoderId::Cbor:
        return decodeBinary(cbor(options.values), bytes, limit);
    case DecoderId::MessagePack:
        return decodeBinary(messagePack(options.values), bytes, limit);
    case DecoderId::Bson:
        return decodeBinary(bson(), bytes, limit);
    case DecoderId::Xml:
        return decodeXml(bytes, limit);
    case DecoderId::JsonInString:
        return decodeJsonString(bytes, limit);
    case DecoderId::Jwt:
        return decodeJwt(bytes, limit);
    case DecoderId::Protobuf:
        return decodeProtobuf(bytes, limit);
    case DecoderId::AvroSingleObject:
        return decodeAvro(bytes, AvroFraming::SingleObject, options);
    case DecoderId::Confluent:
        return decodeAvro(bytes, AvroFraming::Confluent, options);
    case DecoderId::WrappedBody:
        return decodeWrappedBody(bytes, limit);
    case DecoderId::Decrypt:
    case DecoderId::Codec:
        return options.transform ? options.transform->decode(bytes) : problem(Code::NotThis, 0);
    case DecoderId::LocalSchema:
    case DecoderId::Registry:
        return registry::decode(bytes, options);
    case DecoderId::AvroContainer:
        return decodeAvroContainer(bytes, limit);
    }
    return problem(Code::NotThis, 0);
}

} // namespace

QLatin1StringView nameOf(DecoderId id)
{
    const auto found = std::ranges::find(decoderNames, id, &DecoderName::id);
    return QLatin1StringView(found == decoderNames.end() ? "" : found->name);
}

std::optional<DecoderId> named(const QString &name)
{
    for (const DecoderName &each : decoderNames) {
        if (name == QLatin1StringView(each.name))
            return each.id;
    }
    return std::nullopt;
}

std::vector<DecoderId> allNamed()
{
    return decoderNames | std::views::transform(&DecoderName::id) | std::ranges::to<std::vector>();
}

DecodeResult decode(DecoderId id, QByteArrayView bytes, const DecodeOptions &options)
{
    if (options.transform || !options.schema.isEmpty()) // see DecodedMessage::configured()
        return decodeAnew(id, bytes, options);
    return MessageMemo::keep(
        QByteArray::fromRawData(bytes.data(), bytes.size()), std::tuple(id, options.limit, options.values),
        [&](const QByteArray &input) { return decodeAnew(id, input, options); },
        [](const DecodeResult &result) {
            return result ? std::optional(QByteArrayView(result->bytes)) : std::nullopt;
        });
}

EncodeResult encode(DecoderId id, QByteArrayView edited, QByteArrayView original, const QByteArray &schema,
                    const Transform *transform, const Base64Style &base64)
{
    using namespace codec;
    switch (id) {
    case DecoderId::Base64:
        return encodeBase64(edited, Base64Alphabet::Standard, original, base64);
    case DecoderId::Base64Url:
        return encodeBase64(edited, Base64Alphabet::Url, original, base64);
    case DecoderId::UrlEncoding:
        return encodeUrl(edited, original);
    case DecoderId::Gzip:
        return encodeZlib(edited, ZlibForm::Gzip, original);
    case DecoderId::Zlib:
        return encodeZlib(edited, ZlibForm::Zlib, original);
    case DecoderId::Deflate:
        return encodeZlib(edited, ZlibForm::Raw, original);
    case DecoderId::Zstd:
        return encodeZstd(edited, original);
    case DecoderId::Lz4:
        return encodeLz4(edited, original);
    case DecoderId::Snappy:
        return encodeSnappy(edited, original);
    case DecoderId::Cbor:
        return encodeBinary(cbor(ValueForm::Encoded), edited, original);
    case DecoderId::MessagePack:
        return encodeBinary(messagePack(ValueForm::Encoded), edited, original);
    case DecoderId::Bson:
        return encodeBinary(bson(), edited, original);
    case DecoderId::Xml:
        return encodeXml(edited, original);
    case DecoderId::JsonInString:
        return encodeJsonString(edited, original);
    case DecoderId::AvroSingleObject:
        return encodeAvro(edited, AvroFraming::SingleObject, original);
    case DecoderId::Confluent:
        return encodeAvro(edited, AvroFraming::Confluent, original);
    case DecoderId::WrappedBody:
        return encodeWrappedBody(edited, original);
    case DecoderId::Decrypt:
    case DecoderId::Codec:
        return transform ? transform->encode(edited, original) : problem(Code::OneWay, 0);
    case DecoderId::LocalSchema:
    case DecoderId::Registry:
        return registry::encode(edited, original, schema);
    case DecoderId::Jwt:
    case DecoderId::Protobuf:
    case DecoderId::AvroContainer:
        break;
    }
    return problem(Code::OneWay, 0);
}

} // namespace dlo::decoder
