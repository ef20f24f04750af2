// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/files.h"

#include "base/platform/fileretry.h"
#include "base/platform/privatefiles.h"
#include "base/platform/windows/win32.h"

#include <QDir>
#include <QStorageInfo>
#include <QUuid>

#include <cstring>
#include <vector>

#include <fcntl.h>
#include <io.h>

using namespace Qt::StringLiterals;

namespace dlo::platform {

namespace {

bool tryLockFile(HANDLE file, DWORD flags)
{
    OVERLAPPED start{};
    return LockFileEx(file, flags | LOCKFILE_FAIL_IMMEDIATELY, 0, 1, 0, &start) != FALSE;
}

QString withoutLink(const QString &path)
{
    const QFileInfo file(path);
    return file.isSymbolicLink() ? file.symLinkTarget() : path;
}

//! Unlike MoveFileEx(), this replaces a file that is open with FILE_SHARE_DELETE. Not every file system has it.
bool renameOverOpenFile(const QString &staged, const QString &extendedTarget)
{
    constexpr auto renameInfoEx = FILE_INFO_BY_HANDLE_CLASS(22); // MinGW's default NTDDI_VERSION hides its name
    constexpr DWORD flags = 0x1 | 0x2; // FILE_RENAME_FLAG_REPLACE_IF_EXISTS and FILE_RENAME_FLAG_POSIX_SEMANTICS
    const auto nameBytes = std::size_t(extendedTarget.size()) * sizeof(wchar_t);
    std::vector<std::byte> request(sizeof(FILE_RENAME_INFO) + nameBytes);
    auto *info = reinterpret_cast<FILE_RENAME_INFO *>(request.data());
    info->Flags = flags;
    info->FileNameLength = DWORD(nameBytes);
    std::memcpy(request.data() + offsetof(FILE_RENAME_INFO, FileName), wide(extendedTarget), nameBytes);
    const auto file = openShared(staged, DELETE);
    return file && SetFileInformationByHandle(file.get(), renameInfoEx, info, DWORD(request.size()));
}

} // namespace

bool syncFile(QFileDevice &file)
{
    return file.flush() && FlushFileBuffers(handleOf(file.handle()));
}

void syncFolder(const QString &folder)
{
    if (const auto handle = openShared(folder, GENERIC_WRITE))
        FlushFileBuffers(handle.get());
}

QByteArray fileIdentity(const QString &path)
{
    const auto file = openShared(path, FILE_READ_ATTRIBUTES);
    BY_HANDLE_FILE_INFORMATION info{};
    if (!file || !GetFileInformationByHandle(file.get(), &info))
        return {};
    return QByteArray::number(quint64(info.dwVolumeSerialNumber)) + ' '
        + QByteArray::number(quint64(info.nFileIndexHigh) << 32 | info.nFileIndexLow);
}

//! Nobody can remove the file while QFile has it open.
std::expected<std::unique_ptr<QFile>, QString> createLocked(const QString &path)
{
    auto file = std::make_unique<QFile>(path);
    if (!file->open(QIODevice::ReadWrite | QIODevice::NewOnly))
        return std::unexpected(file->errorString());
    restrictToOwner(*file);
    if (tryLockFile(handleOf(file->handle()), LOCKFILE_EXCLUSIVE_LOCK))
        return file;
    if (GetLastError() == ERROR_LOCK_VIOLATION)
        return nullptr;
    return std::unexpected(lastErrorText());
}

bool isLocked(const QString &path)
{
    const auto file = openShared(path, GENERIC_READ);
    if (!file)
        return GetLastError() != ERROR_FILE_NOT_FOUND && GetLastError() != ERROR_PATH_NOT_FOUND;
    return !tryLockFile(file.get(), 0); // shared, so that two who ask at once do not take each other for the owner
}

QByteArray fileSystemType(const QString &path)
{
    const QStorageInfo storage(path);
    const bool isRemote = extendedPath(path).startsWith(uR"(\\?\UNC)")
        || GetDriveTypeW(wide(QDir::toNativeSeparators(storage.rootPath()))) == DRIVE_REMOTE;
    return isRemote ? "smbfs" : storage.fileSystemType();
}

bool openForReading(QFile &file)
{
    retryWhileBlocked(std::chrono::milliseconds(500), [&file] {
        return !file.open(QIODevice::ReadOnly) && file.errorString() == qt_error_string(ERROR_SHARING_VIOLATION);
    });
    return file.isOpen();
}

bool wasAccessDenied(const QFile &file)
{
    return file.errorString() == qt_error_string(ERROR_ACCESS_DENIED);
}

QString stagingPath(const QString &path)
{
    return withoutLink(path) + u'.' + QUuid::createUuid().toString(QUuid::Id128).first(8) + u".tmp"_s;
}

std::expected<void, QString> replaceFile(const QString &staged, const QString &path)
{
    const QString from = extendedPath(staged);
    const QString to = extendedPath(withoutLink(path));
    DWORD error = ERROR_SUCCESS;
    retryWhileBlocked(std::chrono::seconds(3), [&] {
        const bool isMoved = MoveFileExW(wide(from), wide(to), MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH);
        error = isMoved ? DWORD(ERROR_SUCCESS) : GetLastError();
        if (error == ERROR_ACCESS_DENIED && renameOverOpenFile(staged, to))
            error = ERROR_SUCCESS;
        return error == ERROR_ACCESS_DENIED || error == ERROR_SHARING_VIOLATION || error == ERROR_LOCK_VIOLATION;
    });
    if (error != ERROR_SUCCESS)
        return std::unexpected(qt_error_string(int(error)));
    return {};
}

bool isInUse(const QString &path)
{
    const QString name = extendedPath(path);
    return !owned(CreateFileW(wide(name), DELETE, 0, nullptr, OPEN_EXISTING, 0, nullptr))
        && GetLastError() == ERROR_SHARING_VIOLATION;
}

QStringView reservedNameCharacters()
{
    return u"<>:\"|?*";
}

std::expected<std::unique_ptr<QFile>, QString> createScratchFile(const QString &folder)
{
    const QString path = extendedPath(folder + u"/letters-"_s + QUuid::createUuid().toString(QUuid::Id128));
    auto handle = owned(CreateFileW(wide(path), GENERIC_READ | GENERIC_WRITE, 0, nullptr, CREATE_NEW,
                                    FILE_FLAG_DELETE_ON_CLOSE, nullptr));
    if (!handle)
        return std::unexpected(lastErrorText());
    auto file = std::make_unique<QFile>();
    const int descriptor = _open_osfhandle(reinterpret_cast<intptr_t>(handle.release()), _O_NOINHERIT);
    if (descriptor < 0 || !file->open(descriptor, QIODevice::ReadWrite, QFile::AutoCloseHandle))
        return std::unexpected(qt_error_string(ERROR_TOO_MANY_OPEN_FILES));
    return file;
}

std::expected<std::shared_ptr<const char>, QString> mapFile(QFile &file, qint64 offset, qint64 size)
{
    SYSTEM_INFO system{};
    GetSystemInfo(&system);
    const qint64 padding = offset % system.dwAllocationGranularity;
    const qint64 start = offset - padding;
    const auto mapping = owned(CreateFileMappingW(handleOf(file.handle()), nullptr, PAGE_READONLY, 0, 0, nullptr));
    void *view = mapping
        ? MapViewOfFile(mapping.get(), FILE_MAP_READ, DWORD(start >> 32), DWORD(start), SIZE_T(padding + size))
        : nullptr;
    if (view == nullptr)
        return std::unexpected(lastErrorText());
    return std::shared_ptr<const char>(static_cast<const char *>(view) + padding,
                                       [view](const char *) { UnmapViewOfFile(view); });
}

} // namespace dlo::platform
