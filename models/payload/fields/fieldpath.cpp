// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/fieldpath.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/headerfield.h"
#include "payload/jsonpath/parser.h"
#include "payload/jsonpath/select.h"
#include "base/core/needle.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString withRoot(const QString &query)
{
    return query.startsWith(u'$') ? query : (query.startsWith(u'[') ? u"$"_s : u"$."_s) + query;
}

void followSegments(const JsonIndex &json, JsonIndex::Token from, std::span<const QByteArray> rest,
                    FieldPath::Tokens &found)
{
    if (rest.empty())
        return found.push_back(from);
    if (!json.isContainer(from))
        return;
    const auto index = pointerpath::index(rest.front());
    std::size_t position = 0;
    json.forEach(from, [&](JsonIndex::Token name, JsonIndex::Token value) {
        if (name == value ? index == position++ : exactstring::means(json.token(name), rest.front()))
            followSegments(json, value, rest.subspan(1), found);
        return true;
    });
}

} // namespace

struct FieldPath::Parsed
{
    QString text = {};
    QString header = {};
    pointerpath::Segments segments = {};
    std::optional<jsonpath::Query> query = std::nullopt;
    std::vector<Needle> names = {};
};

FieldPath::FieldPath()
{
    static const auto root = std::make_shared<const Parsed>();
    m_parsed = root;
}

pointerpath::Segments FieldPath::singleField(const QString &text)
{
    if (text.startsWith(u'/'))
        return pointerpath::parse(text.toUtf8()).value_or(pointerpath::Segments());
    const QByteArrayList names = text.sliced(text.startsWith("$."_L1) ? 2 : 0).toUtf8().split('.');
    const bool isValid = !names.contains(QByteArray()) && !text.contains(u'[') && !text.contains(u'*');
    return isValid ? pointerpath::Segments(names.begin(), names.end()) : pointerpath::Segments();
}

std::expected<FieldPath, ChangeError> FieldPath::parse(const QString &text)
{
    // Other characters are more likely a typing error than part of a name.
    static const QRegularExpression dotted(uR"(\A[\p{L}\p{N}_@.-]+\z)"_s);
    Parsed parsed{.text = text.trimmed(), .header = headerNameIn(text.trimmed())};
    const auto require = [&parsed](const QByteArray &name) {
        parsed.names.emplace_back(exactstring::quoted(name), Needle::Case::Exact);
    };
    if (parsed.text.startsWith(u'/') || parsed.text.contains(dotted)) {
        parsed.segments = singleField(parsed.text);
        if (parsed.segments.empty())
            return std::unexpected(
                ChangeError{.code = ChangeError::Code::BadPointer, .part = ChangeError::Part::Place});
        for (const QByteArray &segment : parsed.segments) {
            if (!pointerpath::index(segment))
                require(segment);
        }
    } else if (parsed.header.isEmpty()) {
        auto query = jsonpath::parse(withRoot(parsed.text).toUtf8());
        if (!query)
            return std::unexpected(query.error());
        for (const auto &segment : query->segments) {
            if (segment.selectors.size() == 1 && segment.selectors.front().kind == jsonpath::Selector::Kind::Name)
                require(segment.selectors.front().name);
        }
        parsed.query = *std::move(query);
    }
    FieldPath path;
    path.m_parsed = std::make_shared<const Parsed>(std::move(parsed));
    return path;
}

const QString &FieldPath::text() const
{
    return m_parsed->text;
}

const QString &FieldPath::header() const
{
    return m_parsed->header;
}

const jsonpath::Query *FieldPath::query() const
{
    return m_parsed->query ? &*m_parsed->query : nullptr;
}

QString FieldPath::queryText() const
{
    return withRoot(text());
}

const pointerpath::Segments &FieldPath::segments() const
{
    return m_parsed->segments;
}

bool FieldPath::mayBeIn(QByteArrayView json) const
{
    // With escapes, a name can be written in many ways.
    return std::ranges::all_of(m_parsed->names, [json](const Needle &name) { return name.isIn(json); })
        || json.contains('\\');
}

std::optional<FieldPath::Tokens> FieldPath::select(const JsonIndex &json, qint64 steps, bool *isIncomparable) const
{
    if (Work work(steps); query()) {
        auto selected = jsonpath::select(json, *query(), work, isIncomparable);
        return selected ? std::optional(*std::move(selected)) : std::nullopt;
    }
    Tokens found;
    if (header().isEmpty())
        followSegments(json, 0, segments(), found);
    return found;
}

} // namespace dlo
