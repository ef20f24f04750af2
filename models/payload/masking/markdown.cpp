// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/markdown.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::markdown {

QString escaped(const QString &text)
{
    const QString line = text.simplified();
    QString result;
    for (qsizetype at = 0; at < line.size(); ++at) {
        const QStringView rest = QStringView(line).sliced(at);
        const bool startsLink
            = rest.startsWith("://"_L1) || (rest.startsWith(u'.') && result.endsWith("www"_L1, Qt::CaseInsensitive));
        if (startsLink || "\\`*_[]<>&|~#@$"_L1.contains(line[at]))
            result += u'\\';
        result += line[at];
    }
    return result;
}

QString fenced(const QString &text, QLatin1StringView language)
{
    qsizetype longest = 2;
    qsizetype run = 0;
    for (const QChar c : text) {
        run = c == u'`' ? run + 1 : 0;
        longest = std::max(longest, run);
    }
    const QString fence(longest + 1, u'`');
    return fence + language + u'\n' + text + u'\n' + fence;
}

QString table(const QList<QStringList> &rows)
{
    QStringList lines;
    for (const QStringList &row : rows) {
        QString line = u"|"_s;
        for (const QString &cell : row)
            line += u' ' + escaped(cell) + " |"_L1;
        lines.append(line);
        if (lines.size() == 1)
            lines.append(u'|' + u"---|"_s.repeated(row.size()));
    }
    return lines.join(u'\n');
}

} // namespace dlo::markdown
