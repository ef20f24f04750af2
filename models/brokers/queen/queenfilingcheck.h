// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"
#include "brokers/queen/queenfiling.h"

#include <map>

namespace dlo::queen {

//! When a verification and a paced run ask for FilingEvidence, and what they remember. Part of a ProgressReader.
class FilingCheck
{
public:
    explicit FilingCheck(FilingEvidence evidence)
        : m_evidence(std::move(evidence))
    { }

    //! Members for ProgressHistory::baseline.
    QCoro::Task<QJsonObject> baseline() const;
    //! Passed stays only with evidence that the failures were filed.
    QCoro::Task<Result<ConsumerProgress>> qualify(ConsumerProgress progress, const DestinationCopies *copies,
                                                  ProgressHistory *history, EpochMs now) const;
    //! See ProgressReader::unfiledFailures(). Only the first step waits for the statistics.
    QCoro::Task<Result<UnfiledFailures>> ofRun(const DestinationCopies *copies);

private:
    struct Watch
    {
        std::optional<UnfiledCounter> before = std::nullopt;
        EpochMs statisticsDueAt = 0; //!< 0: they were not needed so far
        bool hasEvidence = false; //!< for a step
    };

    FilingEvidence m_evidence;
    std::map<QString, Watch> m_watches; //!< by destination
};

} // namespace dlo::queen
