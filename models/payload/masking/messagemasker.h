// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/maskscan.h"
#include "payload/masking/omittedpayload.h"

namespace dlo {

//! The second half of masking: writes a message without what its MaskScan has found. The results must never be sent.
class MessageMasker
{
public:
    enum class Markers : std::uint8_t
    {
        Equal,
        Numbered //!< see maskmarker::numbered()
    };

    //! \a others: values that were masked in other messages of the same file. \a scan must outlive this.
    explicit MessageMasker(const MaskScan &scan, MaskedValues others = {}, Markers markers = Markers::Equal);

    //! In the encodings and envelopes of MaskScan::letter(). What has nothing to hide keeps its bytes.
    [[nodiscard]] DeadLetter letter();
    //! An error text or stack trace. If the payload is hidden whole, it loses that payload's words.
    [[nodiscard]] QString failure(const QString &text) const;
    [[nodiscard]] QString text(const QString &text, MaskedValues::Reach reach = MaskedValues::Reach::Message) const;

private:
    [[nodiscard]] QByteArray header(const Header &header, const MessagePart &part);
    [[nodiscard]] QByteArray bytes(const MessagePart &part, MaskedValues::Reach reach);
    [[nodiscard]] std::optional<QByteArray> replacement(const MessagePart &part, JsonIndex::Token token);
    [[nodiscard]] QByteArray nextMarker();
    [[nodiscard]] bool wasReadFromMaskedValue(const QString &text) const;

    const MaskScan &m_scan;
    MaskedValues m_others;
    Markers m_markers;
    qsizetype m_lastNumber = 0;
    qsizetype m_maskedNames = 0;
    QSet<QString> m_hiddenWords;
    OmittedPayload m_binary; //!< a payload that the patterns hide whole
};

[[nodiscard]] QSet<QString> foldedWordsOf(const QString &text);

} // namespace dlo
