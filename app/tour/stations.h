// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoroTask>

class QAbstractItemModel;
class QWidget;

namespace dlo {
class Application;
} // namespace dlo

namespace dlo::tour {

class Driver;

//! The rest of the window, after the incident: a check and a screenshot of each part.
class Stations
{
public:
    Stations(Application &office, Driver &driver);

    QCoro::Task<> run();

private:
    QCoro::Task<> depthChart();
    QCoro::Task<> consumerGroups();
    QCoro::Task<> replay();
    QCoro::Task<> history();
    QCoro::Task<> routine();
    QCoro::Task<> find();
    QCoro::Task<> activity();
    QCoro::Task<> commandPalette();
    QCoro::Task<> preferences();
    QCoro::Task<> manual();
    QCoro::Task<> overview();

    QCoro::Task<> showTimeout();
    QCoro::Task<> reviewAll();
    QCoro::Task<> confirmAll();
    QCoro::Task<> closeWindow(const char *name);
    [[nodiscard]] bool matchesBroker(const QAbstractItemModel &overview) const;
    QCoro::Task<void> overviewPictures(QWidget *window);

    Application &m_office;
    Driver &m_driver;
};

} // namespace dlo::tour
