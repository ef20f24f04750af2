// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/coverage.h"

#include "triage/decisions/conditions/conditionmatch.h"
#include "messages/search/lettersearch.h"
#include "redrive/plan/changescope.h"

#include <QMutex>
#include <QTimeZone>

#include <algorithm>
#include <mutex>
#include <ranges>

namespace dlo {

namespace {

//! Tests the conditions of several decisions, which ask about one message in turn, and reads that only once.
class ConditionTester
{
public:
    explicit ConditionTester(RepublishRules rules)
        : m_rules(std::move(rules))
    { }

    bool passes(const LetterEntry &letter, const Conditions &conditions, const Change &fix)
    {
        std::call_once(m_hasKey, [this] { m_key = ConditionKey::load(); });
        return meetsConditions(valuesOf(letter).withRemoved(letter, fix, m_rules), conditions, m_key);
    }

private:
    MessageValues valuesOf(const LetterEntry &letter)
    {
        QMutexLocker locker(&m_mutex);
        if (m_last && &m_last.block() == &letter.block() && m_last.at() == letter.at())
            return m_values;
        locker.unlock();
        MessageValues values = MessageValues::of(letter, m_rules.decoder());
        locker.relock();
        m_last = letter;
        m_values = values;
        return values;
    }

    RepublishRules m_rules;
    std::once_flag m_hasKey;
    ConditionKey m_key;
    QMutex m_mutex; //!< for the next two
    LetterEntry m_last;
    MessageValues m_values;
};

bool awaitsReview(const Decision &decision)
{
    return decision.needsReview() && !decision.by.isEmpty();
}

auto filterTestOf(const Decision &decision, const MessageDecoder &decoder)
{
    const QTimeZone zone(decision.filterZone);
    auto search = LetterSearch::read(decision.filter,
                                     QDateTime::currentDateTime(zone.isValid() ? zone : QTimeZone(QTimeZone::UTC)));
    if (search)
        search->setDecoder(decoder);
    return [search](const LetterEntry &letter) { return search && search->matches(letter); };
}

auto likenessTestOf(const Decision &decision, const std::shared_ptr<ConditionTester> &tester)
{
    return [decision, tester, fix = decision.head().change](const LetterEntry &letter) {
        return (decision.groups.isEmpty() || decision.groups.contains(letter.failedGroup()))
            && (!decision.hasConditions() || awaitsReview(decision)
                || tester->passes(letter, decision.conditions(), fix));
    };
}

} // namespace

CauseShare::Reason gapIn(const Decision &decision, const MessageKind &kind)
{
    using enum CauseShare::Reason;
    if (!decision.eventTypes.isEmpty() && !kind.isKnown())
        return NotChecked;
    if (!decision.eventTypes.isEmpty() && !decision.eventTypes.contains(kind.eventType()))
        return OtherType;
    for (const auto &[test, gap] :
         {std::pair(decision.filterTest(), OutsideFilter), std::pair(decision.fixTest, FixDoesNotFit),
          std::pair(decision.likenessTest(), NotReviewed)}) {
        if (const auto result = test.isEmpty() ? std::optional(true) : kind.resultOf(test); result != true)
            return result ? gap : awaitsReview(decision) ? NotReviewed : NotChecked;
    }
    return decision.needsReview() ? NotReviewed : None;
}

const Decision *unreviewedFor(const MessageKind &kind, const Decisions &decisions)
{
    const auto found = std::ranges::find_if(decisions, [&kind](const Decision &each) {
        return awaitsReview(each) && gapIn(each, kind) == CauseShare::Reason::NotReviewed
            && kind.resultOf(each.likenessTest()) != false;
    });
    return found == decisions.end() ? nullptr : &*found;
}

bool awaitsFirstReview(const CauseShare &share)
{
    return share.decision && share.reason == CauseShare::Reason::NotReviewed;
}

const Decision *decisionFor(const MessageKind &kind, const Decisions &decisions)
{
    using enum CauseShare::Reason;
    QStringList claims;
    for (const Decision &decision : decisions) {
        const CauseShare::Reason gap = gapIn(decision, kind);
        const auto isTakenOver = [&](const QString &claim) { return decision.conditions().takesOver.contains(claim); };
        if (gap == None && (decision.kind != Decision::Kind::Delete || std::ranges::all_of(claims, isTakenOver)))
            return &decision;
        // It may take precedence over the later ones.
        if (gap == NotChecked || (gap == NotReviewed && decision.needsReview()))
            break;
        if (gap == NotReviewed && !decision.claim().isEmpty())
            claims += decision.claim();
    }
    return nullptr;
}

KindTests testsOf(const DecisionsByQueue &decisions, const RepublishRules &rules)
{
    const auto tester = std::make_shared<ConditionTester>(rules);
    KindTests tests;
    for (const auto &[queue, causes] : decisions.asKeyValueRange()) {
        for (const Decision &decision : causes | std::views::join) {
            if (!decision.filter.isEmpty())
                tests.push_back(
                    {decision.filterTest(), queue, decision.cause, filterTestOf(decision, rules.decoder())});
            if (const QString test = decision.likenessTest(); !test.isEmpty())
                tests.push_back({test, queue, decision.cause, likenessTestOf(decision, tester)});
            if (!decision.fixTest.isEmpty()) {
                tests.push_back({decision.fixTest, queue, decision.cause,
                                 [change = decision.head().change, rules](const LetterEntry &letter) {
                                     return effectOfFix(change, letter, rules) == FixEffect::Repaired;
                                 }});
            }
        }
    }
    return tests;
}

} // namespace dlo
