// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthpoint.h"
#include "views/depth/depthspan.h"

#include <QHash>
#include <QList>

#include <vector>
#include <QStringList>

namespace dlo {

//! One line of the chart.
struct DepthSeriesShown
{
    int slot = 0; //!< its colour, 0…; DepthChoice::othersSlot: the sum of the others
    DepthCurve curve = {};
    qsizetype others = 0; //!< how many curves it is the sum of; 0: it is one of its own
};

//! Which curves are drawn each for itself: the eight that reach highest. What is left is summed up. A curve that stays
//! keeps its slot, and gives it up only to one that is clearly higher. Plain C++.
class DepthChoice
{
public:
    static constexpr int mostSeries = 8;
    static constexpr int othersSlot = mostSeries;

    //! By the depths in \a span; \a bucket: see depthsums::stacked(). In the order of their keys, the others last.
    [[nodiscard]] std::vector<DepthSeriesShown> choose(std::vector<DepthCurve> curves, const DepthSpan &span,
                                                       EpochMs bucket);
    [[nodiscard]] int slotOf(const DepthKey &key) const; //!< that it has, or would have if it were drawn alone
    void forget() { m_slots.clear(); }
    //! The colours that were substituted after a collision, for the settings: queue, group and slot of each.
    [[nodiscard]] QStringList substitutes() const;
    void restore(const QStringList &substitutes); //!< skips what is not valid

private:
    QHash<DepthKey, int> m_slots; //!< of the curves that are drawn
    QHash<DepthKey, int> m_colours; //!< the slots of all that ever were, so that a selection changes no colour
};

} // namespace dlo
