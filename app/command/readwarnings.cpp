// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/readwarnings.h"

#include "brokers/deliverystore.h"
#include "command/commandcontext.h"
#include "command/counted.h"
#include "command/letterstream.h"
#include "journal/entries/journalrescues.h"
#include "views/common/text/sentences.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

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

QString describeLoss(const Loss &loss)
{
    const QString messages = counted(loss.count, u"message", u"messages");
    switch (loss.kind) {
    case Loss::Kind::Dropped:
        return u"The broker has probably dropped %1 from %2, which could not be saved."_s.arg(messages, loss.queue);
    case Loss::Kind::Moved:
        return u"%1 left %2 during an earlier read. Check the target of its redrive policy."_s.arg(messages,
                                                                                                   loss.queue);
    case Loss::Kind::Unknown:
        break;
    }
    return u"An earlier read has lost messages, but its report is damaged."_s;
}

} // namespace

bool warnOfRead(CommandContext &context, qint64 unseen, const ReadReport &report)
{
    if (unseen > 0)
        context.out().warn(u"unseen"_s,
                           u"Omitted about %1. %2"_s.arg(counted(unseen, u"message", u"messages"),
                                                         sentences::ofUnseen(report.unseenReason)));
    if (report.expired > 0)
        context.out().warn(
            u"expired"_s,
            u"Retention removed up to %1 during the read."_s.arg(counted(report.expired, u"message", u"messages")));
    if (report.moved > 0)
        context.out().warn(u"moved"_s,
                           u"%1 left the queue during the read. Check the target of its redrive policy."_s.arg(
                               counted(report.moved, u"message", u"messages")));
    warnOfUnreleased(context, report.unreleased);
    warnOfRenewals(context, report.renewals);
    return unseen > 0;
}

bool warnOfRead(CommandContext &context, const LetterStream &stream)
{
    const QStringList &ids = stream.report().unreadableIds;
    if (stream.unreadable() > 0)
        context.out().warn(u"unreadable"_s,
                           u"Omitted %1 in the broker's response that could not be read."_s.arg(
                               counted(stream.unreadable(), u"row", u"rows"))
                               + (ids.isEmpty() ? QString() : u" Transaction IDs: %1"_s.arg(ids.join(u", "_s))));
    return warnOfRead(context, stream.unseen(), stream.report()) || stream.unreadable() > 0;
}

QCoro::Task<> warnOfDropped(CommandContext *context, const Broker *broker)
{
    const auto [journal, key] = context->historyOf(*broker);
    if (!journal)
        co_return;
    const auto entries = co_await journal->unfinished();
    if (!entries)
        co_return;
    const auto dropped = countDropped(*entries, key);
    for (const auto &[queue, count] : dropped.asKeyValueRange())
        context->out().warn(
            u"dropped-earlier"_s,
            u"The broker has probably dropped %1 from %2 at the delivery limit. Copies are saved: see the "
            "resolve and trash commands."_s.arg(counted(count, u"message", u"messages"), queue));
}

QCoro::Task<> warnOfLosses(CommandContext *context, const Broker *broker)
{
    LossLog &log = broker->deliveryStore()->lossLog();
    co_await log.load();
    for (const auto &[file, loss] : log.losses().asKeyValueRange())
        context->out().warn(u"lost-earlier"_s,
                            u"%1 Dismiss this report in the window, or delete %2"_s.arg(
                                describeLoss(loss), QDir::toNativeSeparators(file)));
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
