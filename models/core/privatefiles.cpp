// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/privatefiles.h"

#include "core/platform.h"

#include <QDirIterator>
#include <QFile>

#include <optional>

namespace dlo::privatefiles {

namespace {

std::optional<unsigned> userUmask;

} // namespace

void restrictNewFiles()
{
    constexpr unsigned groupAndOthers = 0077;
    const unsigned before = platform::setCreationMask(groupAndOthers);
    userUmask = userUmask.value_or(before);
}

void restoreUmaskFor(QProcess &process)
{
    if (userUmask)
        platform::setCreationMask(process, *userUmask);
}

void tighten(const QString &path)
{
    constexpr auto owner = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
    constexpr auto groupAndOthers = QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup | QFile::ReadOther
        | QFile::WriteOther | QFile::ExeOther;
    if (const auto permissions = QFile::permissions(path); permissions.testAnyFlags(groupAndOthers))
        QFile::setPermissions(path, permissions & owner);
}

void tightenAll(const QString &folder)
{
    if (folder.isEmpty()) // QDirIterator would take the working directory
        return;
    tighten(folder);
    QDirIterator entries(folder, QDir::Files | QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks,
                         QDirIterator::Subdirectories);
    while (entries.hasNext())
        tighten(entries.next());
}

} // namespace dlo::privatefiles
