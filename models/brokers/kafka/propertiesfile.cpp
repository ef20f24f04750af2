// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/propertiesfile.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

QStringView withoutIndent(QStringView text)
{
    while (text.startsWith(u' ') || text.startsWith(u'\t') || text.startsWith(u'\f'))
        text = text.sliced(1);
    return text;
}

bool continuesOnNextLine(QStringView line)
{
    qsizetype backslashes = 0;
    while (backslashes < line.size() && line[line.size() - 1 - backslashes] == u'\\')
        ++backslashes;
    return backslashes % 2 == 1;
}

QString withoutJavaEscapes(QStringView text)
{
    QString result;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (text[at] != u'\\' || at + 1 == text.size()) {
            result += text[at];
            continue;
        }
        const QChar next = text[++at];
        bool isCode = next == u'u' && at + 4 < text.size();
        const ushort code = isCode ? text.sliced(at + 1, 4).toUShort(&isCode, 16) : 0;
        const qsizetype control = "tnrf"_L1.indexOf(next);
        if (isCode) {
            result += QChar(code);
            at += 4;
        } else {
            result += control < 0 ? next : QChar("\t\n\r\f"_L1.at(control));
        }
    }
    return result;
}

QString asPath(QStringView value)
{
    static const QRegularExpression separator(uR"(\\(?!u[0-9a-fA-F]{4})[^ :=#!])"_s);
    return value.toString().remove("\\\\"_L1).contains(separator) ? value.toString() : withoutJavaEscapes(value);
}

Property propertyOfLine(QStringView line, int number)
{
    qsizetype end = 0;
    while (end < line.size() && !"=: \t\f"_L1.contains(line[end]))
        end += line[end] == u'\\' && end + 1 < line.size() ? 2 : 1;
    QStringView value = withoutIndent(line.sliced(end));
    if (value.startsWith(u'=') || value.startsWith(u':'))
        value = withoutIndent(value.sliced(1));
    return {withoutJavaEscapes(line.first(end)), withoutJavaEscapes(value), value.toString(), asPath(value), number};
}

} // namespace

std::vector<Property> parseProperties(QString text)
{
    const QStringList lines = text.replace(u'\r', u'\n').split(u'\n');
    std::vector<Property> properties;
    for (qsizetype at = 0; at < lines.size(); ++at) {
        const int number = int(at) + 1;
        QStringView part = withoutIndent(lines[at]);
        if (part.isEmpty() || part.startsWith(u'#') || part.startsWith(u'!'))
            continue;
        QString line;
        while (continuesOnNextLine(part)) {
            line += part.chopped(1);
            part = ++at < lines.size() ? withoutIndent(lines[at]) : QStringView();
        }
        line += part;
        properties.push_back(propertyOfLine(line, number));
    }
    return properties;
}

std::optional<JaasEntry> parseJaas(const QString &text)
{
    // Text copied from a web page has no-break spaces.
    constexpr auto anySpace = QRegularExpression::UseUnicodePropertiesOption;
    static const QRegularExpression head(u"\\A\\s*([\\w.$]+)\\s+(?i:required|requisite|sufficient|optional)\\b"_s,
                                         anySpace);
    static const QRegularExpression pair(
        uR"re(\G\s*([\w.$-]+)\s*=\s*(?|"((?:[^"\\]++|\\.)*+)"|'((?:[^'\\]++|\\.)*+)'|([^\s"';]+)))re"_s, anySpace);
    auto match = head.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    JaasEntry entry{.module = match.captured(1)};
    qsizetype at = match.capturedEnd();
    for (match = pair.match(text, at); match.hasMatch(); match = pair.match(text, at)) {
        entry.options.emplace_back(match.captured(1), withoutJavaEscapes(match.capturedView(2)));
        at = match.capturedEnd();
    }
    const QStringView rest = QStringView(text).sliced(at).trimmed();
    return rest.isEmpty() || rest == u";" ? std::optional(entry) : std::nullopt;
}

} // namespace dlo::kafka
