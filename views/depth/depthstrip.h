// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/sparkline.h"

#include <QAbstractButton>

#include <optional>

namespace dlo {

/*! One line that stands for the depth chart: an arrow, the title, a sparkline of the last 24 hours, the current depth
   and its trend. A click, Space or Enter asks to show or hide the chart. objectName "depthStrip". */
class DepthStrip final : public QAbstractButton
{
    Q_OBJECT
public:
    static constexpr EpochMs range = EpochMs(24) * 60 * 60 * 1000;
    static constexpr int sparklineWidth = 120;

    //! All text is plain.
    struct Summary
    {
        QString scope = {}; //!< "orders › billing"; empty without a connection
        std::optional<qint64> depth = std::nullopt;
        QStringList trend = {}; //!< wordings, longest first
        QList<QList<QPointF>> runs = {}; //!< time and depth
        EpochMs now = 0;
        std::optional<int> colourSlot = std::nullopt; //!< see seriesColour()
    };

    explicit DepthStrip(QWidget *parent = nullptr);

    //! Whether the full chart is shown. Emits no expandRequested().
    void setExpanded(bool expanded);
    [[nodiscard]] bool isExpanded() const { return isChecked(); }
    void setSummary(const Summary &summary);
    [[nodiscard]] const Summary &summary() const { return m_summary; }
    [[nodiscard]] Sparkline sparkline() const;
    [[nodiscard]] QString shownTrend() const; //!< the longest wording that fits; empty if none does

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void expandRequested(bool expand);

protected:
    void nextCheckState() override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    //! Left to right.
    struct Parts
    {
        QRect arrow;
        QRect title;
        QRect sparkline;
        QRect value;
        QRect trend;
    };
    [[nodiscard]] Parts parts() const;
    [[nodiscard]] QString value() const;
    [[nodiscard]] QFont valueFont() const;
    void describe();

    Summary m_summary;
};

} // namespace dlo
