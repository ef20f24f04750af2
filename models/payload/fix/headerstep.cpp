// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/headerstep.h"

#include "brokers/failures/deathhistory.h"
#include "payload/fix/headerjson.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/headerfield.h"
#include "base/core/overloaded.h"

#include <algorithm>

namespace dlo {

namespace {

QString placeOfStep(const FixStep &step)
{
    return std::visit(
        [](const auto &each) {
            if constexpr (requires { each.place; })
                return each.place;
            else
                return QString();
        },
        step);
}

//! Null for an ordinary header.
const HeaderType *propertyTypeNamed(const QString &name, std::span<const HeaderType> types)
{
    const auto found = std::ranges::find(types, name, &HeaderType::name);
    return found == types.end() || found->names.isEmpty() ? nullptr : &*found;
}

} // namespace

bool isHeaderStep(const FixStep &step)
{
    return isHeaderPlace(placeOfStep(step));
}

QStringList headerNamesOf(const FixStep &step)
{
    if (!isHeaderStep(step))
        return {};
    QStringList names{headerNameIn(placeOfStep(step))};
    if (const auto *move = std::get_if<step::Move>(&step))
        names += headerNameIn(move->to);
    return names;
}

bool isBookkeepingHeader(const QString &name)
{
    return name.startsWith(u"x-dlo-", Qt::CaseInsensitive) || failures::isDeadLetteringHeader(name);
}

std::expected<HeaderStep, ChangeError> HeaderStep::ofValues(Kind kind, const std::optional<QByteArray> &value,
                                                            const std::optional<QByteArray> &only)
{
    const auto invalid = [](const QByteArray &json, ChangeError::Part part) {
        if (const auto valid = jsontext::validate(json); !valid)
            return std::unexpected(ChangeError{.part = part, .offset = valid.error().offset, .json = valid.error()});
        return std::unexpected(
            ChangeError{.code = ChangeError::Code::WrongType, .part = part, .detail = headerPlace({})});
    };
    HeaderStep made;
    made.m_kind = kind;
    if (value) {
        const auto header = headerjson::read(*value);
        if (!header)
            return invalid(*value, ChangeError::Part::With);
        made.m_value = *header;
        made.m_json = value->trimmed();
    }
    made.m_only = only.and_then(headerjson::read);
    if (only && !made.m_only)
        return invalid(*only, ChangeError::Part::Find);
    return made;
}

std::expected<HeaderStep, ChangeError> HeaderStep::of(const FixStep &step)
{
    using Parsed = std::expected<HeaderStep, ChangeError>;
    const QStringList names = headerNamesOf(step);
    for (const QString &name : names) {
        if (name.isEmpty() || isBookkeepingHeader(name))
            return std::unexpected(ChangeError{
                .code = ChangeError::Code::BadField, .part = ChangeError::Part::Place, .detail = headerPlace(name)});
    }
    const auto rewriting = [](auto member) {
        return [member](auto &&how) {
            HeaderStep made;
            made.m_kind = Kind::Rewrite;
            made.*member = std::forward<decltype(how)>(how);
            return made;
        };
    };
    const auto ofReplace = [&](const step::Replace &replace) -> Parsed {
        using enum step::Replace::Find;
        if (replace.find == Text || replace.find == Expression)
            return TextReplacement::of(replace).transform(rewriting(&HeaderStep::m_replacement));
        return ofValues(Kind::Set, replace.with.toUtf8(),
                        replace.find == Value ? std::optional(replace.what.toUtf8()) : std::nullopt);
    };
    const auto ofConvert = [&](const step::Convert &given) -> Parsed {
        step::Convert convert = given;
        convert.place = QStringLiteral("/0");
        return Conversion::of(convert).transform(rewriting(&HeaderStep::m_conversion));
    };
    Parsed parsed = std::visit(
        Overloaded{ofReplace, ofConvert, [](const step::Set &set) { return ofValues(Kind::Set, set.value, set.only); },
                   [](const step::Add &add) { return ofValues(Kind::Add, add.value, {}); },
                   [](const step::Remove &remove) { return ofValues(Kind::Remove, {}, remove.only); },
                   [](const auto &) { return ofValues(Kind::Rename, {}, {}); }},
        step);
    if (parsed) {
        parsed->m_name = names.front();
        parsed->m_newName = names.back();
    }
    return parsed;
}

std::unexpected<Refusal> HeaderStep::refusal(Refusal::Code code, bool hasNothingToDo) const
{
    return std::unexpected(Refusal{.code = code, .pointer = headerPlace(m_name), .hasNothingToDo = hasNothingToDo});
}

//! A property and a header can have the same name. A stated type or the old value tells which is meant.
std::expected<HeaderStep::Rows, Refusal> HeaderStep::select(std::vector<Header> &headers,
                                                            std::span<const HeaderType> types) const
{
    const QString stated = m_only && !m_only->type.isEmpty() ? m_only->type : m_value.type;
    const auto propertyOf = [types](const Header *row) { return propertyTypeNamed(row->type, types); };
    Rows rows;
    for (Header &row : headers) {
        if (row.name == m_name && (stated.isEmpty() || propertyOf(&row) == propertyTypeNamed(stated, types)))
            rows.push_back(&row);
    }
    const auto describesDelivery = [&](const Header *row) { return propertyOf(row) && propertyOf(row)->readOnly; };
    if (!std::ranges::all_of(rows, describesDelivery))
        std::erase_if(rows, describesDelivery);
    const bool isMixed = std::ranges::any_of(rows, propertyOf) && !std::ranges::all_of(rows, propertyOf);
    if (isMixed && !m_only && !m_replacement && m_kind != Kind::Add)
        return refusal(Refusal::Code::Ambiguous);
    return rows;
}

HeaderStep::Done HeaderStep::rewrite(const Rows &rows) const
{
    Work work;
    bool isFound = false;
    for (Header *row : rows) {
        if (!row->value || !row->value->isValidUtf8())
            continue;
        const QByteArray token = exactstring::quoted(*row->value);
        if (m_replacement) {
            const auto replaced = m_replacement->apply(token, work);
            if (!replaced)
                return refusal(replaced.error());
            isFound = isFound || replaced->has_value();
            row->value = exactstring::unescape(replaced->value_or(token));
        } else if (m_conversion) {
            const auto converted = m_conversion->apply(JsonIndex::of('[' + token + ']').value_or(JsonIndex()));
            if (!converted)
                return refusal(converted.error().code, converted.error().hasNothingToDo);
            const QByteArray json = converted->bytes.sliced(1).chopped(1);
            row->value = json.startsWith('"') ? exactstring::unescape(json) : json;
            isFound = true;
        }
    }
    return isFound ? Done() : refusal(Refusal::Code::NothingFound, true);
}

std::expected<void, Refusal> HeaderStep::apply(std::vector<Header> &headers, std::span<const HeaderType> types) const
{
    using enum Refusal::Code;
    auto selected = select(headers, types);
    if (!selected)
        return std::unexpected(selected.error());
    Rows rows = *std::move(selected);
    if (rows.empty() && (m_kind == Kind::Add || (m_kind == Kind::Set && !m_only))) {
        Header added{m_name, m_value.type, m_value.value};
        if (added.type.isEmpty())
            added.type = headerjson::typeOfNew(added, m_json, types);
        headers.push_back(std::move(added));
        return {};
    }
    // As in a payload, a message with a third value is refused as a whole.
    const bool isGuard = m_kind == Kind::Set && m_only && !m_only->value.value_or(QByteArray()).isEmpty();
    if (rows.empty())
        return refusal(PathNotFound, !isGuard);
    if (m_only) {
        const bool isDone = m_kind == Kind::Set && std::ranges::contains(rows, m_value.value, &Header::value);
        std::erase_if(rows, [this](const Header *row) { return row->value != m_only->value; });
        if (rows.empty())
            return refusal(TestFailed, !isGuard || isDone);
    }
    switch (m_kind) {
    case Kind::Add:
        return refusal(AlreadyExists, true);
    case Kind::Set:
        for (Header *row : rows)
            *row = {m_name, m_value.type.isEmpty() ? row->type : m_value.type, m_value.value};
        return {};
    case Kind::Remove:
        for (auto row = rows.rbegin(); row != rows.rend(); ++row)
            headers.erase(headers.begin() + (*row - headers.data()));
        return {};
    case Kind::Rename:
        if (std::ranges::contains(headers, m_newName, &Header::name))
            return std::unexpected(Refusal{.code = AlreadyExists, .pointer = headerPlace(m_newName)});
        for (Header *row : rows) {
            row->name = m_newName;
            if (propertyTypeNamed(row->type, types))
                row->type = headerjson::typeOfNew(*row, {}, types);
        }
        return {};
    case Kind::Rewrite:
        break;
    }
    return rewrite(rows);
}

} // namespace dlo
