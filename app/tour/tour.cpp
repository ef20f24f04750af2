// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tour/tour.h"

#include "application.h"
#include "commandline.h"
#include "session/secretstore.h"
#include "tour/driver.h"
#include "tour/incident.h"
#include "tour/stations.h"
#include "views/common/theme.h"
#include "views/window/mainwindow.h"

#include <QApplication>
#include <QTemporaryDir>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

//! Real consumers get 15 s before a redrive is checked. The practice broker's take a fraction of a second.
constexpr ScanIntervals tourPace{.betweenScans = 1s, .settling = 1s, .reading = 200ms};

QCoro::Task<> performTour(Application *office, tour::Driver *driver)
{
    tour::Incident incident(*office, *driver);
    tour::Stations stations(*office, *driver);
    co_await incident.run();
    co_await stations.run();
    driver->finish();
}

} // namespace

int runTour(QApplication &app, const CommandLine &wanted)
{
    const QTemporaryDir own;
    if (!own.isValid())
        return 1;
    if (wanted.dark)
        theme::apply(theme::Choice::Dark);
    Application office({.config = own.filePath(u"config"_s), .data = own.filePath(u"data"_s)},
                       std::make_unique<MemorySecretStore>(), wanted.practice, tourPace);
    office.window().resize(tour::Incident::windowSize);
    office.window().show();
    tour::Driver driver(office.window(), wanted.tourFolder);
    // The loop has to run before it can be left.
    QTimer::singleShot(0ms, &office, [&office, &driver] { performTour(&office, &driver); });
    return app.exec();
}

} // namespace dlo
