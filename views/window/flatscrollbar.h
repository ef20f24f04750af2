// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStyle>

class QStyleOptionSlider;

//! WindowStyle's scroll bar: a slim handle without arrow buttons.
namespace dlo::flatscrollbar {

inline constexpr int extent = 12;

[[nodiscard]] QRect partRect(const QStyleOptionSlider &bar, QStyle::SubControl part);
void paint(const QStyleOptionSlider &bar, const QBrush &background, QPainter &painter);

} // namespace dlo::flatscrollbar
