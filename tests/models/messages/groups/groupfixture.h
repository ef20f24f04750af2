// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/lettergroups.h"

#include <QRandomGenerator>
#include <QTest>

#include <atomic>

namespace dlo::test {

using namespace Qt::StringLiterals;

inline constexpr EpochMs nineOClock = 1'795'942'800'000; // 2026-11-29T09:00:00Z

inline LetterStore::Entry entryOf(DeadLetter letter)
{
    return LetterEntry::of(std::move(letter));
}

//! To a snapshot that was begun empty.
inline void add(LetterSnapshot &snapshot, const LetterStore::Entry &letter)
{
    EntryList letters = *snapshot.letters;
    letters.push_back(letter);
    snapshot.letters = std::make_shared<const EntryList>(std::move(letters));
}

//! A letter with this payload.
inline DeadLetter letterWith(const QByteArray &payload)
{
    DeadLetter letter;
    letter.payload = Slice::of(payload);
    return letter;
}

template <typename T>
const T &anyOf(const std::vector<T> &values, QRandomGenerator &random)
{
    return values[size_t(random.bounded(quint32(values.size())))];
}

//! Letters with everything that makes groups difficult.
inline LetterStore::Snapshot mixedLetters(int count, quint32 seed)
{
    QRandomGenerator random(seed);
    const std::vector<QString> errors{u"order %1 failed at 2026-09-24T09:57:29Z"_s,
                                      u"timeout"_s,
                                      u"Timeout after %1 ms"_s,
                                      u"unknown \"currency\" \\ <x>"_s,
                                      u"Größe %1 ist falsch: 💥 (.*)"_s,
                                      QString(),
                                      u"  "_s,
                                      u"timeout in a longer message"_s};
    const std::vector<QString> queues{u"orders"_s,           u"Orders"_s,   u"orders-eu"_s, u"or*"_s,
                                      u"with space \"q\""_s, u"a\u202eb"_s, QString()};
    const std::vector<QByteArray> values{
        "\"IT\"",        "\"it\"",         "7",        "7.0",         "70e-1", "\"7\"", "true",   "null",
        "\"\"",          "{\"a\":1}",      "[1,2]",    "-0",          "0",     "1e400", "1E+400", "\"a\\nb\"",
        "\"\\\"x\\\\\"", "\"caf\\u00e9\"", "\"café\"", "\"(or) and\""};
    std::vector<DeadLetter> letters;
    letters.reserve(size_t(count));
    for (int i = 0; i < count; ++i) {
        DeadLetter letter;
        letter.rowId = QString::number(i);
        const QString &error = anyOf(errors, random);
        letter.error = error.contains(u"%1"_s) ? error.arg(random.bounded(1000)) : error;
        letter.address.queue = anyOf(queues, random);
        letter.address.group = u"group-%1"_s.arg(random.bounded(3));
        if (random.bounded(4) > 0)
            letter.address.partition = QString::number(random.bounded(5));
        letter.address.partitionId = random.bounded(3) > 0 ? u"p"_s : QString();
        if (random.bounded(10) > 0)
            letter.failedAt = nineOClock + random.bounded(100'000);
        const int shape = random.bounded(10);
        if (shape == 0)
            letter.payload = Slice::of("not json"_ba);
        else if (shape == 1)
            letter.payload = Slice::of("{\"other\":1}"_ba);
        else if (shape != 2)
            letter.payload = Slice::of("{\"customer\":{\"country\":" + anyOf(values, random) + "}}");
        letters.push_back(std::move(letter));
    }
    return std::make_shared<const EntryList>(LetterEntry::ofAll(std::move(letters)));
}

inline LetterGroups grouped(const LetterSnapshot &snapshot, const GroupBy &by, QThreadPool &pool)
{
    const std::atomic_bool cancelled = false;
    const auto groups = groupLetters(snapshot, by, pool, cancelled);
    [&] { QVERIFY(groups); }();
    return *groups;
}

inline GroupBy byField(const QString &field)
{
    const auto by = GroupBy::ofField(field);
    [&] { QVERIFY2(by, qPrintable(field)); }();
    return *by;
}

//! One of each kind.
inline std::vector<GroupBy> allGroupings()
{
    return {{.kind = GroupBy::Kind::Signature}, {.kind = GroupBy::Kind::Queue},  {.kind = GroupBy::Kind::Group},
            {.kind = GroupBy::Kind::Partition}, byField(u"/customer/country"_s), byField(u"$.customer.country"_s)};
}

} // namespace dlo::test
