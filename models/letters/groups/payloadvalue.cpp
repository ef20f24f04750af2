// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/payloadvalue.h"

#include "json/jsonindex.h"
#include "change/jsonpath/select.h"
#include "change/work.h"

#include <optional>
#include <variant>

namespace dlo {

namespace {

using Token = JsonIndex::Token;

GroupValue valueAt(const JsonIndex &document, Token token)
{
    if (document.isObject(token))
        return GroupValue::ofKind(GroupValue::Kind::Object);
    if (document.isArray(token))
        return GroupValue::ofKind(GroupValue::Kind::Array);
    return GroupValue::ofToken(document.token(token));
}

} // namespace

GroupValue payloadValue(std::optional<QByteArrayView> payload, const JsonTest::Place &place)
{
    if (!payload)
        return GroupValue::ofKind(GroupValue::Kind::NoPayload);
    const QByteArrayView bytes = *payload;
    if (bytes.isEmpty() || bytes.size() > JsonIndex::maxText)
        return GroupValue::ofKind(GroupValue::Kind::NotJson);
    const auto document = JsonIndex::of(QByteArray::fromRawData(bytes.data(), bytes.size()));
    if (!document || document->count() == 0)
        return GroupValue::ofKind(GroupValue::Kind::NotJson);
    GroupValue found = GroupValue::ofKind(GroupValue::Kind::Missing);
    const auto differs = [&](Token token) {
        GroupValue value = valueAt(*document, token);
        if (found.kind != GroupValue::Kind::Missing)
            return value != found;
        found = std::move(value);
        return false;
    };
    if (std::holds_alternative<pointerpath::Segments>(place))
        return jsonplace::anyAt(*document, place, differs) ? GroupValue::ofKind(GroupValue::Kind::Several) : found;
    Work work(jsonplace::workForOne);
    const auto selected = jsonpath::select(*document, std::get<jsonpath::Query>(place), work);
    if (!selected)
        return GroupValue::ofKind(GroupValue::Kind::Unknown);
    return std::ranges::any_of(*selected, differs) ? GroupValue::ofKind(GroupValue::Kind::Several) : found;
}

} // namespace dlo
