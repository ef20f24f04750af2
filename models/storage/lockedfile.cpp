// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "storage/lockedfile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSaveFile>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

LockedFile::LockedFile(QString path, QLatin1StringView name)
    : m_path(std::move(path))
    , m_name(name)
    , m_lock(m_path + ".lock"_L1)
{ }

Result<void> LockedFile::lock(std::chrono::milliseconds timeout)
{
    QDir().mkpath(QFileInfo(m_path).absolutePath());
    return m_lock.tryLock(timeout) ? Result<void>() : failure("-not-saved"_L1, m_lock.fileName());
}

Result<std::optional<QByteArray>> LockedFile::read(qint64 largest) const
{
    if (!QFileInfo::exists(m_path))
        return std::nullopt;
    QFile file(m_path);
    if (!file.open(QIODevice::ReadOnly))
        return unreadable(file.errorString());
    QByteArray bytes = file.read(std::min(file.size(), largest) + 1);
    if (file.error() != QFileDevice::NoError)
        return unreadable(file.errorString());
    return bytes;
}

Result<void> LockedFile::write(const QByteArray &bytes, QFileDevice::Permissions permissions) const
{
    QSaveFile file(m_path);
    if (file.open(QIODevice::WriteOnly)) {
        if (permissions)
            file.setPermissions(permissions);
        if (file.write(bytes) == bytes.size() && file.commit())
            return {};
    }
    return failure("-not-saved"_L1, file.errorString());
}

std::optional<QString> LockedFile::setAside(Keep how) const
{
    for (int n = 1; n < 1000; ++n) {
        QString name = m_path + ".unreadable-"_L1 + QString::number(n);
        if (!QFileInfo::exists(name) && (how == Keep::Move ? QFile::rename(m_path, name) : QFile::copy(m_path, name)))
            return name;
    }
    return std::nullopt;
}

std::unexpected<Error> LockedFile::unreadable(const QString &text) const
{
    return failure("-unreadable"_L1, text);
}

std::unexpected<Error> LockedFile::failure(QLatin1StringView suffix, const QString &text) const
{
    return fail({.kind = ErrorKind::Unavailable,
                 .code = QString(m_name) + suffix,
                 .serverText = text.left(Error::maxServerText)});
}

} // namespace dlo
