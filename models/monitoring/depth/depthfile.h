// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthtrouble.h"
#include "base/storage/transaction.h"

#include <chrono>
#include <optional>

namespace dlo {

/*! The SQLite file of the kept depths: opened, checked, made, put aside. WAL with synchronous=NORMAL: a power cut may
   cost the last seconds, never the file. Several processes may have it open and write. Where it cannot be used a
   database in memory takes its place, so that there is always one to work on. On one thread.

   brokers:  name, whether it is temporary, and its last reading: when, by which writer, and how far apart two may be
   series:   broker, queue and group; when the last sample that was rolled up was taken and whether it told a depth
   readings: what is not rolled up yet, one row a reading (depthpack)
   chunks:   points of one series and tier (DepthTier), spanOf() in one row (depthpack)
   hours:    the last hours that were rolled up */
class DepthFile : public Database
{
public:
    static constexpr int applicationId = 0x444c4f48; // "DLOH": a database of something else is left alone
    static constexpr int schemaVersion = 1;

    //! An empty \a file name gives a database in memory.
    explicit DepthFile(QString file, std::chrono::milliseconds busyTime = std::chrono::seconds(5));

    //! Nothing when it is open. A file that is corrupt, newer or of another program is put aside; trouble() tells.
    Result<void> open();
    //! For a file that turned out to be corrupt: looks again, and puts it aside when that is so.
    Result<void> reopen();
    [[nodiscard]] const std::optional<DepthTrouble> &trouble() const { return m_trouble; }

    Result<qint64> number(const QString &sql); //!< the first one of its answer

private:
    Result<void> openInMemory();

    QString m_file;
    std::optional<DepthTrouble> m_trouble;
    bool m_reopened = false;
};

} // namespace dlo
