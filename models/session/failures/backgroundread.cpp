// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/backgroundread.h"

#include "brokers/dlqscan.h"
#include "diagnosis/cause.h"
#include "letters/groups/maskedgroups.h"
#include "session/failures/maskedcauses.h"
#include "session/healthysamples.h"
#include "session/session.h"

#include <QCoroFuture>
#include <QDateTime>
#include <QtConcurrentRun>

namespace dlo {

namespace {

//! The messages for HealthySamples, if the causes of \a letters depend on those. For a worker.
SampleLoader::Messages lettersForSamples(const std::vector<LetterEntry> &letters)
{
    SampleLoader::Messages first;
    const auto needsThem = [](const LetterEntry &letter) { return dependsOnSamples(causeOfError(letter.error())); };
    if (std::ranges::any_of(letters, needsThem))
        std::ranges::transform(letters | std::views::take(SampleLoader::surveyedLetters), std::back_inserter(first),
                               &LetterEntry::letter);
    return first;
}

QCoro::Task<> recordFailures(QPointer<Session> session, LetterQuery query, std::vector<LetterEntry> letters,
                             FailureRecords *records)
{
    if (!records->needsSamples() && query.range.isDefault()) {
        auto choosing = QtConcurrent::run([&letters] { return lettersForSamples(letters); });
        auto first = co_await qCoro(choosing).takeResult();
        if (session && !first.empty())
            co_await session->healthySamples().prepare(*query.queue, std::move(first));
    }
    if (!session)
        co_return;
    auto classifying = QtConcurrent::run([&letters, records, decoder = session->letters().decoder(),
                                          masks = DisplayMask::instance().rules(session->profile().id)] {
        for (const LetterEntry &letter : letters)
            records->add(letter, decoder);
        return maskCauses(std::exchange(letters, {}), masks, decoder);
    });
    const auto masked = co_await qCoro(classifying).takeResult();
    if (session)
        publishMaskedCauses(session->profile().id, masked);
}

} // namespace

QCoro::Task<BackgroundRead::Outcome> readInBackground(QPointer<Session> session, BackgroundRead request)
{
    using enum DlqRead::Extent;
    const ReadEffect effect = session->info().capabilities.reading;
    if (effect == ReadEffect::Received)
        co_return {fail({.kind = ErrorKind::Rejected})};
    const qint64 maxMessages
        = effect == ReadEffect::Audited ? BackgroundRead::maxAuditedMessages : BackgroundRead::maxMessages;
    DlqRead read{.queue = *request.query.queue, .startedAt = QDateTime::currentMSecsSinceEpoch()};
    DlqScan scan(session->client(),
                 {.query = request.query,
                  .budget = {.messages = maxMessages, .bytes = BackgroundRead::maxBytes},
                  .isWanted = request.mayContinue});
    bool reachedKnown = false;
    while (auto letters = co_await scan.nextEntries()) {
        reachedKnown = request.known && !letters->empty() && request.known->find(FailureRecord::idOf(letters->back()));
        co_await recordFailures(session, request.query, *std::move(letters), &read.records);
        if (reachedKnown || !session)
            break;
    }
    const DlqScan::Outcome &scanned = scan.outcome();
    const double cost = std::max(double(scanned.read + scanned.unreadable) / double(maxMessages),
                                 double(scanned.bytes) / BackgroundRead::maxBytes);
    if (!session || (scanned.error && scanned.end != DlqScan::End::EndlessPages))
        co_return {fail(scanned.error.value_or(closedError())), cost};
    if (request.query.range.states == StateFilter::Handled)
        read.extent = Handled;
    else if (!scanned.hasGaps())
        read.extent = scanned.reachedLastPage() ? Whole : reachedKnown ? Newest : Part;
    read.readAt = session->depth().now();
    read.depth = session->counts().of(read.queue);
    co_return {std::move(read), cost};
}

} // namespace dlo
