// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/messagememo.h"

#include "base/core/memostore.h"

#include <algorithm>
#include <span>
#include <utility>

namespace dlo {

namespace {

struct OpenMemo
{
    int depth = 0;
    MessageMemo::Place place = {};
    std::shared_ptr<const MessageMemo::Entries> earlier = nullptr; //!< from the place
    MessageMemo::Entries entries = {};
    qsizetype inputBytes = 0;
};

thread_local OpenMemo openMemo;

void saveKeptEntries(OpenMemo &memo)
{
    std::erase_if(memo.entries, [](const MessageMemo::Entry &entry) { return !entry.held; });
    const auto hasProduced = [](const MessageMemo::Entry &entry) { return !entry.held->isEmpty(); };
    if (memo.entries.empty() || (!memo.earlier && std::ranges::none_of(memo.entries, hasProduced)))
        return;
    MessageMemo::Entries all;
    all.reserve(memo.entries.size() + (memo.earlier ? memo.earlier->size() : 0));
    if (memo.earlier)
        all.assign_range(*memo.earlier);
    std::ranges::move(memo.entries, std::back_inserter(all));
    memo.place.store->put(memo.place.message, std::move(all));
}

} // namespace

void MessageMemo::Place::clear() const
{
    if (store)
        store->remove(message);
}

MessageMemo::MessageMemo()
{
    ++openMemo.depth;
}

MessageMemo::MessageMemo(const Place &place)
{
    OpenMemo &memo = openMemo;
    if (memo.depth++ > 0 || !place.store)
        return;
    memo.place = place;
    memo.earlier = place.store->find(place.message);
}

MessageMemo::~MessageMemo()
{
    OpenMemo &memo = openMemo;
    if (--memo.depth > 0)
        return;
    if (memo.place.store)
        saveKeptEntries(memo);
    memo.entries.clear();
    memo.earlier.reset();
    memo.place = {};
    memo.inputBytes = 0;
}

bool MessageMemo::isOpen()
{
    return openMemo.depth > 0;
}

MessageMemo::Lookup MessageMemo::lookUp(const void *site, const QByteArray &input, const void *key,
                                        bool (*hasKey)(const void *, const void *))
{
    OpenMemo &memo = openMemo;
    if (memo.depth == 0)
        return {};
    const QByteArray *equal = nullptr;
    for (const Entries *entries : {memo.earlier.get(), &std::as_const(memo.entries)}) {
        for (const Entry &entry : entries ? std::span(*entries) : std::span<const Entry>()) {
            if (entry.input.size() != input.size())
                continue;
            if (!equal && (entry.input.constData() == input.constData() || entry.input == input))
                equal = &entry.input;
            if (equal && entry.site == site && hasKey(entry.keyAndResult.get(), key)
                && (entry.input.constData() == equal->constData() || entry.input == input))
                return {entry.keyAndResult.get()};
        }
    }
    const qsizetype bytes = memo.inputBytes + (equal ? 0 : input.size());
    if (bytes > mostBytes || memo.entries.size() >= mostEntries)
        return {};
    memo.inputBytes = bytes;
    QByteArray own = equal ? *equal : input;
    if (own.capacity() == 0)
        own.detach();
    return {.ownInput = std::move(own)};
}

void MessageMemo::add(Entry entry)
{
    openMemo.entries.push_back(std::move(entry));
}

} // namespace dlo
