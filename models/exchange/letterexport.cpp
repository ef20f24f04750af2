// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "exchange/letterexport.h"

#include "exchange/lettercsv.h"
#include "exchange/letterswriter.h"
#include "core/errorcode.h"
#include "core/savefile.h"
#include "masking/omittedpayload.h"

#include <QBuffer>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::optional<QByteArrayView> payloadOf(const DeadLetter &letter)
{
    return letter.payload.isPresent() ? std::optional(letter.payload.view()) : std::nullopt;
}

void count(ExportSurvey &survey, std::optional<QByteArrayView> payload, Protection protection)
{
    ++survey.letters;
    survey.payloadBytes += payload ? payload->size() : 0;
    survey.decrypted += payload && isDecrypted(protection) ? 1 : 0;
    survey.withoutPayload += payload ? 0 : 1;
    survey.envelopes += payload && protection == Protection::Envelope ? 1 : 0;
}

Result<void> putCsv(QIODevice &device, const QByteArray &bytes, ExportOutcome &outcome)
{
    outcome.bytes += bytes.size();
    return writeAll(device, bytes);
}

Result<void> exportRow(QIODevice &device, const DeadLetter &letter, const LettersExport &what, ExportOutcome &outcome)
{
    const auto row = lettercsv::row(letter, what.columns.get());
    outcome.shortened += row.shortened ? 1 : 0;
    auto done = putCsv(device, row.bytes, outcome);
    if (done)
        count(outcome.written, payloadOf(letter), letter.protection);
    return done;
}

Result<void> exportLine(LettersWriter &writer, const DeadLetter &letter, const LettersExport &what,
                        ExportOutcome &outcome)
{
    const bool leaveOut = letter.payload.isPresent() && isDecrypted(letter.protection) && !what.decrypted;
    auto done = writer.add(letter, leaveOut ? letterline::PayloadUse::LeftOut : letterline::PayloadUse::Written,
                           what.decoder.forExport(letter, what.decrypted));
    if (done) {
        count(outcome.written, payloadOf(letter), letter.protection);
        outcome.leftOut += leaveOut ? 1 : 0;
    } else if (done.error().code == ErrorCode::LetterTooLarge) {
        ++outcome.tooLarge;
        if (outcome.tooLargeIds.size() < ExportOutcome::mostIds)
            outcome.tooLargeIds.append(letter.rowId);
        return {};
    }
    return done;
}

//! Takes no more than it may.
class LimitedBuffer final : public QBuffer
{
public:
    explicit LimitedBuffer(qsizetype most)
        : m_most(most)
    { }
    [[nodiscard]] bool isFull() const { return m_full; }

protected:
    qint64 writeData(const char *bytes, qint64 size) override
    {
        m_full = m_full || data().size() + size > m_most;
        return m_full ? -1 : QBuffer::writeData(bytes, size);
    }

private:
    qsizetype m_most;
    bool m_full = false;
};

//! Nothing when all was written.
std::optional<Error> writeTo(QIODevice &file, const LettersExport &what, ExportOutcome &outcome,
                             const std::stop_token &stop, std::atomic<qint64> *counter)
{
    Error stopped{.kind = ErrorKind::Cancelled, .code = u"stopped"_s};
    const bool isTable = what.format == ExportFormat::Csv;
    LettersWriter writer(file, what.longestLine);
    auto done = isTable                         ? putCsv(file, lettercsv::header(what.columns.get()), outcome)
        : what.format == ExportFormat::Incident ? writer.addLines(QByteArray(what.incidentHead + '\n'), 0)
                                                : writer.begin(what.head);
    const LetterList letters = isTable ? what.letters : what.letters.inBrokerOrder();
    for (auto it = letters.begin(); done && it != letters.end(); ++it) {
        if (stop.stop_requested())
            return stopped;
        DeadLetter letter = what.convert(*it);
        if (!what.decrypted)
            letter = withoutOmittedValues(std::move(letter), what.format, what.decoder);
        done = isTable ? exportRow(file, letter, what, outcome) : exportLine(writer, letter, what, outcome);
        if (counter)
            ++*counter;
    }
    if (done && !isTable) {
        done = writer.end();
        outcome.bytes = writer.bytes();
    }
    if (!done)
        return done.error();
    return stop.stop_requested() ? std::optional(std::move(stopped)) : std::nullopt;
}

} // namespace

DeadLetter withoutOmittedValues(DeadLetter letter, ExportFormat format, const MessageDecoder &decoder)
{
    // A line with the cipher text can be imported, so it keeps its headers as they are.
    if (format != ExportFormat::Csv && !isDecrypted(letter.protection))
        return letter;
    const auto omitted = OmittedPayload::ofDecrypted(letter, decoder);
    return omitted.removedFrom(std::move(letter));
}

ExportSurvey surveyLetters(const LetterList &letters)
{
    ExportSurvey survey;
    for (const auto &letter : letters)
        count(survey, letter.payload(), letter.protection());
    return survey;
}

ExportOutcome exportLetters(const LettersExport &what, const std::stop_token &stop, std::atomic<qint64> *done)
{
    SaveFile file(what.file, exportAccess(what.decrypted)); // without commit() nothing of it stays
    if (const auto opened = openForExport(file, what.replace); !opened)
        return {.error = opened.error()};
    ExportOutcome outcome;
    outcome.error = writeTo(file, what, outcome, stop, done);
    if (!outcome.error && !file.commit()) // what is in its buffers is written here
        outcome.error = notWritten(writeTrouble(file));
    return outcome;
}

CopyOutcome copyLetters(const LettersExport &what, qsizetype most)
{
    constexpr QByteArrayView byteOrderMark("\xEF\xBB\xBF");
    CopyOutcome copy;
    LimitedBuffer buffer(most);
    buffer.open(QIODevice::WriteOnly);
    copy.error = writeTo(buffer, what, copy.outcome, {}, nullptr);
    if (buffer.isFull())
        copy.error = Error{.kind = ErrorKind::TooLarge, .code = u"too-much-to-copy"_s, .component = Component::Program};
    if (copy.error)
        return copy;
    copy.bytes = buffer.data();
    if (what.format == ExportFormat::Csv && copy.bytes.startsWith(byteOrderMark))
        copy.bytes.remove(0, byteOrderMark.size());
    return copy;
}

} // namespace dlo
