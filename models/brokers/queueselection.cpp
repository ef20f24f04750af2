// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queueselection.h"

#include "base/core/typedvalue.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool hasQueueWildcard(const QString &text)
{
    return text.contains(u'*') || text.contains(u'?');
}

QueueSelection::Term matchQueues(const Broker &broker, const QString &text, const QStringList &names)
{
    const QString name = typedvalue::nameAmong(broker.canonicalName(text).value_or(text), names);
    const QRegularExpression pattern(QRegularExpression::anchoredPattern(
        QRegularExpression::escape(text).replace("\\*"_L1, ".*"_L1).replace("\\?"_L1, "."_L1)));
    if (names.contains(name))
        return {.text = text, .queues = {name}, .pattern = pattern};
    if (!hasQueueWildcard(text))
        return {.text = text, .pattern = pattern};
    return {.text = text, .queues = names.filter(pattern), .isWildcard = true, .pattern = pattern};
}

QCoro::Task<Result<std::vector<Queue>>> readNamedQueues(Broker *broker, QStringList texts)
{
    QStringList names;
    for (const QString &text : std::as_const(texts)) {
        const QString unwrapped = typedvalue::unwrapped(text);
        const auto name = broker->canonicalName(text);
        const auto clean = broker->canonicalName(unwrapped);
        if (!name && !clean)
            co_return fail(name.error());
        names << name.value_or(clean.value_or(text)) << clean.value_or(name.value_or(text));
    }
    names.removeDuplicates();
    auto queues = co_await broker->queuesNamed(names);
    if (!queues || !broker->poller())
        co_return queues;
    // With fewer permissions, only the policies of all queues show which one is a DLQ. role() reads them then.
    bool foundMore = false;
    for (const Queue &queue : *queues) {
        if (queue.isDeadLetterQueue())
            continue;
        if (co_await broker->role(queue.name) == QueueRole::DeadLetter)
            foundMore = true;
    }
    if (foundMore)
        queues = co_await broker->queuesNamed(names);
    co_return queues;
}

} // namespace

QCoro::Task<Result<QueueSelection>> selectQueues(Broker *broker, QStringList texts)
{
    const bool needsAll = texts.isEmpty() || std::ranges::any_of(texts, hasQueueWildcard);
    auto read = needsAll ? broker->queues() : readNamedQueues(broker, texts);
    auto queues = co_await read;
    if (!queues)
        co_return fail(queues.error());
    QueueSelection selection{.queues = *std::move(queues), .listGap = broker->info().listGap()};
    QStringList names;
    for (const Queue &queue : selection.queues)
        names += queue.name;
    QSet<QString> matched;
    for (const QString &text : std::as_const(texts)) {
        const auto &term = selection.terms.emplace_back(matchQueues(*broker, text, names));
        matched.unite({term.queues.cbegin(), term.queues.cend()});
    }
    for (const Queue &queue : selection.queues) {
        selection.listedNames.insert(queue.name);
        if (queue.policy
            && (selection.coversByPattern(queue.name) || selection.coversByPattern(queue.policy->deadLetterQueue)))
            selection.policyDlqs.insert(queue.policy->deadLetterQueue);
        if (!queue.futureDlq.isEmpty())
            selection.futureDlqs += queue.futureDlq;
    }
    if (!texts.isEmpty())
        std::erase_if(selection.queues, [&matched](const Queue &queue) { return !matched.contains(queue.name); });
    co_return selection;
}

bool QueueSelection::isNamed(const QString &queue) const
{
    return std::ranges::any_of(terms,
                               [&](const Term &term) { return !term.isWildcard && term.queues.contains(queue); });
}

bool QueueSelection::coversByPattern(const QString &queue) const
{
    return terms.empty() || std::ranges::any_of(terms, [&](const Term &term) {
               return term.isWildcard && queue.contains(term.pattern);
           });
}

QSet<QString> queuesFeeding(const std::vector<Queue> &queues, const QString &queue)
{
    QSet<QString> names{queue};
    if (const auto chosen = std::ranges::find(queues, queue, &Queue::name); chosen != queues.end())
        names.unite({chosen->sources.begin(), chosen->sources.end()});
    for (const Queue &each : queues) {
        if (each.isRetryStage && names.contains(each.retriesTo.value(0)))
            names.insert(each.name);
    }
    return names;
}

} // namespace dlo
