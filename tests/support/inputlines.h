// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/platform/console.h"

#include <QCoreApplication>

#include <functional>
#include <string>
#include <thread>
#include <utility>

namespace dlo::test {

//! Calls \a handle on the main thread for each line of standard input, and quits the application after the last.
[[nodiscard]] inline std::jthread readInputLines(std::function<void(const std::string &)> handle)
{
    return std::jthread([handle = std::move(handle)] {
        std::string line;
        for (char byte = 0; platform::readAll(0, &byte, 1) == 1;) { // std::cin would block while it holds a lock
            if (byte == '\n')
                QMetaObject::invokeMethod(QCoreApplication::instance(),
                                          [handle, whole = std::exchange(line, {})] { handle(whole); });
            else
                line += byte;
        }
        QMetaObject::invokeMethod(QCoreApplication::instance(), &QCoreApplication::quit);
    });
}

} // namespace dlo::test
