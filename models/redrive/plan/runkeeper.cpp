// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/runkeeper.h"

#include "base/core/job.h"
#include "messages/exchange/letterswriter.h"
#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "journal/runtable.h"
#include "redrive/plan/keptplan.h"
#include "redrive/plan/planreader.h"
#include "redrive/pacing/failedcopies.h"
#include "redrive/plan/planwriter.h"
#include "redrive/preflight/journalqueries.h"
#include "redrive/redriverunner.h"
#include "redrive/redrivelanes.h"
#include "base/core/errorcode.h"
#include "brokers/messageidentity.h"
#include "base/platform/privatefiles.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSet>

#include <algorithm>
#include <limits>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Leaves in \a rest what waits still, and counts the others. False: some of it would overtake a letter in doubt.
bool takeOut(RunKeeper::Rest &rest, QHash<QString, Step> steps, const std::vector<repeatfailures::Returned> &toResend,
             const std::vector<JournalEntry> &unfinished)
{
    QSet<LetterKey> awaited; // resolving will tell their outcome soon
    for (const JournalEntry &entry : unfinished) {
        if (rest.plan.head.pace.keepOrder && verdictCodeOf(entry.note) == VerdictCode::TooEarly)
            awaited.insert(entry.letter);
    }
    std::vector<DeadLetter> left;
    QSet<LetterKey> sent;
    for (const repeatfailures::Returned &each : toResend) { // withReturned() puts each copy in place of its original
        steps.remove(each.planned.toString());
        sent.insert(each.failure);
    }
    QSet<QString> counted; // a letter may be in the plan twice
    QHash<RedriveLanes::Partition, Step> stopped;
    for (DeadLetter letter : rest.plan.letters) {
        const QString key = letter.key().toString();
        const auto step = steps.constFind(key);
        const auto state = step == steps.cend() ? RowState::NotStarted : runtable::stateOf(rest.run.action, *step);
        if (state == RowState::NotStarted) {
            left.push_back(std::move(letter));
        } else if (!counted.contains(key)) {
            counted.insert(key);
            if (state == RowState::Duplicate || state == RowState::SentNotRemoved || state == RowState::Done)
                sent.insert(letter.key());
            if (state == RowState::SentNotRemoved)
                ++rest.deferred[addressOf(letter.key()).value_or(letter.key())];
            rest.before.set(state, rest.before.of(state) + 1);
            if ((rest.plan.head.pace.stopPartition && (state == RowState::Unknown || state == RowState::Refused))
                || awaited.contains(letter.key()))
                stopped.insert(RedriveLanes::partitionOf(letter), *step);
        }
    }
    bool overtakes = false;
    const auto skipped = std::erase_if(left, [&](const DeadLetter &letter) {
        const auto by = stopped.constFind(RedriveLanes::partitionOf(letter));
        overtakes = overtakes || (by != stopped.cend() && *by != Step::Refused);
        return by != stopped.cend();
    });
    rest.before.set(RowState::Skipped, qsizetype(skipped));
    rest.plan.letters = PlannedLetters::resumed(std::move(left), std::move(sent));
    // The canary stays: that some were sent does not tell that they lived.
    return !overtakes;
}

void putInPlace(SavedPlan &plan, const FailedCopies::ByRow &copies)
{
    PlanParts &parts = plan.head.parts;
    for (const auto &[row, copy] : copies.asKeyValueRange()) {
        plan.failedCopies.insert(copy.key());
        if (!parts.isEmpty())
            parts.ofMessage.insert(copy.key(), parts.ofMessage.value(plan.letters.key(row)));
    }
    std::vector<DeadLetter> letters;
    std::ranges::copy(plan.letters.withReplaced(copies), std::back_inserter(letters));
    plan.letters = PlannedLetters::resumed(std::move(letters), plan.letters.sentEarlier() - plan.failedCopies);
}

//! Gives what reads the payloads from the kept file, if the run is to read them from there: the file that the plan came
//! from may be replaced meanwhile. Without a file name nothing is kept.
Result<RedrivePlan::LetterFor> writeKept(const PlanWriting &what)
{
    if (what.file.isEmpty())
        return RedrivePlan::LetterFor();
    const QString folder = QFileInfo(what.file).absolutePath();
    if (!QDir().mkpath(folder))
        return fail(notWritten(folder));
    platform::restrictToOwner(folder);
    const auto written = writePlan(what);
    if (written.error)
        return fail(*written.error);
    if (!what.plan.whole || written.leftOut > 0 || written.masked > 0)
        return RedrivePlan::LetterFor();
    const auto kept = openPlan({.file = what.file, .payloadsHeld = 0});
    return kept ? kept->whole : RedrivePlan::LetterFor();
}

std::unexpected<Error> runStopped()
{
    return fail({.kind = ErrorKind::Cancelled, .code = u"stopped"_s});
}

} // namespace

RunKeeper::RunKeeper(RedriveRunner *run, Journal &journal, RunRecord record, Attended attended)
    : QObject(run)
    , m_run(run)
    , m_journal(&journal)
    , m_record(std::move(record))
    , m_attended(attended)
{
    m_pace.setSingleShot(true);
    m_pace.setInterval(notePace);
    connect(&m_pace, &QTimer::timeout, this, &RunKeeper::note);
}

QCoro::Task<Result<void>> RunKeeper::begin(SavedPlan plan)
{
    const QPointer<RunKeeper> self(this);
    const QPointer<Journal> journal(m_journal);
    m_record.action = plan.head.action;
    m_record.name = plan.head.name;
    m_record.keepsOrder = plan.head.pace.keepOrder;
    m_record.counts = {};
    m_record.counts.add(qsizetype(plan.letters.size()));
    if (const auto purged = co_await journalqueries::isBeingPurged(journal, m_record.broker, plan.letters);
        !purged || *purged)
        co_return fail(purged.error_or(
            Error{.kind = ErrorKind::Conflict, .code = ErrorCode::BeingPurged, .component = Component::Program}));
    if (!self)
        co_return runStopped();
    const QString folder = keptplan::folderOf(*m_journal);
    const QString file = plan.head.hasDecryptedValues() ? QString() : keptplan::newName(folder);
    const MessageDecoder decoder = MessageDecoder::of(m_run ? m_run->redriver().broker() : nullptr);
    const auto written
        = co_await onWorker(writeKept, PlanWriting{.file = file, .plan = std::move(plan), .decoder = decoder});
    if (!written)
        co_return fail(written.error());
    if (self && journal && m_run) {
        m_record.planFile = file;
        if (*written && m_run->state() == RedriveRunner::State::Ready)
            m_run->setWhole(*written);
        const auto counts = m_record.counts;
        const auto id = co_await journal->beginRun(m_record);
        if (!id) {
            keptplan::forget(file, folder);
            co_return fail(id.error());
        }
        if (self && m_run) {
            m_record.id = *id;
            follow();
            co_return Result<void>();
        }
        if (journal)
            std::ignore = co_await journal->noteRun(*id, RunRecord::State::Stopped, counts);
    }
    keptplan::forget(file, folder);
    co_return runStopped();
}

void RunKeeper::goOn(const Rest &rest)
{
    m_record = rest.run;
    m_before = rest.before;
    if (const PlanHead &head = rest.plan.head;
        head.pace.keepOrder && !head.pace.stopPartition && head.action != RedriveAction::Remove)
        m_before.overtaken
            = std::max(m_before.overtaken, m_before.of(RowState::Unknown) + m_before.of(RowState::Refused));
    connect(&m_run->redriver(), &Redriver::finished, this,
            [this, deferred = rest.deferred](const Verdict &verdict) mutable {
                const LetterKey address = addressOf(verdict.letter).value_or(verdict.letter);
                for (int rows = verdict.removed && verdict.takesOthers ? deferred.take(address) : 0; rows > 0; --rows)
                    m_before.move(RowState::SentNotRemoved, RowState::Done);
            });
    follow();
}

void RunKeeper::follow()
{
    m_run->setRun(m_record.id);
    connect(m_run, &RedriveRunner::progressed, this, [this] {
        if (const qsizetype overtaken = counts().overtaken;
            std::exchange(m_record.counts.overtaken, overtaken) != overtaken)
            note(); // after a crash, the entries give the other counts, but not this one
        else if (!m_pace.isActive() && !m_ended)
            m_pace.start();
    });
    const auto look = [this] {
        if (m_attended == Attended::No)
            return;
        if (m_run->state() == RedriveRunner::State::Finished)
            end(RunRecord::State::Ended);
        else if (m_run->state() == RedriveRunner::State::Cancelled)
            end(RunRecord::State::Stopped);
        else if (m_run->state() == RedriveRunner::State::Paused)
            note(); // it may be left so
    };
    connect(m_run, &RedriveRunner::stateChanged, this, look);
    look(); // it may have been stopped while its plan was written
    // Left without an end: the session is closed, or the program. It can be gone on with.
    m_leaving = connect(m_run, &QObject::destroyed, m_journal,
                        [journal = m_journal, id = m_record.id] { journal->leaveRun(id); });
}

void RunKeeper::leave()
{
    m_ended = true;
    if (disconnect(m_leaving) && m_journal)
        m_journal->leaveRun(m_record.id);
}

RedriveCounts RunKeeper::counts() const
{
    RedriveCounts all = m_run->counts();
    for (int state = 0; state < int(RowState::Repeated); ++state)
        all.set(RowState(state), all.of(RowState(state)) + m_before.of(RowState(state)));
    all.alsoRemoved += m_before.alsoRemoved;
    all.possibleDuplicates += m_before.possibleDuplicates;
    // A message that is left out again after a resume counts once.
    const auto leftOut = [](const RedriveCounts &in) { return in.of(RowState::Refused) + in.of(RowState::Skipped); };
    const qsizetype sum = m_before.overtaken + m_run->overtaken();
    const qsizetype repeated = std::min(
        {leftOut(m_record.counts) - leftOut(m_before), sum - leftOut(all), m_before.overtaken, m_run->overtaken()});
    all.overtaken = sum - std::max<qsizetype>(repeated, 0);
    all.set(RowState::Skipped, all.of(RowState::Skipped) + m_skipped);
    return all;
}

bool RunKeeper::hasRest() const
{
    const RedriveCounts all = counts();
    return all.of(RowState::NotStarted) > 0 || m_run->haltReason() == HaltReason::FailedAgain
        || (m_run->state() != RedriveRunner::State::Finished && all.of(RowState::Unknown) > 0);
}

QCoro::Task<Result<void>> RunKeeper::settle()
{
    m_ended = true;
    m_pace.stop();
    if (!m_journal)
        co_return runStopped();
    const RedriveCounts all = counts();
    if (hasRest())
        co_return co_await m_journal->noteRun(m_record.id, RunRecord::State::Open, all);
    co_return co_await close(m_journal, m_record, RunRecord::State::Ended, all);
}

void RunKeeper::note()
{
    if (m_ended || !m_run || !m_journal)
        return;
    m_journal->noteRun(m_record.id, RunRecord::State::Open, counts());
}

void RunKeeper::end(RunRecord::State state)
{
    if (std::exchange(m_ended, true) || !m_journal)
        return;
    m_pace.stop();
    close(m_journal, m_record, state, counts());
}

QCoro::Task<Result<void>> RunKeeper::close(QPointer<Journal> journal, RunRecord record, RunRecord::State state,
                                           RedriveCounts counts)
{
    const QString folder = keptplan::folderOf(*journal);
    const auto noted = co_await journal->noteRun(record.id, state, counts);
    // As long as the journal says that something waits, the plan is needed.
    if (noted) {
        co_await onWorker(keptplan::forget, record.planFile, folder);
    }
    co_return noted;
}

QCoro::Task<Result<RunKeeper::Rest>> RunKeeper::take(QPointer<Journal> journal, qint64 id, Returned copies)
{
    const auto taken = co_await journal->takeOverRun(id);
    if (!taken)
        co_return fail(taken.error());
    Error error{.kind = ErrorKind::Conflict, .code = ErrorCode::RunNotKept, .component = Component::Program};
    if (journal && !taken->planFile.isEmpty()) {
        const PlanOpening what{.file = taken->planFile};
        auto plan = co_await onWorker([what] { return openPlan(what); });
        if (!journal)
            co_return runStopped();
        const auto steps = co_await journal->stepsOfRun(id);
        Result<std::vector<repeatfailures::Returned>> toResend;
        if (plan && plan->head.pace.isPaced && copies == Returned::SendAgain
            && removesLetter(plan->head.action, plan->head.removeOriginal))
            toResend = co_await callJournal(journal, repeatfailures::toResend, id, plan->head.pace.keepOrder);
        Result<std::vector<JournalEntry>> unfinished;
        if (journal)
            unfinished = co_await journal->unfinished();
        if (plan && steps && toResend && unfinished && journal) {
            Rest rest{.run = *taken, .plan = *std::move(plan)};
            rest.before.alsoRemoved = taken->counts.alsoRemoved;
            rest.before.possibleDuplicates = taken->counts.possibleDuplicates;
            rest.before.overtaken = taken->counts.overtaken;
            const bool keepsOrder = co_await onWorker([&] { return takeOut(rest, *steps, *toResend, *unfinished); });
            if (!journal)
                co_return runStopped();
            if (!keepsOrder) {
                std::ignore = co_await journal->leaveRun(id);
                co_return fail(
                    {.kind = ErrorKind::Conflict, .code = ErrorCode::OrderInDoubt, .component = Component::Program});
            }
            if (rest.plan.letters.empty() && rest.before.of(RowState::Unknown) == 0)
                std::ignore = co_await close(journal, *taken, RunRecord::State::Ended, rest.before);
            co_return rest;
        }
        error = plan ? steps.error_or(toResend.error_or(unfinished.error_or(closedError()))) : plan.error().error;
    }
    if (journal)
        std::ignore = co_await journal->leaveRun(id);
    co_return fail(error);
}

QCoro::Task<Result<RunKeeper::Rest>> RunKeeper::withReturned(QPointer<Journal> journal, QPointer<Broker> broker,
                                                             Rest rest)
{
    if (!rest.plan.head.pace.isPaced || rest.plan.letters.empty())
        co_return rest;
    if (rest.before.of(RowState::Done) > 0) {
        co_await FailedCopies::search(broker, journal, rest.run);
        if (journal)
            std::ignore = co_await journal->leaveRun(rest.run.id);
        if (!journal)
            co_return runStopped();
        auto again = co_await take(journal, rest.run.id);
        if (!again)
            co_return again;
        rest = *std::move(again);
    }
    if (!journal)
        co_return runStopped();
    FailedCopies failed(*journal);
    const auto plan = std::make_shared<const RedrivePlan>(rest.plan.redrivePlan());
    // After an error, the run tries it again and pauses.
    const auto copies = co_await failed.take(broker, plan, rest.run.id, FailedCopies::Occasion::Resume);
    if (copies && !copies->isEmpty())
        co_await onWorker([&] { putInPlace(rest.plan, *copies); });
    co_return rest;
}

QCoro::Task<Result<void>> RunKeeper::giveUp(QPointer<Journal> journal, qint64 id)
{
    const auto taken = co_await journal->takeOverRun(id);
    if (!taken)
        co_return fail(taken.error());
    if (!journal)
        co_return runStopped();
    co_return co_await close(journal, *taken, RunRecord::State::Stopped, taken->counts);
}

QCoro::Task<void> RunKeeper::sweep(QPointer<Journal> journal)
{
    const QString folder = keptplan::folderOf(*journal);
    const auto runs = co_await journal->runs(std::numeric_limits<int>::max());
    if (!runs)
        co_return;
    QStringList needed;
    for (const RunRecord &run : *runs) {
        if (run.state == RunRecord::State::Open)
            needed << run.planFile;
    }
    co_await onWorker(keptplan::sweep, folder, needed);
}

} // namespace dlo
