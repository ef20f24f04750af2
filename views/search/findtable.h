// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/search/findmodel.h"

#include <QTableView>

namespace dlo {

class PointerHold;

//! Shows a FindModel, with a pill for each state. objectName "findTable".
class FindTable final : public QTableView
{
    Q_OBJECT
public:
    FindTable(FindModel &model, QWidget *parent);

    [[nodiscard]] FindLines::Ranges selectedLines() const;
    [[nodiscard]] PointerHold *pointerHold() const { return m_hold; }
    void openCurrent(); //!< or lists its messages, if it has several
    //! Does nothing: it would read every row on the GUI thread.
    void keyboardSearch(const QString & /*search*/) override { }

Q_SIGNALS:
    void hitOpened(const dlo::FindHit &hit);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void fitColumns();
    void copySelection();

    FindModel &m_model;
    PointerHold *m_hold;
    bool m_isArrowPressed = false;
    LatestJob<QString> m_copy;
};

} // namespace dlo
