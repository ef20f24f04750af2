// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>
#include <QTabWidget>

#include <array>

namespace dlo {

//! Runs, unfinished actions and the trash as the tabs of one window. A page exists from its first use until it closes.
class HistoryWindow final : public QDialog
{
    Q_OBJECT
public:
    enum class Tab : std::uint8_t
    {
        Runs,
        Unfinished,
        Trash
    };

    //! Each of \a openers, one for each Tab, leads to present(). A disabled one disables its tab.
    HistoryWindow(const std::array<QAction *, 3> &openers, QWidget *window);

    //! Shows \a page in the HistoryWindow of one of its ancestors, or else by itself.
    static void present(Tab tab, QDialog *page);
    void done(int result) override;

private:
    void adopt(QDialog *page, QWidget *tab);

    QTabWidget *m_tabs;
};

} // namespace dlo
