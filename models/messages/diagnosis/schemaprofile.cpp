// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/schemaprofile.h"

#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/valueform.h"
#include "base/json/jsonpointer.h"

#include <QSet>
#include <QUrl>

#include <deque>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class SchemaProfiler
{
public:
    using Token = JsonIndex::Token;

    explicit SchemaProfiler(const JsonIndex &schema)
        : m_schema(schema)
    { }

    [[nodiscard]] std::vector<Token> alternativesOf(Token node) const
    {
        auto found = elements(node, "oneOf");
        return found.empty() ? elements(node, "anyOf") : found;
    }

    //! Of payloads that fit all of \a roots.
    [[nodiscard]] PayloadProfile profileOf(const std::vector<Token> &roots)
    {
        for (const Token root : roots)
            m_pending.emplace_back(QString(), root);
        for (int budget = mostNodes; !m_pending.empty() && budget > 0; --budget) {
            const auto [field, node] = m_pending.front();
            m_pending.pop_front();
            readValue(m_fields[field], node);
            readParts(field, node);
        }
        for (auto &&[field, profile] : m_fields.asKeyValueRange())
            weigh(profile, field.isEmpty() || m_required.contains(field));
        return PayloadProfile(Expectations::Source::Schema, m_fields);
    }

private:
    static constexpr int mostNodes = 5'000; // a schema may refer to itself

    [[nodiscard]] std::optional<Token> member(Token node, const QByteArray &name) const
    {
        return pointerpath::find(m_schema, std::span(&name, 1), node);
    }

    [[nodiscard]] QString text(Token node, const QByteArray &name) const
    {
        const auto value = member(node, name);
        return value ? textOfValue(m_schema.token(*value)) : QString();
    }

    [[nodiscard]] std::vector<Token> elements(Token node, const QByteArray &name) const
    {
        return pointerpattern::select(m_schema, std::array{name, "*"_ba}, node).value_or(std::vector<Token>());
    }

    void readValue(FieldProfile &profile, Token node) const
    {
        using Type = Violation::Type;
        using Format = Violation::Format;
        static const QHash<QString, Type> types{{u"null"_s, Type::Null},       {u"boolean"_s, Type::Boolean},
                                                {u"integer"_s, Type::Integer}, {u"number"_s, Type::Number},
                                                {u"string"_s, Type::String},   {u"array"_s, Type::Array},
                                                {u"object"_s, Type::Object}};
        static const QHash<QString, Format> formats{{u"date-time"_s, Format::DateTime},
                                                    {u"date"_s, Format::Date},
                                                    {u"uuid"_s, Format::Uuid},
                                                    {u"email"_s, Format::Email}};
        QStringList names{text(node, "type"), text(node, "nullable") == u"true" ? u"null"_s : QString()};
        for (const Token name : elements(node, "type"))
            names += textOfValue(m_schema.token(name));
        for (const QString &name : std::as_const(names)) {
            if (types.contains(name))
                profile.types[types[name]] = 1;
        }
        if (const QString format = text(node, "format"); formats.contains(format))
            profile.formats[formats[format]] = 1;
        auto values = elements(node, "enum");
        if (const auto constant = member(node, "const"))
            values.push_back(*constant);
        for (const Token value : values) {
            profile.types[valueform::typeOf(m_schema.token(value))] = 1;
            profile.values[m_schema.value(value).toByteArray()] = 1;
        }
        if (const auto minimum = member(node, "minimum"))
            profile.minimum = m_schema.token(*minimum).toByteArray();
        if (const auto maximum = member(node, "maximum"))
            profile.maximum = m_schema.token(*maximum).toByteArray();
        if (member(node, "pattern"))
            profile.pattern.setPattern(text(node, "pattern"));
        profile.longest = std::max<qsizetype>(profile.longest, text(node, "maxLength").toInt());
        profile.isClosed |= !values.empty()
            || (text(node, "additionalProperties") == u"false" && !member(node, "patternProperties"));
    }

    void readParts(const QString &field, Token node)
    {
        std::vector<Token> same = elements(node, "allOf");
        if (const QString reference = text(node, "$ref"); reference.startsWith(u'#'))
            std::ranges::copy(pointerpattern::values(m_schema, QUrl::fromPercentEncoding(reference.sliced(1).toUtf8())),
                              std::back_inserter(same));
        // Alternatives describe one field only in the form "this or null".
        const auto alternatives = alternativesOf(node);
        if (std::ranges::count_if(alternatives, [this](Token each) { return text(each, "type") != u"null"; }) == 1)
            std::ranges::copy(alternatives, std::back_inserter(same));
        for (const Token part : same)
            m_pending.emplace_back(field, part);
        if (const auto items = member(node, "items"); items && !member(node, "prefixItems"))
            m_pending.emplace_back(field + "/*"_L1, *items);
        for (const Token name : elements(node, "required"))
            m_required.insert(addMember(field, name));
        if (const auto properties = member(node, "properties"); properties && m_schema.isObject(*properties)) {
            m_schema.forEach(*properties, [&](Token name, Token value) {
                m_pending.emplace_back(addMember(field, name), value);
                return m_pending.size() < mostNodes;
            });
        }
    }

    QString addMember(const QString &parent, Token nameToken)
    {
        const QString name = textOfValue(m_schema.token(nameToken));
        QString field = parent + jsonpointer::step(name);
        if (!m_fields.contains(field) && m_fields.size() < mostNodes) {
            m_fields.insert(field, {});
            m_fields[parent].members += name;
        }
        return field;
    }

    //! Gives \a profile the counts of many samples of each type that the schema allows.
    static void weigh(FieldProfile &profile, bool isRequired)
    {
        for (int &times : profile.types)
            times = FieldProfile::many;
        for (int &times : profile.formats)
            times = FieldProfile::many;
        for (int &times : profile.values)
            times = FieldProfile::many;
        profile.count = FieldProfile::many * std::max(int(profile.types.size()), 1);
        profile.messages = isRequired ? FieldProfile::many : 1;
        profile.padded = profile.isClosed || !profile.formats.isEmpty() ? 0 : profile.count;
    }

    const JsonIndex &m_schema;
    std::deque<std::pair<QString, Token>> m_pending;
    PayloadProfile::Fields m_fields;
    QSet<QString> m_required;
};

} // namespace

std::vector<PayloadProfile> profilesOfSchema(const QByteArray &schema)
{
    constexpr size_t mostEventTypes = 100;
    const auto document = JsonIndex::of(schema);
    if (!document || !document->isObject(0))
        return {};
    std::vector<PayloadProfile> profiles;
    for (const JsonIndex::Token alternative : SchemaProfiler(*document).alternativesOf(0)) {
        if (profiles.size() < mostEventTypes)
            profiles.push_back(SchemaProfiler(*document).profileOf({0, alternative}));
    }
    if (profiles.empty())
        profiles.push_back(SchemaProfiler(*document).profileOf({0}));
    return profiles;
}

} // namespace dlo
