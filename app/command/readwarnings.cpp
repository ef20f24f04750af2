// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/readwarnings.h"

#include "command/commandcontext.h"
#include "command/counted.h"
#include "views/common/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString unseenWarning(UnseenReason reason)
{
    switch (reason) {
    case UnseenReason::Hidden:
        break;
    case UnseenReason::NotDelivered:
        return u"Omitted about %1 that the broker counts but did not deliver. Its count may be out of date, or "
               u"messages "
               "are still arriving. Try again in a minute."_s;
    case UnseenReason::InFlightLimit:
        return u"Omitted about %1 because the queue reached its limit of in-flight messages. Redrive or delete the "
               "messages that were read, or use a server-side redrive."_s;
    case UnseenReason::LostResponse:
        return u"May have omitted about %1 because the response to a receive request was lost. Its messages stay "
               "hidden until their visibility timeout expires."_s;
    case UnseenReason::VisibilityExpired:
        return u"Omitted about %1 because the visibility timeout of the messages already read could not be extended, "
               "so the broker delivered those again. Check the permission to change message visibility."_s;
    case UnseenReason::HeldByOthers:
        return u"Omitted about %1 that another client has received and not acknowledged yet."_s;
    case UnseenReason::HeldByRun:
        return u"Omitted about %1 held by a running redrive or deletion."_s;
    case UnseenReason::SizeLimit:
        return u"Omitted about %1 because the queue is too large to read at once. Redrive or delete the messages that "
               "were read, then read again."_s;
    case UnseenReason::TimeLimit:
        return u"Omitted about %1 because reading stopped at half of the consumer timeout."_s;
    case UnseenReason::DeliveryLimit:
        return u"Omitted about %1 because reading stopped at a message that is near its delivery limit and could not "
               "be replaced with a fresh copy. Raise the queue's delivery limit."_s;
    case UnseenReason::OpenTransaction:
        return u"Omitted up to %1 behind an open transaction. Try again when it is committed or aborted."_s;
    }
    return u"Omitted about %1 held by another consumer or an earlier read, delayed, or blocked by an earlier message "
           "in the same FIFO group."_s;
}

void warnOfRenewals(CommandContext &context, const RenewalReport &renewals)
{
    const auto messages = [](qint64 count) { return counted(count, u"message", u"messages"); };
    if (renewals.renewed > 0)
        context.out().warn(u"renewed"_s,
                           u"Replaced %1 near the delivery limit with a fresh copy at the end of the "
                           "queue. Fields that only AMQP 1.0 has are not copied."_s.arg(messages(renewals.renewed)));
    if (renewals.error)
        context.out().warn(
            u"not-renewed"_s,
            u"Could not renew a message near the delivery limit. %1"_s.arg(sentences::ofError(*renewals.error).what));
    if (renewals.dropped > 0)
        context.out().warn(u"delivery-limit"_s,
                           u"The broker may have dropped %1 at the delivery limit."_s.arg(messages(renewals.dropped)));
    if (renewals.saved > 0)
        context.out().warn(u"rescued"_s, u"Saved %1 locally. See the trash command."_s.arg(messages(renewals.saved)));
}

} // namespace

bool warnOfRead(CommandContext &context, qint64 unseen, const ReadReport &report)
{
    if (unseen > 0)
        context.out().warn(u"unseen"_s,
                           unseenWarning(report.unseenReason).arg(counted(unseen, u"message", u"messages")));
    if (report.expired > 0)
        context.out().warn(
            u"expired"_s,
            u"Retention removed up to %1 during the read."_s.arg(counted(report.expired, u"message", u"messages")));
    warnOfUnreleased(context, report.unreleased);
    warnOfRenewals(context, report.renewals);
    return unseen > 0;
}

void warnOfUnreleased(CommandContext &context, const Unreleased &unreleased)
{
    if (unreleased.count == 0)
        return;
    context.out().warn(u"not-released"_s,
                       u"Could not release %1, which other consumers and commands cannot see for up to %2. %3"_s.arg(
                           counted(unreleased.count, u"message", u"messages"),
                           counted(unreleased.hiddenFor.count(), u"second", u"seconds"),
                           sentences::ofError(unreleased.error).what));
}

} // namespace dlo
