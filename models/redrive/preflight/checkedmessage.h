// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/payloadspelling.h"
#include "messages/diagnosis/editdamage.h"
#include "redrive/preflight/journalqueries.h"
#include "redrive/preflight/payloadchecks.h"
#include "redrive/preparedmessage.h"
#include "redrive/redrivelanes.h"
#include "redrive/removalguard.h"
#include "redrive/preflight/changetraces.h"

namespace dlo {

//! One message of a plan during a preflight: what the run would send, and what would become of it.
struct CheckedMessage
{
    //! What a worker needs to know of broker and journal.
    struct Rules
    {
        Capabilities can = {};
        Broker::PayloadCheck check = {};
        Secret key = {};
        journalqueries::KnownMessages known = {};
        RepublishRules republish = {};
        std::shared_ptr<AttachedSchemas> schemas = nullptr;
        std::shared_ptr<const RedrivePlan> plan = nullptr;
        QHash<QString, QueueRole> roles = {}; //!< of the destinations that it names
    };

    RedriveLanes::Row row = 0;
    RedriveRequest request = {};
    PreparedMessage message = {};
    Verdict verdict = {};
    bool isOpen = true; //!< nothing is in its way so far
    bool hasRequest = true;
    bool isKnown = false; //!< the journal may have something to say about it
    QStringList groupsInDoubt = {}; //!< IdempotencyKeys::groupsInDoubt()

    // From its payload:
    bool isChanged = false;
    bool isMissed = false; //!< the change leaves the message as it is
    bool isStillInvalid = false; //!< remainingFault()
    bool changesEnvelope = false;
    bool mayBeDecrypted = false;
    bool isPlainText = false; //!< it was encrypted at rest, and is sent as the broker decrypted it
    bool mayBeRounded = false;
    bool dropsSecondFailure = false; //!< failures::dropsSecondFailure()
    bool isPolled = false; //!< failures::isPolled(), on a broker that cannot see that
    SpellingDoubt spelling = SpellingDoubt::None;
    std::vector<const FindingType *> cautions = {}; //!< failures::cautionsFor()
    std::optional<EpochMs> discardedAfter = std::nullopt; //!< of the copy: Failure::discardedAfter
    QStringList replayedRetryState = {};
    AttachedSchemas::Finding schema = {};
    QList<FilledField> filled = {};
    bool isNotCompared = false; //!< it is changed, but outside the sample for \c filled and \c spelling
    QByteArrayList changedPaths = {}; //!< of its payload, then of its headers
    ChangeTraces evidence = {};
    std::optional<EditDamage> damage = std::nullopt;

    // From the broker's list:
    RemovalDecision removal = {};
    QStringList unknownFields = {};
    QStringList otherFailedGroups = {};

    //! Both are for a worker.
    void prepare(const RedrivePlan &plan, const Rules &rules);
    void prepare(RedriveRequest made, const Rules &rules);
    void close(Outcome outcome, const LetterRefusal &why, const std::optional<Error> &error = std::nullopt);
    void failToRead(Error error);

    [[nodiscard]] const DeadLetter &letter() const { return request.letter; }
    [[nodiscard]] const QString &queue() const { return verdict.to.queue; } //!< the destination
    [[nodiscard]] bool isSent() const { return request.action != RedriveAction::Remove; }
    [[nodiscard]] bool isMoved() const; //!< it does not go back to where it came from
    [[nodiscard]] bool isEdited() const; //!< by the user, in its payload or headers

private:
    void inspectCopy(const Capabilities &can);
    void inspectEdit(const RedrivePlan &part, const Rules &rules);
    void checkSchema(const QByteArray &payload, const Rules &rules);
};

} // namespace dlo
