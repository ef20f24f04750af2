// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"

#include <QFont>
#include <QMargins>
#include <QRect>

#include <cstdint>

class QPainter;
class QWidget;

//! Spacing, type and small shapes that all panes share. Lengths are in device-independent pixels. Colours are in
//! colours.h, and WindowStyle applies this to the standard widgets. GUI thread.
namespace dlo::style {

inline constexpr int gap = 8; //!< between controls; every other distance is a multiple of half of it
inline constexpr int smallGap = gap / 2; //!< between a caption and its value
inline constexpr int largeGap = gap * 2; //!< between sections
inline constexpr int radius = 5; //!< of buttons, fields and cards
inline constexpr int sidebarWidth = 236; //!< until the user changes it
inline constexpr QMargins pageMargins(20, 12, 20, 12);
inline constexpr QMargins paneMargins(gap, gap, gap, gap);
inline constexpr QMargins barMargins(gap, smallGap, gap, smallGap); //!< of one row of controls
inline constexpr QMargins dialogMargins(largeGap, largeGap, largeGap, largeGap);

//! Of a one-line row in a table or tree: 26 at the default text size.
[[nodiscard]] int rowHeight(const QFont &font);
//! Of a one-line row in the main table of a page: 30 at the default text size.
[[nodiscard]] int pageRowHeight(const QFont &font);
//! On each side of a cell's text: 6 at the default text size.
[[nodiscard]] int cellPadding(const QFont &font);

enum class Text : std::uint8_t
{
    Caption, //!< slightly smaller; usually in colours::muted()
    PaneTitle, //!< semibold; also for the title of a section
    Headline,
    PageTitle //!< the heading of a page
};

[[nodiscard]] QFont font(Text role, const QFont &base);
//! Gives \a widget the font of \a role, and keeps it in proportion when the user changes the text size.
void setFont(QWidget *widget, Text role);

//! Gives \a page the background of content, which is white in the light theme. Bars and the sidebar are grey.
void setPageBackground(QWidget *page);
//! Shows the text of \a label in the muted colour, in every theme.
void setMuted(QWidget *label);

//! A chip is a count or a few words on a rounded ground.
[[nodiscard]] QSize chipSize(const QString &text, const QFont &font);
//! Fills \a rect. \a text is plain, in the painter's font, and elided if \a rect is narrower than chipSize().
void paintChip(QPainter &painter, const QRect &rect, const QString &text, const colours::Pair &pair);

} // namespace dlo::style
