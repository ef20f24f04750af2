// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/refusal.h"
#include "payload/decode/decoderstack.h"

#include <span>

namespace dlo {

/*! A payload seen through the decoders of a change. Stricter than editing one message, because nobody looks at each
   result: apart from compression, a layer must be able to reproduce its own bytes. A value; any thread. */
class DecodedPayload
{
public:
    //! NotDecodable or PayloadTooLarge.
    [[nodiscard]] static std::expected<DecodedPayload, Refusal::Code> of(const QByteArray &payload,
                                                                         std::span<const DecoderId> decoders,
                                                                         ValueForm values = ValueForm::Readable,
                                                                         const Base64Style &base64 = {});

    [[nodiscard]] const QByteArray &text() const { return m_stack.bytes(); }
    //! Both name the same schemas in their headers, which text() does not show.
    [[nodiscard]] bool hasSchemasOf(const DecodedPayload &other) const;
    //! The payload with \a json in place of text(), after checking that it decodes to the same values again.
    //! NotEncodable or ResultTooLarge.
    [[nodiscard]] std::expected<QByteArray, Refusal::Code> encode(const QByteArray &json) const;

private:
    DecoderStack m_stack;
    ValueForm m_values = ValueForm::Readable;
};

} // namespace dlo
