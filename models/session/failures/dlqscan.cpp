// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/dlqscan.h"

#include "brokers/letterpages.h"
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

//! The part of a scan that runs on workers.
struct ScannedPages
{
    LetterPages pages;
    std::shared_ptr<const FailureRecords> known;
    std::vector<LetterEntry> letters = {}; //!< of the current page
    FailureRecords records = {};
    qint64 bytes = 0;
    bool reachedKnown = false;
    bool isEndless = false;

    //! Returns the messages for HealthySamples if the causes depend on those.
    SampleLoader::Messages pack(LetterPage page)
    {
        unpack(page);
        for (const DeadLetter &letter : page.letters)
            bytes += LetterBlock::contentSize(letter);
        isEndless = !pages.take(page);
        letters = LetterEntry::ofAll(std::move(page.letters));
        reachedKnown = known && !letters.empty() && known->find(FailureRecord::idOf(letters.back()));
        SampleLoader::Messages first;
        if (!records.needsSamples() && std::ranges::any_of(letters, dependsOnSamples, &LetterEntry::signatures))
            std::ranges::transform(letters | std::views::take(SampleLoader::surveyedLetters), std::back_inserter(first),
                                   &LetterEntry::letter);
        return first;
    }

    QHash<QString, MaskedCauses> classify(const MessageDecoder &decoder, const MaskRules &masks)
    {
        for (const LetterEntry &letter : letters)
            records.add(letter, signaturesOf(letter, decoder));
        return maskCauses(std::exchange(letters, {}), masks, decoder);
    }
};

} // namespace

QCoro::Task<DlqScan::Outcome> scanDlq(QPointer<Session> session, DlqScan scan)
{
    using enum DlqRead::Extent;
    const ReadEffect effect = session->info().capabilities.reading;
    if (effect == ReadEffect::Received)
        co_return {fail({.kind = ErrorKind::Rejected})};
    const qint64 maxMessages = effect == ReadEffect::Audited ? DlqScan::maxAuditedMessages : DlqScan::maxMessages;
    DlqRead read{.queue = *scan.query.queue, .startedAt = QDateTime::currentMSecsSinceEpoch()};
    const auto reader = session->read(scan.query);
    const auto state = std::make_shared<ScannedPages>(LetterPages(scan.query), scan.known);
    DlqScan::Outcome outcome{fail({.kind = ErrorKind::Cancelled})};
    bool hasGaps = false;
    while (!reader->atEnd() && !state->reachedKnown && !state->isEndless && outcome.cost < 1) {
        if (!scan.mayContinue())
            co_return outcome;
        auto page = co_await reader->nextPacked();
        if (!page)
            outcome.read = fail(page.error());
        if (!page || !session)
            co_return outcome;
        hasGaps = hasGaps || !page->tellsAll();
        auto packing
            = QtConcurrent::run([state, page = *std::move(page)] mutable { return state->pack(std::move(page)); });
        auto first = co_await qCoro(packing).takeResult();
        if (session && !first.empty() && scan.query.range.isDefault())
            co_await session->healthySamples().prepare(read.queue, std::move(first));
        if (!session)
            co_return outcome;
        auto classifying = QtConcurrent::run(
            [state, decoder = session->letters().decoder(),
             masks = DisplayMask::instance().rules(session->profile().id)] { return state->classify(decoder, masks); });
        const auto masked = co_await qCoro(classifying).takeResult();
        if (!session)
            co_return outcome;
        publishMaskedCauses(session->profile().id, masked);
        outcome.cost = std::max(double(state->pages.read() + state->pages.unreadable()) / double(maxMessages),
                                double(state->bytes) / DlqScan::maxBytes);
    }
    if (scan.query.range.states == StateFilter::Handled)
        read.extent = Handled;
    else if (!hasGaps)
        read.extent = reader->atEnd() ? Whole : state->reachedKnown ? Newest : Part;
    read.readAt = session->depth().now();
    read.depth = session->counts().of(read.queue);
    read.records = std::move(state->records);
    outcome.read = std::move(read);
    co_return outcome;
}

} // namespace dlo
