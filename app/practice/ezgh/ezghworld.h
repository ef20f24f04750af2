// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/ezgh/ezghentities.h"
#include "practice/ids.h"

#include <expected>
#include <functional>
#include <set>

namespace dlo::practice {

inline std::unexpected<EzghRefusal> ezghRefusal(int status, const char *code, const char *message)
{
    return std::unexpected(EzghRefusal{.status = status, .code = code, .message = message});
}

inline std::unexpected<EzghRefusal> ezghNoSuchQueue()
{
    return ezghRefusal(404, "queue_not_found", "there is no such queue");
}

/*! Queues, messages and redrives with the rules of EZGH Cloud Queues (brokers-http.md 1.2 to 1.5). The time is whatever
   the clock says. Not thread-safe: its owner holds a lock. */
class EzghWorld
{
public:
    using Clock = std::function<qint64()>; //!< milliseconds since 1970
    template <typename T>
    using Done = std::expected<T, EzghRefusal>;
    using Queues = std::map<QByteArray, EzghQueue>;

    EzghWorld(quint64 seed, Clock clock);

    static constexpr int mostPeeks = 10; //!< of a queue, in a second (1.4)
    static constexpr int mostRows = 100;

    //! Messages that a redrive looks at in a second.
    void setRedriveRate(int perSecond) { m_rate = perSecond; }
    [[nodiscard]] qint64 now() const { return m_clock(); }
    //! What the time brings: messages expire, redrives go on. Called before anything is looked at.
    void advance();

    QByteArray addQueue(const QByteArray &name, bool fifo, qint64 retentionSeconds);
    [[nodiscard]] EzghQueue *queue(const QByteArray &id);
    [[nodiscard]] const Queues &queues() const { return m_queues; }
    [[nodiscard]] EzghQueue *named(const QByteArray &name);
    Done<void> setPolicy(const QByteArray &queueId, std::optional<EzghPolicy> policy);
    Done<void> deleteQueue(const QByteArray &queueId);

    struct Sending
    {
        QByteArray body = {};
        EzghMessage::Attributes attributes = {};
        QByteArray group = {};
        qint64 sentMs = 0; //!< 0: now
        qint64 delayMs = 0;
    };
    QByteArray send(EzghQueue &queue, Sending sending);
    //! Hides what it hands out; what was received too often goes to the dead-letter queue instead.
    std::vector<EzghMessage> receive(EzghQueue &queue, int most, qint64 hiddenMs);
    Done<void> remove(EzghQueue &queue, const QByteArray &receipt);
    void purge(EzghQueue &queue) { queue.messages.clear(); }
    //! As a failing consumer would have brought it about, and as if it had happened at \a atMs (0: now).
    void bury(EzghQueue &source, EzghQueue::Messages::key_type message, qint64 atMs = 0);
    //! A dead letter in \a deadQueue whose source is \a sourceId, whether there is such a queue or not.
    QByteArray addDeadLetter(EzghQueue &deadQueue, const QByteArray &sourceId, Sending sending, qint64 buriedMs = 0);
    //! Somebody has received it and works on it.
    void hide(EzghQueue &queue, const QByteArray &messageId, qint64 untilMs);

    struct Page
    {
        std::vector<const EzghMessage *> messages = {};
        QByteArray next = {}; //!< null: the end
    };
    //! Written into the audit, and limited.
    Done<Page> peek(EzghQueue &queue, int limit, const QByteArray &cursor);
    [[nodiscard]] const std::vector<EzghAudit> &audit() const { return m_audit; }

    Done<const EzghRedrive *> startRedrive(const QByteArray &queueId, std::optional<QByteArray> destination);
    //! Newest first.
    [[nodiscard]] std::vector<const EzghRedrive *> redrives(const QByteArray &queueId) const;

private:
    void expire(EzghQueue &queue);
    void advance(EzghRedrive &redrive);
    //! True when it was moved; false when it is skipped. Nothing: it is not there any more.
    std::optional<bool> moveBack(EzghRedrive &redrive, const EzghQueue::Messages::key_type &key);
    [[nodiscard]] std::set<QByteArray> blockedGroups(const EzghQueue &queue) const;
    [[nodiscard]] bool servesAsDeadLetterQueue(const QByteArray &queueId) const;

    Clock m_clock;
    IdSource m_ids;
    Queues m_queues;
    std::vector<EzghRedrive> m_redrives;
    std::vector<EzghAudit> m_audit;
    int m_rate = 500; // 1.5
};

//! RFC 3339 in UTC with whole seconds (1.1).
[[nodiscard]] QByteArray isoSeconds(qint64 ms);

} // namespace dlo::practice
