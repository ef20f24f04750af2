// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/letterexport.h"

#include "messages/exchange/lettercsv.h"
#include "base/core/errorcode.h"
#include "base/core/savefile.h"
#include "payload/masking/omittedpayload.h"

#include <QBuffer>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

void count(ExportSurvey &survey, std::optional<QByteArrayView> payload, Protection protection)
{
    ++survey.letters;
    survey.payloadBytes += payload ? payload->size() : 0;
    survey.decrypted += payload && isDecrypted(protection) ? 1 : 0;
    survey.withoutPayload += payload ? 0 : 1;
    survey.envelopes += payload && protection == Protection::Envelope ? 1 : 0;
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
    LetterSink sink(file, what);
    auto done = sink.begin();
    const LetterList letters = isTable ? what.letters : what.letters.inBrokerOrder();
    for (auto it = letters.begin(); done && it != letters.end() && !stop.stop_requested(); ++it) {
        DeadLetter letter = what.convert(*it);
        if (!what.decrypted)
            letter = withoutOmittedValues(std::move(letter), what.format, what.decoder);
        done = sink.add(letter, isTable ? std::nullopt : what.decoder.forExport(letter, what.decrypted));
        if (counter)
            ++*counter;
    }
    if (done && !stop.stop_requested())
        done = sink.end();
    outcome = sink.outcome();
    if (!done)
        return done.error();
    return stop.stop_requested() ? std::optional(std::move(stopped)) : std::nullopt;
}

} // namespace

letterline::PayloadUse payloadUse(const DeadLetter &letter, bool decrypted)
{
    const bool isLeftOut = letter.payload.isPresent() && isDecrypted(letter.protection) && !decrypted;
    return isLeftOut ? letterline::PayloadUse::LeftOut : letterline::PayloadUse::Written;
}

LetterSink::LetterSink(QIODevice &device, LettersExport what)
    : m_device(device)
    , m_what(std::move(what))
    , m_writer(device, m_what.longestLine)
{ }

Result<void> LetterSink::addRow(const QByteArray &row)
{
    m_outcome.bytes += row.size();
    return writeAll(m_device, row);
}

Result<void> LetterSink::begin()
{
    if (format() == ExportFormat::Csv)
        return addRow(lettercsv::header(m_what.columns.get()));
    return format() == ExportFormat::Incident ? m_writer.addLines(QByteArray(m_what.incidentHead + '\n'), 0)
                                              : m_writer.begin(m_what.head);
}

Result<void> LetterSink::add(const DeadLetter &letter, const std::optional<QByteArray> &decoded)
{
    Result<void> done;
    if (format() == ExportFormat::Csv) {
        const auto row = lettercsv::row(letter, m_what.columns.get());
        m_outcome.shortened += row.isShortened() ? 1 : 0;
        done = addRow(m_rowFilter(row.bytes()));
    } else {
        const auto use = payloadUse(letter, m_what.decrypted);
        done = m_writer.add(letter, use, decoded);
        m_outcome.leftOut += done && use == letterline::PayloadUse::LeftOut ? 1 : 0;
    }
    if (done) {
        count(m_outcome.written, letter.payload.isPresent() ? std::optional(letter.payload.view()) : std::nullopt,
              letter.protection);
    } else if (done.error().code == ErrorCode::LetterTooLarge) {
        if (m_outcome.tooLarge++ < ExportOutcome::mostIds)
            m_outcome.tooLargeIds.append(letter.rowId);
        return {};
    }
    return done;
}

Result<void> LetterSink::end()
{
    if (format() == ExportFormat::Csv)
        return {};
    return m_writer.end().transform([this] { m_outcome.bytes = m_writer.bytes(); });
}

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
