// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/queueheading.h"

#include "brokers/queueroles.h"
#include "base/core/displaytime.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/common/text/changetexts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "triage/watch/changetracker.h"

#include <QEvent>
#include <QHBoxLayout>

#include <limits>

using namespace Qt::StringLiterals;

namespace dlo {

QueueHeading::QueueHeading(const ChangeTracker &changes, QWidget *parent)
    : QWidget(parent)
    , m_changes(changes)
    , m_title(elidedLabel("queueTitle"_L1, this))
    , m_depth(elidedLabel("queueDepth"_L1, this))
    , m_change(elidedLabel("queueChange"_L1, this))
    , m_since(elidedLabel("queueSince"_L1, this))
{
    style::setFont(m_title, style::Text::PageTitle);
    style::setFont(m_change, style::Text::PaneTitle);
    auto *row = innerRow(this, 0);
    for (PlainLabel *label : {m_title, m_depth, m_change, m_since}) {
        label->setFocusPolicy(Qt::ClickFocus);
        row->addWidget(label, 1);
    }
    row->insertSpacing(1, style::gap);
    row->addStretch();
    connect(&changes, &ChangeTracker::changed, this, &QueueHeading::refresh);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &QueueHeading::refresh);
}

void QueueHeading::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    if (session) {
        connect(session, &Session::stateChanged, this, &QueueHeading::refresh);
        connect(session, &Session::dataChanged, this, &QueueHeading::refresh);
        connect(&session->loader(), &LetterLoader::changed, this, &QueueHeading::refresh);
        connect(&session->depth(), &DepthSampler::sampled, this, &QueueHeading::refresh);
    }
    refresh();
}

void QueueHeading::setFiguresVisible(bool visible)
{
    if (std::exchange(m_hasFigures, visible) != visible)
        refresh();
}

void QueueHeading::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        QMetaObject::invokeMethod(this, &QueueHeading::refresh, Qt::QueuedConnection); // after the labels have theirs
}

QString QueueHeading::title() const
{
    if (!m_session)
        return {};
    const LetterQuery &query = m_session->loader().query();
    const QString queue = query.queue ? visible(*query.queue) : tr("All queues");
    return query.group ? queue + u" › "_s + sentences::groupName(*query.group) : queue;
}

QString QueueHeading::depthText() const
{
    if (!m_hasFigures || !m_session || !m_session->isReady())
        return {};
    const LetterQuery &query = m_session->loader().query();
    if (query.queue && isKnownLiveQueue(m_session->info().capabilities, m_session->queues(), *query.queue))
        return {};
    const DeadLetterCounts &counts = m_session->counts();
    const auto depth = query.queue ? counts.of(*query.queue, query.group.value_or(QString())) : counts.ofList();
    if (!depth)
        return query.queue ? tr("depth unknown") : QString();
    return tr("%Ln dead letter(s)", nullptr, int(std::min<qint64>(*depth, std::numeric_limits<int>::max())));
}

void QueueHeading::refresh()
{
    const QString depth = depthText();
    QueueChange change;
    if (!depth.isEmpty() && !isFileConnection(m_session->profile())) {
        const LetterQuery &query = m_session->loader().query();
        change = m_changes.change(*m_session, {query.queue.value_or(QString()), query.group.value_or(QString())});
    }
    const QString figure = changetexts::figure(change);
    m_title->setText(title());
    showLine(m_depth, figure.isEmpty() ? depth : depth + u" ·"_s);
    showLine(m_change, figure);
    // After a redrive, more have arrived than are left, and the figure alone would read as the change of the depth.
    QString since = changetexts::since(change.since, m_changes.now());
    const auto left = m_session ? m_session->counts().ofList() : std::nullopt;
    const bool isPartlyHandled = left && change.arrived > left;
    if (isPartlyHandled)
        since = tr("arrived %1", "+120 arrived since Friday").arg(since);
    showLine(m_since, figure.isEmpty() ? QString() : since);
    setTextColour(m_change,
                  change.hasOpenArrivals() ? colours::problem(palette()) : palette().color(QPalette::WindowText));
    // An eliding label asks for no width, so each grows up to that of its text.
    for (PlainLabel *label : {m_title, m_depth, m_change, m_since})
        label->setMaximumWidth(label->fontMetrics().horizontalAdvance(label->fullText() + u' '));
}

} // namespace dlo
