// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/queuesummary.h"

#include "brokers/queueroles.h"
#include "core/displaytime.h"
#include "letters/groups/searchline.h"
#include "session/session.h"
#include "session/fileconnection.h"
#include "session/workspace.h"
#include "views/causes/grouptexts.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/depth/depthstrip.h"
#include "views/redrive/runcard.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"
#include "views/window/causebar.h"
#include "views/window/consumertable.h"
#include "views/window/numbertile.h"
#include "views/window/trendchart.h"

#include <QDateTime>
#include <QEvent>
#include <QThreadPool>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr EpochMs summaryMinute = 60'000;
constexpr EpochMs summaryHour = 60 * summaryMinute;

QString shortAge(EpochMs age)
{
    if (age < summaryMinute)
        return QueueSummary::tr("< 1 min");
    if (age < 2 * summaryHour)
        return QueueSummary::tr("%L1 min").arg(age / summaryMinute);
    if (age < 48 * summaryHour)
        return QueueSummary::tr("%L1 h").arg(age / summaryHour);
    return QueueSummary::tr("%L1 days", "at least two").arg(age / (24 * summaryHour));
}

} // namespace

QueueSummary::QueueSummary(Workspace &workspace, const DepthStrip &depth, const RunCard &lastRun)
    : m_workspace(workspace)
    , m_depth(depth)
    , m_lastRun(lastRun)
    , m_latest(workspace.journal(), nullptr)
    , m_column(new QVBoxLayout(new QWidget(this)))
{
    setObjectName("queueSummary"_L1);
    setAccessibleName(tr("Queue summary"));
    setFrameShape(NoFrame);
    setWidgetResizable(true);
    setWidget(m_column->parentWidget());
    build();
    setMutedColour();
    connect(&m_tick, &QTimer::timeout, this, &QueueSummary::refresh);
    connect(&workspace, &Workspace::currentChanged, this, &QueueSummary::refresh);
    m_latest.includeServerSide();
    connect(&m_latest, &LatestRedrive::changed, this, &QueueSummary::refresh);
    connect(&m_causes, &LetterGroupsModel::computed, this, [this] {
        m_times.reset();
        if (m_causes.groups().groups.empty()) // masking has changed, for example: the bars must not stay
            refresh();
        findTimes();
    });
}

void QueueSummary::build()
{
    m_column->setContentsMargins(style::paneMargins);
    m_column->setSpacing(style::smallGap);
    m_title = wrappedLabel("summaryTitle"_L1, widget());
    style::setFont(m_title, style::Text::Headline);
    m_title->setContentsMargins(0, 0, 0, style::smallGap);
    m_column->addWidget(m_title);
    m_count = new NumberTile("summaryDepth"_L1, tr("Dead letters"), widget());
    m_recent = new NumberTile("summaryRecent"_L1, tr("Failed in the last hour"), widget());
    m_oldest = new NumberTile("summaryOldest"_L1, tr("Oldest listed"), widget());
    auto *tiles = new QHBoxLayout;
    tiles->setSpacing(style::gap);
    for (NumberTile *tile : {m_count, m_recent, m_oldest})
        tiles->addWidget(tile, 1);
    m_column->addLayout(tiles);
    m_expiry = addLine("summaryExpiry"_L1, {});

    m_chartHeading = addHeading("summaryChartHeading"_L1, tr("DLQ depth"));
    m_chart = new TrendChart(widget());
    m_column->addWidget(m_chart);
    m_trend = addLine("summaryTrend"_L1, tr("Trend"));

    m_causesHeading = addHeading("summaryCausesHeading"_L1, tr("Top listed causes"));
    for (size_t i = 0; i < mostCauses; ++i) {
        m_bars[i] = new CauseBar(widget());
        m_bars[i]->setObjectName(u"summaryCause%1"_s.arg(i));
        m_bars[i]->hide();
        m_column->addWidget(m_bars[i]);
        connect(m_bars[i], &QAbstractButton::clicked, this, [this, i] { requestCause(i); });
    }
    m_causesHint = addLine("summaryCausesHint"_L1, tr("Top listed causes"));

    m_consumersHeading = addHeading("summaryConsumersHeading"_L1, tr("Consumers"));
    m_consumers = new ConsumerTable(widget());
    m_column->addWidget(m_consumers);
    m_consumersHint = addLine("summaryConsumersHint"_L1, tr("Consumers"));

    m_redriveHeading = addHeading("summaryRedriveHeading"_L1, tr("Last redrive"));
    m_redrive = addLine("summaryRedrive"_L1, tr("Last redrive"));
    m_redrive->setForegroundRole(QPalette::WindowText);
    m_column->addStretch();
}

PlainLabel *QueueSummary::addHeading(QLatin1StringView name, const QString &text)
{
    PlainLabel *heading = wrappedLabel(name, widget(), text);
    style::setFont(heading, style::Text::PaneTitle);
    heading->setContentsMargins(0, style::gap, 0, 0);
    heading->setFocusPolicy(Qt::ClickFocus);
    m_column->addWidget(heading);
    return heading;
}

PlainLabel *QueueSummary::addLine(QLatin1StringView name, const QString &description)
{
    PlainLabel *line = wrappedLabel(name, widget());
    line->setAccessibleDescription(description);
    line->setForegroundRole(QPalette::PlaceholderText);
    m_column->addWidget(line);
    return line;
}

//! The labels use this role, and the system's own colour for it may have too little contrast.
void QueueSummary::setMutedColour()
{
    QPalette muted;
    muted.setColor(QPalette::PlaceholderText, colours::muted(palette()));
    widget()->setPalette(muted);
}

void QueueSummary::changeEvent(QEvent *event)
{
    QScrollArea::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && widget())
        setMutedColour();
}

void QueueSummary::showEvent(QShowEvent * /*event*/)
{
    m_tick.start(1000);
    refresh();
    Q_EMIT visibilityChanged();
}

void QueueSummary::hideEvent(QHideEvent * /*event*/)
{
    m_tick.stop();
    m_latest.setSuspended(true);
    m_causes.setActive(false);
    Q_EMIT visibilityChanged();
}

void QueueSummary::findTimes()
{
    if (!m_session)
        return;
    const auto find = [letters = m_session->letters().store().snapshot(),
                       now = QDateTime::currentMSecsSinceEpoch()](const std::atomic_bool &) {
        const auto earlier = [](auto a, auto b) { return a && b ? std::min(a, b) : std::max(a, b); };
        Times times{.asOf = now};
        for (const LetterEntry &letter : *letters) {
            times.oldest = earlier(times.oldest, letter.ageFrom());
            times.nextExpiry = earlier(times.nextExpiry, letter.deadline());
            const auto failed = letter.failureTime();
            times.untimed += failed ? 0 : 1;
            times.recent += failed && *failed > now - summaryHour ? 1 : 0;
        }
        return times;
    };
    m_findingTimes.start(*QThreadPool::globalInstance(), this, find, [this](const Times &times) {
        m_times = times;
        refresh();
    });
}

void QueueSummary::refresh()
{
    if (m_session != m_workspace.current()) {
        if (m_session)
            m_session->disconnectFrom(this);
        m_session = m_workspace.current();
        m_causes.setLetters(m_session ? &m_session->letters() : nullptr);
        if (m_session)
            connect(&m_session->loader(), &LetterLoader::changed, this, &QueueSummary::refresh);
    }
    if (!m_session || !isVisible())
        return;
    const LetterLoader &loader = m_session->loader();
    const LetterQuery &query = loader.query();
    m_causes.setActive(loader.state() != LetterLoader::State::Loading);
    if (m_times && QDateTime::currentMSecsSinceEpoch() - m_times->asOf > summaryMinute && !m_findingTimes.isRunning())
        findTimes();
    m_title->setText(query.queue ? visible(*query.queue)
                             + (query.group ? u" › "_s + sentences::groupName(*query.group) : QString())
                                 : tr("All queues"));
    const bool isLive
        = query.queue && isKnownLiveQueue(m_session->info().capabilities, m_session->queues(), *query.queue);
    showDepth(isLive);
    showTimes();
    showCauses(isLive);
    showConsumers();
    showLastRedrive(query.queue.value_or(QString()));
}

//! Figures of a partial list would pass for those of the queue.
bool QueueSummary::isRead() const
{
    return m_session->loader().state() == LetterLoader::State::Complete
        && m_causes.groups().letters == m_session->letters().total() && m_times;
}

void QueueSummary::showDepth(bool isLive)
{
    const LetterQuery &query = m_session->loader().query();
    const DepthStrip::Summary &summary = m_depth.summary();
    const auto depth
        = query.queue ? m_session->counts().of(*query.queue, query.group.value_or(QString())) : summary.depth;
    const auto causes = int(std::ssize(m_causes.groups().groups) + m_causes.groups().untoldGroups);
    if (depth)
        m_count->setNumber(QLocale().toString(*depth),
                           isRead() && causes > 0 ? tr("%Ln cause(s)", nullptr, causes) : QString());
    else
        m_count->setUnknown(tr("not reported"));
    for (NumberTile *tile : {m_count, m_recent, m_oldest})
        tile->setVisible(!isLive);
    m_chart->setSamples(summary.runs, summary.now, DepthStrip::range);
    m_chart->setColourSlot(summary.colourSlot);
    const bool hasHistory = !isFileConnection(m_session->profile());
    m_chart->setVisible(hasHistory && !summary.runs.isEmpty());
    showLine(m_trend, hasHistory ? summary.trend.value(0) : QString());
    m_chartHeading->setVisible(!m_chart->isHidden() || !m_trend->isHidden());
}

void QueueSummary::showTimes()
{
    const auto expiry = isRead() ? m_times->nextExpiry : std::nullopt;
    showLine(m_expiry,
             expiry ? tr("Next listed expiry: %1 %2", "a time and its zone")
                          .arg(DisplayTime::dateTime(*expiry), DisplayTime::zoneName())
                    : QString());
    if (!isRead() || !m_session->loader().hasWholeRange()) {
        m_recent->setUnknown(tr("not read yet"));
        m_oldest->setUnknown(tr("not read yet"));
        return;
    }
    const int listed = m_session->letters().total();
    if (m_times->untimed == 0)
        m_recent->setNumber(QLocale().toString(m_times->recent), tr("of %L1 listed").arg(listed));
    else if (m_times->recent > 0)
        m_recent->setNumber(u"≥ "_s + QLocale().toString(m_times->recent), tr("of %L1 listed").arg(listed));
    else
        m_recent->setUnknown(tr("no failure time"));
    if (m_times->oldest)
        m_oldest->setNumber(shortAge(m_times->asOf - *m_times->oldest), DisplayTime::dateAndMinute(*m_times->oldest));
    else if (listed == 0)
        m_oldest->setNumber(u"–"_s, tr("no messages"));
    else
        m_oldest->setUnknown(tr("no failure time"));
}

void QueueSummary::showCauses(bool isLive)
{
    const LetterGroups &causes = m_causes.groups();
    const size_t count = isRead() || isLive ? std::min(causes.groups.size(), mostCauses) : 0;
    for (size_t i = 0; i < count; ++i) {
        const LetterGroup &cause = causes.groups[i];
        const bool isMasked = !cause.maskedText.isEmpty(); // its filter would spell out the masked data
        m_keys[i] = cause.value.key;
        m_bars[i]->setCause(isMasked ? visible(cause.maskedText) : grouptexts::value(GroupBy(), cause.value),
                            cause.count, double(cause.count) / double(causes.letters));
        m_bars[i]->setEnabled(!isMasked && cause.value.isWhole);
    }
    for (size_t i = 0; i < mostCauses; ++i)
        m_bars[i]->setVisible(i < count);
    showLine(m_causesHint, isRead() || isLive ? QString() : tr("Not all messages have been read yet."));
    m_causesHeading->setVisible(count > 0 || !m_causesHint->isHidden());
}

void QueueSummary::requestCause(size_t bar)
{
    const LetterGroup *cause = m_causes.groups().find(m_keys[bar]);
    const auto clause
        = cause && cause->maskedText.isEmpty() ? searchline::ofGroup(m_causes.groups(), cause->value) : std::nullopt;
    if (clause)
        Q_EMIT causeRequested(clause->line, grouptexts::value(GroupBy(), cause->value));
}

void QueueSummary::showConsumers()
{
    m_consumers->reflect(*m_session);
    const bool has = m_consumers->rowCount() > 0 && !isFileConnection(m_session->profile());
    QString hint
        = tr("Last full refresh: %1. F5 updates this.").arg(DisplayTime::time(m_session->catalogue().readAt()));
    if (m_consumers->omitted() > 0)
        hint.prepend(tr("%Ln more not shown.", nullptr, m_consumers->omitted()) + u' ');
    m_consumersHeading->setVisible(has);
    m_consumers->setVisible(has);
    showLine(m_consumersHint, has ? hint : QString());
}

void QueueSummary::showLastRedrive(const QString &queue)
{
    const bool isRunning = m_lastRun.status().kind == RunStatus::Kind::Running;
    m_latest.setSuspended(isRunning);
    m_latest.setBroker(m_session->broker(), queue);
    QStringList parts;
    if (const auto &last = m_latest.summary(); last && !isRunning) {
        parts << DisplayTime::dateAndMinute(last->run.at)
              << (last->run.action == RedriveAction::MoveAll ? tr("Server-side redrive") : runstatus::outcome(*last));
        if (const auto verdict = last->verdict())
            parts << verdict->text();
    }
    showLine(m_redrive, parts.join(u" · "_s));
    m_redriveHeading->setVisible(!parts.isEmpty());
}

} // namespace dlo
