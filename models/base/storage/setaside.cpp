// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/storage/setaside.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QString setAsideName(const QString &file)
{
    const auto isTaken = [](const QString &name) {
        return QFileInfo::exists(name)
            || std::ranges::any_of(databaseCompanions, [&](auto end) { return QFileInfo::exists(name + end); });
    };
    const QString dated = file + ".kept-"_L1 + QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmmss"_s);
    QString name = dated;
    for (int n = 2; isTaken(name); ++n)
        name = dated + u'-' + QString::number(n);
    return name;
}

Result<QString> setAside(const QString &file, const DatabaseFormat &format)
{
    QString name = setAsideName(file);
    for (const auto end : {databaseCompanions[0], databaseCompanions[1], databaseCompanions[2], ""_L1}) {
        QFile part(file + end);
        if (part.exists() && !part.rename(name + end))
            return fail(format.error(part.errorString()));
    }
    return name;
}

} // namespace dlo
