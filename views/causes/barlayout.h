// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/failurecounts.h"

#include <QRectF>
#include <QSizeF>

#include <optional>
#include <utility>

namespace dlo {

/*! Where the bars of a histogram are: each is one bucket, or several where there is no room. Time runs from left to
   right. Pure; what is tested is this, not pixels. */
class BarLayout
{
public:
    BarLayout() = default;
    BarLayout(const FailureCounts &counts, QSizeF into);

    [[nodiscard]] size_t count() const { return m_values.size(); }
    [[nodiscard]] qint64 value(size_t bar) const { return m_values[bar]; }
    [[nodiscard]] QRectF bar(size_t bar) const; //!< from the bottom; a bar that is not empty can be seen
    [[nodiscard]] QRectF column(size_t bar) const; //!< the whole height
    //! The nearest one; there is at least one.
    [[nodiscard]] size_t barAt(qreal x) const;
    //! First and last moment of the bars \a first to \a last.
    [[nodiscard]] std::pair<EpochMs, EpochMs> range(size_t first, size_t last) const;
    //! The bars that \a range touches; nothing when it lies outside.
    [[nodiscard]] std::optional<std::pair<size_t, size_t>> bars(const std::pair<EpochMs, EpochMs> &range) const;
    [[nodiscard]] qint64 sum(size_t first, size_t last) const;

private:
    static constexpr qreal narrowest = 3;
    static constexpr qreal widest = 24;

    std::vector<qint64> m_values;
    qint64 m_largest = 0;
    EpochMs m_from = 0;
    EpochMs m_to = 0; //!< behind the last
    EpochMs m_width = 1; //!< of a bar
    QSizeF m_size;
    qreal m_step = 1;
};

} // namespace dlo
