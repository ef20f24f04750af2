// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/restructuring.h"

#include "payload/fields/jsonequal.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/misplacedmember.h"
#include "messages/diagnosis/valueform.h"
#include "triage/repair/valuerules.h"

namespace dlo {

namespace {

//! A value that only one of the two documents has at this place.
struct LooseValue
{
    QString pointer = {};
    QByteArray json = {};
    const EditDifference *member = nullptr; //!< null for a part of an added or removed member
};

//! The members of \a json, down to the third level, but not those in arrays.
std::vector<LooseValue> membersWithin(const QString &pointer, const QByteArray &json)
{
    constexpr size_t most = 100;
    std::vector<LooseValue> members;
    const auto document = JsonIndex::of(json);
    for (const FieldValue &part : document ? fieldValues(*document) : std::vector<FieldValue>()) {
        if (!part.name.isEmpty() && !part.field.contains(u"/*") && part.field.count(u'/') <= 3 && members.size() < most)
            members.push_back({pointer + part.field, document->value(part.value).toByteArray()});
    }
    return members;
}

std::optional<FixStep> wrappingAt(const QString &pointer, const QByteArray &before, const QByteArray &after)
{
    const auto onlyCopy = [&pointer](const QByteArray &value, const QByteArray &within) {
        auto members = membersWithin(pointer, within);
        std::erase_if(members, [&value](const LooseValue &each) {
            return !jsonequal::haveSameContent(each.json, value)
                && !jsonequal::haveSameContent(valueform::quotedContainer(each.json).value_or(QByteArray()), value);
        });
        return members.size() == 1 && !valueform::isPlaceholder(value) ? std::optional(members.front()) : std::nullopt;
    };
    if (const auto inner = valueform::quotedContainer(before);
        inner && valueform::typeOf(*inner) == valueform::typeOf(after))
        return step::Convert{.place = pointer, .to = step::Convert::To::Unquote};
    if (const auto source = onlyCopy(after, before))
        return step::Move{source->pointer, pointer};
    // As in MongoDB's {"$numberLong":"5"}.
    if (const auto members = membersWithin(pointer, before);
        members.size() == 1 && !after.startsWith('{') && rulesBetween(members.front().json, after, {}).areEvident)
        return step::Move{members.front().pointer, pointer};
    if (const auto target = onlyCopy(before, after))
        return step::Move{pointer, target->pointer};
    return std::nullopt;
}

//! How surely \a to is \a from at a new place; 0 if nothing says so.
int moveLikelihood(const LooseValue &from, const LooseValue &to)
{
    using pointerpattern::nameOf;
    using pointerpattern::parentOf;
    const bool areSiblings = from.member && to.member && parentOf(from.pointer) == parentOf(to.pointer);
    if (from.json != to.json && !areSiblings && nameOf(from.pointer) != nameOf(to.pointer))
        return 0;
    const bool isInPlace = areSiblings && from.member->next == to.member->next;
    const bool isNamedAlike = namesAreAlike(nameOf(from.pointer), nameOf(to.pointer));
    if (from.json == to.json) {
        const bool isDistinctive = from.json.size() > 2 && valueform::typeOf(from.json) != Violation::Type::Boolean
            && !valueform::isPlaceholder(from.json);
        return (isNamedAlike ? 8 : 0) + (isInPlace ? 4 : 0) + (isDistinctive ? 3 : 0)
            + (isInPlace && isDistinctive ? 8 : 0);
    }
    if (isNamedAlike && areSiblings)
        return 2;
    const bool sharesStem = nameOf(from.pointer).left(4) == nameOf(to.pointer).left(4); // "weightG" and "weightKg"
    return (isNamedAlike || isInPlace || sharesStem) && rulesBetween(from.json, to.json, {}).areEvident ? 1 : 0;
}

std::vector<LooseValue> looseValues(const std::vector<EditDifference> &differences, EditDifference::Kind kind)
{
    constexpr size_t most = 60;
    std::vector<LooseValue> values;
    for (const EditDifference &difference : differences) {
        if (difference.kind == kind)
            values.push_back({difference.pointer, difference.before + difference.after, &difference});
    }
    for (size_t at = 0, members = values.size(); at < members; ++at)
        std::ranges::copy(membersWithin(values[at].pointer, values[at].json), std::back_inserter(values));
    values.resize(std::min(values.size(), most));
    return values;
}

std::optional<FixStep> likeliestMove(const std::vector<EditDifference> &differences, const JsonIndex &before)
{
    const auto elementOf = [&before](const QString &pointer) {
        const QString field = pointerpattern::of(before, pointer);
        return pointer.section(u'/', 0, field.first(field.lastIndexOf(u"/*/") + 1).count(u'/'));
    };
    const auto removed = looseValues(differences, EditDifference::Kind::Removed);
    const auto added = looseValues(differences, EditDifference::Kind::Added);
    const auto likelihood = [&](const LooseValue &from, const LooseValue &to) {
        const int value = moveLikelihood(from, to);
        return value > 0 && elementOf(from.pointer) == elementOf(to.pointer) ? value : 0;
    };
    for (const LooseValue &from : removed) {
        for (const LooseValue &to : added) {
            const int own = likelihood(from, to);
            const auto isBetterSource
                = [&](const LooseValue &other) { return &other != &from && likelihood(other, to) >= own; };
            const auto isBetterTarget
                = [&](const LooseValue &other) { return &other != &to && likelihood(from, other) >= own; };
            if (own > 0 && std::ranges::none_of(removed, isBetterSource) && std::ranges::none_of(added, isBetterTarget))
                return step::Move{from.pointer, to.pointer};
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<FixStep> nextRestructuring(const JsonIndex &before, const JsonIndex &after,
                                         const std::vector<EditDifference> &differences)
{
    QStringList places;
    for (const EditDifference &difference : differences)
        places += difference.kind == EditDifference::Kind::Changed ? difference.pointer
                                                                   : pointerpattern::parentOf(difference.pointer);
    places.removeDuplicates();
    for (const QString &place : std::as_const(places)) {
        const auto old = pointerpattern::values(before, place);
        const auto edited = pointerpattern::values(after, place);
        if (old.empty() || edited.empty())
            continue;
        if (auto wrapping
            = wrappingAt(place, before.value(old.front()).toByteArray(), after.value(edited.front()).toByteArray()))
            return wrapping;
    }
    return likeliestMove(differences, before);
}

} // namespace dlo
