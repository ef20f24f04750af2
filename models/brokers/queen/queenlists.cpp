// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenlists.h"

#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenrouting.h"
#include "brokers/queen/queentemporarygroup.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <tuple>

#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

//! The queues in route.\a key, with their filters. An entry that names none gives an empty name.
QMap<QString, QString> routeEntries(JsonMembers &queue, QByteArrayView key)
{
    const auto route = queue.object("route");
    const auto *list = route.find(key);
    QMap<QString, QString> entries;
    if (!list || list->isNull())
        return entries;
    for (const JsonValue &entry : list->isArray() ? list->elements() : std::vector{*list}) {
        JsonMembers members(entry);
        const auto name = entry.isString() ? entry.toText() : members.text("queue");
        entries.insert(name.value_or(QString()), members.text("where").value_or(QString()));
    }
    return entries;
}

//! A queue that reads or links to the messages of another reports no encryption, but lists them decrypted.
void inheritEncryption(std::vector<Queue> &queues, const std::vector<JsonValue> &rows)
{
    std::vector<std::pair<QString, QString>> links; // from a source to a queue with its messages
    QHash<QString, std::optional<bool>> encrypted;
    for (const Queue &queue : queues) {
        encrypted.insert(queue.name, queue.encrypted);
        for (const QString &source : queue.readsFrom.keys())
            links.emplace_back(source, queue.name);
    }
    for (const JsonValue &row : rows) {
        JsonMembers members(row);
        for (const QString &holder : routeEntries(members, "holders").keys())
            links.emplace_back(members.text("name").value_or(QString()), holder);
    }
    // A setting only moves from "off" to unknown to "on", so this ends.
    for (bool changed = true; std::exchange(changed, false);) {
        for (const auto &[source, queue] : links) {
            const auto inherited = encrypted.value(source);
            auto &own = encrypted[queue];
            if (own != true && inherited != false)
                changed = std::exchange(own, inherited) != inherited || changed;
        }
    }
    for (Queue &queue : queues)
        queue.encrypted = encrypted.value(queue.name);
}

//! Either of two options keeps them, but 1.x reports only one (queen-http.md 7.1).
bool discardsFailures(JsonMembers options)
{
    return options.flag("deadLetterQueue") == false && options.flag("dlqAfterMaxRetries") != true;
}

void addSettings(QueueRows &rows, const JsonValue &row)
{
    JsonMembers members(row);
    const QString name = textIn(members, "name");
    if (const auto options = members.object("options"); options.has("deadLetterQueue"))
        rows.dropsFailures.insert(name, discardsFailures(options));
    if (const auto unread = members.object("messages").count("unread"))
        rows.unread.insert(name, *unread);
    if (members.flag("kafkaTopic") == true)
        rows.kafkaTopics += name;
    if (members.object("route").text("partitionBy").value_or(u"same"_s) != u"same")
        rows.repartitioning += name;
    for (const JsonValue &reader : members.object("route").value("readers").elements()) {
        if (const QString group = textIn(JsonMembers(reader), "group"); !group.isEmpty())
            rows.filteredGroups[name] += group;
    }
}

std::optional<Queue> readQueue(const JsonValue &value, Generation generation)
{
    JsonMembers members(value);
    const auto name = members.text("name");
    if (!name)
        return std::nullopt;
    auto messages = members.object("messages");
    Queue queue;
    queue.name = *name;
    queue.nameSpace = members.text("namespace").value_or(QString());
    queue.task = members.text("task").value_or(QString());
    queue.partitions = members.count("partitions");
    queue.pending = messages.count("pending");
    if (generation != Generation::Cpp015)
        queue.deadLetters = messages.count("deadLetter");
    queue.encrypted = members.object("options").flag("encryptionEnabled");
    queue.readsFrom = routeEntries(members, "from");
    return queue;
}

GroupState stateOf(const QString &text)
{
    if (text == u"Stable")
        return GroupState::Stable;
    if (text == u"Lagging")
        return GroupState::Lagging;
    return text == u"Dead" || text == u"Empty" ? GroupState::Dead : GroupState::Unknown;
}

//! A number that may be written with a fraction (PostgreSQL's numeric); anything else, and a negative one, is unknown.
std::optional<double> numberOf(const JsonMembers &members, QByteArrayView key)
{
    bool ok = false;
    const double number = members.value(key).raw().toDouble(&ok);
    return ok && std::isfinite(number) && number >= 0 && number < 1e15 ? std::optional(number) : std::nullopt;
}

std::optional<ConsumerGroup> readGroup(const JsonValue &value)
{
    JsonMembers members(value);
    const auto name = members.text("name");
    if (!name || temporarygroup::isTemporary(*name))
        return std::nullopt;
    ConsumerGroup group;
    auto queue = members.text("queueName");
    if (!queue) {
        const auto names = members.value("topics").elements();
        queue = names.empty() ? std::nullopt : names.front().toText();
    }
    group.name = *name;
    group.queue = queue.value_or(QString());
    group.members = members.count("members");
    if (const auto lag = numberOf(members, "totalLag"))
        group.lag = qint64(*lag);
    // Seconds on the wire.
    if (const auto seconds = numberOf(members, "maxTimeLag"))
        group.lagMs = qint64(*seconds * 1000);
    const QString state = members.text("state").value_or(QString());
    group.state = stateOf(state);
    if (state == u"Empty") // a Kafka group without members
        group.stateName = state;
    group.filter = members.text("where").value_or(QString());
    group.conflates = members.flag("conflation").value_or(false);
    return group;
}

//! Elements that cannot be read are left out.
template <typename T, typename Read>
std::vector<T> readEach(const std::vector<JsonValue> &elements, Read read)
{
    std::vector<T> out;
    out.reserve(elements.size());
    for (const auto &element : elements) {
        if (auto one = read(element))
            out.push_back(std::move(*one));
    }
    return out;
}

//! Reads name="value" pairs of a Prometheus line; \a at stands after '{' and ends after '}'. False when it is not one.
bool readLabels(QByteArrayView line, qsizetype &at, QHash<QByteArray, QByteArray> &labels)
{
    while (at < line.size() && line[at] != '}') {
        const auto equals = line.indexOf("=\"", at);
        if (equals < 0)
            return false;
        const auto name = line.sliced(at, equals - at).trimmed().toByteArray();
        QByteArray value;
        at = equals + 2;
        for (; at < line.size() && line[at] != '"'; ++at) {
            if (line[at] == '\\' && at + 1 < line.size())
                value += line[++at] == 'n' ? '\n' : line[at];
            else
                value += line[at];
        }
        if (at >= line.size())
            return false;
        labels.insert(name, value);
        ++at;
        while (at < line.size() && (line[at] == ',' || line[at] == ' '))
            ++at;
    }
    if (at >= line.size())
        return false;
    ++at;
    return true;
}

} // namespace

QStringList QueueRows::withHidden(const QString &queue, const std::optional<QString> &group) const
{
    QStringList names{queue};
    for (const QString &filtered : filteredGroups.value(queue)) {
        if (!group || filtered == *group)
            names += hiddenQueue(queue, filtered);
    }
    return names;
}

Result<QueueRows> readQueues(const QByteArray &body, Generation generation)
{
    const auto list = JsonList::read(body, "queues");
    if (!list)
        return fail(list.error());
    auto read = [generation](const JsonValue &value) { return readQueue(value, generation); };
    QueueRows rows{.queues = readEach<Queue>(list->rows, read), .rows = qint64(list->rows.size())};
    inheritEncryption(rows.queues, list->rows);
    for (const JsonValue &row : list->rows)
        addSettings(rows, row);
    return rows;
}

Result<BrokerIdentity> readIdentity(const QByteArray &body)
{
    constexpr qsizetype randomDigits = 12; // the end of a UUID
    const auto list = jsonread::JsonList::read(body, "queues");
    if (!list)
        return fail(list.error());
    if (list->rows.empty())
        return BrokerIdentity{.members = {QString()}};
    std::vector<std::tuple<EpochMs, QString, qint64>> queues;
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        if (const QString id = jsonread::textIn(members, "id"); !id.isEmpty())
            queues.emplace_back(members.time("createdAt").value_or(0), id.right(randomDigits),
                                members.count("subCluster").value_or(0));
    }
    std::ranges::sort(queues);
    // Only the first few are stored, and one of those should be left when a sub-cluster is down.
    BrokerIdentity identity;
    QSet<qint64> subClusters;
    for (const auto &[createdAt, id, subCluster] : queues) {
        identity.members.insert(subClusters.contains(subCluster) ? identity.members.size() : subClusters.size(), id);
        subClusters.insert(subCluster);
    }
    return identity;
}

Result<std::vector<ConsumerGroup>> readGroups(const QByteArray &body, Generation generation)
{
    if (body.isEmpty() && generation == Generation::Cpp015)
        return std::vector<ConsumerGroup>{};
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    if (!answer->root().isArray())
        return fail(wrongMember(u"[]"_s));
    return readEach<ConsumerGroup>(answer->root().elements(), readGroup);
}

std::optional<std::chrono::seconds> readDedupWindow(const QByteArray &body, const QString &queue)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return std::nullopt;
    JsonMembers members(answer->root());
    const auto seconds = optionsIn(members).count("dedupWindowSeconds");
    if (!seconds || (members.text("name") != queue && members.object("queue").text("name") != queue))
        return std::nullopt;
    // Longer than anybody waits, and far from where a duration overflows.
    return std::chrono::seconds(std::min<qint64>(*seconds, std::numeric_limits<qint32>::max()));
}

std::optional<bool> readEncryption(const QByteArray &body, const QString &queue)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return std::nullopt;
    JsonMembers members(answer->root());
    if (members.text("name") != queue || !routeEntries(members, "from").isEmpty())
        return std::nullopt;
    return members.object("options").flag("encryptionEnabled");
}

Result<bool> readDropsFailures(const QByteArray &body, Generation /*generation*/)
{
    return JsonAnswer::read(body).transform(
        [](const JsonAnswer &answer) { return discardsFailures(optionsIn(JsonMembers(answer.root()))); });
}

Result<qint64> readLiveDepth(const QByteArray &body, Generation /*generation*/)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    auto messages = JsonMembers(answer->root()).object("totals").object("messages");
    if (const auto depth = messages.count("deadLetter"))
        return *depth;
    return fail(wrongMember(u"deadLetter"_s));
}

DepthExposition readExposition(QByteArrayView text)
{
    DepthExposition out;
    std::optional<qint64> whole;
    for (qsizetype from = 0; from < text.size();) {
        auto end = text.indexOf('\n', from);
        if (end < 0)
            end = text.size();
        const auto line = text.sliced(from, end - from);
        from = end + 1;
        const auto brace = line.indexOf('{');
        const auto name = brace < 0 ? QByteArrayView() : line.first(brace);
        const bool byQueue = name == "queen_dlq_depth_by_queue";
        if (!byQueue && name != "queen_dlq_depth")
            continue;
        qsizetype at = brace + 1;
        QHash<QByteArray, QByteArray> labels;
        if (!readLabels(line, at, labels))
            continue;
        bool ok = false;
        const double depth = line.sliced(at).trimmed().toDouble(&ok);
        if (!ok || !(depth >= 0) || depth > 1e15)
            continue;
        if (byQueue && labels.contains("queue"))
            out.queues.insert(QString::fromUtf8(labels.value("queue")), qint64(depth));
        else if (!byQueue && labels.value("scope") == "cluster")
            whole = qint64(depth);
    }
    const auto sum = std::accumulate(out.queues.cbegin(), out.queues.cend(), qint64(0));
    out.complete = whole == sum;
    return out;
}

} // namespace dlo::queen
