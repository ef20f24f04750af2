// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plantotals.h"

#include "brokers/queueroles.h"
#include "messages/diagnosis/cause.h"
#include "messages/list/serialindex.h"
#include "brokers/messageidentity.h"
#include "redrive/preconditions.h"

#include <QSet>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <utility>
#include <unordered_map>
#include <ranges>

namespace dlo {

namespace {

//! Tells the first letter of each message.
class Messages
{
public:
    Messages(PlannedLetters letters, const RepublishRules &rules, const RedrivePlan::LetterFor &whole)
        : m_letters(std::move(letters))
        , m_rules(rules)
        , m_whole(whole)
    { }

    [[nodiscard]] size_t firstRowOf(const PlannedLetters::Columns &columns, size_t row)
    {
        if (columns.group.isEmpty() && columns.isLogRecord)
            return firstRecordOf(columns, row);
        const quint32 hash = m_letters.messageHash(row);
        size_t found = row;
        if (m_seen.find(hash, [&](quint64 other) {
                found = other;
                const DeadLetter earlier = load(other);
                const DeadLetter letter = load(row);
                // A plan file omits decrypted payloads. They were compared when it was written.
                const bool isOmitted = letter.protection == Protection::DecryptedByBroker && !letter.payload.isPresent()
                    && letter.messageId.isEmpty();
                return addressOf(letter.key())
                    && (earlier.key() == letter.key() || (!isOmitted && isSameMessage(earlier, letter)));
            }))
            return found;
        if (const size_t first = firstInOtherPartition(columns, row); first != row)
            return first;
        m_seen.insert(hash, row);
        return row;
    }

private:
    [[nodiscard]] DeadLetter load(size_t row) const
    {
        const DeadLetter held = m_letters[row];
        return m_whole && !held.payload.isPresent() ? m_whole(held).value_or(held) : held;
    }

    //! A filtered group has its dead letters in partitions of its own. They keep the message's ID.
    [[nodiscard]] size_t firstInOtherPartition(const PlannedLetters::Columns &columns, size_t row)
    {
        if (columns.group.isEmpty() || !columns.hasSequence)
            return row;
        const QString id = m_letters.messageId(row);
        const size_t first = m_firstAt.try_emplace(qHashMulti(0, columns.queue, id), row).first->second;
        const bool isSame = first != row && !id.isEmpty() && m_letters.messageId(first) == id;
        return isSame && m_letters.columns(first).partitionId != columns.partitionId ? first : row;
    }

    //! Payloads are compared only where a position repeats.
    [[nodiscard]] size_t firstRecordOf(const PlannedLetters::Columns &columns, size_t row)
    {
        if (!columns.hasSequence)
            return row;
        const auto identityOf = [this](size_t at) {
            const DeadLetter each = load(at);
            return each.payload.isPresent() ? recordIdentity(each, m_rules.decoder().unwrapped(each).payload.view())
                                            : QByteArray();
        };
        const auto [first, isNew] = m_firstAt.try_emplace(
            qHashMulti(0, columns.originQueue(), columns.partition, m_letters.sequence(row)), row);
        if (isNew)
            return row;
        m_records.try_emplace(identityOf(first->second), first->second);
        const QByteArray identity = identityOf(row);
        return identity.isEmpty() ? row : m_records.try_emplace(identity, row).first->second;
    }

    PlannedLetters m_letters;
    const RepublishRules &m_rules;
    const RedrivePlan::LetterFor &m_whole;
    std::unordered_map<size_t, size_t> m_firstAt; //!< rows, by the hash of a position or a message ID
    std::map<QByteArray, size_t> m_records; //!< rows, by identity
    SerialIndex m_seen; //!< rows
};

//! Letters that look the same from afar.
struct Kind
{
    std::array<qsizetype, 3> values = {}; //!< numbers of error, group and partition
    std::vector<qsizetype> letters = {}; //!< only as many as may be shown
    qsizetype count = 0;
};

//! Numbers for different texts.
class Numbers
{
public:
    qsizetype of(const QString &text)
    {
        const auto found = m_numbers.constFind(text);
        return found == m_numbers.cend() ? *m_numbers.insert(text, m_numbers.size()) : *found;
    }

private:
    QHash<QString, qsizetype> m_numbers;
};

std::vector<Kind> kindsOf(const PlannedLetters &letters, qsizetype most, const MessageDecoder &decoder)
{
    Numbers signatures;
    Numbers groups;
    Numbers partitions;
    std::map<std::array<qsizetype, 3>, qsizetype> places;
    std::vector<Kind> kinds;
    constexpr qsizetype enough = 10'000; // to meet every kind that is frequent
    const qsizetype step = 1 + (std::ssize(letters) - 1) / enough;
    for (qsizetype i = 0; i < std::ssize(letters); i += step) {
        const auto &letter = letters[std::size_t(i)];
        const QString cause
            = letters.visit(std::size_t(i), [&decoder](const auto &stored) { return causeOf(stored, decoder); });
        const std::array values{
            signatures.of(cause), groups.of(letter.address.group),
            partitions.of(letter.address.queue + QChar(u'\0') + letter.address.partition.value_or(QString()))};
        const auto [place, isNew] = places.try_emplace(values, std::ssize(kinds));
        if (isNew)
            kinds.push_back({.values = values});
        auto &kind = kinds[std::size_t(place->second)];
        ++kind.count;
        if (std::ssize(kind.letters) < most)
            kind.letters.push_back(i);
    }
    return kinds;
}

} // namespace

PlanTotals totalsOf(const PlannedLetters &letters, const RepublishRules &rules, const RedrivePlan::LetterFor &whole)
{
    PlanTotals totals{.letters = std::ssize(letters)};
    QSet<size_t> partitions; // hashes
    QSet<QString> groups;
    QSet<std::pair<QString, bool>> kinds;
    std::vector<quint32> first;
    std::vector<quint32> examples;
    QSet<quint32> elsewhere;
    Messages messages(letters, rules, whole);
    for (size_t row = 0; row < letters.size(); ++row) {
        const auto letter = letters.columns(row);
        totals.bytes += letter.payloadSize;
        ++totals.queues[letter.queue];
        if (!letter.sourceQueue.isEmpty())
            ++totals.sources[letter.sourceQueue];
        if (const size_t partition = qHashMulti(0, letter.queue, letter.partition); !partitions.contains(partition)) {
            partitions.insert(partition);
            if (const std::pair kind(letter.queue, letter.partition.isEmpty()); !kinds.contains(kind)) {
                kinds.insert(kind);
                examples.push_back(quint32(row));
            }
        }
        groups.insert(letter.group);
        const size_t firstRow = messages.firstRowOf(letter, row);
        if (firstRow == row)
            first.push_back(quint32(row));
        else
            totals.firstRows.insert(row, firstRow);
        if (firstRow != row && !letter.group.isEmpty() && letters.columns(firstRow).partitionId != letter.partitionId)
            elsewhere.insert(quint32(row));
        if (const auto failed = letter.failureTime) {
            totals.oldest = std::min(totals.oldest.value_or(*failed), *failed);
            totals.newest = std::max(totals.newest.value_or(*failed), *failed);
        }
    }
    totals.ofSameMessage = totals.letters - std::ssize(first);
    totals.onePerMessage = letters.only(std::move(first));
    totals.oneAddressPerMessage = elsewhere.isEmpty() ? letters : letters.without(elsewhere);
    totals.examples = letters.only(std::move(examples));
    totals.partitions = partitions.size();
    totals.groups = groups.size();
    return totals;
}

QString impliedDestination(const Capabilities &can, const std::vector<Queue> &queues, const PlanTotals &totals)
{
    if (!can.deadLetterQueues || totals.queues.size() != 1)
        return {};
    const QString dlq = *totals.queues.keyBegin();
    const QString source = soleSourceOf(queues, dlq);
    const qsizetype fromThere = totals.sources.value(source);
    // A log has no dead-letter policy, and the headers of some records say nothing about the others.
    const bool isCertain = !can.numbersPartitions || dlq.contains(source);
    const bool isNeeded = fromThere < totals.letters && defaultDestinationOf(queues, dlq).isEmpty();
    return isCertain && isNeeded && totals.sources.size() == (fromThere > 0 ? 1 : 0) ? source : QString();
}

bool copiesEachLetter(RedriveAction action, bool removesOriginal, const Capabilities &capabilities)
{
    return action != RedriveAction::Remove && !isOfAll(action)
        && preconditions::reach(capabilities, action, removesOriginal) == RemovalReach::RowOnly;
}

std::vector<qsizetype> spreadSamples(const PlannedLetters &letters, qsizetype most, const MessageDecoder &decoder)
{
    auto kinds = kindsOf(letters, most, decoder);
    std::ranges::stable_sort(kinds, std::ranges::greater(), &Kind::count);
    // How often each error, group and partition is shown already.
    std::array<std::vector<qsizetype>, 3> shown;
    for (const auto &kind : kinds) {
        for (std::size_t value = 0; value < shown.size(); ++value)
            shown[value].resize(std::max(shown[value].size(), std::size_t(kind.values[value]) + 1));
    }
    std::vector<qsizetype> taken(kinds.size());
    std::vector<qsizetype> samples;
    while (std::ssize(samples) < most) {
        using Score = std::array<qsizetype, 4>;
        std::optional<std::pair<Score, std::size_t>> best;
        for (std::size_t i = 0; i < kinds.size(); ++i) {
            const auto &kind = kinds[i];
            if (taken[i] >= std::ssize(kind.letters))
                continue;
            const Score score{shown[0][std::size_t(kind.values[0])], shown[1][std::size_t(kind.values[1])],
                              shown[2][std::size_t(kind.values[2])], taken[i]};
            if (!best || score < best->first)
                best = {score, i};
        }
        if (!best)
            break;
        const auto &kind = kinds[best->second];
        samples.push_back(kind.letters[std::size_t(taken[best->second]++)]);
        for (std::size_t value = 0; value < shown.size(); ++value)
            ++shown[value][std::size_t(kind.values[value])];
    }
    std::ranges::sort(samples);
    return samples;
}

bool isStandardQueue(const std::vector<Queue> &queues, const QString &name)
{
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    return queue != queues.end() && queue->fifo == false;
}

bool needOrder(const Capabilities &can, const PlannedLetters &letters, const std::vector<Queue> &queues,
               const std::optional<Destination> &to)
{
    QSet<QString> standard;
    for (const Queue &queue : queues) {
        if (queue.fifo == false)
            standard.insert(queue.name);
    }
    return can.deadLetterQueues && !can.numbersPartitions
        && std::ranges::any_of(std::views::iota(size_t(0), letters.size()), [&](size_t row) {
               const auto letter = letters.columns(row);
               const bool hasGroup = !letter.partition.isEmpty();
               return (hasGroup && !standard.contains(letter.queue))
                   || (to && (hasGroup || !to->partition.isEmpty()) && !standard.contains(to->queue));
           });
}

} // namespace dlo
