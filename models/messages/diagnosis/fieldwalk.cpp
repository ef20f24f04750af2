// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/fieldwalk.h"

#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "base/json/jsonpointer.h"

namespace dlo {

std::vector<FieldValue> fieldValues(const JsonIndex &document)
{
    constexpr size_t mostValues = 5'000;
    constexpr size_t mostElements = 500;
    constexpr qsizetype longestField = 400;
    std::vector<FieldValue> values(1);
    for (size_t at = 0; at < values.size() && values.size() < mostValues; ++at) {
        const QString field = values[at].field;
        if (!document.isContainer(values[at].value) || field.size() > longestField)
            continue;
        const size_t first = values.size();
        const bool isTuple
            = at == 0 && document.isArray(0) && pointerpattern::of(document, QStringLiteral("/0")) != u"/*";
        const QString elements = field + QLatin1StringView("/*");
        document.forEach(values[at].value, [&](JsonIndex::Token nameToken, JsonIndex::Token value) {
            if (nameToken == value) {
                values.push_back(
                    {.field = isTuple ? jsonpointer::step(QString::number(values.size() - first)) : elements,
                     .value = value,
                     .parent = at});
                return values.size() - first < mostElements;
            }
            const QString name = textOfValue(document.token(nameToken));
            values.push_back({.field = field + jsonpointer::step(name), .name = name, .value = value, .parent = at});
            return true;
        });
    }
    return values;
}

} // namespace dlo
