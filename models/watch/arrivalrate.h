// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <deque>
#include <optional>

namespace dlo {

/*! Dead letters that arrived in a minute, from readings of a count: by how much it rose. Plain C++. */
class ArrivalRate
{
public:
    //! The figure for the minute (or the one reading, where they are further apart) before \a at. Nothing when it was
    //! not watched that long, over a gap or longer than \a gapLimit (ms), and when the clock was set back.
    std::optional<qint64> add(EpochMs at, std::optional<qint64> count, EpochMs gapLimit);

private:
    struct Sample
    {
        EpochMs at;
        qint64 count;
    };
    std::deque<Sample> m_samples;
};

} // namespace dlo
