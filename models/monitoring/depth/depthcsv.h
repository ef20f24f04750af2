// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "monitoring/depth/depthreader.h"

#include <stop_token>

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

   Returns the number of rows. Nothing is left of a file that was not finished. */
[[nodiscard]] Result<qint64> write(const QString &name, DepthFileReader &reader, EpochMs from, EpochMs to,
                                   const std::stop_token &stop);

} // namespace dlo::depthcsv
