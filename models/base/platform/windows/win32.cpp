// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/windows/win32.h"

#include <QDir>
#include <QFileInfo>

#include <array>

#include <io.h>

using namespace Qt::StringLiterals;

namespace dlo::platform {

OwnedHandle owned(HANDLE handle)
{
    return OwnedHandle(handle == INVALID_HANDLE_VALUE ? nullptr : handle);
}

HANDLE handleOf(int descriptor)
{
    const intptr_t handle = descriptor < 0 ? -1 : _get_osfhandle(descriptor);
    return handle < 0 ? INVALID_HANDLE_VALUE : reinterpret_cast<HANDLE>(handle);
}

const wchar_t *wide(const QString &text)
{
    return reinterpret_cast<const wchar_t *>(text.utf16());
}

QString extendedPath(const QString &path)
{
    const QString native = QDir::toNativeSeparators(QDir::cleanPath(QFileInfo(path).absoluteFilePath()));
    return native.startsWith(uR"(\\)") ? uR"(\\?\UNC)"_s + native.sliced(1) : uR"(\\?\)"_s + native;
}

OwnedHandle openShared(const QString &path, DWORD access)
{
    return owned(CreateFileW(wide(extendedPath(path)), access, shareAll, nullptr, OPEN_EXISTING,
                             FILE_FLAG_BACKUP_SEMANTICS, nullptr));
}

QString lastErrorText()
{
    return qt_error_string(int(GetLastError()));
}

QString readRegistry(const QString &key, const QString &name)
{
    std::array<wchar_t, 4096> value{};
    DWORD size = sizeof(value);
    const LSTATUS status
        = RegGetValueW(HKEY_CURRENT_USER, wide(key), wide(name), RRF_RT_REG_SZ, nullptr, value.data(), &size);
    return status == ERROR_SUCCESS ? QString::fromWCharArray(value.data()) : QString();
}

LSTATUS writeRegistry(const QString &key, const QString &name, const QString &value)
{
    return RegSetKeyValueW(HKEY_CURRENT_USER, wide(key), wide(name), REG_SZ, wide(value),
                           DWORD((value.size() + 1) * sizeof(wchar_t)));
}

} // namespace dlo::platform
