// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqppublishsession.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/amqpfields.h"

#include <algorithm>
#include <bit>
#include <span>

namespace dlo::rabbitmq {

namespace {

//! Equal for messages that pass or fail the broker's checks together, as far as a client can tell.
QByteArray publishKindOf(const QByteArray &exchange, const amqp_basic_properties_t &properties, qsizetype bodySize)
{
    QByteArray kind = exchange + '\0';
    if ((properties._flags & AMQP_BASIC_USER_ID_FLAG) != 0)
        kind.append('u').append(fields::viewOf(properties.user_id)).append('\0');
    if ((properties._flags & AMQP_BASIC_EXPIRATION_FLAG) != 0) {
        const QByteArrayView expiration = fields::viewOf(properties.expiration);
        const bool isPlain = !expiration.isEmpty() && expiration.size() < 10
            && std::ranges::all_of(expiration, [](char digit) { return digit >= '0' && digit <= '9'; });
        if (!isPlain)
            kind.append('e').append(expiration).append('\0');
    }
    for (const amqp_table_entry_t &entry : fields::entriesOf(headerTableOf(properties))) {
        const QByteArrayView key = fields::viewOf(entry.key);
        if (entry.value.kind != AMQP_FIELD_KIND_ARRAY && (key == "CC" || key == "BCC"))
            kind.append(key);
    }
    // max_message_size is unknown here, and usually a power of two. Large messages gain little from pipelining.
    constexpr qsizetype small = qsizetype(64) * 1024;
    constexpr qsizetype large = qsizetype(1024) * 1024;
    if (bodySize > small)
        kind += QByteArray::number(bodySize > large ? bodySize : qsizetype(std::bit_ceil(quint64(bodySize))));
    return kind;
}

} // namespace

AmqpPublishSession::AmqpPublishSession(AmqpSettings settings, AmqpControl &control)
    : m_connection(std::move(settings), control, *this)
{ }

void AmqpPublishSession::publish(const Publication &publication, AmqpWorker::Reply<void> reply)
{
    for (const QString &name : {publication.exchange, publication.routingKey}) {
        if (name.toUtf8().size() > maxNameBytes) {
            reply(fail(amqpError(ErrorKind::Rejected, amqperror::nameTooLong, name)));
            return;
        }
    }
    const auto properties = encodeProperties(publication.message.headers);
    if (!properties) {
        reply(fail(properties.error()));
        return;
    }
    // Notices a connection that ended while idle, before its end could fail this message.
    if (m_waiting.empty() && m_inFlight.empty())
        m_connection.dispatch();
    const QByteArray exchange = publication.exchange.toUtf8();
    m_waiting.push_back({.exchange = exchange,
                         .routingKey = publication.routingKey.toUtf8(),
                         .body = publication.message.body,
                         .properties = *properties,
                         .kind = publishKindOf(exchange, *properties->get(), publication.message.body.size()),
                         .reply = std::move(reply),
                         .withdrawal = publication.withdrawal});
}

Result<void> AmqpPublishSession::prepare()
{
    if (m_alarm)
        return fail(alarmError(*m_alarm));
    if (std::exchange(m_isAbandoned, false) || !m_connection.isOpen()) {
        m_channel = 0;
        m_acceptedKinds.clear();
        if (auto opened = m_connection.open("publishing"); !opened)
            return opened;
    }
    if (m_channel != 0)
        return {};
    const auto channel = m_connection.openChannel();
    if (!channel)
        return fail(channel.error());
    amqp_confirm_select_t select{};
    return m_connection.call(*channel, AMQP_CONFIRM_SELECT_METHOD, &select, AMQP_CONFIRM_SELECT_OK_METHOD)
        .transform([&](const AmqpEvent &) {
            m_channel = *channel;
            m_sequence = 0;
        });
}

bool AmqpPublishSession::withdrawNext()
{
    if (!m_waiting.front().withdrawal.stop_requested())
        return false;
    m_waiting.front().reply(fail(withdrawnError()));
    m_waiting.pop_front();
    return true;
}

bool AmqpPublishSession::sendNext()
{
    if (m_waiting.empty() || m_connection.isClosing())
        return false;
    if (withdrawNext())
        return true;
    if (const auto prepared = prepare(); !prepared) {
        failWaiting(prepared.error());
        return false;
    }
    if (withdrawNext()) // connecting may have taken long
        return true;
    if (!m_inFlight.empty()
        && !(m_acceptedKinds.contains(m_waiting.front().kind)
             && m_acceptedKinds.contains(m_inFlight.begin()->second.kind)))
        return false;

    Outgoing next = std::move(m_waiting.front());
    m_waiting.pop_front();
    if (next.properties.frameSize() > m_connection.frameLimit()) {
        next.reply(
            fail(amqpError(ErrorKind::Rejected, amqperror::headersTooLarge,
                           QStringLiteral("%1 > %2").arg(next.properties.frameSize()).arg(m_connection.frameLimit()))));
        return true;
    }
    if (!next.reply.beginWrite())
        return false;
    const bool isFirst = m_inFlight.empty();
    // A failure reaches it through onDisconnected().
    m_inFlight.emplace(++m_sequence, next);
    std::ignore = m_connection.publish(m_channel, next.exchange, next.routingKey, next.properties.get(), next.body);
    if (isFirst)
        m_confirmDue.setRemainingTime(m_connection.timeout());
    return true;
}

void AmqpPublishSession::serve()
{
    do
        m_connection.dispatch();
    while (sendNext());

    if (m_inFlight.empty() || !m_confirmDue.hasExpired())
        return;
    if (m_alarm) {
        failInFlight(amqpError(ErrorKind::Timeout, amqperror::blocked, *m_alarm), true);
        m_isAbandoned = true;
    } else {
        m_connection.drop();
        onDisconnected(errorOfStatus(AMQP_STATUS_TIMEOUT));
    }
}

void AmqpPublishSession::sleep()
{
    m_connection.wait(m_inFlight.empty() ? QDeadlineTimer(QDeadlineTimer::Forever) : m_confirmDue);
}

void AmqpPublishSession::finish()
{
    // A blocked connection would not read the handshake.
    if (!m_alarm)
        m_connection.close();
}

void AmqpPublishSession::confirm(quint64 sequence, bool multiple, bool isAccepted)
{
    const auto first = multiple ? m_inFlight.begin() : m_inFlight.lower_bound(sequence);
    const auto end = multiple && sequence == 0 ? m_inFlight.end() : m_inFlight.upper_bound(sequence);
    for (auto each = first; each != end; ++each) {
        Outgoing &message = each->second;
        m_acceptedKinds.insert(message.kind);
        if (message.returned) {
            message.reply(fail(*message.returned));
        } else if (!isAccepted) {
            message.reply(fail(amqpError(ErrorKind::Unavailable, amqperror::nacked)));
        } else if (message.isDoubtful) {
            Error error = amqpError(ErrorKind::Rejected, amqperror::unroutable);
            error.mayHaveHappened = true;
            message.reply(fail(error));
        } else {
            message.reply({});
        }
    }
    m_inFlight.erase(first, end);
    m_confirmDue.setRemainingTime(m_connection.timeout());
}

//! A return has no sequence number. It comes before its confirm, with the message, whose headers the broker may change.
void AmqpPublishSession::noteReturn(const AmqpEvent &event)
{
    const auto &method = event.as<amqp_basic_return_t>();
    std::vector<Outgoing *> candidates;
    for (auto &[sequence, message] : m_inFlight) {
        if (!message.returned && message.exchange == fields::viewOf(method.exchange)
            && message.routingKey == fields::viewOf(method.routing_key) && message.body == event.body
            && redriveIdOf(*message.properties.get()) == redriveIdOf(*event.properties))
            candidates.push_back(&message);
    }
    Outgoing *match = candidates.size() == 1 ? candidates.front() : nullptr;
    if (candidates.size() > 1) {
        const auto printOf = [](const amqp_basic_properties_t &properties) {
            std::vector<Header> headers = decodeProperties(properties);
            std::erase_if(headers, [](const Header &header) { return header.name == QLatin1StringView("BCC"); });
            return fingerprintOf({.headers = std::move(headers)});
        };
        const QByteArray print = printOf(*event.properties);
        const auto found = std::ranges::find_if(
            candidates, [&](const Outgoing *each) { return printOf(*each->properties.get()) == print; });
        match = found == candidates.end() ? nullptr : *found;
    }
    if (match != nullptr) {
        match->returned = amqpError(ErrorKind::Rejected, amqperror::unroutable,
                                    QString::fromUtf8(fields::viewOf(method.reply_text)));
        return;
    }
    for (auto &[sequence, message] : m_inFlight)
        message.isDoubtful |= candidates.empty() || std::ranges::find(candidates, &message) != candidates.end();
}

void AmqpPublishSession::failInFlight(Error error, bool mayHaveHappened)
{
    error.mayHaveHappened = mayHaveHappened;
    for (auto &[sequence, message] : std::exchange(m_inFlight, {}))
        message.reply(fail(message.returned.value_or(error)));
}

void AmqpPublishSession::failWaiting(const Error &error)
{
    for (Outgoing &message : std::exchange(m_waiting, {}))
        message.reply(fail(error));
}

void AmqpPublishSession::onEvent(const AmqpEvent &event)
{
    switch (event.id) {
    case AMQP_BASIC_ACK_METHOD:
        confirm(event.as<amqp_basic_ack_t>().delivery_tag, event.as<amqp_basic_ack_t>().multiple != 0, true);
        break;
    case AMQP_BASIC_NACK_METHOD:
        confirm(event.as<amqp_basic_nack_t>().delivery_tag, event.as<amqp_basic_nack_t>().multiple != 0, false);
        break;
    case AMQP_BASIC_RETURN_METHOD:
        noteReturn(event);
        break;
    case AMQP_CONNECTION_BLOCKED_METHOD:
        m_alarm = QString::fromUtf8(fields::viewOf(event.as<amqp_connection_blocked_t>().reason));
        break;
    case AMQP_CONNECTION_UNBLOCKED_METHOD:
        m_alarm.reset();
        break;
    default:
        break;
    }
}

void AmqpPublishSession::onChannelClosed(quint16 /*channel*/, const Error &error)
{
    m_channel = 0;
    if (m_inFlight.size() == 1) {
        failInFlight(error, error.kind == ErrorKind::Unavailable);
        return;
    }
    m_acceptedKinds.clear();
    failInFlight(amqpError(ErrorKind::Network, amqperror::interrupted, error.serverText), true);
}

void AmqpPublishSession::onDisconnected(const Error &error)
{
    const auto alarm = std::exchange(m_alarm, std::nullopt);
    const bool isAlarm = alarm && error.kind == ErrorKind::Timeout;
    m_channel = 0;
    failInFlight(isAlarm ? amqpError(ErrorKind::Timeout, amqperror::blocked, *alarm) : error, true);
    failWaiting(isAlarm ? alarmError(*alarm) : error);
}

} // namespace dlo::rabbitmq
