// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/patterntable.h"

#include "messages/diagnosis/validation/quotedtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::validation {

namespace {

//! Each may use those below it.
constexpr std::pair<QStringView, QStringView> patternAbbreviations[] = {
    {u"%must", uR"(\b(?:must|should))"},
    {u"%not", uR"(\b(?:(?:must|should|may|can) ?not|can't))"},
    {u"%type",
     uR"((?:an? )?(?:valid |well-formed )?[`'"\[]{0,2}(?:null'?(?:, ?| or )'?)?)"
     uR"((?:(?:ISO|RFC) ?\d* (?:encoded )?)?(?<type>%kind)\b[`'"]?)"},
    {u"%kind",
     uR"((?:date-?time|timestamp|date|time|[ug]uid|e-?mail|ur[il]|integer|int|long|number|numeric|float)"
     uR"(|double|decimal|string|str|boolean|bool|array|list|tuple|set|sequence|object|dictionary|dict)"
     uR"(|mapping|map))"},
    {u"%list",
     uR"((?:\[[^\]]*+\]|\([^)]*+\)|\{[^}]*+\}|%literals(?![\w-]))"
     uR"(|%item(?:, ?%item(?! (?:must|should|is)\b|:))*+))"},
    {u"%item", uR"((?>[\w+/-]++(?:[. ](?!(?:must|should|is|but|at|for)\b)[\w+/-]++)*))"},
    {u"%literals", uR"(%scalar(?:(?:,? or |,? and |, ?| ?\| ?)%scalar)*+)"},
    {u"%value", uR"((?<literal>%scalar))"},
    {u"%scalar", uR"((?:%quoted|(?<![\w.])%number|\b(?:true|false|null|None)\b))"},
    {u"%quoted", uR"((?<![\w\\])(?:"(?:[^"\\]++|\\.)*+"|'(?:[^'\\]++|\\.)*+'|`[^`]*+`))"},
    {u"%limit", uR"(['`]?(?<limit>%number)['`]?)"},
    {u"%number", uR"((?>-?\d+(?:,\d{3}\b)*(?:\.\d+)?(?:e[+-]?\d+)?))"},
    {u"%units", uR"((?:char|item|element|byte|propert)[\w()]*+)"},
    {u"%path", uR"([\pL_$@][\pL\w$@-]*+%steps)"},
    {u"%steps", uR"((?:[./][\pL\w$@~-]++|\[[^\]\[\n]{0,100}+\])*+)"},
    {u"%clause", uR"((?:\A|(?<=[\n\[(,;])|(?<=[:;,.*-] )|(?<=\s\s)))"},
};

size_t gateBucket(const char16_t *text)
{
    return (text[0] & 31U) << 5U | (text[1] & 31U);
}

char16_t foldedAscii(char16_t character)
{
    return character >= u'A' && character <= u'Z' ? char16_t(character + 32) : character;
}

} // namespace

PatternTable::PatternTable(std::span<const ErrorPattern> patterns)
    : m_patterns(patterns)
    , m_compiled(patterns.size())
{
    for (size_t row = 0; row < patterns.size(); ++row) {
        if (patterns[row].gates.isEmpty())
            m_ungated.push_back(row);
        for (const QStringView literal : patterns[row].gates.split(u'|', Qt::SkipEmptyParts))
            m_gates[gateBucket(literal.utf16())].push_back({literal, row});
    }
}

std::vector<size_t> PatternTable::candidates(QStringView text) const
{
    std::vector<size_t> rows = m_ungated;
    const char16_t *data = text.utf16();
    const qsizetype size = text.size();
    QuoteSkipper quotes(text);
    for (qsizetype at = 0; at + 1 < size;) {
        for (const Gate &gate : m_gates[gateBucket(data + at)]) {
            const qsizetype length = gate.literal.size();
            const char16_t *literal = gate.literal.utf16();
            const auto isSame = [](char16_t wanted, char16_t found) { return wanted == foldedAscii(found); };
            if (length <= size - at && isSame(literal[length - 1], data[at + length - 1])
                && std::equal(literal, literal + length, data + at, isSame) && !std::ranges::contains(rows, gate.row))
                rows.push_back(gate.row);
        }
        const char16_t first = foldedAscii(data[at++]);
        if (first >= u'a' && first <= u'z') {
            while (at < size && data[at] >= u'a' && data[at] <= u'z')
                ++at;
        } else if (isQuote(first)) {
            at = quotes.next(at - 1);
        }
    }
    std::ranges::sort(rows);
    return rows;
}

const PatternTable::Compiled &PatternTable::compiled(size_t row) const
{
    Compiled &result = m_compiled[row];
    std::call_once(result.once, [&] {
        static const QStringList names
            = u"words code path field names owner type actual layout value literal allowed limit min max size line column"_s
                  .split(u' ');
        static const QRegularExpression groupName(uR"((?<=\()\?<(%1)>)"_s.arg(names.join(u'|')));
        QString expression = m_patterns[row].expression.toString();
        for (const auto &[name, meaning] : patternAbbreviations)
            expression.replace(name.toString(), meaning.toString());
        // Qt does not support duplicate names, so the groups become numbered ones.
        for (const auto &match : groupName.globalMatch(expression))
            result.groups.push_back(Part(names.indexOf(match.captured(1))));
        result.expression.setPattern(u"(*LIMIT_MATCH=200000)(?is)"_s + expression.remove(groupName));
    });
    return result;
}

void PatternTable::addMatches(size_t row, QStringView text, std::vector<PatternMatch> &matches) const
{
    const Compiled &pattern = compiled(row);
    qsizetype from = 0;
    for (size_t count = 0; count < mostViolations && from < text.size(); ++count) {
        const auto match = pattern.expression.matchView(text, from);
        if (!match.hasMatch())
            return;
        PatternMatch found{.pattern = &m_patterns[row], .begin = match.capturedStart(), .end = match.capturedEnd()};
        for (int group = 0; const Part part : pattern.groups) {
            if (match.hasCaptured(++group))
                found.parts[size_t(part)] = match.capturedView(group);
        }
        matches.push_back(found);
        from = std::max(found.end, from + 1);
    }
}

std::vector<PatternMatch> PatternTable::matchFirst(QStringView text) const
{
    std::vector<PatternMatch> matches;
    for (const size_t row : candidates(text)) {
        addMatches(row, text, matches);
        if (!matches.empty())
            break;
    }
    return matches;
}

std::vector<PatternMatch> PatternTable::matchAll(QStringView text) const
{
    std::vector<PatternMatch> matches;
    for (const size_t row : candidates(text))
        addMatches(row, text, matches);
    std::ranges::sort(matches, {}, [](const PatternMatch &match) { return std::pair(match.begin, match.pattern); });
    return matches;
}

QStringList PatternTable::invalidPatterns() const
{
    QStringList invalid;
    for (size_t row = 0; row < m_patterns.size(); ++row) {
        if (compiled(row).expression.captureCount() != std::ssize(compiled(row).groups))
            invalid += m_patterns[row].expression.toString();
    }
    return invalid;
}

} // namespace dlo::validation
