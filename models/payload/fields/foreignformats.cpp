// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/foreignformats.h"

#include "payload/fields/exactstring.h"
#include "base/json/jsontext.h"

#include <QByteArrayList>

#include <algorithm>
#include <string_view>

namespace dlo {

namespace {

QByteArray quotedAsUtf8(QByteArrayView bytes)
{
    return exactstring::quoted(QString::fromUtf8(bytes).toUtf8());
}

QByteArray withoutPhpSlashes(QByteArrayView text)
{
    QByteArray plain;
    for (qsizetype at = 0; at < text.size(); ++at) {
        const bool isEscape = text[at] == '\\' && at + 1 < text.size();
        at += isEscape ? 1 : 0;
        plain += isEscape && text[at] == '0' ? '\0' : text[at];
    }
    return plain;
}

class PhpReader
{
public:
    explicit PhpReader(QByteArrayView text)
        : m_rest(text)
    { }

    std::optional<QByteArray> document()
    {
        const QByteArray json = value(0);
        return m_isValid && m_rest.trimmed().isEmpty() ? std::optional(json) : std::nullopt;
    }

private:
    QByteArrayView take(qsizetype size)
    {
        m_isValid = m_isValid && size >= 0 && size <= m_rest.size();
        const QByteArrayView taken = m_rest.first(m_isValid ? size : 0);
        m_rest = m_rest.sliced(taken.size());
        return taken;
    }

    void expect(QByteArrayView text) { m_isValid = take(text.size()) == text && m_isValid; }

    QByteArrayView until(char end)
    {
        const QByteArrayView taken = take(m_rest.indexOf(end));
        take(1);
        return taken;
    }

    //! As in 5:"A-100";
    QByteArrayView counted(QByteArrayView open, QByteArrayView close)
    {
        const qsizetype size = until(':').toLongLong();
        expect(open);
        const QByteArrayView text = take(size);
        expect(close);
        return text;
    }

    QByteArray members(int depth)
    {
        QByteArrayList members;
        const qsizetype count = until(':').toLongLong();
        expect("{");
        for (qsizetype i = 0; i < count && m_isValid; ++i) {
            const QByteArrayView name = take(2).startsWith('i') ? until(';') : counted("\"", "\";");
            // The name of a private or protected property follows a null byte.
            members += quotedAsUtf8(name.sliced(name.lastIndexOf('\0') + 1)).append(':').append(value(depth + 1));
        }
        expect("}");
        return members.join(',').prepend('{').append('}');
    }

    QByteArray value(int depth)
    {
        constexpr int deepest = 100;
        m_isValid = m_isValid && depth < deepest;
        const QByteArrayView type = take(2);
        switch (m_isValid ? type.front() : '\0') {
        case 'N':
            return "null";
        case 'r': // references to earlier values
        case 'R':
            until(';');
            return "null";
        case 'b':
            return until(';') == "1" ? "true" : "false";
        case 'i':
        case 'd': {
            const QByteArrayView number = until(';');
            return jsontext::validate(number) ? number.toByteArray() : quotedAsUtf8(number);
        }
        case 's':
            return quotedAsUtf8(counted("\"", "\";"));
        case 'E': { // "Class:Case"
            const QByteArrayView name = counted("\"", "\";");
            return quotedAsUtf8(name.sliced(name.lastIndexOf(':') + 1));
        }
        case 'C': // the class has written its own text
            counted("\"", "\":");
            return quotedAsUtf8(counted("{", "}"));
        case 'O':
            counted("\"", "\":");
            return members(depth);
        case 'a':
            return members(depth);
        default:
            m_isValid = false;
            return {};
        }
    }

    QByteArrayView m_rest;
    bool m_isValid = true;
};

} // namespace

bool startsLikePhp(QByteArrayView text)
{
    const std::string_view view = text;
    if (view.size() < 5 || view[1] != ':' || !std::string_view("OCas").contains(view[0]))
        return false;
    const std::size_t end = view.find_first_not_of("0123456789", 2);
    const std::string_view rest = end > 2 && end < view.size() ? view.substr(end) : std::string_view();
    return rest.starts_with(":{") || rest.starts_with(":\"") || rest.starts_with(":\\\"");
}

std::optional<QByteArray> jsonOfPhp(QByteArrayView text)
{
    return PhpReader(text).document().or_else([text] { return PhpReader(withoutPhpSlashes(text)).document(); });
}

std::optional<QByteArray> jsonOfForm(QByteArrayView text)
{
    text = text.trimmed();
    const qsizetype sign = text.indexOf('=');
    const bool isPadding = text.endsWith('=') && sign >= text.size() - 2;
    if (sign < 1 || isPadding || std::string_view(text).find_first_of(" \n\"<{") != std::string_view::npos)
        return std::nullopt;
    const auto decoded = [](QByteArray part) { return QByteArray::fromPercentEncoding(part.replace('+', ' ')); };
    QByteArrayList members;
    for (const QByteArray &pair : text.sliced(text.first(sign).indexOf('?') + 1).toByteArray().split('&')) {
        const qsizetype at = pair.contains('=') ? pair.indexOf('=') : pair.size();
        QByteArrayList names = decoded(pair.first(at)).replace("[]", "").replace("]", "").split('['); // order[id]
        QByteArray member = quotedAsUtf8(names.takeLast()).append(':').append(quotedAsUtf8(decoded(pair.mid(at + 1))));
        constexpr qsizetype deepest = 16;
        for (qsizetype level = std::min(names.size(), deepest); level-- > 0;)
            member = quotedAsUtf8(names[level]).append(":{").append(member).append('}');
        members += member;
    }
    return members.join(',').prepend('{').append('}');
}

} // namespace dlo
