// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitheaders.h"

#include "brokers/rabbitmq/amqpcodec.h"
#include "brokers/rabbitmq/amqpfields.h"
#include "base/json/jsoncheck.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

QString encodingProblem(const Header &row)
{
    const auto encoded = encodeProperties({row});
    return encoded ? QString() : encoded.error().code.text();
}

QString nestedProblem(const Header &row)
{
    if (row.value && jsoncheck::check(*row.value).fault != jsoncheck::Fault::None)
        return codeName(ErrorCode::HeaderValueNotJson);
    return encodingProblem(row);
}

template <typename HasType>
const Header *firstRow(const std::vector<Header> &rows, QLatin1StringView name, HasType hasType)
{
    const auto found = std::ranges::find_if(rows, [&](const Header &row) { return row.name == name && hasType(row); });
    return found == rows.end() ? nullptr : &*found;
}

} // namespace

HeaderRules amqpHeaderRules()
{
    // No size limit here: frame_max is the server's, and the sender checks it.
    HeaderRules rules{.carried = true, .ordered = false, .longestName = fields::longestShortString};
    const auto add = [&rules](HeaderForm form, const QStringList &names) {
        for (const QString &name : names) {
            rules.types.push_back({.name = name,
                                   .form = form,
                                   .takesLabel = true,
                                   .check = form == HeaderForm::Json ? nestedProblem : encodingProblem});
        }
    };
    add(HeaderForm::Text, {u"string"_s});
    add(HeaderForm::Boolean, {u"bool"_s});
    add(HeaderForm::Integer,
        {u"int8"_s, u"int16"_s, u"int32"_s, u"int64"_s, u"uint8"_s, u"uint16"_s, u"uint32"_s, u"uint64"_s,
         u"timestamp"_s});
    add(HeaderForm::Number, {u"float"_s, u"double"_s, u"decimal"_s});
    add(HeaderForm::Bytes, {u"bytes"_s, u"void"_s});
    add(HeaderForm::Json, {u"table"_s, u"array"_s});
    rules.types.push_back({.name = headertype::property, .names = propertyNames(), .check = encodingProblem});
    rules.types.push_back({.name = headertype::envelope,
                           .form = HeaderForm::Bytes,
                           .names = {u"exchange"_s, u"routing_key"_s},
                           .readOnly = true});
    return rules;
}

const Header *findHeader(const std::vector<Header> &rows, QLatin1StringView name)
{
    return firstRow(rows, name, isTableEntry);
}

const Header *findProperty(const std::vector<Header> &rows, QLatin1StringView name)
{
    return firstRow(rows, name, [](const Header &row) { return row.type == headertype::property; });
}

const Header *findEnvelope(const std::vector<Header> &rows, QLatin1StringView name)
{
    return firstRow(rows, name, [](const Header &row) { return row.type == headertype::envelope; });
}

bool isTableEntry(const Header &row)
{
    return row.type != headertype::property && row.type != headertype::envelope;
}

} // namespace dlo::rabbitmq
