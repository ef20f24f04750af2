// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/connectionprofile.h"

#include <QColor>

class QPalette;

namespace dlo {

//! The only place with colours of our own: states and environments, for light and dark palettes. All pairs of text and
//! background have a contrast of at least 4.5:1 (WCAG 2.2, 1.4.3), which a test keeps.
namespace colours {

struct Pair
{
    QColor background;
    QColor text;
};

enum class State : std::uint8_t
{
    Info,
    Success,
    Warning,
    Error
};

[[nodiscard]] bool isDark(const QPalette &palette);
//! For a banner or a badge.
[[nodiscard]] Pair state(State state, const QPalette &palette);
//! A stronger tone of the same state, for a mark beside text (not for text).
[[nodiscard]] QColor accent(State state, const QPalette &palette);
//! For a count or a chip that states no problem.
[[nodiscard]] Pair neutral(const QPalette &palette);
//! A hairline between areas, and the border of a tile.
[[nodiscard]] QColor divider(const QPalette &palette);
//! The line between the rows of a table, and a chart's grid. Lighter than divider().
[[nodiscard]] QColor hairline(const QPalette &palette);
//! The strong blue of focus rings, primary buttons and plain curves. QPalette::Highlight is a soft tint.
[[nodiscard]] QColor primary(const QPalette &palette);
//! Text that states a problem, such as "+408". At least 4.5:1 on Window, Base and Highlight.
[[nodiscard]] QColor problem(const QPalette &palette);
//! The stripe below the top bar.
[[nodiscard]] QColor stripe(Environment environment, const QPalette &palette);
//! The label that names an environment. Never red or green, which are reserved for health.
[[nodiscard]] Pair environment(Environment environment, const QPalette &palette);
//! A number on the icon in the tray, which lies on a panel of any colour; \a urgent: it is about an alert.
[[nodiscard]] Pair trayBadge(bool urgent);
//! Lines of a comparison.
[[nodiscard]] Pair added(const QPalette &palette);
[[nodiscard]] Pair removed(const QPalette &palette);
//! The edge of a check box, field or menu in a dark palette: 3:1 on Window.
[[nodiscard]] QColor box(const QPalette &palette);
//! Text that matters less than the palette's own, still at least 4.5:1 on Window, Base and a soft Highlight.
[[nodiscard]] QColor muted(const QPalette &palette);

//! WCAG contrast ratio, 1..21.
[[nodiscard]] double contrast(const QColor &a, const QColor &b);

} // namespace colours

} // namespace dlo
