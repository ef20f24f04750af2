// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpopper.h"

#include "brokers/queen/queencounts.h"
#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queenhealth.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queentemporarygroup.h"
#include "base/json/jsonprecision.h"

#include <QDateTime>
#include <QTimeZone>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

//! One call of read().
struct QueenPopper::Reading
{
    std::vector<DeadLetter> letters = {};
    std::vector<StoredPayloads::Payload> payloads = {};
    std::deque<std::vector<std::size_t>> partitions = {}; //!< not yet begun: indexes of \c letters, oldest first
    bool mayDelete = false; //!< the broker has shown it
    std::optional<Error> outage = std::nullopt;
};

namespace {

Result<LoggedMessage> loggedMessageOf(JsonMembers &members)
{
    const auto createdAt = members.time("createdAt");
    if (!createdAt)
        return fail(wrongMember(u"createdAt"_s));
    return LoggedMessage{textIn(members, "id"), textIn(members, "transactionId"), *createdAt};
}

Result<LoggedMessage> readLoggedMessage(const QByteArray &body, Generation /*generation*/)
{
    return JsonAnswer::read(body).and_then([](const JsonAnswer &answer) {
        JsonMembers members(answer.root());
        return loggedMessageOf(members);
    });
}

Result<std::vector<LoggedMessage>> readPopped(const QByteArray &body, Generation /*generation*/)
{
    std::vector<LoggedMessage> messages;
    if (body.isEmpty())
        return messages;
    const auto list = JsonList::read(body, "messages");
    if (!list)
        return fail(list.error());
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        auto message = loggedMessageOf(members);
        if (!message)
            return fail(message.error());
        if (const QByteArrayView payload = members.value("data").raw(); hasInexactNumbers(payload))
            message->payload = payload.toByteArray();
        messages.push_back(*std::move(message));
    }
    return messages;
}

//! Transaction IDs are reused after the deduplication window.
bool mayBeOriginalOf(const LoggedMessage &message, const DeadLetter &letter)
{
    if (!letter.messageId.isEmpty())
        return message.id.compare(letter.messageId, Qt::CaseInsensitive) == 0;
    return message.createdAt <= letter.failedAt.value_or(message.createdAt);
}

//! Asking again would give the same.
bool isFinalAnswer(const Error &error)
{
    using enum ErrorKind;
    const auto kinds = {Forbidden, NotFound, RouteMissing, Rejected, Malformed, TooLarge};
    return std::ranges::contains(kinds, error.kind) && error.httpStatus < 500 && !isIdentityError(error);
}

} // namespace

QueenPopper::QueenPopper(QueenLink *link, BrokerClock clock)
    : m_link(link)
    , m_clock(std::move(clock))
{
    m_aheadExpiry.setSingleShot(true);
    m_aheadExpiry.setInterval(std::chrono::minutes(1));
    m_aheadExpiry.callOnTimeout([this] {
        m_ahead.clear();
        m_aheadBytes = 0;
    });
}

bool QueenPopper::mayRead() const
{
    if (m_isRefused || !m_link || m_link->info().capabilities.can(Ability::Remove).reason == Reason::CredentialMayNot)
        return false;
    const Credential &credential = m_link->auth().credential();
    return m_link->info().throughProxy || credential.kind != CredentialKind::Token
        || roleInToken(credential.secret.reveal()) != TokenRole::Writer;
}

QCoro::Task<Result<std::optional<LoggedMessage>>> QueenPopper::locate(DeadLetter letter)
{
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const HttpRequest request{.url = m_link->paths().message(letter).value_or(QUrl())};
    // 1.x responds with 500 to the partition ID of a message that comes from another version.
    const bool isForeign = m_link->generation() != Generation::Raft && QUuid(letter.address.partitionId).isNull();
    if (request.url.isEmpty() || !letter.address.partition || isForeign)
        co_return std::nullopt;
    const auto message = co_await m_link->get(std::nullopt, request, &readLoggedMessage);
    if (!message && !isFinalAnswer(message.error()))
        co_return fail(message.error());
    co_return message &&mayBeOriginalOf(*message, letter) ? std::optional(*message) : std::nullopt;
}

QCoro::Task<std::vector<StoredPayloads::Payload>> QueenPopper::read(std::vector<DeadLetter> letters)
{
    constexpr std::size_t concurrency = 4;
    const auto self = shared_from_this();
    Reading reading{.letters = std::move(letters)};
    reading.payloads.resize(reading.letters.size());
    if (!mayRead())
        co_return reading.payloads;
    QMap<QString, std::vector<std::size_t>> byPartition;
    for (std::size_t index = 0; index < reading.letters.size(); ++index)
        byPartition[reading.letters[index].address.partitionId].push_back(index);
    for (auto &indexes : byPartition) {
        std::ranges::stable_sort(indexes, {}, [&](std::size_t index) { return reading.letters[index].failedAt; });
        reading.partitions.push_back(std::move(indexes));
    }

    ++m_reads;
    if (!reading.letters.empty() && m_listingDue.hasExpired()) {
        m_listingDue.setRemainingTime(std::chrono::minutes(1));
        std::ignore = co_await fetchGroups(m_link);
    }
    co_await deleteLeftovers();
    std::vector<QCoro::Task<>> readers;
    while (readers.size() < concurrency && !reading.partitions.empty())
        readers.push_back(readPartitions(&reading));
    for (const auto &reader : readers)
        co_await reader;
    if (--m_reads == 0) {
        for (const auto &waiting : std::exchange(m_finishing, {}))
            waiting->open();
    }
    co_return reading.payloads;
}

QCoro::Task<> QueenPopper::readPartitions(Reading *reading)
{
    while (!reading->partitions.empty()) {
        const auto indexes = std::move(reading->partitions.front());
        reading->partitions.pop_front();
        for (const std::size_t index : indexes) {
            auto payload = co_await readOne(reading, &reading->letters[index]);
            if (!payload && isFinalAnswer(payload.error())) {
                m_isRefused = m_isRefused || refusalReason(payload.error());
                continue;
            }
            if (!payload && isLinkError(payload.error()))
                reading->outage = payload.error();
            reading->payloads[index] = std::move(payload);
        }
    }
}

QCoro::Task<StoredPayloads::Payload> QueenPopper::readOne(Reading *reading, const DeadLetter *letter)
{
    if (auto payload = takeAhead(*letter))
        co_return payload;
    if (reading->outage || !m_finishing.empty())
        co_return fail(reading->outage.value_or(closedError()));
    if (m_isRefused)
        co_return std::nullopt;
    const auto message = co_await locate(*letter);
    if (!message)
        co_return fail(message.error());
    if (!*message)
        co_return std::nullopt;
    const QString group = temporarygroup::newName(m_clock.now());
    if (!reading->mayDelete) { // a pop needs fewer rights, so the group could be made and then stay for ever
        if (const auto tried = co_await deleteGroup(group); !tried)
            co_return fail(tried.error());
        reading->mayDelete = true;
    }
    auto payload = co_await popUpTo(**message, letter, group, reading->letters.size() > 1);
    if (!co_await deleteGroup(group))
        m_undeleted.insert(group);
    co_return payload;
}

QCoro::Task<StoredPayloads::Payload> QueenPopper::popUpTo(LoggedMessage wanted, const DeadLetter *letter, QString group,
                                                          bool readsAhead)
{
    constexpr qsizetype pageBytes = qsizetype(2) * 1024 * 1024;
    constexpr qsizetype largestPage = 256;
    constexpr EpochMs disorder = 5000; // of the times within a partition
    const qsizetype fitting = std::clamp<qsizetype>(pageBytes / (letter->payload.size() + 1), 1, largestPage);
    std::optional<EpochMs> firstAt;
    for (qsizetype rows = readsAhead ? fitting : 1; QueenLink::isOpen(m_link); rows = fitting) {
        const auto from = QDateTime::fromMSecsSinceEpoch(wanted.createdAt - m_link->zoneOffset(), QTimeZone::UTC);
        const Query query{{"consumerGroup", group},
                          {"subscriptionFrom", from.toString(Qt::ISODateWithMs)},
                          {"batch", QString::number(rows)},
                          {"autoAck", u"true"_s}};
        const HttpRequest request{.url = m_link->paths().pop(letter->home(), query).value_or(QUrl()),
                                  .idempotent = false};
        if (request.url.isEmpty())
            co_return std::nullopt;
        const auto page = co_await m_link->get(std::nullopt, request, &readPopped);
        if (!page)
            co_return fail(page.error());
        if (page->empty())
            co_return std::nullopt;
        const auto found = std::ranges::find(*page, wanted.id, &LoggedMessage::id);
        for (auto other = page->begin(); readsAhead && other != page->end(); ++other) {
            if (other != found)
                keepAhead(letter->address.partitionId, *other);
        }
        if (found != page->end())
            co_return std::optional(found->payload);
        firstAt = firstAt.value_or(page->front().createdAt);
        if (page->back().createdAt > *firstAt + disorder)
            co_return std::nullopt;
    }
    co_return fail(closedError());
}

QCoro::Task<Result<void>> QueenPopper::deleteGroup(QString group)
{
    if (!QueenLink::isOpen(m_link))
        co_return fail(closedError());
    const auto hidden = m_link->auth().hidden();
    const HttpRequest request{.verb = "DELETE", .url = m_link->paths().group(group).value_or(QUrl())};
    auto response = accepted(co_await m_link->send(request), Intent::Read);
    if (response || response.error().kind == ErrorKind::NotFound)
        co_return Result<void>();
    co_return fail(hidden->redacted(response.error()));
}

QCoro::Task<> QueenPopper::deleteLeftovers()
{
    QSet<QString> leftovers = std::exchange(m_undeleted, {});
    for (const QString &group : m_link ? m_link->takeTemporaryGroups() : QStringList()) {
        if (temporarygroup::isAbandoned(group, m_clock.now()))
            leftovers.insert(group);
    }
    bool hasFailed = false;
    for (const QString &group : std::as_const(leftovers)) {
        if (!hasFailed)
            hasFailed = !co_await deleteGroup(group);
        if (hasFailed)
            m_undeleted.insert(group);
    }
}

QCoro::Task<> QueenPopper::finish()
{
    const auto self = shared_from_this();
    if (m_reads > 0) {
        const auto ended = m_finishing.emplace_back(std::make_shared<Wakeup>());
        co_await *ended;
    }
    if (!m_undeleted.isEmpty())
        co_await deleteLeftovers();
}

void QueenPopper::keepAhead(const QString &partitionId, const LoggedMessage &message)
{
    constexpr qsizetype mostBytes = qsizetype(32) * 1024 * 1024;
    constexpr qsizetype overhead = 256;
    if (!message.payload)
        return;
    if (m_aheadBytes > mostBytes) {
        m_ahead.clear();
        m_aheadBytes = 0;
    }
    m_aheadBytes += overhead + message.payload->size();
    m_ahead.insert({partitionId, message.transactionId}, message);
    m_aheadExpiry.start();
}

std::optional<QByteArray> QueenPopper::takeAhead(const DeadLetter &letter)
{
    const LoggedMessage message = m_ahead.take({letter.address.partitionId, letter.transactionId});
    return mayBeOriginalOf(message, letter) ? message.payload : std::nullopt;
}

} // namespace dlo::queen
