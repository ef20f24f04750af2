// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queengeneration.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <QHash>
#include <QMap>

// The offsets of 2.x: those of the copies, and those of a consumer group.
namespace dlo::queen {

using Offsets = QMap<QString, qint64>; //!< by partition

//! The body of POST /api/v1/consumer-groups/positions.
[[nodiscard]] QByteArray writePositions(const QString &queue, const QString &group, const QStringList &partitions);
//! Reads its response: the next offset that the group reads, in the partitions where it has a cursor. Any thread.
[[nodiscard]] Result<Offsets> readPositions(const QByteArray &body, Generation generation);

//! Where the copies that this connection has sent end, in the queues that it follows. GUI thread.
class ReceiptLog
{
public:
    void follow(const QString &queue) { m_queues[queue]; }
    //! \a response: to a push or replay with one item for each of \a to. Empty: it was lost.
    void note(const std::vector<Destination> &to, const QByteArray &response);
    //! By queue: the offset after the last copy, in the partitions that got one at \a time or later.
    [[nodiscard]] QMap<QString, Offsets> endsSince(EpochMs time) const;

private:
    struct End
    {
        qint64 offset = 0;
        EpochMs at = 0;
    };
    QHash<QString, QHash<QString, End>> m_queues;
};

} // namespace dlo::queen
