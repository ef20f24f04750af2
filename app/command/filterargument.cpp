// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/filterargument.h"

#include "messages/search/lettersearch.h"
#include "messages/search/searchlexer.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString withSingleQuotes(QStringView rest)
{
    QString result;
    while (!rest.isEmpty()) {
        SearchLexer lexer(rest);
        const bool isInWord = !result.isEmpty() && result.back().isLetterOrNumber();
        const bool opens = !isInWord && lexer.atQuote() && lexer.offset() == 0;
        const auto piece = opens ? lexer.value().value_or(SearchLexer::Piece()) : SearchLexer::Piece();
        result += piece.quoted ? SearchLexer::inSingleQuotes(piece.text) : QString(rest.front());
        rest = rest.sliced(piece.quoted ? piece.size : 1);
    }
    return result;
}

bool areSameFilter(const QString &one, const QString &other)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto first = LetterSearch::read(one, now);
    const auto second = LetterSearch::read(other, now);
    return first && second && first->spelledOut() == second->spelledOut();
}

} // namespace

QString filterForShell(const QString &line, platform::Shell shell)
{
    // Git Bash leaves an argument alone if a space comes before its first slash.
    if (shell == platform::Shell::GitBash && line.contains(u'/') && !line.startsWith(u' '))
        return u' ' + line;
    if (shell == platform::Shell::PowerShell) {
        if (QString requoted = withSingleQuotes(line); areSameFilter(line, requoted))
            return requoted;
    }
    return line;
}

QString filterArgument(const QString &line, platform::Shell shell)
{
    const QString filter = filterForShell(line, shell);
    const QString word = platform::shellWord(filter, shell);
    const bool needsQuotes
        = word == filter && shell != platform::Shell::PowerShell; // a sentence's full stop may follow
    return (needsQuotes ? u"--filter '%1'"_s : u"--filter %1"_s).arg(word);
}

} // namespace dlo
