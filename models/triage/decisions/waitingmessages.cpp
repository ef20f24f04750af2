// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/waitingmessages.h"

#include "brokers/findingtypes.h"
#include "base/core/displaytime.h"
#include "triage/decisions/causeshare.h"
#include "messages/diagnosis/cause.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct WaitTexts
{
    Q_DECLARE_TR_FUNCTIONS(WaitTexts)
};

bool mayWait(const Decision &decision)
{
    return decision.kind == Decision::Kind::Wait || decision.until || decision.awaitsRecovery;
}

Finding waitHarm(const Decision &decision, const CauseNote &note, Finding::Rows rows)
{
    QString awaited = decision.label;
    if (decision.awaitsRecovery)
        awaited = WaitTexts::tr("their cause has stopped", "follows: wait until");
    if (decision.until > QDateTime::currentMSecsSinceEpoch())
        awaited = DisplayTime::dateAndMinute(decision.until.value_or(0));
    QStringList parts{note.text.simplified(), note.owner, note.ticket};
    parts.removeAll(QString());
    std::ranges::sort(rows);
    Finding harm = Finding::about(finding::waiting, std::move(rows), {awaited});
    return parts.isEmpty() ? harm : std::move(harm).because(WaitTexts::tr("Note: “%1”.").arg(parts.join(u" · "_s)));
}

std::vector<Finding> findWaiting(const DecisionSources &sources, const ConnectionNotes &notes, const RedrivePlan &plan,
                                 const Finding::Rows &rows)
{
    std::map<QString, std::vector<LetterEntry>> byQueue;
    QHash<LetterKey, quint32> rowOf;
    for (const quint32 row : rows) {
        if (const LetterEntry letter = plan.letters.entry(row); sources.decisions.contains(letter.queue())) {
            byQueue[letter.queue()].push_back(letter);
            rowOf.insert(letter.key(), row);
        }
    }
    std::vector<Finding> harms;
    for (const auto &[queue, letters] : byQueue) {
        for (const SortedMessages &messages : sortMessages(queue, letters, sources)) {
            const auto &decision = messages.share.decision;
            // A run that waits for recovery does what such a decision says.
            if (!decision || !messages.share.waitsAt(sources.now) || (decision->awaitsRecovery && plan.pace.retryFor))
                continue;
            Finding::Rows waiting;
            for (const LetterEntry &letter : messages.letters)
                waiting.push_back(rowOf.value(letter.key()));
            const QStringList otherNames = otherNamesOf(messages.letters.front(), sources.rules.decoder());
            harms.push_back(waitHarm(*decision, notes.find(queue, messages.cause, otherNames), std::move(waiting)));
        }
    }
    return harms;
}

} // namespace

PreflightContext::WaitSource waitsIn(const DecisionStore &store, const DecisionScope &scope,
                                     const RepublishRules &rules)
{
    DecisionSources sources{
        .decisions = store.decisions(scope), .rules = rules, .now = QDateTime::currentMSecsSinceEpoch()};
    sources.decisions.removeIf(
        [](DecisionsByQueue::iterator queue) { return std::ranges::none_of(*queue | std::views::join, mayWait); });
    if (sources.decisions.isEmpty())
        return {};
    return std::bind_front(findWaiting, std::move(sources), store.causeNotes(scope));
}

} // namespace dlo
