// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/plantexts.h"

#include "views/common/sentences.h"
#include "views/common/visibletext.h"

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
} // namespace

QString number(qsizetype count)
{
    return QLocale().toString(count);
}

QString summary(const PlanTotals &totals)
{
    const auto count = int(totals.letters);
    const auto size = sentences::size(totals.bytes);
    QStringList lines{
        totals.queues.size() == 1
            ? Tr::tr("%Ln message(s) from %1 (%2). New arrivals are not included.", nullptr, count)
                  .arg(visible(*totals.queues.keyBegin()), size)
            : Tr::tr("%Ln message(s) from %1, %2 in total. New arrivals are not included.", nullptr, count)
                  .arg(places(totals.queues), size)};
    if (totals.oldest && totals.newest)
        lines.append(Tr::tr("Oldest failure: %1, newest: %2.")
                         .arg(sentences::localTime(*totals.oldest), sentences::localTime(*totals.newest)));
    return lines.join(u'\n');
}

QString partitions(const PlanTotals &totals)
{
    return Tr::tr("Partitions: %1. Consumer groups: %2.").arg(number(totals.partitions), number(totals.groups));
}

QString sources(const PlanTotals &totals, RedriveAction action)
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
    if (untold > 0 && action != RedriveAction::Remove)
        parts.append(action == RedriveAction::Push
                         ? Tr::tr("Unless you specify a queue, such messages go to their DLQ.")
                         : Tr::tr("Unless you specify a queue, such messages are refused."));
    return parts.join(u' ');
}

QString sameMessage(qsizetype letters)
{
    return u"⚠ "_s
        + Tr::tr("%Ln dead letter(s) belong to a message that is also selected for another consumer group. Each dead "
                 "letter publishes its own copy, and all consumer groups receive every copy.",
                 nullptr, int(letters));
}

QString refusals(const QMap<QString, qsizetype> &reasons)
{
    QStringList lines;
    for (const auto &[reason, count] : reasons.asKeyValueRange())
        lines.append(Tr::tr("%1 × %2").arg(number(count), reason));
    if (lines.isEmpty())
        return {};
    return u"⚠ "_s + Tr::tr("Refused and left unchanged:") + u'\n' + lines.join(u'\n');
}

} // namespace dlo::plantexts
