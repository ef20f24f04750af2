// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqscatalogue.h"

#include "brokers/queueroles.h"
#include "brokers/sqs/sqserrors.h"

#include <algorithm>
#include <utility>
#include <QRegularExpression>
#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr int queuesPerPage = 1000;
constexpr int mostPages = 1000; //!< a server whose tokens never end would keep us for ever
//! QNetworkAccessManager opens no more connections than six to one host.
constexpr int requestsAtOnce = 6;
constexpr qsizetype discoveriesPerRound = 12;

//! Concerns one queue, not the connection.
bool isOfOneQueue(const Error &error)
{
    return error.kind == ErrorKind::NotFound || error.kind == ErrorKind::Forbidden
        || error.kind == ErrorKind::RateLimited || error.kind == ErrorKind::Unavailable
        || (error.kind == ErrorKind::Rejected && !isIdentityError(error));
}

//! The credential may not make the call, or the server does not have it.
bool isUnavailableCall(const Error &error)
{
    return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::RouteMissing;
}

qsizetype shareToReread(qsizetype queues)
{
    return (queues + discoveriesPerRound - 1) / discoveriesPerRound;
}

} // namespace

struct SqsCatalogue::Batch
{
    QStringList names;
    Step step = nullptr;
    qsizetype next = 0;
    std::optional<Error> error;
};

SqsCatalogue::SqsCatalogue(std::shared_ptr<SqsLink> link)
    : m_link(std::move(link))
{ }

QString SqsCatalogue::canonical(const QString &name) const
{
    return canonicalQueueName(name, m_link->scope()).value_or(name);
}

void SqsCatalogue::setUserQueues(const QStringList &added, const DeadLetterMarks &marks)
{
    m_added = added;
    m_marks.clear();
    for (const auto &[name, destination] : marks.asKeyValueRange())
        m_marks.insert(canonical(name), destination);
}

const QueueFacts *SqsCatalogue::known(const QString &name) const
{
    const auto found = m_facts.constFind(name);
    return found == m_facts.cend() ? nullptr : &*found;
}

void SqsCatalogue::remember(QueueFacts facts)
{
    m_errors.remove(facts.name);
    m_readAt.insert(facts.name, QDateTime::currentMSecsSinceEpoch());
    const auto here = Arn::parse(facts.name) ? std::nullopt : facts.parsedArn(); // a foreign queue's DLQ is foreign too
    if (facts.deadLetterArn.isEmpty())
        m_targets.remove(facts.name);
    else
        m_seenAsDlq.insert(*m_targets.insert(facts.name, shownName(facts.deadLetterArn, here)));
    QueueFacts &kept = m_facts[facts.name];
    kept = std::move(facts);
}

void SqsCatalogue::forget(const QString &name)
{
    m_listed.remove(name);
    m_seenAsDlq.remove(name);
    m_urls.remove(name);
    m_facts.remove(name);
    m_readAt.remove(name);
    m_targets.remove(name);
    m_errors.remove(name);
}

//! <server>/<account>/<name>, for a credential that may not call GetQueueUrl. Empty: the account is not known.
QString SqsCatalogue::derivedUrl(const QString &name) const
{
    const QueueScope &scope = m_link->scope();
    const auto arn = Arn::parse(name);
    const QString account = arn ? arn->account : scope.account;
    if (account.isEmpty())
        return {};
    QUrl url = scope.sampleUrl.isEmpty() ? scope.endpoint : scope.sampleUrl;
    const QString base
        = scope.sampleUrl.isEmpty() ? url.adjusted(QUrl::StripTrailingSlash).path() : url.path().section(u'/', 0, -3);
    url.setPath((base == u"/" ? QString() : base) + u'/' + account + u'/' + (arn ? arn->name : name));
    return url.toString();
}

QStringList SqsCatalogue::deadLetterQueues() const
{
    QSet<QString> found(m_targets.cbegin(), m_targets.cend());
    found.unite({m_marks.keyBegin(), m_marks.keyEnd()});
    QStringList names = found.intersect(m_listed).values();
    names.sort();
    return names;
}

QStringList SqsCatalogue::otherQueues() const
{
    const QStringList dlqs = deadLetterQueues();
    QStringList names = (m_listed - QSet<QString>(dlqs.cbegin(), dlqs.cend())).values();
    names.sort();
    return names;
}

QStringList SqsCatalogue::nextToReread()
{
    QStringList names = otherQueues();
    std::ranges::rotate(names, std::ranges::upper_bound(names, m_lastReread));
    names.resize(shareToReread(names.size()));
    m_lastReread = names.value(names.size() - 1);
    return names;
}

qint64 SqsCatalogue::requestsPerDiscovery() const
{
    const QStringList others = otherQueues();
    return 1 + m_listed.size() / queuesPerPage + shareToReread(others.size() + withHiddenSources(others).size());
}

//! Those of \a names whose sources the policies that were read may not reveal. A source is always in its DLQ's account
//! and region, so none is hidden if all queues of the account were read.
QStringList SqsCatalogue::withHiddenSources(QStringList names) const
{
    const bool isPartial
        = m_onlyEntered || !m_prefix.isEmpty() || std::ranges::contains(m_errors, ErrorKind::Forbidden, &Error::kind);
    names.removeIf([&](const QString &name) {
        const QueueFacts *facts = known(name);
        const bool isReadable = facts && !m_errors.contains(name);
        if (!m_urls.contains(name))
            return true;
        if (m_onlyEntered || Arn::parse(name) || (isPartial && isReadable))
            return false;
        return m_errors.isEmpty() || !(looksLikeDeadLetters(name) || (facts && facts->hasAllowPolicy));
    });
    return names;
}

std::vector<Queue> SqsCatalogue::describe(QStringList names) const
{
    // SQS moves a message at the receive after its last one. Without a policy, the consumer decides.
    const auto timeToDlqOf = [](const QueueFacts &facts) {
        return facts.visibilitySeconds.transform([&facts](qint64 timeout) {
            constexpr qint64 longest = 43'200;
            const qint64 round = std::clamp<qint64>(timeout, 1, longest);
            return round * facts.maxReceiveCount.value_or(3) * 1000;
        });
    };
    static const QRegularExpression failureSuffix(
        uR"([-_](dead|dlt|errors?|failed|failures|parked|parking(-?lot)?|poison)(\.fifo)?$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    QHash<QString, QStringList> sources;
    for (const auto &[source, target] : m_targets.asKeyValueRange())
        sources[target] += source;
    names.sort();
    std::vector<Queue> queues;
    queues.reserve(size_t(names.size()));
    for (const QString &name : std::as_const(names)) {
        Queue &queue = queues.emplace_back(Queue{.name = name, .id = m_urls.value(name)});
        queue.sources = sources.value(name);
        queue.sources.sort();
        queue.fifo = isFifoName(name);
        const QueueFacts *facts = known(name);
        queue.isRoleUncertain = queue.sources.isEmpty()
            && (looksLikeDeadLetters(name) || m_seenAsDlq.contains(name) || name.contains(failureSuffix));
        if (!facts)
            continue;
        if (!m_errors.contains(name)) { // else the counts are of another time
            queue.inFlight = facts->inFlight;
            queue.delayed = facts->delayed.value_or(0);
            queue.notPending = facts->inFlight.value_or(0) + facts->delayed.value_or(0);
            if (queue.sources.isEmpty() && !m_marks.contains(name))
                queue.pending = facts->visible;
            else
                queue.deadLetters = facts->lying();
        }
        if (!facts->deadLetterArn.isEmpty())
            queue.policy = RedrivePolicy{.deadLetterQueue = m_targets.value(name),
                                         .maxReceiveCount = facts->maxReceiveCount.value_or(1)};
        queue.timeToDlqMs = timeToDlqOf(*facts);
        queue.fifo = facts->fifo;
        queue.retentionSeconds = facts->retentionSeconds;
        if (!facts->arn.isEmpty())
            queue.encrypted = facts->encrypted;
    }
    applyDeadLetterMarks(queues, m_marks);
    return queues;
}

std::vector<Queue> SqsCatalogue::queues() const
{
    return describe(m_listed.values());
}

QCoro::Task<Result<void>> SqsCatalogue::readAll()
{
    return readInTurn(Pass::Everything);
}

QCoro::Task<Result<void>> SqsCatalogue::discover()
{
    return readInTurn(m_complete ? Pass::Discovery : Pass::Everything);
}

QCoro::Task<Result<void>> SqsCatalogue::readFacts(QStringList names)
{
    return forEach(std::move(names), &SqsCatalogue::readAttributesOf);
}

QCoro::Task<Result<QStringList>> SqsCatalogue::pages(QByteArray operation, QString queueUrl)
{
    const auto self = shared_from_this();
    QStringList urls;
    QString token;
    for (int page = 0; page < mostPages; ++page) {
        auto body
            = queueUrl.isEmpty() ? writeListQueues(queuesPerPage, token, m_prefix) : writeSources(queueUrl, token);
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

QCoro::Task<Result<QStringList>> SqsCatalogue::names()
{
    auto urls = co_await pages(operation::listQueues, {});
    if (urls)
        std::ranges::transform(*urls, urls->begin(), nameOfUrl);
    co_return urls;
}

//! Updates m_listed. Whether one of the user's queues exists shows when its attributes are read.
QCoro::Task<Result<void>> SqsCatalogue::list()
{
    const auto self = shared_from_this();
    const auto urls = co_await pages(operation::listQueues, {});
    const QStringList usersQueues = m_added + m_marks.keys();
    if (!urls && (urls.error().kind != ErrorKind::Forbidden || usersQueues.isEmpty()))
        co_return fail(urls.error());
    m_onlyEntered = !urls;
    QSet<QString> listed;
    for (const auto &url : urls.value_or(QStringList())) {
        if (const QString name = nameOfUrl(url); name.startsWith(m_prefix)) {
            listed.insert(name);
            m_urls.insert(name, url);
        }
    }
    for (const QString &given : usersQueues) {
        const auto name = canonicalQueueName(given, m_link->scope());
        if (!name && m_onlyEntered)
            co_return fail(name.error());
        if (name)
            listed.insert(*name);
    }
    const QSet<QString> gone = m_listed - listed;
    for (const QString &name : gone)
        forget(name);
    m_listed = listed;
    co_return Result<void>();
}

QCoro::Task<Result<void>> SqsCatalogue::readInTurn(Pass pass)
{
    const auto self = shared_from_this();
    const quint64 passesBefore = m_fullPasses;
    co_await Turns::enter(m_passes);
    Result<void> result = m_lastFullPass;
    if (m_fullPasses == passesBefore) {
        result = co_await read(pass);
        if (pass == Pass::Everything) {
            m_lastFullPass = result;
            ++m_fullPasses;
        }
    } else if (result && !std::ranges::all_of(m_added + m_marks.keys(), [this](const QString &name) {
                   return m_listed.contains(canonical(name));
               })) {
        result = co_await read(Pass::Discovery); // the user added a queue while the shared pass was running
    }
    Turns::leave(m_passes);
    co_return result;
}

QCoro::Task<Result<void>> SqsCatalogue::read(Pass pass)
{
    const auto self = shared_from_this();
    const QSet<QString> before = m_listed;
    if (const auto listed = co_await list(); !listed)
        co_return listed;
    QStringList names = pass == Pass::Discovery ? nextToReread() : QStringList();
    QStringList unsure;
    for (const QString &name : std::as_const(m_listed)) {
        const auto error = m_errors.constFind(name);
        const bool isUnread = error == m_errors.cend() ? !known(name) : error->kind != ErrorKind::Forbidden;
        if (pass == Pass::Everything || isUnread || !before.contains(name))
            names += name;
        // Its source may be an old queue, whose new policy has not been read.
        if (pass == Pass::Discovery && !before.contains(name))
            unsure += name;
    }
    names.removeDuplicates();
    if (const auto read = co_await readFacts(names); !read)
        co_return read;
    unsure += withHiddenSources(names);
    unsure.removeDuplicates();
    const auto sources = co_await forEach(unsure, &SqsCatalogue::readSourcesOf);
    if (!sources && sources.error().kind != ErrorKind::RouteMissing)
        co_return sources;
    m_complete = true;
    co_return Result<void>();
}

QCoro::Task<Result<QueueRole>> SqsCatalogue::role(QString name)
{
    const auto self = shared_from_this();
    const auto queue = canonicalQueueName(name, m_link->scope());
    if (!queue)
        co_return fail(queue.error());
    if (m_marks.contains(*queue))
        co_return QueueRole::DeadLetter;
    const auto url = co_await urlOf(*queue);
    if (!url && !isUnavailableCall(url.error()))
        co_return fail(url.error());
    if (url) {
        const auto sources = co_await pages(operation::listDeadLetterSourceQueues, *url);
        if (sources)
            co_return sources->isEmpty() ? QueueRole::Live : QueueRole::DeadLetter;
        if (!isUnavailableCall(sources.error()))
            co_return fail(sources.error());
    }
    Result<void> read;
    if (m_complete)
        read = co_await readFacts(m_targets.keys(*queue));
    else
        read = co_await readAll();
    if (!read && !isUnavailableCall(read.error()))
        co_return fail(read.error());
    // Finding no source proves nothing: its attributes may be unreadable.
    const bool hasSource = read && std::ranges::any_of(m_targets.keys(*queue), [this](const QString &source) {
                               return !m_errors.contains(source);
                           });
    co_return hasSource ? QueueRole::DeadLetter : QueueRole::Unknown;
}

QCoro::Task<Result<std::vector<Queue>>> SqsCatalogue::queuesNamed(QStringList names)
{
    const auto self = shared_from_this();
    QStringList found;
    for (const QString &name : std::as_const(names)) {
        const auto read = co_await facts(name);
        if (read)
            found += read->name;
        else if (read.error().kind != ErrorKind::NotFound)
            co_return fail(read.error());
    }
    found.removeDuplicates();
    const auto sources = co_await forEach(found, &SqsCatalogue::readSourcesOf);
    if (!sources && sources.error().kind != ErrorKind::RouteMissing)
        co_return fail(sources.error());
    co_return describe(found);
}

//! \a name is canonical.
QCoro::Task<Result<QString>> SqsCatalogue::urlOf(QString name)
{
    const auto self = shared_from_this();
    if (const auto found = m_urls.constFind(name); found != m_urls.cend())
        co_return *found;
    const auto arn = Arn::parse(name);
    const auto bare = arn ? arn->name : name;
    const QByteArray query = writeGetQueueUrl(bare, arn ? arn->account : QString());
    const auto answer = co_await m_link->send({.operation = operation::getQueueUrl, .body = query});
    auto url = answer.and_then(readQueueUrl);
    // AWS reports a denied GetQueueUrl as a missing queue. The next call tells the two apart.
    if (!url && (url.error().kind == ErrorKind::Forbidden || url.error().kind == ErrorKind::NotFound)
        && !derivedUrl(name).isEmpty())
        url = derivedUrl(name);
    if (url)
        m_urls.insert(name, *url);
    co_return url;
}

QCoro::Task<Result<QueueFacts>> SqsCatalogue::facts(QString name)
{
    const auto self = shared_from_this();
    const auto queue = canonicalQueueName(name, m_link->scope());
    if (!queue)
        co_return fail(queue.error());
    const auto url = co_await urlOf(*queue);
    Result<QByteArray> answer;
    if (url)
        answer = co_await m_link->send(
            {.operation = operation::getQueueAttributes, .body = writeGetAttributes(*url), .queueUrl = *url});
    else
        answer = fail(url.error());
    auto read = answer.and_then([&url](const QByteArray &body) { return readAttributes(body, *url); });
    if (read) {
        read->name = *queue;
        remember(*read);
    } else if (read.error().kind == ErrorKind::NotFound) {
        forget(*queue);
    } else if (isOfOneQueue(read.error())) {
        m_errors.insert(*queue, read.error());
    }
    co_return read;
}

QCoro::Task<Result<QueueFacts>> SqsCatalogue::knownFacts(QString name)
{
    const auto self = shared_from_this();
    if (const auto *read = known(canonical(name)))
        co_return *read;
    co_return co_await facts(name);
}

QCoro::Task<Result<QueueFacts>> SqsCatalogue::destination(QString name)
{
    const auto self = shared_from_this();
    const QString queue = canonical(name);
    const auto isDenied = [this, &queue] { return m_errors.value(queue).kind == ErrorKind::Forbidden; };
    if (known(queue) || !isDenied() || !m_urls.contains(queue)) {
        auto read = co_await knownFacts(name);
        if (read || read.error().kind != ErrorKind::Forbidden || !m_urls.contains(queue))
            co_return read;
    }
    co_return QueueFacts{.name = queue, .url = m_urls.value(queue), .fifo = isFifoName(queue)};
}

QCoro::Task<Result<void>> SqsCatalogue::readAttributesOf(QString name)
{
    const auto read = co_await facts(name);
    co_return read ? Result<void>() : fail(read.error());
}

QCoro::Task<Result<void>> SqsCatalogue::readSourcesOf(QString name)
{
    const auto self = shared_from_this();
    if (!m_urls.contains(name)) // deleted meanwhile
        co_return Result<void>();
    const auto urls = co_await pages(operation::listDeadLetterSourceQueues, m_urls.value(name));
    if (!urls)
        co_return fail(urls.error());
    m_targets.removeIf([&](const auto &entry) { return entry.value() == name && !known(entry.key()); });
    for (const QString &url : *urls) {
        auto source = Arn::parse(name);
        if (source)
            source->name = nameOfUrl(url);
        const QString sourceName = source ? source->toString() : nameOfUrl(url);
        const bool contradictsPolicy = known(sourceName) && m_targets.value(sourceName, name) != name;
        m_targets.insert(sourceName, name);
        m_seenAsDlq.insert(name);
        if (contradictsPolicy) // either this list or the cached policy is out of date
            std::ignore = co_await facts(sourceName);
    }
    co_return Result<void>();
}

QCoro::Task<> SqsCatalogue::work(std::shared_ptr<SqsCatalogue> self, std::shared_ptr<Batch> batch)
{
    while (batch->next < batch->names.size() && !batch->error) {
        const auto done = co_await std::invoke(batch->step, *self, batch->names.at(batch->next++));
        if (!done && !isOfOneQueue(done.error()))
            batch->error = done.error();
    }
}

QCoro::Task<Result<void>> SqsCatalogue::forEach(QStringList names, Step step)
{
    const auto self = shared_from_this();
    const auto batch = std::make_shared<Batch>();
    batch->names = names;
    batch->step = step;
    std::vector<QCoro::Task<>> workers;
    for (qsizetype i = 0; i < std::min<qsizetype>(requestsAtOnce, names.size()); ++i)
        workers.push_back(work(self, batch));
    for (auto &worker : workers)
        co_await worker;
    co_return batch->error ? fail(*batch->error) : Result<void>();
}

} // namespace dlo::sqs
