// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerclock.h"

#include <QDateTime>

namespace dlo {

namespace {

//! A message can state any time.
EpochMs shiftedTime(EpochMs time, EpochMs by)
{
    EpochMs sum = 0;
    return qAddOverflow(time, by, &sum) ? time : sum;
}

} // namespace

void BrokerClock::observe(const ClockSample &sample)
{
    constexpr EpochMs precision = 2000; // a Date header has whole seconds, and servers reuse it for one more
    const EpochMs least = sample.serverTime - sample.receivedAt;
    const EpochMs most = sample.serverTime - sample.sentAt;
    const auto fits = [&](EpochMs value) { return value >= least - precision && value <= most + precision; };
    if (!isKnown() || !fits(lead()))
        *m_lead = fits(0) ? 0 : least;
}

EpochMs BrokerClock::fromLocal(EpochMs time) const
{
    return shiftedTime(time, lead());
}

EpochMs BrokerClock::toLocal(EpochMs time) const
{
    return shiftedTime(time, -lead());
}

EpochMs BrokerClock::now() const
{
    return fromLocal(QDateTime::currentMSecsSinceEpoch());
}

} // namespace dlo
