// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/watchstart.h"

#include "monitoring/alerts/alertrulestore.h"
#include "brokers/signin/signinoptions.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

constexpr std::chrono::seconds retryTick{30};
constexpr int ambientRetryTicks = 4; //!< a retry may start a credential process
constexpr int keychainRetryTicks = 20; //!< a retry may show an unlock prompt

} // namespace

WatchStart::WatchStart(Workspace &workspace, const AlertRuleStore &rules, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_rules(rules)
{
    connect(&m_retry, &QTimer::timeout, this, [this] { retry(); });
    connect(&workspace, &Workspace::sessionOpened, this,
            [this](const Session *session) { m_unopened.remove(session->profile().id); });
    connect(&workspace, &Workspace::sessionClosing, this,
            [this](const Session *session) { m_attempts.remove(session->profile().id); });
    m_retry.start(retryTick);
}

std::vector<ConnectionProfile> WatchStart::wanted() const
{
    std::vector<ConnectionProfile> wanted;
    for (const auto &profile : m_workspace.profiles().profiles()) {
        const bool named = std::ranges::any_of(
            m_rules.rules(), [&](const AlertRule &rule) { return alertrules::monitors(rule, profile.id); });
        if (named && !profile.temporary)
            wanted.push_back(profile);
    }
    return wanted;
}

std::optional<Error> WatchStart::failureOf(Session &session)
{
    if (session.state() != Session::State::Ready)
        return session.error();
    if (const auto &rejection = session.scheduler()->rejection())
        return rejection;
    const auto &error = session.depth().error();
    return error && error->kind != ErrorKind::Cancelled && error->kind != ErrorKind::RouteMissing ? error
                                                                                                  : std::nullopt;
}

QCoro::Task<void> WatchStart::retry()
{
    if (std::exchange(m_isRetrying, true))
        co_return; // the keychain's prompt is still open
    const QPointer self(this);
    for (const auto &profile : wanted()) {
        co_await retryOne(profile);
        if (!self)
            co_return;
    }
    m_isRetrying = false;
}

QCoro::Task<void> WatchStart::retryOne(ConnectionProfile profile)
{
    Session *session = m_workspace.session(profile.id);
    if (!session) {
        if (m_unopened.contains(profile.id) && m_attempts[profile.id].backOff.isDue(keychainRetryTicks))
            co_await open(profile);
        co_return;
    }
    if (session->state() == Session::State::Connecting)
        co_return;
    const auto failure = failureOf(*session);
    if (!failure) {
        m_attempts.remove(profile.id);
        co_return;
    }
    const bool isAuth = failure->kind == ErrorKind::Auth;
    const bool hasSecret = signin::needsStoredSecret(profile.credentialKind, profile.options);
    if (isAuth && !m_attempts[profile.id].backOff.isDue(hasSecret ? keychainRetryTicks : ambientRetryTicks))
        co_return;
    if (isAuth && hasSecret)
        co_return co_await open(profile);

    if (session->state() == Session::State::Failed
        && !session->scheduler()->rejection()) // a ready one retries with each poll
        session->refresh();
}

//! Unless the keychain's secret has been tried already.
QCoro::Task<void> WatchStart::open(ConnectionProfile profile)
{
    const QPointer self(this);
    const QPointer<Session> before(m_workspace.session(profile.id));
    const bool wasOpen = !before.isNull();
    Credential credential{.kind = profile.credentialKind, .user = profile.user};
    if (signin::needsStoredSecret(profile.credentialKind, profile.options)) {
        const auto secret = co_await m_workspace.secrets().read(profile.id);
        if (!self)
            co_return;
        // The user may have connected, disconnected or edited the connection meanwhile.
        const auto *current = m_workspace.profiles().find(profile.id);
        if (!current || *current != profile || m_workspace.session(profile.id) != before
            || (wasOpen && (!before || !failureOf(*before))))
            co_return;
        if (!secret && !wasOpen)
            m_unopened.insert(profile.id, secret.error());
        if (!secret || std::exchange(m_attempts[profile.id].tried, *secret).reveal() == secret->reveal())
            co_return;
        credential.secret = *secret;
    }
    m_workspace.open(profile.id, credential, false);
}

QCoro::Task<void> WatchStart::begin()
{
    const QPointer self(this);
    m_isOpening = true;
    for (const auto &profile : wanted()) {
        if (!m_workspace.session(profile.id))
            co_await open(profile);
        if (!self)
            co_return;
    }
    m_isOpening = false;
    Q_EMIT opened();
}

WatchStart::Unwatched WatchStart::unwatched() const
{
    Unwatched found{.connections = wanted()};
    std::erase_if(found.connections, [this](const ConnectionProfile &profile) {
        Session *session = m_workspace.session(profile.id);
        if (!session)
            return m_isOpening;
        return session->state() != Session::State::Closed && !failureOf(*session);
    });
    found.rules = std::ranges::count_if(m_rules.rules(), [&found](const AlertRule &rule) {
        return std::ranges::any_of(found.connections,
                                   [&rule](const auto &each) { return alertrules::monitors(rule, each.id); });
    });
    return found;
}

QStringList WatchStart::notWatched() const
{
    QStringList names;
    for (const auto &profile : wanted()) {
        auto *session = m_workspace.session(profile.id);
        if (!session || session->state() != Session::State::Ready || failureOf(*session))
            names.append(profile.name);
    }
    return names;
}

} // namespace dlo
