// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/overviewmodel.h"
#include "views/overview/walltext.h"

#include <QWidget>

namespace dlo {

class OverviewBand;
class OverviewCell;
class WallButton;

/*! One connection on the overview: a band with its name, what is wrong with it, as many of its queues as fit in order
   of urgency, and how many there are besides. One without dead letters says so, calmly. */
class OverviewTile final : public QWidget
{
    Q_OBJECT
public:
    explicit OverviewTile(QWidget *parent);

    //! \a whole: overviewlayout::unit() of the window.
    void show(const OverviewModel &model, const OverviewConnection &connection, const QRect &place, int whole);
    //! What can be chosen, in the order in which it is read.
    [[nodiscard]] QList<WallButton *> buttons() const;
    [[nodiscard]] QList<OverviewCell *> cells() const; //!< those that are shown
    [[nodiscard]] OverviewBand *band() const { return m_band; }
    [[nodiscard]] QList<WallText> texts() const { return m_texts; } //!< besides those of band and cells
    [[nodiscard]] QString profileId() const { return m_connection.profileId; }

Q_SIGNALS:
    void chosen(const QString &profileId, const QString &queue, const QString &group);

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void layOutTexts(EpochMs now);
    void showCells(const OverviewModel &model, const QList<QRect> &places);
    OverviewCell *addCell();
    [[nodiscard]] QRect mirrored(const QRect &rectangle) const;

    OverviewConnection m_connection;
    OverviewBand *m_band;
    QList<OverviewCell *> m_cells;
    QList<WallText> m_texts;
    QRect m_notice;
    QRect m_footer;
    QRect m_body;
    QRectF m_mark; //!< that nothing is wrong
    EpochMs m_now = 0;
    int m_shown = 0;
};

} // namespace dlo
