// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queencursors.h"

#include "brokers/queen/queenjson.h"

#include <algorithm>

namespace dlo::queen {

Result<Cursors> readCursors(const QByteArray &body, const QString &queue, Generation generation)
{
    if (body.isEmpty() && generation == Generation::Cpp015) // an unknown group
        return Cursors();
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    Cursors cursors;
    const auto rows = JsonMembers(memberNamed(answer->root(), queue)).value("partitions").elements();
    for (const JsonValue &row : rows) {
        JsonMembers members(row);
        const auto name = members.text("partition");
        const auto lag = boundedCount(members, "offsetLag");
        if (!name || !lag)
            continue;
        cursors.insert(*name,
                       {.consumed = boundedCount(members, "totalConsumed"),
                        .lag = *lag,
                        .ageMs = boundedCount(members, "timeLagSeconds").value_or(0) * 1000,
                        .isLeased = members.flag("leaseActive").value_or(false)});
    }
    return cursors;
}

Result<QueueStorage> readStorage(const QByteArray &body, Generation generation)
{
    auto list = JsonList::read(body, "partitions");
    if (!list)
        return fail(list.error());
    QueueStorage storage;
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        const QString name = textIn(members, "name");
        storage.partitionIds.insert(name, textIn(members, "id"));
        const auto total = boundedCount(members.object("stats"), "total");
        if (total && generation != Generation::Cpp015)
            storage.messages.insert(name, *total);
    }
    auto options = optionsIn(list->members);
    const auto maxWait = options.count("maxWaitTimeSeconds");
    const auto retention = options.count("retentionSeconds");
    if (maxWait && retention) {
        const qint64 retained = options.flag("retentionEnabled") == false ? 0 : *retention;
        storage.lifetimeSeconds
            = *maxWait > 0 && retained > 0 ? std::min(*maxWait, retained) : std::max(*maxWait, retained);
    }
    const auto delay = std::max(boundedCount(options, "delayedProcessing"), boundedCount(options, "windowBuffer"));
    storage.delayMs = delay.value_or(0) * 1000;
    return storage;
}

Result<bool> readNoneExpired(const QByteArray &body, Generation /*generation*/)
{
    return JsonAnswer::read(body).transform([](const JsonAnswer &answer) {
        const auto totals = JsonMembers(answer.root()).object("totals");
        return totals.count("retentionMsgs") == 0 && totals.count("evictionMsgs") == 0;
    });
}

} // namespace dlo::queen
