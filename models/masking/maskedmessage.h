// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "masking/maskrules.h"
#include "payload/decode/decoder.h"

#include <QSet>

// Applies masking rules. The results are for display only and must never be sent. Pure functions, any thread.
namespace dlo {

struct MaskedPayload
{
    enum class State : std::uint8_t
    {
        Unchanged, //!< there are no path rules, or the payload is empty
        Masked, //!< the rules were evaluated, whether or not they selected anything
        // Hidden whole:
        Missing,
        Encrypted,
        NotJson, //!< no JSON object or array, even after decoding
        NotEvaluated //!< see MaskRules::select()
    };
    State state = State::Unchanged;
    QByteArray bytes = {}; //!< the original bytes apart from the masked values; only the marker if hidden whole
    std::vector<DecoderId> decoders = {}; //!< that led to \c bytes
    QSet<QString> values = {}; //!< the strings and numbers that were masked

    [[nodiscard]] bool isHidden() const { return state != State::Unchanged && state != State::Masked; }
    //! Indented if it is JSON, and cut with an ellipsis after \a longest characters.
    [[nodiscard]] QString text(qsizetype longest) const;
};

struct MaskedMessage
{
    MaskedPayload payload = {};
    std::vector<Header> headers = {};
    QString error = {};
};

//! Decodes \a payload until it is a JSON object or array and replaces each selected value by the marker. Other fields
//! that equal a masked value or one of \a known are masked too, unless the value is very short.
[[nodiscard]] MaskedPayload maskPayload(const MaskRules &rules, const QByteArray &payload,
                                        const QSet<QString> &known = {});
//! Masked values are also masked where they occur in the error text and in other headers. If the payload's values
//! cannot be read, the error text loses the words that occur in the payload, or is hidden whole.
[[nodiscard]] MaskedMessage maskMessage(const MaskRules &rules, const DeadLetter &letter);
//! \a id without the values that were masked in \a payload, for a file or ticket that leaves the team.
[[nodiscard]] QString maskInId(const QString &id, const MaskedPayload &payload);
//! For analysing masked messages. A payload that is hidden or had to be decoded is absent.
[[nodiscard]] DeadLetter maskedCopy(const MaskRules &rules, DeadLetter letter);
//! Whether the payload is small and needs no decoding, so that the GUI thread may mask it.
[[nodiscard]] bool isQuickToMask(QByteArrayView payload);
//! The masked error text, or only the marker unless isQuickToMask().
[[nodiscard]] QString quickMaskedError(const MaskRules &rules, const DeadLetter &letter);
//! Whether \a derived, such as a failure cause, contains a word that masking removed from \a error.
[[nodiscard]] bool repeatsMaskedWord(const QString &derived, const QString &error, const QString &maskedError);

} // namespace dlo
