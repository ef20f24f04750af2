// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QLayout>
#include <QWidget>

#include <algorithm>

namespace dlo {

//! Makes \a window as high as its wrapped texts need, after one of them changed: Qt sees only to their shortest form.
inline void growToFit(QWidget &window)
{
    window.layout()->activate();
    window.resize(window.width(), std::max(window.height(), window.heightForWidth(window.width())));
}

} // namespace dlo
