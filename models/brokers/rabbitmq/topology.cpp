// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/topology.h"

#include "brokers/rabbitmq/amqpmessage.h"
#include "brokers/rabbitmq/rabbitheaders.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

struct Topology::Probe
{
    QStringList keys = {};
    bool keysArePatterns = false;
    const std::vector<Header> *headers = nullptr; //!< null: they may be anything

    [[nodiscard]] bool hasWildcards() const
    {
        return keysArePatterns
            && std::ranges::any_of(keys, [](const QString &key) { return key.contains(u'*') || key.contains(u'#'); });
    }
};

namespace {

struct TopicWords
{
    TopicWords(const QString &key, bool pattern)
        : words(key.isEmpty() ? QList<QStringView>() : QStringView(key).split(u'.'))
        , isPattern(pattern)
    { }
    [[nodiscard]] bool is(qsizetype at, QChar wildcard) const
    {
        return isPattern && at < words.size() && words[at] == wildcard;
    }

    QList<QStringView> words;
    bool isPattern;
};

//! Whether some routing key matches both. A table instead of backtracking, which "#.#.#..." would make exponential.
bool topicsOverlap(const TopicWords &a, const TopicWords &b)
{
    const qsizetype rows = a.words.size();
    const qsizetype columns = b.words.size();
    std::vector<bool> reached(size_t((rows + 2) * (columns + 2)));
    const auto cell = [&](qsizetype i, qsizetype j) { return reached[size_t(i * (columns + 2) + j)]; };
    cell(0, 0) = true;
    for (qsizetype i = 0; i <= rows; ++i) {
        for (qsizetype j = 0; j <= columns; ++j) {
            if (!cell(i, j))
                continue;
            if (a.is(i, u'#') || b.is(j, u'#')) {
                cell(i + 1, j) = true;
                cell(i, j + 1) = true;
            } else if (i < rows && j < columns && (a.is(i, u'*') || b.is(j, u'*') || a.words[i] == b.words[j])) {
                cell(i + 1, j + 1) = true;
            }
        }
    }
    return cell(rows, columns);
}

bool headerEquals(const Header &header, const BindingArgument &wanted)
{
    const QByteArray value = header.value.value_or(QByteArray());
    const bool isText = header.type == headertype::string || header.type == "bytes"_L1;
    switch (wanted.kind) {
    case BindingArgument::Kind::Void:
        return true;
    case BindingArgument::Kind::Text:
        return isText && value == wanted.value;
    case BindingArgument::Kind::Boolean:
        return header.type == "bool"_L1 && value == wanted.value;
    case BindingArgument::Kind::Number:
    case BindingArgument::Kind::Nested:
        break;
    }
    return !isText && value == wanted.value;
}

bool headersMatch(const Binding &binding, const std::vector<Header> &headers)
{
    const QByteArray mode = binding.arguments.value(u"x-match"_s).value;
    const bool any = mode.startsWith("any");
    for (auto wanted = binding.arguments.cbegin(); wanted != binding.arguments.cend(); ++wanted) {
        if (wanted.key() == "x-match"_L1 || (wanted.key().startsWith("x-"_L1) && !mode.endsWith("-with-x")))
            continue;
        const bool found = std::ranges::any_of(headers, [&](const Header &header) {
            return isTableEntry(header) && header.name == wanted.key() && headerEquals(header, *wanted);
        });
        if (found == any)
            return any;
    }
    return !any;
}

enum class ExchangeKind : std::uint8_t
{
    Direct,
    Fanout,
    Topic,
    Headers,
    Plugin,
};

ExchangeKind exchangeKindOf(const ExchangeFacts &exchange)
{
    static const QHash<QString, ExchangeKind> kinds{{u"direct"_s, ExchangeKind::Direct},
                                                    {u"fanout"_s, ExchangeKind::Fanout},
                                                    {u"topic"_s, ExchangeKind::Topic},
                                                    {u"headers"_s, ExchangeKind::Headers}};
    return kinds.value(exchange.type, ExchangeKind::Plugin);
}

} // namespace

Topology::Topology(const QStringList &queues, const std::vector<ExchangeFacts> &exchanges,
                   const std::vector<Binding> &bindings)
    : m_queues(queues.cbegin(), queues.cend())
{
    for (const ExchangeFacts &each : exchanges) {
        m_exchanges.insert(each.name, each);
        if (each.alternate)
            m_alternates.insert(*each.alternate);
    }
    m_exchanges.insert({}, {.type = u"direct"_s});
    for (const Binding &binding : bindings) {
        m_bySource[binding.source] += binding;
        m_byKey[{binding.source, binding.routingKey}] += binding;
        if (!binding.toExchange)
            m_byQueue[binding.destination] += binding;
    }
}

const ExchangeFacts *Topology::exchange(const QString &name) const
{
    const auto found = m_exchanges.constFind(name);
    return found == m_exchanges.cend() ? nullptr : &*found;
}

Route Topology::route(const QString &exchange, const QString &key) const
{
    return routeAll(exchange, {key}, {});
}

Route Topology::routeAll(const QString &exchange, const QStringList &keys, const std::vector<Header> &headers) const
{
    return follow(exchange, {.keys = keys, .headers = &headers});
}

Route Topology::possibleRoute(const QString &exchange, const QString &keys) const
{
    return follow(exchange, {.keys = {keys}, .keysArePatterns = true});
}

QString Topology::soleQueue(const QString &exchange, const QString &key) const
{
    const Route reached = follow(exchange, {.keys = {key}});
    return reached.queues.size() == 1 && !reached.unknown ? reached.queues.first() : QString();
}

//! The bindings of \a from that the message may follow.
QList<Binding> Topology::candidates(const ExchangeFacts &from, const Probe &probe) const
{
    const ExchangeKind kind = exchangeKindOf(from);
    QList<Binding> found;
    if (kind == ExchangeKind::Direct && !probe.hasWildcards()) {
        for (const QString &key : probe.keys) {
            if (!from.name.isEmpty())
                found += m_byKey.value({from.name, key});
            else if (hasQueue(key))
                found += Binding{.destination = key};
        }
        return found;
    }
    const auto matches = [&](const Binding &binding) {
        if (kind == ExchangeKind::Headers)
            return !probe.headers || headersMatch(binding, *probe.headers);
        if (kind == ExchangeKind::Fanout || kind == ExchangeKind::Plugin)
            return true;
        const TopicWords bound(binding.routingKey, kind == ExchangeKind::Topic);
        return std::ranges::any_of(probe.keys, [&](const QString &key) {
            return topicsOverlap(bound, TopicWords(key, probe.keysArePatterns));
        });
    };
    const QList<Binding> all = m_bySource.value(from.name);
    std::ranges::copy_if(all, std::back_inserter(found), matches);
    return found;
}

Route Topology::follow(const QString &start, const Probe &probe) const
{
    Route reached;
    QStringList pending{start};
    QSet<QString> seen;
    while (!pending.isEmpty()) {
        const ExchangeFacts *from = exchange(pending.takeLast());
        if (!from || seen.contains(from->name))
            continue;
        seen.insert(from->name);
        if (exchangeKindOf(*from) == ExchangeKind::Plugin) {
            reached.unknown = true;
            if (!probe.keysArePatterns)
                continue;
        }
        const QList<Binding> matched = candidates(*from, probe);
        for (const Binding &binding : matched)
            (binding.toExchange ? pending : reached.queues) += binding.destination;
        if (!matched.isEmpty())
            continue;
        if (from->alternate)
            pending += *from->alternate;
        reached.unknown |= !from->alternateKnown || (from->name.isEmpty() && probe.hasWildcards());
    }
    reached.queues.sort();
    reached.queues.removeDuplicates();
    return reached;
}

} // namespace dlo::rabbitmq
