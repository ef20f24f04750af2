// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghpeeker.h"
#include "brokers/progress/countreader.h"

namespace dlo::ezgh {

/*! Reads the counts in the queue list. If consumers keep a destination busy, it also peeks at the oldest message: a
    peek lists messages in every state by send time, so one that is newer than the copies shows that they have left. */
class EzghProgress final : public CountReader
{
public:
    EzghProgress(Broker &broker, std::shared_ptr<EzghPeeker> peeker);

private:
    QCoro::Task<Result<Samples>> readSamples(QStringList destinations) override;
    QCoro::Task<std::optional<bool>> hasOldMessages(const DestinationCopies *copies, const CountSample *sample,
                                                    ProgressHistory *history, EpochMs now) override;

    QPointer<Broker> m_broker;
    std::shared_ptr<EzghPeeker> m_peeker;
};

} // namespace dlo::ezgh
