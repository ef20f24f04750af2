// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/lettergroups.h"

#include "messages/groups/chunks.h"
#include "messages/groups/groupreader.h"

#include <QHash>

#include <algorithm>
#include <limits>
#include <numeric>

namespace dlo {

namespace {

constexpr quint32 noGroup = std::numeric_limits<quint32>::max();
constexpr size_t cancelEvery = 256; // letters

//! What one thread found out about its letters.
struct Part
{
    std::vector<LetterGroup> groups = {}; //!< by the reader's numbers
    std::vector<quint32> numberOf = {}; //!< in the whole, of each of them
};

//! What is kept of each letter between the two times that they are looked at: where the letters are in memory is all
//! over the place.
struct Seen
{
    std::vector<quint32> group = {};
    std::vector<const QString *> queue = {};
};

void add(LetterGroup &group, const LetterEntry &letter)
{
    ++group.count;
    group.bytes += letter.payload().value_or(QByteArrayView()).size();
    const auto at = letter.failedAt() ? letter.failureTime() : letter.ageFrom();
    if (!at)
        return;
    group.first = std::min(group.first.value_or(*at), *at);
    group.last = std::max(group.last.value_or(*at), *at);
}

Part readPart(const LetterSnapshot &snapshot, const GroupBy &by, const Chunk &chunk, Seen &seen,
              const std::atomic_bool &cancelled)
{
    Part part;
    GroupReader reader(by, snapshot.search.decoder());
    for (size_t row = chunk.from; row < chunk.to; ++row) {
        if (row % cancelEvery == 0 && cancelled)
            return part;
        const LetterEntry &letter = (*snapshot.letters)[row];
        if (!snapshot.has(letter))
            continue;
        const quint32 number = reader.numberOf(letter);

        if (number >= part.groups.size())
            part.groups.emplace_back();
        add(part.groups[number], letter);
        seen.group[row] = number;
        seen.queue[row] = &letter.queue();
    }
    for (size_t number = 0; number < part.groups.size(); ++number)
        part.groups[number].value = reader.groups()[number];
    return part;
}

void join(LetterGroup &into, const LetterGroup &from)
{
    into.count += from.count;
    into.bytes += from.bytes;
    if (from.first)
        into.first = std::min(into.first.value_or(*from.first), *from.first);
    if (from.last)
        into.last = std::max(into.last.value_or(*from.last), *from.last);
}

//! All groups, as they come; the parts get to know where theirs are.
std::vector<LetterGroup> joined(std::vector<Part> &parts)
{
    std::vector<LetterGroup> groups;
    QHash<QByteArray, quint32> numbers;
    for (Part &part : parts) {
        part.numberOf.reserve(part.groups.size());
        for (LetterGroup &group : part.groups) {
            const auto known = numbers.constFind(group.value.key);
            if (known != numbers.cend()) {
                join(groups[*known], group);
                part.numberOf.push_back(*known);
                continue;
            }
            const auto number = quint32(groups.size());
            numbers.insert(group.value.key, number);
            part.numberOf.push_back(number);
            groups.push_back(std::move(group));
        }
    }
    return groups;
}

bool isLarger(const LetterGroup &a, const LetterGroup &b)
{
    if (a.count != b.count)
        return a.count > b.count;
    return a.value.text != b.value.text ? a.value.text < b.value.text : a.value.key < b.value.key;
}

//! Puts the largest first into \a result; the place of each there, or noGroup.
std::vector<quint32> arrange(std::vector<LetterGroup> groups, LetterGroups &result)
{
    std::vector<quint32> order(groups.size());
    std::iota(order.begin(), order.end(), 0U);
    std::ranges::sort(order, [&](quint32 a, quint32 b) { return isLarger(groups[a], groups[b]); });
    std::vector<quint32> place(groups.size(), noGroup);
    result.groups.reserve(std::min(groups.size(), LetterGroups::mostGroups));
    for (const quint32 number : order) {
        LetterGroup &group = groups[number];
        result.letters += group.count;
        if (result.groups.size() == LetterGroups::mostGroups) {
            ++result.untoldGroups;
            result.untoldLetters += group.count;
            continue;
        }
        place[number] = quint32(result.groups.size());
        result.groups.push_back(std::move(group));
    }
    return place;
}

void addQueues(LetterGroups &result, const std::vector<Part> &parts, const std::vector<Chunk> &chunks,
               const std::vector<quint32> &place, const Seen &seen)
{
    std::vector<const QString *> last(result.groups.size()); // the messages of a block share their names
    for (const Chunk &chunk : chunks) {
        for (size_t row = chunk.from; row < chunk.to; ++row) {
            if (seen.group[row] == noGroup)
                continue;
            const quint32 to = place[parts[chunk.number].numberOf[seen.group[row]]];
            if (to != noGroup && std::exchange(last[to], seen.queue[row]) != seen.queue[row])
                result.groups[to].queues.insert(*seen.queue[row]);
        }
    }
}

} // namespace

const LetterGroup *LetterGroups::find(const QByteArray &key) const
{
    const auto found = std::ranges::find(groups, key, [](const LetterGroup &group) { return group.value.key; });
    return found == groups.end() ? nullptr : &*found;
}

bool LetterGroups::hasSeveral() const
{
    return find(GroupValue::ofKind(GroupValue::Kind::Several).key) != nullptr;
}

std::optional<LetterGroups> groupLetters(const LetterSnapshot &snapshot, const GroupBy &by, QThreadPool &pool,
                                         const std::atomic_bool &cancelled)
{
    const size_t count = snapshot.letters->size();
    const auto chunks = chunksOf(count, pool);
    std::vector<Part> parts(chunks.size());
    Seen seen{.group = std::vector<quint32>(count, noGroup), .queue = std::vector<const QString *>(count)};
    forEachChunk(pool, chunks,
                 [&](const Chunk &chunk) { parts[chunk.number] = readPart(snapshot, by, chunk, seen, cancelled); });
    if (cancelled)
        return std::nullopt;
    LetterGroups result{.by = by};
    const auto place = arrange(joined(parts), result);

    addQueues(result, parts, chunks, place, seen);
    return cancelled ? std::nullopt : std::optional(std::move(result));
}

std::optional<std::vector<qint8>> lettersOfGroup(const LetterSnapshot &snapshot, const GroupBy &by,
                                                 const QByteArray &key, QThreadPool &pool,
                                                 const std::atomic_bool &cancelled)
{
    std::vector<qint8> result(snapshot.letters->size(), qint8(-1));
    forEachChunk(pool, chunksOf(result.size(), pool), [&](const Chunk &chunk) {
        GroupReader reader(by, snapshot.search.decoder());
        for (size_t row = chunk.from; row < chunk.to; ++row) {
            if (row % cancelEvery == 0 && cancelled)
                return;
            const LetterEntry &letter = (*snapshot.letters)[row];
            if (snapshot.has(letter))
                result[row] = reader.groups()[reader.numberOf(letter)].key == key ? 1 : 0;
        }
    });
    return cancelled ? std::nullopt : std::optional(std::move(result));
}

} // namespace dlo
