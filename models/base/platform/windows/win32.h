// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <memory>

#include <windows.h>

namespace dlo::platform {

struct HandleCloser
{
    void operator()(HANDLE handle) const { CloseHandle(handle); }
};
using OwnedHandle = std::unique_ptr<void, HandleCloser>;

constexpr DWORD shareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;

//! Null for INVALID_HANDLE_VALUE too.
[[nodiscard]] OwnedHandle owned(HANDLE handle);
[[nodiscard]] HANDLE handleOf(int descriptor);
//! Valid while \a text exists.
[[nodiscard]] const wchar_t *wide(const QString &text);
//! The absolute form of \a path that is not limited to 260 characters.
[[nodiscard]] QString extendedPath(const QString &path);
//! Opens an existing file or folder without keeping others from it.
[[nodiscard]] OwnedHandle openShared(const QString &path, DWORD access);
[[nodiscard]] QString lastErrorText();

//! A string below HKEY_CURRENT_USER; empty if there is none. An empty \a name is the key's default value.
[[nodiscard]] QString readRegistry(const QString &key, const QString &name = {});
LSTATUS writeRegistry(const QString &key, const QString &name, const QString &value);

} // namespace dlo::platform
