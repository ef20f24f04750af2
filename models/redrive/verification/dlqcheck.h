// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/verification/dlqsearch.h"
#include "redrive/verification/trackedredrive.h"

namespace dlo {

//! The DLQ reads of one check, and what they prove about each redrive. GUI thread; keep it alive during a call.
class DlqCheck
{
public:
    using Clock = std::function<EpochMs()>;
    enum class Reading : std::uint8_t
    {
        None,
        Harmless, //!< where a read has no side effects, or the DLQ is empty
        All,
    };
    struct Read
    {
        EpochMs beganAt = 0;
        Result<void> result = {};
    };
    using Reads = QHash<QString, Read>; //!< by queue; an empty name stands for all DLQs

    //! \a finder is loaded. \a search has had the open dead letters of \a listed.
    DlqCheck(std::shared_ptr<FailureFinder> finder, FailureFinder::Search settings, std::shared_ptr<DlqSearch> search,
             Reads listed);

    QCoro::Task<> read(const TrackedRedrives *redrives, Reading reading, Clock now);
    //! Reason::None: nothing casts doubt on \a redrive. Repeat failures are in the DlqSearch.
    [[nodiscard]] Verification resultFor(const TrackedRedrive &redrive) const;
    //! Of a read that concerns \a redrive, whether or not its result depends on that yet.
    [[nodiscard]] std::optional<Error> errorFor(const TrackedRedrive &redrive) const;

private:
    [[nodiscard]] FailureFinder::Search searchFor(const TrackedRedrive &redrive, const DestinationCopies &copies) const;
    [[nodiscard]] FailureFinder::Targets targetsOf(const TrackedRedrive &redrive) const;
    [[nodiscard]] std::optional<Read> readOf(const QString &queue) const;

    std::shared_ptr<FailureFinder> m_finder;
    FailureFinder::Search m_settings;
    std::shared_ptr<DlqSearch> m_search;
    Reads m_reads;
};

} // namespace dlo
