// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "payload/chain/chainsettings.h"
#include "payload/chain/decryption.h"
#include "payload/decode/protobufschema.h"

//! An encrypted payload, a NUL and an edit of it; or a codec's answer, stored decoders or a Protobuf schema.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    const QByteArray bytes = fuzz::view(data, size).toByteArray();
    const QByteArrayList parts = bytes.split('\0');
    const Decryption decryption({Secret(QByteArray(32, '0'))});
    if (const auto decoded = decryption.decode(parts.first())) {
        const auto again = decryption.encode(decoded->bytes, parts.first());
        fuzz::require(!again || decryption.decode(*again).value_or(Decoded()).bytes == decoded->bytes);
        [[maybe_unused]] const auto edited = decryption.encode(parts.last(), parts.first());
    }
    if (const auto answer = CodecAnswer::ofLine(bytes, 1)) {
        const auto echo = CodecAnswer::ofLine(CodecRequest{answer->payload, answer->headers}.toLine(1), 1);
        fuzz::require(echo && echo->payload == answer->payload);
    }
    if (const auto settings = ChainSettings::fromJson(bytes)) {
        fuzz::require(ChainSettings::fromJson(settings->toJson()).has_value());
        [[maybe_unused]] const auto decoded
            = decoder::decode(DecoderId::LocalSchema, bytes, {.limit = 100'000, .schema = settings->schema.packed});
    }
    auto files = codec::ProtobufSchema::filesOfSet(bytes);
    files.push_back({.text = bytes});
    for (const auto &file : files) {
        [[maybe_unused]] const auto outline = codec::ProtobufSchema::outline(file.text);
    }
    return 0;
}
