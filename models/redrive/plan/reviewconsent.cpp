// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/reviewconsent.h"

#include "redrive/preflight/plancheck.h"

#include <algorithm>

namespace dlo {

namespace {

// The refusal that can be allowed is shown like a harm.
constexpr FindingType sentBeforeRefusal{
    .code = Overrides::sentBefore.data(),
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_N_NOOP("Finding", "%Ln message(s) were or may have been sent before."),
    .remedy = QT_TRANSLATE_NOOP("Finding", "Sending them again creates duplicates.")};
constexpr FindingType sentBeforeAllowed{
    .code = Overrides::sentBefore.data(),
    .level = FindingLevel::Harm,
    .text = QT_TRANSLATE_NOOP("Finding", "This plan also sends messages that were sent before."),
    .remedy = sentBeforeRefusal.remedy};

Finding::Rows rowsSentBefore(const Preflight &check)
{
    const qsizetype count = check.report().refusals.value({VerdictCode::SentBefore});
    Finding::Rows rows;
    for (quint32 row = 0; std::ssize(rows) < count && row < check.plan().letters.size(); ++row) {
        if (check.row(row).code == VerdictCode::SentBefore)
            rows.push_back(row);
    }
    return rows;
}

bool wasShownBy(const Finding &found, const Finding &seen)
{
    const bool hasNoMore
        = found.rows().empty() ? found.count() <= seen.count() : std::ranges::includes(seen.rows(), found.rows());
    return hasNoMore && Finding(seen).absorb(found);
}

ReviewConsent::Harm &harmWithCode(std::vector<ReviewConsent::Harm> &harms, const QString &code)
{
    const auto found = std::ranges::find(harms, code, &ReviewConsent::Harm::code);
    return found != harms.end() ? *found : harms.emplace_back(ReviewConsent::Harm{.code = code});
}

} // namespace

void ReviewConsent::setOverrides(const Overrides &stored)
{
    m_skipped = {.skipped = stored.skipped};
    for (const QString &code : stored.allowed - stored.skipped)
        m_permits[code] = {};
}

void ReviewConsent::setAllowed(const QString &code, bool isAllowed)
{
    if (isAllowed)
        m_permits[code] = {.seen = harmWithCode(m_harms, code).findings};
    else
        m_permits.erase(code);
}

void ReviewConsent::setAnswered(const QString &code, bool isAnswered)
{
    m_permits.erase(code);
    for (const Finding &finding : harmWithCode(m_harms, code).findings) {
        for (const QueueAnswers::Answer &answer : QueueAnswers::neededFor(finding)) {
            if (isAnswered)
                m_answers.add(answer);
            else
                m_answers.remove(answer);
        }
    }
}

void ReviewConsent::notePlanChanged()
{
    for (auto &[code, permit] : m_permits)
        permit.isNew = permit.isNew && permit.seen.empty();
}

void ReviewConsent::forgetMessages()
{
    std::erase_if(m_permits, [](const auto &each) { return !each.second.isNew || !each.second.seen.empty(); });
}

bool ReviewConsent::isAnsweredHere(const Finding &finding) const
{
    return finding.isNote() && m_answers.cover(finding);
}

std::vector<Finding> ReviewConsent::findingsOf(const PlanCheck &check) const
{
    std::vector<Finding> all;
    for (const Finding &finding : check.report().findings) {
        if (finding.isHarm() || check.isLeftOut(finding) || isAnsweredHere(finding))
            all.push_back(finding);
    }
    // What was ticked stays in sight while other harms leave its messages out.
    const std::vector<Finding> reported = all;
    for (const Finding &finding : check.whole().report().findings) {
        if (!finding.isHarm() || std::ranges::contains(reported, finding.code(), &Finding::code))
            continue;
        if (m_answers.cover(finding))
            all.push_back(Finding(finding).harmsIf(false));
        else if (m_permits.contains(finding.code()))
            all.push_back(finding);
    }
    if (const auto permit = m_permits.find(Overrides::sentBefore); permit != m_permits.end())
        all.push_back(permit->second.seen.empty() ? Finding(sentBeforeAllowed) : permit->second.seen.front());
    else if (Finding::Rows rows = rowsSentBefore(check.whole()); !rows.empty())
        all.push_back(Finding::about(sentBeforeRefusal, std::move(rows)));
    return all;
}

bool ReviewConsent::take(const PlanCheck &check)
{
    const std::vector<Finding> findings = findingsOf(check);
    bool holds = true;
    for (const Finding &finding : findings) {
        const auto permit = m_permits.find(finding.code());
        if (permit == m_permits.end() || finding.isNote())
            continue;
        if (permit->second.isNew) {
            permit->second.seen.push_back(finding);
        } else if (std::ranges::none_of(permit->second.seen, std::bind_front(wasShownBy, finding))) {
            m_permits.erase(permit);
            holds = false;
        }
    }
    for (auto &[code, permit] : m_permits)
        permit.isNew = false;
    if (!holds)
        return false;

    m_harms.clear();
    for (const Finding &finding : findings) {
        Harm &harm = harmWithCode(m_harms, finding.code());
        harm.isAnswered = isAnsweredHere(finding) && (harm.findings.empty() || harm.isAnswered);
        harm.isAllowed = m_permits.contains(harm.code);
        if (!QueueAnswers::neededFor(finding).empty())
            harm.question = finding.type().question;
        Finding::Rows rows;
        std::ranges::set_union(harm.rows, finding.rows(), std::back_inserter(rows));
        harm.rows = std::move(rows);
        harm.findings.push_back(finding);
    }
    return true;
}

Overrides ReviewConsent::overrides() const
{
    Overrides all = m_skipped;
    for (const auto &[code, permit] : m_permits)
        all.add({.allowed = {code}});
    return all;
}

Overrides ReviewConsent::shownOverrides() const
{
    Overrides shown = m_skipped;
    for (const Harm &harm : m_harms) {
        if (m_permits.contains(harm.code))
            shown.add({.allowed = {harm.code}});
    }
    return shown;
}

QueueAnswers ReviewConsent::shownAnswers() const
{
    QueueAnswers shown;
    for (const Harm &harm : m_harms) {
        for (const Finding &finding : harm.findings) {
            if (harm.isAnswered)
                shown.addFor(finding);
        }
    }
    return shown;
}

} // namespace dlo
