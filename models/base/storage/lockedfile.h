// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "base/core/savefile.h"
#include "base/storage/settingsobject.h"

#include <QLockFile>

#include <chrono>
#include <limits>
#include <optional>

namespace dlo {

//! False only if \a path is known to be absent: not in a folder that cannot be entered, nor for a broken link.
[[nodiscard]] bool mayExist(const QString &path);

/*! A small settings file that several processes share. To change it: lock(), read, write(). Reading never changes it.
    Errors have the code "<name>-unreadable" or "<name>-not-saved". */
class LockedFile
{
public:
    LockedFile(QString path, QLatin1StringView name);

    //! Creates the folder. The lock lasts until unlock() or the end of this object.
    [[nodiscard]] Result<void> lock(std::chrono::milliseconds timeout);
    void unlock() { m_lock.unlock(); }

    //! Empty if there is no file. Reads one byte more than \a largest at most, so that the caller can refuse it.
    [[nodiscard]] Result<std::optional<QByteArray>> read(qint64 largest = std::numeric_limits<int>::max()) const;
    static constexpr qint64 largestSettings = qint64(32) * 1024 * 1024; //!< bytes
    //! The file as valid JSON, in any encoding that userfile reads. Empty if there is no file.
    [[nodiscard]] std::expected<std::optional<JsonIndex>, FileFault> readJson(qint64 largest = largestSettings) const;
    [[nodiscard]] Result<std::optional<SettingsObject>> readObject(qint64 largest = largestSettings) const;
    //! Replaces the file atomically.
    [[nodiscard]] Result<void> write(const QByteArray &bytes, FileAccess access = FileAccess::OwnerIfNew) const;

    //! Keeps \a text as "<path>.unreadable-N", unless one of these has it already. Returns that name; empty on failure.
    [[nodiscard]] std::optional<QString> backUp(const QByteArray &text) const;
    //! Malformed if the content is at fault, otherwise Unavailable. serverText is the fault's sentence.
    [[nodiscard]] std::unexpected<Error> unreadable(const FileFault &fault) const;
    [[nodiscard]] std::unexpected<Error> unreadable(const QString &text) const; //!< Unavailable

private:
    [[nodiscard]] std::unexpected<Error> failure(QLatin1StringView suffix, const QString &text) const;

    QString m_path;
    QLatin1StringView m_name;
    QLockFile m_lock;
};

} // namespace dlo
