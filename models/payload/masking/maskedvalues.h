// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHash>
#include <QSet>
#include <QString>

#include <set>
#include <vector>

namespace dlo {

//! Values that were masked, to be found wherever a text repeats them. The time of a search does not depend on their
//! number.
class MaskedValues
{
public:
    //! Shorter values, such as 1 or "DE", occur too often by chance.
    static constexpr qsizetype shortestDistinct = 4;

    enum class Reach : std::uint8_t
    {
        Failure, //!< the error and headers of the value's own message: a short value counts as a whole word
        Message, //!< the rest of that message: of the short values, only words such as "Ana"
        File //!< other messages: a value of up to seven characters must also be a whole word
    };

    void add(QStringView value);
    void add(const MaskedValues &other);
    [[nodiscard]] bool isEmpty() const { return m_values.isEmpty(); }
    //! The parts of \a text that equal a value, in any case. A number never matches a part of a longer one.
    [[nodiscard]] std::vector<QStringView> find(const QString &text, Reach reach) const;
    //! redact() with Reach::File.
    [[nodiscard]] QString removedFrom(const QString &text) const;

private:
    QSet<QString> m_values; //!< folded
    QHash<quint64, std::set<qsizetype>> m_lengths; //!< of the distinct values, by their first characters
    QStringList m_short;
};

} // namespace dlo
