// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/fileretry.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QThread>

namespace dlo::platform {

void retryWhileBlocked(std::chrono::milliseconds patience, const std::function<bool()> &isBlocked)
{
    const QCoreApplication *application = QCoreApplication::instance();
    const bool isGuiThread
        = QThread::isMainThread() && application != nullptr && application->inherits("QGuiApplication");
    const QDeadlineTimer deadline(isGuiThread ? std::min(patience, std::chrono::milliseconds(250)) : patience);
    while (isBlocked() && !deadline.hasExpired())
        QThread::sleep(std::chrono::milliseconds(10));
}

} // namespace dlo::platform
