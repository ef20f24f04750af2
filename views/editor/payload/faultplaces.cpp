// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/faultplaces.h"

#include "base/json/jsonpointer.h"
#include "base/json/utf8.h"
#include "views/common/text/diagnosistexts.h"

#include <algorithm>

namespace dlo {

namespace {

std::optional<JsonRange> uneditedValue(const QString &pointer, QStringView text, QStringView original)
{
    const auto now = jsonpointer::find(text, pointer);
    const auto before = jsonpointer::find(original, pointer);
    if (now.empty() || before.empty())
        return std::nullopt;
    const auto [from, to] = now.back();
    const QStringView value = text.sliced(from, to - from);
    if (value != original.sliced(before.back().from, before.back().to - before.back().from))
        return std::nullopt;
    if (!value.contains(u'\n'))
        return now.back();
    // Of an object or array, only the line with its name.
    const qsizetype lineEnd = text.indexOf(u'\n', from);
    qsizetype start = text.lastIndexOf(u'\n', from) + 1;
    while (start < from && text[start].isSpace())
        ++start;
    return JsonRange{start, lineEnd};
}

//! The opening brace of the innermost object on the way to \a pointer, while that leads nowhere.
std::optional<JsonRange> objectThatLacks(QString pointer, QStringView text)
{
    if (!jsonpointer::find(text, pointer).empty())
        return std::nullopt;
    while (!pointer.isEmpty()) {
        pointer.truncate(pointer.lastIndexOf(u'/'));
        if (const auto found = jsonpointer::find(text, pointer); !found.empty()) {
            const qsizetype from = found.back().from;
            return text.sliced(from).startsWith(u'{') ? std::optional(JsonRange{from, from + 1}) : std::nullopt;
        }
    }
    return std::nullopt;
}

std::optional<JsonRange> firstBadCharacters(const QString &text)
{
    using enum jsonmend::Inspection::Verdict;
    const QByteArray bytes = text.toUtf8();
    const auto syntax = jsonmend::inspect(bytes);
    if (syntax.verdict == Valid || syntax.verdict == OtherFormat || syntax.offset < 0)
        return std::nullopt;
    const qsizetype from = utf8::utf16Units(QByteArrayView(bytes).first(syntax.offset));
    qsizetype to = from + (text.startsWith(QChar::ByteOrderMark) ? 2 : 1); // that mark has no width
    while (to < text.size() && text[from] != u'\n' && text[to].isLetter())
        ++to;
    return JsonRange{from, std::min(to, text.size())};
}

} // namespace

FaultPlaces::FaultPlaces(const Diagnosis &diagnosis)
    : m_syntax(diagnosis.isBrokenJson() ? diagnosisHeading(diagnosis) : QString())
{
    for (const PayloadFault &fault : diagnosis.faults) {
        const QString message = describeFault(fault);
        const bool isMissing = fault.violation.rule == Violation::Rule::Missing && !fault.foundAt;
        for (const QString &pointer : fault.foundAt ? QStringList{*fault.foundAt} : fault.pointers) {
            if (m_places.size() == Problems::maxShown)
                return;
            m_places.push_back({pointer, message, isMissing, fault.basis == PayloadFault::Basis::Hint});
        }
    }
}

FaultPlaces FaultPlaces::valuesOnly() const
{
    FaultPlaces result = *this;
    std::erase_if(result.m_places, [](const Place &place) { return place.isMissing; });
    return result;
}

std::vector<TextProblem> FaultPlaces::in(const QString &text, const QString &original) const
{
    std::vector<TextProblem> problems;
    // The editor marks the syntax error of an edited text itself.
    if (const auto bad = !m_syntax.isEmpty() && text == original ? firstBadCharacters(text) : std::nullopt)
        problems.push_back({bad->from, bad->to, m_syntax});
    qsizetype budget = 32'000'000; // characters; each place takes a pass over the text
    for (const Place &place : m_places) {
        auto range = uneditedValue(place.pointer, text, original);
        if (!range && place.isMissing)
            range = objectThatLacks(place.pointer, text);
        if (range)
            problems.push_back(
                {range->from, range->to, place.message, place.isHint ? colours::State::Info : colours::State::Error});
        budget -= text.size();
        if (budget < 0)
            break;
    }
    std::ranges::stable_sort(problems, {}, &TextProblem::from);
    return problems;
}

} // namespace dlo
