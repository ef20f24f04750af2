// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaclient.h"

#include "brokers/kafka/kafkablockages.h"
#include "brokers/adaptererrors.h"
#include "brokers/kafka/kafkacatalogue.h"
#include "brokers/kafka/kafkaerrortext.h"
#include "brokers/kafka/kafkafailurefinder.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/kafkalease.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkaoptions.h"
#include "brokers/kafka/kafkaprogress.h"
#include "brokers/kafka/kafkareader.h"
#include "brokers/kafka/kafkasender.h"
#include "brokers/kafka/transporterrors.h"
#include "brokers/sourceresolver.h"
#include "base/core/errorcode.h"
#include "brokers/kafka/kafkacopy.h"

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

Capabilities kafkaCapabilities(bool keepsTimestamps)
{
    Capabilities can;
    can.settlement = Settlement::MarkHandled;
    can.identity = Identity::Strong;
    can.headers = kafkaHeaderRules();
    can.pushed = pushedCopyRules(keepsTimestamps);
    can.deadLetterQueues = true;
    can.marksDecrypted = true; // the broker decrypts nothing, so drafts may be saved
    can.newestFirst = true;
    can.readsRanges = true;
    can.numbersPartitions = true;
    can.abilities.fill({Reason::NotOfThisBroker});
    for (const auto ability : {Ability::ListQueues, Ability::ListGroups, Ability::ListLetters, Ability::Push,
                               Ability::Remove, Ability::Depth})
        can.set(ability, Reason::None);
    return can;
}

} // namespace

KafkaClient::KafkaClient(const BrokerEndpoint &endpoint, std::shared_ptr<Transport> transport, QObject *parent)
    : Broker(parent)
    , m_kafka(std::make_shared<KafkaConnection>(std::move(transport), this))
    , m_catalogue(std::make_shared<KafkaCatalogue>(m_kafka, endpoint.options))
    , m_copyFinder(makeCopyFinder(m_kafka))
    , m_boundCluster(endpoint.options.value(accountOption))
    , m_keepsTimestamps(endpoint.options.value(keepTimestampsOption) == "yes"_L1)
{
    if (!m_boundCluster.isEmpty())
        m_kafka->transport->expectCluster(m_boundCluster);
    m_kafka->partitioner
        = Partitioner(std::max<qsizetype>(partitionerNames().indexOf(endpoint.options.value(partitionerOption)), 0));
    m_kafka->ledgerTopic = endpoint.options.value(ledgerTopicOption);
    m_kafka->ledger
        = makeLedger(m_kafka->transport, m_kafka->witness, endpoint.marks, endpoint.options.value(ledgerTopicOption));
    if (const auto registry = registryOptionsOf(endpoint)) {
        m_kafka->registry = std::make_shared<SchemaRegistry>(*registry);
        connect(m_kafka->registry.get(), &SchemaRegistry::exchanged, this, &Broker::exchanged);
    }
    setFailureRules(FailureRules::fromOptions(endpoint.options));
    setDeadLetterMarks(dlo::deadLetterMarks(endpoint.options));
}

KafkaClient::~KafkaClient()
{
    m_kafka->close();
}

QCoro::Task<Result<BrokerInfo>> KafkaClient::probe()
{
    const auto kafka = m_kafka;
    kafka->transport->retryLogin();
    const auto cluster = co_await kafka->transport->cluster();
    if (kafka->isClosed())
        co_return fail(closedError());
    if (!cluster)
        co_return fail(cluster.error());
    const QString bound = m_boundCluster.isEmpty() ? kafka->clusterId() : m_boundCluster;
    if (!bound.isEmpty() && bound != cluster->clusterId)
        co_return fail(adapter::rejected(errors::otherCluster, bound + u'\n' + cluster->clusterId));
    // Every Queen reports this ID, so it would make staging and production one broker. An existing binding stays valid.
    const bool identifies = cluster->clusterId != "queen"_L1 || !m_boundCluster.isEmpty();
    BrokerInfo found{.product = u"Kafka"_s,
                     .identity = {.id = identifies ? cluster->clusterId : QString()},
                     .capabilities = kafkaCapabilities(m_keepsTimestamps)};
    const bool changed = !info().product.isEmpty() && found.capabilities.abilities != info().capabilities.abilities;
    kafka->info.edit() = found;
    if (changed)
        Q_EMIT infoChanged();
    co_return found;
}

QCoro::Task<Result<std::vector<Queue>>> KafkaClient::queues()
{
    return m_catalogue->queues(deadLetterMarks());
}

QCoro::Task<Result<std::vector<Queue>>> KafkaClient::uncountedQueues()
{
    return m_catalogue->uncountedQueues(deadLetterMarks());
}

QCoro::Task<Result<std::vector<Queue>>> KafkaClient::queuesNamed(QStringList names)
{
    return m_catalogue->queuesNamed(std::move(names), deadLetterMarks());
}

QMap<QString, Error> KafkaClient::lookupErrors() const
{
    return m_catalogue->lookupErrors();
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> KafkaClient::groups()
{
    return listGroups(m_kafka);
}

std::shared_ptr<BlockageProbe> KafkaClient::blockageProbe()
{
    return makeBlockageProbe(m_kafka, m_catalogue->roles());
}

std::shared_ptr<ProgressReader> KafkaClient::progressReader()
{
    return std::make_shared<KafkaProgress>(*this, m_kafka);
}

std::shared_ptr<FailureFinder> KafkaClient::failureFinder()
{
    return std::make_shared<KafkaFailureFinder>(*this, m_kafka);
}

QCoro::Task<Result<QueueRole>> KafkaClient::role(QString queue)
{
    return m_catalogue->role(std::move(queue), deadLetterMarks());
}

Result<QString> KafkaClient::canonicalName(const QString &queue) const
{
    if (queue.isEmpty())
        return fail(adapter::rejected(ErrorCode::EmptyName));
    if (!isTopicName(queue))
        return fail(adapter::rejected(clienterror::badTopicName));
    return queue;
}

std::shared_ptr<LetterReader> KafkaClient::read(LetterQuery query, ReadAhead ahead)
{
    auto reader = makeReader(m_kafka, std::move(query), ahead, [catalogue = m_catalogue, marks = deadLetterMarks()] {
        return catalogue->deadLetterTopics(marks);
    });
    return withLiveSources(std::move(reader),
                           std::bind_front(&KafkaCatalogue::roleByName, m_catalogue, deadLetterMarks()));
}

QCoro::Task<Result<DeadLetter>> KafkaClient::details(DeadLetter letter)
{
    return letterDetails(m_kafka, std::move(letter));
}

QCoro::Task<Result<PushReceipt>> KafkaClient::push(PushItem item)
{
    return sendRecord(m_kafka, std::move(item));
}

//! The size is left to the preview, which has the record as it is encoded.
QCoro::Task<Result<void>> KafkaClient::accepts(Destination to, [[maybe_unused]] qsizetype bytes)
{
    if (const auto found = co_await findDestination(m_kafka, to); !found)
        co_return fail(found.error());
    co_return Result<void>();
}

std::shared_ptr<ActionPreview> KafkaClient::preview()
{
    return makePreview(m_kafka, std::bind_front(&KafkaCatalogue::deadLetterTopics, m_catalogue, deadLetterMarks()));
}

std::shared_ptr<Lease> KafkaClient::lease()
{
    return makeLedgerLease(m_kafka->ledger);
}

QCoro::Task<Result<bool>> KafkaClient::reopen(LetterKey letter)
{
    return reopenRecord(m_kafka->ledger, std::move(letter));
}

QCoro::Task<Result<std::vector<DepthReading>>> KafkaClient::depth()
{
    return m_catalogue->depth(deadLetterMarks());
}

Permission KafkaClient::addressable(const DeadLetter &letter) const
{
    return {RowId::parse(letter.rowId) && isTopicName(letter.address.queue) ? Reason::None : Reason::CannotBeAddressed};
}

Broker::PayloadCheck KafkaClient::payloadCheck() const
{
    // A value is any bytes, and each topic has its own size limit.
    return [](QByteArrayView) { return std::optional<Refusal>(); };
}

} // namespace dlo::kafka
