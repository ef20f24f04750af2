// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthtiles.h"

#include <QFont>
#include <QGraphicsItem>

namespace dlo {

//! Lies on the plot of the chart and draws what is known in it: gaps, curves, bars, thresholds and marks.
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

    explicit DepthLayer(QGraphicsItem *parent);

    void setDrawing(std::shared_ptr<const DepthDrawing> drawing);
    void setPlot(const DepthPlot &plot);
    void setLook(const QPalette &palette, const QFont &font);
    //! For pictures that are saved: without those that are kept for the screen.
    void setSharp(bool sharp) { m_sharp = sharp; }
    //! The mark within a few pixels of \a x; null: none.
    [[nodiscard]] const DepthMark *markAt(double x) const;
    [[nodiscard]] QList<ThresholdLabel> thresholdLabels() const;
    struct MarkLabel
    {
        QRectF rect;
        QString text;
        DepthMark::Kind kind;
        double x; //!< of the mark
    };
    //! In a lane above the plot, each beside its mark. Where they do not all fit, the newest are kept.
    [[nodiscard]] QList<MarkLabel> markLabels() const;
    //! That markLabels() need. It does not depend on the visible time, so the plot keeps its height while it moves.
    [[nodiscard]] double laneHeight() const;
    [[nodiscard]] double labelsWidth() const; //!< that thresholdLabels() need
    [[nodiscard]] QString toolTipAt(const QPointF &point) const; //!< plain text; empty: none
    [[nodiscard]] static QColor colourOf(DepthMark::Kind kind, const QPalette &palette);
    [[nodiscard]] const DepthPlot &plot() const { return m_plot; }
    [[nodiscard]] const DepthTiles &tiles() const { return m_tiles; }

    [[nodiscard]] QRectF boundingRect() const override;
    void paint(QPainter *painter, const QStyleOptionGraphicsItem *option, QWidget *widget) override;

private:
    [[nodiscard]] QList<DepthThreshold> thresholds() const;
    void paintThresholds(QPainter *painter) const;
    void paintMarks(QPainter *painter) const;
    void paintBarsLegend(QPainter *painter) const;

    std::shared_ptr<const DepthDrawing> m_drawing;
    DepthPlot m_plot;
    DepthTiles m_tiles;
    QPalette m_palette;
    QFont m_font;
    bool m_sharp = false;
};

} // namespace dlo
