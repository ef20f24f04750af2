// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"

#include <QPointer>

namespace dlo {

//! Broker::info() of one client: what the probe found, corrected by later responses. May outlive the client. GUI
//! thread.
class ProbedInfo
{
public:
    explicit ProbedInfo(Broker *broker)
        : m_broker(broker)
    { }

    [[nodiscard]] const BrokerInfo &get() const { return m_info; }
    [[nodiscard]] Permission can(Ability ability) const { return m_info.capabilities.can(ability); }
    //! For the probe: emits nothing.
    [[nodiscard]] BrokerInfo &edit() { return m_info; }
    //! Emits Broker::infoChanged() if this is a change.
    void correct(Ability ability, Reason reason)
    {
        if (can(ability).reason == reason)
            return;
        m_info.capabilities.set(ability, reason);
        if (m_broker)
            Q_EMIT m_broker->infoChanged();
    }

private:
    QPointer<Broker> m_broker;
    BrokerInfo m_info;
};

} // namespace dlo
