// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthfile.h"
#include "monitoring/depth/depthruns.h"
#include "monitoring/depth/keptpoint.h"

namespace dlo {

/*! Rolls readings up, an hour of a broker at a time and only when it is over, each in one transaction that takes the
   readings away: never twice, whichever process is quicker, and nothing is half done after a kill. A reading of an hour
   that was rolled up already (a clock that was set back) is put with it.

   How long a tier is kept counts from the hours of the last day in which something was read, not from the clock: a
   machine that was off for months, or whose clock was wrong for an afternoon, loses nothing. */
class DepthRollUp
{
public:
    static constexpr int rawHours = 24;
    static constexpr EpochMs minutesKept = 14 * depthDay;
    static constexpr EpochMs hoursKept = 90 * depthDay;
    static constexpr EpochMs temporaryKept = depthDay; //!< after the last reading of a temporary broker

    //! \a mostBytes: the file is not to be larger. Then the oldest goes, of the finest tier first.
    DepthRollUp(DepthFile &file, qint64 mostBytes)
        : m_file(file)
        , m_mostBytes(mostBytes)
    { }
    //! All hours that are over at \a now, and removes what is not to be kept any longer.
    Result<void> run(EpochMs now);

    //! What was read of \a broker and is not rolled up: where its series stand before, and what to take() of it.
    static Result<DepthRuns> runsOf(DepthFile &file, qint64 broker);
    static Result<void> take(DepthFile &file, qint64 broker, EpochMs from, EpochMs to, DepthRuns &runs);

private:
    Result<void> rollHour(qint64 broker, EpochMs hour);
    Result<void> rollSeries(qint64 series, EpochMs hour, const KeptPoints &fresh);
    Result<void> removeOld(EpochMs now);
    Result<void> removeTemporary(EpochMs now);
    Result<void> fitSize();
    Result<bool> removeOldest(DepthTier tier);
    Result<void> giveBack();
    Result<qint64> usedBytes();
    Result<KeptPoints> load(DepthTier tier, qint64 series, EpochMs begin);
    Result<void> store(DepthTier tier, qint64 series, EpochMs begin, const KeptPoints &points);

    DepthFile &m_file;
    qint64 m_mostBytes;
};

} // namespace dlo
