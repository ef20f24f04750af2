// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/overviewmodel.h"

#include <QTableView>

namespace dlo {

class OverviewSource;

//! Shows an OverviewModel. A click or Enter opens a row, and Space follows its first link.
class OverviewTable final : public QTableView
{
    Q_OBJECT
public:
    OverviewTable(OverviewModel &model, OverviewSource &source, QWidget *parent);

    void fitToContents();
    [[nodiscard]] QRect linkRect(int row, int item) const; //!< in the viewport; empty if there is no such link

Q_SIGNALS:
    void rowOpened(int row);
    void linkActivated(int row, int item);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    class Delegate;

    [[nodiscard]] int lineHeight() const;
    [[nodiscard]] int lineCount(int row) const;
    [[nodiscard]] QRect lineRect(int row, int line) const;
    //! The part of \a area at its trailing edge that fits \a text.
    [[nodiscard]] QRect trailingRect(const QRect &area, const QString &text) const;
    void paintAttention(QPainter &painter, int row) const;

    OverviewModel &m_model;
    OverviewSource &m_source;
    QPoint m_releasePosition;
};

} // namespace dlo
