// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QTimer>
#include <QWidget>

class QAbstractItemView;
class QBoxLayout;

namespace dlo {

/*! The window's notices. They float over the bottom of the table in the centre, so that nothing moves when one appears.
    While there is no such room, or they would cover a control, they are below the centre. They also move there, until
    all are gone, before they would hide the current row or the last ones. objectName "noticeOverlay". */
class NoticeOverlay final : public QWidget
{
    Q_OBJECT
public:
    //! \a centre is the last item of \a column, whose widget owns this.
    NoticeOverlay(QBoxLayout &column, QWidget &centre);

    void add(QWidget *notice); //!< below those added earlier; it shows and hides itself
    [[nodiscard]] bool isFloating() const { return m_isFloating; }
    void placeSoon(); //!< the centre shows another page

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void place();
    void setFloating(bool floating);
    [[nodiscard]] QAbstractItemView *watchViews();
    [[nodiscard]] QRect rectOver(const QAbstractItemView &view) const;
    [[nodiscard]] bool coversControls(const QAbstractItemView &view, const QRect &rect) const;
    [[nodiscard]] bool hidesRows(const QAbstractItemView &view, const QRect &rect) const;

    QBoxLayout &m_column;
    QWidget &m_centre;
    QTimer m_placing;
    bool m_isFloating = true;
    bool m_staysBelow = false;
};

} // namespace dlo
