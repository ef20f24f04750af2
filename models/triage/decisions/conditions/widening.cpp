// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/widening.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace dlo {

namespace {

bool allowsAllOf(const Condition &wide, const Condition &narrow)
{
    if (!std::ranges::includes(wide.forms, narrow.forms))
        return false;
    if (narrow.forms == QStringList{Condition::absent})
        return true;
    const bool hasValues = wide.values.isEmpty()
        ? narrow.role == Condition::Role::Incidental || narrow.values.isEmpty()
        : !narrow.values.isEmpty() && std::ranges::includes(wide.values, narrow.values);
    return hasValues && std::ranges::includes(narrow.required, wide.required);
}

bool differOnlyInIncidentals(const Condition &one, const Condition &other)
{
    const auto isIncidental = [](const Condition &each) {
        return each.role == Condition::Role::Incidental || each.role == Condition::Role::Unique;
    };
    return isIncidental(one) && isIncidental(other) && one.forms == other.forms && one.required == other.required;
}

//! Joins the conditions of two likenesses, field by field. What a single message has, it may have by chance.
class LikenessJoin
{
public:
    LikenessJoin(const Likeness &one, const Likeness &other)
        : m_one(one)
        , m_other(other)
    { }

    std::optional<Likeness> run()
    {
        Likeness joined{.messages = m_one.messages + m_other.messages};
        QStringList fields = m_one.fields.keys() + m_other.fields.keys();
        fields.removeDuplicates();
        for (const QString &field : std::as_const(fields)) {
            const auto condition = join(m_one.fields.value(field), m_other.fields.value(field));
            if (!condition)
                return std::nullopt;
            joined.fields.insert(field, *condition);
        }
        return joined;
    }

private:
    std::optional<Condition> join(Condition one, const Condition &other)
    {
        if (one == other || (m_other.messages == 1 && allowsAllOf(one, other)))
            return one;
        if (m_one.messages == 1 && allowsAllOf(other, one))
            return other;
        if (!differOnlyInIncidentals(one, other))
            return std::nullopt;
        const bool isShared
            = (m_one.messages > 1 && !one.values.isEmpty()) || (m_other.messages > 1 && !other.values.isEmpty());
        // Several messages had this value, which may be why they were reviewed. Only a third one shows that it varies.
        if (isShared && (one.values.isEmpty() || other.values.isEmpty() || std::exchange(m_hasJoinedShared, true)))
            return std::nullopt;
        one.values += other.values;
        one.values.removeDuplicates();
        one.values.sort();
        if (!isShared || one.values.size() > 2)
            one.values.clear();
        return one;
    }

    const Likeness &m_one;
    const Likeness &m_other;
    bool m_hasJoinedShared = false;
};

} // namespace

void widenConditions(Conditions &conditions, Likeness added)
{
    constexpr size_t mostLikenesses = 100;
    for (const QString &name : std::as_const(conditions.removed))
        added.fields.remove(name);
    std::vector<Likeness> &all = conditions.likenesses;
    for (auto earlier = all.begin(); earlier != all.end(); ++earlier) {
        if (auto joined = LikenessJoin(*earlier, added).run()) {
            added = *std::move(joined);
            all.erase(earlier);
            break;
        }
    }
    all.insert(all.begin(), std::move(added));
    all.resize(std::min(all.size(), mostLikenesses));
}

} // namespace dlo
