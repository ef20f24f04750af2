// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/ezgh/ezghroutes.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <QHash>

#include <optional>
#include <vector>

namespace dlo::ezgh {

//! A queue as the API tells of it: with ids (brokers-http.md 1.2, 1.6). Everything but the id may be missing.
struct QueueRow
{
    struct Redrive
    {
        QString deadLetterQueue = {}; //!< id
        int maxReceiveCount = 1;

        bool operator==(const Redrive &) const = default;
    };

    QString id = {};
    QString name = {};
    std::optional<bool> fifo = std::nullopt;
    std::optional<Redrive> redrive = std::nullopt;
    std::optional<qint64> retentionSeconds = std::nullopt;
    std::optional<qint64> messages = std::nullopt; //!< lying in it, in whatever state
    std::optional<qint64> inFlight = std::nullopt;

    bool operator==(const QueueRow &) const = default;
};

struct QueueRows
{
    std::vector<QueueRow> queues = {};
    QString next = {}; //!< cursor; empty: the end
};

/*! Reads an answer of ListQueues. Rows without an id are left out. Error Malformed ("wrong-member" and those of
   JsonAnswer). */
[[nodiscard]] Result<QueueRows> readQueues(QByteArray body, const EzghRoutes &routes);

/*! The queues of a project, by id and by name: the API takes ids, people read names. A queue without a name goes by its
   id; where several have one name, each goes by the name with its id behind it. A value; any thread. */
class Directory
{
public:
    Directory() = default;
    explicit Directory(std::vector<QueueRow> rows);

    [[nodiscard]] const std::vector<QueueRow> &rows() const { return m_rows; }
    [[nodiscard]] bool isEmpty() const { return m_rows.empty(); }
    //! Null: there is none of this name. An id is taken too.
    [[nodiscard]] const QueueRow *find(const QString &nameOrId) const;
    //! What to show for \a id; the id itself when no such queue is known.
    [[nodiscard]] QString nameOf(const QString &id) const;
    //! The dead-letter queues: what policies name, known or not, sorted, each once (1.2, "therefore").
    [[nodiscard]] QStringList deadLetterQueueIds() const;
    //! As the rest of the program knows them. Counts are those of a dead-letter queue only.
    [[nodiscard]] std::vector<Queue> queues() const;
    //! True when the list told a count of at least one.
    [[nodiscard]] bool tellsCounts() const;

private:
    std::vector<QueueRow> m_rows;
    QHash<QString, qsizetype> m_byId;
    QHash<QString, qsizetype> m_byName; //!< of what is shown
    QHash<QString, QString> m_shown; //!< by id
};

//! The body of UpdateQueue: sets a policy or, without one, removes it (1.2). \a deadLetterQueue is an id.
[[nodiscard]] QByteArray writePolicy(const std::optional<QueueRow::Redrive> &redrive);

/*! Why UpdateQueue would refuse, before it is asked: "unknown-queue", "own-dead-letter-queue", "queue-type-mismatch",
   "receive-count" (1.2); empty: it may be asked. A type that is not told is left to the broker. */
[[nodiscard]] QString policyRefusal(const Directory &directory, const QString &queue, const RedrivePolicy &policy);

} // namespace dlo::ezgh
