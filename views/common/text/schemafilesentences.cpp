// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/schemafilesentences.h"

#include "views/common/text/changesentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/sentencescontext.h"
#include "views/common/text/visibletext.h"

namespace dlo::sentences {

namespace {

QString badAvroMember(const QByteArray &name)
{
    if (name == "size")
        return Tr::tr("“size” must be a whole number of bytes.");
    if (name == "symbols")
        return Tr::tr("“symbols” must be an array of strings.");
    if (name == "fields")
        return Tr::tr("“fields” must be an array of objects, each with a “name” and a “type”.");
    return Tr::tr("“name” must be a non-empty string.");
}

QString avroSchemaCause(const AvroSchemaFault &fault)
{
    using Cause = AvroSchemaFault::Cause;
    const QString name = visible(QString::fromUtf8(fault.name).left(120));
    switch (fault.cause) {
    case Cause::NotJson:
        return fault.json.reason();
    case Cause::LoneSurrogate:
        return Tr::tr("The escape sequence is half of a surrogate pair.");
    case Cause::TooDeep:
    case Cause::LongName:
        return changesentences::ofLimit(fault.limit());
    case Cause::NotAType:
        return Tr::tr("An Avro type must be a name in quotes, an object or an array.");
    case Cause::UnknownType:
        return Tr::tr("Unknown Avro type “%1”. Use a primitive type, or define it earlier in this file.").arg(name);
    case Cause::DefinedTwice:
        return Tr::tr("The type “%1” is defined twice. After its definition, refer to it by name.").arg(name);
    case Cause::UnionInUnion:
        return Tr::tr("A union cannot directly contain another union.");
    case Cause::MissingMember:
        return Tr::tr("“%1” is missing in this object.").arg(name);
    case Cause::BadMember:
        return badAvroMember(fault.name);
    case Cause::Protocol:
        break;
    }
    return Tr::tr("This is an Avro protocol. Select the schema of the message's type.");
}

QString withCause(FileFault place, const QString &cause)
{
    place.detail = cause;
    return visible(place.sentence());
}

} // namespace

QString schemaFileFault(const schemafile::Fault &fault)
{
    if (const auto *trouble = std::get_if<JsonSchemaCheck::Trouble>(&fault.cause))
        return withCause(fault.place, trouble->json ? trouble->json->reason() : schemaTrouble(*trouble));
    if (const auto *avro = std::get_if<AvroSchemaFault>(&fault.cause))
        return withCause(fault.place, avroSchemaCause(*avro));
    const auto *other = std::get_if<schemafile::NoAvro>(&fault.cause);
    if (!other)
        return visible(fault.place.sentence());
    return withCause(fault.place,
                     *other == schemafile::NoAvro::OtherFormat
                         ? Tr::tr("This Schema Registry response holds a JSON or Protobuf schema, not an Avro schema.")
                         : Tr::tr("The header of the Avro container is damaged or larger than %1.")
                               .arg(size(AvroSchemaFault::maxSize)));
}

QString sampleFileFault(const QString &file, const learnschema::Problem &problem)
{
    if (problem.code == learnschema::Problem::Code::NoSamples)
        return withCause({.file = file}, learningProblem(problem));
    return withCause({.file = file, .line = problem.json.line, .column = problem.json.column}, problem.json.reason());
}

} // namespace dlo::sentences
