// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/failurefinder.h"
#include "support/fakebroker.h"

#include <QDateTime>

namespace dlo::test {

/*! A FIFO queue of messages that have only their content, which says what they are like: "dated" ones state a failure
    time, "id" ones have a message ID, and "transient" and "priority" ones are that. */
class ForgetfulBroker : public FakeBroker
{
public:
    ForgetfulBroker()
    {
        BrokerInfo own = FakeBroker::info();
        Capabilities &can = own.capabilities;
        can.removal = RemovalReach::RowOnly;
        can.settlement = Settlement::Acknowledge;
        can.identity = Identity::Weak;
        can.deduplication = Deduplication::None;
        can.reading = ReadEffect::Received;
        can.removesByReceipt = true;
        setInfo(own);
        pages.always([this](const LetterQuery &, const LetterCursor &) { return LetterPage{.letters = list()}; });
        reservations.always([this](const DeadLetter &letter) {
            return queue.contains(contentOf(letter.rowId)) ? Reservation::Held : Reservation::Gone;
        });
        removes.always([this](const DeadLetter &letter) {
            return RemoveReceipt{.status = queue.removeOne(contentOf(letter.rowId)) ? RemoveStatus::Removed
                                                                                    : RemoveStatus::Gone};
        });
        pushes.always(
            [](const PushItem &item) { return PushReceipt{.transactionId = item.transactionId, .to = item.to}; });
    }
    [[nodiscard]] std::vector<DeadLetter> list() const
    {
        std::vector<DeadLetter> letters;
        QHash<QString, int> numbers;
        for (const QString &content : queue) {
            DeadLetter &letter = letters.emplace_back();
            letter.rowId = QStringLiteral("%1-%2-of-%3").arg(content).arg(++numbers[content]).arg(queue.count(content));
            letter.address.queue = QStringLiteral("orders.dlq");
            letter.sourceQueue = QStringLiteral("orders");
            letter.payload = Slice::of(content.toUtf8());
            letter.messageId = content.contains(u"id") ? content : QString();
            if (content.contains(u"dated"))
                letter.statedFailedAt = m_failedAt;
        }
        return letters;
    }
    [[nodiscard]] std::optional<Twins> twinsOf(const LetterKey &key) const override
    {
        return Twins{contentOf(key.rowId), key.rowId.section(u'-', 3).toInt()};
    }
    std::shared_ptr<FailureFinder> failureFinder() override { return std::make_shared<Finder>(*this); }

    QStringList queue;
    std::optional<EpochMs> started = QDateTime::currentMSecsSinceEpoch() - 3'600'000;

private:
    class Finder final : public FailureFinder
    {
    public:
        explicit Finder(ForgetfulBroker &broker)
            : FailureFinder(broker)
            , m_started(broker.started)
        { }
        [[nodiscard]] bool isVolatile() const override { return true; }
        QCoro::Task<std::optional<EpochMs>> startedAt() override { co_return std::as_const(m_started); }
        [[nodiscard]] bool isPersistent(const DeadLetter &letter) const override
        {
            return !letter.rowId.contains(u"transient");
        }
        [[nodiscard]] bool keepsItsPlace(const DeadLetter &letter) const override
        {
            return !letter.rowId.contains(u"priority");
        }

    private:
        std::optional<EpochMs> m_started;
    };
    static QString contentOf(const QString &rowId) { return rowId.section(u'-', 0, 0); }

    EpochMs m_failedAt = QDateTime::currentMSecsSinceEpoch() - 600'000;
};

} // namespace dlo::test
