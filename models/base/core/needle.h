// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QStringView>

namespace dlo {

/*! A short text that is looked for in many: in bytes at the speed of memory, by its two rarest bytes, a block at a
   time. Immutable once made; any thread. */
class Needle
{
public:
    enum class Case : std::uint8_t
    {
        Exact,
        Ascii //!< ASCII letters are also found in their other case; the text itself is ASCII
    };
    Needle(QByteArrayView text, Case matching);

    [[nodiscard]] bool isIn(QByteArrayView bytes) const;
    //! Of an ASCII text. What Unicode folds to ASCII (U+212A is a k, U+017F an s) is found as well, with Case::Ascii.
    [[nodiscard]] bool isIn(QStringView text) const;

private:
    //! One byte of the text, where it stands, and what is set in a byte before they are compared.
    struct Probe
    {
        qsizetype at = 0;
        unsigned char byte = 0;
        unsigned char mask = 0;
    };
    [[nodiscard]] Probe probe(qsizetype at) const;
    [[nodiscard]] bool isAt(const char *place) const;

    QByteArray m_text; //!< in lower case with Case::Ascii
    bool m_folds;
    bool m_hasFoldedFromAfar = false; //!< a k or an s
    Probe m_first;
    Probe m_second;
};

//! Only A to Z: a byte of UTF-8 stays as it is.
[[nodiscard]] inline char asciiLower(char c)
{
    return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c;
}

} // namespace dlo
