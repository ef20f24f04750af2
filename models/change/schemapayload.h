// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/refusal.h"
#include "core/registeredschema.h"
#include "payload/decode/decoderstack.h"

namespace dlo {

//! A payload as its queue's decoders and its schema from the registry give it. A value; any thread.
class SchemaPayload
{
public:
    //! False: there is nothing to decode \a payload with.
    [[nodiscard]] static bool appliesTo(QByteArrayView payload, const SchemaContext &schemas);
    //! Waits for the registry, a codec or the keychain: call it on a worker.
    [[nodiscard]] static std::expected<SchemaPayload, Refusal> of(const QByteArray &payload,
                                                                  const SchemaContext &schemas);

    [[nodiscard]] const QByteArray &json() const { return m_stack.bytes(); }
    [[nodiscard]] const DecoderStack &stack() const { return m_stack; }
    [[nodiscard]] bool isDecrypted() const { return m_stack.plainText() != nullptr; }
    [[nodiscard]] QStringList encryptedFields() const; //!< that no key opens
    [[nodiscard]] QByteArrayList envelopes() const; //!< the input of each decryption
    //! The payload without its encryption, and without the text encoding of a whole cipher text. Compression stays.
    [[nodiscard]] std::optional<QByteArray> withoutEncryption() const;
    //! Whether \a from is in a decrypted field, or contains one, and \a to is outside that field.
    [[nodiscard]] bool leavesEncryption(const QString &from, const QString &to) const;
    //! Whether its schema rejects the value at \a pointer of \a changed.
    [[nodiscard]] bool rejects(const QByteArray &changed, const QString &pointer) const;
    [[nodiscard]] QByteArray fact(DecodedFact::Name name) const; //!< empty if there is none
    //! encode() also rewrites what was not changed, in other bytes with the same values.
    [[nodiscard]] bool rewrites() const;
    //! The payload with \a changed in place of json(), under the same schema ID.
    [[nodiscard]] std::expected<QByteArray, Refusal> encode(const QByteArray &changed) const;

private:
    [[nodiscard]] std::expected<void, Refusal> pushRegistry(const SchemaContext &schemas);
    [[nodiscard]] const DecoderStack::Layer *schemaLayer() const;

    DecoderStack m_stack;
};

//! Why the schema \a id could not be fetched.
[[nodiscard]] Refusal refusalOfLookup(const Error &error, const SchemaId &id);
//! Of DecoderId::Registry's encoder. NotEncodable unless it concerns a field.
[[nodiscard]] Refusal refusalOfEncoding(const DecodeProblem &problem);

} // namespace dlo
