// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghpeeker.h"

#include "brokers/ezgh/ezghletters.h"
#include "brokers/jsonread.h"
#include "base/core/job.h"

#include <QUrl>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

namespace {

constexpr qint64 rowsOfAPage = 100; // brokers-http.md 1.4: at most

//! Where reading of all dead-letter queues is: the queue's id, percent-encoded, and after a space the cursor in it.
struct Place
{
    QString queueId = {};
    QString at = {};

    static Place from(const QString &token)
    {
        const auto space = token.indexOf(u' ');
        const auto id = QUrl::fromPercentEncoding(token.first(space < 0 ? token.size() : space).toLatin1());
        return {id, space < 0 ? QString() : token.sliced(space + 1)};
    }
    [[nodiscard]] QString token() const { return QString::fromLatin1(QUrl::toPercentEncoding(queueId)) + u' ' + at; }
};

} // namespace

QCoro::Task<Result<LetterPage>> EzghPeeker::letters(LetterQuery query, LetterCursor cursor)
{
    const auto self = shared_from_this();
    if (m_ezgh->link.isClosed())
        co_return fail(closedError());
    if (query.group && !query.group->isEmpty())
        co_return LetterPage(); // of a group that no broker of this kind has
    if (!query.queue)
        co_return co_await pageOfAll(std::move(cursor));
    const auto id = co_await m_ezgh->idOf(*query.queue);
    if (!id)
        co_return fail(id.error());
    co_return co_await pageOf(*id, cursor.token, cursor.rows);
}

//! One dead-letter queue after the other, by their ids. One that was deleted meanwhile has no letters any more.
QCoro::Task<Result<LetterPage>> EzghPeeker::pageOfAll(LetterCursor cursor)
{
    // At the beginning the list is read anew: a queue may have become one for dead letters.
    auto listing = cursor.token.isEmpty() ? m_ezgh->readDirectory() : m_ezgh->directory();
    const auto listed = co_await listing;
    if (!listed && (!m_ezgh->isUnlisted(listed.error()) || m_ezgh->addedIds().isEmpty()))
        co_return fail(listed.error());
    const bool unlisted = !listed || !m_ezgh->info.can(Ability::ListQueues);
    const auto ids = unlisted ? m_ezgh->addedIds() : m_ezgh->deadLetterQueueIds(**listed);
    auto place = Place::from(cursor.token);
    if (place.queueId.isEmpty() && !ids.isEmpty())
        place.queueId = ids.first();
    if (place.queueId.isEmpty())
        co_return LetterPage();
    auto page = co_await pageOf(place.queueId, place.at, cursor.rows);
    if (!page && page.error().kind == ErrorKind::NotFound)
        page = LetterPage();
    if (!page)
        co_return page;
    if (unlisted && !m_ezgh->isMarked(place.queueId) && !m_ezgh->unlisted.isDeadLetterQueue(place.queueId))
        page = LetterPage(); // it may be live
    if (page->next) {
        page->next = LetterCursor{.token = Place{place.queueId, page->next->token}.token()};
    } else if (const auto next = std::ranges::upper_bound(ids, place.queueId); next != ids.end()) {
        page->next = LetterCursor{.token = Place{*next}.token()};
    }
    co_return page;
}

QCoro::Task<Result<LetterPage>> EzghPeeker::pageOf(QString queueId, QString at, qint64 rows)
{
    const auto self = shared_from_this();
    const auto known = co_await m_ezgh->directory();
    if (!known)
        co_return fail(known.error());
    const auto limit = rows > 0 ? std::min(rows, rowsOfAPage) : rowsOfAPage;
    auto response = co_await peek(queueId, at, limit);
    if (!response)
        co_return fail(response.error());
    constexpr qsizetype few = qsizetype(64) * 1024; // there may be thousands of pages
    auto read = co_await onWorker(
        poolFor(response->body.size(), few),
        [queueId, queues = *known](QByteArray body) { return readPeek(std::move(body), queueId, *queues); },
        std::move(response->body));
    if (m_ezgh->link.isClosed())
        co_return fail(closedError());
    if (!read)
        co_return fail(read.error());
    // It would be read for ever.
    if (!read->next.isEmpty() && read->next == at)
        co_return fail(jsonread::malformed(u"cursor-stands-still"_s));
    if (!m_ezgh->info.can(Ability::ListQueues))
        m_ezgh->unlisted.notePeek(queueId, read->letters);
    LetterPage page{.letters = std::move(read->letters), .unreadable = std::move(read->unreadable)};
    if (!read->next.isEmpty())
        page.next = LetterCursor{.token = read->next};
    co_return page;
}

QCoro::Task<Result<HttpResponse>> EzghPeeker::peek(QString queueId, QString at, qint64 rows)
{
    Query query{{"limit", QString::number(rows)}};
    if (!at.isEmpty())
        query.emplace_back(m_ezgh->link.routes().cursorParameter, at);
    if (const auto pause = m_pacer.take(queueId, m_ezgh->link.clock().now()); pause > std::chrono::milliseconds(0)) {
        const bool elapsed = co_await m_ezgh->link.clock().wait(pause);
        if (m_ezgh->link.isClosed() || !elapsed)
            co_return fail(closedError());
    }
    co_return co_await m_ezgh->link.send(documented::peek, {.queue = queueId}, query, QByteArray(), Intent::Read);
}

} // namespace dlo::ezgh
