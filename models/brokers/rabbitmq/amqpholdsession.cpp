// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpholdsession.h"

#include "brokers/lease.h"
#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/amqpfields.h"
#include "brokers/rabbitmq/managementvalues.h"

#include <QVersionNumber>

#include <algorithm>

namespace dlo::rabbitmq {

namespace {

constexpr std::chrono::milliseconds recountAfterSilence(100);
constexpr std::chrono::milliseconds uncountedEndSilence(1000);
constexpr std::chrono::milliseconds queueCheckInterval(2000);
constexpr std::chrono::milliseconds countLifetime(1000);

} // namespace

AmqpHoldSession::AmqpHoldSession(AmqpSettings settings, AmqpControl &control, LossReport reportLoss)
    : m_connection(std::move(settings), control, *this)
    , m_reportLoss(std::move(reportLoss))
{ }

Result<void> AmqpHoldSession::connect()
{
    commitAcknowledgements();
    m_connection.dispatch();
    if (m_connection.isOpen())
        return {};
    return m_connection.open("reading").transform([this] {
        m_frameLimit = m_connection.frameLimit();
        m_alarm.reset();
        m_connection.raiseFrameLimit();
        m_nackIsFree = QVersionNumber::fromString(m_connection.serverProperty("version")) >= QVersionNumber(4, 3);
        m_undeclarable.clear();
        m_lastCount = {};
        m_declareChannel = 0;
    });
}

Result<ServerFacts> AmqpHoldSession::open()
{
    return connect().transform([this] {
        return ServerFacts{.version = m_connection.serverProperty("version"),
                           .clusterName = m_connection.serverProperty("cluster_name")};
    });
}

void AmqpHoldSession::counts(const QString &queue, AmqpWorker::Reply<QueueCounts> reply)
{
    m_countRequests.emplace_back(queue, std::move(reply));
}

void AmqpHoldSession::answerCounts()
{
    if (m_countRequests.empty())
        return;
    QStringList queues;
    for (const auto &[queue, reply] : m_countRequests)
        queues += queue;
    queues.removeDuplicates();
    const auto connected = connect();
    const auto counted = declareTogether(connected && queues.size() > 1 ? queues : QStringList());
    for (auto &[queue, reply] : std::exchange(m_countRequests, {}))
        reply(connected.and_then([&] { return counted.contains(queue) ? counted[queue] : declare(queue); }));
}

//! A failed declare closes the channel, so that queue and the later ones are missing from the result.
QHash<QString, QueueCounts> AmqpHoldSession::declareTogether(const QStringList &queues)
{
    QHash<QString, QueueCounts> counted;
    qsizetype sent = 0;
    while (sent < queues.size() && sendDeclare(queues[sent]))
        ++sent;
    const QString last = queues.value(sent - 1);
    // Responses are matched by name, because a token renewal between two requests consumes the earlier ones.
    for (; sent > 0 && m_declareChannel != 0 && !counted.contains(last) && receiveDeclare(); --sent)
        counted.insert(m_lastCount.queue, m_lastCount.counts);
    return counted;
}

Result<void> AmqpHoldSession::checkWrite(const QString &exchange, const QStringList &routingKeys)
{
    const auto channel = connect().and_then([this] { return m_connection.openChannel(); });
    if (!channel)
        return fail(channel.error());
    amqp_tx_select_t select{};
    amqp_tx_rollback_t rollback{};
    auto result
        = m_connection.call(*channel, AMQP_TX_SELECT_METHOD, &select, AMQP_TX_SELECT_OK_METHOD)
              .and_then([&](const AmqpEvent &) {
                  Result<void> published;
                  for (auto key = routingKeys.cbegin(); published && key != routingKeys.cend(); ++key)
                      published = m_connection.publish(*channel, exchange.toUtf8(), key->toUtf8(), nullptr, {});
                  return published;
              })
              .and_then([&] {
                  return m_connection.call(*channel, AMQP_TX_ROLLBACK_METHOD, &rollback, AMQP_TX_ROLLBACK_OK_METHOD);
              })
              .transform([](const AmqpEvent &) {});
    // During an alarm, the broker blocks every connection that has ever published.
    m_connection.close();
    return result;
}

Result<void> AmqpHoldSession::sendDeclare(const QString &queue)
{
    const QByteArray name = queue.toUtf8();
    if (name.size() > maxNameBytes)
        return fail(amqpError(ErrorKind::Rejected, amqperror::nameTooLong, queue));
    if (name.isEmpty()) // in AMQP, the queue that the channel declared last
        return fail(amqpError(ErrorKind::NotFound, amqperror::notFound));
    if (m_declareChannel == 0) {
        const auto opened = m_connection.openChannel();
        if (!opened)
            return fail(opened.error());
        m_declareChannel = *opened;
    }
    amqp_queue_declare_t method{};
    method.queue = bytesOfView(name);
    method.passive = 1;
    return m_connection.send(m_declareChannel, AMQP_QUEUE_DECLARE_METHOD, &method);
}

Result<QueueCounts> AmqpHoldSession::receiveDeclare()
{
    return m_connection.receive(m_declareChannel, AMQP_QUEUE_DECLARE_OK_METHOD)
        .transform([this](const AmqpEvent &event) {
            const auto &ok = event.as<amqp_queue_declare_ok_t>();
            m_lastCount = {QString::fromUtf8(fields::viewOf(ok.queue)),
                           {.ready = ok.message_count, .consumers = ok.consumer_count},
                           QDeadlineTimer(countLifetime)};
            return m_lastCount.counts;
        });
}

Result<QueueCounts> AmqpHoldSession::declare(const QString &queue)
{
    const auto response = sendDeclare(queue).and_then([this] { return receiveDeclare(); });
    if (response)
        return *response;
    m_lastCount = {};
    const auto holdsFromIt = [&queue](const Channel &each) { return each.queue == queue && !each.held.empty(); };
    if (response.error().code == amqperror::notFound && std::ranges::any_of(m_channels, holdsFromIt))
        lose(amqpError(ErrorKind::NotFound, amqperror::queueDeleted, response.error().serverText));
    return fail(response.error());
}

//! Empty: this user may not declare the queue.
Result<std::optional<qint64>> AmqpHoldSession::readyCount(const QString &queue)
{
    if (m_undeclarable.contains(queue))
        return std::nullopt;
    const auto counted = declare(queue);
    if (counted)
        return counted->ready;
    if (counted.error().code != amqperror::accessRefused)
        return fail(counted.error());
    m_undeclarable.insert(queue);
    return std::nullopt;
}

//! A recent count will do if it covers the request, because awaitDeliveries() counts again when too few arrive.
Result<std::optional<qint64>> AmqpHoldSession::countBefore(const TakeRequest &request)
{
    const bool isRecent = m_lastCount.queue == request.queue && !m_lastCount.validUntil.hasExpired();
    if (isRecent && m_lastCount.counts.ready >= request.count)
        return m_lastCount.counts.ready;
    return readyCount(request.queue);
}

Result<std::vector<Delivery>> AmqpHoldSession::take(const TakeRequest &request)
{
    if (request.count < 1 || request.count > maxTakeCount)
        return fail(amqpError(ErrorKind::Rejected, amqperror::refused, QStringLiteral("count out of range")));
    if (const auto connected = m_lost ? Result<void>() : connect(); !connected)
        return fail(connected.error());
    constexpr std::size_t fewChannels = 8; // closing one takes a round trip, so serve() does it for these
    if (m_channels.size() > fewChannels || (m_connection.isOpen() && m_connection.freeChannels() < int(fewChannels)))
        closeEmptyChannels();
    auto ready = m_lost ? fail(*m_lost) : countBefore(request);
    if (m_lost || !ready)
        return fail(m_lost ? *m_lost : ready.error());
    if (request.streamOffset)
        ready->reset(); // a stream's count is sampled, and says nothing about the offset
    if (*ready > 0 && !m_consumersBefore.contains(request.queue))
        m_consumersBefore[request.queue] = m_lastCount.counts.consumers;

    std::vector<Delivery> taken;
    const auto collect = [&] {
        for (Channel &each : m_channels) {
            if (each.queue != request.queue)
                continue;
            const auto count = std::min(std::ssize(each.arrived), request.count - std::ssize(taken));
            const auto end = each.arrived.begin() + count;
            taken.insert(taken.end(), std::make_move_iterator(each.arrived.begin()), std::make_move_iterator(end));
            each.arrived.erase(each.arrived.begin(), end);
        }
    };
    collect(); // what arrived after an earlier cancel-ok
    for (bool hasMore = *ready != 0; hasMore && std::ssize(taken) < request.count;) {
        TakeRequest rest = request;
        rest.count -= int(taken.size());
        if (!taken.empty() && taken.back().streamOffset)
            rest.streamOffset = taken.back().streamOffset.value_or(0) + 1;
        const auto channel = channelFor(rest);
        if (!channel)
            return fail(m_lost.value_or(channel.error()));
        const auto consumed = consume(**channel, rest, *ready);
        if (m_lost || !consumed)
            return fail(m_lost ? *m_lost : consumed.error());
        hasMore = *consumed;
        collect();
        if (request.streamOffset)
            closeEmptyChannels();
    }
    m_lastCount.counts.ready -= std::ssize(taken);
    m_nextQueueCheck.setRemainingTime(queueCheckInterval);
    return taken;
}

Result<AmqpHoldSession::Channel *> AmqpHoldSession::channelFor(const TakeRequest &request)
{
    // At channel_max the newest channel takes more, which can change the order in which messages return.
    const int reserved = m_declareChannel == 0 ? 1 : 0;
    if (m_connection.isOpen() && m_connection.freeChannels() <= reserved && !m_channels.empty()
        && m_channels.back().isOpen && m_channels.back().queue == request.queue)
        return &m_channels.back();
    return m_connection.openChannel().transform([&](quint16 number) {
        return &m_channels.emplace_back(Channel{.number = number,
                                                .queue = request.queue,
                                                .tagBase = m_channelsOpened++ << 32,
                                                .isStream = request.streamOffset.has_value(),
                                                .keepsPlaces = request.keepsPlaces});
    });
}

//! True: the silence was the broker being slow and not the end of the queue, so consume again.
Result<bool> AmqpHoldSession::consume(Channel &channel, const TakeRequest &request, std::optional<qint64> ready)
{
    awaitTransaction(channel.number);
    amqp_basic_qos_t qos{};
    qos.prefetch_count = quint16(request.count);
    if (const auto set = m_connection.send(channel.number, AMQP_BASIC_QOS_METHOD, &qos); !set)
        return fail(set.error());

    const QByteArray name = request.queue.toUtf8();
    amqp_table_entry_t offset{.key = bytesOfView("x-stream-offset"),
                              .value
                              = {.kind = AMQP_FIELD_KIND_I64, .value = {.i64 = request.streamOffset.value_or(0)}}};
    amqp_basic_consume_t start{};
    start.queue = bytesOfView(name);
    start.consumer_tag = bytesOfView(readerConsumerTag);
    start.arguments = {.num_entries = request.streamOffset ? 1 : 0, .entries = &offset};
    channel.isConsuming = true;
    const auto started
        = m_connection.call(channel.number, AMQP_BASIC_CONSUME_METHOD, &start, AMQP_BASIC_CONSUME_OK_METHOD);
    if (!started) {
        if (started.error().code == amqperror::notFound)
            std::ignore = readyCount(request.queue); // notes the loss of what is held
        return fail(started.error());
    }

    const auto wanted = std::min<qint64>(request.count, ready.value_or(request.count));
    const auto awaited = awaitDeliveries(channel, std::size_t(wanted), ready.has_value());
    const std::size_t beforeCancel = channel.arrived.size();
    channel.isConsuming = false;
    if (!channel.isOpen)
        return fail(awaited ? errorOfStatus(AMQP_STATUS_CONNECTION_CLOSED) : awaited.error());
    amqp_basic_cancel_t cancel{};
    cancel.consumer_tag = bytesOfView(readerConsumerTag);
    // Its prefetch is used up, so nothing more arrives. The last one waits, or a count would show it as a consumer.
    if (awaited && ready > request.count && std::ssize(channel.arrived) >= request.count)
        return m_connection.send(channel.number, AMQP_BASIC_CANCEL_METHOD, &cancel).transform([] { return false; });
    const auto cancelled
        = m_connection.call(channel.number, AMQP_BASIC_CANCEL_METHOD, &cancel, AMQP_BASIC_CANCEL_OK_METHOD);
    if (!awaited || !cancelled)
        return fail(awaited ? cancelled.error() : awaited.error());
    return !ready && channel.arrived.size() > beforeCancel;
}

Result<void> AmqpHoldSession::awaitDeliveries(Channel &channel, std::size_t wanted, bool isCounted)
{
    const auto silence = isCounted ? recountAfterSilence : uncountedEndSilence;
    QDeadlineTimer quiet(silence);
    QDeadlineTimer stalled(m_connection.timeout());
    for (std::size_t seen = channel.arrived.size();;) {
        const bool hasRead = m_connection.dispatch();
        if (const auto failure = m_connection.failureOf(channel.number))
            return fail(*failure);
        if (m_connection.isClosing())
            return fail(closedError());
        if (!channel.isConsuming) {
            const auto ready = readyCount(channel.queue);
            const bool isGone = !ready && ready.error().code == amqperror::notFound;
            const Error error = isGone ? amqpError(ErrorKind::NotFound, amqperror::queueDeleted, channel.queue)
                                       : amqpError(ErrorKind::Conflict, amqperror::consumerCancelled, channel.queue);
            if (!channel.held.empty())
                lose(error);
            return fail(error);
        }
        if (channel.arrived.size() >= wanted)
            return {};
        if (hasRead || channel.arrived.size() != seen) {
            seen = channel.arrived.size();
            quiet.setRemainingTime(silence);
            stalled.setRemainingTime(m_connection.timeout());
        } else if (quiet.hasExpired()) {
            // Another consumer or a TTL may have taken what was counted.
            const auto ready = isCounted ? readyCount(channel.queue) : std::nullopt;
            if (!ready)
                return fail(ready.error());
            if (ready->value_or(0) == 0)
                return {};
            if (stalled.hasExpired())
                return fail(amqpError(ErrorKind::Conflict, amqperror::notDelivering, channel.queue));
            quiet.setRemainingTime(silence);
            continue;
        }
        m_connection.wait(quiet);
    }
}

void AmqpHoldSession::acknowledge(DeliveryTag tag, AmqpWorker::Reply<void> reply)
{
    m_acknowledgements.push_back({.tag = tag, .reply = std::move(reply)});
}

void AmqpHoldSession::commitAcknowledgements()
{
    std::map<quint16, std::vector<Acknowledgement>> byChannel;
    for (Acknowledgement &each : std::exchange(m_acknowledgements, {}))
        byChannel[each.tag.channel].push_back(std::move(each));

    for (auto &[number, batch] : byChannel) {
        awaitTransaction(number);
        m_connection.dispatch();
        Channel *channel = findChannel(number);
        if (channel != nullptr && !m_lost)
            makeTransactional(*channel);
        std::vector<Acknowledgement *> written;
        for (Acknowledgement &each : batch) {
            // An unknown tag would make the broker close the channel.
            if (m_lost || channel == nullptr || !channel->held.contains(each.tag.number) || !each.reply.beginWrite()) {
                each.reply(fail(leaseLostError()));
                continue;
            }
            amqp_basic_ack_t ack{.delivery_tag = each.tag.number - channel->tagBase, .multiple = 0};
            std::ignore = m_connection.send(number, AMQP_BASIC_ACK_METHOD, &ack); // commit() reports a failure
            channel->held.erase(each.tag.number);
            written.push_back(&each);
        }
        if (written.empty())
            continue;
        auto committed = commit(*channel);
        if (!committed) {
            lose(committed.error());
            committed.error().mayHaveHappened = true;
        }
        for (Acknowledgement *each : written)
            each->reply(committed);
    }
}

void AmqpHoldSession::transact(std::vector<Publication> copies, const std::vector<DeliveryTag> &tags,
                               AmqpWorker::Reply<RefusedCopies> reply)
{
    awaitTransaction();
    m_connection.dispatch();
    Channel *channel = findChannel(tags.front().channel);
    std::vector<quint64> deliveryTags;
    for (const DeliveryTag tag : tags) {
        if (m_lost || channel == nullptr || !channel->held.contains(tag.number))
            return reply(fail(leaseLostError()));
        deliveryTags.push_back(tag.number - channel->tagBase);
    }
    makeTransactional(*channel);
    AmqpTransaction transaction(channel->number, std::move(copies), std::move(reply));
    if (!transaction.write(m_connection, deliveryTags))
        return;
    for (const DeliveryTag tag : tags)
        channel->held.erase(tag.number);
    countCommit(*channel);
    m_transaction = std::move(transaction);
}

//! The broker closes the connection if a channel is used while it commits.
void AmqpHoldSession::awaitTransaction(std::optional<quint16> channel)
{
    while (m_transaction && (!channel || channel == m_transaction->channel())) {
        if (!m_connection.dispatch() && m_transaction)
            m_connection.wait(m_transaction->deadline());
        checkTransactionDeadline();
    }
}

void AmqpHoldSession::checkTransactionDeadline()
{
    if (!m_transaction || !m_transaction->deadline().hasExpired())
        return;
    m_connection.drop();
    onDisconnected(errorOfStatus(AMQP_STATUS_TIMEOUT));
}

void AmqpHoldSession::makeTransactional(Channel &channel)
{
    amqp_tx_select_t select{};
    if (!channel.isTransactional)
        channel.isTransactional = m_connection.send(channel.number, AMQP_TX_SELECT_METHOD, &select).has_value();
}

void AmqpHoldSession::countCommit(Channel &channel)
{
    // A channel holds back commands to a quorum queue while 32 are unconfirmed, and forgets them when it closes.
    // AMQP has no way to wait for them, so a channel that may be in that state stays open a little longer.
    constexpr int pendingCommandLimit = 32;
    if (++channel.commits >= pendingCommandLimit / 2)
        channel.settled.setRemainingTime(std::chrono::milliseconds(200));
}

Result<void> AmqpHoldSession::commit(Channel &channel)
{
    amqp_tx_commit_t method{};
    const auto committed = m_connection.call(channel.number, AMQP_TX_COMMIT_METHOD, &method, AMQP_TX_COMMIT_OK_METHOD);
    countCommit(channel);
    return committed.transform([](const AmqpEvent &) { });
}

Result<void> AmqpHoldSession::release(Channel &channel)
{
    awaitTransaction(channel.number);
    if (channel.isOpen && m_nackIsFree && !channel.held.empty()) {
        amqp_basic_nack_t nack{.delivery_tag = *channel.held.rbegin() - channel.tagBase, .multiple = 1, .requeue = 1};
        if (m_connection.send(channel.number, AMQP_BASIC_NACK_METHOD, &nack) && channel.isTransactional)
            std::ignore = commit(channel);
    }
    while (channel.isOpen && !channel.settled.hasExpired()) {
        m_connection.wait(channel.settled);
        m_connection.dispatch();
    }
    if (!channel.isOpen)
        return {};
    const auto closed = m_connection.closeChannel(channel.number);
    channel.isOpen = false;
    channel.held.clear();
    return closed;
}

//! A quorum queue takes messages back after close-ok. False: they did not all appear, as when some were destroyed.
bool AmqpHoldSession::awaitReturn(const QString &queue, qint64 ready, std::optional<qint64> consumers)
{
    using namespace std::chrono_literals;
    // A stall of either side uses up the time, so the pauses must add up to about a second too.
    const QDeadlineTimer deadline(1s);
    for (auto pause = 1ms; !deadline.hasExpired() || pause < 500ms; pause = std::min(pause + pause / 2 + 1ms, 500ms)) {
        const auto now = declare(queue);
        if (!now || (now->ready >= ready && now->consumers <= consumers.value_or(now->consumers)))
            return now.has_value();
        m_connection.wait(QDeadlineTimer(pause));
    }
    return false;
}

//! Oldest channel first, each after the messages of the one before are back.
Result<void> AmqpHoldSession::releaseInOrder()
{
    Result<void> outcome;
    bool canCount = true;
    QString justCounted; // by awaitReturn()
    for (Channel &channel : m_channels) {
        const auto held = qint64(channel.held.size());
        if (held == 0 && channel.settled.hasExpired()) // it ends with the connection
            continue;
        std::optional<qint64> before;
        if (canCount && held > 0 && justCounted == channel.queue)
            before = m_lastCount.counts.ready;
        else if (canCount && held > 0)
            before = readyCount(channel.queue).value_or(std::nullopt);
        if (const auto released = release(channel); !released && outcome)
            outcome = released;
        if (before)
            canCount = awaitReturn(channel.queue, *before + held);
        justCounted = before ? channel.queue : QString();
    }
    // Until a quorum queue has applied our last acknowledgements, the next pass would take us for a consumer.
    for (const auto &[queue, consumers] : m_consumersBefore) {
        if (justCounted != queue || m_lastCount.counts.consumers > consumers)
            awaitReturn(queue, 0, consumers);
    }
    return outcome;
}

Result<void> AmqpHoldSession::giveBack()
{
    awaitTransaction();
    commitAcknowledgements();
    m_connection.dispatch();
    // A classic queue has its messages back before the broker confirms the end of the connection.
    const bool closesAtOnce = !m_channels.empty() && std::ranges::all_of(m_channels, &Channel::keepsPlaces);
    const Result<void> outcome = closesAtOnce ? Result<void>() : releaseInOrder();
    m_consumersBefore.clear();
    m_channels.clear();
    m_connection.close();
    m_lost.reset();
    m_reportLoss(m_lost);
    return outcome;
}

void AmqpHoldSession::closeEmptyChannels()
{
    for (auto channel = m_channels.begin(); channel != m_channels.end();) {
        if (channel->isOpen && channel->held.empty() && channel->settled.hasExpired())
            std::ignore = release(*channel);
        channel = channel->isOpen ? std::next(channel) : m_channels.erase(channel);
    }
}

//! Without a consumer, the broker does not say that a queue was deleted.
void AmqpHoldSession::checkQueues()
{
    QSet<QString> queues;
    for (const Channel &channel : m_channels) {
        if (!channel.held.empty())
            queues.insert(channel.queue);
    }
    for (const QString &queue : std::as_const(queues))
        std::ignore = readyCount(queue);
}

void AmqpHoldSession::serve()
{
    answerCounts();
    commitAcknowledgements();
    if (m_nextQueueCheck.hasExpired()) {
        closeEmptyChannels();
        if (!m_lost)
            checkQueues();
        m_nextQueueCheck.setRemainingTime(queueCheckInterval);
    }
    m_connection.dispatch();
    checkTransactionDeadline();
}

void AmqpHoldSession::sleep()
{
    m_connection.wait(m_channels.empty() ? QDeadlineTimer(QDeadlineTimer::Forever) : m_nextQueueCheck);
}

void AmqpHoldSession::finish()
{
    std::ignore = giveBack();
}

AmqpHoldSession::Channel *AmqpHoldSession::findChannel(quint16 number)
{
    const auto found = std::find_if(m_channels.rbegin(), m_channels.rend(),
                                    [number](const Channel &each) { return each.isOpen && each.number == number; });
    return found == m_channels.rend() ? nullptr : &*found;
}

void AmqpHoldSession::lose(const Error &error)
{
    if (m_lost)
        return;
    m_lost = error;
    m_reportLoss(m_lost);
}

void AmqpHoldSession::onEvent(const AmqpEvent &event)
{
    if (event.id == AMQP_CONNECTION_BLOCKED_METHOD)
        m_alarm = QString::fromUtf8(fields::viewOf(event.as<amqp_connection_blocked_t>().reason));
    else if (event.id == AMQP_CONNECTION_UNBLOCKED_METHOD)
        m_alarm.reset();
    Channel *channel = findChannel(event.channel);
    if (channel == nullptr)
        return;
    if (event.id == AMQP_BASIC_DELIVER_METHOD) {
        const auto &deliver = event.as<amqp_basic_deliver_t>();
        const DeliveryInfo info{.tag = {.channel = event.channel, .number = channel->tagBase + deliver.delivery_tag},
                                .redelivered = deliver.redelivered != 0,
                                .exchange = fields::viewOf(deliver.exchange),
                                .routingKey = fields::viewOf(deliver.routing_key)};
        channel->arrived.push_back(decodeDelivery(info, *event.properties, event.body));
        if (!channel->isStream)
            channel->held.insert(channel->held.end(), info.tag.number);
    } else if (event.id == AMQP_BASIC_CANCEL_METHOD) {
        // From 4.3, this is how a consumer timeout arrives. awaitDeliveries() finds the cause for an active consumer.
        if (!std::exchange(channel->isConsuming, false) && !channel->held.empty())
            lose(amqpError(ErrorKind::Conflict, amqperror::consumerTimeout, channel->queue));
    } else if (m_transaction && m_transaction->channel() == event.channel) {
        if (event.id == AMQP_BASIC_RETURN_METHOD)
            m_transaction->noteReturn(event);
        else if (event.id == AMQP_TX_COMMIT_OK_METHOD)
            std::exchange(m_transaction, std::nullopt)->noteCommitted();
    }
}

void AmqpHoldSession::onChannelClosed(quint16 number, const Error &error)
{
    if (number == m_declareChannel)
        m_declareChannel = 0;
    if (Channel *channel = findChannel(number)) {
        if (!channel->held.empty())
            lose(error);
        channel->isOpen = false;
        channel->held.clear();
        channel->arrived.clear();
    }
    if (m_transaction && m_transaction->channel() == number) {
        lose(error);
        std::exchange(m_transaction, std::nullopt)->noteClosed(error);
    }
}

void AmqpHoldSession::onDisconnected(const Error &error)
{
    const bool isAlarm = m_alarm && error.kind == ErrorKind::Timeout;
    for (const Channel &channel : m_channels)
        onChannelClosed(channel.number, isAlarm ? amqpError(ErrorKind::Timeout, amqperror::blocked, *m_alarm) : error);
    m_declareChannel = 0;
}

} // namespace dlo::rabbitmq
