// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/system.h"

#include <QFileInfo>

#include <csignal>

#include <sys/stat.h>

namespace dlo::test {

bool isPrivate(const QString &path)
{
    struct stat status = {};
    return ::stat(QFile::encodeName(path).constData(), &status) == 0
        && (status.st_mode & 0777) == (S_ISDIR(status.st_mode) ? 0700 : 0600);
}

bool inheritsPrivacy(const QString &path)
{
    return isPrivate(path);
}

QString creatorOf(const QString &path)
{
    return QFileInfo(path).owner();
}

void killSelfIn(std::chrono::nanoseconds delay)
{
    sigevent event{};
    event.sigev_notify = SIGEV_SIGNAL;
    event.sigev_signo = SIGKILL;
    const itimerspec soon{.it_interval = {},
                          .it_value
                          = {.tv_sec = delay.count() / std::nano::den, .tv_nsec = delay.count() % std::nano::den}};
    timer_t timer{};
    if (::timer_create(CLOCK_MONOTONIC, &event, &timer) != 0 || ::timer_settime(timer, 0, &soon, nullptr) != 0)
        qFatal("no timer");
}

void interruptSelf()
{
    std::raise(SIGINT);
}

} // namespace dlo::test
