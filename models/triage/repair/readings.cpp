// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/readings.h"

#include "messages/diagnosis/ruletext.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/pointerpath.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A name such as "SKU-971", which differs from message to message.
bool isMapKey(const QByteArray &segment)
{
    return segment != "*" && !pointerpath::index(segment) && ruletext::fieldOf({QString::fromUtf8(segment)}) == u"/*";
}

QString jsonPathOfField(const QString &field)
{
    QByteArray path = "$";
    for (const QByteArray &segment : pointerpath::parse(field.toUtf8()).value_or(pointerpath::Segments()))
        path += '[' + (segment == "*" || isMapKey(segment) ? "*"_ba : exactstring::quoted(segment)) + ']';
    return QString::fromUtf8(path);
}

} // namespace

std::optional<QByteArray> resultOf(const FixSteps &steps, const QByteArray &text)
{
    const auto change = Change::of({.steps = steps});
    if (!change)
        return std::nullopt;
    const auto changed = change->apply(text);
    return changed ? std::optional(changed->bytes) : std::nullopt;
}

QByteArrayList resultsForValues(const FixSteps &steps, const QByteArrayList &values)
{
    const auto change = Change::of({.steps = placedAt(steps, u"/0"_s)});
    QByteArrayList results(values.size());
    for (qsizetype at = 0; change && at < values.size(); ++at) {
        if (const auto changed = change->apply('[' + values[at] + ']'))
            results[at] = changed->bytes.sliced(1).chopped(1);
    }
    return results;
}

FixSteps placedAt(FixSteps steps, const QString &field)
{
    for (FixStep &each : steps) {
        std::visit(
            [&field](auto &typed) {
                if constexpr (requires { typed.place; })
                    typed.place = field;
            },
            each);
        if (auto *conversion = std::get_if<step::Convert>(&each);
            conversion && std::ranges::any_of(field.toUtf8().split('/'), isMapKey))
            conversion->place = jsonPathOfField(field);
        if (auto *replace = std::get_if<step::Replace>(&each); replace && field.contains("/*"_L1)) {
            replace->where = step::Replace::Where::Path;
            replace->place = jsonPathOfField(field);
        }
    }
    return steps;
}

Readings combined(const Readings &first, const Readings &second)
{
    constexpr size_t mostReadings = 32;
    Readings all;
    if (first.size() * second.size() > mostReadings)
        return all;
    for (const FixSteps &beginning : first) {
        for (const FixSteps &end : second)
            std::ranges::copy_if(end, std::back_inserter(all.emplace_back(beginning)),
                                 [&beginning](const FixStep &each) { return !std::ranges::contains(beginning, each); });
    }
    return all;
}

} // namespace dlo
