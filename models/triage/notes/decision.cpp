// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decision.h"

#include "redrive/plan/planhead.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr std::array decisionKindNames{"redrive"_L1, "fix"_L1, "delete"_L1, "wait"_L1};

QString testIdOf(const QByteArray &text)
{
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex().first(16));
}

Decision::Kind kindOfPlan(const PlanHead &head)
{
    if (head.action == RedriveAction::Remove)
        return Decision::Kind::Delete;
    return head.change.isNone() ? Decision::Kind::Redrive : Decision::Kind::Fix;
}

QString fixTestOf(const PlanHead &head)
{
    return kindOfPlan(head) == Decision::Kind::Fix ? testIdOf(head.change.toJson()) : QString();
}

QList<qint64> numbersIn(const QJsonValue &array)
{
    QList<qint64> numbers;
    for (const auto &each : array.toArray())
        numbers += each.toInteger();
    return numbers;
}

QJsonArray arrayOfNumbers(const QList<qint64> &numbers)
{
    QJsonArray array;
    for (const qint64 each : numbers)
        array += each;
    return array;
}

bool sharesEventType(const Decision &one, const Decision &other)
{
    return std::ranges::any_of(one.eventTypes, [&](const QString &type) { return other.eventTypes.contains(type); });
}

bool haveSameSettings(const RunOptions &one, const RunOptions &other)
{
    return planhead::write({.pace = one}) == planhead::write({.pace = other});
}

//! Release 0.4.0 had digests in place of conditions, and accepted warnings. Without them, less is done, not more.
QJsonObject inCurrentForm(QJsonObject object)
{
    object.remove("acceptedWarnings"_L1);
    if (object.value("contents"_L1).isArray() && !object.contains("conditions"_L1)) {
        object.remove("contents"_L1);
        object.insert("conditions"_L1, Conditions().toJson());
    }
    return object;
}

} // namespace

QLatin1StringView storedName(Decision::Kind kind)
{
    return decisionKindNames.at(size_t(kind));
}

void Decision::setPlan(const PlanHead &head, const RunOptions &defaults)
{
    kind = kindOfPlan(head);
    broker = head.broker;
    account = head.account;
    label = (kind == Kind::Delete ? head.reason : kind == Kind::Fix ? head.name : QString()).left(longestLabel);
    awaitsRecovery = head.pace.retryFor.has_value();
    PlanHead kept{.broker = head.broker,
                  .action = head.action,
                  .to = head.to,
                  .change = head.change,
                  .reason = head.reason,
                  .copy = head.copy};
    if (!haveSameSettings(head.pace, defaults)) {
        kept.pace = head.pace;
        // A few messages are not paced by default, which says nothing about many.
        kept.pace.isPaced = kind != Kind::Delete && (head.pace.isPaced || !defaults.isPaced);
    }
    plan = planhead::write(kept);
    fixTest = fixTestOf(kept);
}

void Decision::setConditions(Conditions conditions)
{
    QString digest = conditions == Conditions() ? QString() : testIdOf(QJsonDocument(conditions.toJson()).toJson());
    digestedConditions = {std::move(conditions), std::move(digest)};
}

PlanHead Decision::head() const
{
    return planhead::read(plan).value_or(PlanHead());
}

PlanChoices Decision::choices() const
{
    const PlanHead stored = head();
    PlanChoices chosen{.action = stored.action,
                       .name = kind == Kind::Fix ? label : QString(),
                       .reason = stored.reason,
                       .change = stored.change,
                       .changeSource = PlanChoices::ChangeSource::Plan,
                       .onlyRepaired = kind == Kind::Fix,
                       .to = stored.to,
                       .copy = stored.copy};
    if (stored.action == RedriveAction::Republish)
        chosen.keepsOriginals = false;
    if (!haveSameSettings(stored.pace, {})) {
        chosen.pace = stored.pace;
        chosen.addsDefaultOrder = true;
    }
    return chosen;
}

QString Decision::summaryId() const
{
    return QStringList{storedName(kind),
                       label,
                       fixTest,
                       filter,
                       QString::number(until.value_or(0)),
                       QString::number(int(awaitsRecovery))}
        .join(u'\n');
}

bool Decision::doesTheSameAs(const Decision &other) const
{
    return unreadable.isEmpty() && other.unreadable.isEmpty() && kind == other.kind && plan == other.plan
        && broker == other.broker && filter == other.filter && (kind != Kind::Wait || summaryId() == other.summaryId());
}

QString Decision::filterTest() const
{
    return filter.isEmpty() ? QString() : testIdOf(filterZone + ' ' + filter.toUtf8());
}

QString Decision::likenessTest() const
{
    if (!hasConditions() && std::ranges::all_of(groups, &QString::isEmpty))
        return {};
    return testIdOf(
        QString(storedName(kind) + u'\n' + groups.join(u'\n') + u'\n' + digestedConditions.second).toUtf8());
}

std::optional<qint64> Decision::usualPerDay() const
{
    QList<qint64> sorted = dailyCounts;
    std::ranges::sort(sorted);
    return sorted.isEmpty() ? std::nullopt : std::optional(sorted[(sorted.size() - 1) / 2]);
}

Decision Decision::fromJson(const QJsonObject &object)
{
    Decision read{.cause = object["cause"_L1].toString(),
                  .broker = object["broker"_L1].toString(),
                  .account = object["account"_L1].toString(),
                  .eventTypes = object["eventTypes"_L1].toVariant().toStringList(),
                  .groups = object["groups"_L1].toVariant().toStringList(),
                  .filter = object["filter"_L1].toString(),
                  .filterZone = object["filterZone"_L1].toString().toUtf8(),
                  .isFilterPlain = object["filterIsPlain"_L1].toBool(),
                  .label = object["label"_L1].toString().left(longestLabel),
                  .plan = object["plan"_L1].toString().toUtf8(),
                  .awaitsRecovery = object["awaitsRecovery"_L1].toBool(),
                  .decidedAt = object["decidedAtMs"_L1].toInteger(),
                  .by = object["by"_L1].toString(),
                  .dailyCounts = numbersIn(object["dailyCounts"_L1]),
                  .runs = numbersIn(object["runs"_L1])};
    read.setConditions(Conditions::fromJson(object["conditions"_L1].toObject()));
    if (const qint64 time = object["untilMs"_L1].toInteger(); time > 0)
        read.until = time;
    bool isValid = !read.cause.isEmpty() && (!read.broker.isEmpty() || read.plan.isEmpty());
    QByteArray newestPlan; // plans are compared as text, so all must be in one version
    if (!read.plan.isEmpty()) {
        const auto head = planhead::read(read.plan);
        newestPlan = head.transform(planhead::write).value_or(QByteArray());
        isValid = isValid && head && !read.eventTypes.isEmpty() && head->action != RedriveAction::Push;
        read.kind = kindOfPlan(head.value_or(PlanHead()));
        read.fixTest = fixTestOf(head.value_or(PlanHead()));
    }
    // A member that is missing, unknown or of another type might have narrowed what it covers.
    if (!isValid || read.toJson() != inCurrentForm(object))
        return {.unreadable = QJsonDocument(object).toJson(QJsonDocument::Compact)};
    read.plan = newestPlan;
    return read;
}

QJsonObject Decision::toJson() const
{
    if (!unreadable.isEmpty())
        return QJsonDocument::fromJson(unreadable).object();
    QJsonObject object{{"cause"_L1, cause},
                       {"broker"_L1, broker},
                       {"account"_L1, account},
                       {"eventTypes"_L1, QJsonArray::fromStringList(eventTypes)},
                       {"groups"_L1, QJsonArray::fromStringList(groups)},
                       {"conditions"_L1, conditions().toJson()},
                       {"filter"_L1, filter},
                       {"filterZone"_L1, QString::fromUtf8(filterZone)},
                       {"kind"_L1, storedName(kind)},
                       {"label"_L1, label},
                       {"plan"_L1, QString::fromUtf8(plan)}, // as text, which keeps the digits of its numbers
                       {"untilMs"_L1, until ? QJsonValue(*until) : QJsonValue()},
                       {"awaitsRecovery"_L1, awaitsRecovery},
                       {"decidedAtMs"_L1, decidedAt},
                       {"dailyCounts"_L1, arrayOfNumbers(dailyCounts)},
                       {"runs"_L1, arrayOfNumbers(runs)}};
    if (isFilterPlain)
        object.insert("filterIsPlain"_L1, true);
    if (!by.isEmpty())
        object.insert("by"_L1, by);
    return object;
}

void addDecision(Decisions &decisions, Decision decision, const Decisions &replaces)
{
    const QStringList types = decision.eventTypes;
    const auto isSame = [&decision](const Decision &other) { return decision.doesTheSameAs(other); };
    // It takes the place of what it replaces, or a later decision would get those messages.
    size_t position = decision.filter.isEmpty() ? decisions.size() : 0;
    if (decision.kind == Decision::Kind::Wait) { // a colleague's decision runs for them, whatever it covers here
        const auto isForeign = [](const Decision &other) { return !other.by.isEmpty() || other.needsReview(); };
        position = std::min(position, size_t(std::ranges::find_if(decisions, isForeign) - decisions.begin()));
    }
    for (size_t at = decisions.size(); at-- > 0;) {
        Decision &other = decisions[at];
        if (isSame(other) || std::ranges::none_of(replaces, std::bind_front(&Decision::doesTheSameAs, &other)))
            continue;
        position = std::min(position, at);
        other.eventTypes.removeIf([&types](const QString &type) { return types.contains(type); });
        if (other.eventTypes.isEmpty() || types.isEmpty())
            decisions.erase(decisions.begin() + qsizetype(at));
    }
    const auto same = std::ranges::find_if(decisions, isSame);
    if (same == decisions.end()) {
        decisions.insert(decisions.begin() + qsizetype(position), std::move(decision));
        return;
    }
    for (const auto list : {&Decision::eventTypes, &Decision::groups}) {
        decision.*list = *same.*list + decision.*list;
        (decision.*list).removeDuplicates();
    }
    for (const auto history : {&Decision::dailyCounts, &Decision::runs}) {
        // A wait goes on from the number of messages that the user has just seen.
        const QList<qint64> all
            = (decision.kind == Decision::Kind::Wait ? QList<qint64>() : *same.*history) + decision.*history;
        decision.*history = all.last(std::min(all.size(), Decision::historyLength));
    }
    decision.by = same->by;
    *same = std::move(decision);
}

void removeDecision(Decisions &decisions, const Decision &decision)
{
    bool isLater = false;
    std::erase_if(decisions, [&](const Decision &other) {
        const bool isIt = other.doesTheSameAs(decision) || other == decision;
        isLater = isLater || isIt;
        return isIt || (isLater && other.kind != Decision::Kind::Wait && sharesEventType(decision, other));
    });
}

} // namespace dlo
