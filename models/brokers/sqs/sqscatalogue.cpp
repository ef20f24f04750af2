// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqscatalogue.h"

#include "brokers/endpointoptions.h"
#include "brokers/sqs/sqserrors.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr int queuesPerPage = 1000;
constexpr int mostPages = 1000; //!< a server whose tokens never end would keep us for ever
//! QNetworkAccessManager opens no more connections than six to one host.
constexpr int requestsAtOnce = 6;

//! Concerns one queue, not the connection.
bool isOfOneQueue(const Error &error)
{
    return error.kind == ErrorKind::NotFound || error.kind == ErrorKind::Forbidden
        || error.kind == ErrorKind::RateLimited || error.kind == ErrorKind::Unavailable
        || (error.kind == ErrorKind::Rejected && !isAccountError(error));
}

//! The credential may not make the call, or the server does not have it.
bool isUnavailableCall(const Error &error)
{
    return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::RouteMissing;
}

} // namespace

struct SqsCatalogue::Batch
{
    QStringList names;
    qsizetype next = 0;
    std::vector<QueueFacts> facts;
    std::optional<Error> error;
};

SqsCatalogue::SqsCatalogue(std::shared_ptr<SqsLink> link)
    : m_link(std::move(link))
{ }

const QueueFacts *SqsCatalogue::known(const QString &name) const
{
    const auto found = m_facts.constFind(name);
    return found == m_facts.cend() ? nullptr : &*found;
}

void SqsCatalogue::remember(QueueFacts facts)
{
    m_urls.insert(facts.name, facts.url);
    QueueFacts &kept = m_facts[facts.name];
    kept = std::move(facts);
}

void SqsCatalogue::forget(const QString &name)
{
    m_urls.remove(name);
    m_facts.remove(name);
}

void SqsCatalogue::mapSources()
{
    m_sources.clear();
    for (const auto &facts : std::as_const(m_facts)) {
        if (!facts.deadLetterArn.isEmpty())
            m_sources[shownName(facts.deadLetterArn, facts.parsedArn())] += facts.name;
    }
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<QStringList>> SqsCatalogue::pages(QByteArray operation, QString queueUrl)
{
    const auto self = shared_from_this();
    QStringList urls;
    QString token;
    for (int page = 0; page < mostPages; ++page) {
        auto body = queueUrl.isEmpty() ? writeListQueues(queuesPerPage, token) : writeSources(queueUrl, token);
        const auto answer
            = co_await m_link->send({.operation = operation, .body = std::move(body), .queueUrl = queueUrl});
        const auto read = answer.and_then(readUrls);
        if (!read)
            co_return fail(read.error());
        urls += read->urls;
        if (read->nextToken.isEmpty() || read->nextToken == token)
            break;
        token = read->nextToken;
    }
    urls.removeDuplicates();
    co_return urls;
}

//! By name.
QCoro::Task<Result<QHash<QString, QString>>> SqsCatalogue::listUrls()
{
    const auto self = shared_from_this();
    const auto urls = co_await pages(operation::listQueues, {});
    if (!urls && (urls.error().kind != ErrorKind::Forbidden || m_link->enteredQueues().isEmpty()))
        co_return fail(urls.error());
    m_onlyEntered = !urls;
    QHash<QString, QString> listed;
    for (const auto &url : urls.value_or(QStringList()))
        listed.insert(nameOfUrl(url), url);
    for (const auto &entered : urls ? QStringList() : m_link->enteredQueues()) {
        const auto name = canonicalQueueName(entered, m_link->scope());
        if (!name)
            co_return fail(name.error());
        const auto url = co_await urlOf(*name);
        if (url)
            listed.insert(*name, *url);
        else if (url.error().kind != ErrorKind::NotFound)
            co_return fail(url.error());
    }
    co_return listed;
}

QCoro::Task<Result<QueueRole>> SqsCatalogue::role(QString name)
{
    const auto self = shared_from_this();
    const auto canonical = canonicalQueueName(name, m_link->scope());
    if (!canonical)
        co_return fail(canonical.error());
    const auto url = co_await urlOf(*canonical);
    if (!url && !isUnavailableCall(url.error()))
        co_return fail(url.error());
    if (url) {
        const auto sources = co_await pages(operation::listDeadLetterSourceQueues, *url);
        if (sources)
            co_return sources->isEmpty() ? QueueRole::Live : QueueRole::DeadLetter;
        if (!isUnavailableCall(sources.error()))
            co_return fail(sources.error());
    }
    const auto read = co_await readAll();
    if (!read && !isUnavailableCall(read.error()))
        co_return fail(read.error());
    // Finding no source proves nothing: its attributes may be unreadable.
    co_return read &&m_sources.contains(*canonical) ? QueueRole::DeadLetter : QueueRole::Unknown;
}

QCoro::Task<Result<void>> SqsCatalogue::readAll()
{
    const auto self = shared_from_this();
    const auto urls = co_await listUrls();
    if (!urls)
        co_return fail(urls.error());
    const auto &listed = *urls;
    m_urls = listed;
    m_facts.clear();
    const auto read = co_await factsOf(listed.keys());
    if (!read)
        co_return fail(read.error());
    for (auto it = listed.cbegin(); it != listed.cend(); ++it) {
        // Deleted ones were forgotten; of the others at least the name is known.
        if (!m_facts.contains(it.key()) && m_urls.contains(it.key()))
            m_facts.insert(it.key(), {.name = it.key(), .url = it.value(), .fifo = isFifoName(it.key())});
    }
    mapSources();
    const auto sources = co_await readSources();
    if (!sources)
        co_return fail(sources.error());
    m_complete = true;
    co_return Result<void>();
}

//! What the policies of the queues that could be read do not tell: sources that were not listed, or may not be read.
QCoro::Task<Result<void>> SqsCatalogue::readSources()
{
    const auto self = shared_from_this();
    for (const auto &facts : QHash(m_facts)) {
        if (!m_onlyEntered && !m_sources.contains(facts.name) && !facts.hasAllowPolicy
            && !looksLikeDeadLetters(facts.name))
            continue;
        const auto urls = co_await pages(operation::listDeadLetterSourceQueues, facts.url);
        if (!urls && !isOfOneQueue(urls.error()) && urls.error().kind != ErrorKind::RouteMissing)
            co_return fail(urls.error());
        for (const auto &url : urls.value_or(QStringList())) {
            auto &sources = m_sources[facts.name];
            if (const auto name = nameOfUrl(url); !sources.contains(name))
                sources += name;
        }
    }
    co_return Result<void>();
}

//! \a name is canonical.
QCoro::Task<Result<QString>> SqsCatalogue::urlOf(QString name)
{
    const auto self = shared_from_this();
    if (const auto found = m_urls.constFind(name); found != m_urls.cend())
        co_return *found;
    const auto arn = Arn::parse(name);
    const auto bare = arn ? arn->name : name;
    const auto answer = co_await m_link->send(
        {.operation = operation::getQueueUrl, .body = writeGetQueueUrl(bare, arn ? arn->account : QString())});
    auto url = answer.and_then(readQueueUrl);
    if (url)
        m_urls.insert(name, *url);
    co_return url;
}

QCoro::Task<Result<QueueFacts>> SqsCatalogue::facts(QString name)
{
    const auto self = shared_from_this();
    const auto canonical = canonicalQueueName(name, m_link->scope());
    if (!canonical)
        co_return fail(canonical.error());
    name = *canonical;
    const auto url = co_await urlOf(name);
    if (!url)
        co_return fail(url.error());
    const auto answer = co_await m_link->send(
        {.operation = operation::getQueueAttributes, .body = writeGetAttributes(*url), .queueUrl = *url});
    if (!answer) {
        if (answer.error().kind == ErrorKind::NotFound)
            forget(name);
        co_return fail(answer.error());
    }
    auto read = readAttributes(*answer, *url);
    if (!read)
        co_return fail(read.error());
    read->name = name;
    remember(*read);
    co_return read;
}

QCoro::Task<Result<QueueFacts>> SqsCatalogue::knownFacts(QString name)
{
    const auto self = shared_from_this();
    if (const auto *known = this->known(canonicalQueueName(name, m_link->scope()).value_or(name));
        known && !known->arn.isEmpty())
        co_return *known;
    co_return co_await facts(name);
}

QCoro::Task<> SqsCatalogue::work(std::shared_ptr<SqsCatalogue> self, std::shared_ptr<Batch> batch)
{
    while (batch->next < batch->names.size() && !batch->error) {
        auto facts = co_await self->facts(batch->names.at(batch->next++));
        if (facts)
            batch->facts.push_back(*std::move(facts));
        else if (!isOfOneQueue(facts.error()))
            batch->error = facts.error();
    }
}

QCoro::Task<Result<std::vector<QueueFacts>>> SqsCatalogue::factsOf(QStringList names)
{
    const auto self = shared_from_this();
    const auto batch = std::make_shared<Batch>();
    batch->names = names;
    std::vector<QCoro::Task<>> workers;
    for (qsizetype i = 0; i < std::min<qsizetype>(requestsAtOnce, names.size()); ++i)
        workers.push_back(work(self, batch));
    for (auto &worker : workers)
        co_await worker;
    if (batch->error)
        co_return fail(*batch->error);
    co_return std::move(batch->facts);
}

// NOLINTEND(performance-unnecessary-value-param)

QStringList SqsCatalogue::deadLetterQueues() const
{
    QStringList names;
    for (auto it = m_sources.cbegin(); it != m_sources.cend(); ++it) {
        if (m_urls.contains(it.key())) // one elsewhere is named by a policy, but not listed here
            names += it.key();
    }
    names.sort();
    return names;
}

std::vector<Queue> SqsCatalogue::queues() const
{
    std::vector<Queue> queues;
    for (const auto &facts : m_facts) {
        if (facts.name.startsWith("arn:"_L1) && !m_onlyEntered)
            continue;
        Queue queue{.name = facts.name, .id = facts.url};
        queue.sources = m_sources.value(facts.name);
        queue.sources.sort();
        if (queue.sources.isEmpty())
            queue.pending = facts.visible;
        else
            queue.deadLetters = facts.lying();
        if (!facts.deadLetterArn.isEmpty())
            queue.policy = RedrivePolicy{.deadLetterQueue = shownName(facts.deadLetterArn, facts.parsedArn()),
                                         .maxReceiveCount = facts.maxReceiveCount.value_or(1)};
        queue.fifo = facts.fifo;
        queue.retentionSeconds = facts.retentionSeconds;
        if (!facts.arn.isEmpty())
            queue.encrypted = facts.encrypted;
        queues.push_back(std::move(queue));
    }
    std::ranges::sort(queues, {}, &Queue::name);
    return queues;
}

} // namespace dlo::sqs
