// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/lease.h"
#include "brokers/letterreader.h"
#include "support/await.h"

#include <algorithm>

namespace dlo::test {

//! All pages as one, with the report of the last.
inline Result<LetterPage> readWhole(const std::shared_ptr<LetterReader> &reader)
{
    LetterPage whole;
    while (!reader->atEnd()) {
        auto page = await(reader->next());
        if (!page)
            return page;
        whole.letters.insert(whole.letters.end(), page->letters.begin(), page->letters.end());
        whole.unseen = page->unseen;
        whole.report = page->report;
    }
    return whole;
}

inline QByteArrayList bodiesOf(const std::vector<DeadLetter> &letters)
{
    QByteArrayList bodies;
    for (const DeadLetter &letter : letters)
        bodies += letter.payload.bytes();
    return bodies;
}

inline QByteArrayList inAnyOrder(QByteArrayList bodies)
{
    std::ranges::sort(bodies);
    return bodies;
}

inline Result<RemoveStatus> settled(Lease &lease, const DeadLetter &letter)
{
    return await(lease.settle(letter)).transform([](const RemoveReceipt &receipt) { return receipt.status; });
}

template <typename T>
QString codeOf(const Result<T> &result)
{
    return result ? QStringLiteral("no error") : result.error().code.text();
}

} // namespace dlo::test
