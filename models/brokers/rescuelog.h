// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>

namespace dlo {

/*! Keeps a message that one more return to its queue would destroy, while the broker client replaces it with a fresh
    copy. After a crash or a failure, the user can restore it. GUI thread. */
class RescueLog
{
public:
    enum class Outcome : std::uint8_t
    {
        Renewed, //!< the copy is confirmed and the original acknowledged
        Doubled, //!< the copy is confirmed, but the original may still be there
        NotRenewed, //!< no copy was made
        Unknown, //!< a copy may have been made
    };

    RescueLog() = default;
    Q_DISABLE_COPY_MOVE(RescueLog)
    virtual ~RescueLog() = default;

    //! False while the connection is locked, unless the user has allowed renewals.
    [[nodiscard]] virtual bool mayRenew() const = 0;
    //! Returns once \a letter is on disk. Also works while the connection is read-only.
    virtual QCoro::Task<Result<qint64>> save(DeadLetter letter) = 0;
    virtual QCoro::Task<> finish(qint64 id, Outcome outcome) = 0;
};

} // namespace dlo
