// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/privatefiles.h"

#include <QDirIterator>
#include <QProcess>
#include <QSaveFile>

#include <optional>

#include <sys/stat.h>
#include <sys/xattr.h>

namespace dlo::platform {

namespace {

std::optional<mode_t> userUmask;

} // namespace

void keepFolderPrivate(const QString &folder)
{
    // QSettings and QLockFile take no mode for the files they create.
    const mode_t before = ::umask(S_IRWXG | S_IRWXO);
    userUmask = userUmask.value_or(before);
    if (folder.isEmpty()) // QDirIterator would take the working directory
        return;
    restrictToOwner(folder);
    QDirIterator entries(folder, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks,
                         QDirIterator::Subdirectories);
    while (entries.hasNext())
        restrictToOwner(entries.next());
}

void restoreFileDefaults(QProcess &process)
{
    if (userUmask)
        process.setChildProcessModifier([bits = *userUmask] { ::umask(bits); });
}

void restrictToOwner(const QString &path)
{
    constexpr auto owner = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
    constexpr auto groupAndOthers = QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup | QFile::ReadOther
        | QFile::WriteOther | QFile::ExeOther;
    if (const auto permissions = QFile::permissions(path); permissions.testAnyFlags(groupAndOthers))
        QFile::setPermissions(path, permissions & owner);
}

bool restrictToOwner(QFileDevice &file)
{
    return file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

void restrictReplacement(QSaveFile &file)
{
    if (!QFileInfo::exists(file.fileName()))
        restrictToOwner(file);
}

void shareWithFolder(QSaveFile &file)
{
    const QFileInfo target(file.fileName());
    const QByteArray folder = QFile::encodeName(target.absolutePath());
    struct stat status = {};
    const bool isShared = ::stat(folder.constData(), &status) == 0 && (status.st_mode & S_IRGRP) != 0
        && ((status.st_mode & S_ISGID) != 0
            || ::getxattr(folder.constData(), "system.posix_acl_default", nullptr, 0) > 0);
    // With an ACL, the group's bits are the mask for the entries that the file has inherited.
    if (isShared && !target.exists() && !target.isSymLink())
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup);
    else
        restrictReplacement(file);
}

} // namespace dlo::platform
