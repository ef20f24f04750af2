// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/runannouncement.h"

#include "journal/entries/journalrow.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace dlo::runannouncement {

namespace {

//! In the order of RunProgress::State.
constexpr std::array progressStateNames{"running"_L1, "paused"_L1, "scheduled"_L1, "waiting"_L1};

} // namespace

RunProgress read(const QJsonObject &object)
{
    using State = RunProgress::State;
    const auto named = std::ranges::find(progressStateNames, object["state"_L1].toString());
    const QJsonValue nextTry = object["nextTryMs"_L1];
    RunProgress run{.run = object["run"_L1].toInteger(),
                    .broker = object["broker"_L1].toString(),
                    .action = journalrow::actionOf(object["action"_L1].toString()),
                    .state
                    = named == progressStateNames.end() ? State::Paused : State(named - progressStateNames.begin()),
                    .done = object["done"_L1].toInteger(),
                    .total = object["total"_L1].toInteger(),
                    .nextTry = nextTry.isDouble() ? std::optional(nextTry.toInteger()) : std::nullopt};
    for (const auto &each : object["causes"_L1].toArray()) {
        const QJsonObject cause = each.toObject();
        run.messages.insert({cause["queue"_L1].toString(), cause["cause"_L1].toString()},
                            std::max(cause["count"_L1].toInt(), 0));
    }
    return run;
}

QJsonObject write(const RunProgress &run)
{
    QJsonArray causes;
    for (const auto &[place, count] : run.messages.asKeyValueRange())
        causes += QJsonObject{{"queue"_L1, place.first}, {"cause"_L1, place.second}, {"count"_L1, count}};
    return {{"run"_L1, run.run},
            {"broker"_L1, run.broker},
            {"action"_L1, journalrow::nameOf(run.action)},
            {"state"_L1, progressStateNames.at(size_t(run.state))},
            {"done"_L1, run.done},
            {"total"_L1, run.total},
            {"nextTryMs"_L1, run.nextTry ? QJsonValue(*run.nextTry) : QJsonValue()},
            {"causes"_L1, causes}};
}

} // namespace dlo::runannouncement
