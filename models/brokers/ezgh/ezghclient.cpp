// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghclient.h"

#include "brokers/curlcommand.h"
#include "brokers/endpointoptions.h"
#include "brokers/ezgh/ezghcapabilities.h"
#include "brokers/ezgh/ezghletters.h"
#include "brokers/ezgh/ezghredrives.h"
#include "brokers/jsonread.h"
#include "core/offload.h"

#include <QPointer>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

constexpr int rowsOfAList = 100; // taken from peek (brokers-http.md 1.4): that of ListQueues is not established
constexpr int mostListPages = 1000;

//! Whether there are counts in the list is seen only when there is something to count in.
Reason depthReason(const Directory &listed)
{
    return listed.isEmpty() || listed.tellsCounts() ? Reason::None : Reason::NotOfThisBroker;
}

Error ruleBroken(const QString &code)
{
    return {.kind = ErrorKind::Rejected, .code = code};
}

QStringList enteredIds(const BrokerEndpoint &endpoint)
{
    QStringList ids = enteredQueues(endpoint.options);
    for (QString &id : ids)
        id = Paths(endpoint.url).queueIdOf(QUrl(id)).value_or(id);
    return ids;
}

} // namespace

EzghClient::EzghClient(const BrokerEndpoint &endpoint, EzghRoutes routes, QObject *parent)
    : Broker(parent)
    , m_link(endpoint, std::move(routes))
    , m_unlisted(enteredIds(endpoint))
{
    connect(&m_link.http(), &HttpClient::exchanged, this, &Broker::exchanged);
}

EzghClient::~EzghClient()
{
    m_link.close();
}

void EzghClient::close()
{
    m_link.close();
}

Result<void> EzghClient::setTls(const TlsOptions &options)
{
    return m_link.http().setTls(options);
}

void EzghClient::setClock(Clock clock)
{
    if (clock.now)
        m_link.clock().now = std::move(clock.now);
    if (clock.wait)
        m_link.clock().wait = std::move(clock.wait);
}

bool EzghClient::isGone(const QPointer<EzghClient> &alive) const
{
    return !alive || m_link.isClosed();
}

// What a server says may repeat what it was sent: every error leaves through here.

QCoro::Task<Result<BrokerInfo>> EzghClient::probe()
{
    return withoutSecrets(m_link.hidden(), probeAsTold());
}

QCoro::Task<Result<std::vector<Queue>>> EzghClient::queues()
{
    return withoutSecrets(m_link.hidden(), queuesAsTold());
}

QCoro::Task<Result<QueueRole>> EzghClient::role(QString queue)
{
    return withoutSecrets(m_link.hidden(), roleAsTold(std::move(queue)));
}

Result<QString> EzghClient::canonicalName(const QString &queue) const
{
    const auto shown = [this](const QString &nameOrId) {
        const auto *row = m_directory ? m_directory->find(nameOrId) : nullptr;
        return row ? std::optional(m_directory->nameOf(row->id)) : std::nullopt;
    };
    if (const auto name = shown(queue))
        return *name;
    if (!queue.contains("://"_L1))
        return queue;
    const QUrl url(queue);
    if (const auto id = m_link.paths().queueIdOf(url))
        return shown(*id).value_or(*id);
    return fail({.kind = ErrorKind::Rejected,
                 .code = u"queue-url-other-server"_s,
                 .serverText = url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery)});
}

QCoro::Task<Result<LetterPage>> EzghClient::letters(LetterQuery query, LetterCursor cursor)
{
    return withoutSecrets(m_link.hidden(), lettersAsTold(std::move(query), std::move(cursor)));
}

QCoro::Task<Result<PushReceipt>> EzghClient::push(PushItem item)
{
    return withoutSecrets(m_link.hidden(), pushAsTold(std::move(item)));
}

QCoro::Task<Result<bool>> EzghClient::reserve(DeadLetter letter)
{
    return withoutSecrets(m_link.hidden(), reserveAsTold(std::move(letter)));
}

QCoro::Task<Result<RemoveReceipt>> EzghClient::remove(DeadLetter letter)
{
    return withoutSecrets(m_link.hidden(), removeAsTold(std::move(letter)));
}

QCoro::Task<Result<PurgeReceipt>> EzghClient::purge(QString queue, std::optional<QString> group)
{
    return withoutSecrets(m_link.hidden(), purgeAsTold(std::move(queue), std::move(group)));
}

QCoro::Task<Result<MoveTask>> EzghClient::startMove(MoveRequest request)
{
    return withoutSecrets(m_link.hidden(), startMoveAsTold(std::move(request)));
}

QCoro::Task<Result<MoveTask>> EzghClient::move(MoveTask task)
{
    return withoutSecrets(m_link.hidden(), moveAsTold(std::move(task)));
}

QCoro::Task<Result<std::vector<MoveTask>>> EzghClient::moves(QString queue)
{
    return withoutSecrets(m_link.hidden(), movesAsTold(std::move(queue)));
}

QCoro::Task<Result<void>> EzghClient::setPolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    return withoutSecrets(m_link.hidden(), setPolicyAsTold(std::move(queue), std::move(policy)));
}

QCoro::Task<Result<std::vector<DepthReading>>> EzghClient::depth()
{
    return withoutSecrets(m_link.hidden(), depthAsTold());
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> EzghClient::groups()
{
    if (m_link.isClosed())
        co_return fail(closedError());
    co_return std::vector<ConsumerGroup>{};
}

//! There is no reading of one message: the list told all.
QCoro::Task<Result<DeadLetter>> EzghClient::details(DeadLetter letter)
{
    if (m_link.isClosed())
        co_return fail(closedError());
    co_return letter;
}

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<Result<ReplayReceipt>> EzghClient::replay([[maybe_unused]] DeadLetter letter,
                                                      [[maybe_unused]] std::optional<Destination> to)
{
    co_return fail(noSuchCall());
}

//! A standard queue has no ids to compare, and nobody wrote down whether a FIFO queue tells that it has taken one
//! already (brokers-http.md 5.4): so a push that is repeated is taken for a second copy.
QCoro::Task<std::optional<std::chrono::seconds>> EzghClient::dedupWindow([[maybe_unused]] QString queue)
{
    co_return std::chrono::seconds(0);
}

//! ListQueues is the one call that needs no id. What it is answered tells the rest.
QCoro::Task<Result<BrokerInfo>> EzghClient::probeAsTold()
{
    const QPointer<EzghClient> alive(this);
    m_directory.reset();
    if (lacksListRoute())
        m_info.capabilities.set(Ability::ListQueues, Reason::NotProbed);
    const auto listed = co_await readDirectory();
    if (isGone(alive))
        co_return fail(closedError());
    // Who may not list may still peek into a queue whose id is known.
    const bool mayList = listed.has_value();
    const bool noRoute
        = !mayList && (listed.error().kind == ErrorKind::RouteMissing || listed.error().kind == ErrorKind::NotFound);
    if (!mayList && !noRoute && listed.error().kind != ErrorKind::Forbidden)
        co_return fail(listed.error());
    if (noRoute)
        m_directory = std::make_shared<const Directory>();
    const Reason whyNot = noRoute ? Reason::NotInThisVersion : Reason::CredentialMayNot;
    BrokerInfo info{.product = u"EZGH Cloud Queues"_s, .capabilities = capabilitiesOf(m_link.routes())};
    info.capabilities.set(Ability::ListQueues, mayList ? Reason::None : whyNot);
    info.capabilities.set(Ability::Depth, mayList ? depthReason(**listed) : whyNot);
    m_info = info;
    co_return info;
}

QCoro::Task<Result<EzghClient::SharedDirectory>> EzghClient::readDirectory()
{
    const QPointer<EzghClient> alive(this);
    if (lacksListRoute())
        co_return fail(m_link.isClosed() ? closedError()
                                         : Error{.kind = ErrorKind::RouteMissing, .code = u"no-queue-list"_s});
    std::vector<QueueRow> rows;
    QString at;
    for (int page = 0; page < mostListPages; ++page) {
        Query query{{m_link.routes().listLimitParameter, QString::number(rowsOfAList)}};
        if (!at.isEmpty())
            query.emplace_back(m_link.routes().cursorParameter, at);
        auto response
            = co_await m_link.send(m_link.routes().listQueues, {}, std::move(query), QByteArray(), Intent::Read);
        if (isGone(alive))
            co_return fail(closedError());
        if (!response) {
            learn(Ability::ListQueues, &response.error());
            // From now on ids are taken for names, and nobody asks for the list in vain.
            if (response.error().kind == ErrorKind::Forbidden)
                m_directory = std::make_shared<const Directory>();
            co_return fail(response.error());
        }
        auto read = co_await offload(std::move(response->body), [routes = m_link.routes()](QByteArray body) {
            return readQueues(std::move(body), routes);
        });
        if (isGone(alive))
            co_return fail(closedError());
        if (!read)
            co_return fail(read.error());
        std::ranges::move(read->queues, std::back_inserter(rows));
        if (read->next.isEmpty()) {
            const auto listed = std::make_shared<const Directory>(std::move(rows));
            m_directory = listed;
            learn(Ability::ListQueues, nullptr);
            setReason(Ability::Depth, depthReason(*listed));
            co_return listed;
        }
        if (read->next == at)
            co_return fail(jsonread::malformed(u"cursor-stands-still"_s));
        at = read->next;
    }
    co_return fail({.kind = ErrorKind::TooLarge, .code = u"too-many-queues"_s});
}

QCoro::Task<Result<EzghClient::SharedDirectory>> EzghClient::directory()
{
    if (m_directory)
        co_return SharedDirectory(m_directory);
    const QPointer<EzghClient> alive(this);
    auto read = co_await readDirectory();
    if (!read && !isGone(alive) && read.error().kind == ErrorKind::Forbidden)
        co_return SharedDirectory(m_directory);
    co_return read;
}

QCoro::Task<Result<QString>> EzghClient::idOf(QString queue)
{
    const QPointer<EzghClient> alive(this);
    if (queue.isEmpty())
        co_return fail(ruleBroken(u"empty-name"_s));
    const auto name = canonicalName(queue);
    if (!name)
        co_return fail(name.error());
    queue = *name;
    if (const auto *row = m_directory ? m_directory->find(queue) : nullptr)
        co_return row->id;
    if (m_directory && !m_info.capabilities.can(Ability::ListQueues))
        co_return queue;
    const auto listed = co_await readDirectory();
    if (isGone(alive))
        co_return fail(closedError());
    if (!listed && listed.error().kind == ErrorKind::Forbidden)
        co_return queue;
    if (!listed)
        co_return fail(listed.error());
    if (const auto *row = (*listed)->find(queue))
        co_return row->id;
    co_return fail({.kind = ErrorKind::NotFound, .code = u"unknown-queue"_s});
}

QCoro::Task<Result<std::vector<Queue>>> EzghClient::queuesAsTold()
{
    const QPointer<EzghClient> alive(this);
    const auto listed = co_await readDirectory();
    if (listed)
        co_return (*listed)->queues();
    if (!isGone(alive) && isUnlisted(listed.error()) && !m_unlisted.enteredIds().isEmpty())
        co_return m_unlisted.queues();
    co_return fail(listed.error());
}

QCoro::Task<Result<QueueRole>> EzghClient::roleAsTold(QString queue)
{
    const QPointer<EzghClient> alive(this);
    const auto listed = co_await readDirectory();
    if (isGone(alive))
        co_return fail(closedError());
    if (!listed && !isUnlisted(listed.error()))
        co_return fail(listed.error());
    const auto id = co_await idOf(queue);
    if (isGone(alive) || !id)
        co_return fail(id.error_or(closedError()));
    if (listed)
        co_return (*listed)->deadLetterQueueIds().contains(*id) ? QueueRole::DeadLetter : QueueRole::Live;
    if (!m_unlisted.isDeadLetterQueue(*id)) {
        const auto page = co_await pageOf(*id, {}, 0);
        if (isGone(alive) || !page)
            co_return fail(page.error_or(closedError()));
    }
    co_return m_unlisted.isDeadLetterQueue(*id) ? QueueRole::DeadLetter : QueueRole::Unknown;
}

//! Of each dead-letter queue, where the list counts.
QCoro::Task<Result<std::vector<DepthReading>>> EzghClient::depthAsTold()
{
    if (lacksListRoute() && !m_link.isClosed())
        co_return fail({.kind = ErrorKind::RouteMissing, .code = u"no-queue-counts"_s});
    const auto listed = co_await readDirectory();
    if (!listed)
        co_return fail(listed.error());
    std::vector<DepthReading> readings;
    for (const auto &queue : (*listed)->queues()) {
        if (!queue.sources.isEmpty())
            readings.push_back({.queue = queue.name, .depth = queue.deadLetters});
    }
    co_return readings;
}

//! The rules are held against a list read just now.
QCoro::Task<Result<void>> EzghClient::setPolicyAsTold(QString queue, std::optional<RedrivePolicy> policy)
{
    const QPointer<EzghClient> alive(this);
    const auto listed = co_await readDirectory();
    if (isGone(alive))
        co_return fail(closedError());
    if (!listed && !isUnlisted(listed.error()))
        co_return fail(listed.error());
    const auto source = canonicalName(queue);
    const auto target = policy ? canonicalName(policy->deadLetterQueue) : source;
    if (!source || !target)
        co_return fail(source ? target.error() : source.error());
    // Without a list, the names are ids, and the broker checks that they exist and are of one type.
    const Directory known = listed ? **listed : Directory({{.id = *source}, {.id = *target}});
    const auto *row = known.find(*source);
    if (!row)
        co_return fail(ruleBroken(u"unknown-queue"_s));
    std::optional<QueueRow::Redrive> redrive;
    if (policy) {
        if (const auto code = policyRefusal(known, *source, {*target, policy->maxReceiveCount}); !code.isEmpty())
            co_return fail(ruleBroken(code));
        redrive = QueueRow::Redrive{known.find(*target)->id, policy->maxReceiveCount};
    }
    const auto response
        = co_await m_link.send(documented::updateQueue, {.queue = row->id}, {}, writePolicy(redrive), Intent::Change);
    if (alive && listed)
        m_directory.reset();
    if (alive && !listed)
        m_unlisted.notePolicy(row->id, response ? redrive : std::nullopt);
    if (!response)
        co_return fail(response.error());
    co_return Result<void>();
}
// NOLINTEND(performance-unnecessary-value-param)

bool EzghClient::lacksListRoute() const
{
    return m_info.capabilities.can(Ability::ListQueues).reason == Reason::NotInThisVersion;
}

bool EzghClient::isUnlisted(const Error &error) const
{
    return error.kind == ErrorKind::Forbidden || lacksListRoute();
}

void EzghClient::learn(Ability ability, const Error *error)
{
    if (!error) {
        setReason(ability, Reason::None);
    } else if (error->kind == ErrorKind::Forbidden) {
        setReason(ability, Reason::CredentialMayNot);
    }
    // A 404 without a code may be that of a queue that is gone: it teaches nothing of the call.
}

void EzghClient::setReason(Ability ability, Reason reason)
{
    if (m_info.capabilities.can(ability).reason == reason)
        return;
    m_info.capabilities.set(ability, reason);
    Q_EMIT infoChanged();
}

Permission EzghClient::addressable(const DeadLetter &letter) const
{
    const bool hasPlace = !letter.messageId.isEmpty() && !letter.address.partitionId.isEmpty();
    if (!hasPlace)
        return {Reason::CannotBeAddressed};
    const auto *row = m_directory ? m_directory->find(letter.address.partitionId) : nullptr;
    return {row && row->redrive ? Reason::ReceivingMovesLetters : Reason::None};
}

Broker::PayloadCheck EzghClient::payloadCheck() const
{
    return [](QByteArrayView payload) -> std::optional<Refusal> {
        const auto at = firstNotUtf8(payload);
        return at ? std::optional(Refusal{.code = u"invalid-utf8"_s, .offset = *at}) : std::nullopt;
    };
}

QString EzghClient::curl(CurlOf what, const DeadLetter &letter) const
{
    const auto &routes = m_link.routes();
    const auto command = [&](const Route &route, const Ids &ids, const QByteArray &body) {
        const auto url = m_link.paths().to(route, ids);
        return url ? curlCommand(route.verb, *url, m_link.hasKey(), body) : QString();
    };
    switch (what) {
    case CurlOf::Read:
        return command(documented::peek, {.queue = letter.address.partitionId}, {});
    case CurlOf::Replay: // not of one letter
        return {};
    case CurlOf::Remove: // by a handle that only a receive gives
        if (!m_info.capabilities.can(Ability::Remove))
            return {};
        return command(routes.receive, {.queue = letter.address.partitionId}, writeReceive(1, 30, routes));
    case CurlOf::Push: {
        const auto *source = m_directory ? m_directory->find(letter.home().queue) : nullptr;
        if (!m_info.capabilities.can(Ability::Push) || !letter.payload.isPresent() || !source
            || firstNotUtf8(letter.payload.view()))
            return {};
        return command(routes.send, {.queue = source->id},
                       writeSend({.to = letter.home(),
                                  .payload = letter.payload.bytes(),
                                  .headers = headerrules::toSend(m_info.capabilities.headers, letter.headers)},
                                 source->fifo.value_or(false), routes));
    }
    }
    return {};
}

} // namespace dlo::ezgh
