// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/seeding.h"

#include "practice/fulfilmentorders.h"
#include "practice/letterkinds.h"
#include "practice/profiles.h"
#include "practice/reprint.h"
#include "practice/routine.h"
#include "practice/rules.h"
#include "payload/document/envelope.h"

#include <algorithm>
#include <array>

namespace dlo::practice {

namespace {

constexpr qint64 secondUs = 1'000'000;
constexpr qint64 minuteUs = 60 * secondUs;
constexpr qint64 dayUs = qint64(24 * 60) * minuteUs;
constexpr std::array consumedQueues{"orders", "emails", "payments", "shipments", "customers"};
constexpr std::array waitingQueues{"newsletter", "analytics.clicks"};

enum class SeededBody : std::uint8_t
{
    Kept,
    Dropped, //!< the original message still has it
    Lost //!< retention has removed the original message too
};

//! A message with its times, to be put in by order of creation.
struct Planned
{
    LetterDraft draft = {};
    qint64 createdUs = 0;
    qint64 failedUs = 0;
    bool isDead = true;
    MessageHeaders headers = {};
    SeededBody body = SeededBody::Kept;
};

//! As a push over HTTP would store it.
State::Push prepared(State::Push push, Profile profile)
{
    push.seeded = true;
    if (!isRust(profile)) {
        const auto doc = JsonDoc::parse(push.payload, JsonDoc::Rules::Strict);
        push.stored = doc ? normalised(doc->root()) : std::nullopt;
    }
    return push;
}

//! Schema changes come as a burst, the rest over the days.
qint64 failureTime(LetterKind kind, qint64 us, QRandomGenerator &random)
{
    const bool burst = kind == LetterKind::NewVersion ? random.bounded(100) < 75 : random.bounded(100) < 12;
    if (burst)
        return us - minuteUs - random.bounded(2400) * secondUs - qint64(random.bounded(1000)) * 1000;
    return us - 45 * minuteUs - qint64(random.bounded(1'000'000)) * (6 * dayUs / 1'000'000);
}

std::vector<Planned> plan(int wanted, bool hasFewCauses, qint64 us, QRandomGenerator &random)
{
    std::vector<Planned> planned;
    int letters = 0;
    for (int number = 1; letters < wanted; ++number) {
        // One of each kind first, so that even a short list shows them all; the big one only once.
        const bool first = number <= int(LetterKind::KindCount) && wanted >= 3 * int(LetterKind::KindCount);
        LetterKind kind = first ? LetterKind(number - 1) : pickKind(random);
        if (hasFewCauses) // so that the overview has room for the routine; the one mail is for encryptOne()
            kind = number == 1 ? LetterKind::BadAddress : LetterKind::NewVersion;
        Planned one{.draft = draftLetter(kind, number, random)};
        if (letters + one.draft.groups.size() > wanted)
            one.draft.groups.resize(1);
        letters += int(one.draft.groups.size());
        one.failedUs = failureTime(kind, us, random);
        one.createdUs = one.failedUs - random.bounded(3, 240) * secondUs - qint64(random.bounded(1000)) * 1000;
        planned.push_back(std::move(one));
    }
    return planned;
}

//! Two letters in three get headers. With \a dropsBodies, one in twenty failed while the body budget was used up.
void addCurrentFeatures(std::vector<Planned> &planned, bool dropsBodies)
{
    for (int number = 0; Planned & one : planned) {
        if (number % 3 != 2) {
            const QByteArray span = QByteArray::number(number + 1, 16).rightJustified(16, '0');
            one.headers = {{"content-type", "application/json"},
                           {"traceparent", "00-5ca1ab1e5ca1ab1e" + span + '-' + span + "-01"},
                           {"type", one.draft.queue + ".updated"}};
        }
        if (dropsBodies && number % 20 == 15)
            one.body = number % 40 == 15 ? SeededBody::Dropped : SeededBody::Lost;
        ++number;
    }
}

//! Its producer has encrypted it, with a key that the broker does not have.
void encryptOne(std::vector<Planned> &planned)
{
    const auto one = std::ranges::find_if(planned.rbegin(), planned.rend(), [](const Planned &each) {
        return each.draft.queue == "emails" && each.body == SeededBody::Kept;
    });
    if (one == planned.rend())
        return;
    const QByteArray key = QByteArray("0123456789abcdef").repeated(4);
    QRandomGenerator random(1);
    one->draft.payload
        = envelope::seal(healthyPayload("emails", 1, random), Secret(key), "practice-message").value_or("{}");
    one->draft.error = "cannot decrypt: the consumer lacks the key " + key;
}

void addHealthy(std::vector<Planned> &planned, qint64 us, QRandomGenerator &random)
{
    const auto add = [&](const char *queue, int count, const char *partition) {
        for (int i = 0; i < count; ++i) {
            Planned one{.isDead = false};
            one.draft.queue = queue;
            one.draft.partition = partition;
            one.draft.transactionId = QByteArray("ok-") + QByteArray::number(i);
            one.draft.payload = healthyPayload(one.draft.queue, i, random);
            one.createdUs = us - random.bounded(1, 3 * 3600) * secondUs;
            planned.push_back(std::move(one));
        }
    };
    for (const char *queue : consumedQueues)
        add(queue, 40, queue == QByteArrayView("customers") ? "Default" : "eu-1");
    add(waitingQueues[0], 120, "weekly");
    add(waitingQueues[1], 60, "web");
}

void configure(State &state, qint64 us)
{
    for (const Consumer &consumer : allConsumers(state.hasFulfilment)) {
        Queue &queue = state.ensureQueue(consumer.queue, us - 30 * dayUs);
        queue.options.leaseTime = 60;
        queue.options.retryLimit = 3;
        queue.options.deadLetterQueue = queue.options.dlqAfterMaxRetries = true;
        queue.namespaceName = "shop";
        queue.options.encryptionEnabled = queue.name == "customers";
    }
    for (const char *name : waitingQueues)
        state.ensureQueue(name, us - 30 * dayUs).options.leaseTime = 60;
}

//! Where a planned letter's message went; nothing for a healthy one.
Partition *put(State &state, const Planned &planned, qint64 *offset)
{
    const LetterDraft &draft = planned.draft;
    // Like Queen's clients, where the producer has not chosen one.
    const QByteArray id = draft.transactionId.isEmpty() ? state.ids().timed(planned.createdUs) : draft.transactionId;
    const State::Pushed pushed = state.push(prepared({.queue = draft.queue,
                                                      .partition = draft.partition,
                                                      .transactionId = id,
                                                      .payload = draft.payload,
                                                      .headers = planned.headers},
                                                     state.profile()),
                                            planned.createdUs);
    *offset = pushed.offset;
    return pushed.duplicate || !planned.isDead ? nullptr : state.partition(pushed.partitionId);
}

void bury(State &state, const Planned &planned, Partition &partition, qint64 offset)
{
    const LetterDraft &draft = planned.draft;
    const qint64 budget = state.budget.bodyBytes;
    if (planned.body != SeededBody::Kept)
        state.budget.bodyBytes = 1;
    for (qint64 i = 0; i < draft.groups.size(); ++i) {
        const QByteArray &group = draft.groups[i];
        const QByteArray error = draft.error.isEmpty() ? problemOf(draft.queue, group, draft.payload) : draft.error;
        state.bury(partition, offset, group, error, partition.queue->options.retryLimit,
                   planned.failedUs + i * secondUs);
    }
    state.budget.bodyBytes = budget;
    if (planned.body == SeededBody::Lost)
        state.expire(partition, partition.log[std::size_t(offset)]);
}

//! Messages go in by their creation, letters by their failure: each list is then appended to and never inserted into.
void putAll(State &state, std::vector<Planned> planned)
{
    struct Buried
    {
        const Planned *planned;
        Partition *partition;
        qint64 offset;
    };
    std::ranges::stable_sort(planned, {}, &Planned::createdUs);
    std::vector<Buried> dead;
    for (const Planned &one : planned) {
        qint64 offset = 0;
        if (Partition *partition = put(state, one, &offset))
            dead.push_back({&one, partition, offset});
    }
    std::ranges::stable_sort(dead, {}, [](const Buried &one) { return one.planned->failedUs; });
    for (const Buried &one : dead)
        bury(state, *one.planned, *one.partition, one.offset);
}

//! What the consumers have read: everything that is there.
void moveCursors(State &state, qint64 us)
{
    for (const Consumer &consumer : allConsumers(state.hasFulfilment)) {
        Queue *queue = state.queue(consumer.queue);
        queue->subscriptions[consumer.group] = {us - 30 * dayUs, 0, "all"};
        for (const auto &partition : queue->partitions) {
            State::seek(*partition, consumer.group, std::nullopt);
            Cursor &cursor = partition->cursors[consumer.group];
            cursor.totalConsumed = std::ssize(partition->log);
            cursor.lastConsumedUs = us - 10 * secondUs;
        }
    }
    // A group that has fallen asleep in front of its work.
    Queue *clicks = state.queue(waitingQueues[1]);
    clicks->subscriptions["warehouse"] = {us - 30 * dayUs, 0, "all"};
    for (const auto &partition : clicks->partitions) {
        State::seek(*partition, "warehouse", 0);
        partition->cursors["warehouse"].lastConsumedUs = us - qint64(120) * minuteUs;
    }
}

} // namespace

//! An object gets one more member, of words that compress and search like text.
static QByteArray filledUp(QByteArray payload, qsizetype bytes, QRandomGenerator &random)
{
    constexpr QByteArrayView member = R"(,"log":")";
    if (!payload.startsWith('{') || !payload.endsWith('}') || payload.size() < 3
        || payload.size() + member.size() + 1 >= bytes)
        return payload;
    payload.chop(1);
    payload += member;
    while (payload.size() < bytes - 2) {
        for (int letters = 2 + random.bounded(8); letters > 0 && payload.size() < bytes - 2; --letters)
            payload += char('a' + random.bounded(26));
        if (payload.size() < bytes - 2)
            payload += ' ';
    }
    return payload + "\"}";
}

void seed(State &state, const Options &options, qint64 us)
{
    if (options.letters <= 0)
        return;
    QRandomGenerator random(quint32(options.seed ^ (options.seed >> 32)));
    state.hasFulfilment = options.fulfilmentLetters > 0;
    configure(state, us);
    const int others = options.letters - options.fulfilmentLetters - (options.hasRoutine ? routine::total : 0);
    std::vector<Planned> planned = plan(others, options.hasRoutine, us, random);
    for (Planned &each : planned)
        each.draft.payload = filledUp(std::move(each.draft.payload), options.payloadBytes, random);
    if (storesHeaders(options.profile))
        addCurrentFeatures(planned, options.profile == Profile::Raft27);
    if (options.hasEncryptedSample)
        encryptOne(planned);
    addHealthy(planned, us, random);
    if (state.hasFulfilment) {
        for (auto &[draft, placedUs] : fulfilment::orders(options.fulfilmentLetters, us, random)) {
            draft.payload = filledUp(std::move(draft.payload), options.payloadBytes, random);
            planned.push_back({.draft = draft,
                               .createdUs = placedUs,
                               .failedUs = placedUs + 4 * secondUs,
                               .isDead = !draft.groups.isEmpty()});
        }
    }
    if (options.hasRoutine) {
        for (const auto &[draft, secondsAgo] : routine::letters(random)) {
            const qint64 failedUs = us - secondsAgo * secondUs;
            planned.push_back({.draft = draft, .createdUs = failedUs - 2 * minuteUs, .failedUs = failedUs});
        }
    }
    putAll(state, std::move(planned));
    moveCursors(state, us);
}

void buryDirectly(State &state, State::Push push, const QByteArray &group, const QByteArray &error, qint64 us)
{
    // A reading queue gets its messages through its first source.
    const QByteArray queue = push.queue;
    const QByteArray name = push.partition;
    for (const Queue *target = state.queue(queue); target != nullptr && !target->sources.empty();
         target = state.queue(push.queue))
        push.queue = target->sources.front().queue;
    const State::Pushed pushed = state.push(prepared(std::move(push), state.profile()), us);
    if (state.partition(queue, name) == nullptr)
        return;
    Partition &partition = *state.partition(queue, name);
    // Moves a group past the message. Returns where that group has it, which is nowhere if its filter refused it.
    const auto read = [&partition, &pushed](const QByteArray &reading) -> Partition * {
        const auto reader = partition.queue->filteredGroups.find(reading);
        Partition *own = reader == partition.queue->filteredGroups.end()
            ? &partition
            : reader->second->byName.value(partition.name, nullptr);
        if (own == nullptr || !own->offsets.contains(pushed.transactionId))
            return nullptr;
        Cursor &cursor = own->cursors[reading];
        cursor.done.insert(own->offsets.value(pushed.transactionId));
        while (cursor.done.remove(cursor.next))
            ++cursor.next;
        return own;
    };
    // Every living consumer has read it, so that none takes it for new work.
    for (const Consumer &consumer : allConsumers(state.hasFulfilment)) {
        if (partition.queue->name == consumer.queue)
            read(consumer.group);
    }
    if (Partition *own = read(group.isEmpty() ? QByteArray(queueMode) : group)) {
        state.metrics.add(*own->queue, us, {.popMessages = 1, .ackRequests = 1, .ackFailed = 1});
        state.bury(*own, own->offsets.value(pushed.transactionId), group, error, own->queue->options.retryLimit, us);
    }
}

} // namespace dlo::practice
