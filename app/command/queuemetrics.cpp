// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/queuemetrics.h"

#include "base/core/job.h"
#include "command/decidedreading.h"
#include "messages/groups/maskedgroups.h"
#include "payload/fields/maskmarker.h"
#include "payload/masking/maskstore.h"
#include "triage/decisions/queuereading.h"
#include "triage/notes/decisionstore.h"
#include "views/common/text/causetexts.h"

#include <QDateTime>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Metrics leave this computer, so they are masked like a webhook.
MaskRules masksForMetrics(CommandContext &context, const ConnectionProfile &profile)
{
    QSettings settings(context.folders().config + u"/window.ini"_s, QSettings::IniFormat);
    const QHash<QString, MaskRules> own = maskstore::load(settings);
    MaskRules masks = MaskRules::builtIn();
    for (const QString &id : context.savedIdsOf(profile))
        masks = masks + own.value(id) + maskstore::loadForHandOver(settings, id);
    return masks;
}

//! For a worker.
void addReadingToMetrics(QueueMetrics &metrics, const DecidedReading &reading, const MaskRules &masks,
                         const MessageDecoder &decoder)
{
    std::optional<EpochMs> oldest;
    bool areAllDated = true;
    qint64 open = 0;
    QHash<QString, QString> masked;
    for (const MaskedCauses &ofQueue : maskCauses(*reading.list.entries, masks, decoder))
        masked.insert(ofQueue.texts);
    for (const SortedMessages &messages : reading.sorted) {
        open += messages.share.count;
        for (const LetterEntry &letter : messages.letters) {
            const auto time = letter.ageFrom();
            areAllDated = areAllDated && time;
            oldest = time && (!oldest || time < oldest) ? time : oldest;
        }
        if (!masked.contains(messages.cause) && !messages.letters.empty()) // maskCauses() has a limit
            masked.insert(messages.cause, maskedCause(messages.letters.front(), masks, decoder));
        metrics.causes[causetexts::title(masked.value(messages.cause, maskmarker::text))] += messages.share.count;
    }
    metrics.isRead = true;
    metrics.open = open; // so that the numbers add up, although the depth is older
    metrics.undecided = reading.undecided();
    if (oldest && areAllDated)
        metrics.oldestAgeMs = QDateTime::currentMSecsSinceEpoch() - decoder.clock().toLocal(*oldest);
}

} // namespace

QCoro::Task<std::vector<QueueMetrics>> readQueueMetrics(CommandContext *context, CommandConnection *connection,
                                                        std::vector<SurveyedDepth> depths)
{
    const ExitCode synced = co_await context->syncDecisions();
    const bool knowsDecisions = synced == ExitCode::Done;
    const DecisionsByQueue decisions = context->decisions().decisions(context->decisionScope(*connection));
    const MaskRules masks = masksForMetrics(*context, connection->profile);
    std::vector<QueueMetrics> all;
    for (const SurveyedDepth &each : depths) {
        if (each.gap == SurveyedDepth::Gap::TurnedOff)
            continue;
        QueueMetrics &metrics = all.emplace_back(QueueMetrics{.queue = each.queue,
                                                              .group = each.group,
                                                              .open = each.depth,
                                                              .isFull = each.isFull,
                                                              .isRead = each.depth == 0});
        if (each.depth == 0 || (knowsDecisions && !decisions.contains(each.queue)))
            metrics.undecided = each.depth;
        if (each.depth.value_or(0) == 0 || each.depth > QueueReading::mostMessages || !mayReadUnattended(*connection)
            || context->isInterrupted())
            continue;
        const LetterQuery query{.queue = each.queue,
                                .group = each.group.isEmpty() ? std::nullopt : std::optional(each.group)};
        const auto reading = co_await readDecided(context, connection, query, Returned::AreUndecided);
        if (!reading || !reading->isComplete)
            continue;
        const MessageDecoder decoder = MessageDecoder::of(connection->broker.get());
        co_await onWorker([&] { addReadingToMetrics(metrics, *reading, masks, decoder); });
        if (!knowsDecisions)
            metrics.undecided.reset();
    }
    co_return all;
}

} // namespace dlo
