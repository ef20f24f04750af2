// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

namespace dlo {

//! What the broker's topology says about a queue, for its icon and tooltip. A value that is cheap to compare.
class QueueNotes
{
public:
    enum class Badge : std::uint8_t
    {
        None,
        DeadLetters,
        Retry,
        Warning,
    };

    QueueNotes() = default;
    explicit QueueNotes(const Queue &queue, const std::vector<ConsumerGroup> &groups = {});

    [[nodiscard]] Badge badge() const;
    [[nodiscard]] QString text() const; //!< translated plain text, one fact a line; may be empty

    [[nodiscard]] std::optional<qint64> backlog() const { return m_backlog; } //!< of a source queue

    bool operator==(const QueueNotes &) const = default;

private:
    [[nodiscard]] QString warning() const;

    QString m_type;
    std::optional<qint64> m_consumers;
    std::optional<qint64> m_backlog;
    QStringList m_sources;
    bool m_errorQueue = false;
    QStringList m_retriesTo;
    bool m_retryStage = false;
    std::optional<qint64> m_retryDelayMs;
    QString m_route;
    DeadLetterFault m_fault = DeadLetterFault::None;
};

} // namespace dlo
