// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/queuecensus.h"

#include "brokers/dlqscan.h"
#include "brokers/messageidentity.h"

#include <utility>

using namespace std::chrono_literals;

namespace dlo {

namespace {

bool isRefusal(ErrorKind kind)
{
    return kind == ErrorKind::RateLimited || kind == ErrorKind::Forbidden || kind == ErrorKind::Auth;
}

size_t messageHash(const LetterKey &letter)
{
    return letter.transactionId.isEmpty() ? qHash(letter) : qHashMulti(0, letter.partitionId, letter.transactionId);
}

} // namespace

QueueCensus::QueueCensus()
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(300ms);
    connect(&m_timer, &QTimer::timeout, this, &QueueCensus::readNext);
}

void QueueCensus::setBroker(Broker *broker)
{
    forget();
    m_broker = broker;
    m_refused = false;
}

void QueueCensus::forget()
{
    ++m_generation;
    m_timer.stop();
    m_reading = false;
    m_wanted.clear();
    m_counted.clear();
    m_tooLong.clear();
}

void QueueCensus::want(const QString &queue, std::optional<qint64> depth)
{
    if (!m_broker || m_refused)
        return;
    const bool tooLong = depth ? *depth > mostRows : m_tooLong.contains(queue);
    if (tooLong) {
        m_counted.remove(queue);
        m_wanted.removeAll(queue);
        return;
    }
    if (!m_wanted.contains(queue))
        m_wanted.append(queue);
    m_timer.start();
}

void QueueCensus::remove(const LetterKey &letter)
{
    if (const auto count = m_counted.find(letter.queue); count != m_counted.end())
        count->letters.remove(letter);
}

const QSet<LetterKey> *QueueCensus::letters(const QString &queue) const
{
    const auto count = m_counted.constFind(queue);
    return count == m_counted.cend() ? nullptr : &count->letters;
}

qint64 QueueCensus::unreadable(const QString &queue) const
{
    const auto count = m_counted.constFind(queue);
    return count == m_counted.cend() ? 0 : count->unreadable;
}

QSet<LetterKey> QueueCensus::siblings(const LetterKey &letter) const
{
    QSet<LetterKey> found;
    const auto count = m_counted.constFind(letter.queue);
    if (count == m_counted.cend())
        return found;
    for (const LetterKey &other : count->ofMessage.values(messageHash(letter))) {
        if (shareAddress(other, letter) && other.group != letter.group && count->letters.contains(other))
            found.insert(other);
    }
    return found;
}

void QueueCensus::readNext()
{
    if (m_reading || m_wanted.isEmpty() || !m_broker)
        return; // what runs goes on to the next when it ends
    m_reading = true;
    read(m_wanted.takeFirst(), m_generation);
}

void QueueCensus::end(const QString &queue, std::optional<Count> count)
{
    m_reading = false;
    if (count)
        m_counted[queue] = std::move(*count);
    else
        m_counted.remove(queue);
    if (!m_wanted.isEmpty() && !m_timer.isActive())
        m_timer.start();
    Q_EMIT counted(queue);
}

QCoro::Task<void> QueueCensus::read(QString queue, quint64 generation)
{
    const auto isCurrent = [self = QPointer(this), generation] { return self && generation == self->m_generation; };
    DlqScan scan(m_broker, {.query = {.queue = queue}, .isWanted = isCurrent});
    const DlqScan::Outcome &outcome = scan.outcome();
    Count count;
    while (const auto letters = co_await scan.next()) {
        if (isCurrent() && std::max(outcome.read, outcome.total.value_or(0)) > mostRows) {
            m_tooLong.insert(queue);
            co_return end(queue, std::nullopt);
        }
        for (const DeadLetter &letter : *letters) {
            const LetterKey key = letter.key();
            count.letters.insert(key);
            count.ofMessage.insert(messageHash(key), key);
        }
    }
    if (!isCurrent())
        co_return;
    if (outcome.error && isRefusal(outcome.error->kind)) {
        m_refused = true;
        m_wanted.clear();
    }
    if (outcome.error)
        co_return end(queue, std::nullopt);
    count.unreadable = outcome.unreadable;
    m_tooLong.remove(queue);
    end(queue, std::move(count));
}

} // namespace dlo
