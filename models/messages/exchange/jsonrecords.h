// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/userfile.h"

#include <QCoreApplication>

#include <optional>

namespace dlo {

/*! Splits a user's file of any size into JSON values, without validating them and holding one at a time. The values
   follow each other (JSON Lines, or pretty-printed as by jq), or are the elements of top-level arrays. */
class JsonRecords
{
    Q_DECLARE_TR_FUNCTIONS(JsonRecords)
public:
    struct Record
    {
        QByteArray bytes = {}; //!< without the white space around it
        qint64 line = 0;
        qint64 column = 0;
        qint64 array = 0; //!< which top-level array it is in, from 1; 0: none

        //! A fault of content at byte \a offset of \c bytes. It names no file.
        [[nodiscard]] FileFault faultAt(qsizetype offset, const QString &sentence) const;
    };

    //! \a device is open and lives longer. A record of more than \a longest bytes ends the reading at once.
    JsonRecords(QIODevice &device, qsizetype longest);

    //! Up to about \a size bytes from the next one that is not white space, without consuming them.
    [[nodiscard]] QByteArrayView peek(qsizetype size);
    //! Call before the first next(). In an array, a wrong bracket or comma is a fault(), because nothing after it is
    //! certain.
    void readArrays() { m_readsArrays = true; }
    [[nodiscard]] std::optional<Record> next();
    //! Skips what is left of a multi-line record that turned out to be invalid, so that no part passes for a record.
    //! Returns the last line that it skipped, or 0.
    qint64 skipIndentedLines();

    //! Why next() ended early. It names no file.
    [[nodiscard]] const std::optional<FileFault> &fault() const { return m_fault; }
    [[nodiscard]] qint64 bytesRead() const { return m_bytesRead; }

private:
    bool fill();
    //! -1 at the end.
    int current() { return m_at < m_buffer.size() || fill() ? uchar(m_buffer.at(m_at)) : -1; }
    void take(qsizetype size, Record *into = nullptr);
    template <typename Stops>
    void takeUntil(Stops stops, Record *into);
    void skipSpace();
    bool findElement();
    void takeString(Record &record);
    void takeContainer(Record &record);
    bool refuse(const QString &sentence);

    userfile::TextReader m_text;
    qsizetype m_longest;
    QByteArray m_buffer;
    qsizetype m_at = 0;
    qint64 m_bytesRead = 0;
    qint64 m_line = 1;
    qint64 m_column = 1;
    bool m_readsArrays = false;
    bool m_isInArray = false;
    qint64 m_arrays = 0;
    std::optional<FileFault> m_fault;
};

} // namespace dlo
