// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/plantexts.h"

#include "base/core/displaytime.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <numeric>

using namespace Qt::StringLiterals;

namespace dlo::plantexts {

namespace {
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

//! "orders (9), payments (3)", the most first; of many only some.
QString places(const QHash<QString, qsizetype> &counts)
{
    constexpr qsizetype most = 5;
    auto names = counts.keys();
    std::ranges::sort(names, [&counts](const QString &one, const QString &other) {
        return std::pair(-counts.value(one), one) < std::pair(-counts.value(other), other);
    });
    QStringList parts;
    for (const auto &name : names.first(std::min(most, names.size())))
        parts.append(
            Tr::tr("%1 (%2)", "a queue and how many dead letters").arg(visible(name), number(counts.value(name))));
    if (names.size() > most)
        parts.append(Tr::tr("and %Ln more queue(s)", nullptr, int(names.size() - most)));
    return parts.join(u", "_s);
}

QString namesOrCount(QStringList queues)
{
    queues.removeDuplicates();
    if (queues.size() > 2)
        return Tr::tr("%Ln queue(s)", nullptr, int(queues.size()));
    queues.sort();
    for (QString &name : queues)
        name = visible(name);
    return queues.isEmpty() ? u"…"_s : queues.join(u", "_s);
}
} // namespace

QString number(qsizetype count)
{
    return QLocale().toString(count);
}

QString headline(RedriveAction action, qsizetype messages, const Route &route, Settlement settlement, qsizetype leftOut,
                 bool isEdited)
{
    const QString count = leftOut == 0 || messages == 1
        ? Tr::tr("%Ln message(s)", nullptr, int(messages))
        : Tr::tr("%1 of %Ln message(s)", nullptr, int(messages)).arg(number(messages - leftOut));
    const QString names = namesOrCount(route.from);
    const QString from = route.areDlqs || route.from.isEmpty() ? names : Tr::tr("DLQ of %1").arg(names);
    if (action == RedriveAction::Remove)
        return (settlement == Settlement::MarkHandled ? Tr::tr("Discard %1 in %2") : Tr::tr("Delete %1 from %2"))
            .arg(count, from);
    // Imported and restored messages leave no queue.
    const QString start = action == RedriveAction::Push
        ? Tr::tr("Send %1").arg(count)
        : (isEdited ? Tr::tr("Fix and redrive %1: %2") : Tr::tr("Redrive %1: %2")).arg(count, from);
    return route.to && route.to->isEmpty() ? start : start + u" → "_s + namesOrCount(route.to.value_or(QStringList()));
}

QString period(const PlanTotals &totals)
{
    QStringList parts;
    if (totals.oldest && totals.newest)
        parts.append(Tr::tr("Failed between %1 and %2 %3.", "two times and their zone")
                         .arg(DisplayTime::dateTime(*totals.oldest), DisplayTime::dateTime(*totals.newest),
                              DisplayTime::zoneName()));
    parts.append(Tr::tr("New arrivals are not included."));
    return parts.join(u' ');
}

QString partitions(const PlanTotals &totals)
{
    return Tr::tr("Partitions: %1. Consumer groups: %2.").arg(number(totals.partitions), number(totals.groups));
}

QString sources(const PlanTotals &totals, RedriveAction action, bool hasDefaultDestination)
{
    const auto untold = totals.letters - std::reduce(totals.sources.cbegin(), totals.sources.cend());
    QStringList parts;
    if (!totals.sources.isEmpty())
        parts.append(Tr::tr("Source: %1.").arg(places(totals.sources)));
    if (!totals.sources.isEmpty() && action != RedriveAction::Remove)
        parts.append(
            Tr::tr("Unless you specify a queue, messages return to their source and are delivered to its consumers."));
    if (untold > 0)
        parts.append(Tr::tr("The source queue is not reported for %Ln message(s).", nullptr, int(untold)));
    if (untold > 0 && hasDefaultDestination && (action == RedriveAction::Republish || action == RedriveAction::Push))
        parts.append(Tr::tr("Unless you specify a queue, such messages go to their DLQ's default destination."));
    else if (untold > 0 && action != RedriveAction::Remove)
        parts.append(action == RedriveAction::Push
                         ? Tr::tr("Unless you specify a queue, such messages go to their DLQ.")
                         : Tr::tr("Unless you specify a queue, such messages are refused."));
    return parts.join(u' ');
}

QString sameMessage(qsizetype letters)
{
    return u"⚠ "_s
        + Tr::tr("%Ln dead letter(s) belong to a message that is already selected. "
                 "All consumer groups receive every copy.",
                 nullptr, int(letters));
}

QStringList differences(const RunOptions &pace, const RunOptions &defaults)
{
    QStringList parts;
    if (!pace.isAutomatic)
        parts.append(Tr::tr("concurrency %1").arg(number(pace.concurrency)));
    if (pace.perSecond)
        parts.append(Tr::tr("at most %1 msg/s").arg(QLocale().toString(*pace.perSecond)));
    if (pace.failureLimit != defaults.failureLimit)
        parts.append(pace.failureLimit
                         ? Tr::tr("pause above %1% errors").arg(QLocale().toString(pace.failureLimit->share * 100))
                         : Tr::tr("no error rate limit"));
    if (pace.keepOrder != defaults.keepOrder)
        parts.append(pace.keepOrder ? Tr::tr("in order") : Tr::tr("in any order"));
    if (pace.stopPartition != defaults.stopPartition)
        parts.append(pace.stopPartition ? Tr::tr("a failure stops its partition")
                                        : Tr::tr("a failure does not stop its partition"));
    if (pace.isPaced != defaults.isPaced)
        parts.append(pace.isPaced ? Tr::tr("paced") : Tr::tr("without pacing"));
    if (pace.retryFor)
        parts.append(Tr::tr("waits up to %1 h for recovery")
                         .arg(QLocale().toString(
                             std::chrono::duration<double, std::ratio<3600>>(*pace.retryFor).count(), 'g', 3)));
    if (pace.canary)
        parts.append(Tr::tr("canary of %1").arg(number(pace.canary->letters)));
    if (pace.attempts != defaults.attempts)
        parts.append(Tr::tr("%Ln attempt(s)", nullptr, pace.attempts));
    return parts;
}

} // namespace dlo::plantexts
