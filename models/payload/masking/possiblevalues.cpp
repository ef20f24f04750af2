// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/possiblevalues.h"

#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;

namespace dlo::possiblevalues {

namespace {

//! As in "user=ana", "(ana)" and "unknown user: ana".
bool standsForValue(QStringView before, QStringView after)
{
    const bool endsClause = after.isEmpty() || QStringView(u".,;)]}\r\n").contains(after.front());
    return (!before.isEmpty() && QStringView(u"=:([{").contains(before.back())) || before.endsWith(u"= ")
        || (before.endsWith(u": ") && endsClause);
}

bool isWording(QStringView word, QStringView before, QStringView after)
{
    static const QRegularExpression technical(
        uR"(\A(?:[\w.$]*(?:Error|Exception)|E(?:CONN|HOST|NET|NOT)[A-Z]+|ETIMEDOUT|[45]\d\d|[^\p{L}\p{N}]+)\z)"_s);
    static const QRegularExpression prose(uR"(\A/?[a-z]{1,16}(?:[A-Z][a-z]+)*(?:'[st])?\z)"_s);
    const bool continuesNumber = word.front().isDigit() && before.size() > 1 && before[before.size() - 2].isDigit();
    return isCommonWord(word) || (technical.matchView(word).hasMatch() && !continuesNumber)
        || (prose.matchView(word).hasMatch() && !standsForValue(before, after));
}

} // namespace

bool isCommonWord(QStringView word)
{
    static const QStringList list
        = u"a access account an and api argument bad by call cannot can't caused connect connection could customer "
          "data database default denied duplicate error expected expired failed failure false field forbidden found "
          "from gateway http https id illegal in input internal invalid json key message missing no none not null "
          "operation order out payment permission read refused request required response server service sql status "
          "the timed timeout too traceback true type unable unauthorized unavailable undefined unexpected unknown "
          "unsupported user validation value"_s.split(u' ');
    static const QSet<QString> words(list.begin(), list.end());
    return words.contains(word.toString().toLower());
}

std::vector<QStringView> find(const QString &error)
{
    // A stack frame, a quotation (1) or a word (2).
    static const QRegularExpression token(
        uR"re((?m)^\h+(?:at [^"'\n]+[\d)]|File "[^"\n]+", line \d+, in \S+)\r?$)re"
        uR"re(|(?<![\p{L}\p{N}])(?|"((?:[^"\\\n]|\\.)*+)"?|'([^'\n]*+)'?|[`“„‘«]([^`”“’»\n]*+).?))re"
        uR"re(|((?:[^\s,;:()[\]{}<>="'.!?]|[.'?!]++(?=[\p{L}\p{N}]))++))re"_s);
    const QStringView text(error);
    std::vector<QStringView> found;
    for (const auto &match : token.globalMatchView(text)) {
        const QStringView word = match.capturedView(2);
        if (match.capturedLength(1) > 0)
            found.push_back(match.capturedView(1));
        else if (!word.isEmpty()
                 && !isWording(word, text.first(match.capturedStart()), text.sliced(match.capturedEnd())))
            found.push_back(word);
    }
    return found;
}

} // namespace dlo::possiblevalues
