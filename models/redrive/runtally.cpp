// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/runtally.h"

#include "journal/outcometable.h"
#include "brokers/messageidentity.h"

#include <algorithm>
#include <utility>

namespace dlo {

namespace {
constexpr RedriveClock::Time rateStep = std::chrono::milliseconds(250);
constexpr RedriveClock::Time rateStretch = std::chrono::seconds(5);
} // namespace

bool isFailure(RowState state)
{
    return state == RowState::Refused || state == RowState::Failed || state == RowState::Unknown
        || state == RowState::SentNotRemoved;
}

RunTally::RunTally(std::size_t letters)
    : m_rows(letters)
    , m_isChanged(letters)
{
    m_counts.add(qsizetype(letters));
}

void RunTally::put(std::size_t row, RowState state, const LetterRefusal &why)
{
    RedriveRow &entry = m_rows[row];
    m_counts.move(entry.state, state);
    entry.state = state;
    entry.code = why.code;
    entry.detail = why.detail;
    if (!m_isChanged[row]) {
        m_isChanged[row] = true;
        m_changed.append(qsizetype(row));
    }
}

void RunTally::noteSideEffects(quint32 row, const Verdict &verdict)
{
    if (verdict.code == VerdictCode::RemovalDeferred)
        noteDeferred(row, verdict.letter);
    if (verdict.removed)
        noteRemoved(verdict.letter, verdict.alsoRemoved);
    m_counts.possibleDuplicates += verdict.code == VerdictCode::GoneMeanwhile ? 1 : 0;
}

void RunTally::noteDeferred(quint32 row, const LetterKey &letter)
{
    m_deferred[addressOf(letter).value_or(letter)].append(row);
}

void RunTally::noteRemoved(const LetterKey &letter, const QStringList &otherGroups)
{
    m_counts.alsoRemoved += otherGroups.size();
    for (const QString &group : otherGroups)
        ++m_alsoRemoved[group];
    if (!hasDeferred())
        return;
    for (const quint32 row : m_deferred.take(addressOf(letter).value_or(letter))) {
        if (auto &verdict = m_rows[row].verdict) {
            auto done = std::make_shared<Verdict>(*verdict);
            done->outcome = Outcome::Done;
            verdict = std::move(done);
        }
        put(row, RowState::Done, {VerdictCode::RemovalDeferred});
    }
}

void RunTally::noteResolved(quint32 row, const JournalEntry &entry)
{
    const auto verdict = std::make_shared<Verdict>(*m_rows[row].verdict);
    verdict->outcome = statesOf(entry.step).outcome;
    const VerdictCode code = verdict->code = verdictCodeOf(entry.note);
    verdict->newMessageId = entry.newMessageId;
    verdict->letterGone = entry.step == Step::Done && entry.removesOriginal && code != VerdictCode::SettledByHand;
    verdict->removed = verdict->letterGone && code != VerdictCode::WasGone && code != VerdictCode::GoneMeanwhile;
    verdict->error.reset();
    m_rows[row].verdict = verdict;
    noteSideEffects(row, *verdict);
    put(row, statesOf(entry.step).row, {code});
}

QList<qsizetype> RunTally::takeChanges()
{
    for (const qsizetype row : std::as_const(m_changed))
        m_isChanged[std::size_t(row)] = false;
    return std::exchange(m_changed, {});
}

void RunTally::noteEnded(Time now)
{
    const Time step = now - now % rateStep;
    if (m_ends.empty() || m_ends.back().first != step)
        m_ends.emplace_back(step, 0);
    ++m_ends.back().second;
    while (m_ends.front().first <= now - rateStretch)
        m_ends.pop_front();
}

double RunTally::rate(Time now) const
{
    qsizetype ended = 0;
    for (const auto &[at, letters] : m_ends)
        ended += at > now - rateStretch ? letters : 0;
    const auto stretch = std::clamp<Time>(now - m_runningSince, rateStep, rateStretch);
    return double(ended) * 1e6 / double(stretch.count());
}

} // namespace dlo
