// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/interruption.h"

#include "base/platform/windows/win32.h"

#include <QMutex>

#include <atomic>

namespace dlo::platform {

namespace {

std::atomic<int> firstSignal{0};
std::atomic<bool> secondSignalKills{false};
QBasicMutex receiverMutex;
Interruption *signalReceiver = nullptr;

//! Windows calls this on a new thread.
BOOL WINAPI onConsoleEvent(DWORD event)
{
    constexpr int hangUp = 1, interrupt = 2, terminate = 15; // as on Linux, for the same exit codes
    const int number = event == CTRL_C_EVENT ? interrupt : event == CTRL_BREAK_EVENT ? terminate : hangUp;
    if (int none = 0; firstSignal.compare_exchange_strong(none, number)) {
        const QMutexLocker lock(&receiverMutex);
        if (signalReceiver != nullptr)
            QMetaObject::invokeMethod(signalReceiver, &Interruption::requested, Qt::QueuedConnection);
    } else if (secondSignalKills) {
        TerminateProcess(GetCurrentProcess(), UINT(128 + number));
    }
    if (number == hangUp)
        Sleep(INFINITE); // returning would end the process at once; Windows allows it five seconds
    return TRUE;
}

} // namespace

Interruption::Interruption(Of what)
{
    signalReceiver = this;
    secondSignalKills = what == Of::Command;
    if (what == Of::Server)
        SetConsoleCtrlHandler(nullptr, FALSE); // stop ignoring Ctrl+C
    SetConsoleCtrlHandler(onConsoleEvent, TRUE);
}

//! The handler stays: removing it would wait for a call that is still running.
Interruption::~Interruption()
{
    const QMutexLocker lock(&receiverMutex);
    signalReceiver = nullptr;
}

int Interruption::signal()
{
    return firstSignal.load();
}

} // namespace dlo::platform
