// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalaside.h"

#include "journal/instancelock.h"
#include "journal/journalsql.h"
#include "base/storage/setaside.h"
#include "base/core/errorcode.h"
#include "base/platform/files.h"
#include "base/core/savefile.h"

#include <QFile>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace dlo::journalaside {

namespace {

QString targetName(const QString &file)
{
    if (QFile marker(markerFile(file)); isHalfMoved(file) && marker.open(QIODevice::ReadOnly)) {
        QString begun = QString::fromUtf8(marker.readAll());
        if (begun.startsWith(file + ".kept-"_L1) && QFileInfo::exists(begun))
            return begun;
    }
    return setAsideName(file);
}

} // namespace

QString markerFile(const QString &file)
{
    return file + "-aside"_L1;
}

bool isHalfMoved(const QString &file)
{
    return QFileInfo(file).size() == 0 && QFileInfo(file + "-wal"_L1).size() > 0;
}

/*! The database is renamed, durably, before its log. The other order could leave a database that looks whole and has
    forgotten the latest actions. A rollback journal goes first, because it would be played back into a new file. */
Result<QString> move(const QString &file)
{
    InstanceLock lock(markerFile(file));
    if (const auto locked = lock.acquire(); !locked)
        return fail(locked.error());
    if (lock.hasOthers() || InstanceLock(file).hasOthers())
        return fail(journalConflict(ErrorCode::JournalInUse));
    QString name = targetName(file);
    SaveFile marker(markerFile(file));
    const QByteArray bytes = name.toUtf8();
    if (!marker.open(QIODevice::WriteOnly) || marker.write(bytes) != bytes.size() || !marker.commit())
        return fail(journalError(marker.errorString()));
    for (const QLatin1StringView end : {"-journal"_L1, ""_L1, "-wal"_L1, "-shm"_L1}) {
        QFile part(file + end);
        // If the previous attempt moved the database, one created here since is empty.
        if (!part.exists() || (end.isEmpty() && QFileInfo::exists(name)))
            continue;
        if (!part.rename(name + end)) // never overwrites
            return fail(journalError(part.errorString()));
        platform::syncFolder(QFileInfo(file).absolutePath());
    }
    QFile::remove(markerFile(file));
    return name;
}

} // namespace dlo::journalaside
