// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/topiccensus.h"
#include "brokers/kafka/topiclog.h"
#include "brokers/logposition.h"

namespace dlo::kafka {

//! Its token has the topic's ID, its end offsets, the last records that were seen, and its census.
class TopicPosition final : public LogPosition
{
public:
    TopicPosition(TopicLog log, std::vector<LastSeen> seen, TopicCensus census, bool continuesEarlier);

    /*! The end offsets in \a token, by partition. Empty unless it is a position in \a log. With \a restoresCensus, the
     * topic takes over the census of the token. */
    static QCoro::Task<std::optional<QHash<int, qint64>>> endsOf(std::shared_ptr<KafkaConnection> connection,
                                                                 QByteArray token, TopicLog log,
                                                                 bool restoresCensus = false);

    [[nodiscard]] QByteArray token() const override;
    [[nodiscard]] bool continuesEarlier() const override { return m_continuesEarlier; }
    [[nodiscard]] bool mayHaveLostRecords() const override { return m_log.era.expired(); }
    [[nodiscard]] std::optional<Handling> stateOf(int partition, qint64 offset) const override;

private:
    TopicLog m_log;
    std::vector<LastSeen> m_seen;
    TopicCensus m_census;
    bool m_continuesEarlier;
};

} // namespace dlo::kafka
