// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/heldfixes.h"

#include "journal/journalworker.h"
#include "redrive/plan/appliedfixes.h"
#include "redrive/plan/repairhistory.h"
#include "session/session.h"

namespace dlo {

QCoro::Task<std::vector<SavedFix>> readHeldFixes(Journal *journal, QString broker)
{
    co_return (co_await callJournal(journal, repairhistory::heldFixes, broker)).value_or(std::vector<SavedFix>());
}

HeldFixes::HeldFixes(Session &session)
    : m_session(session)
{
    m_readSoon.setSingleShot(true);
    m_readSoon.setInterval(std::chrono::milliseconds(200));
    connect(&m_readSoon, &QTimer::timeout, this, [this] { read(); });
    const auto readSoon = [this] {
        if (!m_readSoon.isActive())
            m_readSoon.start();
    };
    connect(&session, &Session::stateChanged, this, [this] { read(); });
    connect(&session.journal(), &Journal::changed, this, readSoon);
    connect(&session.loader(), &LetterLoader::changed, this, readSoon); // a command may have verified a run
}

void HeldFixes::noteSent(const SavedFix &fix, const LetterKey &letter)
{
    appliedfixes::recordSingle(&m_session.journal(), m_session.broker(), letter, fix.cause, fix.change);
}

QCoro::Task<> HeldFixes::read()
{
    if (m_session.isBusy()) // a run needs the journal
        m_readSoon.start();
    if (!m_session.isReady() || m_session.isBusy())
        co_return;
    const QPointer<HeldFixes> self(this);
    auto fixes = co_await readHeldFixes(&m_session.journal(), m_session.broker());
    if (!self)
        co_return;
    if (fixes != m_fixes) {
        m_fixes = std::move(fixes);
        Q_EMIT changed();
    }
    const auto revision = co_await callJournal(&m_session.journal(), repairhistory::holdRevision);
    if (self && revision && std::exchange(m_holdRevision, *revision) != *revision)
        Q_EMIT copiesHeld();
}

} // namespace dlo
