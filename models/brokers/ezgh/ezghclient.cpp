// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghclient.h"

#include "base/core/job.h"
#include "brokers/curlcommand.h"
#include "brokers/ezgh/ezghcapabilities.h"
#include "brokers/ezgh/ezghlease.h"
#include "brokers/ezgh/ezghmessages.h"
#include "brokers/ezgh/ezghmover.h"
#include "brokers/ezgh/ezghpreview.h"
#include "brokers/ezgh/ezghprogress.h"
#include "brokers/ezgh/ezghsender.h"
#include "brokers/failures/failurereader.h"
#include "brokers/sourceresolver.h"
#include "base/core/errorcode.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

EzghClient::EzghClient(const BrokerEndpoint &endpoint, EzghRoutes routes, QObject *parent)
    : Broker(parent)
    , m_ezgh(std::make_shared<EzghConnection>(this, endpoint, std::move(routes)))
    , m_peeker(std::make_shared<EzghPeeker>(m_ezgh))
    , m_lease(std::make_shared<EzghLease>(m_ezgh, m_peeker))
    , m_mover(std::make_shared<EzghMover>(m_ezgh))
{
    setAddedQueues(enteredQueues(endpoint.options));
    connect(&m_ezgh->link.http(), &HttpClient::exchanged, this, &Broker::exchanged);
    connect(&m_ezgh->link.http(), &HttpClient::clockSampled, this, &Broker::observeClock);
}

EzghClient::~EzghClient()
{
    m_ezgh->link.close();
}

void EzghClient::close()
{
    m_ezgh->link.close();
}

Result<void> EzghClient::setTls(const TlsOptions &options)
{
    return m_ezgh->link.http().setTls(options);
}

void EzghClient::setClock(Clock clock)
{
    if (clock.now)
        m_ezgh->link.clock().now = std::move(clock.now);
    if (clock.wait)
        m_ezgh->link.clock().wait = std::move(clock.wait);
}

Result<QString> EzghClient::canonicalName(const QString &queue) const
{
    return m_ezgh->canonicalName(queue);
}

std::shared_ptr<LetterReader> EzghClient::read(LetterQuery query, [[maybe_unused]] ReadAhead ahead)
{
    auto reader = makeCursorReader(
        this, [this, query = std::move(query)](LetterCursor cursor) { return letters(query, std::move(cursor)); });
    return withLiveSources(withFailureReasons(std::move(reader), this), queueLookupOf(this));
}

QCoro::Task<Result<LetterPage>> EzghClient::letters(LetterQuery query, LetterCursor cursor)
{
    return m_peeker->letters(std::move(query), std::move(cursor));
}

std::shared_ptr<ActionPreview> EzghClient::preview()
{
    return std::make_shared<EzghPreview>(m_ezgh);
}

std::shared_ptr<ProgressReader> EzghClient::progressReader()
{
    return std::make_shared<EzghProgress>(*this, m_peeker);
}

QCoro::Task<Result<PushReceipt>> EzghClient::push(PushItem item)
{
    return pushOnce(std::move(item), {});
}

QCoro::Task<Result<PushReceipt>> EzghClient::pushOnce(PushItem item, SendKey key)
{
    return sendMessage(m_ezgh, std::move(item), std::move(key));
}

QCoro::Task<Result<void>> EzghClient::accepts(Destination to, [[maybe_unused]] qsizetype bytes)
{
    return checkDestination(m_ezgh, std::move(to));
}

//! Only FIFO queues take a deduplication id (brokers-http.md 1.8).
QCoro::Task<std::optional<std::chrono::seconds>> EzghClient::dedupWindow(QString queue)
{
    const auto *row = m_ezgh->find(queue);
    co_return std::chrono::minutes(row && row->fifo == true ? 5 : 0);
}

//! ListQueues is the one call that needs no id. What it is answered tells the rest.
QCoro::Task<Result<BrokerInfo>> EzghClient::probe()
{
    const auto ezgh = m_ezgh;
    ezgh->setDirectory(nullptr);
    if (ezgh->lacksListRoute())
        ezgh->info.edit().capabilities.set(Ability::ListQueues, Reason::NotProbed);
    const auto listed = co_await ezgh->readDirectory();
    if (ezgh->link.isClosed())
        co_return fail(closedError());
    // Who may not list may still peek into a queue whose id is known.
    const bool mayList = listed.has_value();
    const bool noRoute
        = !mayList && (listed.error().kind == ErrorKind::RouteMissing || listed.error().kind == ErrorKind::NotFound);
    if (!mayList && !noRoute && listed.error().kind != ErrorKind::Forbidden)
        co_return fail(listed.error());
    if (noRoute)
        ezgh->setDirectory(std::make_shared<const Directory>());
    const Reason whyNot = noRoute ? Reason::NotInThisVersion : Reason::CredentialMayNot;
    BrokerInfo info{.product = u"EZGH Cloud Queues"_s, .capabilities = capabilitiesOf(ezgh->link.routes())};
    info.capabilities.set(Ability::ListQueues, mayList ? Reason::None : whyNot);
    info.capabilities.set(Ability::Depth, mayList ? depthReason(**listed) : whyNot);
    ezgh->info.edit() = info;
    co_return info;
}

QCoro::Task<Result<std::vector<Queue>>> EzghClient::queues()
{
    const auto ezgh = m_ezgh;
    const auto listed = co_await ezgh->readDirectory();
    constexpr size_t fewQueues = 1000;
    if (listed && (*listed)->rows().size() <= fewQueues)
        co_return ezgh->withMarks((*listed)->queues());
    if (listed) {
        auto queues = co_await onWorker([directory = *listed] { return directory->queues(); });
        if (ezgh->link.isClosed())
            co_return fail(closedError());
        co_return ezgh->withMarks(std::move(queues));
    }
    if (!ezgh->link.isClosed() && ezgh->isUnlisted(listed.error()) && !ezgh->addedIds().isEmpty())
        co_return ezgh->withMarks(ezgh->unlisted.queues(ezgh->addedIds()));
    co_return fail(listed.error());
}

QCoro::Task<Result<QueueRole>> EzghClient::role(QString queue)
{
    const auto ezgh = m_ezgh;
    const auto peeker = m_peeker;
    const auto listed = co_await ezgh->readDirectory();
    if (!listed && (ezgh->link.isClosed() || !ezgh->isUnlisted(listed.error())))
        co_return fail(listed.error());
    const auto id = co_await ezgh->idOf(queue);
    if (!id)
        co_return fail(id.error());
    if (ezgh->isMarked(*id))
        co_return QueueRole::DeadLetter;
    if (listed)
        co_return (*listed)->deadLetterQueueIds().contains(*id) ? QueueRole::DeadLetter : QueueRole::Live;
    if (!ezgh->unlisted.isDeadLetterQueue(*id)) {
        const auto page = co_await peeker->pageOf(*id, {}, 0);
        if (!page)
            co_return fail(page.error());
    }
    co_return ezgh->unlisted.isDeadLetterQueue(*id) ? QueueRole::DeadLetter : QueueRole::Unknown;
}

//! Of each dead-letter queue, where the list counts.
QCoro::Task<Result<std::vector<DepthReading>>> EzghClient::depth()
{
    const auto ezgh = m_ezgh;
    if (ezgh->lacksListRoute() && !ezgh->link.isClosed())
        co_return fail({.kind = ErrorKind::RouteMissing, .code = u"no-queue-counts"_s});
    const auto listed = co_await ezgh->readDirectory();
    if (!listed)
        co_return fail(listed.error());
    std::vector<DepthReading> readings;
    for (const auto &queue : ezgh->withMarks((*listed)->queues())) {
        if (queue.isDeadLetterQueue())
            readings.push_back({.queue = queue.name, .depth = queue.deadLetters});
    }
    co_return readings;
}

QCoro::Task<Result<PurgeReceipt>> EzghClient::purge(QString queue, std::optional<QString> group)
{
    const auto ezgh = m_ezgh;
    if (!ezgh->link.routes().purgeConfirmed)
        co_return fail(missingAbilityError());
    if (queue.isEmpty())
        co_return fail(rejected(ErrorCode::EmptyName));
    // There are no groups: a purge of one would be a purge of all.
    if (group)
        co_return fail(rejected(ErrorCode::CannotBeAddressed));
    const auto queueId = co_await ezgh->idOf(queue);
    if (!queueId)
        co_return fail(queueId.error());
    const auto response
        = co_await ezgh->link.send(ezgh->link.routes().purge, {.queue = *queueId}, {}, QByteArray(), Intent::Change);
    if (!response)
        co_return fail(response.error());
    co_return PurgeReceipt();
}

//! The rules are held against a list read just now.
QCoro::Task<Result<void>> EzghClient::setPolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    const auto ezgh = m_ezgh;
    const auto listed = co_await ezgh->readDirectory();
    if (!listed && !ezgh->isUnlisted(listed.error()))
        co_return fail(listed.error());
    const auto source = ezgh->canonicalName(queue);
    const auto target = policy ? ezgh->canonicalName(policy->deadLetterQueue) : source;
    if (!source || !target)
        co_return fail(source ? target.error() : source.error());
    // Without a list, the names are ids, and the broker checks that they exist and are of one type.
    const Directory named({{.id = *source}, {.id = *target}});
    const Directory known = listed ? **listed : named;
    const auto *row = known.find(*source);
    if (!row)
        co_return fail(rejected(ErrorCode::UnknownQueue));
    std::optional<QueueRow::Redrive> redrive;
    if (policy) {
        if (const auto code = policyRefusal(known, *source, {*target, policy->maxReceiveCount}); !code.isEmpty())
            co_return fail(rejected(code));
        redrive = QueueRow::Redrive{known.find(*target)->id, policy->maxReceiveCount};
    }
    const auto response = co_await ezgh->link.send(documented::updateQueue, {.queue = row->id}, {},
                                                   writePolicy(redrive), Intent::Change);
    if (listed)
        ezgh->setDirectory(nullptr);
    else
        ezgh->unlisted.notePolicy(row->id, response ? redrive : std::nullopt);
    if (!response)
        co_return fail(response.error());
    co_return Result<void>();
}

Permission EzghClient::addressable(const DeadLetter &letter) const
{
    if (!EzghLease::isAddressable(letter))
        return {Reason::CannotBeAddressed};
    const auto *row = m_ezgh->find(letter.address.partitionId);
    return {row && row->redrive ? Reason::ReceivingMovesLetters : Reason::None};
}

Broker::PayloadCheck EzghClient::payloadCheck() const
{
    return payloadRefusal;
}

QString EzghClient::curl(CurlOf what, const DeadLetter &letter) const
{
    const auto &routes = m_ezgh->link.routes();
    const auto command = [&](const Route &route, const Ids &ids, const QByteArray &body) {
        const auto url = m_ezgh->link.paths().to(route, ids);
        return url ? curlCommand(route.verb, *url, m_ezgh->link.hasKey(), body).append(m_ezgh->link.curlOptions())
                   : QString();
    };
    switch (what) {
    case CurlOf::Read:
        return command(documented::peek, {.queue = letter.address.partitionId}, {});
    case CurlOf::Replay: // not of one letter
        return {};
    case CurlOf::Remove: // by a handle that only a receive gives
        if (!m_ezgh->info.can(Ability::Remove))
            return {};
        return command(routes.receive, {.queue = letter.address.partitionId}, writeReceive(1, 30, routes));
    case CurlOf::Push: {
        const auto *source = m_ezgh->find(letter.home().queue);
        if (!m_ezgh->info.can(Ability::Push) || !letter.payload.isPresent() || !source
            || payloadRefusal(letter.payload.view()))
            return {};
        return command(
            documented::send, {.queue = source->id},
            writeSend({.to = letter.home(),
                       .payload = letter.payload.bytes(),
                       .headers = headerrules::toSend(m_ezgh->info.get().capabilities.headers, letter.headers)},
                      source->fifo.value_or(false)));
    }
    }
    return {};
}

} // namespace dlo::ezgh
