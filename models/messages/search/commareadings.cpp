// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/commareadings.h"

#include "messages/search/listparser.h"

#include <QRegularExpression>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! \a head: the part of the term before \a values. Brackets, quotes and "in" show that a list is meant.
bool mayBeOneText(const SearchNode &list, const QString &head, const QString &values)
{
    static const QRegularExpression listHead(uR"((?i)(?:\(|\sin)\s*\z)"_s);
    return (list.json || list.pattern) && values.contains(u',') && !head.contains(listHead)
        && !SearchLexer(values).atQuote() && !values.startsWith(u'[');
}

} // namespace

std::optional<CommaReadings> CommaReadings::of(const QString &line, const QDateTime &now)
{
    const LetterSearch typed = LetterSearch::read(line, now).value_or(LetterSearch());
    const auto lists = listsIn(typed.root());
    CommaReadings readings;
    readings.m_asList = readings.m_asText = line;
    QStringList wholeTexts;
    for (const SearchNode *node : lists | std::views::reverse) {
        const auto [offset, size] = node->termSpan;
        const QString head = line.first(node->valuesSpan.offset).sliced(offset);
        const QString values = line.sliced(node->valuesSpan.offset, node->valuesSpan.size).trimmed();
        if (!node->list || !mayBeOneText(*node, head, values))
            continue;
        const QString scope = node->list->scope().text();
        const QString text = SearchLexer::inQuotes(values);
        const QString space = line[offset + size - 1].isSpace() ? u" "_s : QString();
        const QString list = (node->isNegatedList ? u"%1 not in (%2)"_s : u"%1 in (%2)"_s)
                                 .arg(scope, node->list->values().text().trimmed());
        readings.m_asList.replace(offset, size, list + space);
        readings.m_asText.replace(offset, size, head + text + space);
        wholeTexts += (node->isNegatedList ? QString(node->list->scope().path.text() + u" = "_s) : head) + text;
    }
    if (wholeTexts.isEmpty())
        return std::nullopt;
    // Quotes can make a line too long. An empty search then matches every message, which errs towards ambiguity.
    readings.m_textSearch = LetterSearch::read(readings.m_asText, now).value_or(LetterSearch());
    readings.m_wholeTexts = LetterSearch::read(wholeTexts.join(u" or "), now).value_or(LetterSearch());
    return readings;
}

void CommaReadings::setDecoder(const MessageDecoder &decoder)
{
    m_textSearch.setDecoder(decoder);
    m_wholeTexts.setDecoder(decoder);
}

void CommaReadings::add(const LetterEntry &letter, bool isSelected)
{
    m_differ = m_differ || m_textSearch.matches(letter) != isSelected;
    m_hasWholeText = m_hasWholeText || m_wholeTexts.matches(letter);
}

} // namespace dlo
