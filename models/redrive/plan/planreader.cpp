// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planreader.h"

#include "messages/exchange/boundedlines.h"
#include "messages/exchange/letterline.h"
#include "redrive/plan/planhead.h"
#include "redrive/plan/planletters.h"
#include "base/core/errorcode.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

PlanFault damaged(qint64 line = 0)
{
    return planFault(ErrorKind::Malformed, codeName(ErrorCode::PlanDamaged), line);
}

PlanFault incomplete()
{
    return planFault(ErrorKind::Malformed, codeName(ErrorCode::PlanIncomplete));
}

PlanFault lineTooLong(const QString &file, qint64 line, qsizetype limit)
{
    return planFault({.cause = FileFault::Cause::LineTooLong, .file = file, .line = line, .limit = limit});
}

//! Why \a line was not understood: \a otherwise, unless it was cut or saved in another encoding.
PlanFault ofBadLine(const BoundedLines::Line &line, const QString &file, PlanFault otherwise)
{
    if (!line.ended)
        return incomplete();
    const auto fault = userfile::checkUtf8(line.bytes, file, line.number);
    return fault ? planFault(*fault) : std::move(otherwise);
}

std::expected<PlanHead, PlanFault> readPlanHead(BoundedLines &lines, const QString &file)
{
    auto line = lines.next(planfile::longestHead);
    while (line && line->isBlank())
        line = lines.next(planfile::longestHead);
    if (const auto &fault = lines.fault(); !line && fault)
        return std::unexpected(planFault(*fault));
    if (!line)
        return std::unexpected(planFault(ErrorKind::Malformed, codeName(ErrorCode::PlanEmpty)));
    if (line->tooLong)
        return std::unexpected(lineTooLong(file, line->number, planfile::longestHead));
    auto head = planhead::read(line->bytes);
    if (!head && planhead::begins(line->bytes))
        return std::unexpected(ofBadLine(*line, file, head.error()));
    return head;
}

//! All lines after the head.
std::optional<PlanFault> readPlanLines(BoundedLines &lines, PlanLetters &letters, const PlanOpening &what,
                                       const std::stop_token &stop, std::atomic<qint64> *done)
{
    bool hasEnded = false;
    while (const auto line = lines.next(what.longestLine)) {
        if (stop.stop_requested())
            return planFault(ErrorKind::Cancelled, u"stopped"_s);
        if (done)
            *done = line->offset + line->size;
        if (line->isBlank())
            continue;
        if (hasEnded)
            return damaged(line->number);
        if (line->tooLong)
            return lineTooLong(what.file, line->number, what.longestLine);
        if (const auto end = letterline::readEnd(line->bytes)) {
            if (end->sha256 != lines.sha256Before() || end->letters != letters.count())
                return damaged();
            hasEnded = true;
            continue;
        }
        auto letter = letterline::read(line->bytes);
        if (!letter)
            return ofBadLine(*line, what.file, damaged(line->number));
        letter->line = line->number;
        letter->offset = line->offset;
        letter->size = line->size;
        if (auto fault = letters.add(*std::move(letter)))
            return fault;
    }
    if (const auto &fault = lines.fault())
        return planFault(*fault);
    return hasEnded ? std::nullopt : std::optional(incomplete());
}

} // namespace

std::expected<SavedPlan, PlanFault> openPlan(const PlanOpening &what, const std::stop_token &stop,
                                             std::atomic<qint64> *done)
{
    PlanLetters letters(what);
    if (auto fault = letters.open())
        return std::unexpected(*std::move(fault));
    BoundedLines lines(letters.file(), what.file);
    auto head = readPlanHead(lines, what.file);
    if (!head)
        return std::unexpected(std::move(head).error());
    if (auto fault = readPlanLines(lines, letters, what, stop, done))
        return std::unexpected(*std::move(fault));
    return letters.finish(*std::move(head));
}

} // namespace dlo
