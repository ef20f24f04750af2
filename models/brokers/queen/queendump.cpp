// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queendump.h"

#include "brokers/jsonread.h"
#include "brokers/queen/queenletters.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

struct QueenDump
{
    Q_DECLARE_TR_FUNCTIONS(QueenDump)
public:
    static bool recognises(QByteArrayView record)
    {
        const auto rows = rowsOf(record);
        if (rows.empty())
            return jsonread::JsonMembers(jsonread::JsonValue(record)).has("pagination");
        const jsonread::JsonMembers first(rows.front());
        return std::ranges::all_of(std::array{"queue", "partitionId", "transactionId", "errorMessage"},
                                   [&first](const char *name) { return first.has(name); });
    }

    static std::vector<DumpedMessage> read(QByteArrayView record)
    {
        std::vector<DumpedMessage> messages;
        for (const jsonread::JsonValue &row : rowsOf(record))
            messages.push_back({.letter = letterOf(row.raw()), .offset = row.raw().data() - record.data()});
        return messages;
    }

private:
    static std::vector<jsonread::JsonValue> rowsOf(QByteArrayView record)
    {
        const jsonread::JsonValue root(record);
        const jsonread::JsonMembers members(root);
        const auto *list = members.find("messages");
        return list && list->isArray() ? list->elements() : std::vector{root};
    }

    static std::expected<DeadLetter, QString> letterOf(QByteArrayView row)
    {
        auto rows = readLetters(R"({"messages":[)"_ba + row.toByteArray() + "]}", Generation::Rust16);
        if (!rows || rows->letters.empty() || !rows->letters.front().payload.isPresent())
            return std::unexpected(tr("A Queen dead letter needs “queue”, “partitionId”, “transactionId” and “data”."));
        return std::move(rows->letters.front());
    }
};

} // namespace

DumpFormat dumpFormat()
{
    return {
        .id = u"queen"_s, .name = u"GET /api/v1/dlq"_s, .recognises = QueenDump::recognises, .read = QueenDump::read};
}

} // namespace dlo::queen
