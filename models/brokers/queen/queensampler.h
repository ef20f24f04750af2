// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/processedsampler.h"

namespace dlo::queen {

class QueenLink;

/*! Lists completed messages, and those that only other groups have yet to consume, which get the failing group in their
    address. The broker scans a request's whole time range, so that is widened only for a quiet queue. */
class QueenSampler final : public ProcessedSampler
{
public:
    QueenSampler(QueenLink *link, BrokerClock clock)
        : m_link(link)
        , m_clock(std::move(clock))
    { }

    QCoro::Task<std::vector<DeadLetter>> sample(std::vector<DeadLetter> failed) override;

private:
    QueenLink *m_link;
    BrokerClock m_clock;
};

} // namespace dlo::queen
