// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthtooltip.h"

#include <QWidget>

namespace dlo {

//! Names the bands of the chart in one or two lines. Long names are cut, and shown in full in a tooltip.
class DepthLegend final : public QWidget
{
    Q_OBJECT
public:
    explicit DepthLegend(QWidget *parent);

    void setEntries(const QList<DepthTooltip::Row> &entries);
    [[nodiscard]] const QList<DepthTooltip::Row> &entries() const { return m_entries; }
    [[nodiscard]] QList<QRect> cells() const; //!< of the entries
    void setMarked(std::optional<int> look); //!< the entry of the band that the user points at

    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void pointed(std::optional<int> look);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] int lineHeight() const;
    [[nodiscard]] DepthTooltip::Row entryAt(const QPoint &point) const; //!< an empty one if there is none

    QList<DepthTooltip::Row> m_entries;
    std::optional<int> m_marked;
};

} // namespace dlo
