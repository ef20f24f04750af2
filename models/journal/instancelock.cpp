// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/instancelock.h"

#include "journal/journalsql.h"
#include "base/platform/files.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

Result<void> InstanceLock::acquire()
{
    constexpr int attempts = 10;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        const QString id = QUuid::createUuid().toString(QUuid::WithoutBraces);
        auto locked = platform::createLocked(path(id));
        if (!locked)
            return fail(journalError(locked.error()));
        if (*locked) {
            m_handle = std::move(*locked);
            m_id = id;
            return {};
        }
    }
    return fail(journalError(u"cannot acquire a lock file"_s));
}

bool InstanceLock::isAlive(const QString &id) const
{
    return platform::isLocked(path(id));
}

InstanceLock::InstanceLock(QString file)
    : m_file(std::move(file))
{ }

InstanceLock::~InstanceLock()
{
    if (m_handle)
        m_handle->remove();
}

QString InstanceLock::path(const QString &id) const
{
    return m_file + u'-' + id + ".lock"_L1;
}

//! Only names that are ours: a lock file of something else is not to be touched.
QStringList InstanceLock::otherIds() const
{
    const QFileInfo info(m_file);
    const QString prefix = info.fileName() + u'-';
    QStringList ids;
    for (const QString &name : info.dir().entryList({prefix + "*.lock"_L1}, QDir::Files | QDir::Hidden)) {
        const QString id = name.mid(prefix.size()).chopped(5);
        if (!QUuid::fromString(id).isNull() && id != m_id)
            ids.append(id);
    }
    return ids;
}

bool InstanceLock::hasOthers() const
{
    return std::ranges::any_of(otherIds(), [this](const QString &id) { return isAlive(id); });
}

void InstanceLock::removeStale() const
{
    for (const QString &id : otherIds()) {
        if (!isAlive(id))
            QFile::remove(path(id));
    }
}

} // namespace dlo
