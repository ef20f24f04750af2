// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghconnection.h"

#include "brokers/jsonread.h"
#include "brokers/queueroles.h"
#include "base/core/job.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

constexpr int rowsOfAList = 100; // taken from peek (brokers-http.md 1.4): that of ListQueues is not established
constexpr int mostListPages = 1000;

} // namespace

Reason depthReason(const Directory &listed)
{
    return listed.isEmpty() || listed.tellsCounts() ? Reason::None : Reason::NotOfThisBroker;
}

EzghConnection::EzghConnection(Broker *client, const BrokerEndpoint &endpoint, EzghRoutes routes)
    : link(endpoint, std::move(routes))
    , info(client)
    , m_client(client)
{ }

QStringList EzghConnection::addedIds() const
{
    QStringList ids = m_client ? m_client->addedQueues() : QStringList();
    for (QString &id : ids)
        id = link.paths().queueIdOf(QUrl(id)).value_or(id);
    ids.sort();
    ids.removeDuplicates();
    return ids;
}

bool EzghConnection::isMarked(const QString &id) const
{
    return m_client
        && (m_client->deadLetterMarks().contains(id)
            || m_client->deadLetterMarks().contains(lastDirectory()->nameOf(id)));
}

QStringList EzghConnection::deadLetterQueueIds(const Directory &listed) const
{
    QStringList ids = listed.deadLetterQueueIds();
    for (const QueueRow &row : listed.rows()) {
        if (isMarked(row.id))
            ids += row.id;
    }
    ids.sort();
    ids.removeDuplicates();
    return ids;
}

std::vector<Queue> EzghConnection::withMarks(std::vector<Queue> queues) const
{
    if (m_client)
        applyDeadLetterMarks(queues, m_client->deadLetterMarks());
    return queues;
}

EzghConnection::SharedDirectory EzghConnection::lastDirectory() const
{
    return m_directory ? m_directory : std::make_shared<const Directory>();
}

const QueueRow *EzghConnection::find(const QString &nameOrId) const
{
    return m_directory ? m_directory->find(nameOrId) : nullptr;
}

Result<QString> EzghConnection::canonicalName(const QString &queue) const
{
    const auto shown = [this](const QString &nameOrId) {
        const auto *row = find(nameOrId);
        return row ? std::optional(m_directory->nameOf(row->id)) : std::nullopt;
    };
    if (const auto name = shown(queue))
        return *name;
    if (!queue.contains("://"_L1))
        return queue;
    const QUrl url(queue);
    if (const auto id = link.paths().queueIdOf(url))
        return shown(*id).value_or(*id);
    return fail(rejected(ErrorCode::QueueUrlOtherServer, url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery)));
}

bool EzghConnection::lacksListRoute() const
{
    return info.can(Ability::ListQueues).reason == Reason::NotInThisVersion;
}

bool EzghConnection::isUnlisted(const Error &error) const
{
    return error.kind == ErrorKind::Forbidden || lacksListRoute();
}

QCoro::Task<Result<EzghConnection::SharedDirectory>> EzghConnection::readDirectory()
{
    if (lacksListRoute())
        co_return fail(link.isClosed() ? closedError()
                                       : Error{.kind = ErrorKind::RouteMissing, .code = u"no-queue-list"_s});
    std::vector<QueueRow> rows;
    QString at;
    for (int page = 0; page < mostListPages; ++page) {
        Query query{{link.routes().listLimitParameter, QString::number(rowsOfAList)}};
        if (!at.isEmpty())
            query.emplace_back(link.routes().cursorParameter, at);
        auto response = co_await link.send(link.routes().listQueues, {}, std::move(query), QByteArray(), Intent::Read);
        if (!response) {
            // From now on ids are taken for names, and nobody asks for the list in vain. A 404 proves nothing.
            if (response.error().kind == ErrorKind::Forbidden) {
                m_directory = std::make_shared<const Directory>();
                info.correct(Ability::ListQueues, Reason::CredentialMayNot);
            }
            co_return fail(response.error());
        }
        auto read = co_await onWorker(
            poolFor(response->body.size()),
            [routes = link.routes()](QByteArray body) { return readQueues(std::move(body), routes); },
            std::move(response->body));
        if (link.isClosed())
            co_return fail(closedError());
        if (!read)
            co_return fail(read.error());
        std::ranges::move(read->queues, std::back_inserter(rows));
        if (read->next.isEmpty()) {
            const auto listed = std::make_shared<const Directory>(std::move(rows));
            m_directory = listed;
            info.correct(Ability::ListQueues, Reason::None);
            info.correct(Ability::Depth, depthReason(*listed));
            co_return listed;
        }
        if (read->next == at)
            co_return fail(jsonread::malformed(u"cursor-stands-still"_s));
        at = read->next;
    }
    co_return fail({.kind = ErrorKind::TooLarge, .code = u"too-many-queues"_s});
}

QCoro::Task<Result<EzghConnection::SharedDirectory>> EzghConnection::directory()
{
    if (m_directory)
        co_return SharedDirectory(m_directory);
    auto read = co_await readDirectory();
    if (!read && read.error().kind == ErrorKind::Forbidden)
        co_return SharedDirectory(m_directory);
    co_return read;
}

QCoro::Task<Result<QString>> EzghConnection::idOf(QString queue)
{
    if (queue.isEmpty())
        co_return fail(rejected(ErrorCode::EmptyName));
    const auto name = canonicalName(queue);
    if (!name)
        co_return fail(name.error());
    queue = *name;
    if (const auto *row = find(queue))
        co_return row->id;
    if (m_directory && !info.can(Ability::ListQueues))
        co_return queue;
    const auto listed = co_await readDirectory();
    if (!listed && listed.error().kind == ErrorKind::Forbidden)
        co_return queue;
    if (!listed)
        co_return fail(listed.error());
    if (const auto *row = (*listed)->find(queue))
        co_return row->id;
    co_return fail({.kind = ErrorKind::NotFound, .code = ErrorCode::UnknownQueue});
}

} // namespace dlo::ezgh
