// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

namespace dlo {

//! The overview on a second screen. Its text grows with the window.
class OverviewWindow final : public QWidget
{
    Q_OBJECT
public:
    explicit OverviewWindow(QWidget *page); //!< takes ownership

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void toggleFullScreen();

    QWidget *m_page;
};

} // namespace dlo
