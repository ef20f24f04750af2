// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/generalisation.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/jsonequal.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/payloadprofile.h"
#include "messages/diagnosis/valueform.h"
#include "triage/repair/restructuring.h"
#include "triage/repair/valuerules.h"

namespace dlo {

namespace {

/*! First replays the edit's renames and moves, so that only values differ. Then finds the rules for each field, and
    widens them to all elements of the arrays on the way. */
class Generaliser
{
public:
    Generaliser(JsonIndex before, const JsonIndex &after, const std::vector<PayloadFault> &faults,
                const PayloadProfile *profile)
        : m_before(std::move(before))
        , m_after(after)
        , m_faults(faults)
        , m_profile(profile)
    { }

    Generalisation run()
    {
        const auto structure = restructure();
        Readings readings = structure && m_differences.size() < mostDifferences ? Readings{*structure} : Readings();
        for (const auto &[field, group] : groups())
            readings = combined(readings, readingsOf(field, group));
        if (replacesMemberByValue())
            readings.clear();
        m_individual.removeDuplicates();
        return {readings, m_individual};
    }

private:
    using Kind = EditDifference::Kind;
    using Group = std::vector<EditDifference>; //!< of one kind, in one field
    static constexpr size_t mostDifferences = 300;

    std::optional<FixSteps> restructure()
    {
        FixSteps steps;
        for (int round = 0; round < Change::maxSteps; ++round) {
            auto differences = differencesBetween(m_before, m_after, mostDifferences);
            if (!differences)
                break;
            m_differences = *std::move(differences);
            auto next = nextRestructuring(m_before, m_after, m_differences);
            if (!next)
                return steps;
            auto result = JsonIndex::of(resultOf({*next}, m_before.text()).value_or(QByteArray()));
            if (!result)
                break;
            if (auto *move = std::get_if<step::Move>(&*next))
                *move = {fieldOf(move->place), fieldOf(move->to)};
            else
                *next = placedAt({*next}, fieldOf(std::get<step::Convert>(*next).place)).front();
            if (!std::ranges::contains(steps, *next))
                steps.push_back(*next);
            m_before = *std::move(result);
        }
        return std::nullopt;
    }

    [[nodiscard]] QString fieldOf(const QString &pointer) const { return pointerpattern::of(m_before, pointer); }

    [[nodiscard]] std::vector<std::pair<QString, Group>> groups() const
    {
        std::vector<std::pair<QString, Group>> all;
        for (const EditDifference &difference : m_differences) {
            const QString field = fieldOf(difference.pointer);
            const auto same = std::ranges::find_if(all, [&](const auto &each) {
                return each.first == field && each.second.front().kind == difference.kind;
            });
            (same == all.end() ? all.emplace_back(field, Group()) : *same).second.push_back(difference);
        }
        return all;
    }

    [[nodiscard]] Violation violationAt(const QString &field) const
    {
        const auto fault = std::ranges::find(m_faults, field, &PayloadFault::field);
        return fault == m_faults.end() ? Violation() : fault->violation;
    }

    //! As in "active":true → "status":"ACTIVE", where the new value may depend on the old one.
    [[nodiscard]] bool replacesMemberByValue() const
    {
        const auto removesValue = [](const EditDifference &each) {
            return each.kind == Kind::Removed && !isEmptyValue(each.before) && !fieldrole::isIdentifier(each.pointer);
        };
        const auto addsValue = [](const EditDifference &each) {
            return each.kind == Kind::Added && !fieldrole::isVersion(each.pointer);
        };
        return std::ranges::any_of(m_differences, removesValue) && std::ranges::any_of(m_differences, addsValue);
    }

    static bool isEmptyValue(const QByteArray &json)
    {
        return json == "null" || json == R"("")" || json == "{}" || json == "[]";
    }

    Readings readingsOf(const QString &field, const Group &group)
    {
        const EditDifference &first = group.front();
        if (first.kind == Kind::Removed) {
            const bool isAnyValue = !isEmptyValue(first.before) || violationAt(field).rule == Violation::Rule::Unknown;
            return widened({step::Remove{.only = isAnyValue ? std::nullopt : std::optional(first.before)}}, field,
                           group);
        }
        if (std::ranges::any_of(group, [](const EditDifference &each) {
                return each.before.contains(maskmarker::bytes) || each.after.contains(maskmarker::bytes);
            }))
            return {};
        ValueRules rules
            = first.kind == Kind::Changed ? rulesBetween(first.before, first.after, violationAt(field)) : ValueRules();
        if (first.after == '"' + first.before + '"' && fieldrole::mayHaveLeadingZeros(field))
            rules.readings.push_back(asPaddedCode(first.before.size()));
        if (const FieldProfile *known = m_profile && m_profile->isOfHealthy() ? m_profile->at(field) : nullptr) {
            const FixSteps respelling{step::Convert{.to = step::Convert::To::Allowed, .values = known->enumeration()}};
            if (resultsForValues(respelling, {first.before}).contains(first.after)) {
                rules.readings.push_back(respelling);
                rules.areEvident = true;
            }
        }
        Readings general;
        for (const FixSteps &steps : rules.readings)
            std::ranges::copy(widened(steps, field, group), std::back_inserter(general));
        if (rules.areEvident && !general.empty())
            return general;
        if (first.before.startsWith('[') && first.after.startsWith('[') && first.before != "[]")
            return removalOfElements(field, group);
        Readings readings = field.isEmpty() ? Readings() : constantsFor(field, group);
        if (!readings.empty())
            std::ranges::copy(general, std::back_inserter(readings));
        return readings;
    }

    //! Whether \a steps turn this field into what the edit made of it.
    [[nodiscard]] bool reproduces(const FixSteps &steps, const QString &field) const
    {
        const auto result = JsonIndex::of(resultOf(steps, m_before.text()).value_or(QByteArray()));
        return result
            && std::ranges::equal(pointerpattern::values(*result, field), pointerpattern::values(m_after, field),
                                  [&](JsonIndex::Token made, JsonIndex::Token wanted) {
                                      return jsonequal::haveSameContent(result->value(made), m_after.value(wanted));
                                  });
    }

    //! It changes only the spelling or the type, so that no element can need the old one.
    static bool keepsMeaning(const FixStep &each)
    {
        using enum step::Convert::To;
        const auto *conversion = std::get_if<step::Convert>(&each);
        return conversion && !std::ranges::contains(std::array{Scale, Round, Cut, Strip, Affix}, conversion->to);
    }

    //! \a steps for all elements. If the edit left out some that they would change, also for the edited ones alone.
    [[nodiscard]] Readings widened(const FixSteps &steps, const QString &field, const Group &group) const
    {
        const FixSteps all = placedAt(steps, field);
        if (reproduces(all, field))
            return {all};
        FixSteps edited;
        for (const EditDifference &difference : group)
            std::ranges::copy(placedAt(steps, difference.pointer), std::back_inserter(edited));
        if (!reproduces(edited, field))
            return {};
        if (!resultOf(all, m_before.text()))
            return {edited};
        const bool isKnownFault = std::ranges::contains(m_faults, field, &PayloadFault::field);
        return std::ranges::all_of(steps, keepsMeaning) && (isKnownFault || !field.endsWith(u"/*"))
            ? Readings{all}
            : Readings{edited, all};
    }

    Readings removalOfElements(const QString &field, const Group &group)
    {
        const auto elementsOf = [](const QByteArray &array) {
            QSet<QByteArray> elements;
            jsontext::forEachChild(array,
                                   [&](QByteArrayView, QByteArrayView value) { elements += value.toByteArray(); });
            return elements;
        };
        const QString place = field + QLatin1StringView("/*");
        const auto old = elementsOf(group.front().before);
        const auto edited = elementsOf(group.front().after);
        if (std::ranges::any_of(edited - old,
                                [&](const QByteArray &value) { return isIndividualValue(place, value, m_profile); }))
            m_individual += field;
        QByteArrayList removed = (old - edited).values();
        std::ranges::sort(removed);
        FixSteps steps;
        for (const QByteArray &value : std::as_const(removed))
            steps.emplace_back(step::Remove{place, value});
        return reproduces(steps, field) ? Readings{steps} : Readings();
    }

    //! A wrong value that several messages share may have one right value, unless that is an ID.
    [[nodiscard]] bool belongsToOneMessage(const QString &field, const EditDifference &difference) const
    {
        const Violation::Format format = valueform::formatOf(difference.after);
        constexpr qsizetype longestCode = 8; // such as "sha256", with its quotes
        const bool looksGenerated = format == Violation::Format::Any && difference.after.startsWith('"')
            && difference.after.size() > longestCode && !difference.after.contains(' ')
            && fieldrole::isIndividual({}, difference.after);
        const bool isId = looksGenerated || fieldrole::isIdentifier(field) || format == Violation::Format::Uuid
            || format == Violation::Format::Email;
        if (violationAt(field).allowed.contains(textOfValue(difference.after)))
            return false;
        // Text that fills a gap may be anyone's name, unless something shows that messages share it.
        const FieldProfile *known = m_profile ? m_profile->at(field) : nullptr;
        if (difference.after.startsWith('"') && valueform::isPlaceholder(difference.before)
            && !valueform::isPlaceholder(difference.after)
            && !fieldrole::isCategory(field, textOfValue(difference.after))
            && (!known || known->enumeration().isEmpty()))
            return true;
        return (isId || valueform::isPlaceholder(difference.before) || difference.after.startsWith('{'))
            && isIndividualValue(field, difference.after, m_profile);
    }

    //! If the value was taken from one other member of the same message.
    [[nodiscard]] std::optional<FixStep> copyFor(const EditDifference &difference) const
    {
        constexpr qsizetype shortestDistinctive = 6;
        auto sources = fieldValues(m_before);
        std::erase_if(sources, [&](const FieldValue &part) { return m_before.value(part.value) != difference.after; });
        if (sources.size() != 1 || sources.front().field.contains(u"/*")
            || difference.after.size() < shortestDistinctive)
            return std::nullopt;
        const QByteArray path = R"("path":)" + exactstring::quoted(difference.pointer.toUtf8());
        const QByteArray guard = difference.kind == Kind::Added ? QByteArray(R"("create","value":null)")
                                                                : R"("test","value":)" + difference.before;
        return step::Patch{R"([{"op":)" + guard + ',' + path + R"(},{"op":"copy","from":)"
                           + exactstring::quoted(sources.front().field.toUtf8()) + ',' + path + "}]"};
    }

    Readings constantsFor(const QString &field, const Group &group)
    {
        FixSteps each;
        FixSteps distinct;
        for (const EditDifference &difference : group) {
            if (belongsToOneMessage(field, difference)) {
                if (const auto copy = field == difference.pointer ? copyFor(difference) : std::nullopt)
                    return {{*copy}};
                m_individual += difference.pointer;
            }
            const FixStep constant = difference.kind == Kind::Added
                ? FixStep(step::Add{.value = difference.after, .before = difference.next})
                : FixStep(step::Set{.value = difference.after, .only = difference.before});
            each.push_back(placedAt({constant}, difference.pointer).front());
            if (!std::ranges::contains(distinct, constant))
                distinct.push_back(constant);
        }
        // A list of numbers may be a tuple, in which each position means something else.
        const bool isPositional
            = field.endsWith(u"/*") && valueform::isNumeric(valueform::typeOf(group.front().before));
        return distinct.size() == 1 && !isPositional ? widened(distinct, field, group) : Readings{each};
    }

    JsonIndex m_before; //!< after the renames and moves so far
    const JsonIndex &m_after;
    const std::vector<PayloadFault> &m_faults;
    const PayloadProfile *m_profile;
    std::vector<EditDifference> m_differences;
    QStringList m_individual;
};

} // namespace

Generalisation generalise(const JsonIndex &before, const JsonIndex &after, const std::vector<PayloadFault> &faults,
                          const PayloadProfile *profile)
{
    return Generaliser(before, after, faults, profile).run();
}

} // namespace dlo
