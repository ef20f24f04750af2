// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QString>

#include <optional>
#include <vector>

namespace dlo {

//! What was observed of one DLQ. An empty value was not observed.
struct QueueMetrics
{
    QString queue = {};
    QString group = {};
    std::optional<qint64> open = std::nullopt;
    bool isFull = false; //!< SurveyedDepth::isFull
    bool isRead = false; //!< completely, so that the age and the causes are known
    std::optional<qint64> undecided = std::nullopt;
    std::optional<qint64> oldestAgeMs = std::nullopt;
    QMap<QString, qint64> causes = {}; //!< messages by masked title
};

// The Prometheus text exposition format 0.0.4, without timestamps, which the textfile collector refuses. Pure.
namespace prometheusoutput {

inline constexpr qsizetype mostCauses = 10; //!< of each DLQ
inline constexpr qsizetype longestCause = 200; //!< characters

//! Without \a queues, the broker was not reached.
[[nodiscard]] QByteArray text(const QString &connection, const std::optional<std::vector<QueueMetrics>> &queues);

} // namespace prometheusoutput

} // namespace dlo
