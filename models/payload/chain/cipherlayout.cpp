// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/cipherlayout.h"

#include "payload/decode/decoder.h"

#include <algorithm>
#include <cctype>

namespace dlo {

std::vector<CipherTexts> CipherTexts::readingsOf(const QByteArrayList &texts)
{
    CipherTexts hex;
    hex.m_texts = texts;
    CipherTexts base64 = hex;
    hex.m_isHex = true;
    for (const QByteArray &text : texts) {
        base64.m_style = base64.m_style.orElse(Base64Style::of(text));
        if (text.size() % 2 == 0 && std::ranges::all_of(text, [](uchar c) { return std::isxdigit(c) != 0; }))
            hex.m_parts += QByteArray::fromHex(text);
    }
    for (const QByteArray &text : texts) {
        const auto id = base64.m_style.isUrlSafe == true ? DecoderId::Base64Url : DecoderId::Base64;
        if (const auto decoded = decoder::decode(id, text); decoded && !decoded->cutAtLimit)
            base64.m_parts += decoded->bytes;
    }
    std::vector<CipherTexts> readings{hex, base64};
    std::erase_if(readings, [&texts](const CipherTexts &each) { return each.m_parts.size() != texts.size(); });
    return readings;
}

QByteArrayList CipherTexts::write(const QByteArrayList &parts, const Base64Style &style) const
{
    const Base64Style known = m_style.orElse(style).orElse({.isPadded = true});
    const bool isUrlSafe = known.isUrlSafe.value_or(known.isPadded == false);
    const bool isUpperCase = std::ranges::any_of(m_texts.join(), [](uchar c) { return std::isupper(c) != 0; });
    QByteArrayList texts;
    for (qsizetype i = 0; i < parts.size(); ++i) {
        if (m_isHex)
            texts += isUpperCase ? parts[i].toHex().toUpper() : parts[i].toHex();
        else
            texts += decoder::encode(isUrlSafe ? DecoderId::Base64Url : DecoderId::Base64, parts[i], m_texts.value(i),
                                     {}, nullptr, known)
                         .value_or(QByteArray());
    }
    return texts;
}

qsizetype CipherLayout::sizeOf(Field field, qsizetype total) const
{
    if (field == &AesGcmMessage::cipherText)
        return total - m_nonceSize - AesGcmMessage::tagSize;
    return field == &AesGcmMessage::nonce ? m_nonceSize : AesGcmMessage::tagSize;
}

std::vector<CipherLayout> CipherLayout::fitting(const QByteArrayList &parts)
{
    constexpr qsizetype longNonceSize = 16;
    constexpr std::array<Field, 3> fields{&AesGcmMessage::nonce, &AesGcmMessage::cipherText, &AesGcmMessage::tag};
    QList<qsizetype> ends;
    for (const QByteArray &part : parts)
        ends += (ends.isEmpty() ? 0 : ends.constLast()) + part.size();
    std::vector<CipherLayout> layouts;
    for (const qsizetype nonceSize : {AesGcmMessage::usualNonceSize, longNonceSize}) {
        std::array<std::size_t, 3> order{0, 1, 2};
        for (bool more = !ends.isEmpty() && ends.constLast() >= nonceSize + AesGcmMessage::tagSize; more;
             more = std::ranges::next_permutation(order).found) {
            CipherLayout layout;
            layout.m_nonceSize = nonceSize;
            qsizetype end = 0;
            qsizetype part = 0;
            for (std::size_t i = 0; i < order.size(); ++i) {
                layout.m_order.at(i) = fields.at(order.at(i));
                end += layout.sizeOf(layout.m_order.at(i), ends.constLast());
                const bool isLastPart = part == ends.size() - 1;
                layout.m_endsPart.at(i) = isLastPart ? i == order.size() - 1 : end == ends[part];
                part += layout.m_endsPart.at(i) ? 1 : 0;
            }
            if (part == ends.size())
                layouts.push_back(layout);
        }
    }
    return layouts;
}

AesGcmMessage CipherLayout::read(const QByteArrayList &parts) const
{
    const QByteArray all = parts.join();
    AesGcmMessage message;
    qsizetype at = 0;
    for (const Field field : m_order) {
        message.*field = all.sliced(at, sizeOf(field, all.size()));
        at += (message.*field).size();
    }
    return message;
}

QByteArrayList CipherLayout::write(const AesGcmMessage &message) const
{
    QByteArrayList parts;
    QByteArray part;
    for (std::size_t i = 0; i < m_order.size(); ++i) {
        part += message.*m_order.at(i);
        if (m_endsPart.at(i))
            parts += std::exchange(part, {});
    }
    return parts;
}

} // namespace dlo
