// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/queuenotes.h"

#include <QCoreApplication>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct NotesTr
{
    Q_DECLARE_TR_FUNCTIONS(NotesTr)
};

QString firstQueueNames(const QStringList &names)
{
    constexpr qsizetype most = 5;
    return names.mid(0, most).join(u", "_s) + (names.size() > most ? u", …"_s : QString());
}

std::optional<qint64> largestLag(const Queue &queue, const std::vector<ConsumerGroup> &groups)
{
    std::optional<qint64> lag;
    for (const ConsumerGroup &group : groups) {
        if (group.queue == queue.name && group.unreadPartitions > 0)
            return std::nullopt;
        if (!group.committed.isEmpty() && group.queue == queue.name && !queue.isDeadLetterQueue())
            lag = std::max(lag, group.lag);
    }
    return lag;
}

} // namespace

QueueNotes::QueueNotes(const Queue &queue, const std::vector<ConsumerGroup> &groups)
    : m_type(queue.type)
    , m_consumers(queue.consumers)
    , m_backlog((queue.policy && queue.pending) || queue.consumers ? queue.pending : largestLag(queue, groups))
    // Without queue types, the sources follow from redrive policies, which have a dialog of their own.
    , m_sources(queue.type.isEmpty() ? QStringList() : queue.sources)
    , m_errorQueue(queue.errorQueue)
    , m_retriesTo(queue.retriesTo)
    , m_retryStage(queue.isRetryStage)
    , m_retryDelayMs(queue.retryDelayMs)
    , m_route(queue.deadLetterRoute)
    , m_fault(queue.deadLetterFault)
{ }

QueueNotes::Badge QueueNotes::badge() const
{
    if (m_fault != DeadLetterFault::None)
        return Badge::Warning;
    if (!m_retriesTo.isEmpty())
        return Badge::Retry;
    return m_errorQueue || !m_sources.isEmpty() ? Badge::DeadLetters : Badge::None;
}

QString QueueNotes::warning() const
{
    if (m_fault == DeadLetterFault::RouteMissing)
        return NotesTr::tr("Failed messages are lost: the dead-letter exchange “%1” does not exist.").arg(m_route);
    if (m_route.isEmpty())
        return NotesTr::tr("Failed messages are lost: the dead-letter routing key names no queue.");
    return NotesTr::tr("Failed messages are lost: the dead-letter exchange “%1” routes them to no queue.").arg(m_route);
}

QString QueueNotes::text() const
{
    QStringList lines;
    if (m_fault != DeadLetterFault::None)
        lines += warning();
    if (!m_sources.isEmpty())
        lines += NotesTr::tr("DLQ of %1").arg(firstQueueNames(m_sources));
    if (m_errorQueue)
        lines += NotesTr::tr("Error queue of a framework, recognised by its name");
    if (m_retryStage) {
        lines += NotesTr::tr("Retry stage of %1: its consumers try these messages again")
                     .arg(firstQueueNames(m_retriesTo));
    } else if (m_retryDelayMs && !m_retriesTo.isEmpty()) {
        const QString seconds = QLocale().toString(double(*m_retryDelayMs) / 1000, 'f', QLocale::FloatingPointShortest);
        lines
            += NotesTr::tr("Retry queue: messages return to %1 after %2 s").arg(firstQueueNames(m_retriesTo), seconds);
    } else if (!m_retriesTo.isEmpty()) {
        lines += NotesTr::tr("Retry queue: messages return to %1 when they expire").arg(firstQueueNames(m_retriesTo));
    }
    if (!m_type.isEmpty())
        lines += NotesTr::tr("Queue type: %1").arg(m_type);
    if (m_backlog)
        lines += NotesTr::tr("Waiting at the last refresh: %1").arg(QLocale().toString(*m_backlog));
    if (m_consumers)
        lines += NotesTr::tr("Consumers: %1").arg(QLocale().toString(*m_consumers));
    return lines.join(u'\n');
}

} // namespace dlo
