// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/planscope.h"

#include <QUrl>

namespace dlo {

//! The connection that a plan is made for.
struct PlanConnection
{
    QString broker = {}; //!< JournalEntry::broker
    QString name = {};
    QUrl url = {};
    BrokerInfo info = {};
    std::vector<Queue> queues = {}; //!< as far as they are known
};

/*! A plan while it is being made: the selected messages, the user's choices, and the defaults for everything else. The
    review and the commands both fill one. A value; any thread. */
class PlanDraft
{
public:
    enum class Problem : std::uint8_t
    {
        TooManyMessages,
        NoReason,
        NoQueue,
        NoPartition,
        NoFifoGroup,
        PartitionIsNoNumber,
        QueueHasOuterSpace,
        PartitionHasOuterSpace,
        InvalidHeaders,
        IsEnvelope,
    };
    //! A single message, as the editor has it.
    struct Message
    {
        DeadLetter shown = {}; //!< decrypted and unwrapped
        QByteArray payload = {}; //!< for a republish
        std::optional<std::vector<Header>> headers = std::nullopt; //!< edited
        bool isUnwrapped = false;
        bool isEnvelope = false; //!< \c payload looks encrypted, and needs PlanChoices::sendsEnvelope
    };

    //! A new plan for the messages of \a selected, whose head is ignored. \a client is not kept, and may be null.
    PlanDraft(PlanConnection connection, const Broker *client, SavedPlan selected, PlanChoices choices);
    //! It stays bound to the broker and time that it was made for.
    [[nodiscard]] static PlanDraft ofPlan(PlanConnection connection, const Broker *client, const SavedPlan &plan);
    //! For a new review, on this connection. With \a isItsBroker, it stays bound to its account.
    [[nodiscard]] static PlanDraft reopened(PlanConnection connection, const Broker *client, const SavedPlan &plan,
                                            bool isItsBroker);
    //! A single action, which is no run. \a listed: as the broker listed it, which is what the journal keeps.
    [[nodiscard]] static PlanDraft ofMessage(PlanConnection connection, const Broker *client, RedriveAction action,
                                             const DeadLetter &listed, Message message);

    [[nodiscard]] const PlanChoices &choices() const { return m_choices; }
    void setChoices(PlanChoices choices) { m_choices = std::move(choices); } //!< the action stays
    void setConnection(PlanConnection connection); //!< as it is now; the plan stays bound to what it was made for
    [[nodiscard]] const SavedPlan &selected() const { return m_selected; }
    [[nodiscard]] const Message *message() const { return m_message.get(); } //!< null unless ofMessage()
    [[nodiscard]] const Capabilities &can() const { return m_connection->info.capabilities; }
    [[nodiscard]] const RepublishRules &rules() const { return m_rules; }

    //! What follows is complete only while this is false.
    [[nodiscard]] bool needsScope() const { return !m_scope || !m_scope->holdsFor(m_choices); }
    [[nodiscard]] PlanScope findScope(const std::stop_token &stop = {}) const; //!< see PlanScope::of()
    void setScope(PlanScope scope);
    [[nodiscard]] const PlanScope *scope() const { return m_scope.get(); }
    //! Whether the messages need withReadingSources() before the scope is found.
    [[nodiscard]] bool mayNeedSources() const;
    //! The result of withReadingSources() for selected().
    void setSources(PlannedLetters letters);
    //! For a caller without a list of queues: finds the scope, and looks up the queues that the defaults depend on.
    QCoro::Task<> complete(Broker *broker, std::stop_token stop);

    [[nodiscard]] RedriveAction action() const { return m_selected.head.action; }
    [[nodiscard]] bool pushes() const;
    [[nodiscard]] const PlannedLetters &letters() const;
    //! Some dead letters are of one message, and each would make a copy that every consumer group receives.
    [[nodiscard]] bool wouldCopyTwice() const;
    [[nodiscard]] Change change() const; //!< with the marks of its decoders
    [[nodiscard]] bool keepsOriginals() const;
    [[nodiscard]] bool deletesLiveMessages() const; //!< unless it keeps the originals
    [[nodiscard]] std::optional<Destination> destination() const; //!< nothing: each message's source
    //! To show in a field. Unlike the default of destination(), it may be a guess.
    [[nodiscard]] std::optional<Destination> proposedDestination() const;
    [[nodiscard]] QString partitionIn(const QString &queue) const; //!< the default for a single message
    [[nodiscard]] RunOptions defaultPace() const;
    [[nodiscard]] std::vector<Header> sentHeaders() const; //!< of a single message

    //! Why it cannot be run as it is. What only the broker or the journal can tell is left to the Preflight.
    [[nodiscard]] std::optional<Problem> problem() const;
    [[nodiscard]] std::optional<Problem> destinationProblem() const;
    [[nodiscard]] SavedPlan plan() const;
    [[nodiscard]] RedriveRequest request() const; //!< of a single message

private:
    [[nodiscard]] bool lacksSources() const;
    [[nodiscard]] QStringList decisiveQueues() const;

    std::shared_ptr<const PlanConnection> m_connection;
    RepublishRules m_rules;
    SavedPlan m_selected; //!< its head has what no choice replaces
    PlanChoices m_choices;
    std::shared_ptr<const Message> m_message;
    std::shared_ptr<const PlanScope> m_scope;
};

} // namespace dlo
