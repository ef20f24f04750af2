// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/planreader.h"

#include "exchange/boundedlines.h"
#include "exchange/letterline.h"
#include "plan/planhead.h"
#include "plan/planletters.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

PlanFault damaged(qint64 line = 0)
{
    return planFault(ErrorKind::Malformed, u"plan-damaged"_s, line);
}

PlanFault incomplete()
{
    return planFault(ErrorKind::Malformed, u"plan-incomplete"_s);
}

std::expected<PlanHead, PlanFault> readPlanHead(BoundedLines &lines, const PlanLetters &letters)
{
    const auto line = lines.next(planfile::longestHead);
    if (!line)
        return std::unexpected(lines.failed() ? letters.notRead() : planFault(ErrorKind::Malformed, u"plan-empty"_s));
    if (line->tooLong)
        return std::unexpected(planhead::begins(line->bytes)
                                   ? planFault(ErrorKind::TooLarge, u"plan-line-too-long"_s, 1)
                                   : planFault(ErrorKind::Malformed, u"plan-foreign"_s));
    auto head = planhead::read(line->bytes);
    if (!line->ended && (head || planhead::begins(line->bytes)))
        return std::unexpected(incomplete());
    return head;
}

//! All lines after the head.
std::optional<PlanFault> readPlanLines(BoundedLines &lines, PlanLetters &letters, qsizetype longestLine,
                                       const std::stop_token &stop, std::atomic<qint64> *done)
{
    bool hasEnded = false;
    while (const auto line = lines.next(longestLine)) {
        if (stop.stop_requested())
            return planFault(ErrorKind::Cancelled, u"stopped"_s);
        if (done)
            *done = line->offset + line->bytes.size();
        if (hasEnded) {
            if (line->tooLong || !line->bytes.trimmed().isEmpty()) // editors put an empty line at the end
                return damaged(line->number);
            continue;
        }
        if (!line->ended)
            return incomplete(); // also when the last byte of all is missing
        if (line->tooLong)
            return planFault(ErrorKind::TooLarge, u"plan-line-too-long"_s, line->number);
        if (const auto end = letterline::readEnd(line->bytes)) {
            if (end->sha256 != lines.sha256Before() || end->letters != letters.count())
                return damaged();
            hasEnded = true;
            continue;
        }
        auto letter = letterline::read(line->bytes);
        if (!letter)
            return damaged(line->number);
        letter->line = line->number;
        letter->offset = line->offset;
        letter->size = line->bytes.size();
        if (auto fault = letters.add(*std::move(letter)))
            return fault;
    }
    if (lines.failed())
        return letters.notRead();
    return hasEnded ? std::nullopt : std::optional(incomplete());
}

} // namespace

std::expected<SavedPlan, PlanFault> openPlan(const PlanOpening &what, const std::stop_token &stop,
                                             std::atomic<qint64> *done)
{
    PlanLetters letters(what);
    if (auto fault = letters.open(u"plan-foreign"_s, what.acceptsPipe))
        return std::unexpected(*std::move(fault));
    BoundedLines lines(letters.file());
    auto head = readPlanHead(lines, letters);
    if (!head)
        return std::unexpected(std::move(head).error());
    if (auto fault = readPlanLines(lines, letters, what.longestLine, stop, done))
        return std::unexpected(*std::move(fault));
    return letters.finish(*std::move(head));
}

} // namespace dlo
