// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthloader.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "monitoring/depth/causecolours.h"
#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/keptpoint.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "triage/sharing/filebroker.h"

#include <algorithm>

namespace dlo {

namespace {

constexpr qsizetype pointBudget = 400'000; //!< of one request; hundreds of queues get fewer points each
constexpr int pixelsPerBar = 14;
constexpr int hoursSearchedForRise = 30 * 24;

struct CountedKeys
{
    QMap<QString, QList<DepthKey>> byBroker = {};
    QHash<QString, EpochMs> validFor = {}; //!< by broker; 0 if it is still connecting, or cannot be read
};

QCoro::Task<Result<DepthCurve>> readTotal(QPointer<DepthKeeper> keeper, CountedKeys keys, DepthSpan span, int points,
                                          std::stop_token stop)
{
    const auto keyCount = std::ranges::distance(keys.byBroker | std::views::join);
    points = std::max(100, std::min(points, int(pointBudget / keyCount)));
    std::vector<DepthCurve> all;
    for (const auto &[broker, ofBroker] : keys.byBroker.asKeyValueRange()) {
        if (!keeper)
            co_return fail(closedError());
        auto curves = co_await keeper->curves(broker, ofBroker, span.from, span.to, points, stop);
        if (!curves)
            co_return fail(curves.error());
        depthsums::holdLatest(*curves, keys.validFor.value(broker));
        std::ranges::move(*curves, std::back_inserter(all));
    }
    co_return co_await onWorker(&depthsums::sum, std::move(all), span.length() / points);
}

DepthDrawing completeDrawing(DepthDrawing drawing, const DepthCurve &counts, int pixels,
                             const StackedCurve::Timing &timing)
{
    static_cast<StackedCurve &>(drawing) = StackedCurve::of(drawing.stack, counts, timing);
    if (drawing.isEmpty())
        return drawing;
    drawing.bars = depthsums::bars(counts, depthsums::barStep(counts, drawing.span, pixels / pixelsPerBar),
                                   EpochMs(DisplayTime::at(drawing.span.to).offsetFromUtc()) * 1000);
    drawing.stretches = depthsums::stretches(drawing.total, drawing.covered());
    return drawing;
}

//! How much older than its sample a count in their total can be.
EpochMs countLag(const QList<QPointer<Session>> &sessions)
{
    EpochMs lag = 0;
    for (Session *session : sessions) {
        const EpochMs held = sessions.size() > 1 ? session->depth().interval().count() : 0;
        const Capabilities &can = session->info().capabilities;
        // A colleague's marks are counted only once they have reached this computer.
        const int seconds = can.settlement == Settlement::MarkHandled ? 30 : can.depthLagSeconds;
        lag = std::max(lag, EpochMs(1000) * seconds + held);
    }
    constexpr EpochMs longestPoll = 2000;
    return lag + longestPoll;
}

} // namespace

DepthLoader::DepthLoader(DepthKeeper &keeper, QSettings &settings, QObject *parent)
    : QObject(parent)
    , m_keeper(&keeper)
    , m_settings(settings)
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
        if (drawing) {
            drawing->stack.setLooks(causecolours::looksOf(drawing->stack.rankedKeys(), m_settings));
            m_drawing = std::make_shared<DepthDrawing>(std::move(*drawing));
        }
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
    StackedCurve::Timing timing{
        .lag = countLag(sessions), .now = now, .validFor = first->depth().error() ? 0 : first->depth().gapLimit()};
    DepthDrawing drawing;
    drawing.span = request.span;
    CountedKeys keys;
    QMap<DepthKey, SharedFailureHistory> histories;
    for (const QPointer<Session> &session : std::as_const(sessions)) {
        const QString broker = session->addressKey();
        const auto known = co_await m_keeper->keys(broker);
        if (!known)
            co_return fail(known.error());
        if (isCancelled())
            co_return drawing;
        if (!session->depth().error() && session->depth().sampledAt() > 0)
            keys.validFor.insert(broker, session->depth().gapLimit());
        for (const DepthKey &key : depthsums::countedKeys(*known, request.selected)) {
            keys.byBroker[broker] += key;
            drawing.keys += key;
            if (const auto history = session->index().history(key)) // two brokers can have queues of one name
                histories.insert({key.first, session == first ? key.second : broker}, history);
        }
    }
    if (drawing.keys.isEmpty())
        co_return drawing;

    const QByteArrayList shown = m_drawing->stack.rankedKeys();
    const CauseStack::Preference preference{.since = std::min(request.span.from, now - depthDay),
                                            .decided = request.decided,
                                            .shown = {shown.begin(), shown.end()}};
    drawing.stack = co_await onWorker([histories, preference] { return CauseStack(histories, preference); });
    if (isCancelled())
        co_return drawing;

    if (const CauseStack &stack = drawing.stack; stack.lastFailure() > 0) {
        if (FileBroker::of(first))
            m_endOfFile = std::min(now, stack.lastFailure() + stack.onsetAge(stack.lastFailure()) / 20);
        const EpochMs end = m_endOfFile.value_or(now);
        if (request.fitsCauses)
            drawing.span = DepthSpan::reaching(stack.onsetAge(end), end);
    } else if (request.fitsRise) {
        const DepthSpan month = DepthSpan::last(EpochMs(3'600'000) * hoursSearchedForRise, now);
        const auto past = co_await readTotal(m_keeper, keys, month, hoursSearchedForRise, stop);
        if (isCancelled())
            co_return drawing;
        drawing.span = DepthSpan::reaching(std::max<EpochMs>(past ? depthsums::riseAge(*past, now) : 0, 600'000), now);
    }

    auto total = co_await readTotal(m_keeper, keys, drawing.covered(), 3 * request.pixels, stop);
    if (!total)
        co_return fail(total.error());
    timing.step = std::max<EpochMs>(1, drawing.span.length() / request.pixels);
    co_return co_await onWorker(&completeDrawing, std::move(drawing), std::move(*total), request.pixels, timing);
}

} // namespace dlo
