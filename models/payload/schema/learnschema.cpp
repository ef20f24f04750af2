// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/schema/learnschema.h"

#include "base/json/jsonpointer.h"
#include "base/json/jsonindex.h"
#include "base/json/jsonstring.h"

#include <QHash>

#include <algorithm>
#include <array>
#include <memory>

using namespace Qt::StringLiterals;

namespace dlo::learnschema {

namespace {

enum Type : std::uint8_t
{
    Null,
    Boolean,
    Integer,
    Number,
    String,
    Array,
    Object,
    TypeCount
};
constexpr std::array<QByteArrayView, TypeCount> typeNames{"null",   "boolean", "integer", "number",
                                                          "string", "array",   "object"};

struct Shape;
struct Member
{
    QByteArray name = {}; //!< as it was written first, with its quotes
    std::unique_ptr<Shape> shape = {};
    qsizetype objects = 0; //!< that have it
    qsizetype lastObject = -1; //!< a name may stand twice in one
};

//! What was seen in one place.
struct Shape
{
    std::array<qsizetype, TypeCount> seen{};
    std::vector<Member> members;
    QHash<QByteArray, qsizetype> byName;
    bool isTable = false; //!< too many names
    std::unique_ptr<Shape> items;
    std::vector<QByteArray> texts; //!< as written, one more than an enum may have at most
};

void learnText(Shape &shape, QByteArrayView token)
{
    ++shape.seen[String];
    if (shape.texts.size() > size_t(enumValues))
        return;
    const auto written = token.toByteArray();
    if (written.size() > enumLength + 2)
        shape.texts.resize(size_t(enumValues) + 1); // no enum
    else if (!std::ranges::contains(shape.texts, written))
        shape.texts.push_back(written);
}

//! The shape of the member named by \a token in the latest object; null when \a shape has too many names.
Shape *learnMember(Shape &shape, QByteArrayView token)
{
    if (shape.isTable)
        return nullptr;
    const auto name = jsonstring::unescape(token, jsonstring::LoneSurrogate::Replace);
    auto index = shape.byName.value(name, -1);
    if (index < 0) {
        if (qsizetype(shape.members.size()) >= maxMembers) {
            shape.isTable = true;
            shape.members.clear();
            shape.byName.clear();
            return nullptr;
        }
        index = qsizetype(shape.members.size());
        shape.byName.insert(name, index);
        shape.members.push_back({.name = token.toByteArray(), .shape = std::make_unique<Shape>()});
    }
    auto &member = shape.members[size_t(index)];
    if (std::exchange(member.lastObject, shape.seen[Object]) != shape.seen[Object])
        ++member.objects;
    return member.shape.get();
}

//! The depth of what is looked into is limited, so that this may recur.
void learnValue(Shape &shape, const JsonIndex &json, JsonIndex::Token value, int depth)
{
    if (depth > maxDepth)
        return;
    const auto token = json.token(value);
    if (json.isContainer(value)) {
        ++shape.seen[json.isObject(value) ? Object : Array];
        if (json.isArray(value) && !shape.items)
            shape.items = std::make_unique<Shape>();
        json.forEach(value, [&](JsonIndex::Token name, JsonIndex::Token child) {
            if (auto *below = name == child ? shape.items.get() : learnMember(shape, json.token(name)))
                learnValue(*below, json, child, depth + 1);
            return true;
        });
    } else if (json.isString(value)) {
        learnText(shape, token);
    } else if (json.kind(value) == JsonTokenKind::Number) {
        const bool integer = std::ranges::none_of(token, [](char c) { return c == '.' || c == 'e' || c == 'E'; });
        ++shape.seen[integer ? Integer : Number];
    } else {
        ++shape.seen[json.isNull(value) ? Null : Boolean];
    }
}

QByteArray typesOf(const Shape &shape)
{
    QByteArrayList names;
    for (size_t type = 0; type < TypeCount; ++type) {
        // Every integer is a number.
        if (shape.seen[type] > 0 && !(type == Integer && shape.seen[Number] > 0))
            names.append('"' + typeNames[type].toByteArray() + '"');
    }
    return names.size() == 1 ? names.front() : '[' + names.join(',') + ']';
}

bool isEnum(const Shape &shape)
{
    const auto others = std::ranges::count_if(shape.seen, [](qsizetype count) { return count > 0; });
    return others == 1 && shape.seen[String] >= enumSamples && shape.texts.size() <= size_t(enumValues);
}

QString fieldOf(const QString &parent, const Member &member)
{
    return parent
        + jsonpointer::step(QString::fromUtf8(jsonstring::unescape(member.name, jsonstring::LoneSurrogate::Replace)));
}

void applyFilter(Shape &shape, const QString &field, const Filter &filter)
{
    if (filter.mayList && isEnum(shape) && !std::ranges::all_of(shape.texts, std::bind_front(filter.mayList, field)))
        shape.texts.resize(size_t(enumValues) + 1); // no enum
    const auto hasTypeOfFirst
        = [&shape](const Member &each) { return typesOf(*each.shape) == typesOf(*shape.members.front().shape); };
    if (filter.isNamedLikeMap && !field.isEmpty() && std::ranges::all_of(shape.members, hasTypeOfFirst)) {
        const bool isMap = filter.isNamedLikeMap(field);
        std::erase_if(shape.members, [&](const Member &each) { return isMap || each.objects < shape.seen[Object]; });
    }
    for (const Member &member : shape.members)
        applyFilter(*member.shape, fieldOf(field, member), filter);
    if (shape.items)
        applyFilter(*shape.items, field + "/*"_L1, filter);
}

void write(const Shape &shape, QByteArray &out, bool root)
{
    out += root ? R"({"$schema":"https://json-schema.org/draft/2020-12/schema",)" : "{";
    if (std::ranges::all_of(shape.seen, [](qsizetype count) { return count == 0; })) {
        if (out.endsWith(','))
            out.chop(1);
        out += '}'; // nothing was seen: anything
        return;
    }
    out += "\"type\":" + typesOf(shape);
    if (isEnum(shape)) {
        auto texts = shape.texts;
        std::ranges::sort(texts);
        out += ",\"enum\":[" + QByteArrayList(texts.begin(), texts.end()).join(',') + ']';
    }
    if (!shape.members.empty()) {
        out += ",\"properties\":{";
        QByteArrayList required;
        for (const auto &member : shape.members) {
            out += member.name + ':';
            write(*member.shape, out, false);
            out += ',';
            if (member.objects == shape.seen[Object])
                required.append(member.name);
        }
        out.chop(1);
        out += '}';
        if (!required.isEmpty())
            out += ",\"required\":[" + required.join(',') + ']';
    }
    if (shape.items && std::ranges::any_of(shape.items->seen, [](qsizetype count) { return count > 0; })) {
        out += ",\"items\":";
        write(*shape.items, out, false);
    }
    out += '}';
}

} // namespace

std::expected<QByteArray, Problem> from(const std::vector<QByteArray> &samples, const Filter &filter)
{
    if (samples.empty())
        return std::unexpected(Problem{});
    Shape root;
    for (size_t i = 0; i < samples.size(); ++i) {
        const auto tokens = JsonIndex::of(samples[i]);
        if (!tokens)
            return std::unexpected(Problem{.code = Problem::Code::NotJson, .sample = i, .json = tokens.error()});
        learnValue(root, *tokens, 0, 0);
    }
    applyFilter(root, {}, filter);
    QByteArray text;
    write(root, text, true);
    return jsontext::indent(text).value_or(text) + '\n';
}

std::expected<std::vector<QByteArray>, Problem> samplesIn(const QByteArray &file)
{
    std::vector<QByteArray> samples;
    const auto whole = jsontext::validate(file);
    if (whole) {
        if (!QByteArrayView(file).trimmed().startsWith('['))
            return std::vector{file};
        jsontext::forEachChild(
            file, [&](QByteArrayView /*name*/, QByteArrayView sample) { samples.push_back(sample.toByteArray()); });
        if (samples.empty())
            return std::unexpected(Problem{});
        return samples;
    }
    size_t number = 0;
    for (const auto &line : file.split('\n')) {
        if (const auto bare = line.trimmed(); !bare.isEmpty()) {
            if (const auto valid = jsontext::validate(line); !valid) {
                // Unless the first line is a payload, this is one document over several lines.
                JsonError error = samples.empty() ? whole.error() : valid.error();
                error.line += samples.empty() ? 0 : int(number);
                return std::unexpected(Problem{.code = Problem::Code::NotJson, .sample = number, .json = error});
            }
            samples.push_back(bare);
        }
        ++number;
    }
    if (samples.empty())
        return std::unexpected(Problem{});
    return samples;
}

} // namespace dlo::learnschema
