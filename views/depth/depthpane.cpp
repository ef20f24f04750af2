// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthpane.h"

#include "core/displaytime.h"
#include "depth/depthkeeper.h"
#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/depth/brushbar.h"
#include "views/depth/depthchartview.h"
#include "views/depth/depthcontent.h"
#include "views/depth/depthlegend.h"
#include "views/depth/depthloader.h"
#include "views/depth/depthsaver.h"
#include "views/depth/depthtexts.h"
#include "views/depth/depthtools.h"
#include "views/depth/keepersource.h"
#include "views/depth/samplersource.h"
#include "views/text/sentences.h"
#include "views/text/timerange.h"
#include "views/text/visibletext.h"

#include <QDateTime>
#include <QEvent>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr EpochMs fastest = 1000; //!< reading anew because of new samples
constexpr EpochMs slowest = 60'000;
constexpr EpochMs simulatedRange = 3'600'000; //!< has the bad deploy of practice mode and the calm before it

} // namespace

DepthPane::DepthPane(QWidget *parent)
    : QWidget(parent)
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
    , m_loader(new DepthLoader(this))
    , m_content(std::make_unique<DepthContent>(*m_loader))
    , m_tools(new DepthTools(this))
    , m_view(new DepthChartView(this))
    , m_legend(new DepthLegend(this))
    , m_readout(elidedLabel("depthReadout"_L1, this))
    , m_polling(elidedLabel("depthPolling"_L1, this))
    , m_empty(wrappedLabel("depthEmpty"_L1, this))
    , m_banner(hiddenBanner("depthBanner"_L1, this))
    , m_notice(hiddenBanner("depthNotice"_L1, this))
    , m_brush(new BrushBar(this))
    , m_saver(new DepthSaver(
          [this] {
              QStringList title = caption();
              if (m_session)
                  title.prepend(sentences::connection(m_session->profile()));
              return DepthPicture(*m_view, m_content->legendRows(), title.join(u" · "_s));
          },
          this))
{
    setObjectName(u"depthPane"_s);
    build();
    connectParts();
    m_span = DepthSpan::last(m_tools->window(), m_clock());
    m_tick.setInterval(1s);
    setUpDelay(m_settle, 60ms, this, &DepthPane::settle);
    onLoaded();
}

DepthPane::~DepthPane() = default;

void DepthPane::build()
{
    m_view->setObjectName(u"depthChart"_s);
    m_view->setAccessibleName(tr("DLQ depth over time"));
    m_view->setAccessibleDescription(tr("Left and Right read values. Hold Shift to select a time range, or Ctrl to "
                                        "pan. Plus and Minus zoom. End returns to the current time."));
    m_view->setMinimumHeight(100);
    m_readout->setAccessibleDescription(tr("DLQ depth at the cursor"));
    m_readout->setContentsMargins(8, 0, 8, 2);
    m_polling->setContentsMargins(8, 0, 8, 2);
    m_polling->hide();
    m_empty->setAlignment(Qt::AlignCenter);
    m_brush->hide();
    m_empty->setAttribute(Qt::WA_TransparentForMouseEvents);
    (new QVBoxLayout(m_view->viewport()))->addWidget(m_empty);

    auto *row = new QHBoxLayout;
    row->setSpacing(0);
    row->addWidget(m_view, 1);
    row->addWidget(m_legend);
    auto *column = innerColumn(this, 0);
    auto *top = new QHBoxLayout;
    top->addWidget(m_tools);
    top->addWidget(m_readout, 1);
    top->addWidget(m_brush, 1);
    m_readout->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    column->addLayout(top);
    column->addWidget(m_banner);
    column->addWidget(m_notice);
    column->addLayout(row, 1);
    column->addWidget(m_polling);
}

void DepthPane::connectParts()
{
    connect(&m_tick, &QTimer::timeout, this, &DepthPane::follow);
    connect(&m_tick, &QTimer::timeout, this, [this] {
        if (m_samplesWait)
            onSamples();
    });
    connect(m_loader, &DepthLoader::changed, this, &DepthPane::onLoaded);
    connect(m_tools, &DepthTools::windowChosen, this, [this](EpochMs length) {
        m_following = true;
        lookAt(DepthSpan::last(length, m_clock()));
    });
    connect(m_tools, &DepthTools::nowRequested, m_view, &DepthChartView::nowRequested);
    connect(m_tools, &DepthTools::optionsChanged, this, &DepthPane::compose);
    connect(m_tools, &DepthTools::saveRequested, this,
            [this] { m_saver->ask({.keeper = m_keeper, .broker = m_broker, .span = m_span}); });
    connect(m_view, &DepthChartView::nowRequested, this, [this] {
        m_following = true;
        lookAt(DepthSpan::last(m_span.length(), m_clock()));
    });
    connect(m_view, &DepthChartView::moveRequested, this,
            [this](EpochMs by) { showSpan(m_span.moved(by, m_clock())); });
    connect(m_view, &DepthChartView::zoomRequested, this, [this](double factor, EpochMs at) {
        // What follows the present goes on to do so.
        const DepthSpan zoomed = m_span.zoomed(factor, at, m_clock());
        if (m_following)
            lookAt(DepthSpan::last(zoomed.length(), m_clock()));
        else
            showSpan(zoomed);
    });
    connect(m_view, &DepthChartView::pointedTimeChanged, this, &DepthPane::reflectValues);
    connect(m_view, &DepthChartView::brushChanged, this, &DepthPane::reflectBrush);
    const auto zoomIn = [this] {
        if (const auto brush = m_view->brush()) {
            m_view->setBrush(std::nullopt);
            showSpan(brush->zoomed(1, brush->from, m_clock()));
        }
    };
    connect(m_view, &DepthChartView::brushActivated, this, zoomIn);
    connect(m_view, &DepthChartView::brushDragged, this, [this] {
        Q_EMIT m_brush->lettersRequested();
        m_view->setFocus();
    });
    connect(m_brush, &BrushBar::zoomRequested, this, zoomIn);
    connect(m_brush, &BrushBar::dismissed, m_view, &DepthChartView::dismissBrush);
    connect(m_brush, &BrushBar::lettersRequested, this, [this] {
        if (const auto brush = m_view->brush())
            Q_EMIT rangeChosen(brush->from, brush->to);
    });
    connect(m_legend, &DepthLegend::toggled, this, [this](int row, bool isOn) {
        const auto series = m_content->legendSeries();
        if (row >= int(series.size()))
            return;
        m_content->setHidden(series[size_t(row)]->curve.key, !isOn);
        compose();
    });
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, [this] {
        m_view->setZone(DisplayTime::timeZone());
        compose();
        reflectBrush();
        reflectEmptiness();
    });
    connect(m_saver, &DepthSaver::saved, this,
            [this](const sentences::Message &message) { m_notice->show(Banner::Kind::Success, message); });
    connect(m_saver, &DepthSaver::failed, this,
            [this](const sentences::Message &message) { m_notice->show(Banner::Kind::Error, message); });
}

void DepthPane::setSettings(QSettings *settings)
{
    m_loader->setSettings(settings);
    m_tools->setSettings(settings);
}

void DepthPane::setKeeper(DepthKeeper *keeper)
{
    if (m_keeper)
        m_keeper->disconnect(this);
    m_keeper = keeper;
    if (keeper) {
        connect(keeper, &DepthKeeper::troubleChanged, this, &DepthPane::reflectTrouble);
        connect(keeper, &DepthKeeper::kept, this, [this](const QString &broker) {
            if (broker == m_broker)
                onSamples();
        });
        for (const auto pastChanged : {&DepthKeeper::simulated, &DepthKeeper::backfilled}) {
            connect(keeper, pastChanged, this, [this](const QString &broker) {
                if (broker == m_broker)
                    chooseSource();
            });
        }
    }
    reflectTrouble();
    chooseSource();
}

void DepthPane::setSession(Session *session)
{
    if (m_session) {
        m_session->disconnectFrom(this);
        m_session->depth().setFavoured(DepthSampler::Interest::Chart, {});
    }
    m_session = session;
    m_content->showAll();
    m_loader->setKeys({});
    reflectPolling();
    if (session) {
        connect(&session->depth(), &DepthSampler::sampled, this, &DepthPane::reflectPolling);
        connect(&session->depth(), &DepthSampler::sampled, this, [this] {
            if (!m_keeper)
                onSamples();
            else if (m_session && m_session->depth().error())
                compose(); // nothing is kept then, and the gap grows
            else
                reflectEmptiness();
        });
        connect(session, &Session::stateChanged, this, [this] {
            if (m_session && m_keeper && m_session->addressKey() != m_broker)
                chooseSource(); // by another way it may turn out to be another broker
        });
    }
    chooseSource();
}

void DepthPane::chooseSource()
{
    m_broker = m_session ? m_session->addressKey() : QString();
    const auto simulatedUntil = m_keeper ? m_keeper->simulatedUntil(m_broker) : std::nullopt;
    if (std::exchange(m_simulatedUntil, simulatedUntil) != simulatedUntil) {
        m_following = true;
        lookAt(DepthSpan::last(simulatedUntil ? simulatedRange : m_tools->window(), m_clock()));
    }
    setSource(makeSource());
    Q_EMIT scopeChanged();
}

std::unique_ptr<DepthSource> DepthPane::makeSource() const
{
    if (!m_session)
        return nullptr;
    if (m_keeper)
        return std::make_unique<KeeperSource>(*m_keeper, m_broker);
    return std::make_unique<SamplerSource>(m_session->depth());
}

void DepthPane::setSource(std::unique_ptr<DepthSource> source)
{
    m_view->setBrush(std::nullopt);
    m_largest = 0;
    m_loader->setSource(std::move(source));
    read();
}

void DepthPane::setKeys(const QList<DepthKey> &keys)
{
    if (m_session) {
        QStringList queues;
        for (const DepthKey &key : keys)
            queues += key.first;
        m_session->depth().setFavoured(DepthSampler::Interest::Chart, queues);
    }
    m_loader->setKeys(keys);
    m_largest = 0;
    read();
    Q_EMIT scopeChanged();
}

int DepthPane::colourSlot(const DepthKey &key) const
{
    return m_loader->colourSlot(key);
}

const QList<DepthKey> &DepthPane::keys() const
{
    return m_loader->keys();
}

void DepthPane::setMarks(const QList<DepthMark> &marks)
{
    m_content->setMarks(marks);
    compose();
}

void DepthPane::setThresholds(const QList<DepthThreshold> &thresholds)
{
    m_content->setThresholds(thresholds);
    compose();
}

void DepthPane::setClock(std::function<EpochMs()> clock)
{
    m_clock = std::move(clock);
    m_following = true;
    lookAt(DepthSpan::last(m_span.length(), m_clock()));
}

QList<DepthKey> DepthPane::shownKeys() const
{
    QList<DepthKey> keys;
    for (const auto &series : m_loader->loaded().series) {
        if (series.others == 0 && series.slot != DepthChoice::othersSlot)
            keys.append(series.curve.key);
    }
    std::ranges::sort(keys);
    return keys;
}

qint64 DepthPane::arrivals(const DepthSpan &span) const
{
    // While a broker's count lags behind a redrive, the removed messages look like arrivals. The curve does not rise
    // then.
    qint64 arrived = 0;
    qint64 risen = 0;
    for (const auto &series : m_loader->loaded().series) {
        for (const auto &run : series.curve.runs) {
            const DepthPoint *before = nullptr;
            for (const DepthPoint &point : run) {
                if (point.until >= span.from && point.at <= span.to) {
                    arrived += point.arrived;
                    risen += before ? point.most - std::min(before->last, point.least) : point.arrived;
                }
                before = &point;
            }
        }
    }
    return std::min(arrived, risen);
}

void DepthPane::showSpan(const DepthSpan &span)
{
    m_following = span.to >= m_clock();
    lookAt(span);
}

void DepthPane::lookAt(const DepthSpan &span)
{
    m_span = span;
    m_tools->reflect(span.length(), m_following);
    place();
    reflectValues();
    settleSoon();
}

void DepthPane::follow()
{
    if (!m_following || !isVisible())
        return;
    const DepthSpan next = DepthSpan::last(m_span.length(), m_clock());
    const double moved = double(next.to - m_span.to) * m_view->plot().pixelsPerMs();
    if (moved < 1 && moved > -1)
        return;
    m_span = next;
    place();
    if (!m_loader->loaded().span.contains(next))
        settleSoon();
}

//! New samples are of interest when they can be seen: not more often than a pixel of time goes by.
void DepthPane::onSamples()
{
    if (!isVisible())
        return;
    const EpochMs pixel = m_span.length() / std::max(1, m_view->width());
    const EpochMs since = m_clock() - m_readAt;
    const bool due = since < 0 || since >= std::clamp(pixel, fastest, slowest) || m_loader->loaded().isEmpty();
    m_samplesWait = !due;
    if (due && (m_following || m_clock() < m_span.to + m_span.length()))
        read();
    else
        reflectEmptiness();
}

bool DepthPane::needsReading() const
{
    const auto &loaded = m_loader->loaded();
    return !loaded.span.contains(m_span) || loaded.wanted.length() != m_span.length();
}

//! A wheel turns in many steps.
void DepthPane::settleSoon()
{
    if (isVisible() && !m_settle.isActive()
        && (needsReading() || m_tools->hasArrivals() || m_content->largest(m_span) != m_largest))
        m_settle.start();
}

//! One reading after the other, or none would come to its end while somebody moves along.
void DepthPane::settle()
{
    if (m_loader->isReading())
        return m_settle.start();
    if (needsReading())
        return read();
    if (m_tools->hasArrivals())
        return compose(); // the highest bar is another one
    m_largest = 0; // now the axis may shrink
    place();
}

void DepthPane::read()
{
    m_settle.stop();
    if (!isVisible())
        return;
    m_readAt = m_clock();
    m_loader->read(m_span, m_view->viewport()->width());
    reflectEmptiness();
}

void DepthPane::onLoaded()
{
    reflectLegend();
    compose();
    reflectEmptiness();
}

void DepthPane::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_tick.start();
    if (m_following)
        m_span = DepthSpan::last(m_span.length(), m_clock());
    read();
    compose();
}

void DepthPane::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_tick.stop();
    m_settle.stop();
}

bool DepthPane::event(QEvent *event)
{
    const bool handled = QWidget::event(event);
    if (event->type() == QEvent::ApplicationPaletteChange || event->type() == QEvent::PaletteChange
        || event->type() == QEvent::FontChange) {
        m_view->applyLook();
        m_legend->applyLook();
        fitLegend();
    }
    return handled;
}

void DepthPane::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitLegend();
}

void DepthPane::fitLegend()
{
    m_legend->setFixedWidth(std::min(m_legend->sizeHint().width(), width() / 4));
}

void DepthPane::compose()
{
    if (!isVisible())
        return;
    m_content->compose({.span = m_span,
                        .now = m_clock(),
                        .width = m_view->viewport()->width(),
                        .stacked = m_tools->isStacked(),
                        .arrivals = m_tools->hasArrivals()});
    m_view->setDrawing(m_content->drawing());
    m_largest = 0;
    place();
    reflectValues();
}

void DepthPane::place()
{
    if (!isVisible())
        return;
    m_largest = std::max(m_largest, m_content->largest(m_span));
    m_view->show({.span = m_span,
                  .largest = m_largest,
                  .logarithmic = m_tools->isLogarithmic(),
                  .bars = m_tools->hasArrivals()});
}

void DepthPane::reflectLegend()
{
    const auto rows = m_content->legendRows();
    m_legend->setRows(rows);
    fitLegend();
    m_legend->setVisible(!rows.isEmpty());
    m_tools->setCanSave(!m_loader->loaded().isEmpty());
}

//! The time range, and what a reader must know about the data in it.
QStringList DepthPane::caption() const
{
    QStringList parts{sentences::timeRange(m_span.from, m_span.to, m_clock()) + u' ' + DisplayTime::zoneName()};
    if (m_simulatedUntil && m_span.from < *m_simulatedUntil)
        parts.append(tr("Simulated history until %1").arg(DisplayTime::minute(*m_simulatedUntil)));
    if (m_content->hasGap(m_span))
        parts.append(tr("Hatched: no data recorded"));
    return parts;
}

void DepthPane::reflectValues()
{
    const auto at = m_view->pointedTime();
    m_legend->setValues(m_content->legendValues(at, m_clock()));
    const bool hasData = !m_loader->loaded().isEmpty();
    DepthTooltip tooltip;
    if (at && hasData) {
        tooltip.rows.emplace_back(depthtexts::moment(*at, m_clock()));
        if (m_simulatedUntil && *at < *m_simulatedUntil)
            tooltip.rows.last().name += u" · "_s + tr("simulated");
        if (const DepthMark *mark = m_view->pointedMark())
            tooltip.rows.emplace_back(visible(mark->text));
        tooltip.rows += m_content->readout(*at, m_clock());
    }
    m_view->setTooltip(tooltip);
    m_readout->setText(hasData ? caption().join(u" · "_s) : QString());
    m_readout->setAccessibleName(tooltip.text());
}

void DepthPane::reflectBrush()
{
    const auto brush = m_view->brush();
    m_readout->setVisible(!brush);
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

void DepthPane::reflectPolling()
{
    showLine(m_polling, m_session ? depthtexts::polling(m_session->depth()) : QString());
}

void DepthPane::reflectTrouble()
{
    if (m_keeper && m_keeper->trouble())
        m_notice->show(Banner::Kind::Warning, depthtexts::trouble(*m_keeper->trouble()));
}

} // namespace dlo
