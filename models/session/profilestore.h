// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "base/core/result.h"
#include "session/connectionprofile.h"

#include <QHash>
#include <QJsonObject>
#include <QObject>

#include <chrono>
#include <functional>
#include <vector>

namespace dlo {

/*! The saved connections: one JSON file, written whole and renamed (QSaveFile), without secrets. A file that cannot be
   read is reported and never changed. Several windows and processes may have it open: put() and remove() read it
   again under a lock file and change only their own connection. GUI thread. */
class ProfileStore : public QObject
{
    Q_OBJECT
public:
    explicit ProfileStore(QString file, QObject *parent = nullptr);
    //! A missing file is an empty list. Fails with "profiles-unreadable" (see LockedFile), as does every change then.
    [[nodiscard]] Result<void> load();
    [[nodiscard]] const std::vector<ConnectionProfile> &profiles() const { return m_profiles; }
    [[nodiscard]] const ConnectionProfile *find(const QString &id) const;
    //! What is wrong with an entry of the file. One without an ID of its own is missing from profiles().
    struct Fault
    {
        QString sentence = {}; //!< with file, line and column
        bool hidesProtection = false; //!< it is read-only or production, and its broker is not in profiles()
    };
    [[nodiscard]] const std::vector<Fault> &faults() const { return m_faults; }
    [[nodiscard]] Error faultsError() const; //!< Malformed "profiles-faulty", with one sentence a line
    //! Saves a new connection. Conflict "name-taken" if its name is the name or ID of another.
    [[nodiscard]] Result<void> add(const ConnectionProfile &profile);
    //! Adds, or replaces the one with the same id; a user name or password in the address is dropped. Temporary ones
    //! are kept in memory only. A stored account binding stays unless \a profile has its own accountOption; an empty
    //! one removes it.
    [[nodiscard]] Result<void> put(const ConnectionProfile &profile);
    //! Binds the connection to \a broker and changes nothing else. An isIdentityError() if another process has
    //! bound it to a different one since the file was read.
    [[nodiscard]] Result<void> bind(const QString &id, const BrokerInfo &broker);
    //! Whether bind() would change \a profile: it is not bound yet, or the broker's members have changed.
    [[nodiscard]] static bool needsBinding(const ConnectionProfile &profile, const BrokerIdentity &found);
    //! Edits the stored options of one connection and changes nothing else. NotFound "no-profile".
    [[nodiscard]] Result<void> changeOptions(const QString &id,
                                             const std::function<void(QMap<QString, QString> &)> &edit);
    [[nodiscard]] Result<void> remove(const QString &id);

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] Result<void> read();
    static constexpr std::chrono::seconds lockWait{1}; //!< the file is locked for as long as it takes to write it
    [[nodiscard]] Result<void> update(const std::function<void()> &change, std::chrono::seconds wait = lockWait);
    [[nodiscard]] Result<void> save();

    QString m_file;
    std::vector<ConnectionProfile> m_profiles;
    QJsonObject m_document; //!< as in the file
    std::vector<Fault> m_faults;
};

} // namespace dlo
