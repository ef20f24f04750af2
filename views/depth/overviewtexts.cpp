// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/overviewtexts.h"

#include "core/displaytime.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"
#include "views/depth/forecasttexts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>
#include <climits>

using namespace Qt::StringLiterals;

namespace dlo::overviewtexts {

namespace {

using Kind = Forecast::Kind;
using State = OverviewConnection::State;

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

constexpr qsizetype longestName = 200; //!< more of one could not be read

//! "1.2 M"; only from a hundred thousand on, where a figure more or less is not seen from three metres.
QString compact(qint64 depth)
{
    struct Unit
    {
        double size;
        QString text;
    };
    const std::array units{
        Unit{1e18, Tr::tr("%1 E", "a count in quintillions")}, Unit{1e15, Tr::tr("%1 P", "a count in quadrillions")},
        Unit{1e12, Tr::tr("%1 T", "a count in trillions")},    Unit{1e9, Tr::tr("%1 G", "a count in billions")},
        Unit{1e6, Tr::tr("%1 M", "a count in millions")},      Unit{1e3, Tr::tr("%1 k", "a count in thousands")}};
    for (const auto &[size, text] : units) {
        if (const double scaled = double(depth) / size; scaled >= 1)
            return text.arg(QLocale().toString(scaled, 'f', scaled < 10 ? 1 : 0));
    }
    return QLocale().toString(depth);
}

QString clock(EpochMs at, EpochMs now)
{
    const bool today = DisplayTime::at(at).date() == DisplayTime::at(now).date();
    return today ? DisplayTime::minute(at) : DisplayTime::dateAndMinute(at);
}

QString ended(const QString &sentence, const QStringList &more)
{
    return more.isEmpty() || more.first().isEmpty() ? sentence
                                                    : Tr::tr("%1, %2", "two remarks").arg(sentence, more.first());
}

QString letters(const std::optional<qint64> &depth)
{
    return depth ? Tr::tr("dead letters: %1").arg(QLocale().toString(*depth)) : Tr::tr("dead letters: unknown");
}

} // namespace

QStringList figure(const std::optional<qint64> &depth)
{
    if (!depth)
        return {u"?"_s};
    QStringList result{QLocale().toString(*depth)};
    if (*depth >= 100'000)
        result.append(compact(*depth));
    return result;
}

QString name(const DepthKey &key)
{
    const QString queue = visible(key.first.left(longestName));
    return key.second.isEmpty()
        ? queue
        : Tr::tr("%1 / %2", "queue and consumer group").arg(queue, sentences::groupName(key.second.left(longestName)));
}

QStringList movement(const OverviewEntry &entry)
{
    if (!entry.depth)
        return {Tr::tr("unknown")};
    if (const auto left = entry.expiresIn) { // what is about to be lost comes before how it grows
        const QString time = forecasttexts::duration({*left, *left, *left});
        return {Tr::tr("first message expires in about %1").arg(time), Tr::tr("expires in %1").arg(time)};
    }
    const bool hasJustDropped = entry.forecast.kind == Kind::Steady && entry.growth.value_or(0) < 0;
    if (entry.forecast.kind != Kind::Unknown && !hasJustDropped) {
        // The arrow says the direction already.
        QStringList result{forecasttexts::sentence(entry.forecast), forecasttexts::ahead(entry.forecast),
                           forecasttexts::rate(entry.forecast), forecasttexts::word(entry.forecast.kind)};
        result.removeAll(QString());
        result.removeDuplicates();
        return result;
    }
    if (!entry.growth)
        return {};
    const int count = int(std::min(qAbs(*entry.growth), qint64(INT_MAX)));
    if (count == 0)
        return {Tr::tr("no change in the last 5 minutes"), Tr::tr("no change")};
    if (*entry.growth > 0)
        return {Tr::tr("%Ln more in the last 5 minutes", nullptr, count), Tr::tr("%Ln more in 5 min", nullptr, count),
                Tr::tr("%Ln more", nullptr, count)};
    return {Tr::tr("%Ln fewer in the last 5 minutes", nullptr, count), Tr::tr("%Ln fewer in 5 min", nullptr, count),
            Tr::tr("%Ln fewer", nullptr, count)};
}

QString spoken(const OverviewEntry &entry, bool isOld)
{
    QString result = Tr::tr("%1, %2", "two remarks").arg(name(entry.key), letters(entry.depth));
    if (entry.depth)
        result = ended(result, movement(entry));
    if (isOld)
        result = ended(result, {Tr::tr("out of date")});
    if (entry.isAlerting)
        result = ended(result, {Tr::tr("alert firing")});
    return result;
}

QStringList heading(const OverviewConnection &connection)
{
    ConnectionProfile profile = connection.profile;
    profile.name.truncate(longestName);
    return {sentences::connection(profile), visible(profile.name)};
}

QStringList notice(const OverviewConnection &connection, EpochMs now)
{
    const auto since = [&](const QString &what, const QString &sinceWhen) {
        if (!connection.knownAt)
            return QStringList{what};
        return QStringList{sinceWhen.arg(clock(*connection.knownAt, now), sentences::ago(*connection.knownAt, now)),
                           what};
    };
    switch (connection.state) {
    case State::Unreachable:
        return since(Tr::tr("Offline"), Tr::tr("Offline since %1 (%2)", "a time, and how long ago that is"));
    case State::Stale:
        return since(Tr::tr("No updates"), Tr::tr("No updates since %1 (%2)", "a time, and how long ago"));
    case State::Failed:
        return {Tr::tr("Offline")};
    case State::Connecting:
        return {Tr::tr("Connecting…")};
    case State::Closed:
    case State::Fresh:
        break;
    }
    return {};
}

QStringList emptiness(const OverviewConnection &connection)
{
    if (connection.isCalm())
        return {Tr::tr("No dead letters"), Tr::tr("Queues: %1").arg(QLocale().toString(connection.emptyQueues))};
    if (connection.state == State::Fresh && connection.isListed && connection.emptyQueues == 0)
        return {Tr::tr("No queues"), Tr::tr("Nothing to monitor yet")};
    if (connection.state == State::Fresh)
        return {Tr::tr("No data yet"), Tr::tr("Loading queues…")};
    return {};
}

QStringList rest(const OverviewConnection &connection, int shown)
{
    QStringList parts;
    if (const int more = int(connection.entries.size()) - shown; more > 0)
        parts.append(Tr::tr("and %Ln more", "queues that are not shown", more));
    if (connection.emptyQueues > 0 && !connection.entries.empty())
        parts.append(
            Tr::tr("without dead letters: %1", "how many queues").arg(QLocale().toString(connection.emptyQueues)));
    if (parts.isEmpty())
        return {};
    return {parts.join(u" · "_s), parts.first()};
}

QString spoken(const OverviewConnection &connection, int shown, EpochMs now)
{
    QString result = heading(connection).first();
    if (connection.state == State::Closed)
        return ended(result, {Tr::tr("not connected")});
    result = ended(result, notice(connection, now));
    if (connection.state == State::Failed || connection.state == State::Connecting)
        return result;
    result = ended(result, {letters(connection.total)});
    result = ended(result, {forecasttexts::sentence(connection.forecast)});
    return ended(result, rest(connection, shown));
}

Headline headline(const std::vector<OverviewConnection> &connections)
{
    qint64 total = 0;
    int open = 0;
    int calm = 0;
    int alerts = 0;
    int lost = 0;
    int growing = 0;
    bool isTotalKnown = true;
    bool isAllKnown = true; // of where it is going
    const auto isReal
        = [](const OverviewConnection &each) { return each.state != State::Closed && each.profile.instance.isEmpty(); };
    const bool hasReal = std::ranges::any_of(connections, isReal);
    for (const OverviewConnection &connection : connections) {
        if (hasReal && !connection.profile.instance.isEmpty()) // the practice broker
            continue;
        open += connection.state != State::Closed ? 1 : 0;
        calm += connection.isCalm() ? 1 : 0;
        isTotalKnown = isTotalKnown && !connection.mayHaveMoreDlqs;
        lost += connection.isOld() || connection.state == State::Failed ? 1 : 0;
        if (qAddOverflow(total, connection.total.value_or(0), &total))
            total = LLONG_MAX;
        for (const OverviewEntry &entry : connection.entries) {
            alerts += entry.isAlerting ? 1 : 0;
            isTotalKnown = isTotalKnown && entry.depth;
            growing += entry.direction() == Kind::Growing ? 1 : 0;
            isAllKnown = isAllKnown && entry.forecast.kind != Kind::Unknown;
        }
    }
    if (open == 0)
        return {.words = {Tr::tr("No open connections")}};
    if (calm == open)
        return {.words = {Tr::tr("All clear: no dead letters"), Tr::tr("All clear")}, .isCalm = true};
    QStringList parts;
    if (alerts > 0)
        parts.append(Tr::tr("Alerts: %1").arg(QLocale().toString(alerts)));
    if (lost > 0)
        parts.append(Tr::tr("Offline: %1", "how many connections").arg(QLocale().toString(lost)));
    if (growing > 0)
        parts.append(Tr::tr("Growing: %1", "how many queues").arg(QLocale().toString(growing)));
    const QString unknown = isTotalKnown ? QString() : u" + ?"_s;
    const QString sum = Tr::tr("Dead letters: %1").arg(figure(total).first() + unknown);
    if (parts.isEmpty())
        return {.words = isAllKnown ? QStringList{Tr::tr("%1 · no DLQ is growing").arg(sum), sum} : QStringList{sum}};
    const QString troubles = parts.join(u" · "_s);
    const QString shortSum = Tr::tr("Dead letters: %1").arg(figure(total).last() + unknown);
    return {.words = {troubles + u" · "_s + sum, troubles + u" · "_s + shortSum, troubles},
            .isTrouble = alerts + lost > 0};
}

} // namespace dlo::overviewtexts
