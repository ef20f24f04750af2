// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthtexts.h"

#include "base/core/displaytime.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/visibletext.h"
#include "base/core/errorcode.h"

#include <QCoreApplication>
#include <QDateTime>

#include <numeric>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::depthtexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

using plantexts::number;

//! What became of the file from before.
sentences::Message aside(const QString &what, const QString &file)
{
    if (file.isEmpty())
        return {
            what,
            Tr::tr(
                "The file could not be renamed. Earlier history is not shown, and new samples will be lost on exit.")};
    return {
        what,
        Tr::tr("It was renamed to %1 and a new file was created. Earlier history is not shown.").arg(visible(file))};
}

QString otherCauses()
{
    return Tr::tr("Other or unknown causes");
}

QString depth(const DepthPoint &point)
{
    const QString text = point.least == point.most ? number(point.last)
                                                   : Tr::tr("%1 to %2", "the least and the most of a stretch of time")
                                                         .arg(number(point.least), number(point.most));
    return point.origin == DepthOrigin::Rebuilt ? Tr::tr("at least %1").arg(text) : text;
}

} // namespace

QString scope(const QList<DepthKey> &keys)
{
    QStringList names;
    for (const auto &[queue, group] : keys)
        names += group.isEmpty() ? visible(queue) : visible(queue) + u" › "_s + sentences::groupName(group);
    return keys.isEmpty() ? Tr::tr("All queues") : names.join(u", "_s);
}

QString origin(std::optional<DepthOrigin> origin)
{
    if (origin == DepthOrigin::Rebuilt)
        return Tr::tr("Not recorded: rebuilt from failure times (at least)");
    if (origin == DepthOrigin::Stale)
        return Tr::tr("Not current: includes the last depth of an unreachable connection");
    return origin ? Tr::tr("Not recorded: from the broker’s history") : Tr::tr("No data");
}

QList<DepthTooltip::Row> legend(const DepthDrawing &drawing, const QStringList &causes, const DepthSpan &span)
{
    std::array<qint64, CauseStack::maxCauses + 1> largest{}; // the grey band is the last
    const auto add = [&](const DepthPoint &point, const CauseStack::Depths &depths) {
        for (size_t band = 0; band < depths.size(); ++band)
            largest.at(band) = std::max(largest.at(band), depths.at(band));
        largest.back() = std::max(largest.back(), point.most - std::reduce(depths.begin(), depths.end()));
    };
    for (size_t run = 0; run < drawing.depths.size(); ++run) {
        const auto &points = drawing.total.runs[run];
        for (size_t i = 0; i < points.size(); ++i) {
            if (points[i].at <= span.to && points[std::min(i + 1, points.size() - 1)].until >= span.from)
                add(points[i], drawing.depths[run][i]);
        }
    }
    QList<DepthTooltip::Row> rows;
    for (auto band = size_t(causes.size()); band-- > 0;) {
        if (largest.at(band) > 0)
            rows.append({.name = causes[qsizetype(band)], .look = drawing.stack.causes()[band].look});
    }
    if (largest.back() > 0)
        rows.append({.name = causes.isEmpty() ? Tr::tr("Total") : otherCauses(), .look = -1});
    return rows;
}

QList<DepthTooltip::Row> readout(const DepthDrawing &drawing, const QStringList &causes, EpochMs at, bool withArrivals)
{
    const DepthPoint *point = depthsums::pointAt(drawing.total, at);
    if (!point)
        return {{.name = Tr::tr("No data: the connection was closed, or the broker did not respond.")}};
    QList<DepthTooltip::Row> rows{{.name = Tr::tr("Total"), .value = depth(*point)}};
    const auto &depths = drawing.depthsOf(*point);
    for (auto band = size_t(causes.size()); band-- > 0;) {
        if (depths.at(band) > 0)
            rows.append({causes[qsizetype(band)], number(depths.at(band)), drawing.stack.causes()[band].look});
    }
    if (const qint64 others = point->most - std::reduce(depths.begin(), depths.end()); others > 0 && !causes.isEmpty())
        rows.append({otherCauses(), number(others), -1});
    for (const DepthBar &bar : drawing.bars) {
        if (withArrivals && bar.from <= at && at < bar.to)
            rows.emplace_back(Tr::tr("%1 arrived, %2 redriven in %3", "numbers of messages, and a time such as 5 min")
                                  .arg(number(bar.arrived), number(bar.redriven), length(bar.to - bar.from)));
    }
    if (point->origin != DepthOrigin::Observed)
        rows.emplace_back(origin(point->origin));
    return rows;
}

QString description(const DepthDrawing &drawing, const QStringList &causes, const DepthSpan &span)
{
    constexpr qsizetype maxLines = CauseStack::maxCauses + 7;
    QStringList lines;
    for (qsizetype i = 0; i < causes.size(); ++i) {
        if (const EpochMs began = drawing.stack.causes()[size_t(i)].began(); began > 0)
            lines += Tr::tr("%1: began %2").arg(causes[i], DisplayTime::dateTime(began));
    }
    for (const DepthStretch &stretch : drawing.stretches | std::views::reverse) {
        const DepthSpan part{std::max(stretch.span.from, span.from), std::min(stretch.span.to, span.to)};
        if (part.length() > 0 && lines.size() < maxLines)
            lines += Tr::tr("%1, %2 to %3", "a label and two times")
                         .arg(origin(stretch.origin), DisplayTime::dateTime(part.from), DisplayTime::dateTime(part.to));
    }
    lines += Tr::tr("Left and Right read values. Hold Shift to select a time range, or Ctrl to "
                    "pan. Plus and Minus zoom. End returns to the current time.");
    return lines.join(u'\n');
}

QString moment(EpochMs at, EpochMs now)
{
    const QDateTime shown = DisplayTime::at(at);
    const bool today = shown.date() == DisplayTime::at(now).date();
    return (today ? DisplayTime::time(at) : DisplayTime::dateTime(at)) + u' ' + DisplayTime::zoneName(shown);
}

QString length(EpochMs length)
{
    const auto seconds = length / 1000;
    if (seconds < 60)
        return Tr::tr("%n s", "seconds", int(seconds));
    if (seconds < 3600)
        return Tr::tr("%n min", "minutes", int(seconds / 60));
    if (seconds < 86400)
        return Tr::tr("%n h", "hours", int(seconds / 3600));
    return Tr::tr("%n d", "days", int(seconds / 86400));
}

sentences::Message trouble(const DepthTrouble &trouble)
{
    switch (ErrorId(trouble.code).value()) {
    case ErrorCode::DepthHistoryCorrupt:
        return aside(Tr::tr("The depth history file is damaged."), trouble.keptAside);
    case ErrorCode::DepthHistoryNewer:
        return aside(Tr::tr("The depth history file was written by a newer version of Dead Letter Office."),
                     trouble.keptAside);
    case ErrorCode::DepthHistoryForeign:
        return aside(Tr::tr("The depth history file belongs to another application."), trouble.keptAside);
    case ErrorCode::DepthHistoryLocked:
        return {Tr::tr("The depth history file is in use by another application."),
                Tr::tr("Earlier history is not shown, and new samples will be lost on exit.")};
    case ErrorCode::DepthHistoryWaits:
        return {Tr::tr("The depth history cannot be saved at the moment."),
                Tr::tr("New samples are kept in memory and saved later. Free up disk space: unsaved samples are lost "
                       "on exit.")};
    default:
        return {
            Tr::tr("The depth history file cannot be read or written."),
            Tr::tr("Earlier history is not shown, and new samples will be lost on exit. Check the free disk space and "
                   "the file's owner and permissions.")};
    }
}

QString polling(const DepthSampler &sampler)
{
    if (sampler.error() && sampler.error()->kind != ErrorKind::Cancelled)
        return Tr::tr("Polling failed: %1").arg(sentences::ofError(*sampler.error()).what);
    const auto cost = sampler.cost();
    if (!cost)
        return {};
    const qint64 seconds = std::chrono::ceil<std::chrono::seconds>(sampler.interval()).count();
    if (!cost->rotates)
        return Tr::tr("About %1 requests per day · polled every %2 s")
            .arg(number(cost->requestsPerDay), number(seconds));
    return Tr::tr("About %1 requests per day · selected queues and those named by alert rules are polled every %2 s, "
                  "the others at least every %3 s")
        .arg(number(cost->requestsPerDay), number(seconds), number(seconds * PollRotation::intervalsPerRound));
}

} // namespace dlo::depthtexts
