// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/panesizes.h"

#include "views/common/widgetstate.h"

#include <QSettings>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto sidebarWidthKey = "window/sidebarWidth"_L1;
constexpr auto messageShareKey = "window/messageShare"_L1;
constexpr auto chartShareKey = "window/chartShare"_L1;
constexpr auto sidebarOpenKey = "window/sidebarOpen"_L1;
constexpr auto messageOpenKey = "window/messageOpen"_L1;

//! A dock that was closed, floating, above or below has no useful width, so its pane opens with the default one.
PaneSizes sizesOfFormerDocks(const DockWidths &widths)
{
    PaneSizes sizes;
    if (const int sidebar = widths.sides.value(u"dockConnections"_s); sidebar > 0)
        sizes.sidebarWidth = std::clamp(sidebar, 180, 400);
    if (const int message = widths.sides.value(u"dockLetter"_s); message > 0 && widths.centre > 0)
        sizes.messageShare = std::clamp(double(message) / (message + widths.centre), 0.3, 0.7);
    return sizes;
}

} // namespace

PaneSizes PaneSizes::load(const QSettings &settings, const QByteArray &dockState)
{
    const auto read = [&settings](QLatin1StringView key, double limit, double fallback) {
        const double value = settings.value(key).toDouble();
        return value > 0 && value < limit ? value : fallback;
    };
    const PaneSizes former = sizesOfFormerDocks(dockWidths(dockState));
    return {.sidebarWidth = int(read(sidebarWidthKey, 4000, former.sidebarWidth)),
            .messageShare = read(messageShareKey, 1, former.messageShare),
            .chartShare = read(chartShareKey, 1, former.chartShare),
            .isSidebarOpen = settings.value(sidebarOpenKey, true).toBool(),
            .isMessageOpen = settings.value(messageOpenKey, true).toBool()};
}

void PaneSizes::save(QSettings &settings) const
{
    settings.setValue(sidebarWidthKey, sidebarWidth);
    settings.setValue(messageShareKey, messageShare);
    settings.setValue(chartShareKey, chartShare);
    settings.setValue(sidebarOpenKey, isSidebarOpen);
    settings.setValue(messageOpenKey, isMessageOpen);
}

} // namespace dlo
