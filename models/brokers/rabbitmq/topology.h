// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/managementvalues.h"

#include <QHash>
#include <QSet>

namespace dlo::rabbitmq {

struct Route
{
    QStringList queues = {}; //!< sorted
    //! The message may reach more queues: it passes an exchange of a plugin's type, or one with an unreadable policy.
    bool unknown = false;

    [[nodiscard]] bool goesNowhere() const { return queues.isEmpty() && !unknown; }
    bool operator==(const Route &) const = default;
};

//! The exchanges and bindings of a vhost, and where they route a message. A value that is cheap to copy; any thread.
class Topology
{
public:
    Topology() = default;
    Topology(const QStringList &queues, const std::vector<ExchangeFacts> &exchanges,
             const std::vector<Binding> &bindings);

    //! Of a message without headers. "" is the default exchange.
    [[nodiscard]] Route route(const QString &exchange, const QString &key) const;
    //! \a keys include those of CC and BCC. \a headers are matched by headers exchanges.
    [[nodiscard]] Route routeAll(const QString &exchange, const QStringList &keys,
                                 const std::vector<Header> &headers) const;
    //! Where a message may go whose headers are unknown and whose key matches the topic pattern \a keys.
    [[nodiscard]] Route possibleRoute(const QString &exchange, const QString &keys) const;
    //! The queue that route() reaches if it is certainly the only one; otherwise empty.
    [[nodiscard]] QString soleQueue(const QString &exchange, const QString &key) const;

    [[nodiscard]] bool hasQueue(const QString &name) const { return m_queues.contains(name); }
    [[nodiscard]] const ExchangeFacts *exchange(const QString &name) const; //!< null: there is none
    [[nodiscard]] bool isAlternate(const QString &exchange) const { return m_alternates.contains(exchange); }
    [[nodiscard]] QList<Binding> bindingsTo(const QString &queue) const { return m_byQueue.value(queue); }

private:
    struct Probe;
    [[nodiscard]] Route follow(const QString &start, const Probe &probe) const;
    [[nodiscard]] QList<Binding> candidates(const ExchangeFacts &from, const Probe &probe) const;

    QSet<QString> m_queues;
    QSet<QString> m_alternates;
    QHash<QString, ExchangeFacts> m_exchanges;
    QHash<QString, QList<Binding>> m_bySource;
    QHash<std::pair<QString, QString>, QList<Binding>> m_byKey; //!< by source and routing key
    QHash<QString, QList<Binding>> m_byQueue;
};

} // namespace dlo::rabbitmq
