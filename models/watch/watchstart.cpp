// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/watchstart.h"

#include "alerts/alertrulestore.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "session/workspace.h"

#include <QPointer>

#include <algorithm>

namespace dlo {

WatchStart::WatchStart(Workspace &workspace, const AlertRuleStore &rules, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_rules(rules)
{
    connect(&m_retry, &QTimer::timeout, this, &WatchStart::retry);
}

std::vector<ConnectionProfile> WatchStart::wanted() const
{
    std::vector<ConnectionProfile> wanted;
    for (const auto &profile : m_workspace.profiles().profiles()) {
        const bool named = std::ranges::any_of(m_rules.rules(), [&](const AlertRule &rule) {
            return rule.enabled && (rule.connection.isEmpty() || rule.connection == profile.id);
        });
        if (named && !profile.temporary)
            wanted.push_back(profile);
    }
    return wanted;
}

//! Not with a credential that was refused: that may lock an account.
void WatchStart::retry()
{
    for (const auto &profile : wanted()) {
        auto *session = m_workspace.session(profile.id);
        if (session && session->state() == Session::State::Failed && session->error()
            && session->error()->kind != ErrorKind::Auth)
            session->refresh();
    }
}

void WatchStart::begin(std::chrono::milliseconds retryPace)
{
    m_retry.start(retryPace);
    QCoro::connect(openAll(), this, [] { });
}

QCoro::Task<void> WatchStart::openAll()
{
    const QPointer self(this);
    for (const auto &profile : wanted()) {
        if (m_workspace.session(profile.id))
            continue;
        Credential credential{.kind = profile.credentialKind, .user = profile.user};
        if (needsSecret(profile.credentialKind)) {
            auto secret = co_await m_workspace.secrets().read(profile.id);
            if (!self)
                co_return;
            if (!secret)
                continue; // nobody is there to be asked: notWatched() says so
            credential.secret = std::move(*secret);
        }
        if (m_workspace.profiles().find(profile.id) && !m_workspace.session(profile.id))
            m_workspace.open(profile.id, credential, false);
    }
    Q_EMIT opened();
}

QStringList WatchStart::notWatched() const
{
    QStringList names;
    for (const auto &profile : wanted()) {
        const auto *session = m_workspace.session(profile.id);
        if (!session || session->state() != Session::State::Ready || session->isUnreachable())
            names.append(profile.name);
    }
    return names;
}

} // namespace dlo
