// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/style.h"

class QSettings;

namespace dlo {

//! How the user has divided the window, apart from the docks.
struct PaneSizes
{
    int sidebarWidth = style::sidebarWidth;
    double messageShare = 0.5; //!< of the queue page's width
    double chartShare = 0.44; //!< of the queue page's height
    bool isSidebarOpen = true;
    bool isMessageOpen = true;

    //! A value that is missing or damaged gives the default.
    [[nodiscard]] static PaneSizes load(const QSettings &settings);
    void save(QSettings &settings) const;
};

} // namespace dlo
