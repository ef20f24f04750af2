// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/autorefresh.h"

#include "session/session.h"

namespace dlo {

AutoRefresh::AutoRefresh(Session &session)
    : m_session(session)
    , m_job(
          [this] {
              m_job.start(m_session.depth().interval());
              QCoro::connect(look(), this, [] { });
          },
          session.scheduler())
{
    connect(&session.loader(), &LetterLoader::changed, this, &AutoRefresh::timeReading);
}

bool AutoRefresh::isPossible() const
{
    return m_session.info().capabilities.reading != ReadEffect::Received;
}

void AutoRefresh::setOn(bool on)
{
    if (on)
        m_job.start({});
    else
        m_job.stop();
}

void AutoRefresh::timeReading()
{
    // Reloading takes at most a tenth of the time.
    constexpr int restsPerReading = 9;
    const bool reads = m_session.loader().state() == LetterLoader::State::Loading;
    if (reads && !m_reading.isValid()) {
        m_reading.start();
    } else if (!reads && m_reading.isValid()) {
        m_rest.setRemainingTime(m_reading.elapsed() * restsPerReading);
        m_reading.invalidate();
    }
    if (const auto asked = m_session.loader().error().retryAfter)
        m_rest = std::max(m_rest, QDeadlineTimer(*asked));
}

QCoro::Task<void> AutoRefresh::look()
{
    LetterLoader &loader = m_session.loader();
    const bool failed = loader.state() == LetterLoader::State::Failed && loader.error().kind != ErrorKind::Auth;
    const bool isFree = m_session.state() == Session::State::Ready && !m_session.isBusy() && !m_catchingUp;
    if (!isPossible() || !isFree || (!failed && loader.state() != LetterLoader::State::Complete))
        co_return;
    const bool hasHead = m_session.info().capabilities.newestFirst;
    const auto depth = m_session.counts().ofList();
    const qint64 listed = m_session.letters().total() + loader.unreadable();
    // A reopened letter returns to its old place, not to the head.
    const bool needsAll = !depth || *depth < listed || (*depth > listed && m_session.info().capabilities.readsRanges);
    // Separate DLQs are checked for repeat failures only by a complete read.
    const bool needsCheck = m_session.info().capabilities.deadLetterQueues && m_session.listUpdater().predatesAction();
    if ((failed || !hasHead || needsAll || needsCheck) && m_rest.hasExpired()) {
        loader.refresh();
    } else if (hasHead) {
        const QPointer self(this);
        m_catchingUp = true;
        const qint64 missing = depth ? std::max<qint64>(*depth - listed, 1) : 0;
        co_await loader.catchUp(missing);
        if (self)
            m_catchingUp = false;
    }
}

} // namespace dlo
