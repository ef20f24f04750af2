// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/importformat.h"

#include "brokers/jsonread.h"
#include "base/json/jsontext.h"

using namespace Qt::StringLiterals;

namespace dlo {

QString ImportFormat::id() const
{
    switch (kind) {
    case Kind::Export:
        return u"export"_s;
    case Kind::PayloadLines:
        return u"jsonl"_s;
    case Kind::PayloadArray:
        return u"array"_s;
    case Kind::Dump:
        break;
    }
    return dump->id;
}

QString ImportFormat::name() const
{
    switch (kind) {
    case Kind::Export:
        return tr("Dead Letter Office export");
    case Kind::PayloadLines:
        return tr("JSON Lines of payloads");
    case Kind::PayloadArray:
        return tr("JSON array of payloads");
    case Kind::Dump:
        break;
    }
    return dump->name;
}

std::vector<ImportFormat> ImportFormat::all()
{
    std::vector<ImportFormat> formats{{Kind::Export}, {Kind::PayloadLines}, {Kind::PayloadArray}};
    for (const DumpFormat &each : dumpFormats())
        formats.push_back({Kind::Dump, &each});
    return formats;
}

std::optional<ImportFormat> ImportFormat::withId(const QString &id)
{
    for (const ImportFormat &format : all()) {
        if (format.id().compare(id, Qt::CaseInsensitive) == 0)
            return format;
    }
    return std::nullopt;
}

std::optional<ImportFormat> ImportFormat::ofEnvelope(QByteArrayView record)
{
    const QByteArray ascii = withoutRawBytes(record);
    if (!jsontext::validate(ascii))
        return std::nullopt;
    jsonread::JsonMembers members{jsonread::JsonValue(ascii)};
    const bool hasPayload = members.has("payload") || members.has("payloadBase64");
    if (members.text("format").value_or(QString()).startsWith("dead-letter-office/"_L1)
        || (hasPayload && (members.has("payloadSha256") || (members.has("rowId") && members.has("protection")))))
        return ImportFormat{Kind::Export};
    for (const DumpFormat &each : dumpFormats()) {
        if (each.recognises(ascii))
            return ImportFormat{Kind::Dump, &each};
    }
    return std::nullopt;
}

} // namespace dlo
