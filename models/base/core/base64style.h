// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <optional>

namespace dlo {

//! How a producer writes Base64. One text rarely shows all of it; what is not known is empty.
struct Base64Style
{
    std::optional<bool> isUrlSafe = std::nullopt;
    std::optional<bool> isPadded = std::nullopt;
    std::optional<int> lineLength = std::nullopt;
    std::optional<bool> hasCrLf = std::nullopt;

    [[nodiscard]] static Base64Style of(QByteArrayView text);
    //! Words as in a change file, such as "url padded 76 crlf".
    [[nodiscard]] static std::optional<Base64Style> fromText(const QByteArray &words);
    [[nodiscard]] QByteArray toText() const;

    //! With what \a other knows and this does not.
    [[nodiscard]] Base64Style orElse(const Base64Style &other) const;
    //! Without what \a other contradicts.
    [[nodiscard]] Base64Style agreeingWith(const Base64Style &other) const;

    bool operator==(const Base64Style &) const = default;
};

//! The Base64 in the messages of one queue.
struct Spelling
{
    Base64Style payload = {}; //!< of the outermost Base64 decoder
    Base64Style cipherText = {}; //!< in envelopes and encrypted fields

    [[nodiscard]] Spelling orElse(const Spelling &other) const
    {
        return {payload.orElse(other.payload), cipherText.orElse(other.cipherText)};
    }
    bool operator==(const Spelling &) const = default;
};

//! What many messages agree on.
class SpellingSurvey
{
public:
    static constexpr std::size_t sampleSize = 300; //!< enough messages to show a producer's style

    void add(const Spelling &seen)
    {
        m_first = m_first.orElse(seen);
        m_differing = m_differing.orElse(
            {differing(seen.payload, m_first.payload), differing(seen.cipherText, m_first.cipherText)});
    }
    [[nodiscard]] Spelling result() const
    {
        return {m_first.payload.agreeingWith(m_differing.payload),
                m_first.cipherText.agreeingWith(m_differing.cipherText)};
    }

private:
    //! What \a seen contradicts of \a first.
    [[nodiscard]] static Base64Style differing(const Base64Style &seen, const Base64Style &first);

    Spelling m_first;
    Spelling m_differing;
};

} // namespace dlo
