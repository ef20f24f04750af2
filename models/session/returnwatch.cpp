// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/returnwatch.h"

#include "redrive/recoverypass.h"
#include "redrive/returnedoriginals.h"
#include "session/session.h"

namespace dlo {

ReturnWatch::ReturnWatch(Session &session)
    : QObject(&session)
    , m_session(session)
{
    connect(&session, &Session::stateChanged, this, &ReturnWatch::followLink);
    connect(&session.loader(), &LetterLoader::changed, this, &ReturnWatch::followList);
}

void ReturnWatch::followLink()
{
    const bool isReachable = m_session.isReady() && !m_session.isUnreachable();
    if (!std::exchange(m_wasReachable, isReachable) && isReachable && m_session.hasReadConsent())
        search(std::nullopt);
}

void ReturnWatch::followList()
{
    const LetterLoader &list = m_session.loader();
    const bool isListed = list.state() == LetterLoader::State::Complete;
    if (const auto &queue = list.query().queue; !std::exchange(m_wasListed, isListed) && isListed && queue)
        search(QSet{*queue});
}

QCoro::Task<> ReturnWatch::search(std::optional<QSet<QString>> queues)
{
    if (!m_session.isReady() || m_session.isBusy() || m_session.scheduler()->rejection()
        || std::exchange(m_isSearching, true))
        co_return;
    const QPointer self(this);
    const ReturnedOriginals::Scope scope{.queues = std::move(queues), .includesBrokenRuns = false};
    co_await ReturnedOriginals::find(&m_session.redriver(), &m_session.journal(), scope,
                                     std::make_shared<RecoveryPass>());
    if (self)
        m_isSearching = false;
}

} // namespace dlo
