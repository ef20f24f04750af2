// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/storage/lockedfile.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <filesystem>

using namespace Qt::StringLiterals;

namespace dlo {

bool mayExist(const QString &path)
{
    std::error_code ignored;
    const auto status = std::filesystem::symlink_status(QFileInfo(path).filesystemFilePath(), ignored);
    return status.type() != std::filesystem::file_type::not_found;
}

LockedFile::LockedFile(QString path, QLatin1StringView name)
    : m_path(std::move(path))
    , m_name(name)
    , m_lock(m_path + ".lock"_L1)
{ }

Result<void> LockedFile::lock(std::chrono::milliseconds timeout)
{
    QDir().mkpath(QFileInfo(m_path).absolutePath());
    if (m_lock.tryLock(timeout))
        return {};
    const auto why = m_lock.error() == QLockFile::LockFailedError ? ": held by another process"_L1
        : m_lock.error() == QLockFile::PermissionError            ? ": permission denied"_L1
                                                                  : ": cannot be created"_L1;
    return failure("-not-saved"_L1, m_lock.fileName() + why);
}

Result<std::optional<QByteArray>> LockedFile::read(qint64 largest) const
{
    if (!QFileInfo::exists(m_path))
        return std::nullopt;
    const auto opened = userfile::open(m_path);
    if (!opened)
        return unreadable(opened.error());
    QFile &file = **opened;
    QByteArray bytes = file.read(std::min(file.size(), largest) + 1);
    if (file.error() != QFileDevice::NoError)
        return unreadable(file.errorString());
    return bytes;
}

std::expected<std::optional<JsonIndex>, FileFault> LockedFile::readJson(qint64 largest) const
{
    if (!mayExist(m_path))
        return std::nullopt;
    const auto text = userfile::read(m_path, {.limit = largest});
    if (!text)
        return std::unexpected(text.error());
    auto index = JsonIndex::of(*text);
    if (!index)
        return std::unexpected(FileFault::at(m_path, *text, index.error().offset, index.error().reason()));
    return *std::move(index);
}

Result<std::optional<SettingsObject>> LockedFile::readObject(qint64 largest) const
{
    auto json = readJson(largest);
    if (!json)
        return unreadable(json.error());
    if (!*json)
        return std::nullopt;
    auto object = SettingsObject::of(m_path, std::move(**json));
    if (!object)
        return unreadable(object.error());
    return *std::move(object);
}

Result<void> LockedFile::write(const QByteArray &bytes, FileAccess access) const
{
    SaveFile file(m_path, access);
    if (file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() && file.commit())
        return {};
    return failure("-not-saved"_L1, file.errorString());
}

std::optional<QString> LockedFile::backUp(const QByteArray &text) const
{
    for (int n = 1; n < 1000; ++n) {
        QString name = m_path + ".unreadable-"_L1 + QString::number(n);
        const LockedFile copy(name, m_name);
        if (!mayExist(name))
            return copy.write(text, FileAccess::Owner) ? std::optional(name) : std::nullopt;
        if (copy.read(text.size()).value_or(std::nullopt) == text)
            return name;
    }
    return std::nullopt;
}

std::unexpected<Error> LockedFile::unreadable(const FileFault &fault) const
{
    using enum FileFault::Cause;
    auto result = unreadable(fault.sentence());
    if (!std::ranges::contains(std::array{Missing, Folder, NotRegular, Unreadable}, fault.cause))
        result.error().kind = ErrorKind::Malformed;
    return result;
}

std::unexpected<Error> LockedFile::unreadable(const QString &text) const
{
    return failure("-unreadable"_L1, text);
}

std::unexpected<Error> LockedFile::failure(QLatin1StringView suffix, const QString &text) const
{
    return fail({.kind = ErrorKind::Unavailable,
                 .code = QString(m_name) + suffix,
                 .serverText = text.left(Error::maxServerText),
                 .component = Component::Settings});
}

} // namespace dlo
