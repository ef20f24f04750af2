// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

#include <map>
#include <vector>

namespace dlo {

struct PastDepth
{
    EpochMs at = 0;
    qint64 depth = 0;
    EpochMs step = 60'000; //!< the interval between the broker's samples

    bool operator==(const PastDepth &) const = default;
};

using PastDepths = std::map<QString, std::vector<PastDepth>>; //!< by queue, oldest first

//! Depth samples that the broker took itself, to fill the chart for the time in which the program took none.
class DepthArchive
{
public:
    virtual ~DepthArchive() = default;
    //! Times and queues for which the broker has no data are left out. \a to is the present. Requests may be billed.
    virtual QCoro::Task<Result<PastDepths>> pastDepths(QStringList queues, EpochMs from, EpochMs to) = 0;
    //! A sentence for the user about an error of pastDepths(). Empty if there is nothing that the user could do.
    [[nodiscard]] virtual QString explain([[maybe_unused]] const Error &error) const { return {}; }
};

} // namespace dlo
