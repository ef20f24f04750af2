// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/decode/decodelimit.h"
#include "base/core/registeredschema.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>
#include <QStringList>

#include <cstdint>
#include <expected>
#include <vector>

namespace dlo {

enum class DecoderId : std::uint8_t
{
    Base64,
    Base64Url,
    UrlEncoding,
    Gzip,
    Zlib,
    Deflate,
    Zstd,
    Lz4,
    Snappy,
    Cbor,
    MessagePack,
    Bson,
    Xml,
    JsonInString,
    Jwt,
    Protobuf,
    AvroSingleObject,
    Confluent,
    WrappedBody,
    Registry, //!< by a schema from the Schema Registry, see registrycodec.h
    AvroContainer,
    LocalSchema, //!< by a schema file, see registry::packLocal()
    // These need a DecodeOptions::transform.
    Decrypt,
    Codec
};

//! The way back, weakest last: the weakest of a stack is the largest.
enum class Reversal : std::uint8_t
{
    Exact, //!< encode(decode(x), x) == x
    SameContent, //!< encode gives other bytes that decode to the same, as compression does
    None //!< only for looking
};

//! What a header says besides the data, in the order it says it.
struct DecodedFact
{
    enum class Name : std::uint8_t
    {
        FileName, //!< gzip; bytes as they are (Latin-1 by RFC 1952)
        Comment, //!< gzip; the same
        ModifiedAt, //!< gzip; seconds since 1970 in decimal
        Members, //!< gzip members or zstd, lz4 frames, when more than one; decimal
        ContentSize, //!< decoded size that the header states, bytes in decimal; a claim, not a fact about the data
        DictionaryId, //!< zstd; decimal
        SchemaId, //!< Confluent and Registry; decimal, or a GUID
        Fingerprint, //!< Avro single object; CRC-64-AVRO as 16 hex digits, most significant first
        Algorithm, //!< JWT header member alg
        TokenType, //!< JWT header member typ
        SignatureBytes, //!< JWT; decimal, 0 without a signature. It is never verified
        PlusIsSpace, //!< URL-encoding: a plus was read as a space (no %20 occurs)
        FramedStream, //!< Snappy: the framing format, not a raw block
        SchemaType, //!< Registry: "Avro", "Protobuf" or "JSON Schema"
        TypeName, //!< Registry and Avro container: full name of the Avro record or Protobuf message
        Compression //!< Avro container: the name of its codec, unless that is "null"
    };
    Name name;
    QByteArray value = {};
    bool operator==(const DecodedFact &) const = default;
};

struct Decoded
{
    enum class Note : std::uint8_t
    {
        None,
        NotVerified, //!< JWT: nobody checked the signature
        GuessedTypes, //!< Protobuf without a schema: texts and nested messages are guesses
        SchemaWouldTellMore //!< Avro: the bytes after the header, as no schema was given
    };
    QByteArray bytes = {};
    Reversal reversal = Reversal::Exact;
    //! There is more than the limit allows; \c bytes is what fits, \c reversal is None.
    bool cutAtLimit = false;
    Note note = Note::None;
    std::vector<DecodedFact> facts = {};
    bool isDecrypted = false; //!< must stay off the disk
    QStringList encryptedFields = {}; //!< JSON Pointers of those that no key opens
    QStringList decryptedFields = {}; //!< empty if the whole payload was encrypted
    Base64Style cipherTextStyle = {}; //!< as far as the decrypted values show it
    HeaderValues newHeaders = {}; //!< a codec set them when it encoded these bytes
};

//! Why bytes could not be decoded, or an edited text not be encoded. A view makes the sentence.
struct DecodeProblem
{
    enum class Code : std::uint8_t
    {
        NotThis, //!< not in this format at all
        Truncated, //!< ends too early
        BadCharacter, //!< a character that has no place here, or a broken escape
        BadChecksum, //!< the data do not fit their checksum or stated length
        Malformed, //!< breaks the rules of the format
        TrailingBytes, //!< something follows after the end of the data
        TooDeep, //!< nested deeper than decoder::maxNesting
        TooManyLayers, //!< deeper than DecoderStack::maxLayers
        LimitReached, //!< larger than the limit in all
        NeedsDictionary, //!< compressed against a dictionary that is not in the data
        UnsupportedCompression, //!< an Avro container names a codec that is not built in; see expected
        NeedsSchema, //!< cannot be read without a schema
        BadSchema, //!< the schema given does not parse or refers to what it does not define; offset is in the schema
        SchemaMismatch, //!< the fingerprint in the data is not that of the schema given
        NotJson, //!< encoding: the edited text is not JSON; offset is in the edited text
        BadValue, //!< encoding: a value that the format cannot hold; offset is in the edited text
        OneWay, //!< encoding: this decoder has no way back
        UnusableSchema, //!< the registry's schema cannot be compiled, or the edit cannot be checked against it
        // Encoding by a schema; see pointer.
        InvalidField,
        MissingField,
        UnknownField,
        ConflictingField, //!< given twice, or a second one of a Protobuf oneof
        TransformFailed //!< expected is a sentence
    };
    Code code = Code::NotThis;
    qsizetype offset = 0; //!< byte in what was to be decoded (or as the code says)
    QByteArray partial = {}; //!< what was decoded before the fault, to be shown
    QString pointer = {}; //!< RFC 6901, of the field that does not fit the schema
    QString expected = {}; //!< of InvalidField: the type or rule, in the schema's own terms
    DecodeLimit limit = DecodeLimit::None; //!< if set, it says more than the code
};

using DecodeResult = std::expected<Decoded, DecodeProblem>;
using EncodeResult = std::expected<QByteArray, DecodeProblem>;

//! How MessagePack timestamps and CBOR big numbers appear in JSON. The encoders accept both.
enum class ValueForm : std::uint8_t
{
    Readable, //!< {"$timestamp": "2026-07-01T10:15:30Z"}, {"$bignum": "18446744073709551616"}
    Encoded //!< as any other extension or tag, in base64
};

//! A decoder that needs more than the bytes, such as keys or another process. Thread-safe; may wait.
class Transform
{
public:
    Transform() = default;
    Q_DISABLE_COPY_MOVE(Transform)
    virtual ~Transform() = default;

    [[nodiscard]] virtual DecodeResult decode(QByteArrayView bytes) const = 0;
    [[nodiscard]] virtual EncodeResult encode(QByteArrayView edited, QByteArrayView original) const = 0;

    [[nodiscard]] static std::unexpected<DecodeProblem> failure(const QString &sentence)
    {
        return std::unexpected(DecodeProblem{.code = DecodeProblem::Code::TransformFailed, .expected = sentence});
    }
};

struct DecodeOptions
{
    static constexpr qsizetype defaultLimit = 64 * qsizetype(1024) * 1024;

    qsizetype limit = defaultLimit; //!< bytes of the result
    QByteArray schema = {}; //!< Avro schema as JSON, for AvroSingleObject and Confluent; registry::resolve()
    ValueForm values = ValueForm::Readable;
    std::shared_ptr<const Transform> transform = nullptr;
    bool isOfQueue = false; //!< from the queue's DecoderChain, so a fix need not name it
    Base64Style base64 = {}; //!< for a Base64 decoder: that of the queue's other messages
    bool operator==(const DecodeOptions &) const = default;
};

struct DecoderLayer
{
    DecoderId id = DecoderId::Base64;
    DecodeOptions options = {};
    bool operator==(const DecoderLayer &) const = default;
};

/*! Decoders of payloads: bytes in, bytes out. Pure functions, any thread; no network, no files. Whatever the bytes are,
   the answer is a value: nothing throws, recurses without limit, or allocates what a header only claims.

    Binary formats come out as compact JSON text. Integers keep all digits. What JSON does not have appears as an object
   whose first key begins with '$' (\c $base64 for binary, \c $tag, \c $undefined …, for BSON MongoDB Extended JSON
   2.0), so that nothing is lost and nothing made up. */
namespace decoder {

//! Levels of nesting in binary formats.
inline constexpr int maxNesting = 500;
//! The keys of ValueForm::Readable.
inline constexpr QByteArrayView timestampKey("$timestamp");
inline constexpr QByteArrayView bigNumberKey("$bignum");

[[nodiscard]] DecodeResult decode(DecoderId id, QByteArrayView bytes, const DecodeOptions &options = {});

/*! Bytes of the decoded and \a edited text again, in the form of \a original: padding and line breaks of base64, case
   and choice of %xx, compression level, escapes of a JSON string, widths of binary numbers. Parts that were not edited
   keep their bytes where the format allows it. */
[[nodiscard]] EncodeResult encode(DecoderId id, QByteArrayView edited, QByteArrayView original,
                                  const QByteArray &schema = {}, const Transform *transform = nullptr,
                                  const Base64Style &base64 = {});

[[nodiscard]] inline bool isBase64(DecoderId id)
{
    return id == DecoderId::Base64 || id == DecoderId::Base64Url;
}

//! As files and commands spell it. Empty for those that they cannot name.
[[nodiscard]] QLatin1StringView nameOf(DecoderId id);
[[nodiscard]] std::optional<DecoderId> named(const QString &name);
[[nodiscard]] std::vector<DecoderId> allNamed();

//! Decoders that fit the content, the likeliest first; rather none than a wrong one. Looks at payloads above 16 MiB
//! only by their first bytes.
[[nodiscard]] std::vector<DecoderId> suggest(QByteArrayView bytes);

} // namespace decoder

} // namespace dlo
