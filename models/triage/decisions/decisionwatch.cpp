// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/decisionwatch.h"

#include "monitoring/dlq/dlqindex.h"
#include "journal/journal.h"
#include "triage/history/redrivesummary.h"
#include "triage/notes/decisionstore.h"
#include "session/session.h"
#include "triage/decisions/coverage.h"
#include "triage/decisions/signaturemigration.h"
#include "triage/decisions/waitingmessages.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"

#include <set>
#include <ranges>

namespace dlo {

namespace {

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

} // namespace

QCoro::Task<QSet<quint32>> readFailedCopies(Journal *journal, QString broker)
{
    auto reading = callJournal(journal, [broker](JournalFile &file) {
        auto rows = file.query(
            QStringLiteral("SELECT died_as FROM entries INDEXED BY died_as WHERE broker=? AND died_at IS NOT NULL"),
            {broker});
        QSet<quint32> hashes;
        while (rows.next())
            hashes += LetterBlock::hashOf(readLetterKey(rows.value(0).toString()).value_or(LetterKey()));
        return rows.result(std::move(hashes));
    });
    co_return (co_await reading).value_or(QSet<quint32>());
}

DecisionWatch::DecisionWatch(Session &session, DecisionStore &notes)
    : m_session(session)
    , m_store(notes)
{
    m_readSoon.setSingleShot(true);
    m_readSoon.setInterval(std::chrono::milliseconds(250));
    connect(&m_readSoon, &QTimer::timeout, this, [this] { read(); });
    const auto readSoon = [this] {
        if (!m_readSoon.isActive())
            m_readSoon.start();
    };
    connect(&session.journal(), &Journal::changed, this, readSoon);
    connect(&notes, &DecisionStore::changed, this, &DecisionWatch::takeNotes);
    connect(&session, &Session::stateChanged, this, &DecisionWatch::takeNotes);
    connect(&session, &Session::brokerChanged, this, &DecisionWatch::takeNotes);
    connect(&session.index(), &DlqIndex::changed, this, readSoon); // a command may have decided or verified something
    connect(&session.index(), &DlqIndex::changed, this, &DecisionWatch::retestIfNeeded, Qt::QueuedConnection);
    const auto migrate = [this](const QString &queue) {
        const auto history = m_session.index().history({queue, {}});
        if (history && m_session.index().state(queue) == DlqIndex::State::Current)
            migrateSignatures(m_store, m_session.decisionScope(), queue, *history);
    };
    connect(&session.index(), &DlqIndex::changed, this, migrate, Qt::QueuedConnection);
    session.index().setKindTests([self = QPointer(this)] {
        return self ? testsOf(self->m_decisions, RepublishRules::of(self->m_session.client())) : KindTests();
    });
    session.runs().setWaits(
        [&session, &notes] { return waitsIn(notes, session.decisionScope(), RepublishRules::of(session.client())); });
    takeNotes();
}

void DecisionWatch::takeNotes()
{
    const DecisionScope scope = m_session.decisionScope();
    m_notes = m_store.causeNotes(scope);
    m_leftBehind = m_store.leftBehind(scope);
    if (const auto decisions = m_store.decisions(scope); std::exchange(m_decisions, decisions) != decisions) {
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
        const auto shares = sharesOf(cause.kinds, {.decisions = m_decisions.value(queue), .cause = cause.text});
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
    m_store.sync();
    const DecisionsByQueue decisions = m_decisions;
    if (!self || decisions.isEmpty())
        co_return;
    auto reading = readFailedCopies(&m_session.journal(), m_session.broker());
    auto verdicts = co_await readVerdicts(&m_session.journal(), decisions);
    auto failedCopies = co_await reading;
    if (!self || decisions != m_decisions)
        co_return;
    const auto isSame = [](const auto &one, const auto &other) {
        return one.first == other.first && one.second.reason == other.second.reason
            && one.second.failedByRoute == other.second.failedByRoute;
    };
    if (std::ranges::equal(verdicts, m_verdicts, isSame) && failedCopies == m_failedCopies)
        co_return;
    m_verdicts = std::move(verdicts);
    m_failedCopies = std::move(failedCopies);
    Q_EMIT changed();
}

} // namespace dlo
