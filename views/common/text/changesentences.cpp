// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/changesentences.h"

#include "brokers/schemaregistry.h"
#include "payload/fix/change.h"
#include "payload/fix/headerstep.h"
#include "payload/fix/jsonpatch.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/headerfield.h"
#include "payload/jsonpath/parser.h"
#include "base/core/userfile.h"
#include "payload/decode/avroschemafault.h"
#include "payload/decode/protobufschema.h"
#include "payload/schema/jsonschemacheck.h"
#include "payload/schema/schemaguard.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo::changesentences {

namespace {

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString protectedHeaderSentence(const QString &name)
{
    return Tr::tr("The header “%1” belongs to the broker or the redrive, so a fix cannot change it.")
        .arg(visible(name));
}

QString headerSentence(const Refusal &refusal)
{
    using Code = Refusal::Code;
    const QString name = visible(headerNameIn(refusal.pointer));
    switch (refusal.code) {
    case Code::PathNotFound:
        return Tr::tr("The message has no header “%1”.").arg(name);
    case Code::TestFailed:
        return Tr::tr("The header “%1” has a different value.").arg(name);
    case Code::AlreadyExists:
        return Tr::tr("The header “%1” already exists.").arg(name);
    case Code::NothingFound:
        return Tr::tr("The text to replace was not found in the header “%1”.").arg(name);
    case Code::Ambiguous:
        return Tr::tr("“%1” is both a header and a property. Give its old value or its type.").arg(name);
    case Code::InvalidField:
        return protectedHeaderSentence(headerNameIn(refusal.pointer));
    default:
        return Tr::tr("The value of the header “%1” cannot be converted.").arg(name);
    }
}

QString what(const ChangeError &error)
{
    using Code = ChangeError::Code;
    const auto detail = visible(error.detail);
    switch (error.code) {
    case Code::NotJson:
        return error.json ? sentences::jsonError(*error.json) : Tr::tr("Invalid JSON.");
    case Code::TooLarge: // the offset is the limit
        return error.offset % 1024 == 0
            ? FileFault{.cause = FileFault::Cause::TooLarge, .limit = error.offset}.reason()
            : Tr::tr("The input is longer than the limit of %L1 characters.").arg(error.offset);
    case Code::TooDeep:
        return Tr::tr("The input is nested deeper than the limit of %L1 levels.")
            .arg(error.part == ChangeError::Part::Place ? jsonpath::maxNesting : Change::maxSpecificationDepth);
    case Code::BadText:
        return Tr::tr("The text contains an unpaired surrogate, which cannot be encoded as UTF-8.");
    case Code::NotAnArray:
        return Tr::tr("A JSON Patch must be an array of operations.");
    case Code::OperationNotObject:
        return Tr::tr("An operation must be an object.");
    case Code::UnknownOperation:
        return Tr::tr("“op” must be add, remove, replace, move, copy or test.");
    case Code::MissingMember:
        return Tr::tr("Field “%1” is missing.").arg(detail);
    case Code::DuplicateMember:
        return Tr::tr("Duplicate field “%1”.").arg(detail);
    case Code::WrongType:
        if (isHeaderPlace(error.detail))
            return Tr::tr(
                "A header's value must be a string, a number, true, false or null. Put JSON inside a string.");
        return Tr::tr("Field “%1” has the wrong type.").arg(detail);
    case Code::TooManyOperations:
        return Tr::tr("The patch has more than the limit of %L1 operations.").arg(JsonPatch::maxOperations);
    case Code::MovesIntoItself:
        return Tr::tr("A value cannot be moved into itself.");
    case Code::RemovesWholePayload:
        return Tr::tr("The whole payload cannot be removed.");
    case Code::MergePatchAsJsonPatch:
        return Tr::tr("This looks like a JSON Merge Patch. A JSON Patch is an array of operations.");
    case Code::MergePatchNotObject:
        return Tr::tr("A JSON Merge Patch must be an object. Anything else would replace the whole payload.");
    case Code::JsonPatchAsMergePatch:
        return Tr::tr("This looks like a JSON Patch. As a JSON Merge Patch it would replace the whole payload.");
    case Code::PatchReplacesPayload:
        return Tr::tr("An empty path would replace the whole payload. Specify a field, or add a “test” of the whole "
                      "payload before it.");
    case Code::ValueReplacesPayload:
        return Tr::tr("Specify the field to set. Otherwise the value would replace the whole payload.");
    case Code::BadPointer:
        return Tr::tr("Invalid JSON Pointer. Example: /order/lines/3");
    case Code::BadPath:
        return Tr::tr("Invalid JSONPath at character %1. Example: $.order.lines[*].price").arg(error.offset + 1);
    case Code::UnknownFunction:
        return Tr::tr("Unknown JSONPath function “%1”.").arg(detail);
    case Code::WrongArgument:
        return Tr::tr("A JSONPath function has an invalid argument.");
    case Code::NotSingular:
        return Tr::tr("A JSONPath comparison uses a query that can return several values.");
    case Code::NumberOutOfRange:
        return Tr::tr("A JSONPath index is too large.");
    case Code::NothingToFind:
        return Tr::tr("Enter the text to find.");
    case Code::BadExpression:
        return Tr::tr("Invalid regular expression: %1.").arg(detail);
    case Code::BadReplacement:
        return Tr::tr("In the replacement, a backslash must be followed by a digit or another backslash.");
    case Code::NoSuchGroup:
        return Tr::tr("The replacement refers to a capture group that does not exist.");
    case Code::RenamesAcrossObjects:
        return Tr::tr("“rename” needs two fields of the same object. Use “move” instead.");
    case Code::BadDecoders:
        return Tr::tr("The change cannot be applied through these decoders.");
    case Code::BadField:
        if (error.detail == headerPlace({}))
            return Tr::tr("Enter the header's name. Example: header:content_type");
        if (isHeaderPlace(error.detail) && isBookkeepingHeader(headerNameIn(error.detail)))
            return protectedHeaderSentence(headerNameIn(error.detail));
        return detail.isEmpty()
            ? Tr::tr("Specify the fields.")
            : Tr::tr("“%1” is not a valid field here. Examples: customer.id, /lines/0/price").arg(detail);
    case Code::MissingColumn:
        return Tr::tr("The file has no column “%1”. If it has another heading, write FIELD=HEADING.").arg(detail);
    case Code::DuplicateColumn:
        return Tr::tr("The column “%1” occurs twice, or is used twice.").arg(detail);
    case Code::BadQuotes:
        return Tr::tr("A quoted cell is not closed, or text follows it.");
    case Code::TooManyCells:
        return Tr::tr("The row has more cells than the heading. A cell that contains the separator needs quotes.");
    case Code::NoRows:
        return Tr::tr("The file has no rows below its heading.");
    case Code::BadDateFormat:
        return Tr::
            tr("“%1” is not a date format. Use iso, seconds, milliseconds or a pattern such as dd.MM.yyyy HH:mm:ss.")
                .arg(detail);
    case Code::TooManySteps:
        return Tr::tr("The change has more than the limit of %L1 steps.").arg(Change::maxSteps);
    case Code::PayloadWithSteps:
        return Tr::tr("Replacing the whole payload cannot be combined with other steps.");
    case Code::BadWildcard:
        return Tr::tr("Both paths must be the same up to the last “*”. Example: /items/*/qty and /items/*/quantity");
    case Code::BadTimeZone:
        return Tr::tr("“%1” is not a time zone. Examples: UTC, +02:00, Europe/Berlin").arg(detail);
    case Code::BadParameter:
        return Tr::tr("The conversion's setting “%1” is missing or invalid.").arg(detail);
    case Code::UnknownKind:
    case Code::UnknownMember:
        return Tr::tr("“%1” is misspelt, or this change was created by another version of Dead Letter Office.")
            .arg(detail);
    case Code::UnknownVersion:
        break;
    }
    return Tr::tr("This change was created by another version of Dead Letter Office.");
}

QString schemaSentence(const Refusal &refusal)
{
    using Code = Refusal::Code;
    const QString detail = visible(refusal.detail);
    const QString path = visible(refusal.pointer);
    switch (refusal.code) {
    case Code::SchemaNotFound:
        return Tr::tr("Schema %1 is not in the Schema Registry.").arg(detail);
    case Code::SchemaDenied:
        return Tr::tr("The Schema Registry denied access to schema %1. Check the registry credentials.").arg(detail);
    case Code::RegistryUnavailable:
        return Tr::tr("Could not fetch schema %1. Check the Schema Registry and its URL. If it has several contexts, "
                      "add /contexts/NAME.")
            .arg(detail);
    case Code::UnusableSchema:
        return Tr::tr("Schema %1 is invalid or not supported.").arg(detail);
    case Code::NoRegistry:
        return Tr::tr("The payload is not JSON. It names schema %1 of a Schema Registry, but the connection has no "
                      "registry. Where the broker supports one, set its URL in the connection (option registryUrl).")
            .arg(detail);
    case Code::InvalidField:
        return path.isEmpty() ? Tr::tr("The payload does not fit the schema. Expected: %1").arg(detail)
                              : Tr::tr("%1 does not fit the schema. Expected: %2", "a JSON Pointer").arg(path, detail);
    case Code::MissingField:
        return Tr::tr("The schema requires %1.", "a JSON Pointer").arg(path);
    case Code::UnknownField:
        return Tr::tr("The schema has no field %1.", "a JSON Pointer").arg(path);
    case Code::ConflictingField:
        return Tr::tr("%1 is set twice, or together with another field of its oneof.", "a JSON Pointer").arg(path);
    case Code::DecoderFailed:
        return visible(refusal.detail);
    case Code::NotInQueueFormat:
        return Tr::tr("The queue's decoder “%1” cannot read the payload.").arg(detail);
    case Code::NoQueueDecoders:
        return Tr::tr("The change was made with the queue's decoders, which are not set up here.");
    case Code::NotDecrypted:
        return Tr::tr("Plain text was chosen, but no key or decoder opens the whole payload, or it is not encrypted.");
    case Code::LeavesEncryption:
        return Tr::tr("%1 is encrypted, and cannot be moved or copied to a place that is not.").arg(path);
    case Code::NoPayloadForMessage:
        return Tr::tr("The edited export has no payload for the message.");
    case Code::NoLookupKey:
        return Tr::tr("The message lacks the field to match, or it is not text.");
    case Code::KeyNotInTable:
        return Tr::tr("The CSV file has no row for the message.");
    case Code::DuplicateKey:
        return Tr::tr("The CSV file has several rows for the message.");
    case Code::EmptyCell:
        return Tr::tr("The cell for %1 is empty.").arg(path);
    case Code::DamagedNumber:
        return Tr::tr("A spreadsheet has damaged the key or value, as in 1.2E+15, 88123.0, 7/1/2026 or #N/A. Format "
                      "the column as text "
                      "and enter it again. If the value is right, add “:text” to the field's name.");
    case Code::AmbiguousType:
        return Tr::tr("The type of %1 is ambiguous. Add :text, :number or :boolean to the field.").arg(path);
    case Code::AmbiguousNumber:
        return Tr::tr("The number for %1 is ambiguous: its separator may mark decimals or thousands.").arg(path);
    case Code::NoTimeZone:
        return Tr::tr("The time in %1 has no zone. Enter the zone in the step that converts it.").arg(path);
    case Code::NotConvertible:
        return Tr::tr("The value for %1 does not have the expected type or format, or the field is an object or array.")
            .arg(path);
    default:
        return Tr::tr("The payload cannot be decoded with schema %1.").arg(detail);
    }
}

} // namespace

QString ofError(const ChangeError &error)
{
    const QString text = error.operation < 0
        ? what(error)
        : Tr::tr("Operation %1: %2", "of a JSON Patch, counted from 1").arg(error.operation + 1).arg(what(error));
    return error.step < 0 ? text : Tr::tr("Step %1: %2").arg(error.step + 1).arg(text);
}

QString ofRefusal(Refusal::Code code)
{
    using Code = Refusal::Code;
    switch (code) {
    case Code::NotJson:
        return Tr::tr("The payload is not JSON.");
    case Code::PayloadTooLarge:
        return Tr::tr("The payload is too large for this change (limit: %1).").arg(sentences::size(Change::maxPayload));
    case Code::PathNotFound:
        return Tr::tr("The path was not found.");
    case Code::NothingSelected:
        return Tr::tr("The JSONPath matches nothing.");
    case Code::NothingFound:
        return Tr::tr("The text to replace was not found.");
    case Code::TestFailed:
        return Tr::tr("A JSON Patch “test” operation failed.");
    case Code::Ambiguous:
        return Tr::tr("A duplicate key makes the path ambiguous.");
    case Code::TooDeep:
        return Tr::tr("The payload is nested too deeply (limit: %L1 levels).").arg(jsontext::maxDepth);
    case Code::ResultTooLarge:
        return Tr::tr("The result is too large (limit: %1).").arg(sentences::size(Change::maxPayload));
    case Code::NotAnObject:
        return Tr::tr("The merge patch expects an object where the payload has an array or a single value, which "
                      "would be lost.");
    case Code::DiscardsPayload:
        return Tr::tr("The change would discard the whole payload.");
    case Code::AlreadyExists:
        return Tr::tr("The field already exists.");
    case Code::NotDecodable:
        return Tr::tr("The payload is not in the encoding that the change expects.");
    case Code::NotEncodable:
        return Tr::tr("The changed payload cannot be encoded again without altering it.");
    default:
        return schemaSentence({.code = code});
    case Code::TooExpensive:
        break;
    }
    return Tr::tr("The change takes too long for this payload.");
}

QString ofSchemaRefusal(const Refusal &refusal)
{
    if (!refusal.error || refusal.limit != DecodeLimit::None)
        return ofRefusal(refusal);
    const Error &error = *refusal.error;
    QStringList causes{error.httpStatus > 0 ? u"HTTP %1"_s.arg(error.httpStatus) : error.code.text(),
                       visible(error.serverText.left(300))};
    causes.removeAll(QString());
    return u"%1 (%2)"_s.arg(ofRefusal(refusal), causes.join(u": "_s));
}

QString ofRefusal(const Refusal &refusal)
{
    if (const QString limit = ofLimit(refusal.limit); !limit.isEmpty())
        return refusal.detail.isEmpty() ? limit : Tr::tr("Schema %1: %2").arg(visible(refusal.detail), limit);
    if (isHeaderPlace(refusal.pointer))
        return headerSentence(refusal);
    if (refusal.concernsSchema())
        return schemaSentence(refusal);
    if (refusal.pointer.isEmpty())
        return ofRefusal(refusal.code);
    const QString path = visible(refusal.pointer);
    switch (refusal.code) {
    case Refusal::Code::TestFailed:
        return Tr::tr("%1 has a different value.", "a JSON Pointer").arg(path);
    case Refusal::Code::AlreadyExists:
        return Tr::tr("%1 already exists.", "a JSON Pointer").arg(path);
    case Refusal::Code::PathNotFound:
        return Tr::tr("%1 was not found.", "a JSON Pointer").arg(path);
    default:
        return ofRefusal(refusal.code);
    }
}

QString ofLimit(DecodeLimit limit)
{
    using codec::ProtobufSchema;
    const auto schemaSize = [](qsizetype most) {
        return Tr::tr("The schema is larger than the limit of %1.").arg(sentences::size(most));
    };
    const auto payloadSize = [](qsizetype most) {
        return Tr::tr("The payload is larger than the limit of %1.").arg(sentences::size(most));
    };
    const auto schemaDepth
        = [](int most) { return Tr::tr("The schema is nested more than %1 levels deep.").arg(most); };
    const auto payloadDepth
        = [](int most) { return Tr::tr("The payload is nested too deeply (limit: %L1 levels).").arg(most); };
    switch (limit) {
    case DecodeLimit::None:
        break;
    case DecodeLimit::RegistrySize:
        return schemaSize(SchemaRegistry::maxSchemaBytes);
    case DecodeLimit::RegistryReferences:
        return Tr::tr("The schema has more than the limit of %L1 references.").arg(SchemaRegistry::maxReferences);
    case DecodeLimit::AvroSchemaSize:
        return schemaSize(AvroSchemaFault::maxSize);
    case DecodeLimit::AvroSchemaDepth:
        return schemaDepth(AvroSchemaFault::maxDepth);
    case DecodeLimit::AvroName:
        return Tr::tr("A type name with its namespace is longer than the limit of %L1 bytes.")
            .arg(AvroSchemaFault::maxName);
    case DecodeLimit::ProtobufDeclarations:
        return schemaDepth(ProtobufSchema::maxDeclarationDepth);
    case DecodeLimit::ProtobufTypes:
        return Tr::tr("The schema has more than the limit of %L1 message types.").arg(ProtobufSchema::maxMessageTypes);
    case DecodeLimit::ProtobufMessageSize:
        return payloadSize(DecodeOptions::defaultLimit);
    case DecodeLimit::ProtobufMessageDepth:
        return payloadDepth(ProtobufSchema::maxMessageDepth);
    case DecodeLimit::JsonSchemaSize:
        return Tr::tr("The schema exceeds the size limit (%1 or %2 tokens).")
            .arg(sentences::size(JsonSchemaCheck::maxSchema))
            .arg(JsonSchemaCheck::maxSchemaTokens);
    case DecodeLimit::JsonSchemaDepth:
        return schemaDepth(JsonSchemaCheck::maxSchemaDepth);
    case DecodeLimit::JsonSchemaPattern:
        return Tr::tr("A schema pattern is longer than %1 characters.").arg(SchemaGuard::maxPattern);
    case DecodeLimit::ValidationSize:
        return payloadSize(JsonSchemaCheck::maxPayload);
    case DecodeLimit::ValidationDepth:
        return payloadDepth(JsonSchemaCheck::maxPayloadDepth);
    case DecodeLimit::Nesting:
        return payloadDepth(decoder::maxNesting);
    }
    return {};
}

} // namespace dlo::changesentences
