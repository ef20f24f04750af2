// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"
#include "base/core/result.h"

#include <QObject>

#include <chrono>
#include <functional>
#include <vector>

namespace dlo {

/*! The rules for alerts: one JSON file, written whole and renamed (QSaveFile). A file that is damaged, too large or of
   a newer version is reported and never changed. Several windows and processes may have it open: put() and remove()
   read it again under a lock file and change only their own rule. GUI thread. */
class AlertRuleStore : public QObject
{
    Q_OBJECT
public:
    explicit AlertRuleStore(QString file, QObject *parent = nullptr);

    //! A missing file is an empty list. Fails with "alert-rules-unreadable" (see LockedFile) or "alert-rules-newer".
    //! Malformed "alert-rules-left-out": some rules could not be used, and the others are here; serverText has the
    //! name of a backup and, on a second line, the first fault.
    [[nodiscard]] Result<void> load();
    [[nodiscard]] const std::vector<AlertRule> &rules() const { return m_rules; }
    [[nodiscard]] const AlertRule *find(const QString &id) const;
    enum class Target : std::uint8_t
    {
        Replace,
        Keep //!< the webhook target in the file, which a migration or another window may have changed
    };
    //! The members of the file that were ignored, as sentences.
    [[nodiscard]] const QStringList &unknownSettings() const { return m_unknownSettings; }
    //! Adds, or replaces the one with the same id. Rejected "alert-rule" when alertrules::faults() finds any,
    //! "too-many-rules"; Unavailable "alert-rules-not-saved".
    [[nodiscard]] Result<void> put(const AlertRule &rule, Target target = Target::Replace);
    [[nodiscard]] Result<void> remove(const QString &id);
    //! Replaces the rule's \a url by \a secretId. If the rule is gone or has another URL, the secret is unused.
    [[nodiscard]] Result<void> moveUrlToKeychain(const QString &id, const QUrl &url, const QString &secretId);
    //! Keychain entries that no rule needs any more. They are listed in the file until they have been deleted.
    [[nodiscard]] const QStringList &unusedSecrets() const { return m_unusedSecrets; }
    [[nodiscard]] Result<void> forgetUnusedSecret(const QString &secretId);

    static constexpr qint64 largestFile = qint64(4) * 1024 * 1024; //!< bytes

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] Result<void> read();
    [[nodiscard]] Result<void> update(const std::function<void()> &change);
    [[nodiscard]] Result<void> save() const;
    void eraseFromBackups(const QUrl &url) const;
    static constexpr std::chrono::seconds lockWait{1}; //!< the file is locked for as long as it takes to write it

    QString m_file;
    std::vector<AlertRule> m_rules;
    QStringList m_unknownSettings;
    QStringList m_unusedSecrets;
};

} // namespace dlo
