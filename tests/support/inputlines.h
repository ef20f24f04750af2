// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoreApplication>

#include <functional>
#include <iostream>
#include <string>
#include <thread>

namespace dlo::test {

//! Calls \a handle on the main thread for each line of standard input, and quits the application after the last.
[[nodiscard]] inline std::jthread readInputLines(std::function<void(const std::string &)> handle)
{
    std::cin.tie(nullptr);
    return std::jthread([handle = std::move(handle)] {
        for (std::string line; std::getline(std::cin, line);)
            QMetaObject::invokeMethod(QCoreApplication::instance(), [handle, line] { handle(line); });
        QMetaObject::invokeMethod(QCoreApplication::instance(), &QCoreApplication::quit);
    });
}

} // namespace dlo::test
