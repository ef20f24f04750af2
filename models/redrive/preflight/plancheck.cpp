// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/plancheck.h"

#include "brokers/findingtypes.h"

#include <algorithm>
#include <numeric>

namespace dlo {

bool leavesOut(const Finding &finding, const Overrides &overrides, const QueueAnswers &answers)
{
    if (overrides.skipped.contains(finding.code()))
        return finding.isHarm() || (finding.hasRemedy() && !finding.rows().empty());
    return finding.isHarm() && !overrides.allows(finding.code()) && !answers.cover(finding);
}

PlanCheck::PlanCheck(RedrivePlan plan, QueueAnswers answers, MakePreflight make, QObject *parent)
    : QObject(parent)
    , m_answers(std::move(answers))
    , m_make(std::move(make))
    , m_whole(m_make(std::move(plan), this))
    , m_latest(m_whole)
    , m_letters(m_whole->plan().letters)
{ }

void PlanCheck::start()
{
    if (m_state != State::Ready)
        return;
    m_state = State::Running;
    const QPointer<PlanCheck> self(this);
    Q_EMIT stateChanged();
    if (self && m_state == State::Running)
        beginPass(m_whole);
}

void PlanCheck::cancel()
{
    if (m_state != State::Ready && m_state != State::Running)
        return;
    m_latest->disconnect(this);
    m_latest->cancel();
    end(State::Stopped);
}

bool PlanCheck::isLeftOut(const Finding &finding) const
{
    return std::ranges::contains(m_leftOut, finding);
}

void PlanCheck::beginPass(Preflight *pass)
{
    m_latest = pass;
    pass->setMode(m_mode);
    pass->setReadings(m_readings);
    connect(pass, &Preflight::stateChanged, this, &PlanCheck::onPassState);
    pass->start();
}

void PlanCheck::onPassState()
{
    const State state = m_latest->state();
    if (state == State::Running)
        return;
    if (state == State::Stopped || !leaveOut())
        return end(state);
    if (m_latest != m_whole)
        m_latest->deleteLater();
    m_readings = m_readings->narrowedTo(m_rows);
    RedrivePlan rest = plan();
    rest.letters = m_letters.withSentEarlier(m_repeats);
    beginPass(m_make(std::move(rest), this));
}

Finding::Rows PlanCheck::inWholePlan(const Finding::Rows &rows) const
{
    Finding::Rows mapped = rows;
    if (m_latest != m_whole)
        std::ranges::transform(rows, mapped.begin(), [this](quint32 row) { return m_rows[row]; });
    return mapped;
}

bool PlanCheck::leaveOut()
{
    Finding::Rows current = m_rows;
    if (m_latest == m_whole) {
        current.resize(m_letters.size());
        std::iota(current.begin(), current.end(), 0);
    }
    Finding::Rows rest = current;
    for (const Finding &found : m_latest->report().findings) {
        if (current.empty() || !leavesOut(found, plan().overrides, m_answers))
            continue;
        const Finding harm = found.withRows(found.rows().empty() ? current : inWholePlan(found.rows()));
        Finding::Rows others;
        std::ranges::set_difference(rest, harm.rows(), std::back_inserter(others));
        rest = std::move(others);
        if (&harm.type() == &finding::originalAndCopy) {
            for (const quint32 row : harm.rows())
                m_repeats += plan().letters.key(row);
        }
        if (std::ranges::none_of(m_leftOut, [&harm](Finding &earlier) { return earlier.absorb(harm); }))
            m_leftOut.push_back(harm);
    }
    if (rest.size() == current.size())
        return false;
    m_rows = std::move(rest);
    m_letters = plan().letters.only(m_rows);
    return true;
}

void PlanCheck::end(State state)
{
    m_report = m_latest->report();
    m_report.findings = {};
    for (const Finding &finding : m_leftOut)
        m_report.findings.add(finding);
    const Preflight *pass = m_letters.empty() ? m_whole : m_latest;
    for (const Finding &found : pass->report().findings) {
        const bool isAnswered = m_answers.cover(found);
        if (!leavesOut(found, plan().overrides, m_answers)) {
            Finding finding = found.withRows(pass == m_whole ? found.rows() : inWholePlan(found.rows()));
            m_report.findings.add(isAnswered ? std::move(finding).harmsIf(false) : std::move(finding));
        }
    }
    m_state = state;
    Q_EMIT stateChanged();
}

} // namespace dlo
