// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/keptplan.h"

#include "journal/journal.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTimeZone>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace dlo::keptplan {

QString folderOf(const Journal &journal)
{
    return QFileInfo(journal.file()).absoluteDir().filePath(u"plans"_s);
}

QString newName(const QString &folder)
{
    return folder + u'/' + QUuid::createUuid().toString(QUuid::WithoutBraces) + u".plan.jsonl"_s;
}

void forget(const QString &file, const QString &folder)
{
    const QFileInfo info(file);
    if (info.dir() == QDir(folder) && info.fileName().endsWith(".plan.jsonl"_L1))
        QFile::remove(file);
}

void sweep(const QString &folder, const QStringList &needed)
{
    const auto old = QDateTime::currentDateTimeUtc().addDays(-1);
    const auto files = QDir(folder).entryInfoList({u"*.plan.jsonl"_s}, QDir::Files);
    for (const QFileInfo &file : files) {
        if (file.lastModified(QTimeZone::UTC) < old && !needed.contains(file.filePath()))
            forget(file.filePath(), folder);
    }
}

} // namespace dlo::keptplan
