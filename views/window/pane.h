// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <cstdint>

namespace dlo {

//! The parts of the main window that the user can go to, in the order of their shortcuts from Ctrl+1.
enum class Pane : std::uint8_t
{
    Connections,
    Causes,
    Messages,
    ConsumerGroups,
    Message,
    Depth,
    Activity,
    Alerts,
    Overview,
    Results, //!< of a search; it has no such shortcut
    History //!< nor has this
};

//! What the main window shows beside the sidebar.
enum class Page : std::uint8_t
{
    Start,
    Overview,
    Queue,
    Find,
    History
};

} // namespace dlo
