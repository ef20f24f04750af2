// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/countestimate.h"

namespace dlo {

//! Applies CountEstimate to the samples that a broker's subclass reads.
class CountReader : public ProgressReader
{
public:
    [[nodiscard]] bool needsBaseline() const override { return true; }
    QCoro::Task<QJsonObject> baseline(DestinationCopies planned, EpochMs now) override;
    QCoro::Task<Result<void>> read(QSet<failurequeues::Route> routes) override;
    QCoro::Task<Result<ConsumerProgress>> progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                     EpochMs now) override;
    QCoro::Task<Result<ProgressForecast>> forecast(const DestinationCopies *planned) override;
    QCoro::Task<Result<ConsumerBacklog>> backlog(const DestinationCopies *copies) override;

protected:
    using Samples = QHash<QString, CountSample>; //!< by destination

    virtual QCoro::Task<Result<Samples>> readSamples(QStringList destinations) = 0;
    //! For CountSample::hasOldMessages.
    virtual QCoro::Task<std::optional<bool>> hasOldMessages(const DestinationCopies *copies, const CountSample *sample,
                                                            ProgressHistory *history, EpochMs now);

private:
    Samples m_samples;
};

} // namespace dlo
