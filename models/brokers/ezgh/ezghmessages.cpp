// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghmessages.h"

#include "brokers/ezgh/ezgherrors.h"
#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

using namespace jsonread;

QByteArray writeSend(const PushItem &item, bool fifo)
{
    QByteArray body;
    body.reserve(item.payload.size() + item.payload.size() / 8 + 512);
    body += R"({"messages":[{"body":)";
    jsonwrite::appendString(body, QByteArrayView(item.payload));
    body += R"(,"attributes":{)";
    for (const auto &header : item.headers) {
        jsonwrite::appendName(body, header.name.toUtf8());
        jsonwrite::appendString(body, QByteArrayView(header.value.value_or(QByteArray())));
    }
    body += '}';
    if (fifo) {
        jsonwrite::appendMember(body, "groupId", item.to.partition);
        if (!item.transactionId.isEmpty())
            jsonwrite::appendMember(body, "dedupId", item.transactionId);
    }
    return body + "}]}";
}

Result<PushReceipt> readSent(const HttpResponse &response, const PushItem &item)
{
    const auto list = JsonList::read(response.body, "messages");
    if (!list || list->rows.size() != 1)
        return fail(unknownOutcome(list.error_or(wrongMember(u"messages"_s)), response.status));
    JsonMembers result(list->rows.front());
    const auto id = result.text("messageId");
    const bool isDuplicate = result.flag("duplicate").value_or(false);
    if (!id || id->isEmpty())
        return fail(unknownOutcome(wrongMember(u"messageId"_s), response.status));
    if (!result.wrong().isEmpty())
        return fail(unknownOutcome(wrongMember(result.wrong()), response.status));
    return PushReceipt{.status = isDuplicate ? PushStatus::Duplicate : PushStatus::Queued,
                       .transactionId = item.transactionId,
                       .messageId = *id,
                       .to = item.to};
}

QByteArray writeReceive(int most, int seconds, const EzghRoutes &routes)
{
    QByteArray body = "{";
    jsonwrite::appendName(body, routes.maxMessages);
    body += QByteArray::number(most);
    jsonwrite::appendName(body, routes.visibilityTimeout);
    return body + QByteArray::number(seconds) + '}';
}

Result<std::vector<Held>> readReceived(const HttpResponse &response, const EzghRoutes &routes)
{
    const auto list = JsonList::read(response.body, "messages");
    if (!list)
        return fail(unknownOutcome(list.error(), response.status));
    std::vector<Held> held;
    for (const auto &element : list->rows) {
        JsonMembers message(element);
        const auto id = message.text("messageId");
        const auto receipt = message.text(routes.receipt);
        if (id && !id->isEmpty())
            held.push_back({*id, receipt.value_or(QString())});
    }
    return held;
}

} // namespace dlo::ezgh
