// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/commontally.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace dlo {

namespace {

constexpr double likelyEnough = 0.01; // that chance alone tells one field among all

bool isContainer(const GroupValue &value)
{
    return value.kind == GroupValue::Kind::Object || value.kind == GroupValue::Kind::Array;
}

//! Of a member: it lies in one of \a others, which says the same of it.
bool isWithin(const CommonField &common, const std::vector<CommonField> &others)
{
    return common.field.kind == LetterField::Kind::Member
        && std::ranges::any_of(others, [&common](const CommonField &other) {
               return other.field.kind == LetterField::Kind::Member
                   && common.field.name.startsWith(other.field.name + u'/');
           });
}

//! A difference of shares that nobody sees is none: then in the order of the fields.
bool isBefore(const CommonField &a, const CommonField &b)
{
    const auto percent = [](const CommonField &common) { return std::lround((common.inGroup - common.inRest) * 100); };
    if (percent(a) != percent(b))
        return percent(a) > percent(b);
    return a.field.kind != b.field.kind ? a.field.kind < b.field.kind : a.field.name < b.field.name;
}

} // namespace

double chanceOf(size_t hits, size_t letters, size_t others, size_t rest)
{
    // A fact that none of the rest has may still be so common that none was seen of it.
    const double share = (double(others) + 1) / (double(rest) + 2);
    const auto n = double(letters);
    double chance = 0;
    for (size_t i = hits; i <= letters; ++i) {
        const auto k = double(i);
        chance += std::exp(std::lgamma(n + 1) - std::lgamma(k + 1) - std::lgamma(n - k + 1) + k * std::log(share)
                           + (n - k) * std::log1p(-share));
    }
    return std::min(chance, 1.0);
}

CommonTally::CommonTally(size_t ofGroup, size_t ofRest)
    : m_group(ofGroup)
    , m_rest(ofRest)
{ }

void CommonTally::countField(const LetterFact &fact, qint64 Count::*side)
{
    if (fact.field.kind != LetterField::Kind::Header && fact.field.kind != LetterField::Kind::Member)
        return; // only those can be missing
    const QByteArray key = fact.key.first(fact.fieldKey);
    if (!m_fields.contains(key) && m_fields.size() < mostFields)
        m_fields.insert(key, {.field = fact.field});
    if (const auto known = m_fields.find(key); known != m_fields.end())
        ++(known.value().*side);
}

void CommonTally::addOfGroup(const std::vector<LetterFact> &facts)
{
    const auto needed = size_t(std::ceil(CommonFields::nearlyAll * double(m_group)));
    const bool isLate = m_seen + needed > m_group; // what begins here is not in enough of them
    ++m_seen;
    for (const LetterFact &fact : facts) {
        countField(fact, &Count::group);
        const auto known = m_values.find(fact.key);
        if (known != m_values.end())
            ++known->group;
        else if (!isLate)
            m_values.insert(fact.key, {.field = fact.field, .value = fact.value, .group = 1});
    }
    // What has missed too many already is let go of now and then, as every letter may have its own identifiers.
    constexpr size_t every = 64;
    if (m_seen % every == 0) {
        const auto mayMiss = qint64(m_group - needed);
        m_values.removeIf([&](const Counts::iterator &count) { return qint64(m_seen) - count->group > mayMiss; });
    }
}

void CommonTally::addOfRest(const std::vector<LetterFact> &facts)
{
    for (const LetterFact &fact : facts) {
        countField(fact, &Count::rest);
        if (const auto known = m_values.find(fact.key); known != m_values.end())
            ++known->rest;
    }
}

CommonField CommonTally::common(const Count &count, CommonField::Is is) const
{
    CommonField result{.field = count.field,
                       .is = is,
                       .value = count.value,
                       .inGroup = double(count.group) / double(m_group),
                       .inRest = double(count.rest) / double(m_rest)};
    if (is == CommonField::Is::Missing) {
        result.inGroup = 1 - result.inGroup;
        result.inRest = 1 - result.inRest;
    }
    return result;
}

bool CommonTally::isTold(const CommonField &common) const
{
    if (common.inGroup < CommonFields::nearlyAll || common.inGroup - common.inRest < CommonFields::clearlyRarer)
        return false;
    const auto hits = size_t(std::lround(common.inGroup * double(m_group)));
    const auto others = size_t(std::lround(common.inRest * double(m_rest)));
    const auto asked = double(std::max<qsizetype>(m_values.size() + m_fields.size(), 1));
    return chanceOf(hits, m_group, others, m_rest) * asked < likelyEnough;
}

std::vector<CommonField> CommonTally::significant(const Counts &counts, CommonField::Is is) const
{
    std::vector<CommonField> result;
    for (const Count &count : counts) {
        if (CommonField one = common(count, is); isTold(one))
            result.push_back(std::move(one));
    }
    return result;
}

//! Only the outermost: of what is in it the same is to be said.
std::vector<CommonField> CommonTally::presences(CommonField::Is is) const
{
    auto result = significant(m_fields, is);
    const auto all = result;
    std::erase_if(result, [&all](const CommonField &one) { return isWithin(one, all); });
    return result;
}

std::vector<CommonField> CommonTally::result() const
{
    auto there = presences(CommonField::Is::There);
    std::vector<CommonField> result;
    for (CommonField &same : significant(m_values, CommonField::Is::Same)) {
        // That there is an object says no more than that it is there, where others have nothing.
        if (!isContainer(same.value)
            || (!std::ranges::contains(there, same.field, &CommonField::field) && !isWithin(same, there)))
            result.push_back(std::move(same));
    }
    std::erase_if(
        there, [&](const CommonField &one) { return std::ranges::contains(result, one.field, &CommonField::field); });
    auto missing = presences(CommonField::Is::Missing);
    result.reserve(result.size() + there.size() + missing.size());
    std::ranges::move(there, std::back_inserter(result));
    std::ranges::move(missing, std::back_inserter(result));
    std::ranges::sort(result, isBefore);
    return result;
}

} // namespace dlo
