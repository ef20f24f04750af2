// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QTimer>

class QWidget;

namespace dlo {

/*! Reports whether the user is pointing at a widget, so that its model can postpone reordering rows. The hold begins
    when the pointer moves over the widget. It ends when the pointer leaves, when the widget is hidden, or when the
    pointer has rested for a while, so that an unattended screen stays sorted. */
class PointerHold final : public QObject
{
    Q_OBJECT
public:
    //! \a widget becomes the parent. For an item view, pass the view itself.
    explicit PointerHold(QWidget *widget, std::chrono::milliseconds idleTimeout = std::chrono::seconds(30));

    [[nodiscard]] bool isHeld() const { return m_isHeld; }

Q_SIGNALS:
    void heldChanged(bool held);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setHeld(bool held);

    QTimer m_idle;
    bool m_isHeld = false;
};

} // namespace dlo
