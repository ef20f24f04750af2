// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/colours.h"

#include <QPalette>

#include <algorithm>
#include <cmath>

namespace dlo::colours {

namespace {
double channel(double value)
{
    return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
}

double luminance(const QColor &colour)
{
    return 0.2126 * channel(colour.redF()) + 0.7152 * channel(colour.greenF()) + 0.0722 * channel(colour.blueF());
}

QColor mixed(const QColor &a, const QColor &b, double share)
{
    const auto mix = [share](float x, float y) { return float(x + (y - x) * share); };
    return QColor::fromRgbF(mix(a.redF(), b.redF()), mix(a.greenF(), b.greenF()), mix(a.blueF(), b.blueF()));
}
} // namespace

Pair trayBadge(bool urgent)
{
    return {.background = urgent ? QColor(0xb3, 0x1b, 0x1b) : QColor(0x3b, 0x42, 0x4a), .text = Qt::white};
}

double contrast(const QColor &a, const QColor &b)
{
    const auto [dark, light] = std::minmax({luminance(a), luminance(b)});
    return (light + 0.05) / (dark + 0.05);
}

bool isDark(const QPalette &palette)
{
    return luminance(palette.color(QPalette::Window)) < luminance(palette.color(QPalette::WindowText));
}

Pair state(State state, const QPalette &palette)
{
    const bool dark = isDark(palette);
    switch (state) {
    case State::Info:
        return dark ? Pair{QColor(0x1f3247), QColor(0xd6e8fa)} : Pair{QColor(0xebf2fd), QColor(0x12365c)};
    case State::Success:
        return dark ? Pair{QColor(0x1c3a27), QColor(0xcff0d9)} : Pair{QColor(0xe0f4e6), QColor(0x11432a)};
    case State::Warning:
        return dark ? Pair{QColor(0x453512), QColor(0xfbe6b5)} : Pair{QColor(0xfdf1d3), QColor(0x533a00)};
    case State::Error:
        return dark ? Pair{QColor(0x4a1f22), QColor(0xfbd9d9)} : Pair{QColor(0xfce4e4), QColor(0x6b1217)};
    }
    return {};
}

QColor accent(State state, const QPalette &palette)
{
    const bool dark = isDark(palette);
    switch (state) {
    case State::Info:
        return dark ? QColor(0x6cb0f2) : QColor(0x1c71d8);
    case State::Success:
        return dark ? QColor(0x57c785) : QColor(0x1e8449);
    case State::Warning:
        return dark ? QColor(0xf0b429) : QColor(0xb26b00);
    case State::Error:
        return dark ? QColor(0xff7b7b) : QColor(0xc01c28);
    }
    return {};
}

Pair neutral(const QPalette &palette)
{
    const auto text = palette.color(QPalette::Active, QPalette::Text);
    return {.background = mixed(palette.color(QPalette::Active, QPalette::Base), text, isDark(palette) ? 0.16 : 0.10),
            .text = text};
}

QColor divider(const QPalette &palette)
{
    return mixed(palette.color(QPalette::Window), palette.color(QPalette::Active, QPalette::WindowText), 0.12);
}

QColor hairline(const QPalette &palette)
{
    return mixed(palette.color(QPalette::Active, QPalette::Base), palette.color(QPalette::Active, QPalette::Text),
                 isDark(palette) ? 0.11 : 0.08);
}

QColor primary(const QPalette &palette)
{
    return isDark(palette) ? QColor(0x74aef5) : QColor(0x2163c9);
}

QColor problem(const QPalette &palette)
{
    return isDark(palette) ? QColor(0xffa39b) : QColor(0xa81a14);
}

QColor stripe(Environment environment, const QPalette &palette)
{
    switch (environment) {
    case Environment::Development:
        return divider(palette);
    case Environment::Staging:
        return box(palette);
    case Environment::Production:
        return isDark(palette) ? QColor(0xa183e6) : QColor(0x7a52c7);
    }
    return {};
}

Pair environment(Environment environment, const QPalette &palette)
{
    if (environment == Environment::Development)
        return isDark(palette) ? state(State::Info, palette) : Pair{QColor(0xe1eaf6), QColor(0x2c4a70)};
    if (environment == Environment::Staging)
        return neutral(palette);
    return isDark(palette) ? Pair{QColor(0x40305f), QColor(0xe0d2ff)} : Pair{QColor(0xebe2fa), QColor(0x552b9e)};
}

Pair added(const QPalette &palette)
{
    return state(State::Success, palette);
}

Pair removed(const QPalette &palette)
{
    return state(State::Error, palette);
}

QColor box(const QPalette &palette)
{
    const auto text = palette.color(QPalette::WindowText);
    const auto window = palette.color(QPalette::Window);
    for (double share = 0.1; share < 0.6; share += 0.05) {
        if (const auto colour = mixed(window, text, share); contrast(colour, window) >= 3)
            return colour;
    }
    return mixed(window, text, 0.6);
}

QColor muted(const QPalette &palette)
{
    const auto text = palette.color(QPalette::WindowText);
    const auto window = palette.color(QPalette::Window);
    const auto base = palette.color(QPalette::Base);
    const auto highlight = palette.color(QPalette::Active, QPalette::Highlight);
    const bool isSoft = palette.color(QPalette::Active, QPalette::HighlightedText) == text;
    const auto isLegible = [&](const QColor &colour) {
        return contrast(colour, window) >= 4.5 && contrast(colour, base) >= 4.5
            && (!isSoft || contrast(colour, highlight) >= 4.5);
    };
    if (const QColor slate = isDark(palette) ? QColor(0xa9b3c1) : QColor(0x586475); isLegible(slate))
        return slate;
    for (const double share : {0.40, 0.35, 0.30, 0.25, 0.20, 0.10}) {
        if (const auto colour = mixed(text, window, share); isLegible(colour))
            return colour;
    }
    return text;
}

} // namespace dlo::colours
