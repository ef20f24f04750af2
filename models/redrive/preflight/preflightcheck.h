// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "brokers/actionpreview.h"
#include "brokers/progress/blockage.h"
#include "messages/names/messagenamer.h"
#include "redrive/payloadrecovery.h"
#include "redrive/preflight/checkedmessage.h"
#include "redrive/preflight/preflightreport.h"
#include "redrive/preflight/presencecheck.h"
#include "redrive/redriver.h"
#include "redrive/send/idempotencykeys.h"

#include <QFuture>

#include <stop_token>

namespace dlo {

struct PastActions;
struct SourceEvents;

//! The dead letters that the window or a command has loaded.
struct LoadedList
{
    //! Unless it is None, a preview reads the DLQ only if a delete can cascade.
    enum class Coverage : std::uint8_t
    {
        None,
        Plan, //!< it has the planned messages
        Queues, //!< it has all dead letters of their queues
    };

    std::shared_ptr<const EntryList> entries = nullptr;
    Coverage coverage = Coverage::None;
    bool isCurrent = false; //!< it was read for this plan a moment ago, so even a dry run need not read again
};

//! What was read from the broker. Successive preflights of the same messages can share it.
struct PreflightReadings
{
    std::shared_ptr<PresenceCheck> presence = std::make_shared<PresenceCheck>();
    std::shared_ptr<PayloadRecovery::Recovered> payloads = nullptr; //!< null: not kept
    std::optional<std::vector<Queue>> queues = std::nullopt;
    std::optional<std::vector<ConsumerGroup>> groups = std::nullopt;
    QHash<QString, QueueRole> roles = {};
    QHash<QString, bool> isStandard = {}; //!< by queue; false also if the lookup failed
    std::optional<Job<Overtaking>> overtakesListed = std::nullopt;
    LoadedList::Coverage coverage = LoadedList::Coverage::None; //!< of the list that overtakesListed compares
    bool needsBrokerList = false; //!< once one preflight does, none goes back to the older LoadedList
    std::optional<QHash<LetterKey, int>> redrives = std::nullopt; //!< repeatfailures::redriveCounts()
    std::optional<IdempotencyKeys> keys = std::nullopt;
    std::shared_ptr<const PastActions> pastActions = nullptr;
    QHash<QString, std::shared_ptr<const SourceEvents>> sourceEvents = {}; //!< by destination
    bool hasSearchedForCopies = false; //!< of recent redrives; those that were found are in the journal
    bool hasRecordedFailures = false; //!< RepeatFailureCheck::recordFailures()
    Finding::Rows narrowedRows = {};
    std::shared_ptr<PreflightReadings> narrowed = nullptr;

    //! For a plan with only these \a rows. What does not depend on the selection is not read again.
    [[nodiscard]] std::shared_ptr<PreflightReadings> narrowedTo(const Finding::Rows &rows);
};

//! What the checks of one preflight share. It outlives their pending calls.
struct PreflightContext
{
    //! One reading of each queue serves all messages.
    static constexpr std::chrono::hours readingAge{24};

    //! The other consumer groups in which a message has failed. For a worker.
    using SiblingSource = std::function<QStringList(const LetterKey &)>;
    //! The harm of acting on those of these rows that a decision keeps waiting. For a worker.
    using WaitSource = std::function<std::vector<Finding>(const RedrivePlan &, const Finding::Rows &)>;

    std::shared_ptr<const RedrivePlan> plan;
    Redriver::Origin origin;
    QPointer<Journal> journal;
    QPointer<Broker> broker = nullptr;
    Capabilities can = {};
    std::shared_ptr<ActionPreview> preview = nullptr; //!< may be null
    std::shared_ptr<PreflightReadings> readings = std::make_shared<PreflightReadings>();
    LoadedList listed = {};
    SiblingSource unlistedSiblings = {}; //!< beside those in \c listed; may be null
    WaitSource waits = {}; //!< may be null
    std::vector<Blockage> blockages = {};
    OriginalPlaces places = {};
    IdempotencyKeys keys = {};
    std::optional<MessageNamer> namer = std::nullopt; //!< for findings; by default without decrypted values
    bool isDryRun = true;
    bool isPresenceUnchecked = false; //!< some messages were not looked up in the DLQ
    EpochMs startedAt = 0;
    std::stop_source stop = {};
    PreflightReport report = {};
    std::function<void()> progressed = {}; //!< while the checks finish

    void noteSourceRead(qint64 messages)
    {
        report.sourceRead += messages;
        if (progressed && !stop.stop_requested())
            progressed();
    }

    [[nodiscard]] bool usesLoadedList() const
    {
        return (!isDryRun || listed.isCurrent) && listed.entries && listed.coverage != LoadedList::Coverage::None
            && can.reading == ReadEffect::None && !readings->needsBrokerList;
    }
    //! How often the message was redriven before, by its own count or by the journal.
    [[nodiscard]] int redrivesOf(const CheckedMessage &message) const;
    //! It is known to have failed after a redrive.
    [[nodiscard]] bool isCopy(const CheckedMessage &message) const;
    //! The dead letter as the broker lists it now, if the plan has left out its decrypted payload.
    [[nodiscard]] std::optional<DeadLetter> decryptedLetter(const CheckedMessage &message) const;
    QCoro::Task<std::shared_ptr<const PastActions>> pastActions() const; //!< read once, and never null
    //! It goes into a DLQ: its own, or a parking one.
    [[nodiscard]] bool isRestore(const CheckedMessage &message) const
    {
        return message.request.isParking || (can.deadLetterQueues && message.queue() == message.letter().address.queue);
    }
};

//! One aspect of a preflight, which has its own state and adds its findings to the report. GUI thread.
class PreflightCheck
{
public:
    explicit PreflightCheck(PreflightContext &context)
        : m_context(context)
    { }
    Q_DISABLE_COPY_MOVE(PreflightCheck)
    virtual ~PreflightCheck() = default;

    //! A message that the run would process, in the run's order. Must be quick.
    virtual void add(const CheckedMessage &message) = 0;
    //! A message that would be refused or skipped, and so stays in the DLQ.
    virtual void addLeft(RedriveLanes::Row /*row*/) { }
    //! A message that the run would refuse, with its verdict.
    virtual void addRefused(const CheckedMessage & /*message*/) { }
    //! After the last message. The checks finish side by side, so none may rely on another's part of the report.
    virtual QCoro::Task<> finish() = 0;

protected:
    [[nodiscard]] PreflightContext &context() const { return m_context; }
    [[nodiscard]] const RedrivePlan &plan() const { return *m_context.plan; }
    [[nodiscard]] const Capabilities &can() const { return m_context.can; }
    [[nodiscard]] Broker *broker() const { return m_context.stop.stop_requested() ? nullptr : m_context.broker.get(); }
    [[nodiscard]] PreflightReport &report() const { return m_context.report; }
    [[nodiscard]] Findings &findings() const { return m_context.report.findings; }

private:
    PreflightContext &m_context;
};

} // namespace dlo
