// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/valuelookup.h"

#include "payload/fields/exactstring.h"
#include "payload/fix/jsonpatch.h"
#include "payload/fix/specificationtext.h"
#include "payload/fix/values/conversion.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Missing and null objects on the way are created.
std::expected<QByteArray, Refusal::Code> withValueAt(const JsonIndex &document, std::span<const QByteArray> path,
                                                     QByteArray token)
{
    for (; path.size() > 1; path = path.first(path.size() - 1)) {
        if (const auto parent = pointerpath::find(document, path.first(path.size() - 1));
            parent && !document.isNull(*parent))
            break;
        token = '{' + exactstring::quoted(path.back()) + ':' + token + '}';
        if (pointerpath::index(path.back())) // an array or an object?
            return std::unexpected(Refusal::Code::PathNotFound);
    }
    const QByteArray operation = pointerpath::find(document, path) ? "replace"_ba : "create"_ba;
    const auto patch
        = JsonPatch::of(R"([{"op":")" + operation + R"(","path":)"
                        + exactstring::quoted(pointerpath::write(path).toUtf8()) + R"(,"value":)" + token + "}]");
    if (!patch)
        return std::unexpected(Refusal::Code::NotConvertible);
    Work work;
    JsonEdit edit(document, work);
    const auto applied = patch->apply(edit);
    return applied ? edit.result() : std::unexpected(applied.error().code);
}

std::optional<ValueType> typeOfValue(const JsonIndex &document, std::optional<JsonIndex::Token> value)
{
    if (!value || document.isNull(*value))
        return std::nullopt;
    if (document.isString(*value))
        return ValueType::Text;
    return document.kind(*value) == JsonTokenKind::Number ? ValueType::Number : ValueType::Boolean;
}

//! Why \a cell, which would replace the text \a old, is probably a spreadsheet's or a data tool's work.
std::optional<Refusal::Code> doubtOfText(const QString &old, const QString &cell)
{
    static const QRegularExpression isoDate(
        uR"(\A\d{4}-\d\d-\d\d(?:([Tt ])\d\d:\d\d(?!.* [AP]M).*|Z|[+-]\d\d:\d\d)?\z)"_s);
    static const QRegularExpression wholeAsDecimal(uR"(\A\d+\.0\z)"_s);
    static const QRegularExpression countryCode(uR"(\A[A-Z]{2}\z)"_s);
    const auto oldDate = isoDate.match(old);
    const auto newDate = isoDate.match(cell);
    const bool isIso = newDate.hasMatch() && (newDate.captured(1) != u' ' || oldDate.captured(1) == u' ');
    if ((oldDate.hasMatch() && !isIso && cell != u"NA") || (cell.contains(wholeAsDecimal) && !old.contains(u'.')))
        return Refusal::Code::DamagedNumber;
    return cell == u"NA" && !old.contains(countryCode) ? std::optional(Refusal::Code::EmptyCell) : std::nullopt;
}

} // namespace

std::expected<std::vector<LookupField>, ChangeError> ValueLookup::fieldsOf(const step::Lookup &specification)
{
    std::vector<LookupField> fields;
    for (const QString &text : QStringList(specification.match)
             + (specification.set.isEmpty() ? QStringList(QString()) : specification.set)) {
        const auto field = LookupField::of(text);
        if (!field || (!fields.empty() && field->path.empty()))
            return std::unexpected(
                ChangeError{.code = ChangeError::Code::BadField, .part = ChangeError::Part::Place, .detail = text});
        fields.push_back(*field);
    }
    return fields;
}

std::expected<ValueLookup, ChangeError> ValueLookup::of(const step::Lookup &specification)
{
    const auto fields = fieldsOf(specification);
    if (!fields)
        return std::unexpected(fields.error());
    QStringList columns;
    std::ranges::transform(*fields, std::back_inserter(columns), &LookupField::column);
    auto table = LookupTable::of(specification.csv, columns);
    if (!table)
        return std::unexpected(table.error());
    if (table->reducedCsv().size() > specificationtext::maxText)
        return std::unexpected(ChangeError{.code = ChangeError::Code::TooLarge, .offset = specificationtext::maxText});
    ValueLookup lookup;
    lookup.m_fields = *fields;
    lookup.m_table = *std::move(table);
    return lookup;
}

ValueLookup::Json ValueLookup::tokenOf(const QByteArray &text, ValueType type) const
{
    if (type == ValueType::Text)
        return exactstring::quoted(text);
    if (type == ValueType::Number)
        return numberFromText(text, m_table.mayGroupWithDots());
    const QByteArray word = text.toLower();
    return word == "true" || word == "false" ? Json(word) : std::unexpected(Refusal::Code::NotConvertible);
}

ValueLookup::Json ValueLookup::withCell(const QByteArray &json, const LookupField &field, const LookupTable::Cell &cell,
                                        const SchemaContext &message) const
{
    using enum Refusal::Code;
    const auto document = JsonIndex::of(json);
    static const QRegularExpression null(uR"(\A([(\[<]?(?:NULL|[Nn]ull)[)\]>]?|\\N|NaN)\z)"_s);
    const bool isNull = field.type != ValueType::Text && QString::fromUtf8(cell.text).contains(null);
    if (!document || cell.text.isEmpty() || isNull)
        return std::unexpected(document ? EmptyCell : TooDeep);
    const auto existing = pointerpath::find(*document, field.path);
    if (existing && document->isContainer(*existing))
        return std::unexpected(NotConvertible);
    if (const QByteArray dotted = QByteArrayList(field.path.begin(), field.path.end()).join('.');
        !existing && pointerpath::find(*document, {&dotted, 1}))
        return std::unexpected(PathNotFound); // that member is meant, and needs a JSON Pointer
    if (existing && document->isString(*existing) && !field.type && !cell.isMarkedAsText) {
        if (const auto doubt = doubtOfText(QString::fromUtf8(exactstring::unescape(document->token(*existing))),
                                           QString::fromUtf8(cell.text)))
            return std::unexpected(*doubt);
    }
    const auto put = [&](const QByteArray &token) { return withValueAt(*document, field.path, token); };
    const auto accepts = [&](const QByteArray &text) {
        const Json tried = put(exactstring::quoted(text));
        return tried && !message.rejectsType(*tried, pointerpath::write(field.path));
    };
    // An enum value without a name is shown as a number, and may be replaced by a name.
    if (!field.type && message.rejectsType && typeOfValue(*document, existing) == ValueType::Number
        && std::isalpha(uchar(cell.text.front())) != 0 && accepts(cell.text) && !accepts(cell.text + '?'))
        return put(exactstring::quoted(cell.text));
    if (const auto type = field.type ? field.type : typeOfValue(*document, existing))
        return tokenOf(cell.text, *type).and_then(put);
    std::vector<Json> candidates;
    for (const ValueType type : {ValueType::Text, ValueType::Number, ValueType::Boolean}) {
        const Json token = tokenOf(cell.text, type);
        if (token == std::unexpected(NotConvertible))
            continue;
        Json tried = put(token.value_or("0"_ba));
        if (!tried)
            return tried;
        if (!message.rejectsType || !message.rejectsType(*tried, pointerpath::write(field.path)))
            candidates.push_back(token ? tried : token);
    }
    return candidates.size() == 1 ? candidates.front()
                                  : std::unexpected(candidates.empty() ? NotConvertible : AmbiguousType);
}

std::expected<Replacement::Result, Refusal> ValueLookup::apply(const JsonIndex &document,
                                                               const SchemaContext &message) const
{
    const auto key = m_fields.front().keyIn(&document, message);
    const auto row = key ? m_table.rowOf(*key) : std::unexpected(Refusal::Code::NoLookupKey);
    if (!row)
        return std::unexpected(Refusal{.code = row.error()});
    Replacement::Result result{.bytes = document.text()};
    for (std::size_t i = 1; i < m_fields.size(); ++i) {
        const Json changed = withCell(result.bytes, m_fields[i], (**row)[i], message);
        // A schema reports only its first objection, so a bad value hides the types of later fields.
        for (std::size_t earlier = 1; !changed && message.rejectsType && earlier < i; ++earlier) {
            if (const QString pointer = pointerpath::write(m_fields[earlier].path);
                message.rejectsType(result.bytes, pointer))
                return std::unexpected(Refusal{.code = Refusal::Code::NotConvertible, .pointer = pointer});
        }
        if (!changed)
            return std::unexpected(Refusal{.code = changed.error(), .pointer = pointerpath::write(m_fields[i].path)});
        result.places += std::exchange(result.bytes, *changed) == *changed ? 0 : 1;
    }
    return result;
}

} // namespace dlo
