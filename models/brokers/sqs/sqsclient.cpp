// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsclient.h"

#include "brokers/curlcommand.h"
#include "brokers/failures/failurereader.h"
#include "brokers/sqs/cloudwatcharchive.h"
#include "brokers/sqs/sqslease.h"
#include "brokers/sqs/sqslimits.h"
#include "brokers/sqs/sqsmover.h"
#include "brokers/sqs/sqsprogress.h"
#include "brokers/sqs/sqsreader.h"
#include "brokers/sqs/sqssender.h"
#include "brokers/sourceresolver.h"
#include "base/core/errorcode.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

SqsClient::SqsClient(const BrokerEndpoint &endpoint, AwsEnvironment environment, AwsClock::Source clock,
                     QObject *parent)
    : Broker(parent)
    , m_sqs(std::make_shared<SqsConnection>(
          this, std::make_shared<SqsLink>(endpoint, std::move(environment), std::move(clock))))
    , m_mover(std::make_shared<SqsMover>(m_sqs))
    , m_archive(std::make_unique<CloudWatchArchive>(m_sqs->link))
{
    connect(&m_sqs->link->http(), &HttpClient::exchanged, this, &Broker::exchanged);
    connect(&m_sqs->link->http(), &HttpClient::clockSampled, this, &Broker::observeClock);
    m_sqs->catalogue->setPrefix(endpoint.options.value(queuePrefixOption));
    setAddedQueues(enteredQueues(endpoint.options));
    setDeadLetterMarks(dlo::deadLetterMarks(endpoint.options));
}

const std::shared_ptr<SqsCatalogue> &SqsClient::catalogue() const
{
    m_sqs->catalogue->setUserQueues(addedQueues(), deadLetterMarks());
    return m_sqs->catalogue;
}

SqsClient::~SqsClient()
{
    m_sqs->link->close();
}

void SqsClient::close()
{
    m_sqs->link->close();
}

Result<void> SqsClient::setTls(const TlsOptions &options)
{
    return m_sqs->link->http().setTls(options);
}

Result<QString> SqsClient::canonicalName(const QString &queue) const
{
    return canonicalQueueName(queue, m_sqs->link->scope());
}

std::shared_ptr<LetterReader> SqsClient::read(LetterQuery query, [[maybe_unused]] ReadAhead ahead)
{
    m_sqs->catalogue->setUserQueues(addedQueues(), deadLetterMarks());
    query.whateverItDoes = query.whateverItDoes || acceptsReadRisks();
    return withLiveSources(withFailureReasons(std::make_shared<SqsReader>(m_sqs, std::move(query), m_pageRows), this),
                           queueLookupOf(this));
}

std::shared_ptr<Lease> SqsClient::lease()
{
    m_sqs->acceptsReadRisks = acceptsReadRisks();
    return std::make_shared<SqsLease>(m_sqs);
}

std::shared_ptr<ProgressReader> SqsClient::progressReader()
{
    return std::make_shared<SqsProgress>(catalogue(), *this);
}

QCoro::Task<Result<PushReceipt>> SqsClient::push(PushItem item)
{
    return sendMessage(m_sqs, std::move(item));
}

QCoro::Task<Result<void>> SqsClient::accepts(Destination to, qsizetype bytes)
{
    return checkDestination(m_sqs, std::move(to), bytes);
}

QCoro::Task<Result<QueueRole>> SqsClient::role(QString queue)
{
    return catalogue()->role(std::move(queue));
}

QCoro::Task<Unreleased> SqsClient::giveBack()
{
    Unreleased unreleased;
    const auto searches = m_sqs->searches();
    for (const auto &search : searches) {
        co_await search->hold()->stopAndGiveBack();
        unreleased.add(search->hold()->takeUnreleased());
    }
    co_return unreleased;
}

//! One cheap call that needs a credential. A credential without the right to list may still reach a queue by its name.
QCoro::Task<Result<BrokerInfo>> SqsClient::probe()
{
    const auto sqs = m_sqs;
    const auto &link = sqs->link;
    const auto identity = co_await link->identify();
    if (link->isClosed())
        co_return fail(closedError());
    if (!identity)
        co_return fail(identity.error());
    BrokerInfo info{.product = u"Amazon SQS"_s,
                    .generation = link->isAws() ? QString::fromLatin1(link->region()) : u"JSON 1.0"_s,
                    .identity = {.id = identity->account},
                    .isAccount = true,
                    .credentialSource = link->credentials().sourceName(),
                    .capabilities = sqsCapabilities()};
    if (!identity->mayListQueues) {
        for (const auto ability : {Ability::ListQueues, Ability::Depth})
            info.capabilities.set(ability, Reason::CredentialMayNot);
    }
    sqs->info.edit() = info;
    co_return info;
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::queues()
{
    return queuesAfter(catalogue()->readAll());
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::discoverQueues()
{
    return queuesAfter(catalogue()->discover());
}

QCoro::Task<Result<QStringList>> SqsClient::queueNames()
{
    return catalogue()->names();
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::queuesNamed(QStringList names)
{
    return catalogue()->queuesNamed(std::move(names));
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::cachedQueues(QStringList names, EpochMs since)
{
    if (std::ranges::all_of(names, [&](const QString &name) { return catalogue()->readAt(name) >= since; }))
        co_return catalogue()->describe(names);
    co_return co_await queuesNamed(names);
}

QCoro::Task<Result<std::vector<Queue>>> SqsClient::queuesAfter(QCoro::Task<Result<void>> pass)
{
    const auto sqs = m_sqs;
    const auto read = co_await pass;
    if (read ? sqs->catalogue->hasOnlyEnteredQueues() : read.error().kind == ErrorKind::Forbidden)
        sqs->info.correct(Ability::ListQueues, Reason::CredentialMayNot);
    else if (read || isMissingCall(read.error()))
        sqs->info.correct(Ability::ListQueues, read ? Reason::None : Reason::NotInThisVersion);
    if (!read)
        co_return fail(read.error());
    co_return sqs->catalogue->queues();
}

QCoro::Task<Result<std::vector<DepthReading>>> SqsClient::depth()
{
    return depthOf(catalogue()->deadLetterQueues());
}

QCoro::Task<Result<std::vector<DepthReading>>> SqsClient::depthOf(QStringList queues)
{
    const auto sqs = m_sqs;
    const auto known = catalogue();
    auto pass = known->isComplete() ? known->readFacts(queues) : known->readAll();
    const auto read = co_await pass;
    if (!read)
        co_return fail(read.error());
    if (sqs->link->isClosed())
        co_return fail(closedError());
    std::vector<DepthReading> readings;
    const QStringList names = known->deadLetterQueues();
    for (const QString &name : names) {
        const QueueFacts *facts = known->errors().contains(name) ? nullptr : known->known(name);
        readings.push_back({.queue = name, .depth = facts ? facts->lying() : std::nullopt});
    }
    // If no DLQ can be read, the poll has failed: the caller shows why and backs off.
    const auto isUnread = [&known](const QString &name) { return known->errors().contains(name); };
    if (!names.isEmpty() && std::ranges::all_of(names, isUnread))
        co_return fail(known->errors().value(names.first()));
    sqs->info.correct(Ability::Depth, Reason::None);
    co_return readings;
}

//! FIFO queues remember for five minutes (brokers-http.md section 2.5).
QCoro::Task<std::optional<std::chrono::seconds>> SqsClient::dedupWindow(QString queue)
{
    constexpr std::chrono::seconds window{300};
    const auto facts = co_await m_sqs->catalogue->destination(queue);
    // In doubt none: a standard queue would store a repeated push a second time.
    co_return facts && facts->fifo ? window : std::chrono::seconds(0);
}

QCoro::Task<Result<PurgeReceipt>> SqsClient::purge(QString queue, std::optional<QString> group)
{
    if (queue.isEmpty() || (group && group->isEmpty()))
        co_return fail(rejected(ErrorCode::EmptyName));
    if (const auto name = canonicalName(queue); !name)
        co_return fail(name.error());
    if (group)
        co_return fail(missingAbilityError());
    const auto sqs = m_sqs;
    // Asked anew: a queue that was deleted and made again may not be the one that the person saw.
    const auto facts = co_await sqs->catalogue->facts(queue);
    if (!facts)
        co_return fail(facts.error());
    const auto done = co_await sqs->link->change(
        {.operation = operation::purgeQueue, .body = writeQueueUrl(facts->url), .queueUrl = facts->url}, readNothing);
    if (done)
        sqs->holdOf(facts->name)->forgetAll();
    co_return done.transform([] { return PurgeReceipt(); });
}

QCoro::Task<Result<void>> SqsClient::setPolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    constexpr int mostReceives = 1000;
    const auto sqs = m_sqs;
    const auto &catalogue = sqs->catalogue;
    if (policy
        && canonicalName(policy->deadLetterQueue).value_or(policy->deadLetterQueue)
            == canonicalName(queue).value_or(queue))
        co_return fail(rejected(ErrorCode::OwnDeadLetterQueue));
    if (policy && (policy->maxReceiveCount < 1 || policy->maxReceiveCount > mostReceives))
        co_return fail(rejected(ErrorCode::ReceiveCount));
    const auto source = co_await catalogue->knownFacts(queue);
    auto target = source;
    if (source && policy)
        target = co_await catalogue->knownFacts(policy->deadLetterQueue);
    if (!target) {
        const bool unknown
            = target.error().kind == ErrorKind::NotFound || target.error().code == ErrorCode::CannotBeAddressed;
        co_return fail(unknown ? rejected(ErrorCode::UnknownQueue, target.error().serverText) : target.error());
    }
    if (target->fifo != source->fifo)
        co_return fail(rejected(ErrorCode::QueueTypeMismatch));
    const auto body = writePolicy(source->url, policy ? target->arn : QString(), policy ? policy->maxReceiveCount : 1);
    auto done = co_await sqs->link->change(
        {.operation = operation::setQueueAttributes, .body = body, .queueUrl = source->url}, readNothing);
    if (done)
        std::ignore = co_await catalogue->facts(queue); // updates the catalogue
    co_return done;
}

Permission SqsClient::addressable(const DeadLetter &letter) const
{
    return {SqsLease::isAddressable(letter) ? Reason::None : Reason::CannotBeAddressed};
}

Broker::PayloadCheck SqsClient::payloadCheck() const
{
    return [](QByteArrayView payload) { return payloadRefusal(payload); };
}

QString SqsClient::curl(CurlOf what, const DeadLetter &letter) const
{
    if (what == CurlOf::Replay || !addressable(letter) || (what == CurlOf::Push && !letter.payload.isPresent()))
        return {};
    const auto queue = what == CurlOf::Push ? letter.home().queue : letter.address.queue;
    const auto *facts = m_sqs->catalogue->known(queue);
    if (!facts)
        return {};
    const auto &url = facts->url;
    QByteArray operation = operation::receiveMessage;
    QString body;
    if (what == CurlOf::Read) {
        body = shellQuoted(QString::fromUtf8(writeReceive({.queueUrl = url})));
    } else if (what == CurlOf::Remove) {
        operation = operation::deleteMessage;
        // The handle is of a receive that has yet to be made.
        const auto parts = QString::fromUtf8(writeDelete(url, u"\u0001"_s)).split(u"\\u0001"_s);
        body = shellQuoted(parts.value(0)) + u"\"$RECEIPT_HANDLE\""_s + shellQuoted(parts.value(1));
    } else {
        operation = operation::sendMessage;
        // Without a deduplication id: its own is taken, and the message would be dropped.
        body = shellQuoted(QString::fromUtf8(writeSend({.queueUrl = url,
                                                        .body = letter.payload.bytes(),
                                                        .attributes = letter.headers,
                                                        .group = letter.home().partition,
                                                        .traceHeader = letter.traceId})));
    }
    const auto endpoint = m_sqs->link->urlFor(url);
    QString command = u"curl -sS --globoff --path-as-is -X POST"_s;
    if (!m_sqs->link->credentials().isAnonymous())
        command += u" --aws-sigv4 "_s
            + shellQuoted(u"aws:amz:"_s + QString::fromLatin1(m_sqs->link->region()) + u":sqs"_s)
            + uR"( --user "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY")"
              uR"( -H "X-Amz-Security-Token: $AWS_SESSION_TOKEN")"_s;
    return command + u" -H 'Content-Type: application/x-amz-json-1.0' -H "_s
        + shellQuoted(u"X-Amz-Target: AmazonSQS."_s + QString::fromLatin1(operation)) + u" --data-binary "_s + body
        + u' ' + shellQuoted(QString::fromLatin1(endpoint.toEncoded(QUrl::FullyEncoded)));
}

} // namespace dlo::sqs
