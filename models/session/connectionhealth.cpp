// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/connectionhealth.h"

#include "session/session.h"

#include <utility>

namespace dlo {

ConnectionHealth::ConnectionHealth(Session &session)
    : m_session(session)
{
    connect(&session.depth(), &DepthSampler::sampled, this, &ConnectionHealth::onSampled);
    connect(&session.catalogue(), &QueueCatalogue::responded, this, &ConnectionHealth::onCatalogue);
    // Queued, because the answer to the question may replace the broker whose call has failed.
    connect(
        session.scheduler().get(), &RequestScheduler::rejectionChanged, this,
        [this] {
            const auto rejection = m_session.scheduler()->rejection();
            if (!rejection || !m_session.isReady())
                return;
            const QPointer self(this);
            noteError(*rejection);
            if (self)
                Q_EMIT changed();
        },
        Qt::QueuedConnection);
    connect(&session.loader(), &LetterLoader::changed, this, [this, &loader = session.loader()] {
        if (loader.state() == LetterLoader::State::Failed)
            noteError(loader.error());
        else if (loader.state() == LetterLoader::State::Complete)
            noteSuccess();
    });
}

void ConnectionHealth::reset()
{
    m_unreachable = false;
    m_reachChangedAt = 0;
    m_credentialAsked = false;
}

void ConnectionHealth::onCatalogue(const std::optional<Error> &failure)
{
    const QPointer self(this);
    if (m_session.scheduler()->rejection())
        return; // its error stays until the login is tried again
    m_errorOfCall = false;
    if (std::exchange(m_error, m_session.catalogue().error()) || m_error)
        Q_EMIT changed();
    if (self && failure)
        noteError(*failure);
}

//! Asks once for each time the connection was opened: several calls under way all come back with the same 401.
void ConnectionHealth::noteError(const Error &error)
{
    m_session.scheduler()->noteError(error);
    if (error.kind != ErrorKind::Auth || (m_credentialAsked && !m_session.scheduler()->rejection()))
        return;
    m_error = error;
    m_errorOfCall = true;
    if (!std::exchange(m_credentialAsked, true))
        Q_EMIT credentialNeeded();
}

void ConnectionHealth::noteSuccess()
{
    if (!m_session.isReady() || m_session.scheduler()->rejection() || !std::exchange(m_errorOfCall, false))
        return;
    m_error = m_session.catalogue().error();
    Q_EMIT changed();
}

//! The depth is asked for all the time, so it is the first to know.
void ConnectionHealth::onSampled()
{
    const auto &error = m_session.depth().error();
    if (error)
        noteError(*error);
    else
        noteSuccess();
    const bool unreachable = error && (isLinkError(*error) || error->kind == ErrorKind::Tls || isIdentityError(*error));
    if (error && isIdentityError(*error) && !(m_error && isIdentityError(*m_error))) {
        m_error = error;
        m_errorOfCall = true;
        m_unreachable = false; // so that the new reason is announced
    }
    if (std::exchange(m_unreachable, unreachable) == unreachable)
        return;
    m_reachChangedAt = m_session.depth().now();
    const QPointer self(this);
    Q_EMIT changed();
    if (!self || error || !m_session.isReady())
        return;
    // Back online: repeat what failed meanwhile, so that its error goes. A list with side effects is left to the user.
    m_session.catalogue().retryFailed();
    LetterLoader &loader = m_session.loader();
    if (loader.state() != LetterLoader::State::Failed || m_session.info().capabilities.reading != ReadEffect::None)
        return;
    if (loader.canResume())
        loader.resume();
    else
        loader.refresh();
}

} // namespace dlo
