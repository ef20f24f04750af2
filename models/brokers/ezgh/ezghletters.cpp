// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/ezgh/ezghletters.h"

#include "brokers/jsonread.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ezgh {

using namespace jsonread;

namespace {

//! Whatever its unit, no retention is longer: keeps its milliseconds far from where they overflow.
constexpr qint64 longestSeconds = qint64(100) * 366 * 24 * 3600;

//! What is the same for all letters of a page.
struct PageContext
{
    QString queue = {};
    QString queueId = {};
    std::optional<qint64> retentionMs = std::nullopt;
    const Directory *directory = nullptr;
};

LetterState stateOf(const std::optional<QString> &text)
{
    if (text == u"visible"_s)
        return LetterState::Visible;
    if (text == u"inFlight"_s)
        return LetterState::InFlight;
    return text == u"delayed"_s ? LetterState::Delayed : LetterState::NotTold;
}

//! True when the attribute is one that says something of the letter, and was understood.
bool readOut(DeadLetter &letter, const QString &name, const JsonValue &value, const PageContext &page)
{
    const auto text = value.toText();
    if (!text || text->isEmpty())
        return false;
    if (name == QLatin1StringView(sourceQueueAttribute)) {
        letter.sourceQueue = page.directory->nameOf(*text);
        return true;
    }
    if (name != QLatin1StringView(deadLetteredAtAttribute))
        return false;
    const auto time = parseTime(text->toUtf8());
    if (time)
        letter.failedAt = time;
    return time.has_value();
}

void readAttributes(DeadLetter &letter, const JsonValue &attributes, const PageContext &page)
{
    const JsonMembers members(attributes);
    for (const auto &[name, value] : members.inOrder()) {
        if (readOut(letter, name, value, page))
            continue;
        Header header{.name = name};
        // A string map. What is something else is shown as it was written and cannot be sent back.
        if (auto bytes = value.toBytes()) {
            header.type = u"string"_s;
            header.value = std::move(*bytes);
        } else if (!value.isNull()) {
            header.type = u"json"_s;
            header.value = value.raw().toByteArray();
        }
        letter.headers.push_back(std::move(header));
    }
}

//! Only the message's id is needed; every other member that is not as expected is unknown.
std::optional<DeadLetter> readRow(const JsonValue &row, const PageContext &page)
{
    JsonMembers members(row);
    const auto id = members.text("messageId");
    if (!id || id->isEmpty())
        return std::nullopt;
    DeadLetter letter;
    letter.rowId = *id;
    letter.messageId = *id;
    letter.address
        = {.queue = page.queue, .partition = members.text("groupId").value_or(QString()), .partitionId = page.queueId};
    letter.enqueuedAt = members.time("sentAt");
    if (letter.enqueuedAt && page.retentionMs)
        letter.expiresAt = *letter.enqueuedAt + *page.retentionMs;
    letter.state = stateOf(members.text("state"));
    // A number or a text: which of them is not established.
    if (const auto *sequence = members.find("seq"); sequence && !sequence->isNull())
        letter.sequence = sequence->toText().value_or(QString::fromUtf8(sequence->raw()));
    readAttributes(letter, members.value("attributes"), page);
    if (auto bytes = members.value("body").toBytes())
        letter.payload = Slice::of(std::move(*bytes));
    return letter;
}

} // namespace

Result<PeekedRows> readPeek(QByteArray body, const QString &queueId, const Directory &directory)
{
    auto list = JsonList::read(std::move(body), "messages");
    if (!list)
        return fail(list.error());
    PeekedRows rows;
    rows.next = list->members.text("nextCursor").value_or(QString());
    // Left out like null: who has more to tell gives a cursor.
    if (!list->members.wrong().isEmpty())
        return fail(wrongMember(u"nextCursor"_s));
    PageContext page{.queue = directory.nameOf(queueId), .queueId = queueId, .directory = &directory};
    const auto *queue = directory.find(queueId);
    if (queue && queue->retentionSeconds)
        page.retentionMs = std::min(*queue->retentionSeconds, longestSeconds) * 1000;
    QHash<QByteArray, int> standIns;
    rows.letters.reserve(list->rows.size());
    for (const auto &element : list->rows) {
        if (auto letter = readRow(element, page))
            rows.letters.push_back(std::move(*letter));
        else
            rows.unreadable.push_back(standIn(element, standIns));
    }
    return rows;
}

} // namespace dlo::ezgh
