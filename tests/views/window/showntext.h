// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/plainlabel.h"

#include <QPushButton>

namespace dlo::test {

//! What a user reads in \a part: its visible labels, and then its visible buttons.
inline QString shownText(const QWidget *part)
{
    QStringList lines;
    for (const auto *label : part->findChildren<PlainLabel *>()) {
        if (label->isVisible())
            lines.append(label->fullText());
    }
    for (const auto *button : part->findChildren<QPushButton *>()) {
        if (button->isVisible())
            lines.append(button->text());
    }
    return lines.join(u'\n');
}

} // namespace dlo::test
