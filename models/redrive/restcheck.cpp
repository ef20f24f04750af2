// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/restcheck.h"

#include "base/core/job.h"
#include "brokers/brokerregistry.h"
#include "brokers/findingtypes.h"

namespace dlo {

namespace {

//! The run itself keeps its order, limits its resends and guards each removal. A check of only the rest would take the
//! messages that the run has dealt with for strangers.
Overrides withoutOwnGuards(Overrides overrides, bool checksOrder)
{
    overrides.add(Overrides::ofSideEffects(u"force").value_or(Overrides()));
    overrides.add({.allowed = {QLatin1StringView(finding::redriveLoop.code)}});
    // Two waiting runs would leave their messages to each other.
    overrides.add({.allowed = {QLatin1StringView(finding::colleagueWaiting.code)}});
    for (const FindingType *type : findingTypes()) {
        if (type->needsList && !checksOrder)
            overrides.add({.allowed = {QLatin1StringView(type->code)}});
    }
    return overrides;
}

//! They are from no list, which may be older than the run's failed copies, so the check reads the DLQ. For a worker.
PlannedLetters asResumed(const PlannedLetters &all, const Finding::Rows &rows, const Finding::Rows &sent)
{
    QSet<LetterKey> keys = all.sentEarlier();
    for (const quint32 row : sent)
        keys.insert(all.key(row));
    std::vector<DeadLetter> letters;
    letters.reserve(rows.size());
    for (const quint32 row : rows)
        letters.push_back(all[row]);
    return PlannedLetters::resumed(std::move(letters), std::move(keys));
}

} // namespace

RestCheck::RestCheck(MakeCheck make)
    : m_make(std::move(make))
{ }

void RestCheck::exclude(quint32 row, const QString &code)
{
    m_excluded.insert(row, code);
    m_checksOrder = true;
}

QCoro::Task<QPointer<PlanCheck>> RestCheck::check(RedrivePlan plan, Finding::Rows rows, Finding::Rows sent,
                                                  QPointer<QObject> parent)
{
    if (m_checksOrder) {
        plan.letters = co_await onWorker([&] { return asResumed(plan.letters, rows, sent); });
    } else {
        plan.letters = plan.letters.only(rows);
    }
    if (!parent)
        co_return nullptr;
    plan.overrides = withoutOwnGuards(plan.overrides, m_checksOrder);
    const QPointer<PlanCheck> made = m_make(std::move(plan), parent);
    made->setMode(Preflight::Mode::Preview);
    co_await made->runToEnd();
    if (made)
        made->deleteLater();
    co_return QPointer(made);
}

QCoro::Task<QPointer<PlanCheck>> RestCheck::run(const RedrivePlan &plan, const RunTally &tally, QObject *parent)
{
    Finding::Rows rows;
    Finding::Rows sent;
    for (quint32 row = 0; row < plan.letters.size(); ++row) {
        const RowState state = tally.row(row).state;
        if (state == RowState::NotStarted && !m_excluded.contains(row))
            rows.push_back(row);
        else if (state != RowState::NotStarted && state != RowState::Skipped)
            sent.push_back(row);
    }
    m_isDue = !rows.empty();
    if (rows.empty())
        co_return nullptr;
    const auto whole = std::make_unique<const RedrivePlan>(plan); // the caller's may not outlive the first check
    const QPointer<QObject> owner(parent);
    QPointer<PlanCheck> ended = co_await check(*whole, rows, sent, owner);
    const auto hasFinished = [&ended] { return ended && ended->state() == PlanCheck::State::Finished; };
    if (hasFinished() && !ended->leftOut().empty() && !std::exchange(m_checksOrder, true))
        ended = co_await check(*whole, rows, sent, owner);
    if (hasFinished()) {
        m_isDue = false;
        m_harms.clear();
        for (const Finding &harm : ended->leftOut()) {
            for (const quint32 row : harm.rows())
                m_harms.insert(rows[row], harm.code());
        }
    }
    co_return QPointer(ended);
}

} // namespace dlo
