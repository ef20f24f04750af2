// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/error.h"
#include "base/core/turns.h"

#include <QHash>

namespace dlo::kafka {

/*! Keeps overlapping sends in order. A broker refuses a whole batch that is over the topic's size limit, and its
 * records would be sent again behind later ones. So the records in flight never exceed that limit together. GUI thread.
 */
class ProduceOrder
{
public:
    const std::shared_ptr<Turns> turns = std::make_shared<Turns>();

    //! For whoever has the turn. Returns the record's number.
    QCoro::Task<quint64> admit(qint64 bytes, qint64 limit)
    {
        while (m_bytes > 0 && m_bytes + bytes > limit) {
            const auto room = m_room = std::make_shared<Wakeup>();
            co_await *room;
        }
        m_bytes += bytes;
        co_return quint64(++m_latest);
    }

    void release(qint64 bytes)
    {
        m_bytes -= bytes;
        if (const auto room = std::exchange(m_room, nullptr))
            room->open();
    }

    //! False if a later record was stored in that partition first.
    bool noteStored(const QString &topic, int partition, quint64 number)
    {
        quint64 &latest = m_stored[{topic, partition}];
        latest = std::max(latest, number);
        return latest == number;
    }

    //! Shared by the sends that have started so far. Set once one of them has lost the cluster.
    [[nodiscard]] std::shared_ptr<std::optional<Error>> outage()
    {
        if (!m_outage || m_outage->has_value())
            m_outage = std::make_shared<std::optional<Error>>();
        return m_outage;
    }

private:
    std::shared_ptr<std::optional<Error>> m_outage;
    qint64 m_bytes = 0;
    quint64 m_latest = 0;
    std::shared_ptr<Wakeup> m_room;
    QHash<std::pair<QString, int>, quint64> m_stored;
};

} // namespace dlo::kafka
