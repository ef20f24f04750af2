// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/frameworks/frameworks.h"

#include "brokers/findingtypes.h"

using namespace Qt::StringLiterals;

namespace dlo::failures {

// The job is the same with every driver. Each driver counts the earlier attempts in a place of its own, and a worker
// fails a job without running it once they are used up.
std::vector<Format> laravel()
{
    const QString name = u"Laravel"_s;
    const Source onRabbitMq = inJsonHeader("laravel", "/attempts", Source::Decode::Retries);
    const Source onQueen = inBody("/_queen/attempts", Source::Decode::Retries);
    return {
        {.name = name,
         .marker = "\"displayName\"",
         .required = {inBody("/uuid"), inBody("/displayName"), inBody("/job")},
         .attempts = {onQueen},
         .task = {inBody("/displayName")},
         .taskId = {inBody("/uuid")},
         .discardedAfter = {inBody("/retryUntil")},
         .resets = {{onQueen}},
         .cautions = {{&finding::secondRecord}}},
        {.name = name, .required = {onRabbitMq}, .attempts = {onRabbitMq}, .resets = {{onRabbitMq}}, .polls = true}};
}

} // namespace dlo::failures
