// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/httpmessage.h"

#include <atomic>
#include <limits>

namespace dlo {

/*! Converts between this computer's clock and the one that dates a broker's messages. Messages keep the broker's
    times, which are part of their keys, so convert a local time before you compare it with one.

    Copies share one measurement. Any thread, also after the broker has gone. */
class BrokerClock
{
public:
    //! How far two clocks that cannot be compared are assumed to differ at most.
    static constexpr EpochMs assumedSkew = EpochMs(15) * 60'000;

    //! Changes lead() only if \a sample contradicts it, so that clocks that agree convert exactly.
    void observe(const ClockSample &sample);

    [[nodiscard]] bool isKnown() const { return m_lead && *m_lead != unknownLead; }
    //! How far the broker's clock is ahead; 0 unless isKnown().
    [[nodiscard]] EpochMs lead() const { return isKnown() ? m_lead->load() : 0; }
    //! By how much a converted time may be wrong, apart from a few seconds.
    [[nodiscard]] EpochMs uncertainty() const { return isKnown() ? 0 : assumedSkew; }

    [[nodiscard]] EpochMs fromLocal(EpochMs time) const;
    [[nodiscard]] EpochMs toLocal(EpochMs time) const;
    [[nodiscard]] EpochMs now() const;

private:
    static constexpr EpochMs unknownLead = std::numeric_limits<EpochMs>::min();

    std::shared_ptr<std::atomic<EpochMs>> m_lead = std::make_shared<std::atomic<EpochMs>>(unknownLead);
};

} // namespace dlo
