// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthdrawing.h"
#include "views/depth/depthlegend.h"
#include "views/depth/depthloader.h"
#include "views/depth/depthtooltip.h"

#include <QCoreApplication>
#include <QSet>

#include <memory>
#include <optional>

namespace dlo {

//! Turns what a DepthLoader has read into the chart's drawing, legend and readout. GUI thread.
class DepthContent
{
public:
    struct Options
    {
        DepthSpan span = {}; //!< that is visible
        EpochMs now = 0;
        int width = 0; //!< of the chart, in pixels
        bool stacked = false;
        bool arrivals = false;
    };

    explicit DepthContent(const DepthLoader &loader); //!< which outlives this

    void setHidden(const DepthKey &key, bool hidden); //!< the sum of the others has an empty key
    void showAll() { m_hidden.clear(); }
    void setMarks(const QList<DepthMark> &marks);
    void setThresholds(const QList<DepthThreshold> &thresholds) { m_thresholds = thresholds; }

    //! Makes drawing() again. Call it after any change, also of the loader.
    void compose(const Options &options);
    [[nodiscard]] const std::shared_ptr<const DepthDrawing> &drawing() const { return m_drawing; }
    //! The highest value that the depth axis must show for \a span.
    [[nodiscard]] qint64 largest(const DepthSpan &span) const;
    [[nodiscard]] bool hasGap(const DepthSpan &span) const;
    //! The latest depth first, and the sum of the others last. Valid until the loader changes.
    [[nodiscard]] std::vector<const DepthSeriesShown *> legendSeries() const;
    [[nodiscard]] QList<DepthLegend::Row> legendRows() const;
    //! One for each legend row, at the time \a at or else now.
    [[nodiscard]] QStringList legendValues(std::optional<EpochMs> at, EpochMs now) const;
    //! The arrivals and depths at \a at, the deepest first.
    [[nodiscard]] QList<DepthTooltip::Row> readout(EpochMs at, EpochMs now) const;

private:
    Q_DECLARE_TR_FUNCTIONS(dlo::DepthContent)

    [[nodiscard]] bool isHidden(const DepthSeriesShown &series) const;

    const DepthLoader &m_loader;
    QSet<DepthKey> m_hidden;
    QList<DepthMark> m_marks;
    QList<DepthThreshold> m_thresholds;
    std::shared_ptr<const DepthDrawing> m_drawing;
};

} // namespace dlo
