// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthcheck.h"

#include "base/core/typedvalue.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<CheckRange> CheckRange::parse(const QString &text)
{
    const QString clean = typedvalue::unwrapped(text);
    CheckRange range{.alertsInside = clean.startsWith(u'@')};
    const QStringList parts = clean.mid(range.alertsInside ? 1 : 0).split(u':');
    const bool hasStart = parts.size() == 2 && !parts.first().isEmpty();
    if (parts.size() > 2)
        return std::nullopt;
    if (hasStart)
        range.start = typedvalue::count(parts.first());
    range.end = typedvalue::count(parts.last());
    const bool isOpenEnded = hasStart && range.start && parts.last().isEmpty();
    if ((!range.start && parts.first() != u'~') || (!range.end && !isOpenEnded))
        return std::nullopt;
    return range.start && range.end && *range.start > *range.end ? std::nullopt : std::optional(range);
}

bool CheckRange::alerts(qint64 value) const
{
    return alertsInside == (value >= start.value_or(value) && value <= end.value_or(value));
}

QString CheckRange::toString() const
{
    QString text = alertsInside ? u"@"_s : QString();
    if (start != 0 || !end)
        text += (start ? QString::number(*start) : u"~"_s) + u':';
    return end ? text + QString::number(*end) : text;
}

CheckStatus DepthCheck::statusOf(const SurveyedDepth &depth) const
{
    if (!depth.depth)
        return depth.gap == SurveyedDepth::Gap::TurnedOff ? CheckStatus::Ok : CheckStatus::Unknown;
    if (critical && critical->alerts(*depth.depth))
        return CheckStatus::Critical;
    if (warning && warning->alerts(*depth.depth))
        return CheckStatus::Warning;
    return depth.isFull ? CheckStatus::Unknown : CheckStatus::Ok;
}

void DepthCheck::dropHarmless(std::vector<SurveyedDepth> &depths) const
{
    std::erase_if(depths, [this](const SurveyedDepth &each) {
        return statusOf(SurveyedDepth{.depth = each.depthIfDlq}) == CheckStatus::Ok;
    });
}

CheckStatus DepthCheck::statusOf(const std::vector<SurveyedDepth> &depths) const
{
    const auto isTurnedOff = [](const SurveyedDepth &each) { return each.gap == SurveyedDepth::Gap::TurnedOff; };
    auto worst = std::ranges::all_of(depths, isTurnedOff) ? CheckStatus::Unknown : CheckStatus::Ok;
    for (const SurveyedDepth &depth : depths)
        worst = std::ranges::max(worst, statusOf(depth), {}, severityOf);
    return worst;
}

} // namespace dlo
