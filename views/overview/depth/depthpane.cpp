// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthpane.h"

#include "base/core/displaytime.h"
#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/forecastcache.h"
#include "payload/masking/displaymask.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "triage/watch/changetracker.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/rangedialog.h"
#include "views/common/style.h"
#include "views/overview/causes/causelist.h"
#include "views/overview/depth/brushbar.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthlayer.h"
#include "views/overview/depth/depthlegend.h"
#include "views/overview/depth/depthloader.h"
#include "views/overview/depth/depthsaver.h"
#include "views/overview/depth/depthtexts.h"
#include "views/overview/depth/depthtools.h"
#include "views/overview/depth/forecasttexts.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/timerange.h"
#include "views/common/text/visibletext.h"
#include "views/overview/depth/depthframe.h"

#include <QAccessible>
#include <QEvent>
#include <QGridLayout>
#include <QMenu>
#include <QStackedWidget>

#include <algorithm>

namespace dlo {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {
constexpr auto loadDelay = 30ms; //!< gathers the steps of a mouse wheel, and changes that come together
constexpr EpochMs initialRange = 900'000;
} // namespace

DepthPane::DepthPane(DepthKeeper &keeper, QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_keeper(&keeper)
    , m_span(DepthSpan::last(initialRange, QDateTime::currentMSecsSinceEpoch()))
    , m_loader(new DepthLoader(keeper, settings, this))
    , m_forecasts(new ForecastCache(keeper, this))
    , m_tools(new DepthTools(settings, this))
    , m_view(namedWidget<DepthChartView>("depthChart", tr("DLQ depth over time"), this))
    , m_legend(new DepthLegend(this))
    , m_empty(wrappedLabel("depthEmpty"_L1, this))
    , m_notice(hiddenBanner("depthNotice"_L1, this))
    , m_footer(new QStackedWidget(this))
    , m_status(elidedLabel("depthStatus"_L1, this))
    , m_brush(new BrushBar(this))
{
    setObjectName(u"depthPane"_s);
    buildLayout();
    connectNavigation();
    connectSelection();
    connectSaving();
    setUpDelay(m_loadTimer, loadDelay, this, &DepthPane::load);
    connect(m_loader, &DepthLoader::changed, this, &DepthPane::onLoaded);
    connect(m_forecasts, &ForecastCache::changed, this, &DepthPane::updateTexts);
    connect(&keeper, &DepthKeeper::kept, this, [this](const QString &broker) {
        // Hundreds of queues take a while to load, so they are not loaded after every poll.
        if (showsBroker(broker) && (isFollowing() || drawing().covered().contains(now())))
            loadWithin(std::min<std::chrono::milliseconds>(10 * m_loadDuration, 30s));
    });
    connect(&keeper, &DepthKeeper::pastChanged, this, [this](const QString &broker) {
        if (!showsBroker(broker))
            return;
        m_needsFit |= m_looks.isEmpty();
        loadWithin(loadDelay);
    });
    const auto showTrouble = [this] {
        if (m_keeper->trouble())
            m_notice->show(Banner::Kind::Warning, depthtexts::trouble(*m_keeper->trouble()));
    };
    connect(&keeper, &DepthKeeper::troubleChanged, this, showTrouble);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &DepthPane::updateTexts);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        m_view->frame().setZone(DisplayTime::timeZone());
        updateChart();
    });
    showTrouble();
    applyChosenRange();
    onLoaded();
}

//! Messages lie on top of the chart or share one line below it, so the chart never changes its size.
void DepthPane::buildLayout()
{
    m_view->setMinimumHeight(85);
    setFocusProxy(m_view);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    style::setMuted(m_empty);
    style::setMuted(m_status);
    style::setFont(m_status, style::Text::Caption);
    auto *overlay = new QGridLayout(m_view->viewport());
    overlay->setSizeConstraint(QLayout::SetNoConstraint);
    overlay->addWidget(m_empty, 0, 0);
    overlay->addWidget(m_notice, 0, 0, Qt::AlignTop);
    m_footer->addWidget(m_status);
    m_footer->addWidget(m_brush);
    auto *column = innerColumn(this, 0);
    column->addWidget(m_view, 1);
    column->addWidget(m_legend);
    column->addWidget(m_footer);
}

void DepthPane::connectNavigation()
{
    connect(&m_tick, &QTimer::timeout, this, &DepthPane::followPresent);
    connect(m_tools, &DepthTools::rangeChosen, this, &DepthPane::applyChosenRange);
    connect(m_tools, &DepthTools::spanRequested, this, &DepthPane::askForSpan);
    m_view->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_view, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &at) { m_tools->rangeMenu()->popup(m_view->viewport()->mapToGlobal(at)); });
    connect(m_legend, &DepthLegend::pointed, this, &DepthPane::pointAt);
    connect(m_view, &DepthChartView::pointedTimeChanged, this, [this] { pointAt(m_view->pointedLook()); });
    connect(m_tools, &DepthTools::optionsChanged, this, &DepthPane::updateChart);
    connect(m_tools, &DepthTools::nowRequested, m_view, &DepthChartView::nowRequested);
    connect(m_view, &DepthChartView::nowRequested, this,
            [this] { setSpan(DepthSpan::last(m_span.length(), now()), Range::UntilNow); });
    connect(m_view, &DepthChartView::moveRequested, this, [this](EpochMs by) { showSpan(m_span.moved(by, now())); });
    connect(m_view, &DepthChartView::zoomRequested, this, [this](double factor, EpochMs at) {
        const DepthSpan zoomed = m_span.zoomed(factor, at, now());
        const bool pointsAtPast = factor < 1 && m_view->pointedTime() && at < m_span.to - m_span.length() / 10;
        showSpan(isFollowing() && !pointsAtPast ? DepthSpan::last(zoomed.length(), now()) : zoomed);
    });
    connect(m_view, &DepthChartView::pointedTimeChanged, this, &DepthPane::updateTooltip);
    connect(m_view, &DepthChartView::steppedByKey, this, [this] {
        QAccessibleAnnouncementEvent announcement(m_view, m_view->tooltip().text());
        QAccessible::updateAccessibility(&announcement);
    });
}

void DepthPane::connectSelection()
{
    connect(m_view, &DepthChartView::brushChanged, this, &DepthPane::updateTexts);
    connect(m_view, &DepthChartView::brushActivated, this, [this] {
        if (const auto brush = m_view->brush()) {
            m_view->dismissBrush();
            showSpan(brush->zoomed(1, brush->from, now()));
        }
    });
    connect(m_view, &DepthChartView::brushDragged, this, [this] {
        if (m_isOverview)
            Q_EMIT m_view->brushActivated();
        else if (const auto brush = m_view->brush())
            Q_EMIT rangeChosen(brush->from, brush->to);
        m_view->setFocus();
    });
    connect(m_brush, &BrushBar::zoomRequested, m_view, &DepthChartView::brushActivated);
    connect(m_brush, &BrushBar::dismissed, m_view, &DepthChartView::dismissBrush);
    connect(m_brush, &BrushBar::lettersRequested, m_view, &DepthChartView::brushDragged);
    connect(m_brush, &BrushBar::lettersRequested, this, &DepthPane::messagesRequested);
}

void DepthPane::connectSaving()
{
    const auto picture = [this] {
        const QStringList title{m_session ? sentences::connection(m_session->profile()) : QString(),
                                depthtexts::scope(m_keys.isEmpty() ? m_keys : drawing().keys),
                                sentences::timeRange(m_span.from, m_span.to, 0) + u' ' + DisplayTime::zoneName()};
        return depthPicture(*m_view, depthtexts::legend(drawing(), causeNames(true), m_span), title.join(u" · "_s));
    };
    auto *saver = new DepthSaver(picture, tr("Save DLQ depth chart"), tr("depth", "the name of a file"), this);
    connect(m_tools, &DepthTools::saveRequested, this,
            [this, saver] { saver->ask({.keeper = m_keeper, .broker = m_broker, .span = m_span}); });
    connect(saver, &DepthSaver::saved, this,
            [this](const sentences::Message &message) { m_notice->show(Banner::Kind::Success, message); });
    connect(saver, &DepthSaver::failed, this,
            [this](const sentences::Message &message) { m_notice->show(Banner::Kind::Error, message); });
}

void DepthPane::setSession(Session *session)
{
    if (m_session)
        m_session->depth().setFavoured(DepthSampler::Interest::Chart, {});
    follow(session ? QList{session} : QList<Session *>());
}

void DepthPane::setSessions(const QList<Session *> &sessions)
{
    m_isOverview = true;
    m_footer->hide();
    m_tools->buttons()->hide();
    if (!std::ranges::equal(sessions, m_sessions,
                            [](const Session *one, const QPointer<Session> &other) { return one == other; }))
        follow(sessions);
}

void DepthPane::follow(const QList<Session *> &sessions)
{
    for (const QPointer<Session> &session : std::as_const(m_sessions)) {
        if (session) {
            session->disconnectFrom(this);
            session->index().disconnect(this);
        }
    }
    m_sessions = {sessions.begin(), sessions.end()};
    m_session = sessions.value(0);
    for (Session *session : sessions) {
        connect(&session->depth(), &DepthSampler::sampled, this, [this, session] {
            if (session->depth().error())
                loadWithin(loadDelay); // A gap begins.
            updateTexts();
        });
        connect(&session->index(), &DlqIndex::changed, this, [this](const QString &queue) {
            if (m_keys.isEmpty() || std::ranges::contains(m_keys, queue, &DepthKey::first))
                loadWithin(loadDelay);
        });
        connect(session, &Session::stateChanged, this, [this] {
            if (m_session && m_session->addressKey() != m_broker)
                resetScope();
        });
    }
    resetScope();
}

bool DepthPane::showsBroker(const QString &broker) const
{
    return std::ranges::any_of(
        m_sessions, [&broker](const Session *session) { return session && session->addressKey() == broker; });
}

void DepthPane::setKeys(const QList<DepthKey> &keys)
{
    if (std::exchange(m_keys, keys) != keys)
        resetScope();
}

void DepthPane::resetScope()
{
    const QString previous = std::exchange(m_broker, m_session ? m_session->addressKey() : QString());
    QStringList queues;
    std::ranges::transform(m_keys, std::back_inserter(queues), &DepthKey::first);
    if (m_session && !m_isOverview)
        m_session->depth().setFavoured(DepthSampler::Interest::Chart, queues);
    if (m_view->brush())
        m_view->dismissBrush();
    m_loader->clear();
    if (m_tools->range() == 0 || previous != m_broker)
        applyChosenRange();
    loadWithin(0ms);
}

void DepthPane::setMarks(const QList<DepthMark> &marks)
{
    m_marks = marks;
    updateAnnotations();
    updateChart();
}

void DepthPane::setThresholds(const QList<DepthThreshold> &thresholds)
{
    m_thresholds = thresholds;
    updateAnnotations();
    updateChart();
}

QWidget *DepthPane::tools()
{
    return m_tools->buttons();
}

void DepthPane::setChangeTracker(ChangeTracker &changes)
{
    m_changes = &changes;
    connect(&changes, &ChangeTracker::changed, this, [this] {
        if (isVisible() && decidedCauses() != m_decided)
            loadWithin(loadDelay);
    });
}

QSet<QByteArray> DepthPane::decidedCauses() const
{
    QSet<QByteArray> decided;
    QSet<QByteArray> undecided;
    for (const Session *session : m_sessions) {
        if (!session || !m_changes)
            continue;
        for (const DepthKey &key : m_keys.isEmpty() ? QList{DepthKey()} : m_keys) {
            for (const CauseChange &cause : m_changes->change(*session, key).causes)
                (cause.isRoutine() ? decided : undecided) += cause.key;
        }
    }
    return decided - undecided;
}

QBrush DepthPane::causeBrush(const QByteArray &key) const
{
    return bandBrush(m_looks.value(key, -1), palette());
}

void DepthPane::link(CauseList &list)
{
    list.rows().setBrushes([this](const QByteArray &key) { return causeBrush(key); });
    connect(this, &DepthPane::causeColoursChanged, list.viewport(), qOverload<>(&QWidget::update));
    connect(this, &DepthPane::causePointed, &list.rows(), &CauseListModel::setPointedCause);
}

void DepthPane::pointAt(std::optional<int> look)
{
    m_legend->setMarked(look);
    Q_EMIT causePointed(m_looks.key(look.value_or(-1)));
}

QList<DepthKey> DepthPane::shownKeys() const
{
    return m_shownKeys;
}

const DepthDrawing &DepthPane::drawing() const
{
    return *m_loader->drawing();
}

QList<QByteArray> DepthPane::shownCauses() const
{
    QList<QByteArray> keys;
    for (const auto &cause : drawing().stack.causes())
        keys.append(cause.history.key);
    return keys;
}

std::optional<qint64> DepthPane::latestDepth() const
{
    const DepthPoint *point = depthsums::pointAt(drawing().total, now());
    return point ? std::optional(point->last) : std::nullopt;
}

QSize DepthPane::sizeHint() const
{
    return QSize(40, 18) * fontMetrics().height();
}

int DepthPane::heightForPlot(int plotHeight) const
{
    // A line of labels above the plot and one below it, and two of the legend.
    return plotHeight + 4 * (m_legend->fontMetrics().height() + 2) + 2 * style::gap;
}

EpochMs DepthPane::now() const
{
    return m_loader->endOfFile().value_or(m_session ? m_session->depth().now() : QDateTime::currentMSecsSinceEpoch());
}

QStringList DepthPane::causeNames(bool masked) const
{
    QStringList names;
    for (const auto &cause : drawing().stack.causes()) {
        QString text = m_session ? cause.history.text : QString();
        for (const Session *session : m_sessions) {
            if (!session || text.isEmpty() || text != cause.history.text)
                continue;
            const auto history = session->index().history({cause.queue, {}});
            const bool hasIt
                = !m_isOverview || (history && std::ranges::contains(history->causes, text, &CauseHistory::text));
            if (hasIt && (masked || !DisplayMask::activeFor(session->profile().id).isEmpty()))
                text = DisplayMask::instance().maskedCause(session->profile().id, cause.queue, text);
        }
        names.append(text.isEmpty() ? tr("(no error text)") : visible(causetexts::title(text)));
    }
    return names;
}

void DepthPane::applyChosenRange()
{
    m_needsFit = m_tools->range() == 0;
    setSpan(DepthSpan::last(m_needsFit ? m_span.length() : m_tools->range(), now()),
            m_needsFit ? Range::Automatic : Range::UntilNow);
    loadWithin(0ms);
}

void DepthPane::askForSpan()
{
    auto *dialog = new RangeDialog(m_span.from, m_span.to, this);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        const EpochMs to = std::min(dialog->until().value_or(now()), now());
        showSpan(DepthSpan::last(to - dialog->since().value_or(0), to));
    });
    dialog->open();
}

void DepthPane::showSpan(const DepthSpan &span)
{
    // The clock has moved on since the caller read it.
    setSpan(span, span.to > now() - 500 ? Range::UntilNow : Range::Fixed);
}

void DepthPane::setSpan(const DepthSpan &span, Range range)
{
    m_span = span;
    m_range = range;
    updateChart();
    if (span.length() != drawing().span.length() || std::abs(span.to - drawing().span.to) > span.length() / 2)
        loadWithin(loadDelay);
}

void DepthPane::followPresent()
{
    const bool hasMoved = std::abs(now() - m_span.to) > m_span.length() / std::max(1, m_view->width());
    if (isFollowing() && hasMoved && !m_view->isDragging())
        setSpan(DepthSpan::last(m_span.length(), now()), m_range);
}

void DepthPane::loadWithin(std::chrono::milliseconds delay)
{
    if (isVisible() && (!m_loadTimer.isActive() || m_loadTimer.remainingTimeAsDuration() > delay))
        m_loadTimer.start(delay);
}

void DepthPane::load()
{
    if (!m_session || m_sessions.contains(nullptr) || !isVisible())
        return;
    if (m_loader->isLoading()) // If each request cancelled the last one, none would finish while the user pans.
        return loadWithin(loadDelay);
    // The range stays as it is while the user reads values or has selected a period.
    const bool isUnfitted = std::exchange(m_needsFit, false) || drawing().isEmpty();
    const bool isInUse = m_view->pointedTime() || m_view->brush();
    m_decided = decidedCauses();
    m_loadStart.start();
    m_loader->load(m_sessions,
                   {.selected = m_keys,
                    .span = m_span,
                    .pixels = std::max(1, m_view->width()),
                    .decided = m_decided,
                    .fitsCauses = m_range == Range::Automatic && (isUnfitted || !isInUse),
                    .fitsRise = m_range == Range::Automatic && isUnfitted});
}

void DepthPane::onLoaded()
{
    if (m_loadStart.isValid())
        m_loadDuration = std::chrono::milliseconds(m_loadStart.elapsed());
    m_loadStart.invalidate();
    const EpochMs loaded = drawing().span.length();
    if (isFollowing() && !m_view->isDragging())
        m_span = DepthSpan::last(m_range == Range::Automatic && loaded > 0 ? loaded : m_span.length(), now());
    if (m_loader->endOfFile() && !m_loader->error() && !drawing().covered().contains(m_span))
        loadWithin(0ms);
    m_view->layer().setDrawing(m_loader->drawing());
    m_tools->setCanSave(!drawing().isEmpty());
    updateAnnotations();
    updateChart();
    QHash<QByteArray, int> looks;
    for (const CauseStack::Cause &cause : drawing().stack.causes())
        looks.insert(cause.history.key, cause.look);
    if (std::exchange(m_looks, looks) != looks)
        Q_EMIT causeColoursChanged();
    if (const auto keys = m_keys.isEmpty() ? m_keys : drawing().keys; std::exchange(m_shownKeys, keys) != keys)
        Q_EMIT shownKeysChanged();
}

bool DepthPane::event(QEvent *event)
{
    const bool handled = QWidget::event(event);
    switch (event->type()) {
    case QEvent::Show:
        m_tick.start(1s);
        m_needsFit |= !m_view->brush();
        followPresent();
        updateChart();
        loadWithin(0ms);
        break;
    case QEvent::Hide:
        m_tick.stop();
        break;
    case QEvent::Resize:
        loadWithin(loadDelay);
        break;
    case QEvent::PaletteChange:
    case QEvent::FontChange:
        m_view->applyLook();
        Q_EMIT causeColoursChanged();
        break;
    default:
        break;
    }
    return handled;
}

void DepthPane::updateChart()
{
    m_tools->showRange(m_span.length(), m_range == Range::Automatic, isFollowing());
    if (isVisible())
        m_view->show({.span = m_span,
                      .largest = m_view->layer().largest(m_span),
                      .logarithmic = m_tools->isLogarithmic(),
                      .bars = m_tools->hasArrivals()});
    updateTexts();
}

void DepthPane::updateAnnotations()
{
    const QList<DepthKey> &keys = drawing().keys;
    auto marks = m_marks;
    marks.removeIf([&](const DepthMark &mark) {
        return !m_keys.isEmpty() && std::ranges::none_of(keys, [&](const DepthKey &key) { return mark.concerns(key); });
    });
    auto thresholds = m_thresholds; // They apply to one queue, not to a sum.
    thresholds.removeIf([&](const DepthThreshold &each) { return keys.size() != 1 || !each.concerns(keys.first()); });
    m_view->layer().setAnnotations(marks, thresholds);
}

void DepthPane::updateTooltip()
{
    DepthTooltip tooltip;
    if (const auto at = m_view->pointedTime(); at && !drawing().isEmpty()) {
        tooltip.rows.emplace_back(depthtexts::moment(*at, m_session ? m_session->depth().now() : now()));
        if (const DepthMark *mark = m_view->pointedMark())
            tooltip.rows.emplace_back(visible(mark->text));
        tooltip.rows += depthtexts::readout(drawing(), causeNames(false), *at, m_tools->hasArrivals());
    }
    m_view->setTooltip(tooltip);
}

void DepthPane::updateTexts()
{
    updateTooltip();
    const EpochMs today = m_session ? m_session->depth().now() : now();
    const QString period = sentences::timeRange(m_span.from, m_span.to, today);
    const QStringList causes = causeNames(false);
    m_legend->setEntries(depthtexts::legend(drawing(), causes, m_span));
    const QString description = depthtexts::description(drawing(), causes, m_span);
    if (description != m_view->accessibleDescription())
        m_view->setAccessibleDescription(description);

    const auto brush = m_view->brush();
    m_footer->setCurrentIndex(brush ? 1 : 0);
    if (brush)
        m_brush->setRange(tr("Selected: %1").arg(sentences::timeRange(brush->from, brush->to, today)));

    m_empty->setVisible(drawing().isEmpty());
    if (!m_session || !m_keeper) {
        m_empty->setText(tr("Connect to a broker to see DLQ depth over time."));
        return m_status->setText({});
    }
    if (drawing().span.length() == 0 && !m_loader->error())
        m_empty->setText(tr("Loading history…"));
    else
        m_empty->setText(drawing().keys.isEmpty() ? tr("No data yet.")
                                                  : tr("No data from %1. Choose another time range.").arg(period));

    if (m_isOverview)
        return;
    QStringList status;
    const QList<DepthKey> &keys = drawing().keys;
    if (!keys.isEmpty() && !m_keys.isEmpty() && !std::ranges::is_permutation(keys, m_keys))
        status += tr("Showing all of %1").arg(depthtexts::scope(keys));
    if (const auto &error = m_loader->error(); error && error->kind != ErrorKind::Cancelled)
        status += depthtexts::trouble({.code = error->code}).what;
    if (!isFollowing() || m_loader->endOfFile()) {
        status += period + u' ' + DisplayTime::zoneName();
    } else if (isVisible() && !m_session->depth().error() && (keys.size() == 1 || m_keys.isEmpty())) {
        const Forecast forecast = m_forecasts->of(m_broker, m_keys.isEmpty() ? DepthKey() : keys.first(), today);
        if (forecast.kind != Forecast::Kind::Unknown)
            status += tr("Recent trend: %1").arg(forecasttexts::sentence(forecast));
    }
    status << m_keeper->archiveNote(m_broker) << depthtexts::polling(m_session->depth());
    status.removeAll(QString());
    m_status->setText(status.join(u" · "_s));
}

} // namespace dlo
