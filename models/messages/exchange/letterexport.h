// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"
#include "base/core/result.h"
#include "messages/exchange/lettercsv.h"
#include "messages/exchange/letterswriter.h"
#include "brokers/blocks/letterentry.h"
#include "messages/list/letterlist.h"
#include "payload/fields/messagedecoder.h"

#include <QStringList>

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

namespace dlo {

enum class ExportFormat : std::uint8_t
{
    Letters, //!< lettersfile.h
    Csv, //!< lettercsv.h
    Incident //!< see writeIncident()
};

//! What a list holds, for the question before an export.
struct ExportSurvey
{
    qint64 letters = 0;
    qint64 payloadBytes = 0;
    qint64 decrypted = 0; //!< payloads that are encrypted at rest and plain here
    qint64 envelopes = 0; //!< payloads that are here as the broker's envelope
    qint64 withoutPayload = 0; //!< the list told none
};
//! Any thread; a million letters take some tens of milliseconds.
[[nodiscard]] ExportSurvey surveyLetters(const LetterList &letters);

//! For an export without decrypted payloads: \a letter without the values that its error quotes from one. May wait.
[[nodiscard]] DeadLetter withoutOmittedValues(DeadLetter letter, ExportFormat format, const MessageDecoder &decoder);

//! What is to be written. A value.
struct LettersExport
{
    QString file = {};
    ExportFormat format = ExportFormat::Letters;
    bool replace = false; //!< a file that is there
    bool decrypted = false; //!< write payloads that were decrypted; otherwise these are left out
    LettersHead head = {}; //!< of format Letters
    LetterList letters = {}; //!< CSV keeps this order. A file that can be imported has the broker's.
    std::shared_ptr<const CsvColumns> columns = {}; //!< of format Csv, besides its own; null: none
    qsizetype longestLine = lettersfile::longestLine;
    MessageDecoder decoder = {};
    QByteArray incidentHead = {}; //!< the first line of format Incident
    std::function<DeadLetter(const LetterEntry &)> convert = &LetterEntry::letter; //!< to what is written
};

//! What became of it.
struct ExportOutcome
{
    //! Nothing: the file is there and whole. Otherwise no file was left, and one that was there is as it was.
    std::optional<Error> error = std::nullopt;
    ExportSurvey written = {}; //!< of the letters in the file
    qint64 bytes = 0; //!< of the file
    qint64 leftOut = 0; //!< decrypted payloads that were not wanted; their letters are in the file
    qint64 tooLarge = 0; //!< letters that are not in the file, because no reader would take their line
    QStringList tooLargeIds = {}; //!< row ids of the first of them, at most mostIds
    qint64 shortened = 0; //!< rows of a table with a text that was cut

    static constexpr qsizetype mostIds = 10;
};

//! Writes the messages of an export to a device, one after the other. Errors are those of LettersWriter.
class LetterSink
{
public:
    //! The messages come through add(), not from \a what.
    LetterSink(QIODevice &device, LettersExport what);

    //! Each row of a table passes through \a filter.
    void setRowFilter(std::function<QByteArray(const QByteArray &)> filter) { m_rowFilter = std::move(filter); }

    [[nodiscard]] Result<void> begin();
    //! One that is too large for a line is counted and left out.
    [[nodiscard]] Result<void> add(const DeadLetter &letter, const std::optional<QByteArray> &decoded = std::nullopt);
    [[nodiscard]] Result<void> end();

    [[nodiscard]] ExportFormat format() const { return m_what.format; }
    [[nodiscard]] const ExportOutcome &outcome() const { return m_outcome; }

private:
    Result<void> addRow(const QByteArray &row);

    QIODevice &m_device;
    LettersExport m_what;
    LettersWriter m_writer;
    std::function<QByteArray(const QByteArray &)> m_rowFilter = std::identity();
    ExportOutcome m_outcome;
};

//! A decrypted payload is written only if \a decrypted says so.
[[nodiscard]] letterline::PayloadUse payloadUse(const DeadLetter &letter, bool decrypted);

/*! Writes \a what; blocks, so on a worker. Counts the letters done in \a done. A stop is looked for before each letter
   and before the file takes its place: then the outcome's error is Cancelled, and no file is left. The file is written
   beside its place and renamed (SaveFile), with exportAccess(). Errors: Conflict "file-exists";
   Unavailable "file-is-folder", "file-not-written" with the operating system's words; TooLarge "head-too-large". Then
   ExportOutcome::written tells how far it came. */
[[nodiscard]] ExportOutcome exportLetters(const LettersExport &what, const std::stop_token &stop = {},
                                          std::atomic<qint64> *done = nullptr);

//! The same as bytes, for the clipboard: without a file, and a table without its byte order mark.
struct CopyOutcome
{
    //! TooLarge "too-much-to-copy": it would be more than was allowed; otherwise as of exportLetters().
    std::optional<Error> error = std::nullopt;
    QByteArray bytes = {};
    ExportOutcome outcome = {};
};
//! Blocks, so on a worker. \a most: bytes.
[[nodiscard]] CopyOutcome copyLetters(const LettersExport &what, qsizetype most);

} // namespace dlo
