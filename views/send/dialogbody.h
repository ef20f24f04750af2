// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QScrollArea>

class QVBoxLayout;

namespace dlo {

//! The part of a dialog above its buttons. It scrolls only if the screen is too low to show all of it.
class DialogBody : public QScrollArea
{
    Q_OBJECT
public:
    explicit DialogBody(QWidget *dialog);

    [[nodiscard]] QVBoxLayout *column() const { return m_column; }
    //! Makes the dialog high enough for its wrapped text, as far as the screen allows. Never shrinks it.
    void fitDialog();

    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] QSize sizeHint() const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QVBoxLayout *m_column;
};

} // namespace dlo
