// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpconnection.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/amqpfields.h"
#include "brokers/signin/secretcommand.h"
#include "base/platform/sockets.h"

#include <rabbitmq-c/ssl_socket.h>
#include <rabbitmq-c/tcp_socket.h>

#include <algorithm>
#include <span>

namespace dlo::rabbitmq {

namespace {

amqp_table_entry_t clientProperty(QByteArrayView key, QByteArrayView text)
{
    return {.key = bytesOfView(key), .value = {.kind = AMQP_FIELD_KIND_UTF8, .value = {.bytes = bytesOfView(text)}}};
}

amqp_table_entry_t clientCapability(QByteArrayView key)
{
    return {.key = bytesOfView(key), .value = {.kind = AMQP_FIELD_KIND_BOOLEAN, .value = {.boolean = 1}}};
}

template <typename Close>
Error errorOfClose(const Close &close)
{
    return errorOfReply(close.reply_code, fields::viewOf(close.reply_text));
}

} // namespace

amqp_bytes_t bytesOfView(QByteArrayView view)
{
    return {.len = std::size_t(view.size()), .bytes = const_cast<char *>(view.data())};
}

AmqpConnection::AmqpConnection(AmqpSettings settings, AmqpControl &control, Listener &listener)
    : m_settings(std::move(settings))
    , m_control(control)
    , m_listener(listener)
{
    m_tls.onHandshake = [this](int socket) {
        m_control.socket.watch(socket);
        if (isClosing())
            m_control.socket.cut();
    };
}

AmqpConnection::~AmqpConnection()
{
    drop();
}

Result<void> AmqpConnection::open(QByteArrayView purpose)
{
    if (m_settings.passwordCommand.expired())
        return openOnce(purpose);
    drop();
    auto opened = fetchPassword({}).and_then([&](bool) { return openOnce(purpose); });
    if (!opened && opened.error().code == amqperror::loginRefused)
        opened = fetchPassword(m_settings.password).and_then([&](bool isNew) {
            return isNew ? openOnce(purpose) : opened;
        });
    if (!opened)
        m_failure = opened.error();
    return opened;
}

Result<bool> AmqpConnection::fetchPassword(const Secret &rejected)
{
    const auto value = SecretCommand::getBlocking(m_settings.passwordCommand, rejected, m_control.isClosing);
    if (!value)
        return fail(value.error());
    m_tokenRenewAt = value->renewAt;
    return std::exchange(m_settings.password, value->secret).reveal() != value->secret.reveal();
}

//! The broker refuses an open connection once its OAuth token has expired. A failure shows at the next read.
void AmqpConnection::renewToken()
{
    if (!m_tokenRenewAt || QDateTime::currentMSecsSinceEpoch() < *m_tokenRenewAt || isClosing()
        || !fetchPassword({}).value_or(false))
        return;
    amqp_connection_update_secret_t method{.new_secret = bytesOfView(m_settings.password.reveal()),
                                           .reason = bytesOfView("token renewed")};
    guarded([&] { return amqp_send_method(m_state, 0, AMQP_CONNECTION_UPDATE_SECRET_METHOD, &method); });
}

Result<void> AmqpConnection::openOnce(QByteArrayView purpose)
{
    drop();
    if (m_settings.vhost.toUtf8().size() > maxNameBytes)
        return fail(amqpError(ErrorKind::Rejected, amqperror::nameTooLong, m_settings.vhost));
    if (m_settings.user.isEmpty() && (!m_settings.encrypted || m_settings.tls.clientCertificateFile.isEmpty()))
        return fail(amqpError(ErrorKind::Auth, amqperror::loginRefused,
                              QStringLiteral("neither a user name nor a client certificate")));
    m_state = amqp_new_connection();
    if (m_state == nullptr)
        return fail(errorOfStatus(AMQP_STATUS_NO_MEMORY));
    m_control.writeTimedOut = false;
    const auto opened = connectSocket().and_then([&] { return logIn(purpose); });
    if (!opened) {
        m_failure = m_tls.failure.value_or(opened.error());
        drop();
        return fail(m_failure);
    }
    m_control.isLoggedIn = true;
    m_channels[0] = std::nullopt;
    return {};
}

Result<void> AmqpConnection::connectSocket()
{
    amqp_socket_t *socket = m_settings.encrypted ? amqp_ssl_socket_new(m_state) : amqp_tcp_socket_new(m_state);
    if (socket == nullptr)
        return fail(errorOfStatus(AMQP_STATUS_NO_MEMORY));
    if (m_settings.encrypted) {
        if (auto configured = m_tls.configure(socket, m_settings); !configured)
            return configured;
    }
    const HostPort server = HostPort::of(m_settings.host, m_settings.port);
    const auto route = m_settings.dialer.route(server, timeout(), [this] { return isClosing(); });
    if (!route)
        return fail(route.error());
    m_tunnel = route->tunnel;
    const auto limit = platform::toTimeval(timeout());
    const int status
        = amqp_socket_open_noblock(socket, route->address.host.toUtf8().constData(), route->address.port, limit.get());
    if (status == AMQP_STATUS_SOCKET_ERROR)
        return fail(
            amqpError(ErrorKind::Network, amqperror::unreachable, m_settings.dialer.addressMap().describe(server)));
    if (status != AMQP_STATUS_OK)
        return fail(errorOfStatus(status));
    m_control.socket.watch(amqp_get_sockfd(m_state));
    if (isClosing())
        return fail(closedError());
    return {};
}

Result<void> AmqpConnection::logIn(QByteArrayView purpose)
{
    const auto limit = platform::toTimeval(timeout());
    amqp_set_handshake_timeout(m_state, limit.get());
    amqp_set_rpc_timeout(m_state, limit.get());

    std::array capabilities{clientCapability("connection.blocked"), clientCapability("consumer_cancel_notify"),
                            clientCapability("authentication_failure_close"), clientCapability("publisher_confirms"),
                            clientCapability("basic.nack")};
    const QByteArray name = "Dead Letter Office (" + purpose.toByteArray() + ')';
    std::array entries{
        clientProperty("connection_name", name),
        amqp_table_entry_t{.key = bytesOfView("capabilities"),
                           .value = {.kind = AMQP_FIELD_KIND_TABLE,
                                     .value = {.table = {int(capabilities.size()), capabilities.data()}}}}};
    const amqp_table_t properties{int(entries.size()), entries.data()};
    const QByteArray vhost = m_settings.vhost.toUtf8();
    const bool isExternal = m_settings.user.isEmpty();
    // RabbitMQ ignores the identity of EXTERNAL, but librabbitmq fails on an empty one.
    const QByteArray user = isExternal ? QByteArray("certificate") : m_settings.user.toUtf8();
    const Secret password(m_settings.password.reveal().toByteArray() + '\0');
    const amqp_rpc_reply_t reply = amqp_login_with_properties(
        m_state, vhost.constData(), AMQP_DEFAULT_MAX_CHANNELS, maxIncomingFrameBytes / 2, heartbeatSeconds, &properties,
        isExternal ? AMQP_SASL_METHOD_EXTERNAL : AMQP_SASL_METHOD_PLAIN, user.constData(), password.reveal().data());

    if (reply.reply_type == AMQP_RESPONSE_NORMAL)
        return m_settings.clusterNames->check(serverProperty("cluster_name"));
    if (reply.reply_type == AMQP_RESPONSE_SERVER_EXCEPTION && reply.reply.id == AMQP_CONNECTION_CLOSE_METHOD) {
        Error error = errorOfClose(*static_cast<const amqp_connection_close_t *>(reply.reply.decoded));
        if (error.code == amqperror::accessRefused)
            error = amqpError(ErrorKind::Auth, amqperror::loginRefused, error.serverText);
        amqp_connection_close_ok_t ok{};
        amqp_send_method(m_state, 0, AMQP_CONNECTION_CLOSE_OK_METHOD, &ok);
        return fail(error);
    }
    const bool isGarbage
        = reply.reply_type != AMQP_RESPONSE_LIBRARY_EXCEPTION || reply.library_error == AMQP_STATUS_BAD_AMQP_DATA;
    return fail(errorOfStatus(isGarbage ? AMQP_STATUS_INCOMPATIBLE_AMQP_VERSION : reply.library_error));
}

void AmqpConnection::raiseFrameLimit()
{
    amqp_tune_connection(m_state, amqp_get_channel_max(m_state), maxIncomingFrameBytes, amqp_get_heartbeat(m_state));
}

void AmqpConnection::close()
{
    amqp_connection_close_t method{};
    method.reply_code = AMQP_REPLY_SUCCESS;
    std::ignore = call(0, AMQP_CONNECTION_CLOSE_METHOD, &method, AMQP_CONNECTION_CLOSE_OK_METHOD);
    drop();
}

void AmqpConnection::drop()
{
    m_control.isLoggedIn = false;
    m_control.socket.watch(-1);
    if (m_state != nullptr)
        amqp_destroy_connection(std::exchange(m_state, nullptr));
    m_tunnel.reset();
    m_channels.clear();
    m_incomplete.clear();
    m_releasable.reset();
}

Error AmqpConnection::endWith(Error error)
{
    m_failure = m_control.writeTimedOut ? errorOfStatus(AMQP_STATUS_TIMEOUT) : std::move(error);
    drop();
    m_listener.onDisconnected(m_failure);
    return m_failure;
}

int AmqpConnection::frameLimit() const
{
    return amqp_get_frame_max(m_state);
}

int AmqpConnection::freeChannels() const
{
    const auto used
        = std::ranges::count_if(m_channels, [](const auto &each) { return each.first != 0 && !each.second; });
    return amqp_get_channel_max(m_state) - int(used);
}

QString AmqpConnection::serverProperty(QByteArrayView name) const
{
    return QString::fromUtf8(fields::textIn(*amqp_get_server_properties(m_state), name));
}

std::optional<Error> AmqpConnection::failureOf(quint16 channel) const
{
    if (!isOpen())
        return m_failure;
    const auto found = m_channels.find(channel);
    return found == m_channels.end() ? errorOfStatus(AMQP_STATUS_CONNECTION_CLOSED) : found->second;
}

Result<quint16> AmqpConnection::openChannel()
{
    if (!isOpen())
        return fail(m_failure);
    if (freeChannels() <= 0)
        return fail(amqpError(ErrorKind::Unavailable, amqperror::limitReached, QStringLiteral("channel_max")));
    // The lowest free number, because librabbitmq keeps a memory pool for each number that it has seen.
    quint16 channel = 0;
    for (const auto &[number, failure] : m_channels) {
        if (number != channel || failure)
            break;
        ++channel;
    }
    m_channels[channel] = std::nullopt;
    amqp_channel_open_t method{};
    return send(channel, AMQP_CHANNEL_OPEN_METHOD, &method).transform([channel] { return channel; });
}

Result<void> AmqpConnection::closeChannel(quint16 channel)
{
    amqp_channel_close_t method{};
    method.reply_code = AMQP_REPLY_SUCCESS;
    const auto closed = call(channel, AMQP_CHANNEL_CLOSE_METHOD, &method, AMQP_CHANNEL_CLOSE_OK_METHOD);
    m_channels.erase(channel);
    return closed.transform([](const AmqpEvent &) { });
}

int AmqpConnection::guarded(const std::function<int()> &operation)
{
    m_control.writeDeadline = QDeadlineTimer(timeout()).deadline();
    const int status = operation();
    m_control.writeDeadline = 0;
    return status;
}

Result<void> AmqpConnection::write(quint16 channel, const std::function<int()> &writer)
{
    if (const auto failure = failureOf(channel))
        return fail(*failure);
    if (channel != 0)
        renewToken();
    const int status = guarded(writer);
    if (status == AMQP_STATUS_OK)
        return {};
    // What the broker sent last may hold confirms, and the reason.
    while (dispatch()) { }
    return fail(isOpen() ? endWith(errorOfStatus(status)) : m_failure);
}

Result<void> AmqpConnection::send(quint16 channel, amqp_method_number_t id, void *method)
{
    return write(channel, [&] { return amqp_send_method(m_state, channel, id, method); });
}

Result<void> AmqpConnection::publish(quint16 channel, QByteArrayView exchange, QByteArrayView routingKey,
                                     const amqp_basic_properties_t *properties, QByteArrayView body)
{
    // The timeout is for silence, so a large body on a slow line gets it again for each 8 MiB.
    const auto allowed = timeout() * (1 + (body.size() >> 23));
    return write(channel, [&] {
        m_control.writeDeadline = QDeadlineTimer(allowed).deadline();
        return amqp_basic_publish(m_state, channel, bytesOfView(exchange), bytesOfView(routingKey), 1, 0, properties,
                                  bytesOfView(body));
    });
}

Result<AmqpEvent> AmqpConnection::call(quint16 channel, amqp_method_number_t id, void *method,
                                       amqp_method_number_t response)
{
    return send(channel, id, method).and_then([&] { return receive(channel, response); });
}

Result<AmqpEvent> AmqpConnection::receive(quint16 channel, amqp_method_number_t response)
{
    QDeadlineTimer deadline(timeout());
    for (;;) {
        std::optional<AmqpEvent> event;
        const bool hasRead = readFrame(event);
        if (event && event->channel == channel && event->id == response)
            return std::move(*event);
        if (event)
            handle(*event);
        if (const auto failure = failureOf(channel))
            return fail(*failure);
        if (hasRead)
            deadline.setRemainingTime(timeout());
        else if (deadline.hasExpired())
            return fail(endWith(errorOfStatus(AMQP_STATUS_TIMEOUT)));
        else
            wait(deadline);
    }
}

bool AmqpConnection::dispatch()
{
    bool hasRead = false;
    for (std::optional<AmqpEvent> event; readFrame(event); event.reset()) {
        hasRead = true;
        if (event)
            handle(*event);
    }
    return hasRead;
}

void AmqpConnection::wait(QDeadlineTimer deadline)
{
    using namespace std::chrono_literals;
    if (isOpen()) {
        if (amqp_data_in_buffer(m_state) != 0 || amqp_frames_enqueued(m_state) != 0)
            return;
        const int heartbeat = std::clamp(amqp_get_heartbeat(m_state), 1, heartbeatSeconds);
        deadline = std::min(deadline, QDeadlineTimer(heartbeat * 250ms));
    }
    m_control.socket.wait(std::chrono::milliseconds(deadline.remainingTime()));
}

bool AmqpConnection::readFrame(std::optional<AmqpEvent> &event)
{
    if (!isOpen())
        return false;
    if (const auto channel = std::exchange(m_releasable, std::nullopt))
        amqp_maybe_release_buffers_on_channel(m_state, *channel);
    amqp_frame_t frame{};
    // Not zero, with which librabbitmq would never notice missed heartbeats.
    const auto instant = platform::toTimeval(std::chrono::microseconds(1));
    const int status = guarded([&] { return amqp_simple_wait_frame_noblock(m_state, &frame, instant.get()); });
    if (status == AMQP_STATUS_TIMEOUT)
        return false;
    if (status != AMQP_STATUS_OK) {
        endWith(errorOfStatus(status));
        return false;
    }
    event = assemble(frame);
    if (isOpen() && !m_incomplete.contains(frame.channel))
        m_releasable = frame.channel;
    return isOpen();
}

std::optional<AmqpEvent> AmqpConnection::assemble(const amqp_frame_t &frame)
{
    if (frame.frame_type == AMQP_FRAME_METHOD) {
        AmqpEvent event{
            .channel = frame.channel, .id = frame.payload.method.id, .method = frame.payload.method.decoded};
        m_incomplete.erase(frame.channel);
        if (amqp_method_has_content(event.id) == 0)
            return event;
        m_incomplete[frame.channel].event = std::move(event);
        return std::nullopt;
    }
    constexpr quint64 largestBody = quint64(512) * 1024 * 1024; // the highest max_message_size that RabbitMQ allows
    const auto found = m_incomplete.find(frame.channel);
    Content *content = found == m_incomplete.end() ? nullptr : &found->second;
    const bool hasHeader = content != nullptr && content->event.properties != nullptr;
    if (content != nullptr && !hasHeader && frame.frame_type == AMQP_FRAME_HEADER
        && frame.payload.properties.class_id == AMQP_BASIC_CLASS && frame.payload.properties.body_size <= largestBody) {
        content->event.properties = static_cast<const amqp_basic_properties_t *>(frame.payload.properties.decoded);
        content->size = frame.payload.properties.body_size;
        content->event.body.reserve(qsizetype(content->size));
    } else if (hasHeader && frame.frame_type == AMQP_FRAME_BODY) {
        content->event.body.append(fields::viewOf(frame.payload.body_fragment));
    } else {
        endWith(errorOfStatus(AMQP_STATUS_BAD_AMQP_DATA));
        return std::nullopt;
    }
    if (quint64(content->event.body.size()) < content->size)
        return std::nullopt;
    return std::move(m_incomplete.extract(found).mapped().event);
}

void AmqpConnection::handle(const AmqpEvent &event)
{
    // A failure of these two replies shows at the next read.
    if (event.id == AMQP_CONNECTION_CLOSE_METHOD) {
        const Error error = errorOfClose(event.as<amqp_connection_close_t>());
        amqp_connection_close_ok_t ok{};
        guarded([&] { return amqp_send_method(m_state, 0, AMQP_CONNECTION_CLOSE_OK_METHOD, &ok); });
        endWith(error);
    } else if (event.id == AMQP_CHANNEL_CLOSE_METHOD && event.channel != 0) {
        const Error error = errorOfClose(event.as<amqp_channel_close_t>());
        amqp_channel_close_ok_t ok{};
        guarded([&] { return amqp_send_method(m_state, event.channel, AMQP_CHANNEL_CLOSE_OK_METHOD, &ok); });
        m_channels[event.channel] = error;
        m_listener.onChannelClosed(event.channel, error);
    } else {
        m_listener.onEvent(event);
    }
}

} // namespace dlo::rabbitmq
