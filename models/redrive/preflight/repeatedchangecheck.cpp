// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/repeatedchangecheck.h"

#include "redrive/preflight/pastactions.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

namespace dlo {

namespace {

//! What \a plan makes of the originals that earlier redrives have changed, as the broker would store it.
//! For a worker.
QSet<QByteArray> resultsOfChange(RedrivePlan plan, const RepublishRules &rules, const Broker::Normaliser &normalise,
                                 const PastActions &past)
{
    plan.whole = {};
    QSet<QByteArray> results;
    for (const PastActions::Action &action : past.actions) {
        if (!action.wasChanged || !action.letter.payload.isPresent())
            continue;
        const auto request = plan.requestFor(action.letter, rules);
        if (!request)
            continue;
        results.insert(request->payload);
        if (const auto stored = normalise ? normalise(request->payload) : std::nullopt)
            results.insert(stored->bytes);
    }
    return results;
}

} // namespace

void RepeatedChangeCheck::add(const CheckedMessage &message)
{
    const DeadLetter &letter = message.letter();
    if (!message.isChanged || (context().redrivesOf(message) == 0 && !context().places.contains(letter.key())))
        return;
    const OutgoingMessage &content = message.message.content;
    m_copies.emplace_back(message.row, content.isUnwrapped ? Slice::of(content.unedited) : letter.payload);
}

QCoro::Task<> RepeatedChangeCheck::finish()
{
    if (m_copies.empty())
        co_return;
    const auto past = co_await context().pastActions();
    const Broker::Normaliser normalise = broker() ? broker()->normaliser() : nullptr;
    auto comparing = QtConcurrent::run([this, past, normalise, rules = RepublishRules::of(broker(), plan().ids)] {
        const QSet<QByteArray> results = resultsOfChange(plan(), rules, normalise, *past);
        Finding::Rows rows;
        for (const auto &[row, payload] : m_copies) {
            if (results.contains(payload.bytes()))
                rows.push_back(row);
        }
        return rows;
    });
    auto rows = co_await qCoro(comparing).takeResult();
    findings().addRows(finding::changedTwice, std::move(rows));
}

} // namespace dlo
