// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/editor/text/searchablepane.h"

namespace dlo {

class LargeTextView;
class LinePlace;

//! A LargeTextView with its bars and the context menu.
class LargeTextPane : public SearchablePane
{
    Q_OBJECT
public:
    explicit LargeTextPane(QWidget *parent = nullptr);

    [[nodiscard]] LargeTextView *view() const { return m_view; }
    [[nodiscard]] QString position() const; //!< "Ln 3, Col 5", or as much of it as is known

Q_SIGNALS:
    void positionChanged();

private:
    [[nodiscard]] QString selectedText() const override;
    void showMenu(const QPoint &point) override;

    LargeTextView *m_view;
    LinePlace *m_place;
};

} // namespace dlo
