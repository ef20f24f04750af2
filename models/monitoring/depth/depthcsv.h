// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "monitoring/depth/keptpoint.h"
#include "base/core/savefile.h"

namespace dlo::depthcsv {

/*! Depths as a table for spreadsheets (RFC 4180, see CsvRow), times as UTC in ISO 8601. One row a point:

    queue, consumer group   empty: the whole queue
    from, until             of its first sample and its last one
    least, most, last       letters
    arrived, departed, redriven   letters since the row before
    samples                 that it stands for
    oldest failure          as of the last sample; empty: not known
    after a gap             1: nothing is known of the time right before it, else 0
    source                  observed, broker or rebuilt (DepthOrigin); only observed rows have samples

   Nothing is left of a file that was not finished. */
class File
{
public:
    explicit File(const QString &name);
    Result<void> open();
    bool add(const DepthKey &key, const KeptPoint &point); //!< false: it could not be written
    Result<qint64> finish(); //!< rows

private:
    SaveFile m_file;
    qint64 m_rows = 0;
};

} // namespace dlo::depthcsv
