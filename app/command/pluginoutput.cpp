// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/pluginoutput.h"

#include "command/counted.h"
#include "command/jsonrecord.h"
#include "views/common/text/sentences.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <array>
#include <span>

using namespace Qt::StringLiterals;

namespace dlo::pluginoutput {

namespace {

QString statusName(CheckStatus status)
{
    static constexpr std::array names{"ok"_L1, "warning"_L1, "critical"_L1, "unknown"_L1};
    return names.at(std::size_t(status));
}

//! A "|" in the text would start the performance data.
QString statusLine(CheckStatus status, QString text)
{
    return u"DLQ %1 - %2"_s.arg(statusName(status).toUpper(), text.replace(u'|', "%7C"_L1));
}

QString subjectOf(const SurveyedDepth &depth)
{
    return depth.group.isEmpty() ? depth.queue : QString(depth.queue + u'/' + depth.group);
}

//! Percent-encoded, so that different names stay different. Consumers disagree on how to escape a quote.
QString labelOf(const SurveyedDepth &depth)
{
    return QString::fromLatin1(subjectOf(depth).toUtf8().toPercentEncoding(" /:@+"));
}

struct GapText
{
    std::optional<QString> code;
    QString text;
};

GapText gapTextOf(const SurveyedDepth &depth)
{
    switch (depth.gap) {
    case SurveyedDepth::Gap::None:
        return depth.isFull ? GapText{u"dlq-full"_s, u" at its length limit, so messages may be lost"_s} : GapText();
    case SurveyedDepth::Gap::NotReported:
        return {u"not-reported"_s, depth.error ? sentences::ofError(*depth.error).what : u"depth not reported"_s};
    case SurveyedDepth::Gap::NoSuchQueue:
        return {codeName(ErrorCode::NoQueue), u"no such queue"_s};
    case SurveyedDepth::Gap::NoDlqMatches:
        return {u"no-dlq"_s, u"matches no DLQ"_s};
    case SurveyedDepth::Gap::NotADlq:
        return {codeName(ErrorCode::LiveQueue), u"not known to be a DLQ; name its DLQ, or see the mark command"_s};
    case SurveyedDepth::Gap::RoleUncertain:
        return {codeName(ErrorCode::QueueRoleUnknown),
                u"may be a DLQ; use the mark command, with --live if it is not"_s};
    case SurveyedDepth::Gap::NoRoute:
        return {u"dead-letters-lost"_s, u"its failed messages reach no DLQ"_s};
    case SurveyedDepth::Gap::TurnedOff:
        return {u"dlq-turned-off"_s, u"its DLQ is turned off"_s};
    case SurveyedDepth::Gap::NoQueueList:
        return {u"discovery-incomplete"_s,
                depth.error ? sentences::ofError(*depth.error).what
                            : u"the queues cannot be listed; name the DLQs to check"_s};
    case SurveyedDepth::Gap::NoSuchGroup:
        return {u"unknown-group"_s, u"no such consumer group"_s};
    }
    return {};
}

//! The worst DLQs by name. It has to fit into a notification.
QString summaryOf(const DepthCheck &check, std::vector<SurveyedDepth> depths)
{
    constexpr std::size_t mostNamedInSummary = 5;
    std::ranges::stable_sort(depths, std::greater(), [&check](const SurveyedDepth &each) {
        return std::tuple(severityOf(check.statusOf(each)), each.gap == SurveyedDepth::Gap::TurnedOff, each.depth);
    });
    QStringList parts;
    for (const SurveyedDepth &each : std::span(depths).first(std::min(depths.size(), mostNamedInSummary))) {
        const CheckStatus status = check.statusOf(each);
        QString part = subjectOf(each) + u": "_s + (each.depth ? QString::number(*each.depth) : QString())
            + gapTextOf(each).text;
        if (status == CheckStatus::Warning || status == CheckStatus::Critical)
            part += u" (%1)"_s.arg(statusName(status));
        parts += part;
    }
    if (const qsizetype rest = std::ssize(depths) - parts.size(); rest > 0)
        parts += u"and "_s + counted(rest, u"more DLQ", u"more DLQs");
    return parts.join(u", "_s);
}

QByteArray checkRecord(CheckStatus status, const QString &message, const std::optional<QString> &code,
                       const QByteArrayList &queues)
{
    return JsonRecord()
        .text("status", statusName(status))
        .number("exitCode", int(status))
        .text("code", code)
        .text("message", message)
        .array("queues", queues)
        .takeAs("check");
}

} // namespace

void reportFailuresAsUnknown(CommandOutput &out)
{
    out.setFailureHandler([&out, isReported = false](const QString &message, const Error &error) mutable {
        if (std::exchange(isReported, true))
            return unknownExitCode;
        out.result(statusLine(CheckStatus::Unknown, message),
                   checkRecord(CheckStatus::Unknown, message, error.code, {}));
        return unknownExitCode;
    });
}

QString line(const DepthCheck &check, const std::vector<SurveyedDepth> &depths)
{
    const auto rangeText = [](const std::optional<CheckRange> &range) { return range ? range->toString() : QString(); };
    QStringList performance;
    for (const SurveyedDepth &each : depths) {
        if (each.depth || each.gap == SurveyedDepth::Gap::NotReported)
            performance += u"'%1'=%2;%3;%4;0"_s.arg(labelOf(each), each.depth ? QString::number(*each.depth) : u"U"_s,
                                                    rangeText(check.warning), rangeText(check.critical));
    }
    const QString text = statusLine(check.statusOf(depths), summaryOf(check, depths));
    return performance.isEmpty() ? text : QString(text + u" | "_s + performance.join(u' '));
}

QByteArray record(const DepthCheck &check, const std::vector<SurveyedDepth> &depths)
{
    QByteArrayList queues;
    std::optional<QString> firstCode;
    for (const SurveyedDepth &each : depths) {
        const auto code = gapTextOf(each).code;
        firstCode = firstCode || each.gap == SurveyedDepth::Gap::TurnedOff ? firstCode : code;
        queues += JsonRecord()
                      .text("queue", each.queue)
                      .textOrNull("group", each.group)
                      .number("deadLetters", each.depth)
                      .text("status", statusName(check.statusOf(each)))
                      .text("code", code)
                      .take();
    }
    return checkRecord(check.statusOf(depths), summaryOf(check, depths), firstCode, queues);
}

} // namespace dlo::pluginoutput
