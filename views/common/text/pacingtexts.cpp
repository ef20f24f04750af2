// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/pacingtexts.h"

#include "base/core/displaytime.h"
#include "redrive/pacing/runpacer.h"
#include "redrive/redriverunner.h"
#include "views/common/text/preflightsentences.h"

#include <QCoreApplication>
#include <QLocale>

namespace dlo::pacingtexts {

namespace {

class PacingTr
{
    Q_DECLARE_TR_FUNCTIONS(pacingtexts)
};

QString untilText(const RedriveRunner &run)
{
    return DisplayTime::dateAndMinute(run.retries().until().value_or(0)) + u' ' + DisplayTime::zoneName();
}

} // namespace

QString waiting(const RedriveRunner &run)
{
    const RunPacer &pacer = run.pacer();
    if (const auto due = run.retries().due())
        return PacingTr::tr("Waiting for recovery until %1. The next try is at %2.")
            .arg(untilText(run), DisplayTime::time(*due));
    if (pacer.step() == RunPacer::Step::Canary)
        return sentences::canaryProgress(pacer.canaryStatus());
    if (pacer.wait().hasNoConsumer())
        return PacingTr::tr("Waiting for a consumer to start…");
    return pacer.step() == RunPacer::Step::Probe ? PacingTr::tr("Trying one message…")
                                                 : PacingTr::tr("Waiting for the consumer…");
}

QString cause(const RedriveRunner &run)
{
    const PaceRule::Step &step = run.pacer().rule().cause();
    QStringList parts;
    if (run.pacer().hasProbeFailed())
        parts += PacingTr::tr("The message that was tried failed again.");
    else if (step.sent > 0)
        parts += PacingTr::tr("%1 of %Ln message(s) in one step came back to the DLQ.", nullptr, int(step.sent))
                     .arg(QLocale().toString(step.returned));
    if (run.retries().hasExpired())
        parts += PacingTr::tr("The consumer had not recovered by %1.").arg(untilText(run));
    return parts.join(u' ');
}

QString slowedDown(const RedriveRunner &run)
{
    const double rate = run.pacer().perSecond().value_or(0);
    return cause(run) + u' '
        + PacingTr::tr("Slowing down to %1 msg/s.").arg(QLocale().toString(rate, 'f', rate < 10 ? 1 : 0));
}

} // namespace dlo::pacingtexts
