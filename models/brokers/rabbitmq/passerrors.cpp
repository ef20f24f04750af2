// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/passerrors.h"

#include <QCoreApplication>

namespace dlo::rabbitmq {

namespace {

class PassText
{
    Q_DECLARE_TR_FUNCTIONS(PassText)

public:
    static QString whyNoRenewal(const QString &code)
    {
        if (code == passerror::readOnly)
            return tr("The connection is read-only, so such a message cannot be replaced with a fresh copy.");
        if (code == passerror::noJournal)
            return tr("The journal is not available, so such a message cannot be saved or replaced.");
        if (code == passerror::alarm)
            return tr("The broker has a resource alarm, or its alarms could not be checked, so such a message cannot "
                      "be replaced with a fresh copy.");
        if (code == passerror::httpOnly)
            return tr("The AMQP port is not reachable, so such a message cannot be replaced with a fresh copy.");
        if (code == passerror::amqp10)
            return tr("A fresh copy of a message that was published over AMQP 1.0 lacks some of its fields, such as "
                      "the subject.");
        if (code == passerror::renewalFailed)
            return tr("The last attempt to replace such a message with a fresh copy failed, or this user may not write "
                      "to amq.default.");
        return {};
    }

    static std::optional<BrokerDescriptor::Explanation> explain(const Error &error, BrokerDescriptor::Escape escape)
    {
        using Explanation = BrokerDescriptor::Explanation;
        const QString anyway
            = tr("To accept the risk, read the queue in the window, or add --read-anyway to this command.");
        if (const QString why = whyNoRenewal(error.code); !why.isEmpty()) {
            const QString remedy = error.serverText.isEmpty()
                ? tr("The limit is a queue argument, which no policy can raise. A shovel can move the messages to a "
                     "queue with a higher limit.")
                : tr("To raise the limit, add delivery-limit to the queue's policy. If it has none, run: %1")
                      .arg(escape(error.serverText));
            QStringList what{tr("Reading this quorum queue counts as a delivery, and the broker drops a message that "
                                "exceeds the delivery limit."),
                             why};
            QStringList next;
            if (error.code == passerror::readOnly)
                next += tr("To continue, allow renewal in the window, or add --unlock NAME to this command.");
            if (error.deliveriesLeft)
                what.prepend(tr("The queue was not read, because a message has %Ln delivery attempt(s) left.", nullptr,
                                *error.deliveriesLeft));
            else
                next += anyway;
            next += remedy;
            return Explanation{what.join(u' '), next.join(u' ')};
        }
        if (error.code == passerror::unknownLimit)
            return Explanation{tr("The type or delivery limit of this queue is unknown. If it is a quorum queue, "
                                  "reading may drop messages that were delivered too often."),
                               tr("Check the access to the management API.") + u' ' + anyway};
        if (error.code == passerror::hasConsumers && !error.serverText.isEmpty())
            return Explanation{tr("%1 is reading this queue with Dead Letter Office, and holds its messages meanwhile.")
                                   .arg(escape(error.serverText)),
                               tr("Read again when that has finished.")};
        if (error.code == passerror::hasConsumers)
            return Explanation{tr("This queue has consumers. Reading keeps messages from them for a moment, and misses "
                                  "those that they hold."),
                               anyway};
        if (error.code == passerror::needsQueue)
            return Explanation{tr("RabbitMQ queues are read one at a time."), tr("Choose a queue.")};
        if (error.code == passerror::streamNeedsAmqp)
            return Explanation{tr("A stream cannot be read through the management API."),
                               tr("Check the access to the AMQP port.")};
        if (error.code == passerror::noMarks)
            return Explanation{tr("A stream keeps its messages, and the local record of handled messages is not "
                                  "available. Nothing was changed."),
                               {}};
        if (error.code == passerror::timeLimit)
            return Explanation{tr("The message was not reached within half of the consumer timeout. Nothing was "
                                  "deleted."),
                               tr("Handle earlier messages first, or raise the consumer timeout.")};
        if (error.code == passerror::stoppedAtLimit)
            return Explanation{tr("The search stopped at a message that is near its delivery limit and could not be "
                                  "replaced with a fresh copy. Nothing was deleted."),
                               tr("Raise the queue's delivery limit, or check the permission to publish to it.")};
        return std::nullopt;
    }
};

} // namespace

std::optional<BrokerDescriptor::Explanation> explainPassError(const Error &error, BrokerDescriptor::Escape escape)
{
    return PassText::explain(error, escape);
}

} // namespace dlo::rabbitmq
