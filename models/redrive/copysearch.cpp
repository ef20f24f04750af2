// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/copysearch.h"

#include <QCoroTimer>

#include <algorithm>

namespace dlo {

namespace {

//! Without a partition, the copy may be in any of them.
VerdictCode absenceCode(const CopyScan &scan, const QString &partition)
{
    VerdictCode code = VerdictCode::NotStored;
    for (const auto &[name, gap] : scan.gaps.asKeyValueRange()) {
        if (!partition.isEmpty() && name != partition)
            continue;
        if (gap == CopyScan::Gap::Hidden)
            return VerdictCode::CopyHidden;
        code = VerdictCode::CopyUnprovable;
    }
    return code;
}

} // namespace

QCoro::Task<CopySearch::Finding> CopySearch::find(QPointer<Broker> broker, Push push)
{
    constexpr std::chrono::milliseconds stopCheck{100};
    const auto self = shared_from_this();
    const auto isStopped = [&] { return !broker || (push.isStopped && push.isStopped()); };
    for (auto notBefore = push.askedAt; !isStopped();) {
        const EpochMs since = broker->copyFinder()->earliestTime(push.sentAt, push.headers);
        const auto made = co_await scan(broker, push.to.queue, since, notBefore);
        const Result<CopyScan> &result = *made->result; // NOLINT(bugprone-unchecked-optional-access): it has ended
        if (!result)
            co_return Finding{.code = VerdictCode::ScanFailed, .error = result.error()};
        auto copies = result->copies.value(push.transactionId);
        const bool hasCopy = !copies.isEmpty();
        copies.removeIf([&push](const CopyScan::Copy &each) { return each.sentAt < push.sentAt; });
        // The first is ours. A later one is a colleague's duplicate.
        if (const auto copy = std::ranges::min_element(copies, {}, &CopyScan::Copy::sentAt); copy != copies.end())
            co_return Finding{.code = VerdictCode::AlreadyThere, .messageId = copy->messageId};
        // A broker that is down works off no requests, so the time counts from its first response.
        if (const auto settleTime = std::min(made->settleTime, m_settleLimit); push.endedBy + settleTime > push.askedAt)
            notBefore = m_answered[push.to.queue].lower_bound(push.askedAt)->second + settleTime;
        if (made->begun >= notBefore) {
            // An older copy is somebody else's, or ours if the clock was set back.
            const bool isUnexplained = hasCopy && !push.isRepeat;
            co_return Finding{.code
                              = isUnexplained ? VerdictCode::CopyUnprovable : absenceCode(*result, push.to.partition)};
        }
        const auto left = [&] { return std::chrono::ceil<std::chrono::milliseconds>(notBefore - Clock::now()); };
        if (left().count() > 0)
            m_onWait(left());
        while (left().count() > 0 && !isStopped())
            co_await QCoro::sleepFor(std::clamp(left(), std::chrono::milliseconds(1), stopCheck));
    }
    co_return Finding{.code = VerdictCode::ScanFailed, .error = closedError()};
}

//! The latest scan if it will do, otherwise a new one. It has ended.
QCoro::Task<std::shared_ptr<const CopySearch::Scan>> CopySearch::scan(QPointer<Broker> broker, QString queue,
                                                                      EpochMs since, Clock::time_point notBefore)
{
    while (const auto latest = m_latest.value(queue)) {
        if (latest->result) {
            if (latest->broker == broker && latest->since <= since && latest->begun >= notBefore)
                co_return latest;
            break;
        }
        const auto wakeup = latest->waiting.emplace_back(std::make_shared<Wakeup>());
        co_await *wakeup;
    }
    const auto made = std::make_shared<Scan>(Scan{.broker = broker, .since = since});
    m_latest.insert(queue, made);
    Result<std::chrono::milliseconds> settleTime = fail(closedError());
    if (broker)
        settleTime = co_await broker->copyFinder()->settleTime();
    Result<CopyScan> result = fail(settleTime.error_or(closedError()));
    if (settleTime && broker) {
        made->settleTime = *settleTime;
        result = co_await broker->copyFinder()->scan(queue, since);
    }
    if (result)
        m_answered[queue].emplace(made->begun, Clock::now());
    made->result = std::move(result);
    for (const auto &wakeup : std::exchange(made->waiting, {}))
        wakeup->open();
    co_return made;
}

} // namespace dlo
