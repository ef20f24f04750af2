// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/queuesummary.h"

#include "brokers/queueroles.h"
#include "core/displaytime.h"
#include "session/session.h"
#include "session/workspace.h"
#include "views/causes/grouptexts.h"
#include "views/common/dialogparts.h"
#include "views/depth/depthstrip.h"
#include "views/redrive/runcard.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QThreadPool>
#include <QPainter>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The strip's sparkline, enlarged.
class TrendChart final : public QWidget
{
public:
    explicit TrendChart(const DepthStrip &strip)
        : m_strip(strip)
    {
        setMinimumHeight(6 * fontMetrics().height());
    }

private:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        const DepthStrip::Summary &depth = m_strip.summary();
        const auto chart
            = Sparkline::of(depth.runs, depth.now - DepthStrip::range, depth.now, rect().adjusted(4, 8, -4, -4));
        QPainter painter(this);
        painter.fillRect(rect(), palette().base());
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(palette().placeholderText(), 2));
        for (const QPolygonF &line : chart.lines)
            painter.drawPolyline(line);
    }

    const DepthStrip &m_strip;
};

} // namespace

QueueSummary::QueueSummary(Workspace &workspace, const DepthStrip &depth, const RunCard &lastRun)
    : m_workspace(workspace)
    , m_depth(depth)
    , m_lastRun(lastRun)
    , m_latest(workspace.journal(), nullptr)
    , m_form(new QFormLayout(new QWidget(this)))
    , m_title(wrappedLabel("summaryTitle"_L1, this))
{
    setObjectName("queueSummary"_L1);
    setAccessibleName(tr("Queue summary"));
    setFrameShape(NoFrame);
    setWidgetResizable(true);
    setWidget(m_form->parentWidget());
    m_form->setSpacing(14);
    m_form->addRow(m_title);
    m_form->addRow(new TrendChart(depth));
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    connect(&m_tick, &QTimer::timeout, this, &QueueSummary::refresh);
    connect(&workspace, &Workspace::currentChanged, this, &QueueSummary::refresh);
    m_latest.includeServerSide();
    connect(&m_latest, &LatestRedrive::changed, this, &QueueSummary::refresh);
    connect(&m_causes, &LetterGroupsModel::computed, this, &QueueSummary::findTimes);
}

void QueueSummary::showEvent(QShowEvent * /*event*/)
{
    m_tick.start(1000);
    refresh();
}

void QueueSummary::hideEvent(QHideEvent * /*event*/)
{
    m_tick.stop();
    m_latest.setSuspended(true);
    m_causes.setActive(false);
}

void QueueSummary::findTimes()
{
    if (!m_session)
        return;
    const auto find = [letters = m_session->letters().store().snapshot()](const std::atomic_bool &) {
        const auto earlier = [](auto a, auto b) { return a && b ? std::min(a, b) : std::max(a, b); };
        Times times;
        for (const LetterEntry &letter : *letters)
            times = {earlier(times.oldest, letter.ageFrom()), earlier(times.nextExpiry, letter.deadline())};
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
    m_title->setText(query.queue ? visible(*query.queue)
                             + (query.group ? u" › "_s + sentences::groupName(*query.group) : QString())
                                 : tr("All queues"));
    const bool isLive
        = query.queue && isKnownLiveQueue(m_session->info().capabilities, m_session->queues(), *query.queue);
    const auto depth
        = query.queue ? m_session->counts().of(*query.queue, query.group.value_or(QString())) : m_depth.summary().depth;
    setRow("summaryDepth"_L1, tr("Dead letters"),
           isLive      ? QString()
               : depth ? QLocale().toString(*depth)
                       : tr("Unknown"));
    m_form->setRowVisible(1, !m_depth.summary().runs.isEmpty());
    widget()->update();
    setRow("summaryTrend"_L1, tr("Trend"), m_depth.summary().trend.value(0));

    // Figures of a partial list would pass for those of the queue.
    const bool isRead = loader.state() == LetterLoader::State::Complete
        && m_causes.groups().letters == m_session->letters().total() && !m_findingTimes.isRunning();
    const auto moment = [isRead](std::optional<EpochMs> at) {
        return isRead && at ? DisplayTime::dateTime(*at) + u' ' + DisplayTime::zoneName() : QString();
    };
    setRow("summaryOldest"_L1, tr("Oldest listed"), moment(m_times.oldest));
    setRow("summaryExpiry"_L1, tr("Next listed expiry"), moment(m_times.nextExpiry));
    QStringList causes;
    for (const LetterGroup &cause : m_causes.groups().groups | std::views::take(5)) {
        const QString text
            = cause.maskedText.isEmpty() ? grouptexts::value(GroupBy(), cause.value) : visible(cause.maskedText);
        causes.append(u"%1 × %2"_s.arg(QLocale().toString(cause.count), text.left(120)));
    }
    setRow("summaryCauses"_L1, tr("Top listed causes"),
           isRead || isLive ? causes.join(u'\n') : tr("Not all messages have been read yet."));
    setRow("summaryConsumers"_L1, tr("Consumers"), consumers());
    showLastRedrive(query.queue.value_or(QString()));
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
        if (last->run.diedAgain > 0)
            parts << tr("%Ln failed again", nullptr, int(last->run.diedAgain));
    }
    setRow("summaryRedrive"_L1, tr("Last redrive"), parts.join(u" · "_s));
}

//! Of the listed queue and of the queues whose dead letters it holds.
QString QueueSummary::consumers() const
{
    const auto &listed = m_session->loader().query().queue;
    const auto &queues = m_session->queues();
    const auto dlq = std::ranges::find(queues, listed.value_or(QString()), &Queue::name);
    const auto isRelated = [&](const QString &name) {
        return !listed || name == listed || (dlq != queues.end() && dlq->sources.contains(name));
    };
    std::multimap<qint64, QString, std::greater<>> byBacklog;
    const auto add = [&byBacklog](const QString &name, std::optional<qint64> waiting, std::optional<qint64> consumers,
                                  bool hasUnread = false) {
        const auto line = byBacklog.emplace(
            waiting.value_or(0), tr("%1: %2 waiting").arg(name, waiting ? QLocale().toString(*waiting) : u"?"_s));
        if (hasUnread)
            line->second += u", "_s + tr("plus unread partitions");
        if (consumers)
            line->second += u", "_s + tr("%Ln consumer(s)", nullptr, int(*consumers));
    };
    for (const ConsumerGroup &group : m_session->catalogue().groups()) {
        if (isRelated(group.queue))
            add((group.queue == listed ? QString() : visible(group.queue) + u" › "_s)
                    + sentences::groupName(group.name),
                group.lag, m_session->policy().hasDlqs() ? group.members : std::nullopt,
                m_session->catalogue().hasUnreadPartitions(group));
    }
    for (const Queue &queue : queues) {
        if (!m_session->policy().exists(Ability::ListGroups) && !queue.isDeadLetterQueue() && isRelated(queue.name))
            add(visible(queue.name), queue.pending, queue.consumers);
    }
    QStringList lines;
    std::ranges::copy(byBacklog | std::views::values, std::back_inserter(lines));
    constexpr qsizetype most = 8;
    if (lines.size() > most)
        lines = lines.mid(0, most) << u"…"_s;
    if (!lines.isEmpty())
        lines.append(
            tr("Last full refresh: %1. F5 updates this.").arg(DisplayTime::time(m_session->catalogue().readAt())));
    return lines.join(u'\n');
}

void QueueSummary::setRow(QLatin1StringView name, const QString &title, const QString &text)
{
    auto *label = findChild<PlainLabel *>(name);
    if (!label) {
        label = wrappedLabel(name, this);
        label->setAccessibleDescription(title);
        auto *heading = new QLabel(title);
        heading->setTextFormat(Qt::PlainText);
        heading->setForegroundRole(QPalette::PlaceholderText);
        heading->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        label->setAlignment(heading->alignment());
        m_form->addRow(heading, label);
    }
    label->setText(text);
    m_form->setRowVisible(label, !text.isEmpty());
}

} // namespace dlo
