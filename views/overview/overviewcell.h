// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/overviewmodel.h"
#include "views/depth/sparkline.h"
#include "views/overview/wallbutton.h"

namespace dlo {

/*! A queue on the overview: its name, a very large figure, where it is going as arrow and words, and a small chart.
   Everything is laid out when there is something new to show or another size, painting only paints. */
class OverviewCell final : public WallButton
{
    Q_OBJECT
public:
    explicit OverviewCell(QWidget *parent);

    //! \a isOld: the connection is not reached, this is how it was.
    void show(const OverviewEntry &entry, const OverviewModel::Runs &runs, EpochMs now, bool isOld);
    [[nodiscard]] const OverviewEntry &entry() const { return m_entry; }
    [[nodiscard]] QList<WallText> texts() const { return m_texts; }
    [[nodiscard]] const Sparkline &chart() const { return m_chart; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void layOut() override;

private:
    void paintGround(QPainter &painter) const;
    void paintArrow(QPainter &painter) const;
    void paintChart(QPainter &painter) const;
    [[nodiscard]] QColor ink() const;

    OverviewEntry m_entry;
    OverviewModel::Runs m_runs;
    EpochMs m_now = 0;
    bool m_isOld = false;
    QList<WallText> m_texts;
    QRect m_badge;
    QRect m_arrow;
    Sparkline m_chart;
};

} // namespace dlo
