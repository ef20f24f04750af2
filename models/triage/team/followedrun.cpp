// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/followedrun.h"

#include "base/core/job.h"
#include "messages/diagnosis/cause.h"
#include "messages/groups/maskedgroups.h"
#include "monitoring/dlq/failurerecords.h"
#include "payload/fields/maskmarker.h"
#include "redrive/redriverunner.h"

namespace dlo {

namespace {

std::optional<RunProgress::State> progressStateOf(const RedriveRunner &run)
{
    using enum RedriveRunner::State;
    if (run.state() == Ready)
        return run.startsAt() ? std::optional(RunProgress::State::Scheduled) : std::nullopt;
    if (run.state() == Cancelling || run.state() == Cancelled || run.state() == Finished)
        return std::nullopt;
    if (run.isInBackground())
        return RunProgress::State::Waiting;
    return run.state() == Paused ? RunProgress::State::Paused : RunProgress::State::Running;
}

} // namespace

FollowedRun::FollowedRun(RedriveRunner &run, const MaskRules &masks)
    : QObject(&run)
    , m_run(run)
    , m_masks(masks + MaskRules::builtIn())
{
    connect(&run, &RedriveRunner::stateChanged, this, [this] { count({}); });
    connect(&run, &RedriveRunner::progressed, this, &FollowedRun::count);
}

QCoro::Task<> FollowedRun::sort()
{
    const QPointer self(this);
    const size_t rows = m_rows = m_run.plan().letters.size();
    m_sorted = {};
    const auto sortRows
        = [letters = m_run.plan().letters, masks = m_masks, decoder = MessageDecoder::of(m_run.redriver().broker())] {
              constexpr qint64 maskedPerCause = 10;
              Sorted sorted;
              QHash<RunProgress::Place, quint32> known;
              for (size_t row = 0; row < letters.size(); ++row) {
                  const LetterEntry message = letters.entry(row);
                  const RunProgress::Place place(message.queue(), causeOf(message, decoder));
                  if (!known.contains(place)) {
                      known.insert(place, quint32(sorted.causes.size()));
                      sorted.causes.push_back({.place = place, .shared = place.second});
                  }
                  Cause &cause = sorted.causes[sorted.causeOfRow.emplace_back(known.value(place))];
                  if (++cause.planned > maskedPerCause)
                      continue;
                  const bool isSecret = (message.protection() != Protection::Plain || decoder.hasDecrypted())
                      && mayQuotePayload(message, place.second, decoder);
                  const QString shared = isSecret ? maskmarker::text : maskedCause(message, masks, decoder);
                  if (shared != place.second && shared != cause.shared) // each may show what the other hides
                      cause.shared = cause.shared == place.second ? shared : maskmarker::text;
              }
              return sorted;
          };
    Sorted sorted = co_await onWorker(sortRows);
    if (!self || rows != m_rows)
        co_return;
    m_sorted = std::move(sorted);
    m_hasEnded.assign(rows, false);
    m_isSent.assign(rows, false);
    count({});
}

void FollowedRun::count(const QList<qsizetype> &rows)
{
    m_uncounted += rows;
    if (m_rows != m_run.plan().letters.size()) // a run may be narrowed until it starts
        return void(sort());
    if (m_sorted.causeOfRow.empty())
        return;
    for (const qsizetype row : std::exchange(m_uncounted, {})) {
        const RowState state = m_run.row(row).state;
        Cause &cause = m_sorted.causes[m_sorted.causeOfRow[size_t(row)]];
        const auto note = [row](std::vector<bool> &flags, qint64 &sum, bool flag) {
            sum += int(flag) - int(flags[size_t(row)]);
            flags[size_t(row)] = flag;
        };
        note(m_hasEnded, cause.ended, state != RowState::NotStarted && state != RowState::UnderWay);
        note(m_isSent, cause.sent, state == RowState::Done);
    }
    Q_EMIT changed();
}

std::optional<RunProgress> FollowedRun::progress(Causes causes) const
{
    // The latest tries of a waiting run are in the DLQ again, and it will resend them. Which ones is not known here.
    constexpr qint64 mostFailedTries = 20;
    const auto state = progressStateOf(m_run);
    if (!state)
        return std::nullopt;
    RunProgress progress{.run = m_run.run(),
                         .broker = m_run.redriver().origin().broker,
                         .action = m_run.plan().action,
                         .state = *state,
                         .done = m_run.counts().ended(),
                         .total = m_run.counts().matched(),
                         .nextTry = m_run.startsAt() ? m_run.startsAt() : m_run.retries().due()};
    for (const Cause &cause : m_sorted.causes) {
        // The counts of the DLQ lag behind a run that is sending.
        qint64 covered = cause.planned - (*state == RunProgress::State::Running ? 0 : cause.ended);
        if (*state == RunProgress::State::Waiting)
            covered += std::min(cause.sent, mostFailedTries);
        if (covered > 0)
            progress.messages[{cause.place.first, causes == Causes::Shared ? cause.shared : cause.place.second}]
                += covered;
    }
    return progress;
}

} // namespace dlo
