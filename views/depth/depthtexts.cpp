// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthtexts.h"

#include "core/displaytime.h"
#include "views/text/visibletext.h"
#include "core/errorcode.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo::depthtexts {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString number(qint64 value)
{
    return QLocale().toString(value);
}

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

} // namespace

QString name(const DepthSeriesShown &series)
{
    if (series.others > 0)
        return Tr::tr("%Ln other(s)", "queues or groups that are not drawn each for itself", int(series.others));
    const DepthKey &key = series.curve.key;
    return key.second.isEmpty() ? visible(key.first) : visible(key.first) + u" › "_s + sentences::groupName(key.second);
}

QString depth(const DepthPoint *point)
{
    if (!point)
        return Tr::tr("no data");
    return point->least == point->most ? number(point->last)
                                       : Tr::tr("%1 to %2", "the least and the most of a stretch of time")
                                             .arg(number(point->least), number(point->most));
}

QString shortDepth(const DepthPoint *point)
{
    if (!point)
        return u"–"_s;
    return point->least == point->most ? number(point->last) : number(point->least) + u'–' + number(point->most);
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

sentences::Message trouble(const DepthKeeper::Trouble &trouble)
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
