// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitsenderrors.h"

#include <QCoreApplication>

namespace dlo::rabbitmq {

namespace {
struct SendErrorTr
{
    Q_DECLARE_TR_FUNCTIONS(SendErrorTr)
};
} // namespace

std::optional<BrokerDescriptor::Explanation> explainSendError(const Error &error, BrokerDescriptor::Escape escape)
{
    if (error.code == senderror::destinationFull && error.serverText.isEmpty())
        return {{SendErrorTr::tr(
                     "One of the queues that the exchange reaches has rejected the message. The others may have it."),
                 {}}};
    if (error.code == senderror::destinationFull)
        return {{SendErrorTr::tr("The queue “%1” is full or is rejecting messages. The message was not added.")
                     .arg(escape(error.serverText)),
                 SendErrorTr::tr("Wait for its consumers to catch up, or raise its length limit.")}};
    if (error.code == senderror::destinationMissing)
        return {{SendErrorTr::tr("The queue “%1” does not exist in this vhost.").arg(escape(error.serverText)),
                 SendErrorTr::tr("Choose another destination, or create the queue.")}};
    if (error.code == senderror::noWritableExchange)
        return {{SendErrorTr::tr("This user has no write permission on amq.default, and no other writable exchange is "
                                 "known to route only to “%1”.")
                     .arg(escape(error.serverText)),
                 SendErrorTr::tr("Grant write permission on amq.default, or bind the queue to a writable exchange with "
                                 "a routing key of its own.")}};
    if (error.code == senderror::reachesDlq)
        return {{SendErrorTr::tr("The chosen exchange and routing key also lead back into the DLQ."),
                 SendErrorTr::tr("Choose another exchange, routing key or queue.")}};
    if (error.code == senderror::missesDestination)
        return {
            {SendErrorTr::tr("The chosen exchange and routing key do not lead to “%1”.").arg(escape(error.serverText)),
             SendErrorTr::tr("Choose another exchange, routing key or queue.")}};
    if (error.code == senderror::exchangeDenied)
        return {
            {SendErrorTr::tr("This user may not publish to “%1” with this routing key.").arg(escape(error.serverText)),
             SendErrorTr::tr("Choose another exchange, routing key or queue.")}};
    if (error.code == senderror::invalidExpiration)
        return {
            {SendErrorTr::tr("The expiration property must be a whole number of milliseconds, from 1 to ten years."),
             SendErrorTr::tr("Correct or remove the property.")}};
    return std::nullopt;
}

} // namespace dlo::rabbitmq
