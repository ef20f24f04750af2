// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "exchange/letterexport.h"

#include "exchange/lettercsv.h"
#include "exchange/letterswriter.h"
#include "core/errorcode.h"

#include <QBuffer>
#include <QFileInfo>
#include <QSaveFile>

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

//! What is written after one another, whatever the format.
class Sink
{
public:
    Sink(QIODevice &device, const LettersExport &what, ExportOutcome &outcome)
        : m_device(device)
        , m_what(what)
        , m_outcome(outcome)
        , m_writer(device, what.longestLine)
    { }

    Result<void> begin()
    {
        return isTable() ? put(lettercsv::header(m_what.columns.get())) : m_writer.begin(m_what.head);
    }
    Result<void> end()
    {
        auto done = isTable() ? Result<void>() : m_writer.end();
        if (!isTable())
            m_outcome.bytes = m_writer.bytes();
        return done;
    }
    Result<void> add(const DeadLetter &letter)
    {
        const bool leaveOut
            = !isTable() && letter.payload.isPresent() && isDecrypted(letter.protection) && !m_what.decrypted;
        auto done = isTable()
            ? addRow(letter)
            : m_writer.add(letter, leaveOut ? letterline::PayloadUse::LeftOut : letterline::PayloadUse::Written,
                           m_what.decoding.forExport(letter, m_what.decrypted));
        if (done) {
            count(m_outcome.written, payloadOf(letter), letter.protection);
            m_outcome.leftOut += leaveOut ? 1 : 0;
        } else if (done.error().code == ErrorCode::LetterTooLarge) {
            ++m_outcome.tooLarge;
            if (m_outcome.tooLargeIds.size() < ExportOutcome::mostIds)
                m_outcome.tooLargeIds.append(letter.rowId);
            return {};
        }
        return done;
    }

private:
    [[nodiscard]] bool isTable() const { return m_what.format == ExportFormat::Csv; }
    Result<void> put(const QByteArray &bytes)
    {
        m_outcome.bytes += bytes.size();
        return writeAll(m_device, bytes);
    }
    Result<void> addRow(const DeadLetter &letter)
    {
        const auto row = lettercsv::row(letter, m_what.columns.get());
        m_outcome.shortened += row.shortened ? 1 : 0;
        return put(row.bytes);
    }

    QIODevice &m_device;
    const LettersExport &m_what;
    ExportOutcome &m_outcome;
    LettersWriter m_writer;
};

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
    Sink sink(file, what, outcome);
    auto done = sink.begin();
    const LetterList letters = what.format == ExportFormat::Csv ? what.letters : what.letters.inBrokerOrder();
    for (auto it = letters.begin(); done && it != letters.end(); ++it) {
        if (stop.stop_requested())
            return stopped;
        done = sink.add(it->letter());
        if (counter)
            ++*counter;
    }
    if (done)
        done = sink.end();
    if (!done)
        return done.error();
    return stop.stop_requested() ? std::optional(std::move(stopped)) : std::nullopt;
}

} // namespace

ExportSurvey surveyLetters(const LetterList &letters)
{
    ExportSurvey survey;
    for (const auto &letter : letters)
        count(survey, letter.payload(), letter.protection());
    return survey;
}

ExportOutcome exportLetters(const LettersExport &what, const std::stop_token &stop, std::atomic<qint64> *done)
{
    ExportOutcome outcome;
    outcome.error = whyNotWritable(what.file, what.replace);
    if (outcome.error)
        return outcome;
    const bool isNew = !QFileInfo::exists(what.file);
    QSaveFile file(what.file); // without commit() nothing of it stays
    if (!file.open(QIODevice::WriteOnly)) {
        outcome.error = notWritten(file.errorString());
        return outcome;
    }
    if (isNew)
        file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);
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
