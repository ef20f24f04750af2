// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/moves.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <QCoroTask>
#include <QHash>

#include <chrono>
#include <memory>

// The optional parts of the broker contract. A broker that has one returns it from the accessor in Broker, and keeps it
// alive as long as itself. Capabilities says whether this server and credential allow it.
namespace dlo {

class RedriveSearch;

//! The broker's own redrive of one letter: Ability::Replay and ReplayElsewhere.
class Replayer
{
public:
    virtual ~Replayer() = default;
    //! Without \a to, back to where it came from.
    virtual QCoro::Task<Result<ReplayReceipt>> replay(DeadLetter letter, std::optional<Destination> to) = 0;
};

//! Ability::Purge.
class Purger
{
public:
    virtual ~Purger() = default;
    //! Removes every dead letter of \a queue, or of one \a group of it, including those that nobody has listed. Names
    //! are exact. Rejected without a request: "empty-name", "cannot-be-addressed".
    virtual QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) = 0;
};

//! Server-side redrive of a whole DLQ: Ability::MoveAll, MoveAllElsewhere and CancelMove.
class QueueMover
{
public:
    virtual ~QueueMover() = default;
    //! Returns the running move if there is one (MoveTask::joined). Not idempotent: a lost response is
    //! Error::mayHaveHappened, and moves() shows what happened.
    virtual QCoro::Task<Result<MoveTask>> startMove(MoveRequest request) = 0;
    //! The progress of \a task.
    virtual QCoro::Task<Result<MoveTask>> move(MoveTask task) = 0;
    //! The moves out of \a queue that the broker still reports, newest first.
    virtual QCoro::Task<Result<std::vector<MoveTask>>> moves(QString queue) = 0;
    //! What was moved stays moved.
    virtual QCoro::Task<Result<MoveTask>> cancelMove(MoveTask task) = 0;
    //! For MoveRequest::mostPerSecond. 0: it is ignored.
    [[nodiscard]] virtual int highestRate() const { return 0; }
};

//! Ability::SetPolicy.
class PolicyEditor
{
public:
    virtual ~PolicyEditor() = default;
    //! Sets or clears the redrive policy of \a queue. Rejected without a request: "own-dead-letter-queue",
    //! "queue-type-mismatch" (standard against FIFO), "receive-count" (not 1 to 1,000), "unknown-queue".
    virtual QCoro::Task<Result<void>> setPolicy(QString queue, std::optional<RedrivePolicy> policy) = 0;
};

//! Undoes a handled mark.
class Reopener
{
public:
    virtual ~Reopener() = default;
    //! False: the record was open already. NotFound: the broker no longer has it.
    virtual QCoro::Task<Result<bool>> reopen(LetterKey letter) = 0;
};

//! What a scan of one queue says about the copies that this program pushed there.
struct CopyScan
{
    struct Copy
    {
        EpochMs sentAt = 0; //!< by its sender's clock
        QString messageId = {};
    };
    enum class Gap : std::uint8_t
    {
        Hidden, //!< an open transaction hides the end
        Removed, //!< retention or compaction may have removed a copy
    };

    QHash<QString, QList<Copy>> copies = {}; //!< by transaction id, in no order
    QHash<QString, Gap> gaps = {}; //!< by partition: why a missing copy proves nothing there
};

//! Resolves an unknown outcome on a broker whose queues can be read without side effects.
class CopyFinder
{
public:
    virtual ~CopyFinder() = default;
    //! The earliest time that a copy can carry which was pushed with \a headers at \a sentAt or later.
    [[nodiscard]] virtual EpochMs earliestTime(EpochMs sentAt, const std::vector<Header> &headers) const = 0;
    //! Reads everything in \a queue that can be a copy with an earliestTime() of \a since or later.
    virtual QCoro::Task<Result<CopyScan>> scan(QString queue, EpochMs since) = 0;
    //! For so long after its sender has given up or died, a push may still take effect.
    virtual QCoro::Task<Result<std::chrono::milliseconds>> settleTime() = 0;
    //! Finds the copies of other people for an action on so many \a messages, where a redrive leaves the dead letter in
    //! place. Null: the broker shows in another way what others have redriven.
    [[nodiscard]] virtual std::shared_ptr<RedriveSearch> searchRedrives(qsizetype /*messages*/) { return nullptr; }
};

//! An event that a consumer recorded at the broker while it processed a message.
struct TraceEvent
{
    std::optional<EpochMs> at = std::nullopt;
    QString type = {};
    QString group = {};
    QStringList names = {};
    QString data = {}; //!< JSON; a long value is cut
};

struct MessageTraces
{
    std::vector<TraceEvent> events = {}; //!< newest first
    bool hasOlder = false;
};

class TraceSource
{
public:
    virtual ~TraceSource() = default;
    virtual QCoro::Task<Result<MessageTraces>> traces(DeadLetter letter) = 0;
};

enum class CurlOf : std::uint8_t
{
    Read,
    Replay,
    Remove,
    Push
};

//! Requests as shell commands, for brokers that speak HTTP.
class CurlExporter
{
public:
    virtual ~CurlExporter() = default;
    //! The credential is written as a variable. Quoted so that no text of the letter can become a command.
    [[nodiscard]] virtual QString curl(CurlOf what, const DeadLetter &letter) const = 0;
};

//! RouteMissing "not-in-this-version": the result of an action whose interface the broker lacks.
[[nodiscard]] Error missingAbilityError();

} // namespace dlo
