// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/decidedplan.h"

#include "redrive/plan/planhead.h"
#include "redrive/preflight/plancheck.h"
#include "redrive/selection.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

PlanChoices decidedChoicesOf(const SortedMessages &messages)
{
    return messages.share.decision ? messages.share.decision->choices() : PlanChoices();
}

QSet<RedriveLanes::Partition> partitionsIn(const std::vector<SortedMessages> &sorted)
{
    QSet<RedriveLanes::Partition> partitions;
    for (const SortedMessages &messages : sorted) {
        for (const LetterEntry &entry : messages.letters)
            partitions.insert(RedriveLanes::partitionOf(PlannedLetters::Columns::of(entry)));
    }
    return partitions;
}

QString joinedTexts(const std::vector<PlanPart> &parts, QString PlanPart::*member)
{
    QStringList texts;
    for (const PlanPart &part : parts)
        texts += part.*member;
    texts.removeAll(QString());
    texts.removeDuplicates();
    return texts.join(u"; "_s).left(Decision::longestLabel);
}

} // namespace

std::vector<DecidedPlan> DecidedPlan::ofQueue(const std::vector<SortedMessages> &sorted)
{
    std::map<std::optional<RedriveAction>, std::vector<SortedMessages>> byAction;
    for (const SortedMessages &messages : sorted) {
        if (messages.share.state == CauseShare::State::Decided && messages.share.decision && !messages.letters.empty())
            byAction[decidedChoicesOf(messages).action].push_back(messages);
    }
    auto &replays = byAction[RedriveAction::Replay];
    auto &republishes = byAction[RedriveAction::Republish];
    if (!replays.empty() && !republishes.empty() && partitionsIn(replays).intersects(partitionsIn(republishes)))
        std::ranges::move(std::exchange(replays, {}), std::back_inserter(republishes));
    std::vector<DecidedPlan> plans;
    for (const RedriveAction action : {RedriveAction::Remove, RedriveAction::Replay, RedriveAction::Republish}) {
        if (!byAction[action].empty())
            plans.emplace_back(std::move(byAction[action]));
    }
    return plans;
}

DecidedPlan::DecidedPlan(std::vector<SortedMessages> decided)
    : m_decided(std::move(decided))
    , m_choices{.changeSource = PlanChoices::ChangeSource::Plan, .followsDecisions = true}
{
    std::vector<LetterEntry> letters;
    QHash<QByteArray, quint32> known;
    bool needsDefaultPace = false;
    std::vector<PlanChoices> all;
    std::ranges::transform(m_decided, std::back_inserter(all), decidedChoicesOf);
    for (const PlanChoices &own : all) {
        if (m_choices.action != RedriveAction::Republish) {
            m_choices.action = own.action;
            m_choices.keepsOriginals = own.keepsOriginals;
        }
        if (own.pace)
            m_choices.pace = strictestOf(m_choices.pace.value_or(*own.pace), *own.pace);
        needsDefaultPace |= !own.pace;
        m_choices.addsDefaultOrder |= own.addsDefaultOrder;
    }
    for (size_t at = 0; at < all.size(); ++at) {
        addPart(all[at], m_decided[at], known);
        letters.insert(letters.end(), m_decided[at].letters.begin(), m_decided[at].letters.end());
    }
    if (needsDefaultPace)
        m_choices.paceLimits = std::exchange(m_choices.pace, std::nullopt);
    summariseParts();
    std::ranges::stable_sort(letters, {}, &LetterEntry::listPosition);
    m_letters = std::move(letters);
}

std::vector<CauseShare> DecidedPlan::continued() const
{
    std::vector<CauseShare> shares;
    std::ranges::transform(m_decided, std::back_inserter(shares), &SortedMessages::share);
    return shares;
}

//! Decisions that do the same share a part.
void DecidedPlan::addPart(const PlanChoices &own, const SortedMessages &messages, QHash<QByteArray, quint32> &known)
{
    PlanParts &parts = m_choices.parts;
    const auto retries = [](const PlanChoices &of) { return of.pace && of.pace->retryFor; };
    PlanPart part{own.name, own.to, own.change, own.reason, own.copy, retries(m_choices) && !retries(own)};
    const QByteArray text = planhead::write({.parts = {.all = {part}}});
    const quint32 index = known.value(text, quint32(parts.all.size()));
    if (index == parts.all.size()) {
        known.insert(text, index);
        parts.all.push_back(std::move(part));
    }
    for (const LetterEntry &entry : messages.letters)
        parts.ofMessage.insert(entry.key(), index);
}

//! With only one part, it is an ordinary plan.
void DecidedPlan::summariseParts()
{
    const std::vector<PlanPart> &all = m_choices.parts.all;
    if (all.size() != 1) {
        m_choices.name = joinedTexts(all, &PlanPart::name);
        m_choices.reason = joinedTexts(all, &PlanPart::reason);
        return;
    }
    m_choices.name = all.front().name;
    m_choices.to = all.front().to;
    m_choices.change = all.front().change;
    m_choices.reason = all.front().reason;
    m_choices.copy = all.front().copy;
    m_choices.parts = {};
}

QHash<LetterKey, QString> DecidedPlan::leftOut(const PlanCheck &check) const
{
    QHash<LetterKey, QString> codes;
    const PlannedLetters &planned = check.plan().letters;
    for (const Finding &harm : check.leftOut()) {
        for (const quint32 row : harm.rows()) {
            if (const LetterKey key = planned.key(row); !codes.contains(key))
                codes.insert(key, harm.code());
        }
    }
    for (size_t at = 0; !check.report().refusals.isEmpty() && at < check.letters().size(); ++at) {
        const RedriveRow &row = check.preflight().row(qsizetype(at));
        if (row.state == RowState::Refused || row.state == RowState::Failed || row.state == RowState::Skipped)
            codes.insert(check.letters().key(at), codeName(row));
    }
    if (planned.size() < m_letters.size()) { // see PlanDraft::wouldCopyTwice()
        const Selection selection(planned);
        for (const LetterEntry &entry : m_letters) {
            if (!selection.rowOf(entry))
                codes.insert(entry.key(), u"same-message"_s);
        }
    }
    return codes;
}

} // namespace dlo
