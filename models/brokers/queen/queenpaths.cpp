// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpaths.h"

#include <algorithm>

namespace dlo::queen {

namespace {

//! Control characters, those that end or split a path, and all that is not ASCII.
bool survivesRaw(char c)
{
    return c > ' ' && c < 0x7F && !QByteArrayView("/?#%").contains(c);
}

} // namespace

Paths::Paths(QUrl base)
    : m_base(std::move(base))
{
    QByteArray prefix = m_base.path(QUrl::FullyEncoded).toLatin1();
    while (prefix.endsWith('/'))
        prefix.chop(1);
    m_base.setPath(QString::fromLatin1(prefix), QUrl::TolerantMode);
    m_base.setQuery(QString());
    m_base.setFragment(QString());
}

QUrl Paths::route(QByteArrayView path, const Query &query) const
{
    QByteArray url = m_base.toEncoded(QUrl::RemoveQuery | QUrl::RemoveFragment);
    url += path;
    char separator = '?';
    for (const auto &[name, value] : query) {
        url += separator + name + '=' + QUrl::toPercentEncoding(value);
        separator = '&';
    }
    return QUrl::fromEncoded(url, QUrl::StrictMode);
}

QUrl Paths::letters(const LetterQuery &query, qint64 limit, qint64 offset) const
{
    // Parameters that are not wanted are left out: an empty one is a filter in 2.x (queen-http.md section 2).
    Query parameters;
    if (query.queue)
        parameters.emplace_back("queue", *query.queue);
    if (query.group)
        parameters.emplace_back("consumerGroup", *query.group);
    parameters.emplace_back("limit", QString::number(limit));
    if (offset > 0)
        parameters.emplace_back("offset", QString::number(offset));
    return route("/api/v1/dlq", parameters);
}

std::optional<QByteArray> Paths::segment(const QString &text) const
{
    // Dot segments are resolved away on the path, encoded or not. U+FFFD stands where an id had something that no text
    // can hold.
    if (text.isEmpty() || text == u"." || text == u".." || text.contains(QChar::ReplacementCharacter)
        || !text.isValidUtf16())
        return std::nullopt;
    if (decodesPaths(m_generation))
        return QUrl::toPercentEncoding(text);
    QByteArray raw = text.toUtf8();
    if (!std::ranges::all_of(raw, survivesRaw))
        return std::nullopt;
    return raw;
}

std::optional<QUrl> Paths::checked(QByteArray path, const QStringList &segments, QByteArrayView suffix,
                                   const Query &query) const
{
    for (const QString &text : segments) {
        const auto encoded = segment(text);
        if (!encoded)
            return std::nullopt;
        path.append('/').append(*encoded);
    }
    path += suffix;
    const QByteArray meant = m_base.path(QUrl::FullyEncoded).toLatin1() + path;
    QUrl url = route(path, query);
    if (!url.isValid() || url.hasFragment() || url.path(QUrl::FullyEncoded).toLatin1() != meant)
        return std::nullopt;
    return url;
}

std::optional<QUrl> Paths::message(const DeadLetter &letter, QByteArrayView suffix) const
{
    return checked("/api/v1/messages", {letter.address.partitionId, letter.transactionId}, suffix);
}

std::optional<QUrl> Paths::replay(const QString &rowId) const
{
    return checked("/api/v1/dlq", {rowId}, "/replay");
}

std::optional<QUrl> Paths::queue(const QString &name) const
{
    return checked("/api/v1/resources/queues", {name});
}

std::optional<QUrl> Paths::queueStatus(const QString &name) const
{
    return checked("/api/v1/status/queues", {name});
}

std::optional<QUrl> Paths::queueSummary(const QString &name) const
{
    auto url = queueStatus(name);
    if (url && m_generation == Generation::Raft)
        url->setQuery(QStringLiteral("includePartitions=false"));
    return url;
}

QUrl Paths::queueIds() const
{
    if (m_generation != Generation::Raft)
        return route("/api/v1/resources/queues", {{"stats", QStringLiteral("cached")}});
    return route("/api/v1/resources/queues", {{"stats", QStringLiteral("lanes")}, {"partial", QStringLiteral("true")}});
}

std::optional<QUrl> Paths::group(const QString &name) const
{
    return checked("/api/v1/consumer-groups", {name});
}

std::optional<QUrl> Paths::pop(const Destination &from, const Query &query) const
{
    return checked("/api/v1/pop/queue", {from.queue, QStringLiteral("partition"), from.partition}, {}, query);
}

std::optional<QUrl> Paths::traces(const DeadLetter &letter) const
{
    return checked("/api/v1/traces", {letter.address.partitionId, letter.transactionId});
}

} // namespace dlo::queen
