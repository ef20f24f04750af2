// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/schema/jsonschemacheck.h"

#include "base/core/registeredschema.h"
#include "base/json/jsonpointer.h"
#include "base/json/jsonstring.h"
#include "payload/schema/pointerplaces.h"
#include "payload/schema/registryresponse.h"
#include "payload/schema/schemajson.h"

#include <QMutex>
#include <QUrl>

#include <jsoncons_ext/jsonpointer/jsonpointer.hpp>

#include <algorithm>
#include <array>
#include <charconv>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

namespace js = jsoncons::jsonschema;
using schema::Json;
using Code = JsonSchemaCheck::Trouble::Code;
using Trouble = JsonSchemaCheck::Trouble;

struct JsonSchemaCheck::Compiled
{
    //! The schema, which has no name, and the other documents by the name that a $ref gives them.
    std::vector<std::pair<std::string, Json>> documents;
    js::json_schema<Json> schema; //!< refers to the documents

    [[nodiscard]] const Json &root() const { return documents.front().second; }
};

namespace {

//! Relative references are taken as if the schema lay here, where nothing is (RFC 2606).
constexpr std::string_view nowhere = "http://schema.invalid/";

QString toQString(std::string_view text)
{
    return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

//! The library does not read a lone half of a surrogate pair, which is legal JSON: U+FFFD in its place, as long.
QByteArray withoutLoneSurrogates(QByteArray text)
{
    for (auto at = jsonstring::firstLoneSurrogate(text); at >= 0; at = jsonstring::firstLoneSurrogate(text, at))
        text.replace(at, 6, "\\ufffd");
    return text;
}

Json parsed(QByteArrayView text)
{
    const auto readable = withoutLoneSurrogates(text.toByteArray());
    return Json::parse(std::string_view(readable.data(), size_t(readable.size())));
}

QString shortened(const Json &value)
{
    constexpr qsizetype longest = 200;
    std::string text;
    value.dump(text);
    auto result = toQString(std::string_view(text).substr(0, 4 * size_t(longest)));
    if (result.size() > longest)
        result = result.left(longest) + u'…';
    return result;
}

bool isUnversioned(const Json &root)
{
    if (!root.is_object() || !root.contains("$schema"))
        return true;
    const auto address = root.at("$schema").as<std::string>();
    return address.ends_with("://json-schema.org/schema") || address.ends_with("://json-schema.org/schema#");
}

//! OpenAPI before 3.1 has a dialect of draft 4.
bool isOldOpenApi(const Json &root)
{
    return root.is_object()
        && (root.contains("swagger") || root.get_value_or<std::string>("openapi", "").starts_with("3.0"));
}

//! The spelling of the draft that the library knows; none: it does not know it.
std::optional<std::string> draftOf(const Json &root, const std::string &fallback)
{
    if (isUnversioned(root))
        return isOldOpenApi(root) ? js::schema_version::draft4() : fallback;
    const auto plain = [](std::string address) {
        while (address.ends_with('#'))
            address.pop_back();
        return address.starts_with("https:") ? "http:" + address.substr(6) : address;
    };
    const auto wanted = plain(root.at("$schema").as<std::string>());
    for (const auto &known :
         {js::schema_version::draft202012(), js::schema_version::draft201909(), js::schema_version::draft7(),
          js::schema_version::draft6(), js::schema_version::draft4()}) {
        if (plain(known) == wanted)
            return known;
    }
    return std::nullopt;
}

//! The address as the schema has it, without what a relative one was put under.
QString addressOf(const std::string &uri)
{
    const auto at = std::string_view(uri);
    return toQString(at.starts_with(nowhere) ? at.substr(nowhere.size()) : at);
}

using Documents = std::vector<std::pair<std::string, Json>>;

//! The document with the longest name that \a address ends with; a relative name is resolved against an unknown base.
const Json *documentAt(const std::string &address, const Documents &documents)
{
    const Json *found = nullptr;
    std::size_t longest = 0;
    for (const auto &[name, document] : documents) {
        const auto start = name.find_first_not_of("./");
        const std::string tail = '/' + name.substr(std::min(start, name.size()));
        if (!name.empty() && (address == name || address.ends_with(tail)) && tail.size() > longest) {
            found = &document;
            longest = tail.size();
        }
    }
    return found;
}

//! The member that a message is about: the library has it in its words only, between the outermost quotes.
QString memberOf(const std::string &words)
{
    const auto first = words.find('\'');
    const auto last = words.rfind('\'');
    return first == last ? QString() : toQString(std::string_view(words).substr(first + 1, last - first - 1));
}

//! Of a member that additionalProperties is about the library names the object around it, unless none is allowed.
QString placeOf(const js::validation_message &message)
{
    const auto pointer = toQString(message.instance_location().string());
    return message.message().ends_with("found but was invalid.")
        ? pointer + jsonpointer::step(memberOf(message.message()))
        : pointer;
}

//! Where a schema breaks the rules of its draft, as a pointer; none: nowhere.
std::optional<QString> brokenAt(const Json &part, const js::json_schema<Json> &rules)
{
    std::optional<QString> found;
    rules.validate(part, [&](const js::validation_message &message) -> js::walk_result {
        const auto *innermost = &message; // the rules of newer drafts are put together from several
        while (!innermost->details().empty())
            innermost = &innermost->details().front();
        found = placeOf(*innermost);
        return js::walk_result::abort;
    });
    if (!found || found->isEmpty())
        return found;
    // It may be a schema in the schema, in which only the place of the whole was named.
    std::error_code none;
    const auto pointer = found->toStdString();
    const Json *inner = &jsoncons::jsonpointer::get(part, pointer, none);
    if (!none && inner->is_object()) {
        if (const auto deeper = brokenAt(*inner, rules))
            *found += *deeper;
    }
    return found;
}

//! The rules of a draft, made once: that takes longer than most checks.
const js::json_schema<Json> &rulesOf(const std::string &draft)
{
    static QMutex mutex;
    static std::map<std::string, js::json_schema<Json>> made;
    const QMutexLocker lock(&mutex);
    if (!made.contains(draft))
        made.emplace(draft, js::make_json_schema(js::meta_resolver<Json>(jsoncons::uri(draft))));
    return made.at(draft);
}

//! The first keyword whose value is not of the kind that the draft asks for.
std::optional<Trouble> badKeyword(const Json &root, const std::string &draft)
{
    const auto pointer = brokenAt(root, rulesOf(draft));
    if (!pointer)
        return std::nullopt;
    return Trouble{.code = Code::BadKeyword, .detail = pointer->section(u'/', -1), .pointer = *pointer};
}

//! For a schema that names no draft: the older draft in which \a trouble is correct syntax.
std::optional<std::string> olderDraftFor(const Trouble &trouble)
{
    if (trouble.detail == "items"_L1 || trouble.detail == "$id"_L1)
        return js::schema_version::draft7();
    if (trouble.detail == "exclusiveMinimum"_L1 || trouble.detail == "exclusiveMaximum"_L1)
        return js::schema_version::draft4();
    return std::nullopt;
}

//! Percent-encodes the fragments of references, and with \a nullable spells out that keyword of OpenAPI.
void normalise(Json &part, bool nullable, bool keysAreNames = false)
{
    if (part.is_array()) {
        for (Json &element : part.array_range())
            normalise(element, nullable);
    }
    if (!part.is_object())
        return;
    for (auto &member : part.object_range()) {
        const std::string_view key = keysAreNames ? std::string_view() : member.key();
        Json &value = member.value();
        if (key == "$ref" && value.is_string()) {
            const auto address = value.as<std::string>();
            if (const auto hash = address.find('#'); hash != std::string::npos) {
                auto fragment
                    = QByteArray::fromStdString(address.substr(hash + 1)).toPercentEncoding("/?:@!$&'()*+,;=");
                fragment.replace("%25", "%"); // keeps the escapes that it already has
                value = address.substr(0, hash + 1) + fragment.toStdString();
            }
        } else if (key == "type" && nullable && value.is_string() && value != "null"
                   && part.at_or_null("nullable") == true) {
            value = Json(jsoncons::json_array_arg, {value, Json("null")});
        } else if (key != "const" && key != "enum") {
            normalise(value, nullable,
                      key == "properties" || key == "$defs" || key == "definitions" || key == "schemas");
        }
    }
}

//! Whether \a base is the address that \a document gives itself.
bool identifies(const jsoncons::uri &base, const Json &document)
{
    return std::ranges::any_of(std::array{"$id", "id"}, [&](const char *key) {
        if (!document.is_object() || !document.at_or_null(key).is_string())
            return false;
        std::error_code invalid;
        const auto id = jsoncons::uri::parse(document.at(key).as_string_view(), invalid);
        return !invalid && jsoncons::uri(nowhere).resolve(id).base() == base;
    });
}

//! Null for an unknown address, and for a resource that is embedded in a document.
const Json *documentOf(const jsoncons::uri &base, const Documents &documents)
{
    const auto identified = std::ranges::find_if(documents, [&](auto &each) { return identifies(base, each.second); });
    if (identified != documents.end())
        return &identified->second;
    return base == jsoncons::uri(nowhere) ? &documents.front().second : documentAt(base.string(), documents);
}

//! See schema::Resolver. Throws Trouble.
const Json &placeAt(const jsoncons::uri &address, bool wholeDocument, const Documents &documents)
{
    const Json &root = documents.front().second;
    const auto base = address.base();
    const Json *document = documentOf(base, documents);
    const std::string pointer = address.fragment();
    if (!document && wholeDocument)
        throw Trouble{.code = Code::NotLoaded, .detail = addressOf(address.string())};
    if (document && document != &root && wholeDocument)
        return *document;
    std::error_code none;
    const Json *place = document && !wholeDocument && pointer.starts_with('/')
        ? &jsoncons::jsonpointer::get(*document, pointer, none)
        : nullptr;
    if (!place || none)
        throw Trouble{.code = Code::Undefined,
                      .detail = (document == &root ? QString() : addressOf(base.string())) + u'#' + toQString(pointer)};
    // The draft's rules have not looked here.
    if (auto trouble = badKeyword(*place, document->at("$schema").as<std::string>())) {
        trouble->pointer.prepend(toQString(pointer));
        throw *std::move(trouble);
    }
    return *place;
}

//! Runs \a work of the library and gives what it throws as a trouble.
template <typename Work>
std::optional<Trouble> guarded(const Work &work)
{
    const SchemaGuard guard;
    try {
        return work();
    } catch (SchemaGuard::Stop stop) {
        return Trouble{.code = stop == SchemaGuard::Stop::Endless ? Code::Endless : Code::TooExpensive};
    } catch (const Trouble &trouble) {
        return trouble;
    } catch (const schema::BadPattern &bad) {
        return Trouble{.code = Code::BadPattern, .detail = toQString(bad.pattern), .pointer = toQString(bad.pointer)};
    } catch (const js::schema_error &error) {
        const std::string_view words(error.what());
        constexpr std::array undefined{std::string_view("Undefined reference "),
                                       std::string_view("Unresolved reference ")};
        for (const auto &start : undefined) {
            if (words.starts_with(start))
                return Trouble{.code = Code::Undefined, .detail = addressOf(std::string(words.substr(start.size())))};
        }
        return Trouble{.code = Code::Unusable, .detail = toQString(words)};
    } catch (const std::exception &error) {
        return Trouble{.code = Code::Unusable, .detail = toQString(error.what())};
    }
}

//! Adds the offset in \a schema. A trouble with a reference is at the first $ref that can mean it.
Trouble located(Trouble trouble, QByteArrayView schema)
{
    const auto tokens = JsonIndex::ofView(schema);
    if (tokens && !trouble.pointer.isEmpty())
        trouble.offset = placesOf(*tokens, {trouble.pointer}).front().offset;
    if (!tokens || (trouble.code != Code::Undefined && trouble.code != Code::NotLoaded))
        return trouble;
    for (JsonIndex::Token at = 0; at + 2 < tokens->count(); ++at) {
        if (!tokens->isName(at) || tokens->token(at) != R"("$ref")" || !tokens->isString(at + 2))
            continue;
        const auto written
            = QString::fromUtf8(jsonstring::unescape(tokens->token(at + 2), jsonstring::LoneSurrogate::Keep));
        const auto named = QUrl::fromPercentEncoding(written.mid(written.startsWith("./"_L1) ? 2 : 0).toUtf8());
        if (!named.isEmpty() && QUrl::fromPercentEncoding(trouble.detail.toUtf8()).endsWith(named)) {
            trouble.offset = tokens->begin(at + 2);
            trouble.detail = written;
            break;
        }
    }
    return trouble;
}

//! One document, checked against the limits and the rules of its draft.
std::expected<Json, Trouble> readSchema(QByteArrayView text, const std::string &defaultDraft)
{
    if (text.size() > JsonSchemaCheck::maxSchema)
        return std::unexpected(Trouble{.code = Code::TooLarge});
    const auto tokens = JsonIndex::ofView(text);
    if (!tokens)
        return std::unexpected(Trouble{.code = Code::NotJson, .offset = tokens.error().offset, .json = tokens.error()});
    if (qsizetype(tokens->count()) > JsonSchemaCheck::maxSchemaTokens)
        return std::unexpected(Trouble{.code = Code::TooLarge});
    if (tokens->depth() > JsonSchemaCheck::maxSchemaDepth)
        return std::unexpected(Trouble{.code = Code::TooDeep});
    Json root;
    auto trouble = guarded([&]() -> std::optional<Trouble> {
        root = parsed(text);
        if (!root.is_object() && !root.is_bool())
            return Trouble{.code = Code::NotASchema};
        auto draft = draftOf(root, defaultDraft);
        if (!draft)
            return Trouble{
                .code = Code::UnknownDraft, .detail = shortened(root.at("$schema")), .pointer = u"/$schema"_s};
        if (!root.is_object())
            return std::nullopt;
        const bool unversioned = isUnversioned(root);
        normalise(root, isOldOpenApi(root) || (unversioned && root.contains("components")));
        auto bad = badKeyword(root, *draft);
        if (const auto older = bad && unversioned ? olderDraftFor(*bad) : std::nullopt;
            older && !badKeyword(root, *older)) {
            draft = older;
            bad.reset();
        }
        root.insert_or_assign("$schema", *draft);
        return bad;
    });
    if (trouble)
        return std::unexpected(located(*std::move(trouble), text));
    return std::expected<Json, Trouble>(std::in_place, std::move(root));
}

//! The library would take 1e400 for infinity and 1e-400 for zero. It keeps the digits of an integer.
bool hasFloatBeyondDouble(const JsonIndex &tokens)
{
    for (JsonIndex::Token at = 0; at < tokens.count(); ++at) {
        const auto text = tokens.kind(at) == JsonTokenKind::Number ? tokens.token(at) : QByteArrayView();
        double value = 0;
        if (std::ranges::any_of(text, [](char c) { return c == '.' || c == 'e' || c == 'E'; })
            && std::from_chars(text.begin(), text.end(), value).ec != std::errc())
            return true;
    }
    return false;
}

SchemaViolation violationOf(const js::validation_message &message, const Documents &documents)
{
    SchemaViolation violation{.pointer = placeOf(message), .keyword = toQString(message.keyword())};
    const auto &keyword = violation.keyword;
    if (const Json *document = documentOf(message.schema_location().base(), documents)) {
        std::error_code none;
        const std::string pointer = message.schema_location().fragment();
        const Json *value = &jsoncons::jsonpointer::get(*document, pointer, none);
        if (!none && keyword == "type"_L1 && value->is_object() && value->contains("type"))
            value = &value->at("type"); // here the library names the place of the schema around it
        if (!none)
            violation.expected = shortened(*value);
    }
    if (keyword == "required"_L1 || keyword == "dependentRequired"_L1 || keyword == "additionalProperties"_L1
        || keyword == "unevaluatedProperties"_L1)
        violation.detail = memberOf(message.message());
    return violation;
}

} // namespace

JsonSchemaCheck::JsonSchemaCheck(std::shared_ptr<const Compiled> compiled)
    : m_compiled(std::move(compiled))
{ }

std::expected<JsonSchemaCheck, Trouble> JsonSchemaCheck::compile(QByteArrayView schema)
{
    const auto response = schema.size() <= maxSchema ? RegistryResponse::of(schema) : std::nullopt;
    if (!response)
        return compile(schema, nullptr);
    if (response->type() != RegisteredSchema::Type::Json)
        return std::unexpected(Trouble{.code = Code::OtherFormat});
    auto check = compile(RegisteredSchema{.type = response->type(), .text = response->schema()});
    if (!check)
        check.error().offset = response->offsetOf(check.error().offset);
    return check;
}

std::expected<JsonSchemaCheck, Trouble> JsonSchemaCheck::compile(const RegisteredSchema &schema)
{
    return compile(schema.text, &schema);
}

std::expected<JsonSchemaCheck, Trouble> JsonSchemaCheck::compile(QByteArrayView text,
                                                                 const RegisteredSchema *registered)
{
    const std::string draft = registered ? js::schema_version::draft7() : js::schema_version::draft202012();
    auto root = readSchema(text, draft);
    if (!root)
        return std::unexpected(std::move(root.error()));
    Documents documents;
    documents.emplace_back(std::string(), *std::move(root));
    for (std::size_t i = 0; registered && i < registered->references.size(); ++i) {
        auto document = readSchema(registered->references[i].text, draft);
        if (!document)
            return std::unexpected(std::move(document.error()));
        documents.emplace_back(registered->references[i].name.toStdString(), *std::move(document));
    }
    std::shared_ptr<const Compiled> result;
    auto trouble = guarded([&]() -> std::optional<Trouble> {
        const schema::Resolver resolver{
            [&](const auto &address, bool whole) -> auto & { return placeAt(address, whole, documents); }};
        auto schema = js::make_json_schema(documents.front().second, std::string(nowhere), resolver);
        result = std::make_shared<const Compiled>(std::move(documents), std::move(schema));
        return std::nullopt;
    });
    if (trouble)
        return std::unexpected(located(*std::move(trouble), text));
    return JsonSchemaCheck(std::move(result));
}

bool JsonSchemaCheck::checksNothing() const
{
    static const QByteArrayList keywords
        = "$ref $dynamicRef $recursiveRef type enum const allOf anyOf oneOf not if properties patternProperties "
          "additionalProperties unevaluatedProperties propertyNames required dependencies dependentRequired "
          "dependentSchemas minProperties maxProperties items prefixItems unevaluatedItems contains minItems maxItems "
          "uniqueItems minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength pattern"_ba
              .split(' ');
    const Json &root = m_compiled->root();
    if (root.is_bool())
        return root.as_bool();
    return std::ranges::none_of(keywords, [&](const QByteArray &keyword) { return root.contains(keyword.data()); });
}

std::expected<JsonSchemaCheck::Report, Trouble> JsonSchemaCheck::validate(QByteArrayView payload) const
{
    if (payload.size() > maxPayload)
        return std::unexpected(Trouble{.code = Code::PayloadTooLarge});
    const auto tokens = JsonIndex::ofView(payload);
    if (!tokens)
        return std::unexpected(
            Trouble{.code = Code::PayloadNotJson, .offset = tokens.error().offset, .json = tokens.error()});
    if (tokens->depth() > maxPayloadDepth)
        return std::unexpected(Trouble{.code = Code::PayloadTooDeep});
    if (hasFloatBeyondDouble(*tokens))
        return std::unexpected(Trouble{.code = Code::PayloadNumberRange});
    Report report;
    auto &found = report.violations;
    auto trouble = guarded([&]() -> std::optional<Trouble> {
        try {
            const auto instance = parsed(payload);
            m_compiled->schema.validate(instance, [&](const js::validation_message &message) -> js::walk_result {
                found.push_back(violationOf(message, m_compiled->documents));
                report.more = qsizetype(found.size()) >= maxViolations;
                return report.more ? js::walk_result::abort : js::walk_result::advance;
            });
        } catch (const schema::BeyondDouble &) {
            return Trouble{.code = Code::PayloadNumberRange};
        }
        return std::nullopt;
    });
    if (trouble)
        return std::unexpected(std::move(*trouble));
    QStringList pointers;
    for (const auto &violation : found)
        pointers.append(violation.pointer);
    const auto places = placesOf(*tokens, pointers);
    for (size_t i = 0; i < found.size(); ++i) {
        found[i].offset = places[i].offset;
        found[i].size = places[i].size;
    }
    std::ranges::stable_sort(found, {}, &SchemaViolation::offset);
    return report;
}

} // namespace dlo
