// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planwriter.h"

#include "base/core/job.h"
#include "messages/exchange/letterswriter.h"
#include "journal/entries/journalrow.h"
#include "journal/plannedmessage.h"
#include "redrive/plan/planhead.h"
#include "base/core/errorcode.h"
#include "base/platform/files.h"
#include "base/core/savefile.h"

#include <QFileInfo>

#include <algorithm>
#include <deque>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::size_t blockLetters = 1000;
constexpr qsizetype blockBytes = qsizetype(4) * 1024 * 1024; //!< a block ends early once it has so many
constexpr std::size_t blocksAhead = 8;

std::optional<Error> whyNotStorable(const PlanWriting &what)
{
    if (what.plan.head.hasDecryptedValues() && !what.decrypted)
        return Error{.kind = ErrorKind::Rejected, .code = ErrorCode::ChangeDecrypted, .component = Component::Program};
    if (qint64(what.plan.letters.size()) > planfile::mostLetters)
        return Error{.kind = ErrorKind::TooLarge, .code = ErrorCode::PlanTooManyLetters, .component = Component::File};
    return std::nullopt;
}

//! The lines of consecutive letters.
struct LineBlock
{
    QByteArray lines = {};
    PlanWritten written = {};
};

LineBlock encodeBlock(const PlanWriting &what, std::size_t from, std::size_t to, const std::stop_token &stop)
{
    const SavedPlan &plan = what.plan;
    LineBlock block;
    for (std::size_t row = from; row < to && block.lines.size() < blockBytes && !stop.stop_requested(); ++row) {
        std::expected<DeadLetter, LetterRefusal> letter = plan.letters[row];
        const bool isAtBroker = plan.head.payloadsAtBroker && letter->protection == Protection::Plain;
        if (!isAtBroker && plan.whole && !letter->payload.isPresent())
            letter = plan.whole(*letter);
        if (letter && !what.decrypted && plannedmessage::mask(*letter, plan.head.action, what.decoder))
            ++block.written.masked;
        if (isAtBroker) {
            letter->payload = {};
            letter->error.clear(); // often a stack trace, and read again with the payload
        }
        const bool leaveOut = letter && isDecrypted(letter->protection) && !what.decrypted;
        const auto use = leaveOut ? letterline::PayloadUse::LeftOut : letterline::PayloadUse::Written;
        const Result<void> encoded = letter
            ? LettersWriter::encode(block.lines, *letter, use, what.longestLine)
            : fail({.kind = ErrorKind::Unavailable, .code = codeName(letter.error()), .component = Component::Program});
        if (!encoded) {
            block.written.error = encoded.error();
            block.written.rowId = plan.letters.key(row).rowId;
            break;
        }
        ++block.written.letters;
        block.written.leftOut += leaveOut && letter->payload.isPresent() ? 1 : 0;
    }
    return block;
}

Result<void> writeLines(LettersWriter &writer, const PlanWriting &what, PlanWritten &written,
                        const std::stop_token &stop, std::atomic<qint64> *done)
{
    const Error stopped{.kind = ErrorKind::Cancelled, .code = u"stopped"_s};
    auto head = what.plan.head;
    if (head.who.isEmpty())
        head.who = journalrow::userName();
    for (std::size_t row = 0; !head.parts.isEmpty() && row < what.plan.letters.size(); ++row)
        head.parts.ofRow += head.parts.ofMessage.value(what.plan.letters.key(row));
    auto line = planhead::write(head);
    if (line.size() > planfile::longestHead)
        return fail({.kind = ErrorKind::TooLarge, .code = ErrorCode::HeadTooLarge, .component = Component::File});
    if (auto begun = writer.addLines(line.append('\n'), 0); !begun)
        return begun;

    std::deque<Job<LineBlock>> ahead;
    const auto wait = qScopeGuard([&ahead] { std::ranges::for_each(ahead, &Job<>::wait, &Job<LineBlock>::end); });
    const std::size_t count = what.plan.letters.size();
    const auto endOfBlock
        = [count](std::size_t row) { return std::min(count, (row / blockLetters + 1) * blockLetters); };
    for (std::size_t row = 0, started = 0; row < count; row = std::size_t(writer.letters())) {
        for (; started < count && ahead.size() < blocksAhead; started = endOfBlock(started))
            ahead.push_back(onWorker(encodeBlock, std::cref(what), started, endOfBlock(started), stop));
        const bool isRest = row % blockLetters != 0; // of a block that ended early
        const LineBlock block = isRest ? encodeBlock(what, row, endOfBlock(row), stop) : ahead.front().take();
        if (!isRest)
            ahead.pop_front();
        if (auto added = writer.addLines(block.lines, block.written.letters); !added)
            return added;
        written.leftOut += block.written.leftOut;
        written.masked += block.written.masked;
        written.rowId = block.written.rowId;
        if (done)
            *done += block.written.letters;
        if (block.written.error || stop.stop_requested())
            return fail(block.written.error.value_or(stopped));
    }
    return stop.stop_requested() ? fail(stopped) : writer.end();
}

} // namespace

PlanWritten streamPlan(QIODevice &device, const PlanWriting &what, const std::stop_token &stop,
                       std::atomic<qint64> *done)
{
    PlanWritten written{.error = whyNotStorable(what)};
    if (written.error)
        return written;
    LettersWriter writer(device);
    if (const auto complete = writeLines(writer, what, written, stop, done); !complete)
        written.error = complete.error();
    written.letters = writer.letters();
    written.bytes = writer.bytes();
    return written;
}

PlanWritten writePlan(const PlanWriting &what, const std::stop_token &stop, std::atomic<qint64> *done)
{
    const QFileInfo there(what.file);
    if (!what.plan.file.isEmpty() && there.exists()
        && there.canonicalFilePath() == QFileInfo(what.plan.file).canonicalFilePath())
        return {.error
                = Error{.kind = ErrorKind::Conflict, .code = ErrorCode::PlanFileInUse, .component = Component::File}};
    SaveFile file(what.file, exportAccess(what.decrypted)); // without commit() nothing of it stays
    if (const auto opened = openForExport(file, what.replace); !opened)
        return {.error = opened.error()};
    PlanWritten written = streamPlan(file, what, stop, done);
    if (written.error)
        return written;
    if (!platform::syncFile(file) || !file.commit())
        written.error = notWritten(writeTrouble(file));
    else
        platform::syncFolder(QFileInfo(what.file).absolutePath());
    return written;
}

} // namespace dlo
