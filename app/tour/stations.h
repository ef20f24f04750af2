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

    QCoro::Task<bool> run();

private:
    QCoro::Task<bool> depthChart();
    QCoro::Task<bool> consumerGroups();
    QCoro::Task<bool> replay();
    QCoro::Task<bool> history();
    QCoro::Task<bool> routine();
    QCoro::Task<bool> find();
    QCoro::Task<bool> activity();
    QCoro::Task<bool> commandPalette();
    QCoro::Task<bool> preferences();
    QCoro::Task<bool> manual();
    QCoro::Task<bool> overview();

    QCoro::Task<bool> showTimeout();
    QCoro::Task<bool> reviewAll();
    QCoro::Task<bool> confirmAll();
    QCoro::Task<bool> closeWindow(const char *name);
    [[nodiscard]] bool matchesBroker(const QAbstractItemModel &overview) const;
    QCoro::Task<void> overviewPictures(QWidget *window);

    Application &m_office;
    Driver &m_driver;
};

} // namespace dlo::tour
