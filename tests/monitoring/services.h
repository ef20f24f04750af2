// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/values.h"

#include <functional>
#include <memory>

namespace dlo::test::monitoring {

//! A broker with one queue, its consumer and its DLQ. The functions reach the server without the product's client.
class Service
{
public:
    Service() = default;
    Q_DISABLE_COPY_MOVE(Service)
    virtual ~Service() = default;

    //! \a count new messages fail. \a group matters only where dead letters have one.
    virtual void failNew(int count, const QString &error, const QString &group) = 0;
    virtual void processCopies() = 0;
    virtual void failCopies(const QString &error) = 0;
    //! While \a during runs, blockableGroup holds a new message without acknowledging it.
    virtual void block(const std::function<void()> &during) { during(); }
    //! The injected clock is about to pass the time that the server's counts take, so this waits for them.
    virtual void awaitCounts() { }
    //! Around each poll, for a server that imitates late counts.
    virtual void beginPoll(EpochMs /*now*/) { }
    virtual void endPoll() { }
    virtual void shareClock(Broker & /*client*/) { } //!< for a server whose clock runs ahead

    static inline const QString consumerGroup = QStringLiteral("billing");
    BrokerEndpoint endpoint;
    QString blockableGroup; //!< empty: the broker shows no blocked consumers
    QString queue = QStringLiteral("orders");
    QString dlq = QStringLiteral("orders-dlq");

protected:
    [[nodiscard]] QByteArray nextPayload() { return "{\"n\":" + nextId().toUtf8() + '}'; }
    [[nodiscard]] QString nextId() { return QString::number(++m_serial); }

private:
    int m_serial = 0;
};

struct ServiceRow
{
    QByteArray name;
    QString brokerKind;
    QByteArray server; //!< the variable that describes its real server; empty: it needs none
    std::function<std::unique_ptr<Service>()> make;
};
[[nodiscard]] const std::vector<ServiceRow> &serviceRows();

} // namespace dlo::test::monitoring
