// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghredrives.h"

#include "brokers/ezgh/ezghlist.h"
#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

using namespace jsonread;

namespace {

constexpr qsizetype longestWord = 100;

void readStatus(MoveTask &task, const QString &status)
{
    if (status == u"running") {
        task.state = MoveState::Running;
    } else if (status == u"done") {
        // Documented: poll until it is done and has a finishedAt.
        task.state = task.finishedAt ? MoveState::Done : MoveState::Running;
    } else {
        task.state = MoveState::Unknown;
        task.failure = status.left(longestWord);
    }
}

Result<MoveTask> readTask(const JsonValue &value, const QString &queueId, const Directory &directory)
{
    JsonMembers members(value);
    const auto id = members.text("id");
    const auto queue = members.text("queueId");
    const auto destination = members.text("destinationQueueId");
    const auto status = members.text("status");
    if (!members.wrong().isEmpty())
        return fail(wrongMember(members.wrong()));
    if (!id || id->isEmpty())
        return fail(wrongMember(u"id"_s));
    if (queue && *queue != queueId)
        return fail(wrongMember(u"queueId"_s));
    if (!status)
        return fail(wrongMember(u"status"_s));
    MoveTask task{.id = *id, .queue = directory.nameOf(queueId)};
    if (destination)
        task.destination = directory.nameOf(*destination);
    task.moved = members.count("moved");
    task.skipped = members.count("skipped");
    task.startedAt = members.time("startedAt");
    task.finishedAt = members.time("finishedAt");
    readStatus(task, *status);
    return task;
}

} // namespace

QByteArray writeStart(const std::optional<QString> &destination)
{
    if (!destination)
        return "{}";
    QByteArray body = "{";
    jsonwrite::appendMember(body, "destinationQueueId", *destination);
    return body + '}';
}

Result<MoveTask> readRedrive(QByteArray body, const QString &queueId, const Directory &directory)
{
    const auto answer = JsonAnswer::read(std::move(body));
    if (!answer)
        return fail(answer.error());
    return readTask(answer->root(), queueId, directory);
}

Result<std::vector<MoveTask>> readRedrives(QByteArray body, const QString &queueId, const Directory &directory,
                                           const EzghRoutes &routes)
{
    const auto list = readListPage(std::move(body), routes.redrives);
    if (!list)
        return fail(list.error());
    std::vector<MoveTask> tasks;
    for (const auto &element : list->rows) {
        if (auto task = readTask(element, queueId, directory))
            tasks.push_back(std::move(*task));
    }
    return tasks;
}

} // namespace dlo::ezgh
