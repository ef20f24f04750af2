// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/walltext.h"

#include <QPushButton>

namespace dlo {

/*! Something on the overview that can be chosen, by mouse, Enter or Space; looks as whoever derives from it paints it.
   Arrow keys are the window's. It is a push button to screen readers. */
class WallButton : public QPushButton
{
    Q_OBJECT
public:
    explicit WallButton(QWidget *parent);

    QSize sizeHint() const override { return {}; }
    QSize minimumSizeHint() const override { return {}; }

protected:
    //! There is something new, or another size, palette or direction.
    virtual void layOut() = 0;
    //! On top of everything else; only when it has the focus.
    void paintFocus(QPainter &painter) const;
    [[nodiscard]] QRect mirrored(const QRect &rect) const;
    //! As it stands on the screen, of text at the beginning of a line or at its end.
    [[nodiscard]] Qt::Alignment atBegin() const;
    [[nodiscard]] Qt::Alignment atEnd() const;

    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace dlo
