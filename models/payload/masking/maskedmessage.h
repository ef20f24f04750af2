// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"
#include "payload/masking/messagemasker.h"

// Masked messages for the screen and for tickets. The results must never be sent. Any thread; decoding may wait.
namespace dlo {

struct MaskedPayload
{
    using State = MaskState;
    State state = State::Unchanged;
    QByteArray bytes = {}; //!< the decoded message without the masked values; only the marker if hidden whole
    std::vector<DecoderId> decoders = {}; //!< that were detected on the way to \c bytes
    MaskedValues values = {};

    [[nodiscard]] bool isHidden() const { return state > State::Masked; }
    //! Indented if it is JSON, and cut with an ellipsis after \a longest characters.
    [[nodiscard]] QString text(qsizetype longest) const;
};

struct MaskedMessage
{
    MaskedPayload payload = {};
    std::vector<Header> headers = {};
    QString error = {};

    [[nodiscard]] static MaskedMessage of(const MaskScan &scan, const MessageDecoder &decoder,
                                          const MaskedValues &known = {});
};

[[nodiscard]] MaskedMessage maskMessage(const MaskRules &rules, const DeadLetter &letter,
                                        const MessageDecoder &decoder = {});
//! \a text without what the built-in rules find in it.
[[nodiscard]] QString withoutPrivateData(const QString &text);
//! \a known values are masked too.
[[nodiscard]] MaskedPayload maskPayload(const MaskRules &rules, const QByteArray &payload,
                                        const MaskedValues &known = {});
//! MessageMasker::letter() at its real address, to be read with MessageDecoder::forPortable().
[[nodiscard]] DeadLetter maskedCopy(const MaskRules &rules, const DeadLetter &letter, const MessageDecoder &decoder);

//! The fields of a message as the screen may show them.
class ShownMessage
{
public:
    ShownMessage(const LetterEntry &letter, const MessageDecoder &decoder, const MaskRules &rules);
    FieldReader &operator*() { return m_reader; }
    FieldReader *operator->() { return &m_reader; }

private:
    LetterEntry m_letter;
    MessageDecoder m_decoder;
    FieldReader m_reader{m_letter, m_decoder};
};

//! Whether the payload is small JSON that needs no key or schema, so that the GUI thread may mask it.
[[nodiscard]] bool isQuickToMask(QByteArrayView payload);
[[nodiscard]] bool isQuickToMask(const DeadLetter &letter, const MessageDecoder &decoder);
//! The masked error text, or only the marker unless isQuickToMask().
[[nodiscard]] QString quickMaskedError(const MaskRules &rules, const DeadLetter &letter, const MessageDecoder &decoder);
//! \a derived, such as a failure cause, with a marker for the words that masking removed from \a error.
[[nodiscard]] QString withoutMaskedWords(const QString &derived, const QString &error, const QString &maskedError);

} // namespace dlo
