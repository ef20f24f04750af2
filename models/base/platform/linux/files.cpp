// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/files.h"

#include <QStorageInfo>
#include <QTemporaryFile>

#include <cerrno>
#include <cstdio>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace dlo::platform {

bool syncFile(QFileDevice &file)
{
    return file.flush() && ::fsync(file.handle()) == 0;
}

void syncFolder(const QString &folder)
{
    const int descriptor = ::open(QFile::encodeName(folder).constData(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0)
        return;
    ::fsync(descriptor);
    ::close(descriptor);
}

QByteArray fileIdentity(const QString &path)
{
    struct stat named = {};
    if (::stat(QFile::encodeName(path).constData(), &named) != 0)
        return {};
    return QByteArray::number(quint64(named.st_dev)) + ' ' + QByteArray::number(quint64(named.st_ino));
}

std::expected<std::unique_ptr<QFile>, QString> createLocked(const QString &path)
{
    auto file = std::make_unique<QFile>(path);
    if (!file->open(QIODevice::ReadWrite | QIODevice::NewOnly, QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return std::unexpected(file->errorString());
    if (::flock(file->handle(), LOCK_EX | LOCK_NB) != 0) {
        if (errno == EWOULDBLOCK)
            return nullptr;
        return std::unexpected(qt_error_string(errno));
    }
    // A process that cleaned up between open() and flock() has unlinked the file: then nobody can see the lock.
    struct stat held = {};
    struct stat named = {};
    if (::fstat(file->handle(), &held) != 0 || ::stat(QFile::encodeName(path).constData(), &named) != 0
        || held.st_ino != named.st_ino)
        return nullptr;
    return file;
}

bool isLocked(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    const int descriptor = ::open(name.constData(), O_RDWR | O_CLOEXEC);
    if (descriptor < 0)
        return errno != ENOENT;
    // Shared, so that two who ask at the same time do not take each other for the owner.
    const bool locked = ::flock(descriptor, LOCK_SH | LOCK_NB) != 0;
    ::close(descriptor);
    return locked;
}

QByteArray fileSystemType(const QString &path)
{
    return QStorageInfo(path).fileSystemType();
}

bool openForReading(QFile &file)
{
    return file.open(QIODevice::ReadOnly);
}

bool wasAccessDenied(const QFile &file)
{
    return file.errorString() == qt_error_string(EACCES);
}

QString stagingPath(const QString &path)
{
    return path;
}

std::expected<void, QString> replaceFile(const QString &staged, const QString &path)
{
    if (std::rename(QFile::encodeName(staged).constData(), QFile::encodeName(path).constData()) != 0)
        return std::unexpected(qt_error_string(errno));
    return {};
}

bool isInUse(const QString &)
{
    return false;
}

QStringView reservedNameCharacters()
{
    return {};
}

std::expected<std::unique_ptr<QFile>, QString> createScratchFile(const QString &folder)
{
    auto file = std::make_unique<QTemporaryFile>(folder + u"/letters-XXXXXX"_s);
    file->setAutoRemove(false);
    if (!file->open() || !QFile::remove(file->fileName()))
        return std::unexpected(file->errorString());
    return file;
}

std::expected<std::shared_ptr<const char>, QString> mapFile(QFile &file, qint64 offset, qint64 size)
{
    const qint64 padding = offset % ::sysconf(_SC_PAGESIZE);
    const auto length = std::size_t(padding + size);
    void *view = ::mmap(nullptr, length, PROT_READ, MAP_SHARED, file.handle(), offset - padding);
    if (view == MAP_FAILED)
        return std::unexpected(qt_error_string(errno));
    return std::shared_ptr<const char>(static_cast<const char *>(view) + padding,
                                       [view, length](const char *) { ::munmap(view, length); });
}

} // namespace dlo::platform
