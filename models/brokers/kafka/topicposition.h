// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/topiccensus.h"
#include "brokers/kafka/topiclog.h"
#include "brokers/logposition.h"

namespace dlo::kafka {

//! Its token has the topic's ID, its end offsets and its census.
class TopicPosition final : public LogPosition
{
public:
    TopicPosition(TopicLog log, TopicCensus census, bool continuesEarlier);

    /*! The end offsets in \a token, by partition. Empty unless it is a position in \a log. If \a census is given, it
        takes over that of the token. */
    [[nodiscard]] static std::optional<QHash<int, qint64>> endsOf(const QByteArray &token, const TopicLog &log,
                                                                  TopicCensus *census = nullptr);

    [[nodiscard]] QByteArray token() const override;
    [[nodiscard]] bool continuesEarlier() const override { return m_continuesEarlier; }
    [[nodiscard]] std::optional<Handling> stateOf(int partition, qint64 offset) const override;

private:
    TopicLog m_log;
    TopicCensus m_census;
    bool m_continuesEarlier;
};

} // namespace dlo::kafka
