// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/prometheusoutput.h"

#include "views/common/text/visibletext.h"

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::prometheusoutput {

namespace {

//! The format escapes only \, " and the line feed. Other control characters are spelled out, as in all output.
QByteArray prometheusLabel(QByteArrayView name, const QString &value)
{
    QStringList lines = value.split(u'\n');
    for (QString &line : lines)
        line = visible(line).replace(u'\\', "\\\\"_L1).replace(u'"', "\\\""_L1);
    return name.toByteArray() + "=\"" + lines.join("\\n"_L1).toUtf8() + '"';
}

//! The format wants all samples of a metric together, and each set of labels once.
struct Gauge
{
    QByteArray name;
    QByteArray help;
    QMap<QByteArray, QByteArray> samples = {}; //!< by labels

    void set(const QByteArray &labels, std::optional<qint64> value)
    {
        if (value)
            samples.insert(labels, QByteArray::number(*value));
    }
    [[nodiscard]] QByteArray lines() const
    {
        if (samples.isEmpty())
            return {};
        QByteArray text = "# HELP " + name + ' ' + help + "\n# TYPE " + name + " gauge\n";
        for (const auto &[labels, value] : samples.asKeyValueRange())
            text += name + '{' + labels + "} " + value + '\n';
        return text;
    }
};

//! As labels. Causes that are shortened to the same text are added up.
std::vector<std::pair<QByteArray, qint64>> largestCauseLabels(const QMap<QString, qint64> &causes)
{
    QMap<QByteArray, qint64> counts;
    for (const auto &[title, count] : causes.asKeyValueRange()) {
        const bool splitsPair = title.size() > longestCause && title.at(longestCause).isLowSurrogate();
        counts[prometheusLabel("cause", title.left(longestCause - (splitsPair ? 1 : 0)))] += count;
    }
    std::vector<std::pair<QByteArray, qint64>> largest(counts.constKeyValueBegin(), counts.constKeyValueEnd());
    std::ranges::stable_sort(largest, std::greater(), [](const auto &cause) { return cause.second; });
    largest.resize(std::min(largest.size(), size_t(mostCauses)));
    return largest;
}

} // namespace

QByteArray text(const QString &connection, const std::optional<std::vector<QueueMetrics>> &queues)
{
    Gauge up{"dlo_up", "Whether the broker's DLQs could be checked."};
    Gauge queueUp{"dlo_queue_up", "Whether the depth of the DLQ is known."};
    Gauge read{"dlo_queue_read", "Whether all messages of the DLQ were read."};
    Gauge full{"dlo_queue_full", "1 if the DLQ is at its length limit, so that messages may be lost."};
    Gauge open{"dlo_open_messages", "Open messages in the DLQ."};
    Gauge undecided{"dlo_undecided_messages", "Open messages that need a decision."};
    Gauge age{"dlo_oldest_message_age_seconds", "Time since the oldest open message failed, or else was sent."};
    Gauge causes{"dlo_cause_messages", "Open messages of each of the largest failure causes."};
    const QByteArray ofConnection = prometheusLabel("connection", connection);
    up.set(ofConnection, queues ? 1 : 0);
    for (const QueueMetrics &each : queues.value_or(std::vector<QueueMetrics>())) {
        QByteArray labels = ofConnection + ',' + prometheusLabel("queue", each.queue);
        if (!each.group.isEmpty())
            labels += ',' + prometheusLabel("group", each.group);
        queueUp.set(labels, each.open ? 1 : 0);
        read.set(labels, each.isRead ? 1 : 0);
        if (each.isFull)
            full.set(labels, 1);
        open.set(labels, each.open);
        undecided.set(labels, each.undecided);
        age.set(labels, each.oldestAgeMs.transform([](qint64 ms) { return std::max<qint64>(0, ms) / 1000; }));
        for (const auto &[cause, count] : largestCauseLabels(each.causes))
            causes.set(labels + ',' + cause, count);
    }
    QByteArray all;
    for (const Gauge *gauge : {&up, &queueUp, &read, &full, &open, &undecided, &age, &causes})
        all += gauge->lines();
    return all;
}

} // namespace dlo::prometheusoutput
