// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/panesizes.h"

#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto sidebarWidthKey = "window/sidebarWidth"_L1;
constexpr auto messageShareKey = "window/messageShare"_L1;
constexpr auto chartShareKey = "window/chartShare"_L1;
constexpr auto sidebarOpenKey = "window/sidebarOpen"_L1;
constexpr auto messageOpenKey = "window/messageOpen"_L1;

} // namespace

PaneSizes PaneSizes::load(const QSettings &settings)
{
    const auto read = [&settings](QLatin1StringView key, double limit, double fallback) {
        const double value = settings.value(key).toDouble();
        return value > 0 && value < limit ? value : fallback;
    };
    const PaneSizes defaults;
    return {.sidebarWidth = int(read(sidebarWidthKey, 4000, defaults.sidebarWidth)),
            .messageShare = read(messageShareKey, 1, defaults.messageShare),
            .chartShare = read(chartShareKey, 1, defaults.chartShare),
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
