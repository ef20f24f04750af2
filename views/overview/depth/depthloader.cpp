// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthloader.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "monitoring/depth/depthkeeper.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "triage/sharing/filebroker.h"

#include <algorithm>

namespace dlo {

namespace {

constexpr qsizetype pointBudget = 400'000; //!< of one request; hundreds of queues get fewer points each
constexpr int pixelsPerBar = 14;
constexpr int hoursSearchedForRise = 30 * 24;

using KeysByBroker = QMap<QString, QList<DepthKey>>;

QCoro::Task<Result<DepthCurve>> readTotal(QPointer<DepthKeeper> keeper, KeysByBroker keys, DepthSpan span, int points,
                                          std::stop_token stop)
{
    points = std::max(100, std::min(points, int(pointBudget / std::ranges::distance(keys | std::views::join))));
    std::vector<DepthCurve> all;
    for (const auto &[broker, ofBroker] : keys.asKeyValueRange()) {
        if (!keeper)
            co_return fail(closedError());
        auto curves = co_await keeper->curves(broker, ofBroker, span.from, span.to, points, stop);
        if (!curves)
            co_return fail(curves.error());
        std::ranges::move(*curves, std::back_inserter(all));
    }
    co_return co_await onWorker(&depthsums::sum, std::move(all), span.length() / points);
}

//! Adds what follows from the total and the causes. The latest depth counts as current for \a validFor ms.
DepthDrawing completeDrawing(DepthDrawing drawing, int pixels, EpochMs now, EpochMs validFor)
{
    if (drawing.isEmpty())
        return drawing;
    drawing.stack.endWhenEmptied(drawing.total);
    for (const auto &run : drawing.total.runs) {
        std::ranges::transform(run, std::back_inserter(drawing.depths.emplace_back()),
                               [&drawing](const DepthPoint &point) { return drawing.stack.depthsAt(point); });
    }
    drawing.bars
        = depthsums::bars(drawing.total, depthsums::barStep(drawing.total, drawing.span, pixels / pixelsPerBar),
                          EpochMs(DisplayTime::at(drawing.span.to).offsetFromUtc()) * 1000);
    if (const DepthPoint end = drawing.total.runs.back().back(); now < end.until + validFor) {
        DepthPoint held{.at = end.until, .until = end.until, .origin = end.origin};
        held.least = held.most = held.last = end.last;
        drawing.depths.back().push_back(drawing.stack.depthsAt(held));
        held.until += validFor;
        drawing.total.runs.back().push_back(held);
    }
    drawing.stretches = depthsums::stretches(drawing.total, drawing.covered());
    return drawing;
}

} // namespace

DepthLoader::DepthLoader(DepthKeeper &keeper, QObject *parent)
    : QObject(parent)
    , m_keeper(&keeper)
{ }

DepthLoader::~DepthLoader()
{
    m_stop.request_stop();
}

void DepthLoader::clear()
{
    m_stop.request_stop();
    m_drawing = std::make_shared<DepthDrawing>();
    m_error.reset();
    m_endOfFile.reset();
    m_colours.clear(); // The first colours are the easiest to tell apart.
    m_loading = false;
    Q_EMIT changed();
}

void DepthLoader::load(const QList<QPointer<Session>> &sessions, const Request &request)
{
    if (!m_keeper)
        return;
    std::exchange(m_stop, {}).request_stop();
    m_loading = true;
    const std::stop_token stop = m_stop.get_token();
    QCoro::connect(read(sessions, request, stop), this, [this, stop](Result<DepthDrawing> drawing) {
        if (stop.stop_requested())
            return;
        m_loading = false;
        m_error = drawing ? std::nullopt : std::optional(drawing.error());
        if (drawing)
            m_drawing = std::make_shared<DepthDrawing>(std::move(*drawing));
        m_colours.insert(m_drawing->stack.colours());
        Q_EMIT changed();
    });
}

QCoro::Task<Result<DepthDrawing>> DepthLoader::read(QList<QPointer<Session>> sessions, Request request,
                                                    std::stop_token stop)
{
    // The destructor requests a stop, so members are safe to use while this is false.
    const auto isCancelled = [&] { return stop.stop_requested() || sessions.contains(nullptr) || !m_keeper; };
    const QPointer<Session> first = sessions.first();
    const EpochMs now = first->depth().now();
    const EpochMs validFor = first->depth().error() ? 0 : first->depth().gapLimit();
    DepthDrawing drawing{.span = request.span};
    KeysByBroker keys;
    QMap<DepthKey, SharedFailureHistory> histories;
    for (const QPointer<Session> &session : std::as_const(sessions)) {
        const QString broker = session->addressKey();
        const auto known = co_await m_keeper->keys(broker);
        if (!known)
            co_return fail(known.error());
        if (isCancelled())
            co_return drawing;
        for (const DepthKey &key : depthsums::countedKeys(*known, request.selected)) {
            keys[broker] += key;
            drawing.keys += key;
            if (const auto history = session->index().history(key)) // two brokers can have queues of one name
                histories.insert({key.first, session == first ? key.second : broker}, history);
        }
    }
    if (drawing.keys.isEmpty())
        co_return drawing;

    drawing.stack
        = co_await onWorker([histories, colours = m_colours, now] { return CauseStack(histories, colours, now); });
    if (isCancelled())
        co_return drawing;

    if (const CauseStack &stack = drawing.stack; !stack.causes().empty()) {
        if (FileBroker::of(first))
            m_endOfFile = std::min(now, stack.lastFailure() + stack.onsetAge(stack.lastFailure()) / 20);
        const EpochMs end = m_endOfFile.value_or(now);
        if (request.fitsRange)
            drawing.span = DepthSpan::reaching(stack.onsetAge(end), end);
    } else if (request.fitsRange) {
        const DepthSpan month = DepthSpan::last(EpochMs(3'600'000) * hoursSearchedForRise, now);
        const auto past = co_await readTotal(m_keeper, keys, month, hoursSearchedForRise, stop);
        if (isCancelled())
            co_return drawing;
        drawing.span = DepthSpan::reaching(std::max<EpochMs>(past ? depthsums::riseAge(*past, now) : 0, 600'000), now);
    }

    auto total = co_await readTotal(m_keeper, keys, drawing.covered(), 3 * request.pixels, stop);
    if (!total)
        co_return fail(total.error());
    drawing.total = std::move(*total);
    co_return co_await onWorker(&completeDrawing, std::move(drawing), request.pixels, now, validFor);
}

} // namespace dlo
