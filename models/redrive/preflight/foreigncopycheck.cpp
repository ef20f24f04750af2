// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/foreigncopycheck.h"

#include "base/core/displaytime.h"

#include <algorithm>

namespace dlo {

namespace {

//! "15:02 UTC" or "15:02 – 15:07 UTC" today, and with the dates otherwise.
QString redriveTimesText(EpochMs first, EpochMs last)
{
    const bool isToday = DisplayTime::at(first).date() == DisplayTime::at(QDateTime::currentMSecsSinceEpoch()).date();
    const auto format = isToday ? DisplayTime::minute : DisplayTime::dateAndMinute;
    QStringList ends{format(first), format(last)};
    ends.removeDuplicates();
    return ends.join(QStringLiteral(" – ")) + u' ' + DisplayTime::zoneName(DisplayTime::at(last));
}

} // namespace

ForeignCopyCheck::ForeignCopyCheck(PreflightContext &context)
    : PreflightCheck(context)
    , m_copies(context.journal, context.origin.broker, std::ssize(context.plan->letters))
{ }

QCoro::Task<> ForeignCopyCheck::refuseRedriven(std::shared_ptr<std::vector<CheckedMessage>> batch)
{
    std::vector<CheckedMessage *> open;
    std::vector<ForeignCopies::Message> messages;
    for (CheckedMessage &each : *batch) {
        if (!each.isOpen)
            continue;
        open.push_back(&each);
        messages.push_back({&each.request, &each.message.item});
    }
    const auto times = co_await m_copies.find(broker(), std::move(messages));
    for (size_t at = 0; at < open.size(); ++at) {
        if (!times[at])
            continue;
        CheckedMessage &message = *open[at];
        const EpochMs sentAt = *times[at];
        Redriven &redriven = m_redriven[message.queue()];
        redriven.first = redriven.rows.empty() ? sentAt : std::min(redriven.first, sentAt);
        redriven.last = std::max(redriven.last, sentAt);
        redriven.rows.push_back(message.row);
        if (message.request.overrides.sendsAgain())
            continue;
        message.close(Outcome::Refused, {VerdictCode::SentBefore});
        message.verdict.earlier = ForeignCopies::redriveAt(sentAt);
    }
}

void ForeignCopyCheck::add(const CheckedMessage &message)
{
    if (m_copies.partlySearched().contains(message.queue()) && !m_inDoubt.contains(message.queue()))
        m_inDoubt.append(message.queue());
    if (m_copies.failure(message.queue()) && !message.request.overrides.sendsAgain())
        m_unsearched[message.queue()].push_back(message.row);
}

QCoro::Task<> ForeignCopyCheck::finish()
{
    for (auto &[queue, redriven] : m_redriven) {
        const QStringList arguments{queue, redriveTimesText(redriven.first, redriven.last)};
        if (plan().overrides.sendsAgain())
            findings().addRows(finding::alreadyRedriven, std::move(redriven.rows), arguments);
        else // they are left out already
            findings().addCount(finding::alreadyRedriven, std::ssize(redriven.rows), arguments);
    }
    for (auto &[queue, rows] : m_unsearched)
        findings().addRows(finding::checkFailed, std::move(rows), {queue});
    for (const QString &queue : std::as_const(m_inDoubt))
        findings().add({finding::redrivesUnchecked, 0, {queue}});
    co_return;
}

} // namespace dlo
