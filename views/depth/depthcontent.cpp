// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthcontent.h"

#include "core/displaytime.h"
#include "depth/depthseries.h"
#include "views/depth/depthtexts.h"

#include <QLocale>

#include <algorithm>
#include <array>
#include <utility>
#include <map>
#include <ranges>

namespace dlo {

namespace {

constexpr EpochMs holdNow = DepthSeries::defaultGapLimit; //!< the oldest sample that still counts as current
constexpr int pixelsPerBar = 14;

//! What arrives in a group also arrives in its queue, and is counted once.
void addArrivalBars(DepthDrawing &drawing, depthsums::Curves curves, const DepthContent::Options &options)
{
    std::vector<const DepthCurve *> counted;
    std::ranges::copy_if(curves, std::back_inserter(counted), [&](const DepthCurve *curve) {
        const DepthKey queue(curve->key.first, QString());
        return curve->key == queue || std::ranges::find(curves, queue, &DepthCurve::key) == curves.end();
    });
    const DepthSpan &span = options.span;
    const EpochMs step = depthsums::barStep(counted, span, std::max(1, options.width / pixelsPerBar));
    drawing.bars = depthsums::bars(counted, step, EpochMs(DisplayTime::at(span.to).offsetFromUtc()) * 1000);
    for (const DepthBar &bar : drawing.bars) {
        if (bar.to > span.from && bar.from < span.to)
            drawing.largestBar = std::max({drawing.largestBar, bar.arrived, bar.redriven});
    }
}

//! A queue includes its groups, but two groups of a queue have nothing in common.
bool belongsTo(const DepthMark &mark, const QList<DepthKey> &selected)
{
    return selected.isEmpty() || std::ranges::any_of(selected, [&mark](const DepthKey &shown) {
               return std::ranges::any_of(mark.keys, [&shown](const DepthKey &key) {
                   return key.first == shown.first
                       && (key.second.isEmpty() || shown.second.isEmpty() || key.second == shown.second);
               });
           });
}

bool appliesTo(const DepthThreshold &threshold, depthsums::Curves curves)
{
    return std::ranges::any_of(curves, [&threshold](const DepthCurve *curve) {
        return (threshold.queue.isEmpty() || threshold.queue == curve->key.first)
            && (threshold.group.isEmpty() || threshold.group == curve->key.second);
    });
}

} // namespace

DepthContent::DepthContent(const DepthLoader &loader)
    : m_loader(loader)
    , m_drawing(std::make_shared<DepthDrawing>())
{ }

void DepthContent::setHidden(const DepthKey &key, bool hidden)
{
    if (hidden)
        m_hidden.insert(key);
    else
        m_hidden.remove(key);
}

bool DepthContent::isHidden(const DepthSeriesShown &series) const
{
    return m_hidden.contains(series.curve.key);
}

void DepthContent::setMarks(const QList<DepthMark> &marks)
{
    m_marks = marks;
    std::ranges::sort(m_marks, {}, &DepthMark::at);
}

void DepthContent::compose(const Options &options)
{
    const auto &loaded = m_loader.loaded();
    auto drawing = std::make_shared<DepthDrawing>();
    drawing->origin = loaded.span.from;
    drawing->stacked = options.stacked;
    std::vector<const DepthCurve *> curves;
    for (const auto &series : loaded.series) {
        if (isHidden(series))
            continue;
        curves.push_back(&series.curve);
        drawing->lines.push_back({series.slot, options.stacked ? DepthCurve() : series.curve});
    }
    if (options.stacked && !curves.empty()) {
        auto stack = depthsums::stacked(curves, loaded.bucket);
        // The sum is unknown wherever one of its parts has a gap.
        drawing->gaps = depthsums::gaps(std::array{std::as_const(stack).data()}, loaded.span, options.now);
        for (size_t row = 0; row < stack.size(); ++row)
            drawing->lines[row].curve = std::move(stack[row]);
    } else if (!loaded.isEmpty() && !curves.empty()) {
        drawing->gaps = depthsums::gaps(curves, loaded.span, options.now);
    }
    if (options.arrivals)
        addArrivalBars(*drawing, curves, options);
    std::ranges::copy_if(m_marks, std::back_inserter(drawing->marks),
                         [&loaded](const DepthMark &mark) { return belongsTo(mark, loaded.selected); });
    std::ranges::copy_if(m_thresholds, std::back_inserter(drawing->thresholds),
                         [&curves](const DepthThreshold &threshold) { return appliesTo(threshold, curves); });
    m_drawing = std::move(drawing);
}

qint64 DepthContent::largest(const DepthSpan &span) const
{
    qint64 result = 0;
    for (const auto &line : m_drawing->lines)
        result = std::max(result, depthsums::largest(line.curve, span));
    const qint64 ofLines = result;
    for (const DepthThreshold &threshold : m_drawing->thresholds) {
        if (threshold.depth <= 3 * ofLines) // one far above would flatten the lines
            result = std::max(result, threshold.depth);
    }
    return result;
}

bool DepthContent::hasGap(const DepthSpan &span) const
{
    return std::ranges::any_of(m_drawing->gaps,
                               [&span](const DepthSpan &gap) { return gap.to > span.from && gap.from < span.to; });
}

std::vector<const DepthSeriesShown *> DepthContent::legendSeries() const
{
    std::vector<const DepthSeriesShown *> sorted;
    sorted.reserve(m_loader.loaded().series.size());
    for (const auto &series : m_loader.loaded().series)
        sorted.push_back(&series);
    std::ranges::stable_sort(sorted, std::ranges::greater(), [](const DepthSeriesShown *series) {
        const auto &runs = series->curve.runs;
        return std::pair(series->others == 0, runs.empty() || runs.back().empty() ? -1 : runs.back().back().last);
    });
    return sorted;
}

QList<DepthLegend::Row> DepthContent::legendRows() const
{
    QList<DepthLegend::Row> rows;
    for (const DepthSeriesShown *series : legendSeries())
        rows.append({series->slot, depthtexts::name(*series), !isHidden(*series)});
    return rows;
}

QStringList DepthContent::legendValues(std::optional<EpochMs> at, EpochMs now) const
{
    QStringList values;
    for (const DepthSeriesShown *series : legendSeries()) {
        const DepthPoint *point
            = at ? depthsums::pointAt(series->curve, *at) : depthsums::pointAt(series->curve, now, holdNow);
        values.append(!at && point ? QLocale().toString(point->last) : depthtexts::shortDepth(point));
    }
    return values;
}

QList<DepthTooltip::Row> DepthContent::readout(EpochMs at, EpochMs now) const
{
    QList<DepthTooltip::Row> parts;
    const auto bar
        = std::ranges::find_if(m_drawing->bars, [&](const DepthBar &each) { return each.from <= at && at < each.to; });
    if (bar != m_drawing->bars.end())
        parts.emplace_back(tr("%1 arrived, %2 redriven in %3", "numbers of messages, and a time such as 5 min")
                               .arg(QLocale().toString(bar->arrived), QLocale().toString(bar->redriven),
                                    depthtexts::length(bar->to - bar->from)));
    if (m_drawing->stacked && !m_drawing->lines.empty())
        parts.emplace_back(
            tr("Total: %1").arg(depthtexts::depth(depthsums::pointAt(m_drawing->lines.back().curve, at))));
    std::multimap<qint64, DepthTooltip::Row, std::greater<>> depths;
    for (const auto &series : m_loader.loaded().series) {
        const DepthPoint *point = depthsums::pointAt(series.curve, at);
        if (!isHidden(series))
            depths.insert(
                {point ? point->most : -1, {depthtexts::name(series), depthtexts::depth(point), series.slot}});
    }
    if (!depths.empty() && depths.begin()->first >= 0)
        std::ranges::copy(depths | std::views::values, std::back_inserter(parts));
    else
        parts.emplace_back(at > now ? tr("in the future") : tr("no data for this time"));
    return parts;
}

} // namespace dlo
