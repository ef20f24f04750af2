// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/payloadvalue.h"

#include "change/exactstring.h"
#include "json/jsonindex.h"
#include "change/jsonpath/select.h"
#include "change/work.h"

#include <optional>
#include <span>
#include <variant>

namespace dlo {

namespace {

using Token = JsonIndex::Token;

constexpr qint64 workForOne = 1'000'000; //!< as JsonTest allows for one letter

GroupValue valueAt(const JsonIndex &document, Token token)
{
    if (document.isObject(token))
        return GroupValue::ofKind(GroupValue::Kind::Object);
    if (document.isArray(token))
        return GroupValue::ofKind(GroupValue::Kind::Array);
    return GroupValue::ofToken(document.token(token));
}

//! What was found so far: nothing, one value however often, or several.
class Found
{
public:
    //! False when no more can change it.
    bool add(const GroupValue &value)
    {
        if (!m_value)
            m_value = value;
        else if (!(*m_value == value))
            m_value = GroupValue::ofKind(GroupValue::Kind::Several);
        return m_value->kind != GroupValue::Kind::Several;
    }
    [[nodiscard]] GroupValue value() const { return m_value.value_or(GroupValue::ofKind(GroupValue::Kind::Missing)); }

private:
    std::optional<GroupValue> m_value;
};

//! Adds each value at the end of the way: a name may be given twice. False when no more can change what was found.
bool follow(const JsonIndex &document, Token value, std::span<const QByteArray> way, Found &found)
{
    if (way.empty())
        return found.add(valueAt(document, value));
    if (!document.isContainer(value))
        return true;
    bool more = true;
    if (document.isObject(value)) {
        document.forEach(value, [&](Token name, Token member) {
            if (exactstring::means(document.token(name), way.front()))
                more = follow(document, member, way.subspan(1), found);
            return more;
        });
        return more;
    }
    const auto wanted = pointerpath::index(way.front());
    size_t at = 0;
    document.forEach(value, [&](Token, Token element) {
        const bool here = wanted && at++ == *wanted;
        if (here)
            more = follow(document, element, way.subspan(1), found);
        return wanted && !here;
    });
    return more;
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
    Found found;
    if (const auto *way = std::get_if<pointerpath::Segments>(&place)) {
        follow(*document, 0, *way, found);
        return found.value();
    }
    Work work(workForOne);
    const auto selected = jsonpath::select(*document, std::get<jsonpath::Query>(place), work);
    if (!selected)
        return GroupValue::ofKind(GroupValue::Kind::Unknown);
    for (const Token token : *selected) {
        if (!found.add(valueAt(*document, token)))
            break;
    }
    return found.value();
}

} // namespace dlo
