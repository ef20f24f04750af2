// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/redrivesearch.h"
#include "redrive/send/action.h"

#include <QDeadlineTimer>
#include <QPointer>

namespace dlo {

/*! Finds the messages of one action or run that someone else has already redriven, by their copies in the destination.
    The preflight and the run both ask it. Copies that this journal has sent are left to the journal, which knows
    whether their dead letters were reopened since. One call at a time; keep it alive meanwhile. GUI thread. */
class ForeignCopies
{
public:
    struct Message
    {
        const RedriveRequest *request = nullptr;
        const PushItem *item = nullptr;
    };
    using SendTimes = std::vector<std::optional<EpochMs>>;

    //! \a broker: JournalEntry::broker. \a messages: how many there will be in all.
    ForeignCopies(Journal *journal, QString broker, qsizetype messages);

    //! For each message: when its latest copy was sent. Nothing: none was seen.
    QCoro::Task<SendTimes> find(QPointer<Broker> broker, std::vector<Message> messages);
    //! Concludes the prepared actions that have a copy, unless the user wants them sent again. Those whose destination
    //! did not answer fail, so that a run tries them again.
    QCoro::Task<> refuseRedriven(Batch batch);
    //! The destinations that may have copies that were not seen.
    [[nodiscard]] const QSet<QString> &partlySearched() const { return m_partlySearched; }
    //! The transient error for which the latest find() could not read this destination, if any.
    [[nodiscard]] std::optional<Error> failure(const QString &queue) const
    {
        return m_search ? m_search->failure(queue) : std::nullopt;
    }

    //! Whether \a copy, a RedriveSearch::candidates() of \a message, is a redrive of that message.
    [[nodiscard]] static bool isCopyOf(const RedriveSearch::Copy &copy, const Message &message);
    //! For Verdict::earlier.
    [[nodiscard]] static PriorRemoval redriveAt(EpochMs sentAt);

private:
    QPointer<Journal> m_journal;
    QString m_brokerKey;
    qsizetype m_messages;
    std::shared_ptr<RedriveSearch> m_search;
    QPointer<Broker> m_searchedBroker;
    QDeadlineTimer m_searchExpiry;
    QSet<QString> m_partlySearched;
};

} // namespace dlo
