// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/jsonliteral.h"

#include "payload/fields/exactstring.h"
#include "messages/search/textpattern.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::jsonliteral {

bool isToken(const QString &text)
{
    return tokenOf(text) == text.toUtf8();
}

std::optional<QByteArray> tokenOf(const QString &word)
{
    if (QByteArray lower = word.toUtf8().toLower(); lower == "true" || lower == "false" || lower == "null")
        return lower;
    static const QRegularExpression number(
        uR"(\A(?:\+|(-))?(?=\.?[0-9])0*+([0-9]*+)(?:(\.[0-9]++)|\.)?([eE][+-]?[0-9]++)?\z)"_s);
    const auto parts = number.match(word);
    if (!parts.hasMatch())
        return std::nullopt;
    const QString whole = parts.capturedLength(2) == 0 ? u"0"_s : parts.captured(2);
    return QString(parts.captured(1) + whole + parts.captured(3) + parts.captured(4)).toUtf8();
}

QByteArrayList stringsOf(const QString &text)
{
    const QString plain = TextPattern::plainForm(text);
    QByteArrayList tokens;
    for (const QString &form : {text, plain, plain.normalized(QString::NormalizationForm_D)}) {
        if (const QByteArray token = exactstring::quoted(form.toUtf8()); !tokens.contains(token))
            tokens.append(token);
    }
    return tokens;
}

std::optional<QString> withoutCommas(const QString &word)
{
    static const QRegularExpression grouped(uR"(\A[+-]?[1-9][0-9]{0,2}(,[0-9]{3})+(\.[0-9]+)?\z)"_s);
    static const QRegularExpression decimal(uR"(\A[+-]?[0-9]*(\.[0-9]{3})*,[0-9]+\z)"_s);
    if (grouped.match(word).hasMatch())
        return QString(word).remove(u',');
    if (decimal.match(word).hasMatch())
        return QString(word).remove(u'.').replace(u',', u'.');
    return std::nullopt;
}

} // namespace dlo::jsonliteral
