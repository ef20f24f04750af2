// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "brokers/progress/destinationcopies.h"
#include "brokers/progress/failurequeues.h"

#include <QJsonObject>

namespace dlo {

//! What is known about one destination of one redrive. The journal keeps it, and only the broker's reader interprets
//! it.
struct ProgressHistory
{
    //! From before the first copy was sent. Empty if that read failed, or an earlier release sent the copies.
    QJsonObject baseline = {};
    //! What the checks since the last copy have shown. They may be days apart, and from different processes.
    QJsonObject samples = {};

    //! Of \c baseline: the destination's part of ProgressReader::receiptsSince(), if it is from after the last copy.
    static constexpr QLatin1StringView receiptsMember{"/receipts"};
};

/*! Answers whether the consumers have passed the copies of a redrive. Each broker has its own.

    Passed needs positive evidence: a counter or offset that has moved past the copies, for every group that failed.
    An empty queue or a lag of zero is not enough, because counts are late, and copies expire or are skipped.

    An observed Passed is final. After any other answer, also an estimate, later checks ask again. An estimate is
    withdrawn by answering something else, which takes evidence against it: newer traffic is none.

    One reader serves one check, so it may cache responses. GUI thread; keep it alive during a call. It may outlive
    the broker. */
class ProgressReader
{
public:
    virtual ~ProgressReader() = default;

    //! Whether baseline() is of use. It delays the first copy of every redrive to a queue.
    [[nodiscard]] virtual bool needsBaseline() const { return false; }
    /*! The counters of a destination, just before the copies are sent. Needs no read(). Of \a planned, only the queue,
        the groups and the names of the partitions are reliable. Empty: not available. */
    virtual QCoro::Task<QJsonObject> baseline([[maybe_unused]] DestinationCopies planned, [[maybe_unused]] EpochMs now)
    {
        co_return {};
    }

    //! Reads what all destinations of \a routes have in common.
    virtual QCoro::Task<Result<void>> read(QSet<failurequeues::Route> routes) = 0;
    //! After read(), which began at \a now. That is the only clock to use.
    virtual QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                             EpochMs now)
        = 0;
    //! After read(), for the preview of a canary. \a planned has no times, IDs or offsets.
    virtual QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies *planned) = 0;
    //! Needs no read(), and may be called again and again. \a copies are planned or have just been sent.
    virtual QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) = 0;
    /*! For a paced run: before its first copy, and then whenever the consumers have taken a step. \a copies are all
        that it has sent to one queue. A call without any starts the observation anew. */
    virtual QCoro::Task<Result<UnfiledFailures>> unfiledFailures([[maybe_unused]] const DestinationCopies *copies)
    {
        co_return UnfiledFailures();
    }
    /*! By queue and partition: the offset after the last copy that the connection has sent at \a time or later, where
        the copies' IDs do not have it. Makes no request. Only with needsBaseline(). */
    [[nodiscard]] virtual QMap<QString, QMap<QString, qint64>> receiptsSince(EpochMs /*time*/) const { return {}; }
};

} // namespace dlo
