// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/autostart.h"

#include "base/platform/windows/win32.h"

#include <QDir>
#include <QRegularExpression>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

constexpr auto startupName = "Dead Letter Office"_L1;
constexpr auto runKey = R"(\Run)"_L1;
//! Task Manager keeps its switch here: an odd first byte means disabled.
constexpr auto approvalKey = R"(\Explorer\StartupApproved\Run)"_L1;

std::expected<void, QString> registryResult(LSTATUS status)
{
    if (status != ERROR_SUCCESS)
        return std::unexpected(qt_error_string(int(status)));
    return {};
}

std::expected<void, QString> removeStartupValue(const QString &key)
{
    const LSTATUS status = RegDeleteKeyValueW(HKEY_CURRENT_USER, wide(key), wide(startupName));
    return registryResult(status == ERROR_FILE_NOT_FOUND ? ERROR_SUCCESS : status);
}

} // namespace

Autostart Autostart::ofUser()
{
    return Autostart(uR"(Software\Microsoft\Windows\CurrentVersion)"_s);
}

QString Autostart::path() const
{
    return uR"(HKEY_CURRENT_USER\)"_s + m_root + runKey;
}

bool Autostart::isOn() const
{
    std::array<BYTE, 64> approval{};
    DWORD size = sizeof(approval);
    RegGetValueW(HKEY_CURRENT_USER, wide(m_root + approvalKey), wide(startupName), RRF_RT_REG_BINARY, nullptr,
                 approval.data(), &size);
    return approval[0] % 2 == 0 && !readRegistry(m_root + runKey, startupName).isEmpty();
}

QString Autostart::storedProgram() const
{
    static const QRegularExpression command(uR"re(\A"([^"%]+)" --tray\z)re"_s);
    return command.match(readRegistry(m_root + runKey, startupName)).captured(1);
}

std::expected<void, QString> Autostart::switchOn(const QString &program) const
{
    const QString command = u'"' + QDir::toNativeSeparators(program) + u"\" --tray"_s;
    if (command.size() > MAX_PATH) // Windows would ignore it
        return registryResult(ERROR_FILENAME_EXCED_RANGE);
    return registryResult(writeRegistry(m_root + runKey, startupName, command)).and_then([this] {
        return removeStartupValue(m_root + approvalKey);
    });
}

std::expected<void, QString> Autostart::switchOff() const
{
    return removeStartupValue(m_root + runKey);
}

} // namespace dlo::platform
