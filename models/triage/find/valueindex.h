// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QHash>
#include <QStringList>

#include <array>
#include <vector>

namespace dlo {

/*! Finds the values of a list inside a text, in any letter case, and without their leading zeros and the punctuation
    around them. The time does not depend on the number of values. Immutable; any thread. */
class ValueIndex
{
public:
    struct Occurrence
    {
        qsizetype value = 0; //!< index into the list
        qsizetype from = 0;
        qsizetype to = 0;
    };

    explicit ValueIndex(const QStringList &values);

    //! \a text must be in TextPattern::plainForm().
    [[nodiscard]] std::vector<Occurrence> find(QString text) const;

private:
    QHash<QString, QList<qsizetype>> m_values; //!< by folded text
    QHash<quint64, QList<qsizetype>> m_lengths; //!< of those texts, by their prefix
    std::array<quint8, 256> m_prefixSizes = {}; //!< a bit for each size, by the low byte of the first character
};

} // namespace dlo
