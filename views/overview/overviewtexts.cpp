// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewtexts.h"

#include "payload/masking/displaymask.h"
#include "views/overview/depth/forecasttexts.h"
#include "views/common/text/blockagetexts.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/changetexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/decisiontexts.h"

#include <QCoreApplication>
#include <QLocale>

#include <climits>

using namespace Qt::StringLiterals;

namespace dlo::overviewtexts {

namespace {
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

int pluralCount(qint64 count)
{
    return int(std::min<qint64>(count, INT_MAX));
}

QString periodText(const Overview &overview)
{
    switch (overview.period) {
    case ChangeTracker::Period::Hour:
        return Tr::tr("in the last hour");
    case ChangeTracker::Period::Day:
        return Tr::tr("in the last 24 hours");
    case ChangeTracker::Period::Week:
        return Tr::tr("in the last 7 days");
    case ChangeTracker::Period::SinceLastVisit:
        break;
    }
    return overview.since ? changetexts::since(*overview.since, overview.now) : Tr::tr("since you last looked");
}

QString arrivals(qint64 count, bool isPartial, const QString &period)
{
    if (count == 0)
        return (isPartial ? Tr::tr("No new dead letters %1 in the queues that could be checked")
                          : Tr::tr("No new dead letters %1"))
            .arg(period);
    return (isPartial ? Tr::tr("At least %Ln new dead letter(s) %1", nullptr, pluralCount(count))
                      : Tr::tr("%Ln new dead letter(s) %1", nullptr, pluralCount(count)))
        .arg(period);
}

AttentionItem connectionItem(const OverviewRow &row, EpochMs now)
{
    if (row.state == OverviewRow::State::Closed)
        return {.text = Tr::tr("Not connected"), .link = Tr::tr("Connect"), .isMinor = true};
    if (row.state == OverviewRow::State::Connecting)
        return {.text = Tr::tr("Connecting…"), .isMinor = true};
    return {.label = row.state == OverviewRow::State::Offline    ? Tr::tr("Offline")
                : row.state == OverviewRow::State::LoginRejected ? Tr::tr("Login rejected")
                                                                 : Tr::tr("No updates"),
            .tone = pill::Tone::Warning,
            .text = row.updatedAt ? changetexts::since(*row.updatedAt, now) : Tr::tr("Open it to see the error"),
            .link = Tr::tr("Reconnect")};
}

AttentionItem causeItem(const OverviewRow &row, const CauseChange &cause, EpochMs now)
{
    const QString text = DisplayMask::activeFor(row.profileId).isEmpty()
        ? cause.text
        : DisplayMask::instance().maskedCause(row.profileId, row.queue, cause.text);
    AttentionItem item{.label = changetexts::label(cause),
                       .tone = cause.hasEnded && cause.kind == CauseChange::Kind::New ? pill::Tone::Neutral
                                                                                      : pill::Tone::Problem,
                       .text = visible(causetexts::title(text))};
    if (cause.fixHeldAt)
        item.detail = u" · "_s + Tr::tr("a fix held (%1)").arg(changetexts::longTime(*cause.fixHeldAt, now));
    else if (cause.began)
        item.detail = u", "_s + changetexts::since(*cause.began, now);
    return item;
}
} // namespace

QString headline(const Overview &overview)
{
    if (overview.arrived > 0)
        return arrivals(overview.arrived,
                        overview.unknownQueues + overview.uncheckedConnections + overview.loadingConnections > 0,
                        periodText(overview));
    if (overview.loadingConnections > 0)
        return Tr::tr("Checking for new dead letters…");
    if (overview.checkedConnections == 0)
        return overview.rows.empty() ? Tr::tr("No connections yet") : Tr::tr("Not connected");
    if (overview.unknownQueues > 0 && std::ranges::none_of(overview.rows, [](const OverviewRow &row) {
            return row.depth > 0 && row.change.arrived;
        }))
        return Tr::tr("The change %1 is not known yet").arg(periodText(overview));
    return arrivals(0, overview.unknownQueues + overview.uncheckedConnections > 0, periodText(overview));
}

QString causesHeadline(const Overview &overview, const std::vector<OverviewCause> &causes)
{
    if (const auto undecided = std::ranges::count(causes, CauseShare::State::Undecided, &OverviewCause::state))
        return Tr::tr("%Ln cause(s) need a decision", nullptr, int(undecided));
    if (overview.blockedGroups > 0)
        return Tr::tr("%Ln blocked consumer group(s)", nullptr, overview.blockedGroups);
    const auto isUnread = [](const OverviewRow &row) {
        return !row.queue.isEmpty() && !row.isLiveQueue && row.depth != 0 && row.change.causes.empty();
    };
    const auto isPending
        = [&](const OverviewRow &row) { return isUnread(row) && row.causes == DlqIndex::State::Pending; };
    if (overview.loadingConnections > 0 || std::ranges::any_of(overview.rows, isPending))
        return Tr::tr("Checking for new dead letters…");
    if (overview.checkedConnections == 0)
        return overview.rows.empty() ? Tr::tr("No connections yet") : Tr::tr("Not connected");
    const bool isPartial
        = overview.uncheckedConnections > 0 || std::ranges::any_of(overview.rows, [&](const OverviewRow &row) {
              return isUnread(row) || row.isPartlyRead || row.causes == DlqIndex::State::NeedsConsent
                  || row.causes == DlqIndex::State::Unreadable;
          });
    return isPartial ? Tr::tr("No cause needs a decision in the queues that could be checked")
                     : Tr::tr("No cause needs a decision");
}

QString causesDetails(const Overview &overview, const std::vector<OverviewCause> &causes)
{
    qint64 count = 0;
    for (const OverviewCause &cause : causes)
        count += cause.count;
    QSet<QString> counted;
    for (const OverviewRow &row : overview.rows) {
        const bool isUnread = !row.queue.isEmpty() && row.change.causes.empty();
        if (const QString place = row.broker + u'\n' + row.queue; isUnread && !counted.contains(place)) {
            counted += place;
            count += row.depth.value_or(0);
        }
    }
    QStringList parts;
    if (count > 0)
        parts << Tr::tr("%Ln dead letter(s)", nullptr, pluralCount(count));
    const bool isPartial = overview.unknownQueues + overview.uncheckedConnections + overview.loadingConnections > 0;
    if (overview.loadingConnections > 0 && count > 0)
        parts << Tr::tr("Checking for new dead letters…");
    else if (overview.arrived > 0)
        parts << (isPartial ? Tr::tr("at least %1 new %2", "a number and a period")
                            : Tr::tr("%1 new %2", "a number and a period"))
                     .arg(QLocale().toString(overview.arrived), periodText(overview));
    else if (overview.checkedConnections > 0 && overview.loadingConnections == 0)
        parts << headline(overview);
    return parts.join(u" · "_s);
}

QString details(const Overview &overview)
{
    QStringList parts;
    if (overview.newCauses > 0)
        parts << Tr::tr("%Ln new cause(s)", nullptr, overview.newCauses);
    if (overview.returnedCauses > 0)
        parts << Tr::tr("%Ln came back", nullptr, overview.returnedCauses);
    if (overview.blockedGroups > 0)
        parts << Tr::tr("%Ln blocked consumer group(s)", nullptr, overview.blockedGroups);
    if (overview.unknownQueues > 0)
        parts << Tr::tr("%Ln queue(s) not fully checked", nullptr, overview.unknownQueues);
    if (const int unchecked = overview.uncheckedConnections + overview.loadingConnections; unchecked > 0)
        parts << Tr::tr("%Ln connection(s) not checked", nullptr, unchecked);
    if (!overview.firstVisits.isEmpty())
        parts << Tr::tr("%1: last 24 hours").arg(visible(overview.firstVisits.join(u", "_s)));
    return parts.join(u" · "_s);
}

QString changeDescription(const QueueChange &change, EpochMs now)
{
    const QString since = changetexts::since(change.since, now);
    return change.arrived ? arrivals(*change.arrived, change.isPartial, since)
                          : Tr::tr("The change %1 is not known yet").arg(since);
}

QList<AttentionItem> attention(const OverviewRow &row, EpochMs now)
{
    if (row.queue.isEmpty())
        return {connectionItem(row, now)};
    QList<AttentionItem> items;
    for (const Blockage &blockage : row.blockages) {
        items.append({.label = Tr::tr("Blocked"),
                      .text = Tr::tr("%1, for %2 in partition %3")
                                  .arg(sentences::groupName(blockage.group), blockagetexts::duration(blockage, now),
                                       visible(blockage.partition)),
                      .link = blockagetexts::showMessage()});
    }
    for (const CauseChange &cause : row.change.causes) {
        if (cause.kind != CauseChange::Kind::Known)
            items.append(causeItem(row, cause, now));
    }
    for (const CauseChange &cause : row.change.causes) {
        for (const CauseShare &share : cause.shares) {
            if (share.reason == CauseShare::Reason::None || cause.kind != CauseChange::Kind::Known)
                continue;
            items.append({.label = decisiontexts::label(share.reason), .text = causeItem(row, cause, now).text});
        }
    }
    if (!row.alerts.isEmpty())
        items.append({.label = Tr::tr("Alert"), .text = visible(row.alerts.join(u", "_s))});
    if (const EpochMs left = row.firstExpiry - now; row.expiring > 0)
        items.append({.text = Tr::tr("%Ln expire(s) within a day, the first in %1", nullptr, pluralCount(row.expiring))
                                  .arg(forecasttexts::duration({left, left, left}))});
    if (row.state != OverviewRow::State::Current)
        items.append({.text = Tr::tr("Out of date"), .isMinor = true});
    if (row.causes == DlqIndex::State::NeedsConsent && row.change.arrived != 0)
        items.append({.text = Tr::tr("Not read: reading counts as a delivery"), .isMinor = true});
    else if (row.isPartlyRead && row.change.arrived != 0)
        items.append({.text = Tr::tr("Open it to see all causes: only a part was read"), .isMinor = true});
    if (row.causes == DlqIndex::State::Unreadable)
        items.append({.text = Tr::tr("The causes could not be read"), .isMinor = true});
    for (const CauseNote &note : row.notes)
        items.append({.text = visible(note.ticket), .isMinor = true});
    if (row.forecast.kind == Forecast::Kind::Growing || row.forecast.kind == Forecast::Kind::Shrinking)
        items.append({.text = forecasttexts::sentence(row.forecast), .isMinor = true});
    return items;
}

} // namespace dlo::overviewtexts
