// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/tlssessions.h"

#include "base/core/accessmanager.h"

namespace dlo {

namespace {

//! Counted from the full handshake. Newer tickets do not extend it, so the certificate is verified again.
constexpr std::chrono::minutes tlsSessionLifetime{10};

} // namespace

void TlsSessions::offer(const QUrl &url, QSslConfiguration &tls)
{
    const QUrl origin = originOf(url);
    if (m_entries.value(origin).expiry.hasExpired())
        m_entries.remove(origin);
    tls.setSslOption(QSsl::SslOptionDisableSessionPersistence, false);
    tls.setSessionTicket(m_entries.value(origin).session);
}

void TlsSessions::keep(const QUrl &url, const QByteArray &session)
{
    if (session.isEmpty())
        return;
    const QUrl origin = originOf(url);
    if (const auto entry = m_entries.find(origin); entry == m_entries.end())
        m_entries.insert(origin, {session, QDeadlineTimer(tlsSessionLifetime)});
    else if (!entry->session.isEmpty())
        entry->session = session;
}

void TlsSessions::suspend(const QUrl &url)
{
    if (const auto entry = m_entries.find(originOf(url)); entry != m_entries.end())
        entry->session.clear();
}

} // namespace dlo
