// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/base64style.h"
#include "payload/document/aesgcm.h"

#include <QByteArrayList>

#include <array>
#include <vector>

namespace dlo {

//! The texts in which a producer has written the parts of one encrypted value: all hex, or all Base64.
class CipherTexts
{
public:
    //! The ways to read \a texts. Hex digits are valid Base64 too.
    [[nodiscard]] static std::vector<CipherTexts> readingsOf(const QByteArrayList &texts);

    [[nodiscard]] const QByteArrayList &parts() const { return m_parts; }
    [[nodiscard]] const Base64Style &style() const { return m_style; }
    //! \a parts in the same spelling. \a style decides what the texts do not show.
    [[nodiscard]] QByteArrayList write(const QByteArrayList &parts, const Base64Style &style) const;

private:
    QByteArrayList m_texts;
    QByteArrayList m_parts;
    Base64Style m_style;
    bool m_isHex = false;
};

//! An order of nonce, cipher text and tag, and their division into one to three parts.
class CipherLayout
{
public:
    //! Those that fit the sizes of \a parts, the usual one first. Only a key can tell which is right.
    [[nodiscard]] static std::vector<CipherLayout> fitting(const QByteArrayList &parts);

    [[nodiscard]] AesGcmMessage read(const QByteArrayList &parts) const;
    [[nodiscard]] QByteArrayList write(const AesGcmMessage &message) const;

private:
    using Field = QByteArray AesGcmMessage::*;

    [[nodiscard]] qsizetype sizeOf(Field field, qsizetype total) const;

    std::array<Field, 3> m_order = {};
    std::array<bool, 3> m_endsPart = {};
    qsizetype m_nonceSize = 0;
};

} // namespace dlo
