// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "platform/privatefiles.h"

#include <QDirIterator>
#include <QProcess>
#include <QSaveFile>

#include <optional>

#include <sys/stat.h>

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

} // namespace dlo::platform
