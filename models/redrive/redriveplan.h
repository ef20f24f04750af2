// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/registeredschema.h"
#include "base/core/result.h"
#include "journal/verdict.h"
#include "redrive/plannedletters.h"
#include "base/core/secret.h"
#include "redrive/republishrules.h"

#include <QByteArray>
#include <QCoroTask>
#include <QHash>

#include <chrono>
#include <expected>
#include <functional>
#include <optional>
#include <vector>
#include <span>

namespace dlo {

//! So many letters first; then it is waited, and looked whether they died again.
struct Canary
{
    int letters = 1; //!< that must have been sent, 1 or more
    std::chrono::milliseconds wait{std::chrono::minutes(1)};
};

//! Stops when more than this share of the last letters that ended was not sent as asked. In a paced run, it also
//! limits the share of a step that may fail again.
struct FailureLimit
{
    double share = 0.2; //!< above 0, at most 1
    int among = 20; //!< of so many; nothing is said before that many have ended

    bool operator==(const FailureLimit &) const = default;
};

//! How fast, in which order, and when to stop.
struct RunOptions
{
    static constexpr int mostConcurrency = 64;
    int concurrency = 8; //!< requests under way, 1 to mostConcurrency
    //! \c concurrency is only the start: SendWindow follows the broker's response time.
    bool isAutomatic = false;
    //! Letters a second; exact within 5 % over two seconds or longer, as long as the broker keeps up. Above 0.
    std::optional<double> perSecond = std::nullopt;
    //! The messages of one partition are sent oldest first.
    bool keepOrder = false;
    //! After a letter that was not sent nothing more of its partition begins: code "partition-stopped".
    bool stopPartition = false;
    //! Of a letter to which certainly nothing happened, for what may pass: 1 or more.
    int attempts = 3;
    std::optional<FailureLimit> failureLimit = std::nullopt;
    std::optional<Canary> canary = std::nullopt;
    //! Sends growing steps, and slows down or pauses when too many of their copies fail again. See RunPacer.
    bool isPaced = false;
    //! For so long after a pause, a paced run tries by itself whether the consumer has recovered.
    std::optional<std::chrono::milliseconds> retryFor = std::nullopt;

    static constexpr qsizetype mostUnpaced = 20; //!< messages, by default
    static constexpr std::chrono::days longestRetry{7};
};

//! How a new plan starts out: in order wherever the broker has one, FIFO groups stopping at a failure, and an automatic
//! concurrency that starts lower where a crash leaves outcomes to resolve by hand. Goes through all \a letters.
//! \a queues: see needOrder().
[[nodiscard]] RunOptions defaultPace(RedriveAction action, const Capabilities &can, const PlannedLetters &letters,
                                     const std::vector<Queue> &queues = {},
                                     const std::optional<Destination> &to = std::nullopt);

/*! What is to be done to many letters: a value, and frozen. Nothing that arrives later is taken in. The letters share
   the bytes of the pages they came in. */
struct RedrivePlan
{
    //! The bytes to push for a letter, or why it is left alone. Called on a worker,
    //! several at a time.
    using PayloadFor = std::function<std::expected<QByteArray, LetterRefusal>(const DeadLetter &letter)>;
    //! What a change makes of a message.
    struct Content
    {
        QByteArray payload = {};
        std::optional<std::vector<Header>> headers = std::nullopt; //!< nothing: its own
    };
    //! \a destination: the queue that the plan names, if any. Called like a PayloadFor.
    using ChangeFor = std::function<std::expected<Content, LetterRefusal>(
        const DeadLetter &letter, const RepublishRules &rules, const QString &destination)>;
    //! The whole letter, with its payload, for one of \c letters that is held without; or the code of why it cannot be
    //! had. Called on a worker, several at a time. "plan-file-changed" and "plan-file-not-read" concern the others too:
    //! the run halts with them.
    using LetterFor = std::function<std::expected<DeadLetter, LetterRefusal>(const DeadLetter &letter)>;

    //! The person's decryption keys. Called at the first envelope that the broker does not decrypt.
    using KeySource = std::function<QCoro::Task<std::vector<Secret>>()>;

    RedriveAction action = RedriveAction::Replay;
    PlannedLetters letters = {};
    //! For letters that are held without their payloads, as those of a large plan file are. Empty: they are as they
    //! are.
    LetterFor whole = {};
    //! Where they go; nothing: each to where it came from. Without a partition each keeps its own there; with
    //! Capabilities::numbersPartitions only in its source queue, and not with partitionByKey.
    std::optional<Destination> to = std::nullopt;
    bool removeOriginal = true; //!< for Republish
    PayloadFor payload = {}; //!< for Republish and Push; empty: each letter's own bytes
    QString reason = {}; //!< for Remove
    Overrides overrides = {};
    RunOptions pace = {};
    // As in RedriveRequest:
    std::optional<std::vector<Header>> headers = std::nullopt;
    IdScheme ids = IdScheme::Shared;
    QString account = {};
    KeySource keys = {};
    EpochMs madeAt = 0; //!< PlanHead::madeAt; 0: not known
    //! Of Replay and Remove: the plain letters lack their payloads, which RunLauncher reads from the broker for the
    //! trash.
    bool payloadsAtBroker = false;
    bool changesOriginal = true; //!< \c payload is given RepublishRules::unwrapped() instead of the whole letter
    //! Used instead of \c payload. It has the connection's schemas and decoders, and may change headers too.
    ChangeFor change = {};

    CopyOptions copy = {};
    bool isAddressed = false; //!< \c to is final, also without a partition
    bool replacesPayloads = false; //!< or headers, with bytes that were made outside this program
    QSet<QByteArray> constants = {}; //!< Change::constants()
    Spelling spelling = {}; //!< that its change was made with
    bool hasDecryptedValues = false; //!< ChangeSpecification::decrypted
    //! Destinations from which a repeat failure reaches no DLQ, by the preflight. No read can verify what goes there.
    QSet<QString> unverifiable = {};
    //! Those of \c letters that are the run's own copies, which have failed again. They have the change already.
    QSet<LetterKey> failedCopies = {};
    bool followsDecisions = false; //!< remembered decisions have chosen the messages, and nobody looks at each
    //! If the messages are treated differently: a plan without messages for each destination, change, reason and
    //! CopyOptions. Ask partFor() for those.
    std::shared_ptr<const std::vector<RedrivePlan>> parts = nullptr;
    QHash<LetterKey, quint32> partOfMessage = {}; //!< an index into \c parts
    static constexpr QLatin1StringView partitionByKey{"key"};

    //! The plan whose only request is \a request.
    [[nodiscard]] static RedrivePlan of(const RedriveRequest &request);
    //! The request for one of \c letters. \a readable: the same letter with a payload that was recovered or decrypted.
    //! For a worker when needsWorker().
    [[nodiscard]] std::expected<RedriveRequest, LetterRefusal> requestFor(const DeadLetter &letter,
                                                                          const RepublishRules &rules,
                                                                          const std::optional<DeadLetter> &readable
                                                                          = std::nullopt) const;

    //! What holds for this one of \c letters: one of \c parts, or this plan if it has none.
    [[nodiscard]] const RedrivePlan &partFor(const LetterKey &key) const;
    [[nodiscard]] const RedrivePlan &partFor(size_t row) const { return parts ? partFor(letters.key(row)) : *this; }
    [[nodiscard]] std::span<const RedrivePlan> allParts() const; //!< likewise
    //! Each of \a byRow takes the place and the part of the message in its row.
    void replaceLetters(QHash<quint32, DeadLetter> byRow);

    //! Messages that we make are sent, and payloadOf() is asked.
    [[nodiscard]] bool pushes() const { return action == RedriveAction::Republish || action == RedriveAction::Push; }
    //! Where \a letter goes.
    [[nodiscard]] Destination destinationOf(const DeadLetter &letter) const;
    //! The letter with all that there is of it: itself, or by \c whole, which is for a worker then (needsWorker()).
    [[nodiscard]] std::expected<DeadLetter, LetterRefusal> wholeOf(const DeadLetter &letter) const;
    //! Getting this letter and its payload is for a worker.
    [[nodiscard]] bool needsWorker(const DeadLetter &letter) const;
    //! A letter's own bytes, as they are pushed when nothing changes them. Codes as payloadOf().
    [[nodiscard]] static std::expected<QByteArray, LetterRefusal> ownPayload(const DeadLetter &letter);
    //! What would be pushed for the whole \a letter: code "no-payload" (the list told none), "payload-left-out" (it was
    //! decrypted, and was not written into the file that the plan comes from) or "not-decryptable" (an envelope would
    //! be taken for what is in it) without a PayloadFor. Any thread.
    [[nodiscard]] std::expected<QByteArray, LetterRefusal> payloadOf(const DeadLetter &letter) const;
};

} // namespace dlo
