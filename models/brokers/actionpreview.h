// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/result.h"
#include "brokers/copyrules.h"
#include "brokers/finding.h"

#include <QCoroTask>

#include <chrono>
#include <map>

namespace dlo {

//! A message that an action would publish.
struct PreviewedPush
{
    PushItem item = {};
    std::vector<Header> original = {}; //!< the headers of the dead letter, before any were edited or stripped
    QByteArray unedited = {}; //!< the payload, likewise
    quint32 row = 0; //!< of the plan
};

//! The broker's part of one preview. It changes nothing. GUI thread; keep it alive while a call is pending.
class ActionPreview
{
public:
    struct Pace
    {
        std::optional<double> perSecond = std::nullopt;
        bool hasCanary = false;
    };

    using Reader = std::pair<QString, QString>; //!< a queue, and one of its consumer groups

    ActionPreview() = default;
    Q_DISABLE_COPY_MOVE(ActionPreview)
    virtual ~ActionPreview() = default;

    //! Counts \a push, or returns the error with which Broker::push() would refuse it.
    virtual QCoro::Task<Result<void>> addPush(PreviewedPush push) = 0;
    //! The error with which a replay that makes \a copy would be refused. Its payload is empty if it is not known.
    virtual QCoro::Task<Result<void>> addReplay(PreviewedPush /*copy*/) { co_return Result<void>(); }
    //! After addPush() or addReplay() has accepted the message in \a row: where it failed.
    virtual void addRoute(quint32 /*row*/, const Address & /*from*/) { }
    //! The error with which the action would be refused access to the dead letters of \a queue.
    virtual QCoro::Task<Result<void>> checkAccess(QString /*queue*/) { co_return Result<void>(); }
    //! Counts a dead letter that the action takes from \a queue, even if it puts it back.
    virtual void addRemoval(const QString &queue) = 0;
    //! Once, after the last message.
    virtual QCoro::Task<Findings> finish(Pace pace) = 0;
    //! After the last addPush(): a message that fails again in \a queue reaches no DLQ. \a needsPolicy: the broker
    //! dead-lettered the originals, so their consumer does not move failures itself.
    [[nodiscard]] virtual bool losesFailures(const QString & /*queue*/, bool /*needsPolicy*/) const { return false; }
    //! After finish(): the groups that consume the queues of addRemoval(), with their committed offsets.
    [[nodiscard]] virtual std::vector<ConsumerGroup> dlqConsumers() const { return {}; }
    //! After the last addRoute(): the consumer groups of \a queue that have a filter, and those of the queues that read
    //! it, each with the rows whose copies it may receive.
    [[nodiscard]] virtual QMap<Reader, Finding::Rows> filteredReceivers(const QString & /*queue*/) const { return {}; }
    //! After addPush() or addReplay(): \a queue is \a source, or reads it.
    [[nodiscard]] virtual bool isFedBy(const QString &queue, const QString &source) const { return queue == source; }
    //! What the messages of addPush() showed. These replace the general rules of Capabilities::pushed.
    [[nodiscard]] const std::map<Trait, CopyRules::Rule> &differences() const { return m_differences; }

protected:
    //! A trait counts as kept only if every message keeps it.
    void noteDifference(Trait trait, Fate fate, FateReason whyNotKept)
    {
        if (fate == Fate::Kept)
            m_differences.try_emplace(trait, CopyRules::Rule{fate, FateReason::BytesKept});
        else
            m_differences[trait] = {fate, whyNotKept};
    }

private:
    std::map<Trait, CopyRules::Rule> m_differences;
};

} // namespace dlo
