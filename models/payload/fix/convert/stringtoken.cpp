// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/convert/stringtoken.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/plainwords.h"
#include "base/json/jsonstring.h"

namespace dlo::stringtoken {

namespace {

struct SpelledText
{
    QByteArrayView token;
    exactstring::Units units = exactstring::units(token);

    //! \a part is a view into units.text.
    [[nodiscard]] QByteArrayView spellingOf(QStringView part) const
    {
        if (part.isEmpty())
            return {};
        const auto from = size_t(part.data() - units.text.constData());
        return token.first(units.offsets[from + size_t(part.size())]).sliced(units.offsets[from]);
    }

    [[nodiscard]] QByteArray tokenOf(QStringView part) const { return '"' + spellingOf(part).toByteArray() + '"'; }

    [[nodiscard]] QStringView characterAt(qsizetype at) const
    {
        return QStringView(units.text).mid(at, units.text.at(at).isHighSurrogate() ? 2 : 1);
    }
};

QByteArray escaped(QStringView text)
{
    return jsonstring::content(exactstring::quoted(text.toUtf8())).toByteArray();
}

} // namespace

QByteArray trimmed(QByteArrayView token)
{
    const SpelledText spelled{token};
    return spelled.tokenOf(withoutPadding(spelled.units.text));
}

QByteArray cut(QByteArrayView token, int codePoints)
{
    const SpelledText spelled{token};
    qsizetype end = 0;
    for (int kept = 0; kept < codePoints && end < spelled.units.text.size(); ++kept)
        end += spelled.characterAt(end).size();
    return spelled.tokenOf(QStringView(spelled.units.text).first(end));
}

QByteArray stripped(QByteArrayView token, const QString &characters)
{
    const SpelledText spelled{token};
    QByteArray kept;
    for (qsizetype at = 0; at < spelled.units.text.size();) {
        const QStringView character = spelled.characterAt(at);
        if (!characters.contains(character))
            kept += spelled.spellingOf(character);
        at += character.size();
    }
    return '"' + kept + '"';
}

QByteArray recased(QByteArrayView token, const QString &text)
{
    if (!token.contains('\\'))
        return exactstring::quoted(text.toUtf8());
    const SpelledText spelled{token};
    if (text.size() != spelled.units.text.size())
        return exactstring::quoted(text.toUtf8());
    QByteArray result;
    for (qsizetype at = 0; at < text.size();) {
        const QStringView old = spelled.characterAt(at);
        const QStringView now = QStringView(text).sliced(at, old.size());
        result += now == old ? spelled.spellingOf(old).toByteArray() : escaped(now);
        at += old.size();
    }
    return '"' + result + '"';
}

QByteArray affixed(QByteArrayView token, const QString &prefix, const QString &suffix)
{
    const QString text = exactstring::shown(exactstring::unescape(token));
    return '"' + escaped(text.startsWith(prefix) ? QString() : prefix) + jsonstring::content(token).toByteArray()
        + escaped(text.endsWith(suffix) ? QString() : suffix) + '"';
}

QByteArray split(QByteArrayView token, const QString &separator)
{
    const SpelledText spelled{token};
    QByteArrayList elements;
    for (const QStringView part : QStringView(spelled.units.text).split(separator)) {
        if (const QStringView element = withoutPadding(part); !element.isEmpty())
            elements += spelled.tokenOf(element);
    }
    return '[' + elements.join(',') + ']';
}

} // namespace dlo::stringtoken
