// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sha256.h"
#include "messages/exchange/importformat.h"
#include "messages/exchange/jsonrecords.h"
#include "messages/exchange/lettersfile.h"

#include <deque>
#include <variant>

namespace dlo {

//! Why nothing of a file is imported.
struct ImportFault
{
    /*! For scripts: FileFault::code(), "letters-empty", "letters-cut" (it ends inside the head), "letters-newer",
       "letters-other" (no known format), "plan-file"; of importLetters() also "plan-too-many-letters",
       "plan-too-large", "file-not-written" (the temporary file) and "stopped". */
    QString code = {};
    FileFault where = {};
};

/*! Reads messages in any ImportFormat, one at a time:

        LettersReader reader(device);
        while (const auto item = reader.next()) …   // a message, or why a line gives none
        if (reader.fault()) …                       // it could not be read to its end

    Faults name no file. Any thread, one at a time; blocks while the device does. */
class LettersReader
{
    Q_DECLARE_TR_FUNCTIONS(LettersReader)
public:
    using Item = std::variant<ReadLetter, FileFault>;

    struct Ending
    {
        qint64 problems = 0;
        bool cut = false; //!< an export has a head and no end
        bool changed = false; //!< an export's lines do not match the checksum in its end

        [[nodiscard]] bool isWhole() const { return !cut && !changed && problems == 0; }
    };

    //! \a device is open and lives longer. Reads the first records, and detects the format unless one is \a given.
    explicit LettersReader(QIODevice &device, std::optional<ImportFormat> given = std::nullopt,
                           qsizetype longestRecord = lettersfile::longestLine);

    void acceptIncident() { m_acceptsIncident = true; } //!< before next(); otherwise such a file is refused
    [[nodiscard]] std::optional<Item> next();
    [[nodiscard]] ImportFormat format() const { return m_format; }
    [[nodiscard]] qint64 bytesRead() const { return m_records.bytesRead(); }
    // Complete once next() has given nothing.
    [[nodiscard]] const std::optional<LettersHead> &head() const { return m_head; }
    [[nodiscard]] const QByteArray &incidentHead() const { return m_incidentHead; } //!< empty for any other file
    [[nodiscard]] const std::optional<ImportFault> &fault() const { return m_fault; }
    [[nodiscard]] const Ending &ending() const { return m_ending; }

private:
    using Record = JsonRecords::Record;

    void detect(std::optional<ImportFormat> given);
    [[nodiscard]] bool startsWithArray(std::optional<ImportFormat> given);
    [[nodiscard]] std::optional<Record> nextRecord();
    void read(const Record &record);
    void readExported(const Record &record);
    void readHead(const Record &record, const QString &format);
    void readDumped(const Record &record);
    void rejectInvalid(const Record &record, QByteArrayView checked);
    void reject(FileFault why);
    void refuse(const QString &code, FileFault where);
    [[nodiscard]] static QString sentenceOf(const LineProblem &problem);

    JsonRecords m_records;
    ImportFormat m_format;
    bool m_isDetected;
    std::optional<Record> m_first; //!< read for detection
    std::deque<Item> m_items;
    std::optional<LettersHead> m_head;
    QByteArray m_incidentHead;
    bool m_acceptsIncident = false;
    Sha256 m_hash; //!< of an export's lines so far
    std::optional<FileFault> m_firstArray; //!< among payload lines
    bool m_isArraySuspect = false; //!< the last one is indented, or is the only one and holds objects
    bool m_hasEnded = false;
    Ending m_ending;
    std::optional<ImportFault> m_fault;
};

} // namespace dlo
