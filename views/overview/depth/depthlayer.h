// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthdrawing.h"
#include "views/overview/depth/depthmark.h"
#include "views/overview/depth/depthplot.h"

#include <QFont>
#include <QGraphicsItem>
#include <QPalette>

namespace dlo {

//! Draws the annotations over the chart's series: gaps, rebuilt stretches, onsets, arrivals, thresholds and marks.
class DepthLayer final : public QGraphicsItem
{
public:
    //! The label of the alert thresholds at one depth. It stands to the right of the plot, clear of the curves.
    struct ThresholdLabel
    {
        QRectF rect = {};
        QString text = {};
        QStringList rules = {}; //!< their names, with those of any label that had no room
    };
    struct Label
    {
        QRectF rect;
        QString text;
        QColor colour;
    };

    explicit DepthLayer(QGraphicsItem *parent);

    // The view shows these changes from its next show().
    void setDrawing(std::shared_ptr<const DepthDrawing> drawing) { m_drawing = std::move(drawing); }
    void setAnnotations(const QList<DepthMark> &marks, const QList<DepthThreshold> &thresholds);
    void setPlot(const DepthPlot &plot);
    void setLook(const QPalette &palette, const QFont &font);

    [[nodiscard]] const DepthDrawing &drawing() const { return *m_drawing; }
    [[nodiscard]] const DepthPlot &plot() const { return m_plot; }
    [[nodiscard]] qint64 largest(const DepthSpan &span) const; //!< that the depth axis must show
    [[nodiscard]] const DepthMark *markAt(double x) const; //!< within a few pixels, or null
    //! Of stretches and marks, in a row above the plot and two within it. The oldest marks may get none.
    [[nodiscard]] QList<Label> labels() const;
    [[nodiscard]] QList<ThresholdLabel> thresholdLabels() const;
    [[nodiscard]] double rightMargin() const; //!< for the current depth and thresholdLabels()
    [[nodiscard]] QString toolTipAt(const QPointF &point) const; //!< plain text; empty: none
    [[nodiscard]] static QColor colourOf(DepthMark::Kind kind, const QPalette &palette);

    [[nodiscard]] QRectF boundingRect() const override;
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *widget) override;

private:
    void paintStretches(QPainter *painter) const;
    void paintCurrentDepth(QPainter *painter) const;
    void paintBars(QPainter *painter) const;
    void paintThresholds(QPainter *painter) const;
    void paintOnsets(QPainter *painter) const;
    void paintMarks(QPainter *painter) const;

    std::shared_ptr<const DepthDrawing> m_drawing = std::make_shared<DepthDrawing>();
    QList<DepthMark> m_marks; //!< newest first
    QList<DepthThreshold> m_thresholds; //!< highest first
    DepthPlot m_plot;
    QPalette m_palette;
    QFont m_font;
};

} // namespace dlo
