// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "decisions/decisionwatch.h"

#include "diagnosis/cause/causekey.h"
#include "dlq/dlqindex.h"
#include "journal/journal.h"
#include "letters/groups/groupby.h"
#include "repeats/redrivesummary.h"
#include "session/groupnotes.h"
#include "session/session.h"
#include "decisions/coverage.h"

#include <set>
#include <ranges>

namespace dlo {

QCoro::Task<RunVerdicts> readVerdicts(QPointer<Journal> journal, DecisionsByQueue decisions)
{
    std::set<RedriveId> runs;
    for (const Decision &decision : std::as_const(decisions) | std::views::join | std::views::join) {
        for (const qint64 run : decision.runs)
            runs.insert({.run = run});
    }
    RunVerdicts verdicts;
    if (!journal || runs.empty())
        co_return verdicts;
    const auto found = co_await redrivesummary::verdicts(journal, std::vector(runs.begin(), runs.end()));
    for (const auto &[id, verdict] : found)
        verdicts.emplace(id.run, verdict);
    co_return verdicts;
}

std::vector<SavedFix> fixesOf(const DecisionsByQueue &decisions)
{
    std::vector<SavedFix> fixes;
    for (const auto &[queue, causes] : decisions.asKeyValueRange()) {
        for (const Decision &decision : causes | std::views::join) {
            if (decision.kind == Decision::Kind::Fix)
                fixes.push_back({decision.label, queue, CauseKey::versioned(decision.cause), decision.head().change});
        }
    }
    return fixes;
}

DecisionWatch::DecisionWatch(Session &session, GroupNotes &notes)
    : m_session(session)
    , m_store(notes)
{
    m_readSoon.setSingleShot(true);
    m_readSoon.setInterval(std::chrono::milliseconds(250));
    connect(&m_readSoon, &QTimer::timeout, this, [this] { read(); });
    const auto readSoon = [this] {
        if (!m_readSoon.isActive() && !m_decisions.isEmpty())
            m_readSoon.start();
    };
    connect(&session.journal(), &Journal::changed, this, readSoon);
    connect(&notes, &GroupNotes::changed, this, &DecisionWatch::takeNotes);
    connect(&session, &Session::stateChanged, this, &DecisionWatch::takeNotes);
    connect(&session, &Session::brokerChanged, this, &DecisionWatch::takeNotes);
    connect(&session.index(), &DlqIndex::changed, this, readSoon); // a command may have verified a run
    connect(&session.index(), &DlqIndex::changed, this, &DecisionWatch::retestIfNeeded, Qt::QueuedConnection);
    connect(&session.index(), &DlqIndex::changed, &notes, &GroupNotes::reloadIfModified); // by a command
    session.index().setKindTests([self = QPointer(this)] {
        return self ? testsOf(self->m_decisions, RepublishRules::of(self->m_session.client())) : KindTests();
    });
    takeNotes();
}

void DecisionWatch::takeNotes()
{
    m_store.adopt(m_session);
    m_notes = m_store.notes(m_session.profile().id, GroupBy().id());
    if (const auto decisions = m_store.decisions(m_session); std::exchange(m_decisions, decisions) != decisions) {
        m_retested.clear();
        for (const QString &queue : decisions.keys())
            retestIfNeeded(queue);
        read();
    }
    Q_EMIT changed();
}

void DecisionWatch::retestIfNeeded(const QString &queue)
{
    const auto history = m_session.index().history({queue, {}});
    if (!history || m_retested.contains(queue) || !m_decisions.contains(queue))
        return;
    for (const CauseHistory &cause : history->causes) {
        const auto shares
            = sharesOf(cause.kinds, {.decisions = m_decisions.value(queue).value(CauseKey::untyped(cause.text))});
        if (std::ranges::contains(shares, CauseShare::Reason::NotChecked, &CauseShare::reason)) {
            m_retested += queue;
            return m_session.index().retest(queue);
        }
    }
}

QCoro::Task<> DecisionWatch::read()
{
    if (m_session.isBusy()) // a run needs the journal
        co_return m_readSoon.start();
    const QPointer self(this);
    const DecisionsByQueue decisions = m_decisions;
    auto verdicts = co_await readVerdicts(&m_session.journal(), decisions);
    if (!self || decisions != m_decisions)
        co_return;
    const auto isSame = [](const auto &one, const auto &other) {
        return one.first == other.first && one.second.reason == other.second.reason
            && one.second.failedByRoute == other.second.failedByRoute;
    };
    if (std::ranges::equal(verdicts, m_verdicts, isSame))
        co_return;
    m_verdicts = std::move(verdicts);
    Q_EMIT changed();
}

} // namespace dlo
