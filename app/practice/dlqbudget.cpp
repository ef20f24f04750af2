// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/dlqbudget.h"

#include "practice/letterindex.h"

#include <ranges>

namespace dlo::practice {

namespace {

constexpr qint64 bytesBesideEachRow = 500; // what Queen charges for a row's key and index entry

} // namespace

DlqBudget::Filing DlqBudget::decide(const DeadLetter &candidate, const LetterIndex &filed) const
{
    const qint64 used = filed.storedBytes() + filed.size() * bytesBesideEachRow;
    const auto fits = [&](qint64 bytes) {
        return limits.totalBytes == 0 || used + bytes + bytesBesideEachRow <= limits.totalBytes;
    };
    const qint64 whole = candidate.storedBytes();
    if (!fits(std::min<qint64>(whole, whole - candidate.payload.size() + errorSuffix.size())))
        return Filing::OverTotal;
    if (limits.rowsPerQueue > 0 && candidate.partition->queue->deadNow / 2 >= limits.rowsPerQueue)
        return Filing::OverQueue;
    const bool bodyFits = bodyBytes == 0 || filed.bodyBytes() + candidate.payload.size() <= bodyBytes;
    return bodyFits && fits(whole) ? Filing::Whole : Filing::WithoutBody;
}

void DlqBudget::trim(const Queue &queue, LetterIndex &filed) const
{
    if (limits.rowsPerQueue == 0 || queue.deadNow <= limits.rowsPerQueue)
        return;
    auto newestFirst = filed.list({.queue = queue.name});
    // The hidden queue of a filtered group has a limit of its own.
    std::erase_if(newestFirst, [&queue](const DeadLetter *row) { return row->partition->queue != &queue; });
    for (DeadLetter *row : newestFirst | std::views::drop(limits.rowsPerQueue))
        filed.remove(row);
}

} // namespace dlo::practice
