// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenheaders.h"

#include "base/json/jsonwrite.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::queen {

HeaderRules supportedHeaderRules()
{
    return {.carried = true,
            .neverDropped = true,
            .ordered = false,
            .duplicates = false,
            .nulls = false,
            .names = HeaderNames::AsciiLowerCase,
            .untypedForm = HeaderForm::Text,
            .reserved = {u"queen-*"_s},
            .mostHeaders = 64,
            .longestName = 64,
            .mostBytes = qsizetype(8) * 1024,
            .limitsAreDefaults = true};
}

std::optional<std::vector<Header>> readHeaders(const jsonread::JsonMembers &members)
{
    std::vector<Header> headers;
    const auto *object = members.find("headers");
    if (!object || object->isNull())
        return headers;
    if (!object->isObject())
        return std::nullopt;
    for (const auto &[name, value] : jsonread::JsonMembers(*object).inOrder()) {
        auto bytes = value.toBytes();
        if (!bytes)
            return std::nullopt;
        headers.push_back({.name = name, .value = std::move(bytes)});
    }
    return headers;
}

void appendHeaders(QByteArray &out, const std::vector<Header> &headers)
{
    if (headers.empty())
        return;
    out += R"(,"headers":{)";
    for (const auto &header : headers) {
        jsonwrite::appendString(out, header.name);
        out += ':';
        jsonwrite::appendString(out, QByteArrayView(header.value.value_or(QByteArray())));
        out += ',';
    }
    out.back() = '}';
}

QString headerRefusal(HeaderRules rules, const std::vector<Header> &headers)
{
    if (!rules.carried)
        return headers.empty() ? QString() : codeName(ErrorCode::HeadersNotCarried);
    rules.mostHeaders = 0;
    rules.mostBytes = qsizetype(64) * 1024; // the highest QUEEN_MAX_HEADER_BYTES
    const auto problems = headerrules::problems(rules, headers, {});
    return problems.empty() ? QString() : problems.front().code;
}

} // namespace dlo::queen
