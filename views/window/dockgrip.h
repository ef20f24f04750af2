// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QDockWidget;

namespace dlo {

//! Replaces the title bar of a dock whose content explains itself: a thin handle for dragging. It shows the title only
//! while the dock floats.
class DockGrip final : public QWidget
{
public:
    explicit DockGrip(QDockWidget *dock);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QDockWidget *m_dock;
};

} // namespace dlo
