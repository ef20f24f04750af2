// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/lettergroups.h"

#include "messages/groups/chunks.h"
#include "messages/groups/groupreader.h"

#include <QHash>
#include <QVarLengthArray>

#include <algorithm>
#include <numeric>
#include <ranges>

namespace dlo {

namespace {

constexpr size_t cancelEvery = 256; // letters

//! A group while it is counted. There may be a million, so only those that are told get a set of queues.
struct CountedGroup
{
    LetterGroup group = {};
    QVarLengthArray<const QString *, 1> queues = {}; //!< with repeats; the messages of a block share their names
};

//! Of the letters of one thread, by its reader's numbers, or of all.
using CountedGroups = std::vector<CountedGroup>;

void add(CountedGroup &counted, const LetterEntry &letter)
{
    auto &[group, queues] = counted;
    if (queues.isEmpty() || queues.back() != &letter.queue())
        queues.append(&letter.queue());
    ++group.count;
    group.bytes += letter.payload().value_or(QByteArrayView()).size();
    const auto at = letter.failedAt() ? letter.failureTime() : letter.ageFrom();
    if (!at)
        return;
    group.first = std::min(group.first.value_or(*at), *at);
    group.last = std::max(group.last.value_or(*at), *at);
}

CountedGroups readPart(const LetterSnapshot &snapshot, const GroupBy &by, const Chunk &chunk,
                       const std::atomic_bool &cancelled)
{
    CountedGroups part;
    GroupReader reader(by, snapshot.search.decoder());
    for (size_t row = chunk.from; row < chunk.to; ++row) {
        if (row % cancelEvery == 0 && cancelled)
            return part;
        const LetterEntry &letter = (*snapshot.letters)[row];
        if (!snapshot.has(letter))
            continue;
        const quint32 number = reader.numberOf(letter);

        if (number >= part.size())
            part.push_back({.group = {.value = reader.groups()[number]}});
        add(part[number], letter);
    }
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

//! All groups, as they come.
CountedGroups joined(std::vector<CountedGroups> &parts)
{
    CountedGroups all;
    QHash<QByteArray, size_t> numbers;
    for (CountedGroup &counted : parts | std::views::join) {
        if (const auto known = numbers.constFind(counted.group.value.key); known != numbers.cend()) {
            join(all[*known].group, counted.group);
            all[*known].queues.append(counted.queues.data(), counted.queues.size());
        } else {
            numbers.insert(counted.group.value.key, all.size());
            all.push_back(std::move(counted));
        }
    }
    return all;
}

bool isLarger(const LetterGroup &a, const LetterGroup &b)
{
    if (a.count != b.count)
        return a.count > b.count;
    return a.value.text != b.value.text ? a.value.text < b.value.text : a.value.key < b.value.key;
}

//! Puts the largest first into \a result.
void arrange(CountedGroups all, LetterGroups &result)
{
    std::vector<quint32> order(all.size());
    std::iota(order.begin(), order.end(), 0U);
    std::ranges::sort(order, [&](quint32 a, quint32 b) { return isLarger(all[a].group, all[b].group); });
    result.groups.reserve(std::min(all.size(), LetterGroups::mostGroups));
    for (const quint32 number : order) {
        auto &[group, queues] = all[number];
        result.letters += group.count;
        if (result.groups.size() == LetterGroups::mostGroups) {
            ++result.untoldGroups;
            result.untoldLetters += group.count;
            continue;
        }
        for (const QString *queue : queues)
            group.queues.insert(*queue);
        result.groups.push_back(std::move(group));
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
    const auto chunks = chunksOf(snapshot.letters->size(), pool);
    std::vector<CountedGroups> parts(chunks.size());
    forEachChunk(pool, chunks,
                 [&](const Chunk &chunk) { parts[chunk.number] = readPart(snapshot, by, chunk, cancelled); });
    if (cancelled)
        return std::nullopt;
    LetterGroups result{.by = by};
    arrange(joined(parts), result);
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
