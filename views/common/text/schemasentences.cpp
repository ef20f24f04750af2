// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "payload/schema/schemaguard.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

//! A word of the schema or payload, in one line of bearable length.
QString word(const QString &text)
{
    constexpr qsizetype longest = 120;
    return visible(text.size() > longest ? text.left(longest) + u'…' : text);
}

//! Of the keywords that ask for a value, with what is asked for.
QString rule(const QString &keyword, const QString &expected)
{
    if (keyword == "type"_L1)
        return Tr::tr("must be of type %1.").arg(expected);
    if (keyword == "enum"_L1)
        return Tr::tr("must be one of %1.").arg(expected);
    if (keyword == "const"_L1)
        return Tr::tr("must be %1.").arg(expected);
    if (keyword == "pattern"_L1)
        return Tr::tr("must match the pattern %1.").arg(expected);
    if (keyword == "minimum"_L1)
        return Tr::tr("must be at least %1.").arg(expected);
    if (keyword == "maximum"_L1)
        return Tr::tr("must be at most %1.").arg(expected);
    if (keyword == "exclusiveMinimum"_L1)
        return Tr::tr("must be greater than %1.").arg(expected);
    if (keyword == "exclusiveMaximum"_L1)
        return Tr::tr("must be less than %1.").arg(expected);
    if (keyword == "multipleOf"_L1)
        return Tr::tr("must be a multiple of %1.").arg(expected);
    if (keyword == "minLength"_L1)
        return Tr::tr("length must be at least %1.").arg(expected);
    if (keyword == "maxLength"_L1)
        return Tr::tr("length must be at most %1.").arg(expected);
    if (keyword == "minItems"_L1)
        return Tr::tr("number of items must be at least %1.").arg(expected);
    if (keyword == "maxItems"_L1)
        return Tr::tr("number of items must be at most %1.").arg(expected);
    if (keyword == "minProperties"_L1)
        return Tr::tr("number of properties must be at least %1.").arg(expected);
    if (keyword == "maxProperties"_L1)
        return Tr::tr("number of properties must be at most %1.").arg(expected);
    return {};
}

QString whatIsWrong(const SchemaViolation &violation)
{
    const auto &keyword = violation.keyword;
    if (keyword == "required"_L1 || keyword == "dependentRequired"_L1)
        return Tr::tr("required property “%1” is missing.").arg(word(violation.detail));
    if (keyword == "additionalProperties"_L1 || keyword == "unevaluatedProperties"_L1)
        return Tr::tr("property is not allowed.");
    if (keyword == "uniqueItems"_L1)
        return Tr::tr("items must be unique.");
    if (keyword == "anyOf"_L1)
        return Tr::tr("must match at least one of the schema's alternatives.");
    if (keyword == "oneOf"_L1)
        return Tr::tr("must match exactly one of the schema's alternatives.");
    if (keyword == "not"_L1)
        return Tr::tr("value is not allowed.");
    if (keyword == "false"_L1)
        return Tr::tr("no value is allowed here.");
    if (const auto text = rule(keyword, word(violation.expected)); !text.isEmpty() && !violation.expected.isEmpty())
        return text;
    return Tr::tr("violates the schema keyword “%1”.").arg(word(keyword));
}

} // namespace

QString schemaViolation(const SchemaViolation &violation)
{
    const auto wrong = whatIsWrong(violation);
    return violation.pointer.isEmpty()
        ? Tr::tr("(root): %1", "a place, and what is wrong there").arg(wrong)
        : Tr::tr("%1: %2", "a place, and what is wrong there").arg(word(violation.pointer), wrong);
}

QString schemaTrouble(const JsonSchemaCheck::Trouble &trouble)
{
    using Code = JsonSchemaCheck::Trouble::Code;
    const auto detail = word(trouble.detail);
    switch (trouble.code) {
    case Code::NotJson:
        return Tr::tr("The schema is not valid JSON. %1").arg(trouble.json ? jsonError(*trouble.json) : QString());
    case Code::PayloadNotJson:
        return Tr::tr("Schema validation skipped: the payload is not JSON.");
    case Code::PayloadTooLarge:
        return Tr::tr("Schema validation skipped: the payload is larger than %1.")
            .arg(size(JsonSchemaCheck::maxPayload));
    case Code::PayloadTooDeep:
        return Tr::tr("Schema validation skipped: the payload is nested more than %1 levels deep.")
            .arg(JsonSchemaCheck::maxPayloadDepth);
    case Code::PayloadNumberRange:
        return Tr::tr("Schema validation skipped: the payload has a number outside the range of a 64-bit float.");
    case Code::Endless:
        return Tr::tr("Schema validation skipped: the schema has a circular reference.");
    case Code::TooExpensive:
        return Tr::tr("Schema validation skipped: it exceeds the work limit for one payload.");
    case Code::NotASchema:
        return Tr::tr("A JSON Schema must be an object, true or false.");
    case Code::TooLarge:
        return changesentences::ofLimit(DecodeLimit::JsonSchemaSize);
    case Code::TooDeep:
        return changesentences::ofLimit(DecodeLimit::JsonSchemaDepth);
    case Code::OtherFormat:
        return Tr::tr("This Schema Registry response holds an Avro or Protobuf schema, not a JSON Schema.");
    case Code::ChecksNothing:
        return Tr::tr("The schema checks nothing: its top level has no keyword such as “type”, “properties” or “$ref”. "
                      "For a sample payload, choose “Infer from sample file”. In an OpenAPI document, add a “$ref” to "
                      "the payload's schema.");
    case Code::UnknownDraft:
        return Tr::tr("Unsupported schema draft %1. Supported drafts: 2020-12, 2019-09, 7, 6 and 4.").arg(detail);
    case Code::NotLoaded:
        return Tr::tr("The schema refers to %1, but external references are not fetched. Include the definition in the "
                      "schema.")
            .arg(detail);
    case Code::Undefined:
        return Tr::tr("The schema refers to %1, which it does not define.").arg(detail);
    case Code::BadKeyword:
        return Tr::tr("The schema has an invalid value at %1.")
            .arg(trouble.pointer.isEmpty() ? Tr::tr("(root)") : word(trouble.pointer));
    case Code::BadPattern:
        if (trouble.detail.size() > SchemaGuard::maxPattern)
            return changesentences::ofLimit(DecodeLimit::JsonSchemaPattern);
        return Tr::tr("The schema pattern %1 is not a valid regular expression.").arg(detail);
    default:
        return Tr::tr("The schema cannot be used: %1").arg(detail);
    }
}

QString learningProblem(const learnschema::Problem &problem)
{
    if (problem.code == learnschema::Problem::Code::NoSamples)
        return Tr::tr("No payloads to infer a schema from.");
    return Tr::tr("Sample %1 is not valid JSON. %2").arg(problem.sample + 1).arg(jsonError(problem.json));
}

} // namespace dlo::sentences
