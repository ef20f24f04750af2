// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFile>

#include <expected>
#include <memory>

namespace dlo::platform {

//! Flushes \a file. When this returns true, its content is on disk.
[[nodiscard]] bool syncFile(QFileDevice &file);
//! Puts new and changed names in \a folder on disk. Some network file systems refuse, which is not an error.
void syncFolder(const QString &folder);
//! Changes when another file takes the name \a path; empty when there is no such file.
[[nodiscard]] QByteArray fileIdentity(const QString &path);

/*! Creates \a path for its owner only, and locks it until the result is destroyed or the process ends, however it ends.
   Null: another process examined or removed the new file first, so try another name. The error is the system's text. */
[[nodiscard]] std::expected<std::unique_ptr<QFile>, QString> createLocked(const QString &path);
//! Whether a result of createLocked() for \a path still exists in any process. When in doubt, true.
[[nodiscard]] bool isLocked(const QString &path);

//! As QStorageInfo names it, except that a Windows network drive is "smbfs" whatever its server uses.
[[nodiscard]] QByteArray fileSystemType(const QString &path);

//! Opens \a file read-only. On Windows, it waits briefly while the file is replaced, except on the GUI thread.
[[nodiscard]] bool openForReading(QFile &file);
//! Whether \a file could not be opened for lack of permission.
[[nodiscard]] bool wasAccessDenied(const QFile &file);
//! Where to save the next content of \a path: there, or on Windows, where replacing it may be blocked, beside it.
[[nodiscard]] QString stagingPath(const QString &path);
//! Renames \a staged over \a path atomically; on Windows with retryWhileBlocked(). The error is the system's text.
[[nodiscard]] std::expected<void, QString> replaceFile(const QString &staged, const QString &path);
//! Whether \a path cannot be replaced because it is open. Never on Linux.
[[nodiscard]] bool isInUse(const QString &path);
//! The printable characters that no file name can contain, apart from the separator.
[[nodiscard]] QStringView reservedNameCharacters();

//! A file in \a folder that no other process can open, and that is gone when it is closed or the process is killed.
[[nodiscard]] std::expected<std::unique_ptr<QFile>, QString> createScratchFile(const QString &folder);
//! A read-only view that may outlive \a file. Unlike QFile::map() on Windows, it works on a file that grows.
[[nodiscard]] std::expected<std::shared_ptr<const char>, QString> mapFile(QFile &file, qint64 offset, qint64 size);

} // namespace dlo::platform
