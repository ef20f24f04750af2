// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/encodingdetection.h"
#include "payload/fields/refusal.h"
#include "base/core/registeredschema.h"

#include <span>

namespace dlo {

/*! A payload with the layers that make it readable. The outer layers are configured: the queue's decoders, decryption
    and the registry's schema. The inner layers are detected, or named by the caller. A value; one thread at a time. */
class DecodedMessage
{
public:
    using Outcome = std::expected<DecodedMessage, Refusal>;

    //! \a payload has outer layers. Decoding it may then wait for a registry, a codec or the keychain.
    [[nodiscard]] static bool isConfigured(QByteArrayView payload, const SchemaContext &schemas);
    //! With all layers, as the editor shows it.
    [[nodiscard]] static Outcome of(const QByteArray &payload, const SchemaContext &schemas = {});
    //! With the outer layers only.
    [[nodiscard]] static Outcome configured(const QByteArray &payload, const SchemaContext &schemas);
    //! With \a decoders as its inner layers, and no others.
    [[nodiscard]] static Outcome through(const QByteArray &payload, std::span<const DecoderId> decoders,
                                         ValueForm values = ValueForm::Readable, const Base64Style &base64 = {});

    //! With its outer layers, and \a decoders as the inner ones.
    [[nodiscard]] Outcome withInner(std::span<const DecoderId> decoders) const;

    [[nodiscard]] const QByteArray &text() const { return m_inner.bytes(); }
    //! Built on first use. Null if text() is not JSON.
    [[nodiscard]] const JsonIndex *json() const;
    [[nodiscard]] bool isJson() const; //!< without building the index
    [[nodiscard]] const DecoderStack &outer() const { return m_outer; }
    [[nodiscard]] const DecoderStack &inner() const { return m_inner; }
    [[nodiscard]] std::vector<DecoderId> decoders() const; //!< outermost first

    [[nodiscard]] bool isDecrypted() const { return m_outer.plainText() != nullptr; }
    [[nodiscard]] QStringList encryptedFields() const; //!< that no key opens
    //! The encrypted fields, and each Protobuf Any of an unknown type. Set by of().
    [[nodiscard]] const QStringList &unreadFields() const { return m_unreadFields; }
    //! The bytes behind each {"$base64": …} that a decoder wrote. Set by of().
    [[nodiscard]] const QByteArrayList &binaryValues() const { return m_binaryValues; }
    [[nodiscard]] QByteArrayList envelopes() const; //!< the input of each decryption
    //! The payload without its encryption, and without the text encoding of a whole cipher text. Compression stays.
    [[nodiscard]] std::optional<QByteArray> withoutEncryption() const;
    //! Whether \a from is in a decrypted field, or contains one, and \a to is outside that field.
    [[nodiscard]] bool leavesEncryption(const QString &from, const QString &to) const;

    //! Whether its schema rejects the value at \a pointer of \a changed.
    [[nodiscard]] bool rejects(const QByteArray &changed, const QString &pointer) const;
    [[nodiscard]] QByteArray fact(DecodedFact::Name name) const; //!< about its schema; empty if there is none
    //! The inner layers of both name the same schemas, which text() does not show.
    [[nodiscard]] bool hasSchemasOf(const DecodedMessage &other) const;
    //! encode() also rewrites what was not changed, in other bytes with the same values.
    [[nodiscard]] bool rewrites() const;
    /*! The payload with \a changed in place of text(), under the same schema ID. Stricter than the editor, because
        nobody looks at each result: apart from compression, an inner layer must reproduce its own bytes. */
    [[nodiscard]] std::expected<QByteArray, Refusal> encode(const QByteArray &changed) const;

private:
    [[nodiscard]] std::expected<void, Refusal> pushRegistry(const SchemaContext &schemas);
    [[nodiscard]] const DecoderStack::Layer *schemaLayer() const;
    void findBinaryValues();
    [[nodiscard]] std::expected<QByteArray, Refusal::Code> encodeInner(const QByteArray &json) const;
    [[nodiscard]] std::expected<QByteArray, Refusal> encodeOuter(const QByteArray &changed) const;

    DecoderStack m_outer;
    DecoderStack m_inner; //!< on the bytes of m_outer
    QStringList m_unreadFields;
    QByteArrayList m_binaryValues;
    mutable std::optional<JsonIndex> m_json;
    mutable bool m_isIndexed = false;
};

//! DecodedMessage::of(), for callers that need only the text.
[[nodiscard]] std::optional<QByteArray> decodedText(const QByteArray &payload, const SchemaContext &schemas = {});
//! Why the schema \a id could not be fetched.
[[nodiscard]] Refusal refusalOfLookup(const Error &error, const SchemaId &id);
//! Of DecoderId::Registry's encoder. NotEncodable unless it concerns a field.
[[nodiscard]] Refusal refusalOfEncoding(const DecodeProblem &problem);

} // namespace dlo
