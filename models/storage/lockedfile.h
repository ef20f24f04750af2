// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/result.h"

#include <QFileDevice>
#include <QLockFile>

#include <chrono>
#include <limits>
#include <optional>

namespace dlo {

/*! A small settings file that several processes share. To change it: lock(), read(), write(). Errors are Unavailable,
    with the code "<name>-unreadable" or "<name>-not-saved". */
class LockedFile
{
public:
    LockedFile(QString path, QLatin1StringView name);

    //! Creates the folder. The lock lasts until unlock() or the end of this object.
    [[nodiscard]] Result<void> lock(std::chrono::milliseconds timeout);
    void unlock() { m_lock.unlock(); }
    //! The last lock() failed because another process has the lock.
    [[nodiscard]] bool isLockedByOther() const { return m_lock.error() == QLockFile::LockFailedError; }

    //! Empty if there is no file. Reads one byte more than \a largest at most, so that the caller can refuse it.
    [[nodiscard]] Result<std::optional<QByteArray>> read(qint64 largest = std::numeric_limits<int>::max()) const;
    //! Replaces the file atomically. Without \a permissions it keeps its own.
    [[nodiscard]] Result<void> write(const QByteArray &bytes, QFileDevice::Permissions permissions = {}) const;

    enum class Keep : std::uint8_t
    {
        Move,
        Copy
    };
    //! Saves an unusable file as "<path>.unreadable-N", so that write() does not destroy it. Empty if that fails.
    [[nodiscard]] std::optional<QString> setAside(Keep how = Keep::Move) const;
    [[nodiscard]] std::unexpected<Error> unreadable(const QString &text) const;

private:
    [[nodiscard]] std::unexpected<Error> failure(QLatin1StringView suffix, const QString &text) const;

    QString m_path;
    QLatin1StringView m_name;
    QLockFile m_lock;
};

} // namespace dlo
