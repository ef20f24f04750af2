// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/bodylayers.h"
#include "payload/fields/fieldpath.h"
#include "payload/fields/messagedecoder.h"

namespace dlo {

/*! Reads the fields of one message for filters, columns, groups and links. The decoded message decides. A field that it
    lacks is looked up in its envelopes. Decodes and indexes at most once, and only when needed. */
class FieldReader
{
public:
    struct Found
    {
        const JsonIndex *json = nullptr; //!< lives as long as the reader
        FieldPath::Tokens values = {};
        bool isComplete = true; //!< false: the path could not be fully evaluated
    };

    //! Both must outlive the reader.
    FieldReader(const LetterEntry &letter, const MessageDecoder &decoder)
        : m_letter(letter)
        , m_decoder(decoder)
    { }
    Q_DISABLE_COPY_MOVE(FieldReader)
    ~FieldReader() = default;

    [[nodiscard]] const LetterEntry &letter() const { return m_letter; }
    [[nodiscard]] QByteArrayView stored() const { return m_letter.payload().value_or(QByteArrayView()); }
    [[nodiscard]] bool hasChain(); //!< MessageDecoder::hasChain()
    [[nodiscard]] const DecodedMessage *decoded(); //!< null if it cannot be decoded
    [[nodiscard]] QByteArrayView text(); //!< decoded if possible, otherwise as stored
    [[nodiscard]] bool isPlain(); //!< text() is all there is, as it is stored

    //! The envelopes around text(), the innermost first. If it cannot be decoded, the JSON layers that can.
    [[nodiscard]] const std::vector<BodyLayer> &envelopes();
    [[nodiscard]] bool isStored(const BodyLayer &layer); //!< and no decoder of the queue applies to it
    [[nodiscard]] const EmbeddedDocuments &embedded(); //!< in text()
    //! The headers that a transport has packed into an envelope or into one header, and those of an unwrapped original.
    [[nodiscard]] std::vector<Header> packedHeaders();

    [[nodiscard]] Found find(const FieldPath &path);
    //! The decoded message or its envelope is JSON.
    [[nodiscard]] bool isJson();
    //! It is undecodable, broken JSON or another structured text, so a field that is not found may still be in it.
    [[nodiscard]] bool mayHideFields();

private:
    [[nodiscard]] const std::vector<JsonIndex> &indexedEnvelopes();

    const LetterEntry &m_letter;
    const MessageDecoder &m_decoder;
    std::optional<bool> m_hasChain;
    std::optional<DecodedMessage::Outcome> m_decoded;
    std::optional<std::vector<BodyLayer>> m_envelopes;
    std::optional<std::vector<JsonIndex>> m_indexed;
    std::optional<EmbeddedDocuments> m_embedded;
};

} // namespace dlo
