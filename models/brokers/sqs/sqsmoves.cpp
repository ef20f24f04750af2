// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsmoves.h"

#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

using jsonread::JsonAnswer;
using jsonread::JsonMembers;
using jsonread::JsonValue;

MoveState stateOf(const QString &word)
{
    if (word == u"RUNNING")
        return MoveState::Running;
    if (word == u"COMPLETED")
        return MoveState::Done;
    if (word == u"CANCELLING")
        return MoveState::Cancelling;
    if (word == u"CANCELLED")
        return MoveState::Cancelled;
    return word == u"FAILED" ? MoveState::Failed : MoveState::Unknown;
}

Result<MoveTask> readMove(const JsonValue &value, const QString &queue, const std::optional<Arn> &here)
{
    if (!value.isObject())
        return fail(jsonread::wrongMember(u"Results"_s));
    JsonMembers members(value);
    MoveTask task{.id = members.text("TaskHandle").value_or(QString()), .queue = queue};
    task.state = stateOf(members.text("Status").value_or(QString()));
    if (const auto destination = members.text("DestinationArn"); destination && !destination->isEmpty())
        task.destination = shownName(*destination, here);
    task.moved = members.integer("ApproximateNumberOfMessagesMoved");
    task.toMove = members.integer("ApproximateNumberOfMessagesToMove");
    task.failure = members.text("FailureReason").value_or(QString());
    task.startedAt = members.integer("StartedTimestamp");
    if (!members.wrong().isEmpty())
        return fail(jsonread::wrongMember(members.wrong()));
    return task;
}

} // namespace

QByteArray writeStartMove(const QString &sourceArn, const QString &destinationArn, int mostPerSecond)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "SourceArn", sourceArn);
    if (!destinationArn.isEmpty())
        jsonwrite::appendMember(body, "DestinationArn", destinationArn);
    if (mostPerSecond > 0)
        body += R"(,"MaxNumberOfMessagesPerSecond":)" + QByteArray::number(mostPerSecond);
    return body + '}';
}

Result<QString> readStartMove(const QByteArray &body)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    JsonMembers members(answer->root());
    const auto handle = members.text("TaskHandle");
    if (!handle || handle->isEmpty())
        return fail(jsonread::wrongMember(u"TaskHandle"_s));
    return *handle;
}

QByteArray writeListMoves(const QString &sourceArn)
{
    QByteArray body = R"({"MaxResults":10)";
    jsonwrite::appendMember(body, "SourceArn", sourceArn);
    return body + '}';
}

Result<std::vector<MoveTask>> readMoves(const QByteArray &body, const QString &queue, const std::optional<Arn> &here)
{
    std::vector<MoveTask> tasks;
    if (body.trimmed().isEmpty())
        return tasks;
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    const JsonMembers members(answer->root());
    const auto *results = members.find("Results");
    if (!answer->root().isObject() || (results && !results->isArray() && !results->isNull()))
        return fail(jsonread::wrongMember(u"Results"_s));
    for (const auto &element : results ? results->elements() : std::vector<JsonValue>()) {
        auto task = readMove(element, queue, here);
        if (!task)
            return fail(task.error());
        tasks.push_back(*std::move(task));
    }
    return tasks;
}

QByteArray writeCancelMove(const QString &handle)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "TaskHandle", handle);
    return body + '}';
}

Result<qint64> readCancelMove(const QByteArray &body)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    JsonMembers members(answer->root());
    const auto moved = members.integer("ApproximateNumberOfMessagesMoved");
    if (!moved)
        return fail(jsonread::wrongMember(u"ApproximateNumberOfMessagesMoved"_s));
    return *moved;
}

const MoveTask *findMove(const std::vector<MoveTask> &tasks, const MoveTask &task)
{
    auto found = std::ranges::find_if(tasks, [&task](const MoveTask &t) { return !t.id.isEmpty() && t.id == task.id; });
    if (found == tasks.end() && task.startedAt) {
        found = std::ranges::find_if(tasks, [&task](const MoveTask &t) { return t.startedAt == task.startedAt; });
    } else if (found == tasks.end() && !tasks.empty() && tasks.front().id.isEmpty()) {
        // Started by us a moment ago and ended since: one at a time runs, so it is the newest.
        found = tasks.begin();
    }
    return found == tasks.end() ? nullptr : &*found;
}

} // namespace dlo::sqs
