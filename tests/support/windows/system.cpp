// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/system.h"

#include <QScopeGuard>

#include <thread>

#include <windows.h>

#include <aclapi.h>

namespace dlo::test {

bool isPrivate(const QString &path)
{
    ACL *list = nullptr;
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    GetNamedSecurityInfoW(path.toStdWString().c_str(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr, nullptr,
                          &list, nullptr, &descriptor);
    const auto release = qScopeGuard([descriptor] { LocalFree(descriptor); });
    int accounts = 0;
    void *entry = nullptr;
    for (DWORD i = 0; list != nullptr && GetAce(list, i, &entry); ++i) {
        auto *allowed = static_cast<ACCESS_ALLOWED_ACE *>(entry);
        if (allowed->Header.AceType != ACCESS_ALLOWED_ACE_TYPE)
            continue;
        if (IsWellKnownSid(&allowed->SidStart, WinWorldSid))
            return false;
        if (!IsWellKnownSid(&allowed->SidStart, WinLocalSystemSid)
            && !IsWellKnownSid(&allowed->SidStart, WinBuiltinAdministratorsSid))
            ++accounts;
    }
    return accounts == 1;
}

bool inheritsPrivacy(const QString &path)
{
    return isPrivate(path) || GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version") != nullptr;
}

//! The owner of an administrator's file is a group.
QString creatorOf(const QString &)
{
    return qEnvironmentVariable("USERNAME");
}

void killSelfIn(std::chrono::nanoseconds delay)
{
    std::thread([delay] {
        std::this_thread::sleep_for(delay);
        TerminateProcess(GetCurrentProcess(), killedExitCode);
    }).detach();
}

void interruptSelf()
{
    SetConsoleCtrlHandler(nullptr, FALSE);
    GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0);
}

} // namespace dlo::test
