// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The half of DepthPane that turns what was read into what is drawn and said.

#include "views/depth/depthpane.h"

#include "depth/depthkeeper.h"
#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/common/sentences.h"
#include "views/common/timerange.h"
#include "views/common/visibletext.h"
#include "views/depth/brushbar.h"
#include "views/depth/depthchartview.h"
#include "views/depth/depthlegend.h"
#include "views/depth/depthloader.h"
#include "views/depth/depthtexts.h"
#include "views/depth/depthtools.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr EpochMs holdNow = DepthSeries::defaultGapLimit; //!< so old may be what is told of the present
constexpr int pixelsPerBar = 14;

QString number(qint64 value)
{
    return QLocale().toString(value);
}

} // namespace

bool DepthPane::isHidden(const DepthSeriesShown &series) const
{
    return m_hidden.contains(series.curve.key);
}

std::vector<const DepthCurve *> DepthPane::drawnCurves() const
{
    std::vector<const DepthCurve *> curves;
    for (const auto &series : m_loader->loaded().series) {
        if (!isHidden(series))
            curves.push_back(&series.curve);
    }
    return curves;
}

void DepthPane::compose()
{
    const auto &loaded = m_loader->loaded();
    auto drawing = std::make_shared<DepthDrawing>();
    const auto curves = drawnCurves();
    drawing->origin = loaded.span.from;
    drawing->stacked = m_tools->isStacked();
    m_stack = drawing->stacked ? depthsums::stacked(curves, loaded.bucket) : std::vector<DepthCurve>();
    size_t row = 0;
    for (const auto &series : loaded.series) {
        if (!isHidden(series))
            drawing->lines.push_back({series.slot, drawing->stacked ? m_stack[row++] : series.curve});
    }
    if (!m_stack.empty()) // of the sum nothing is known where one of them has a gap
        drawing->gaps = depthsums::gaps(std::array{std::as_const(m_stack).data()}, loaded.span, m_clock());
    else if (!loaded.isEmpty() && !curves.empty())
        drawing->gaps = depthsums::gaps(curves, loaded.span, m_clock());
    if (m_tools->hasArrivals())
        addBars(*drawing);
    drawing->marks = m_marks;
    std::ranges::copy_if(m_thresholds, std::back_inserter(drawing->thresholds), [&](const DepthThreshold &threshold) {
        return threshold.queue.isEmpty() || std::ranges::any_of(curves, [&](const DepthCurve *curve) {
                   return curve->key.first == threshold.queue;
               });
    });
    m_drawing = std::move(drawing);
    m_view->setDrawing(m_drawing);
    m_largest = 0;
    place();
    reflectValues();
}

//! Of the queues: what arrives in a group of a queue arrives in the queue.
void DepthPane::addBars(DepthDrawing &drawing) const
{
    const auto curves = drawnCurves();
    std::vector<const DepthCurve *> counted;
    std::ranges::copy_if(curves, std::back_inserter(counted), [&](const DepthCurve *curve) {
        const DepthKey queue(curve->key.first, QString());
        return curve->key == queue || std::ranges::find(curves, queue, &DepthCurve::key) == curves.end();
    });
    const EpochMs step = depthsums::barStep(counted, m_span, std::max(1, m_view->viewport()->width() / pixelsPerBar));
    const EpochMs offset = EpochMs(QDateTime::fromMSecsSinceEpoch(m_span.to).offsetFromUtc()) * 1000;
    drawing.bars = depthsums::bars(counted, step, offset);
    for (const DepthBar &bar : drawing.bars) {
        if (bar.to > m_span.from && bar.from < m_span.to)
            drawing.largestBar = std::max({drawing.largestBar, bar.arrived, bar.redriven});
    }
}

qint64 DepthPane::largest() const
{
    qint64 result = 0;
    if (!m_drawing)
        return result;
    for (const auto &line : m_drawing->lines)
        result = std::max(result, depthsums::largest(line.curve, m_span));
    const qint64 ofLines = result;
    for (const DepthThreshold &threshold : m_drawing->thresholds) {
        if (threshold.depth <= 3 * ofLines) // one far above would press the lines flat
            result = std::max(result, threshold.depth);
    }
    return result;
}

void DepthPane::place()
{
    if (!isVisible())
        return;
    m_largest = std::max(m_largest, largest());
    m_view->show({.span = m_span,
                  .largest = m_largest,
                  .logarithmic = m_tools->isLogarithmic(),
                  .bars = m_tools->hasArrivals()});
}

void DepthPane::reflectLegend()
{
    QList<DepthLegend::Row> rows;
    for (const auto &series : m_loader->loaded().series)
        rows.append({series.slot, depthtexts::name(series), !isHidden(series)});
    m_legend->setRows(rows);
    m_legend->setVisible(!rows.isEmpty());
    m_tools->setCanSave(!m_loader->loaded().isEmpty());
}

void DepthPane::reflectValues()
{
    const auto at = m_view->pointedTime();
    QStringList values;
    for (const auto &series : m_loader->loaded().series) {
        const DepthPoint *point
            = at ? depthsums::pointAt(series.curve, *at) : depthsums::pointAt(series.curve, m_clock(), holdNow);
        values.append(!at && point ? number(point->last) : depthtexts::shortDepth(point));
    }
    m_legend->setValues(values);
    if (m_loader->loaded().isEmpty())
        m_readout->setText({});
    else if (at)
        m_readout->setText(readout(*at));
    else
        m_readout->setText(tr("%1 · Hover over the chart for values", "the time that is shown")
                               .arg(sentences::timeRange(m_span.from, m_span.to, m_clock())));
}

QString DepthPane::readout(EpochMs at) const
{
    QStringList parts{depthtexts::moment(at, m_clock())};
    if (const DepthMark *mark = m_view->pointedMark())
        parts.append(visible(mark->text));
    const auto bar
        = std::ranges::find_if(m_drawing->bars, [&](const DepthBar &each) { return each.from <= at && at < each.to; });
    if (bar != m_drawing->bars.end())
        parts.append(tr("%1 arrived, %2 redriven in %3", "numbers of messages, and a time such as 5 min")
                         .arg(number(bar->arrived), number(bar->redriven), depthtexts::length(bar->to - bar->from)));
    if (!m_stack.empty())
        parts.append(tr("Total: %1").arg(depthtexts::depth(depthsums::pointAt(m_stack.back(), at))));
    bool known = false;
    QStringList depths;
    for (const auto &series : m_loader->loaded().series) {
        if (isHidden(series))
            continue;
        const DepthPoint *point = depthsums::pointAt(series.curve, at);
        known = known || point;
        depths.append(tr("%1: %2", "a queue and its depth").arg(depthtexts::name(series), depthtexts::depth(point)));
    }
    if (known)
        parts.append(depths);
    else
        parts.append(at > m_clock() ? tr("in the future") : tr("no data for this time"));
    return parts.join(u" · "_s);
}

void DepthPane::reflectBrush()
{
    const auto brush = m_view->brush();
    m_brush->setVisible(brush.has_value());
    if (brush)
        m_brush->setRange(tr("Selected: %1").arg(sentences::timeRange(brush->from, brush->to, m_clock())));
}

void DepthPane::reflectEmptiness()
{
    const bool empty = m_loader->loaded().isEmpty();
    m_empty->setVisible(empty);
    if (!m_loader->hasSource())
        m_empty->setText(tr("Connect to a broker to see DLQ depth over time."));
    else if (m_loader->loaded().series.empty() && m_loader->isReading())
        m_empty->setText(tr("Loading history…"));
    else if (m_loader->loaded().series.empty())
        m_empty->setText(tr("No data yet. DLQ depth is recorded while Dead Letter Office is running."));
    else
        m_empty->setText(tr("No data from %1. Choose a longer time range or click Now.")
                             .arg(sentences::timeRange(m_span.from, m_span.to, m_clock())));
    const auto failed = [](const std::optional<Error> &error) { return error && error->kind != ErrorKind::Cancelled; };
    const auto &asked = m_session ? m_session->depth().error() : std::nullopt;
    if (failed(m_loader->error()) && m_keeper)
        m_banner->show(Banner::Kind::Warning, depthtexts::trouble({.code = m_loader->error()->code}));
    else if (failed(asked) && empty)
        m_banner->show(Banner::Kind::Warning, sentences::ofError(*asked));
    else
        m_banner->dismiss();
}

void DepthPane::reflectTrouble()
{
    if (m_keeper && m_keeper->trouble())
        m_notice->show(Banner::Kind::Warning, depthtexts::trouble(*m_keeper->trouble()));
}

} // namespace dlo
