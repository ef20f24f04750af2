// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/payloadpreview.h"

#include "messages/list/cellvalue.h"

#include <QRegularExpression>
#include <QStringList>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

PayloadPreview previewOf(QByteArrayView payload)
{
    constexpr qsizetype longestPreview = 600;
    static const QRegularExpression token(uR"re((?|"((?:\\.|[^"\\])*)"?|([^\s{}\[\],:"]+))(\s*:)?)re"_s);
    QString start = QString::fromUtf8(payloadStart(payload)).left(longestPreview);
    if (start.isEmpty())
        return {};
    if (start.back().isHighSurrogate())
        start.chop(1);
    PayloadPreview fields;
    if (start.startsWith(u'{') || start.startsWith(u'[')) {
        QString name;
        for (const auto &match : token.globalMatch(start)) {
            if (match.hasCaptured(2))
                name = match.captured(1);
            else
                fields.append({.name = std::exchange(name, {}), .value = match.captured(1)});
        }
    }
    if (fields.isEmpty())
        fields.append({.value = start});
    return fields;
}

QString previewText(const PayloadPreview &preview)
{
    QStringList parts;
    for (const PreviewField &field : preview)
        parts.append(field.name.isEmpty() ? field.value : field.name + u": "_s + field.value);
    return parts.join(u" · ");
}

} // namespace dlo
