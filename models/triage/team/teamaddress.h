// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QCoreApplication>
#include <QUrl>

namespace dlo {

//! Where a team's database is, and as which role we log in. It holds no secret. A value; any thread.
class TeamAddress
{
    Q_DECLARE_TR_FUNCTIONS(TeamAddress)
public:
    //! postgresql://USER@HOST[:PORT]/DATABASE. The error is a translated sentence.
    [[nodiscard]] static std::expected<TeamAddress, QString> parse(const QString &text);

    //! From team.json in \a dataFolder. Nothing: the user is in no team.
    [[nodiscard]] static Result<std::optional<TeamAddress>> load(const QString &dataFolder);
    [[nodiscard]] static bool isSaved(const QString &dataFolder);
    [[nodiscard]] Result<void> save(const QString &dataFolder) const;
    [[nodiscard]] static Result<void> remove(const QString &dataFolder);

    [[nodiscard]] const QUrl &url() const { return m_url; }
    [[nodiscard]] QString text() const { return m_url.toString(QUrl::FullyEncoded); }
    [[nodiscard]] QString role() const { return m_url.userName(); }
    [[nodiscard]] QString database() const { return m_url.path().mid(1); }
    [[nodiscard]] QString keychainEntry() const;
    //! libpq's TLS keywords, separated by semicolons. Only loopback may go without a verified certificate.
    [[nodiscard]] QString tlsOptions() const;

    bool operator==(const TeamAddress &) const = default;

private:
    QUrl m_url;
};

} // namespace dlo
