// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QPushButton;

namespace dlo {

//! A page of the ProgressDialog: how far one piece of work on many letters is. Its window title names the work.
class ProgressPane : public QWidget
{
    Q_OBJECT
public:
    using QWidget::QWidget;

    //! Neither ended nor stopped.
    [[nodiscard]] virtual bool isOpen() const = 0;
    //! For the status bar: "Replaying… 340 of 12,000".
    [[nodiscard]] virtual QString line() const = 0;

Q_SIGNALS:
    void progressed(); //!< line() may be another
    void closeRequested();

protected:
    //! \a actions beside "Close". None of them is pressed by a stray Return.
    [[nodiscard]] QWidget *buttonRow(const QList<QPushButton *> &actions);
};

} // namespace dlo
