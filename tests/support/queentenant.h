// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"

#include <QJsonArray>
#include <QMap>
#include <QProcess>

namespace dlo::test {

//! A tenant of its own on the real Queen of $DLO_TEST_QUEEN. queen_tenant.py does the work; a failure is fatal.
class QueenTenant
{
public:
    struct Message
    {
        QString partition;
        QByteArray payload;
        QMap<QString, QByteArray> headers;
    };

    QueenTenant();
    ~QueenTenant();
    Q_DISABLE_COPY_MOVE(QueenTenant)

    [[nodiscard]] const BrokerEndpoint &endpoint() const { return m_endpoint; }
    void configure(const QString &queue, const QJsonObject &options);
    //! Produces one message, on which each of \a groups fails.
    void addDeadLetter(const QString &queue, const QString &partition, const QString &transactionId,
                       const QByteArray &payload, const QStringList &groups, const QString &error);
    //! \a group completes all that waits for it, or with \a error fails on it.
    void drain(const QString &queue, const QString &partition, const QString &group, const QString &error = {});
    [[nodiscard]] QByteArrayList listedPayloads(const QString &queue);
    //! What others have sent to \a queue, oldest first in each partition.
    [[nodiscard]] std::vector<Message> arrived(const QString &queue);

private:
    QJsonArray call(const QJsonArray &request);
    QJsonArray readReply();

    QProcess m_process;
    BrokerEndpoint m_endpoint;
};

} // namespace dlo::test
