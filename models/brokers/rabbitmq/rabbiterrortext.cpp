// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbiterrortext.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitmanagement.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

class RabbitErrorText
{
    Q_DECLARE_TR_FUNCTIONS(RabbitErrorText)
public:
    using Text = BrokerDescriptor::Explanation;

    RabbitErrorText(const Error &error, BrokerDescriptor::Escape escape)
        : m_error(error)
        , m_escape(escape)
    { }

    [[nodiscard]] std::optional<Text> explain() const
    {
        for (const auto part :
             {&RabbitErrorText::ofSetup, &RabbitErrorText::ofConnecting, &RabbitErrorText::ofAnyCall,
              &RabbitErrorText::ofReading, &RabbitErrorText::ofPublishing, &RabbitErrorText::ofManagement}) {
            auto text = (this->*part)();
            if (text && m_error.mayHaveHappened)
                return Text{tr("%1 It is unknown whether the request took effect.").arg(text->what),
                            tr("Do not retry until you have checked the outcome.")};
            if (text)
                return text;
        }
        return std::nullopt;
    }

private:
    [[nodiscard]] bool is(QLatin1StringView code) const { return m_error.code == code; }
    [[nodiscard]] QString line(int index) const { return m_escape(m_error.serverText.section(u'\n', index, index)); }
    [[nodiscard]] QString withDetails(const QString &what) const
    {
        return m_error.serverText.isEmpty() ? what : tr("%1 Details: %2").arg(what, m_escape(m_error.serverText));
    }

    [[nodiscard]] std::optional<Text> ofSetup() const
    {
        if (is(clienterror::noLogin))
            return Text{tr("RabbitMQ needs a username and password (with --url: DLO_USER and DLO_PASSWORD), or a "
                           "client certificate with amqps://."),
                        tr("Enter them in the connection settings.")};
        if (is(clienterror::unknownVhost))
            return ofUnknownVhost();
        if (is(clienterror::streamPurge))
            return Text{tr("A stream cannot be purged."),
                        tr("Delete its messages to mark them as handled, or shorten the stream's retention.")};
        if (is(clienterror::purgeHasConsumers))
            return Text{tr("Nothing was purged: the queue has consumers, or their number is unknown, so it may be a "
                           "live queue. Stop them, or mark the queue as a DLQ."),
                        tr("Check which applications consume from the queue.")};
        if (is(clienterror::managementNeedsPassword))
            return Text{tr("The management API does not accept a client certificate as a login."),
                        tr("Use a username and password to get all features.")};
        if (is(clienterror::managementUnencrypted))
            return Text{tr("The management URL would send the password of an amqps:// connection unencrypted."),
                        tr("Use an https:// management URL, or a tunnel to localhost.")};
        if (is(clienterror::managementLogin) || is(managementcode::notManagementUser))
            return Text{tr("The management API refused the login."),
                        tr("Give the user the “management” or “monitoring” tag.")};
        if (is(clienterror::otherCluster))
            return Text{
                tr("The management URL belongs to cluster %2, but the AMQP URL to cluster %1.").arg(line(0), line(1)),
                tr("Correct the management URL.")};
        if (is(clienterror::amqpOnly))
            return Text{tr("The management API at %1 is unavailable, so queues, their sources and their delivery "
                           "limits are unknown.")
                            .arg(line(0)),
                        tr("Check the management URL, or add queues by name and mark them as DLQs.")};
        if (is(clienterror::managementOnly))
            return Text{tr("AMQP at %1 is unavailable, so messages cannot be sent or deleted, and are read only "
                           "where that cannot lose any.")
                            .arg(line(0)),
                        tr("Check the URL and the firewall.")};
        return std::nullopt;
    }

    [[nodiscard]] Text ofUnknownVhost() const
    {
        const QStringList others = m_error.serverText.split(u'\n').mid(1);
        QString what = tr("The vhost “%1” does not exist, or this user has no permissions in it.").arg(line(0));
        if (!others.isEmpty()) // commands print no next step
            what += u' ' + tr("Other vhosts: %1").arg(m_escape(others.join(u", "_s)));
        return {what, tr("Check the path of the URL, and the user's permissions.")};
    }

    [[nodiscard]] std::optional<Text> ofConnecting() const
    {
        if (is(amqperror::hostNotFound))
            return Text{tr("The broker's host name was not found."), tr("Check the URL, and your DNS or VPN.")};
        if (is(amqperror::unreachable))
            return Text{withDetails(tr("The AMQP port is unreachable.")),
                        tr("Check that the broker is running, and the port in the URL.")};
        if (is(amqperror::notAmqp))
            return Text{tr("The server did not respond in AMQP 0-9-1."),
                        tr("Check the port: usually 5672 for amqp:// and 5671 for amqps://.")};
        if (is(amqperror::tlsFiles))
            return Text{withDetails(tr("A certificate or key file cannot be used.")),
                        tr("Check that the files are in PEM format and that the key belongs to the certificate.")};
        if (is(amqperror::tlsUntrusted))
            return Text{withDetails(tr("The broker's certificate is untrusted or expired.")),
                        tr("Add its CA certificate in the connection's network settings.")};
        if (is(amqperror::tlsHostName))
            return Text{tr("The broker's certificate is for another host name."),
                        tr("Use the host name that the certificate was issued for.")};
        if (is(amqperror::tlsHandshake))
            return Text{withDetails(tr("The TLS handshake on the AMQP port failed.")),
                        tr("Check that the port uses TLS, and whether the broker requires a client certificate.")};
        if (is(amqperror::loginRefused))
            return Text{tr("RabbitMQ refused the login."),
                        tr("Check the credentials. By default, the user “guest” can log in from localhost only.")};
        if (is(amqperror::mechanism))
            return Text{tr("The broker does not offer this authentication mechanism."),
                        tr("A password needs PLAIN. A client certificate needs EXTERNAL, from the plugin "
                           "rabbitmq_auth_mechanism_ssl.")};
        if (is(amqperror::vhostRefused) || is(managementcode::noSuchVhost))
            return Text{withDetails(tr("The broker refused access to the vhost.")),
                        tr("Check the path of the URL, and the user's permissions.")};
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Text> ofAnyCall() const
    {
        if (is(amqperror::timeout))
            return Text{tr("The AMQP port did not respond in time."),
                        tr("Check the network and the broker's load, then try again.")};
        if (is(amqperror::connectionLost))
            return Text{tr("The AMQP connection was lost. The broker requeues unacknowledged messages."),
                        tr("Check the network and the broker, then refresh.")};
        if (is(amqperror::connectionForced))
            return Text{withDetails(tr("The broker is shutting down, or an operator closed the connection.")),
                        tr("Refresh when the broker is back. It requeues unacknowledged messages.")};
        if (is(amqperror::accessRefused) || is(managementcode::accessRefused))
            return ofDenial();
        if (is(amqperror::notFound) || is(managementcode::noSuchQueue))
            return Text{withDetails(tr("The queue or exchange does not exist.")), tr("Check its name and the vhost.")};
        if (is(amqperror::limitReached))
            return Text{withDetails(tr("The broker's connection or channel limit is reached.")),
                        tr("Close other connections, or raise the limit of the user or vhost.")};
        if (is(amqperror::nameTooLong))
            return Text{tr("A vhost, queue, exchange or routing key is longer than 255 bytes."), tr("Check the name.")};
        if (is(amqperror::refused))
            return Text{withDetails(tr("RabbitMQ refused the request.")),
                        tr("The broker's log may have more details.")};
        if (is(amqperror::brokerFailed))
            return Text{withDetails(tr("The broker had an internal error, or the queue's node is down.")),
                        tr("Check the cluster's health, then try again.")};
        return std::nullopt;
    }

    [[nodiscard]] Text ofDenial() const
    {
        static const QRegularExpression denial(u"(read|write|configure) access to (queue|exchange) '(.*)' in vhost"_s);
        const auto match = denial.match(m_error.serverText);
        if (!match.hasMatch())
            return {withDetails(tr("The user lacks a permission.")), tr("Check the user's permissions in this vhost.")};
        const QString what = match.captured(2) == "queue"_L1 ? tr("The user lacks “%1” permission on queue %2.")
                                                             : tr("The user lacks “%1” permission on exchange %2.");
        return {what.arg(match.captured(1), m_escape(match.captured(3))),
                tr("Ask an administrator to add it to the user's “%1” pattern in this vhost.").arg(match.captured(1))};
    }

    [[nodiscard]] std::optional<Text> ofReading() const
    {
        if (is(amqperror::queueLocked))
            return Text{tr("Another connection has exclusive use of the queue."),
                        tr("Stop that consumer, then try again.")};
        if (is(amqperror::notDelivering))
            return Text{tr("The queue has messages but delivers none. Another consumer may be its single active "
                           "consumer."),
                        tr("Stop that consumer, then try again.")};
        if (is(amqperror::consumerTimeout))
            return Text{tr("The broker's consumer timeout expired, and it requeued the unacknowledged messages."),
                        tr("Use a higher rate or fewer messages, or raise the queue's consumer timeout.")};
        if (is(amqperror::consumerCancelled))
            return Text{tr("The broker cancelled the consumer, for example after a leader change."),
                        tr("Check the queue, then refresh.")};
        if (is(amqperror::queueDeleted))
            return Text{tr("The queue was deleted while it was being read."), tr("Refresh the queue list.")};
        if (is(amqperror::unreadableFrame))
            return Text{tr("A message cannot be decoded, or exceeds the limit of 512 MiB of body or 1 MiB of headers, "
                           "so the queue cannot be read."),
                        tr("Remove that message with another tool. Each further attempt counts as a delivery.")};
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Text> ofPublishing() const
    {
        if (is(amqperror::unroutable))
            return Text{tr("The broker returned the message as unroutable."),
                        tr("Check that the destination queue exists.")};
        if (is(amqperror::nacked))
            return Text{tr("The destination queue rejected the message. It is full or unavailable."),
                        tr("Let its consumers catch up, or raise its length limit.")};
        if (is(amqperror::blocked))
            return Text{withDetails(tr("The broker blocks publishing because of a memory or disk alarm.")),
                        tr("Try again when the alarm has cleared.")};
        if (is(amqperror::headersTooLarge))
            return Text{tr("The properties and headers do not fit in one AMQP frame (%1 bytes).").arg(line(0)),
                        tr("Edit the message and shorten or remove a header.")};
        if (is(amqperror::bodyTooLarge))
            return Text{withDetails(tr("The payload exceeds the broker's maximum message size.")),
                        tr("Shorten the payload, or raise max_message_size.")};
        if (is(amqperror::interrupted))
            return Text{withDetails(tr("The broker closed the channel because of one of the messages in flight.")),
                        tr("Send the remaining messages again.")};
        return std::nullopt;
    }

    [[nodiscard]] std::optional<Text> ofManagement() const
    {
        if (is(managementcode::lavinMq))
            return Text{tr("The server is LavinMQ, which is not supported."),
                        tr("The checks before a redrive are made for RabbitMQ. Use LavinMQ's own tools.")};
        if (is(managementcode::notManagementApi))
            return Text{tr("The server at the management URL is not RabbitMQ's management API."),
                        tr("Check the port and the path prefix, and that the plugin rabbitmq_management is enabled.")};
        if (is(managementcode::slashDecoded))
            return Text{tr("A gateway decodes the slash in the vhost or queue name, so the management API cannot be "
                           "asked to do this."),
                        tr("Use a management URL without the gateway, or have the gateway pass the path unchanged.")};
        if (is(managementcode::badName))
            return Text{tr("The management API cannot address an empty name, “.” or “..”."), tr("Check the name.")};
        return std::nullopt;
    }

    const Error &m_error;
    BrokerDescriptor::Escape m_escape;
};

} // namespace

std::optional<BrokerDescriptor::Explanation> explainClientError(const Error &error, BrokerDescriptor::Escape escape)
{
    return RabbitErrorText(error, escape).explain();
}

} // namespace dlo::rabbitmq
