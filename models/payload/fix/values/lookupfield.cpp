// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/lookupfield.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/fieldpath.h"

using namespace Qt::StringLiterals;

namespace dlo {

std::optional<LookupField> LookupField::of(const QString &text)
{
    QString name = text.section(u'=', 0, 0).trimmed();
    LookupField field{.column = text.section(u'=', 1).trimmed()};
    if (name.startsWith("header:"_L1)) {
        name = field.header = name.section(u':', 1).trimmed();
    } else if (name != "key"_L1) {
        if (name.contains(u':')) {
            const qsizetype type = QStringList{u"text"_s, u"number"_s, u"boolean"_s}.indexOf(name.section(u':', -1));
            if (type < 0)
                return std::nullopt;
            field.type = ValueType(type);
            name = name.section(u':', 0, -2);
        }
        field.path = FieldPath::singleField(name);
        if (field.path.empty())
            return std::nullopt;
    }
    if (field.column.isEmpty())
        field.column = name;
    return name.isEmpty() ? std::nullopt : std::optional(field);
}

std::optional<QByteArray> LookupField::keyIn(const JsonIndex *payload, const SchemaContext &message) const
{
    QByteArray key;
    if (path.empty() && message.headerValue) {
        key = message.headerValue(header).value_or(QByteArray());
    } else if (const auto value = payload ? pointerpath::find(*payload, path) : std::nullopt;
               value && !payload->isContainer(*value) && !payload->isNull(*value)) {
        key = payload->isString(*value) ? exactstring::unescape(payload->token(*value))
                                        : payload->token(*value).toByteArray();
    }
    return key.isEmpty() || !key.isValidUtf8() ? std::nullopt : std::optional(key);
}

} // namespace dlo
