// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/kafka/kafkaletter.h"
#include "contract/harness.h"
#include "journal/marks/journalmarks.h"
#include "support/await.h"

namespace dlo::test::contract {

//! \a Server is KafkaMock or KafkaServer.
template <typename Server>
class KafkaHarness final : public Harness
{
public:
    KafkaHarness()
    {
        if constexpr (requires { server.prefix(); }) {
            queue.prepend(server.prefix());
            destination.queue.prepend(server.prefix());
        }
        server.createTopic(queue, partitions);
        server.createTopic(destination.queue, 1);
        BrokerEndpoint endpoint = server.endpoint();
        endpoint.marks = m_marks;
        broker = makeBroker(endpoint).value();
        headerType = kafka::rowtype::bytes;
        hasPages = false;
    }
    ~KafkaHarness() override { broker.reset(); }
    Q_DISABLE_COPY_MOVE(KafkaHarness)

    void addDeadLetter(const QByteArray &payload) override
    {
        server.produce(queue, {{.partition = m_added++ % partitions, .value = payload}});
    }
    //! The topic's records, less what the journal has marked.
    QByteArrayList deadPayloads() override
    {
        std::map<std::pair<int, qint64>, Handling> states;
        const auto stored = m_marks->logMarks(broker->info().identity.toString());
        const LogMarks::Changes changes = await(stored->changes(0)).value();
        for (const LogMark &mark : changes.marks)
            states[{mark.partition, mark.offset}] = mark.handling;
        QByteArrayList payloads;
        for (const kafka::Record &record : server.records(queue)) {
            if (states[{record.partition, record.offset}].isOpen())
                payloads += record.value.value_or(QByteArray());
        }
        return payloads;
    }
    std::vector<Stored> arrived() override
    {
        std::vector<Stored> messages;
        for (const kafka::Record &record : server.records(destination.queue)) {
            Stored stored{.payload = record.value.value_or(QByteArray())};
            for (const kafka::RecordHeader &header : record.headers) {
                if (!header.name.startsWith("x-dlo-"))
                    stored.headers.insert(QString::fromUtf8(header.name), header.value.value_or(QByteArray()));
            }
            messages.push_back(stored);
        }
        return messages;
    }

    Server server;

private:
    static constexpr int partitions = 2;

    std::shared_ptr<HandledMarks> m_marks = handledMarks(journal(), QStringLiteral("contract"));
    int m_added = 0;
};

} // namespace dlo::test::contract
