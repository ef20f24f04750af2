// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failuremapping.h"

#include "base/json/jsonpointer.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::failures {

namespace {

struct MappingTr
{
    Q_DECLARE_TR_FUNCTIONS(MappingTr)
};

using MappedField = std::pair<QLatin1StringView, Sources Format::*>;
constexpr std::array mappedFields{
    MappedField{"error"_L1, &Format::error},
    MappedField{"type"_L1, &Format::type},
    MappedField{"stack-trace"_L1, &Format::stackTrace},
    MappedField{"time"_L1, &Format::time},
    MappedField{"attempts"_L1, &Format::attempts},
    MappedField{"origin"_L1, &Format::origin},
    MappedField{"source-queue"_L1, &Format::sourceQueue},
    MappedField{"partition"_L1, &Format::partition},
    MappedField{"offset"_L1, &Format::offset},
    MappedField{"group"_L1, &Format::group},
    MappedField{"exchange"_L1, &Format::exchange},
    MappedField{"routing-key"_L1, &Format::routingKey},
};
using WrappedField = std::pair<QLatin1StringView, QString Wrapping::*>;
constexpr std::array wrappedFields{
    WrappedField{"original"_L1, &Wrapping::pointer},
    WrappedField{"key"_L1, &Wrapping::key},
    WrappedField{"headers"_L1, &Wrapping::headers},
};
using EncodingField = std::pair<QLatin1StringView, std::optional<WrappedMessage::Encoding> Wrapping::*>;
constexpr std::array encodingFields{
    EncodingField{"encoding"_L1, &Wrapping::encoding},
    EncodingField{"key-encoding"_L1, &Wrapping::keyEncoding},
    EncodingField{"header-encoding"_L1, &Wrapping::headerEncoding},
};
constexpr auto stripField = "strip"_L1;
constexpr auto resetField = "reset"_L1;
constexpr auto whenField = "when"_L1;
constexpr auto retriesField = "retries"_L1;

QString addStripped(Format &format, const QString &value)
{
    QStringList names = value.split(u',');
    for (QString &name : names) {
        name = name.trimmed();
        if (name.isEmpty() || name.startsWith(u'/') || name == u"*" || name.chopped(1).contains(u'*'))
            return MappingTr::tr("\"strip\" takes header names, separated by commas. A name may end in *.");
    }
    format.strip += names;
    return {};
}

//! Consumers may need a time, a route, the other members of a JSON header, and whatever a message without a reason has.
void setDefaultStrip(Format &format)
{
    const Sources reasons = mappedSources({.error = format.error, .type = format.type});
    if (reasons.empty())
        return;
    for (const auto field : {&Format::error, &Format::type, &Format::stackTrace, &Format::attempts,
                             &Format::sourceQueue, &Format::partition, &Format::offset, &Format::group, &Format::key}) {
        for (const Source &source : format.*field) {
            const auto isReset = [&source](const Reset &reset) { return reset.source.header == source.header; };
            if (source.pointer.isEmpty() && std::ranges::none_of(format.resets, isReset))
                format.strip += source.header;
        }
    }
    if (!std::ranges::contains(reasons, QString(), &Source::header))
        format.oneOf = reasons;
}

QString setEncoding(std::optional<WrappedMessage::Encoding> &encoding, const QString &name)
{
    const qsizetype index = QStringList{u"json"_s, u"text"_s, u"base64"_s}.indexOf(name.toLower());
    if (index < 0)
        return MappingTr::tr("An encoding is json, text or base64.");
    encoding = WrappedMessage::Encoding(index);
    return {};
}

//! False if \a field is none of those that do more than name a value.
bool addRule(Format &format, const QString &field, Source source)
{
    if (field == resetField) {
        format.resets.push_back({source});
    } else if (field == whenField) {
        format.required.push_back(source);
    } else if (field == retriesField) {
        source.decode = Source::Decode::Retries;
        format.attempts.push_back(source);
    } else if (field == "key"_L1 && !source.header.isEmpty()) {
        format.key.push_back(source);
    } else {
        return false;
    }
    return true;
}

//! Returns what is wrong with \a line, and then leaves \a format as it is.
QString addMappingLine(Format &format, Wrapping &wrapping, const QString &line)
{
    const QString field = line.section(u'=', 0, 0).trimmed().toLower();
    const QString value = line.section(u'=', 1).trimmed();
    if (field.isEmpty() || value.isEmpty())
        return MappingTr::tr("Expected \"field = source\", such as \"error = x-error\".");
    if (field == stripField)
        return addStripped(format, value);
    if (const auto found = std::ranges::find(encodingFields, field, &EncodingField::first);
        found != encodingFields.end())
        return setEncoding(wrapping.*found->second, value);

    Source source{.header = value};
    if (value.startsWith(u'/'))
        source = {.pointer = value};
    else if (const auto hash = value.indexOf(u"#/"); hash >= 0)
        source = {.header = value.left(hash).trimmed(), .pointer = value.sliced(hash + 1)};
    if (value.startsWith(u"$.") || !jsonpointer::parse(source.pointer))
        return MappingTr::tr("\"%1\" is not a JSON Pointer, such as /error/message.").arg(value);

    if (addRule(format, field, source))
        return {};
    if (const auto found = std::ranges::find(wrappedFields, field, &WrappedField::first);
        found != wrappedFields.end()) {
        if (!source.header.isEmpty() || !(wrapping.*found->second).isEmpty())
            return MappingTr::tr("\"%1\" takes one JSON Pointer into the payload.").arg(field);
        wrapping.*found->second = source.pointer;
        return {};
    }
    const auto known = std::ranges::find(mappedFields, field, &MappedField::first);
    if (known == mappedFields.end()) {
        return MappingTr::tr("Unknown field \"%1\". Use one of: %2.").arg(field, mappingFieldNames().join(u", "));
    }
    (format.*known->second).push_back(source);
    return {};
}

} // namespace

QStringList mappingFieldNames()
{
    QStringList names;
    for (const MappedField &each : mappedFields)
        names << each.first;
    for (const WrappedField &each : wrappedFields)
        names << each.first;
    for (const EncodingField &each : encodingFields)
        names << each.first;
    names << retriesField << whenField << resetField << stripField;
    return names;
}

Sources mappedSources(const Format &format)
{
    Sources sources;
    for (const MappedField &field : mappedFields)
        std::ranges::copy(format.*field.second, std::back_inserter(sources));
    return sources;
}

ParsedMapping parseMapping(const QString &mapping)
{
    ParsedMapping parsed{.format = {.name = u"Custom mapping"_s}};
    Wrapping wrapping{.redrive = WrappedMessage::Redrive::Original, .isMapped = true};
    int number = 0;
    static const QRegularExpression lineEnd(uR"(\R)"_s);
    static const QRegularExpression comment(uR"(\s(#(?!/)|//\s|;\s).*)"_s);
    for (QString &untrimmed : mapping.split(lineEnd)) {
        ++number;
        const QString line = untrimmed.remove(comment).trimmed();
        if (line.isEmpty() || line.startsWith(u'#'))
            continue;
        parsed.lines += line.section(u'=', 0, 0).trimmed().toLower() + u'=' + line.section(u'=', 1).trimmed();
        const QString problem = addMappingLine(parsed.format, wrapping, line);
        if (!problem.isEmpty() && parsed.problem.isEmpty())
            parsed.problem = MappingTr::tr("Line %1: %2").arg(QString::number(number), problem);
    }
    if (parsed.format.strip.isEmpty())
        setDefaultStrip(parsed.format);
    if (!wrapping.pointer.isEmpty())
        parsed.format.wrapping = wrapping;
    else if (parsed.problem.isEmpty() && (wrapping.encoding || !wrapping.key.isEmpty() || !wrapping.headers.isEmpty()))
        parsed.problem
            = MappingTr::tr("The key, headers and encoding of a wrapped message need the field \"original\".");
    return parsed;
}

} // namespace dlo::failures
