// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthbands.h"
#include "views/overview/depth/depthtooltip.h"

#include <QChartView>
#include <QTimeZone>

#include <optional>

namespace dlo {

class DepthFrame;
class DepthLayer;
struct DepthMark;

/*! The chart with its mouse and keyboard input. It requests changes of the range, which its owner makes.

   Panning: Shift and drag, or the middle button; Ctrl and an arrow key, Page Up and Page Down. Zooming: the wheel,
   + and -. Reading: the pointer, or the arrow keys. Selecting a stretch of time: drag, or Shift and an arrow key. */
class DepthChartView final : public QChartView
{
    Q_OBJECT
public:
    explicit DepthChartView(QWidget *parent = nullptr);

    //! What the axes show.
    struct Scale
    {
        DepthSpan span = {};
        qint64 largest = 0; //!< of all that is to be seen
        bool logarithmic = false;
        bool bars = false;
    };
    void show(const Scale &scale);
    using QChartView::show;
    void applyLook();

    [[nodiscard]] const DepthPlot &plot() const;
    [[nodiscard]] DepthLayer &layer() { return *m_layer; }
    [[nodiscard]] DepthFrame &frame() { return *m_frame; }
    //! None: nothing is pointed at.
    [[nodiscard]] std::optional<EpochMs> pointedTime() const;
    [[nodiscard]] const DepthMark *pointedMark() const;
    [[nodiscard]] std::optional<int> pointedLook() const; //!< of the band under the mouse pointer
    //! The selected stretch of time.
    [[nodiscard]] std::optional<DepthSpan> brush() const;
    [[nodiscard]] bool isDragging() const { return m_drag != Drag::None; }
    void dismissBrush();
    void setBrush(std::optional<DepthSpan> brush);

    void setTooltip(DepthTooltip tooltip);
    [[nodiscard]] const DepthTooltip &tooltip() const { return m_tooltip; }

Q_SIGNALS:
    void pointedTimeChanged();
    void steppedByKey();
    void moveRequested(qint64 by); //!< ms, later when positive
    void zoomRequested(double factor, qint64 at);
    void nowRequested();
    void brushChanged();
    void brushDragged(); //!< the mouse button was released
    void brushActivated(); //!< Enter
    void brushDismissed();

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void drawForeground(QPainter *painter, const QRectF &rect) override;

private:
    enum class Drag : std::uint8_t
    {
        None,
        Brush,
        Move,
    };
    struct Brush
    {
        EpochMs anchor = 0;
        EpochMs head = 0;
    };

    void point(std::optional<double> x);
    void step(double by, bool selects);
    void zoom(double factor);
    bool moveByKey(const QKeyEvent &event);
    [[nodiscard]] double inPlot(double x) const;

    DepthFrame *m_frame;
    DepthLayer *m_layer; //!< owned by the chart
    DepthBands m_bands;
    Scale m_scale;
    std::optional<double> m_x; //!< that is pointed at, within the plot
    std::optional<double> m_y; //!< of the mouse pointer
    std::optional<Brush> m_brush;
    Drag m_drag = Drag::None;
    double m_dragX = 0;
    DepthTooltip m_tooltip;
};

} // namespace dlo
