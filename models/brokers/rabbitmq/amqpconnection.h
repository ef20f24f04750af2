// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqptls.h"
#include "base/platform/sockets.h"

#include <QDeadlineTimer>

#include <atomic>
#include <map>

namespace dlo::rabbitmq {

//! What other threads may touch of an AmqpConnection.
struct AmqpControl
{
    platform::SocketWatch socket;
    //! QDeadlineTimer::deadline() of the write in progress, or 0. librabbitmq's writes have no timeout of their own.
    std::atomic<qint64> writeDeadline = 0;
    std::atomic<bool> writeTimedOut = false;
    std::atomic<bool> isLoggedIn = false;
    std::atomic<bool> isClosing = false;
};

//! A method from the broker, with its content. The pointers are valid until the connection reads again.
struct AmqpEvent
{
    quint16 channel = 0;
    amqp_method_number_t id = 0;
    const void *method = nullptr;
    const amqp_basic_properties_t *properties = nullptr;
    QByteArray body = {};

    template <typename Method>
    [[nodiscard]] const Method &as() const
    {
        return *static_cast<const Method *>(method);
    }
};

[[nodiscard]] amqp_bytes_t bytesOfView(QByteArrayView view);

//! A blocking librabbitmq connection, for one worker thread.
class AmqpConnection
{
public:
    //! Called while the connection reads, so it must not use the connection.
    class Listener
    {
    public:
        virtual ~Listener() = default;
        //! Any method that is not the response to call().
        virtual void onEvent(const AmqpEvent &event) = 0;
        virtual void onChannelClosed(quint16 channel, const Error &error) = 0;
        virtual void onDisconnected(const Error &error) = 0;
    };

    AmqpConnection(AmqpSettings settings, AmqpControl &control, Listener &listener);
    ~AmqpConnection();
    Q_DISABLE_COPY_MOVE(AmqpConnection)

    //! \a purpose becomes part of the name that operators see.
    [[nodiscard]] Result<void> open(QByteArrayView purpose);
    //! Accepts frames above the negotiated size. Right after open(), and publish() then splits no body.
    void raiseFrameLimit();
    //! With the closing handshake.
    void close();
    //! Without it. The listener is not told.
    void drop();

    [[nodiscard]] bool isOpen() const { return m_state != nullptr; }
    [[nodiscard]] bool isClosing() const { return m_control.isClosing; }
    [[nodiscard]] std::chrono::milliseconds timeout() const { return m_settings.timeout; }
    void setTimeout(std::chrono::milliseconds timeout) { m_settings.timeout = timeout; }
    [[nodiscard]] int frameLimit() const;
    [[nodiscard]] int freeChannels() const;
    [[nodiscard]] QString serverProperty(QByteArrayView name) const;

    //! Does not wait for the response. The next call() on the channel reports a failure.
    [[nodiscard]] Result<quint16> openChannel();
    Result<void> closeChannel(quint16 channel);
    //! The broker keeps the order of a channel's methods. A response goes to the listener.
    Result<void> send(quint16 channel, amqp_method_number_t id, void *method);
    //! Sends \a method and waits for \a response. A timeout ends the connection.
    Result<AmqpEvent> call(quint16 channel, amqp_method_number_t id, void *method, amqp_method_number_t response);
    //! The second half of call(), for requests that were sent together.
    Result<AmqpEvent> receive(quint16 channel, amqp_method_number_t response);
    //! With `mandatory`.
    Result<void> publish(quint16 channel, QByteArrayView exchange, QByteArrayView routingKey,
                         const amqp_basic_properties_t *properties, QByteArrayView body);

    //! Passes what has arrived to the listener, and serves heartbeats. False: nothing had arrived.
    bool dispatch();
    //! After dispatch(): sleeps until data arrives, the worker is woken, a heartbeat is due, or \a deadline.
    void wait(QDeadlineTimer deadline);
    //! Why \a channel or the whole connection is closed.
    [[nodiscard]] std::optional<Error> failureOf(quint16 channel) const;

private:
    struct Content
    {
        AmqpEvent event = {};
        quint64 size = 0;
    };

    Result<void> openOnce(QByteArrayView purpose);
    //! From the secret command. True: it differs from the last one.
    Result<bool> fetchPassword(const Secret &rejected);
    void renewToken();
    Result<void> connectSocket();
    Result<void> logIn(QByteArrayView purpose);
    bool readFrame(std::optional<AmqpEvent> &event);
    std::optional<AmqpEvent> assemble(const amqp_frame_t &frame);
    void handle(const AmqpEvent &event);
    Result<void> write(quint16 channel, const std::function<int()> &writer);
    int guarded(const std::function<int()> &operation);
    Error endWith(Error error);

    AmqpSettings m_settings;
    AmqpControl &m_control;
    Listener &m_listener;
    AmqpTls m_tls;
    std::shared_ptr<ProxyTunnel> m_tunnel;
    amqp_connection_state_t m_state = nullptr;
    Error m_failure = closedError();
    std::map<quint16, std::optional<Error>> m_channels; //!< with an error: closed by the broker
    std::map<quint16, Content> m_incomplete;
    std::optional<quint16> m_releasable;
    std::optional<qint64> m_tokenRenewAt; //!< epoch milliseconds
};

} // namespace dlo::rabbitmq
