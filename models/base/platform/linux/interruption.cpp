// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/interruption.h"

#include <QSocketNotifier>

#include <array>
#include <atomic>
#include <csignal>

#include <fcntl.h>
#include <unistd.h>

namespace dlo::platform {

namespace {

//! A signal handler may do next to nothing, so it writes a byte that the event loop reads
//! (doc.qt.io/qt-6/unix-signals.html).
std::array<int, 2> signalPipe{-1, -1};
std::atomic<int> firstSignal{0};
static_assert(std::atomic<int>::is_always_lock_free); // or a signal handler could not use it

constexpr std::array stopSignals{SIGINT, SIGTERM, SIGHUP};

//! False: it is not the first.
bool noteSignal(int number)
{
    int none = 0;
    if (!firstSignal.compare_exchange_strong(none, number))
        return false;
    const char byte = 1;
    [[maybe_unused]] const auto written = ::write(signalPipe[1], &byte, 1);
    return true;
}

void onCommandSignal(int number)
{
    if (!noteSignal(number))
        ::_exit(128 + number);
}

void onServerSignal(int number)
{
    noteSignal(number);
}

auto handlerOf(int number)
{
    struct sigaction current{};
    ::sigaction(number, nullptr, &current);
    return current.sa_handler;
}

} // namespace

Interruption::Interruption(Of what)
{
    if (what == Of::Command)
        std::signal(SIGPIPE, SIG_IGN);
    if (::pipe(signalPipe.data()) != 0)
        return; // the signals then end the process, as without this
    for (const int end : signalPipe)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    auto *notifier = new QSocketNotifier(signalPipe[0], QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this, notifier] {
        notifier->setEnabled(false);
        Q_EMIT requested();
    });
    struct sigaction action{};
    action.sa_handler = what == Of::Command ? onCommandSignal : onServerSignal;
    action.sa_flags = SA_RESTART;
    for (const int number : stopSignals) {
        if (what == Of::Command ? handlerOf(number) != SIG_IGN : number != SIGHUP)
            ::sigaction(number, &action, nullptr);
    }
}

Interruption::~Interruption()
{
    // A server's handler stays, so that a repeated signal does not kill a process that is already ending.
    for (const int number : stopSignals) {
        if (handlerOf(number) == onCommandSignal)
            std::signal(number, SIG_DFL);
    }
    for (int &end : signalPipe) {
        if (end >= 0)
            ::close(end);
        end = -1;
    }
}

int Interruption::signal()
{
    return firstSignal.load();
}

} // namespace dlo::platform
