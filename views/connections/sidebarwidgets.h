// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QToolButton>
#include <QTreeView>

namespace dlo {

//! A tree on the window's background, with a rounded selection and small arrows.
class SidebarTree final : public QTreeView
{
    Q_OBJECT
public:
    explicit SidebarTree(QWidget *parent = nullptr);

    //! False: the selection is kept but not painted, because another entry of the sidebar is current.
    void setSelectionShown(bool shown);

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    void drawBranches(QPainter *painter, const QRect &rect, const QModelIndex &index) const override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    bool m_isSelectionShown = true;
    bool m_hasReceivedInput = false; //!< since the selection was hidden
};

//! A button that looks like a row of SidebarTree. A click does not change whether it is checked.
class SidebarButton final : public QToolButton
{
    Q_OBJECT
public:
    explicit SidebarButton(QWidget *parent = nullptr);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void nextCheckState() override;
};

} // namespace dlo
