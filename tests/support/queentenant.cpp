// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/queentenant.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace dlo::test {

QueenTenant::QueenTenant()
{
    m_process.start(u"python3"_s, {u"-B"_s, QStringLiteral(DLO_TEST_SUPPORT "/queen_tenant.py")});
    const QJsonArray address = readReply();
    m_endpoint = {.kind = u"queen"_s,
                  .url = QUrl(address.at(0).toString()),
                  .options = {{u"tenant"_s, address.at(1).toString()}}};
}

QueenTenant::~QueenTenant()
{
    m_process.kill();
    m_process.waitForFinished();
}

QJsonArray QueenTenant::readReply()
{
    constexpr int timeoutMs = 300'000;
    while (!m_process.canReadLine()) {
        if (!m_process.waitForReadyRead(timeoutMs))
            qFatal("QueenTenant: %s", m_process.readAllStandardError().constData());
    }
    return QJsonDocument::fromJson(m_process.readLine()).array();
}

QJsonArray QueenTenant::call(const QJsonArray &request)
{
    m_process.write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
    return readReply();
}

void QueenTenant::configure(const QString &queue, const QJsonObject &options)
{
    call({u"configure"_s, queue, options});
}

void QueenTenant::addDeadLetter(const QString &queue, const QString &partition, const QString &transactionId,
                                const QByteArray &payload, const QStringList &groups, const QString &error)
{
    QJsonArray messages;
    messages.append(QJsonArray{transactionId, QString::fromUtf8(payload)});
    call({u"dead_letter"_s, queue, partition, messages, QJsonArray::fromStringList(groups), error});
}

void QueenTenant::drain(const QString &queue, const QString &partition, const QString &group, const QString &error)
{
    call({u"drain"_s, queue, partition, group, error});
}

QByteArrayList QueenTenant::listedPayloads(const QString &queue)
{
    QByteArrayList payloads;
    for (const auto &payload : call({u"listed_payloads"_s, queue}))
        payloads.append(payload.toString().toUtf8());
    return payloads;
}

std::vector<QueenTenant::Message> QueenTenant::arrived(const QString &queue)
{
    std::vector<Message> messages;
    for (const auto &entry : call({u"arrived"_s, queue})) {
        const QJsonObject message = entry.toObject();
        const QJsonObject received = message[u"headers"].toObject();
        QMap<QString, QByteArray> headers;
        for (auto header = received.begin(); header != received.end(); ++header)
            headers.insert(header.key(), header.value().toString().toUtf8());
        messages.push_back({message[u"partition"].toString(), message[u"data"].toString().toUtf8(), headers});
    }
    return messages;
}

} // namespace dlo::test
