// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/slice.h"

#include <QFile>
#include <QString>

#include <memory>
#include <mutex>

namespace dlo {

/*! Takes bytes out of memory into a file that no other process can open, and that goes
   with the program, however that ends. What was added is seen through a mapping; the system reads it from the file when
   it is looked at. Any thread. */
class SpillFile
{
public:
    //! In \a folder, which is made if need be; the file with the first add(). The file is the owner's alone to read.
    explicit SpillFile(QString folder);
    ~SpillFile();

    //! The same bytes, kept in the file as long as the page lives; null when the file cannot be made or has no room:
    //! failure() tells, and later calls try again.
    [[nodiscard]] Slice::Page add(const QByteArray &bytes);
    [[nodiscard]] qint64 size() const; //!< bytes in the file
    [[nodiscard]] QString failure() const; //!< of the last add(), as the system words it; empty when it went well

    Q_DISABLE_COPY_MOVE(SpillFile)

private:
    [[nodiscard]] Slice::Page write(const QByteArray &bytes, QString &failure);

    QString m_folder;
    std::mutex m_writing; //!< one after the other; a disk takes its time
    std::unique_ptr<QFile> m_file;
    mutable std::mutex m_mutex; //!< of what is told
    qint64 m_size = 0;
    QString m_failure;
};

} // namespace dlo
