// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QTimer>
#include <QWidget>

class QAbstractItemView;
class QBoxLayout;

namespace dlo {

/*! The window's notices. They float over the bottom of the page, inside its table if it has one, so that nothing moves
    when one appears. While there is no such room, or they would cover a control, they are below the page. They also
   move there, until all are gone, before they would hide the current row or the last ones. objectName "noticeOverlay".
 */
class NoticeOverlay final : public QWidget
{
    Q_OBJECT
public:
    explicit NoticeOverlay(QBoxLayout &column);

    void setColumn(QBoxLayout &column); //!< the layout that holds the page; its widget owns this
    void add(QWidget *notice); //!< below those added earlier; it shows and hides itself
    [[nodiscard]] bool isFloating() const { return m_isFloating; }
    void placeSoon(); //!< another page or tab is shown

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void place();
    void setFloating(bool floating);
    [[nodiscard]] QAbstractItemView *watchViews();
    [[nodiscard]] QRect rectOver(const QWidget &area) const;
    [[nodiscard]] bool coversControls(const QWidget &area, const QRect &rect) const;
    [[nodiscard]] bool hidesRows(const QAbstractItemView &view, const QRect &rect) const;

    QBoxLayout *m_column;
    QTimer m_placing;
    bool m_isFloating = true;
    bool m_staysBelow = false;
};

} // namespace dlo
