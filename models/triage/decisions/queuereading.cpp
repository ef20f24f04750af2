// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/queuereading.h"

#include "base/core/job.h"
#include "brokers/dlqscan.h"
#include "triage/decisions/decisionwatch.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/notes/decisionstore.h"
#include "session/session.h"

#include <deque>

namespace dlo {

namespace {

using LettersByQueue = std::map<QString, std::vector<LetterEntry>>;

QCoro::Task<> readOneQueue(QPointer<Session> session, QString queue, std::vector<LetterEntry> *letters,
                           QueueReading *reading)
{
    const EpochMs startedAt = QDateTime::currentMSecsSinceEpoch();
    DlqScan scan(session ? session->client() : nullptr,
                 {.query = {.queue = queue},
                  .ahead = ReadAhead::Allowed,
                  .budget = {.messages = QueueReading::mostMessages, .bytes = QueueReading::mostBytes}});
    while (const auto page = co_await scan.nextEntries())
        letters->insert(letters->end(), page->begin(), page->end());
    const DlqScan::Outcome outcome = scan.outcome();
    if (outcome.error) {
        reading->errors.emplace(queue, *outcome.error);
        co_return letters->clear();
    }
    if (!outcome.isComplete())
        reading->partlyRead += queue;
    if (session) // It also gets the healthy samples that some causes depend on.
        co_await session->index().addMessages(queue, *letters, startedAt, outcome.isComplete());
}

} // namespace

QCoro::Task<QueueReading> readQueues(QPointer<Session> session, QPointer<DecisionStore> notes, QStringList queues)
{
    QueueReading reading{.startedAt = QDateTime::currentMSecsSinceEpoch()};
    const size_t atOnce = session && session->policy().mayReadUnasked() ? 4 : 1;
    LettersByQueue letters;
    std::deque<QCoro::Task<>> reads;
    for (const QString &queue : std::as_const(queues)) {
        reads.push_back(readOneQueue(session, queue, &letters[queue], &reading));
        for (; reads.size() >= atOnce; reads.pop_front())
            co_await reads.front();
    }
    for (auto &read : reads)
        co_await read;
    if (!session || !notes)
        co_return reading;
    std::ignore = co_await notes->sync(); // a command may have decided something
    if (!session || !notes)
        co_return reading;
    DecisionSources sources{.decisions = notes->decisions(session->decisionScope()),
                            .leftBehind = notes->leftBehind(session->decisionScope()),
                            .rules = RepublishRules::of(session->client()),
                            .now = QDateTime::currentMSecsSinceEpoch()};
    sources.failedCopies = co_await readFailedCopies(&session->journal(), session->broker());
    co_return co_await onWorker([reading, letters = std::move(letters), sources] mutable {
        EntryList all;
        for (const auto &[queue, ofQueue] : letters) {
            reading.sorted[queue] = sortMessages(queue, ofQueue, sources);
            std::ranges::copy(ofQueue, std::back_inserter(all));
        }
        reading.all = std::make_shared<const EntryList>(std::move(all));
        return reading;
    });
}

} // namespace dlo
