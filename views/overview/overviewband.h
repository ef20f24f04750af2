// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/overviewmodel.h"
#include "views/overview/wallbutton.h"

namespace dlo {

/*! The head of a tile: environment and name of a connection, and how many dead letters it has. Production is said in
   capitals, on red, and with a hatched edge. Of a connection that is not open it is the whole tile. */
class OverviewBand final : public WallButton
{
    Q_OBJECT
public:
    explicit OverviewBand(QWidget *parent);

    void show(const OverviewConnection &connection, const QString &spoken);
    [[nodiscard]] QList<WallText> texts() const { return m_texts; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void layOut() override;

private:
    OverviewConnection m_connection; //!< without its entries
    QList<WallText> m_texts;
    QRect m_edge;
};

} // namespace dlo
