// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/decidedreading.h"

#include "base/core/job.h"
#include "command/commandsamples.h"
#include "command/letterstream.h"
#include "command/readwarnings.h"
#include "triage/decisions/decisionwatch.h"
#include "triage/notes/decisionstore.h"
#include "command/jsonrecord.h"

#include <QDateTime>

namespace dlo {

qint64 DecidedReading::undecided() const
{
    qint64 count = 0;
    for (const SortedMessages &messages : sorted)
        count += messages.share.state == CauseShare::State::Undecided ? messages.share.count : 0;
    return count;
}

bool mayReadUnattended(const CommandConnection &connection)
{
    return connection.broker->info().capabilities.reading != ReadEffect::Received || hasReadConsent(connection.profile);
}

QCoro::Task<std::expected<DecidedReading, ExitCode>> readDecided(CommandContext *context, CommandConnection *connection,
                                                                 LetterQuery query, Returned returned)
{
    Broker *broker = connection->broker.get();
    LetterStream stream(*context, *broker, query, ReadAhead::Allowed);
    CommandSamples samples(*context);
    std::vector<LetterEntry> letters;
    while (true) {
        auto page = co_await stream.next();
        if (!page)
            co_return std::unexpected(context->out().fail(page.error()));
        if (page->empty())
            break;
        if (const ExitCode loaded = co_await samples.load(broker, &*page); loaded != ExitCode::Done)
            co_return std::unexpected(loaded);
        for (const LetterEntry &entry : LetterEntry::ofAll(*std::move(page)))
            letters.push_back(entry.withListPosition(quint32(letters.size() + 1)));
    }
    DecidedReading reading{.isComplete = !warnOfRead(*context, stream)};
    if (!letters.empty()) {
        const DecisionScope scope = context->decisionScope(*connection);
        DecisionSources sources{.decisions = context->decisions().decisions(scope),
                                .rules = RepublishRules::of(broker),
                                .now = QDateTime::currentMSecsSinceEpoch()};
        if (returned == Returned::AreUndecided) {
            sources.leftBehind = context->decisions().leftBehind(scope);
            sources.failedCopies = co_await readFailedCopies(context->historyOf(*broker).first, scope.broker);
        }
        reading.sorted = co_await onWorker(
            [&] { return sortMessages(stream.query().queue.value_or(QString()), letters, sources); });
    }
    reading.list = {.entries = std::make_shared<const EntryList>(std::move(letters)),
                    .coverage = stream.hasReadWholeList() ? LoadedList::Coverage::Queues : LoadedList::Coverage::None,
                    .isCurrent = true};
    co_return reading;
}

} // namespace dlo
