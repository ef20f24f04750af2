// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/managementwire.h"

#include "brokers/jsonread.h"
#include "brokers/rabbitmq/rabbitmanagement.h"
#include "base/core/httpstatus.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq::management {

using jsonread::JsonAnswer;
using jsonread::JsonMembers;
using jsonread::JsonValue;
using jsonread::wrongMember;

namespace {

//! \a required is a text that must be there, so that some other server's JSON is not taken for an empty object.
template <typename Read>
auto readObject(const JsonValue &value, QByteArrayView required, Read read)
    -> Result<std::invoke_result_t<Read, JsonMembers &>>
{
    JsonMembers members(value);
    if (!members.text(required))
        return fail(wrongMember(QString::fromLatin1(required)));
    auto result = read(members);
    if (!members.wrong().isEmpty())
        return fail(wrongMember(members.wrong()));
    return result;
}

template <typename Read>
auto readList(const JsonValue &value, QByteArrayView required, Read read)
    -> Result<std::vector<std::invoke_result_t<Read, JsonMembers &>>>
{
    if (!value.isArray())
        return fail(wrongMember(u"items"_s));
    std::vector<std::invoke_result_t<Read, JsonMembers &>> list;
    for (const JsonValue &element : value.elements()) {
        auto item = readObject(element, required, read);
        if (!item)
            return fail(item.error());
        list.push_back(std::move(*item));
    }
    return list;
}

template <typename Read>
auto objectIn(const QByteArray &body, QByteArrayView required, Read read)
{
    return JsonAnswer::read(body).and_then(
        [&](const JsonAnswer &json) { return readObject(json.root(), required, read); });
}

template <typename Read>
auto listIn(const QByteArray &body, QByteArrayView required, Read read)
{
    return JsonAnswer::read(body).and_then(
        [&](const JsonAnswer &json) { return readList(json.root(), required, read); });
}

//! The server writes an unknown count as "" and an empty table as [], so these are read with JsonMembers::value().
std::optional<qint64> looseCount(const JsonMembers &members, QByteArrayView key)
{
    const auto count = members.value(key).toInteger();
    return count && *count >= 0 && *count < (qint64(1) << 60) ? count : std::nullopt;
}

std::optional<qint64> lowerLimit(std::optional<qint64> a, std::optional<qint64> b)
{
    return a && b ? std::min(a, b) : (a ? a : b);
}

//! A queue's arguments and its policy, which name the same settings with and without "x-".
struct QueueSettings
{
    JsonMembers arguments;
    JsonMembers policy;
    JsonMembers operatorPolicy{JsonValue()}; //!< unless \c policy includes it

    [[nodiscard]] std::optional<qint64> lower(const QByteArray &key) const
    {
        return lowerLimit(looseCount(arguments, QByteArray("x-" + key)),
                          lowerLimit(looseCount(policy, key), looseCount(operatorPolicy, key)));
    }
    [[nodiscard]] std::optional<std::chrono::milliseconds> shorter(const QByteArray &key) const
    {
        return lower(key).transform([](qint64 ms) { return std::chrono::milliseconds(ms); });
    }
    [[nodiscard]] std::optional<QString> text(const QByteArray &key, bool policyWins = false) const
    {
        const auto a = arguments.value(QByteArray("x-" + key)).toText();
        const auto b = (operatorPolicy.has(key) ? operatorPolicy : policy).value(key).toText();
        return a && !(b && policyWins) ? a : b;
    }
};

std::optional<qint64> deliveryLimitOf(const JsonMembers &queue, QueueType type)
{
    if (type == QueueType::Classic || type == QueueType::Stream)
        return QueueFacts::unlimited;
    const JsonValue limit = queue.value("delivery_limit");
    if (limit.toText() == "unlimited"_L1)
        return QueueFacts::unlimited;
    return limit.toInteger().transform([](qint64 number) { return std::max(number, QueueFacts::unlimited); });
}

//! The count of persistent messages is the only one that the server samples together with the bytes.
std::optional<qint64> readyMeasuredOf(const JsonMembers &queue)
{
    const auto ready = looseCount(queue, "message_bytes_ready");
    const auto held = looseCount(queue, "message_bytes_unacknowledged");
    const auto persistent = looseCount(queue, "messages_persistent");
    if (!ready || !held || !persistent || looseCount(queue, "message_bytes_persistent") != *ready + *held)
        return std::nullopt;
    const qint64 heldCount = *held > 0 ? looseCount(queue, "messages_unacknowledged").value_or(0) : 0;
    return std::max<qint64>(0, *persistent - heldCount);
}

void applySettings(QueueFacts &queue, const QueueSettings &settings)
{
    static const QHash<QString, Overflow> overflows{{u"reject-publish"_s, Overflow::RejectPublish},
                                                    {u"reject-publish-dlx"_s, Overflow::RejectPublishDlx}};
    const bool isQuorum = queue.type == QueueType::Quorum;
    queue.overflow = overflows.value(settings.text("overflow", isQuorum).value_or(QString()), Overflow::DropHead);
    if (isQuorum && queue.overflow == Overflow::RejectPublishDlx)
        queue.overflow = Overflow::DropHead; // not supported there, and ignored
    queue.deliveryLimitPolicy = lowerLimit(settings.policy.value("delivery-limit").toInteger(),
                                           settings.operatorPolicy.value("delivery-limit").toInteger());
    queue.consumerTimeout = settings.shorter("consumer-timeout");
    queue.maxLength = settings.lower("max-length");
    queue.maxLengthBytes = settings.lower("max-length-bytes");
    queue.messageTtl = settings.shorter("message-ttl");
    queue.deadLetterExchange = settings.text("dead-letter-exchange");
    queue.deadLetterRoutingKey = settings.text("dead-letter-routing-key");
}

std::optional<MessageCounters> countersOf(const JsonMembers &statistics)
{
    if (!looseCount(statistics, "publish") && !looseCount(statistics, "ack"))
        return std::nullopt;
    const auto count = [&statistics](QByteArrayView name) { return looseCount(statistics, name).value_or(0); };
    return MessageCounters{.published = count("publish"),
                           .delivered = count("deliver_get"),
                           .redelivered = count("redeliver"),
                           .acknowledged = count("ack"),
                           .autoAcknowledged = count("deliver_no_ack") + count("get_no_ack")};
}

//! Quorum queues from 4.3 count their messages by priority.
bool hasOtherPriorities(const JsonMembers &queue)
{
    constexpr QLatin1StringView defaultPriority("4");
    return std::ranges::any_of(JsonMembers(queue.value("messages_by_priority")).inOrder(), [&](const auto &each) {
        return each.first != defaultPriority && each.second.toInteger() > 0;
    });
}

bool hasRecentGets(const JsonMembers &statistics)
{
    return std::ranges::any_of(
        std::array{"get_details", "get_no_ack_details", "get_empty_details"},
        [&](const char *name) { return JsonMembers(statistics.value(name)).value("rate").raw().toDouble() > 0; });
}

QueueFacts readQueue(JsonMembers &queue)
{
    static const QHash<QString, QueueType> types{
        {u"classic"_s, QueueType::Classic}, {u"quorum"_s, QueueType::Quorum}, {u"stream"_s, QueueType::Stream}};
    const JsonValue policy = queue.value("effective_policy_definition");
    const QueueSettings settings{JsonMembers(queue.value("arguments")), JsonMembers(policy)};
    const QString typeName = queue.text("type").value_or(QString());
    const QueueType type = types.value(typeName, QueueType::Unknown);
    const JsonMembers statistics(queue.value("message_stats"));
    QueueFacts facts{.name = queue.text("name").value_or(QString()),
                     .type = type,
                     .typeName = typeName,
                     .exclusive = queue.flag("exclusive").value_or(false),
                     .autoDelete = queue.value("auto_delete").toBool().value_or(false),
                     .ready = looseCount(queue, "messages_ready"),
                     .unacknowledged = looseCount(queue, "messages_unacknowledged"),
                     .delayed = looseCount(queue, "messages_delayed").value_or(0),
                     .counters = countersOf(statistics),
                     .isPolled = hasRecentGets(statistics),
                     .hasPriorities = looseCount(settings.arguments, "x-max-priority") > 0
                         || looseCount(queue, "messages_ready_high") > 0 || hasOtherPriorities(queue),
                     .readyBytes = looseCount(queue, "message_bytes_ready"),
                     .unacknowledgedBytes = looseCount(queue, "message_bytes_unacknowledged"),
                     .readyMeasured = readyMeasuredOf(queue),
                     .returned = looseCount(queue, "messages_ready_returned"),
                     .consumers = looseCount(queue, "consumers"),
                     .deliveryLimit = deliveryLimitOf(queue, type),
                     .deliveryLimitArgument = settings.arguments.value("x-delivery-limit").toInteger(),

                     .singleActiveConsumer
                     = settings.arguments.value("x-single-active-consumer").toBool().value_or(false),
                     .policyKnown = policy.isObject() || policy.isArray()};
    applySettings(facts, settings);
    if (const JsonValue arguments = queue.value("arguments"); !facts.policyKnown)
        facts.arguments = arguments.isObject() ? arguments.raw().toByteArray() : "{}"_ba;
    return facts;
}

Policy policyOf(const QueueFacts &queue, const std::vector<Policy> &policies)
{
    const QStringList kinds{u"all"_s, u"queues"_s,
                            queue.type == QueueType::Stream ? u"streams"_s : QString(queue.typeName + u"_queues"_s)};
    const auto found = std::ranges::find_if(policies, [&](const Policy &policy) {
        return kinds.contains(policy.appliesTo) && queue.name.contains(policy.pattern);
    });
    return found == policies.end() ? Policy{.definition = "{}"} : *found;
}

BindingArgument bindingArgumentOf(const JsonValue &value)
{
    using Kind = BindingArgument::Kind;
    if (value.isNull() || value.toText() == "undefined"_L1)
        return {.kind = Kind::Void};
    if (const auto text = value.toBytes())
        return {Kind::Text, *text};
    const Kind scalar = value.toBool().has_value() ? Kind::Boolean : Kind::Number;
    return {value.isObject() || value.isArray() ? Kind::Nested : scalar, value.raw().toByteArray()};
}

QString textOf(JsonMembers &members, QByteArrayView key)
{
    return members.text(key).value_or(QString());
}

Result<QStringList> columnIn(const QByteArray &body, QByteArrayView key)
{
    return listIn(body, "name", [key](JsonMembers &m) { return textOf(m, key); }).transform([](const auto &values) {
        return QStringList(values.cbegin(), values.cend());
    });
}

} // namespace

Result<Overview> parseOverview(const QByteArray &body)
{
    if (objectIn(body, "lavinmq_version", [](JsonMembers &) { return true; }))
        return fail({.kind = ErrorKind::Malformed, .code = managementcode::lavinMq});
    return objectIn(body, "rabbitmq_version", [](JsonMembers &m) {
        Overview overview{textOf(m, "rabbitmq_version"), textOf(m, "cluster_name")};
        for (const JsonValue &listener : m.value("listeners").elements())
            overview.nodes += jsonread::textIn(JsonMembers(listener), "node");
        overview.countsMessages
            = !m.value("disable_stats").toBool().value_or(false) && m.value("rates_mode").toText() != "none"_L1;
        return overview;
    });
}

Result<QStringList> parseVhostNodes(const QByteArray &body)
{
    QStringList nodes;
    const auto collect = [&nodes](JsonMembers &m) {
        for (const auto &[node, state] : JsonMembers(m.value("cluster_state")).inOrder())
            nodes += node;
        return true;
    };
    return listIn(body, "name", collect).transform([&nodes](const auto &) { return nodes; });
}

Result<QString> parseClusterId(const QByteArray &body)
{
    return objectIn(body, "value", [](JsonMembers &m) { return textOf(m, "value").remove("rabbitmq-cluster-id-"_L1); });
}

Result<std::optional<qint64>> parseUptime(const QByteArray &body)
{
    return listIn(body, "name", [](JsonMembers &m) { return looseCount(m, "uptime"); }).transform([](auto uptimes) {
        std::erase(uptimes, std::nullopt);
        return uptimes.empty() ? std::nullopt : std::ranges::min(uptimes);
    });
}

Result<std::optional<qint64>> parseUptimeOfAll(const QByteArray &body)
{
    return listIn(body, "name", [](JsonMembers &m) { return looseCount(m, "uptime"); }).transform([](const auto &all) {
        return all.empty() ? std::nullopt : std::ranges::min(all);
    });
}

Result<UserFacts> parseUser(const QByteArray &body)
{
    return objectIn(body, "name", [](JsonMembers &m) {
        const JsonValue tags = m.value("tags"); // one comma-separated text before 3.9
        UserFacts user{textOf(m, "name"), tags.toText().value_or(QString()).split(u',', Qt::SkipEmptyParts)};
        for (const JsonValue &tag : tags.elements())
            user.tags += tag.toText().value_or(QString());
        return user;
    });
}

Result<VhostPermissions> parsePermissions(const QByteArray &body)
{
    return objectIn(body, "write", [](JsonMembers &m) { return VhostPermissions{textOf(m, "write")}; });
}

Result<QStringList> parseNames(const QByteArray &body)
{
    return columnIn(body, "name");
}

Result<QStringList> parseProtocols(const QByteArray &body)
{
    return columnIn(body, "protocol");
}

Result<QStringList> parseReaders(const QByteArray &body)
{
    return objectIn(body, "name", [](JsonMembers &queue) {
        QStringList readers;
        for (const JsonValue &each : queue.value("consumer_details").elements()) {
            JsonMembers consumer(each);
            JsonMembers channel(consumer.value("channel_details"));
            if (textOf(consumer, "consumer_tag").toUtf8() != readerConsumerTag)
                return QStringList();
            readers += u"%1 (%2)"_s.arg(textOf(channel, "user"), textOf(channel, "peer_host"));
        }
        return readers;
    });
}

Result<std::optional<QString>> parseAlarm(const QByteArray &body)
{
    return objectIn(body, "status", [](JsonMembers &m) -> std::optional<QString> {
        if (textOf(m, "status") == "ok"_L1)
            return std::nullopt;
        QStringList alarms;
        for (const JsonValue &each : m.value("alarms").elements()) {
            JsonMembers alarm(each);
            alarms += u"%1 (%2)"_s.arg(textOf(alarm, "resource"), textOf(alarm, "node"));
        }
        return (alarms.isEmpty() ? textOf(m, "reason") : alarms.join(u", "_s)).left(Error::maxServerText);
    });
}

Result<QueueFacts> parseQueue(const QByteArray &body)
{
    return objectIn(body, "name", readQueue);
}

Result<std::vector<Policy>> parsePolicies(const QByteArray &body)
{
    auto policies = listIn(body, "pattern", [](JsonMembers &m) {
        return Policy{QRegularExpression(textOf(m, "pattern")), textOf(m, "apply-to"),
                      m.integer("priority").value_or(0), m.value("definition").raw().toByteArray()};
    });
    if (!policies)
        return policies;
    if (!std::ranges::all_of(*policies, &QRegularExpression::isValid, &Policy::pattern))
        return fail(wrongMember(u"pattern"_s));
    std::ranges::stable_sort(*policies, std::greater(), &Policy::priority);
    return policies;
}

void applyPolicies(QueueFacts &queue, const std::vector<Policy> &ofUsers,
                   const Result<std::vector<Policy>> &ofOperators)
{
    if (queue.policyKnown)
        return;
    const QByteArray arguments = std::exchange(queue.arguments, {});
    const Policy policy = policyOf(queue, ofUsers);
    const Policy limits = policyOf(queue, ofOperators.value_or(std::vector<Policy>()));
    applySettings(queue,
                  {JsonMembers(JsonValue(arguments)), JsonMembers(JsonValue(policy.definition)),
                   JsonMembers(JsonValue(limits.definition))});
    queue.policyKnown = ofOperators.has_value();
}

Result<QueuePage> parseQueuePage(const QByteArray &body)
{
    const auto json = JsonAnswer::read(body);
    if (!json)
        return fail(json.error());
    const JsonMembers page(json->root());
    const auto pageCount = looseCount(page, "page_count");
    if (!pageCount)
        return fail(wrongMember(u"page_count"_s));
    return readList(page.value("items"), "name", readQueue).transform([&](std::vector<QueueFacts> &&queues) {
        return QueuePage{std::move(queues), *pageCount};
    });
}

Result<std::vector<ExchangeFacts>> parseExchanges(const QByteArray &body)
{
    return listIn(body, "type", [](JsonMembers &m) {
        ExchangeFacts exchange{.name = textOf(m, "name"),
                               .type = textOf(m, "type"),
                               .internal = m.flag("internal").value_or(false),
                               .alternate = JsonMembers(m.value("arguments")).text("alternate-exchange"),
                               .policy = m.value("policy").toText().value_or(QString())};
        exchange.alternateKnown = exchange.alternate || exchange.policy.isEmpty();
        return exchange;
    });
}

Result<QHash<QString, std::optional<QString>>> parseAlternates(const QByteArray &body)
{
    const auto read = [](JsonMembers &m) {
        return std::pair(textOf(m, "name"), JsonMembers(m.value("definition")).text("alternate-exchange"));
    };
    return listIn(body, "name", read).transform([](const auto &policies) {
        return QHash<QString, std::optional<QString>>(policies.cbegin(), policies.cend());
    });
}

Result<std::vector<Binding>> parseBindings(const QByteArray &body)
{
    auto bindings = listIn(body, "destination", [](JsonMembers &m) {
        Binding binding{.source = textOf(m, "source"),
                        .destination = textOf(m, "destination"),
                        .toExchange = textOf(m, "destination_type") == "exchange"_L1,
                        .routingKey = textOf(m, "routing_key")};
        for (const auto &[name, value] : JsonMembers(m.value("arguments")).inOrder())
            binding.arguments.insert(name, bindingArgumentOf(value));
        return binding;
    });
    if (bindings)
        std::erase_if(*bindings, [](const Binding &binding) { return binding.source.isEmpty(); });
    return bindings;
}

Result<PastDepths> parseSamples(const QByteArray &body, EpochMs step, EpochMs clockLead)
{
    const auto json = JsonAnswer::read(body);
    if (!json)
        return fail(json.error());
    PastDepths all;
    for (const JsonValue &item : JsonMembers(json->root()).value("items").elements()) {
        JsonMembers queue(item);
        const JsonMembers details(queue.value("messages_details"));
        std::vector<PastDepth> samples;
        for (const JsonValue &element : details.value("samples").elements()) {
            const JsonMembers sample(element);
            const auto at = looseCount(sample, "timestamp");
            const auto depth = looseCount(sample, "sample");
            if (at && depth)
                samples.push_back({*at - clockLead, *depth, step});
        }
        std::ranges::sort(samples, {}, &PastDepth::at);
        samples.erase(samples.begin(), std::ranges::find_if(samples, &PastDepth::depth));
        if (!samples.empty())
            all[textOf(queue, "name")] = std::move(samples);
    }
    return all;
}

Result<qint64> parseSampleRetention(const QByteArray &body)
{
    return JsonAnswer::read(body).transform([](const JsonAnswer &json) {
        const JsonMembers policies(JsonMembers(json.root()).value("sample_retention_policies"));
        qint64 seconds = 0;
        for (const JsonValue &age : policies.value("basic").elements())
            seconds = std::max(seconds, age.toInteger().value_or(0));
        return seconds;
    });
}

QByteArray onlyOfVhost(const QByteArray &body, const QString &vhost)
{
    const auto json = JsonAnswer::read(body);
    if (!json)
        return body;
    const bool isPage = json->root().isObject();
    const JsonMembers page(isPage ? json->root() : JsonValue());
    std::vector<JsonValue> entries = (isPage ? page.value("items") : json->root()).elements();
    const auto isForeign
        = [&vhost](const JsonValue &entry) { return JsonMembers(entry).text("vhost").value_or(vhost) != vhost; };
    if (std::erase_if(entries, isForeign) == 0)
        return body;
    QByteArrayList texts;
    for (const JsonValue &entry : entries)
        texts << entry.raw().toByteArray();
    QByteArray list = '[' + texts.join(',') + ']';
    if (!isPage)
        return list;
    return "{\"page_count\":" + page.value("page_count").raw().toByteArray() + ",\"items\":" + list + '}';
}

Error refusalOf(const HttpResponse &response, bool idempotent, QLatin1StringView missing)
{
    Error error = errorOf(response, idempotent);
    const auto reason = objectIn(response.body, "error", [](JsonMembers &m) { return textOf(m, "reason"); });
    if (reason)
        error.serverText = reason->left(Error::maxServerText);
    const auto as = [&error](ErrorKind kind, QLatin1StringView code) {
        error.kind = kind;
        error.code = code;
        return error;
    };
    const auto says = [&](QLatin1StringView text) { return reason && reason->contains(text, Qt::CaseInsensitive); };
    if (response.status == 404 && (!reason || missing == managementcode::notManagementApi))
        return as(ErrorKind::RouteMissing, managementcode::notManagementApi);
    if (response.status == 404)
        return as(ErrorKind::NotFound, says("vhost_not_found"_L1) ? managementcode::noSuchVhost : missing);
    // The server answers 401 also to a user whom it knows, and passes AMQP errors on as 400.
    if (says("Not management user"_L1))
        return as(ErrorKind::Forbidden, managementcode::notManagementUser);
    if (says("access virtual host"_L1) || says("access refused"_L1) || says("ACCESS_REFUSED"_L1)
        || says("Not administrator"_L1) || says("Not monitor"_L1) || says("not authorised to access"_L1))
        return as(ErrorKind::Forbidden, managementcode::accessRefused);
    return error;
}

} // namespace dlo::rabbitmq::management
