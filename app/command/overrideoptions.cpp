// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/overrideoptions.h"

#include "brokers/brokerregistry.h"

using namespace Qt::StringLiterals;

namespace dlo::overrideoptions {

namespace {

//! An option that stands for --allow with some codes.
struct Shorthand
{
    QString name;
    QString meaning;
    Overrides overrides;
};

Shorthand acceptLoss()
{
    return {u"accept-loss"_s,
            u"Start even if messages may expire on arrival."_s,
            {.allowed = {u"expires-on-arrival"_s, u"expiry-unknown"_s, u"expiry-not-counted"_s}}};
}

std::vector<Shorthand> runShorthands()
{
    return {{u"yes-sent-before"_s,
             u"Also send messages that the journal or the destination shows as already sent. This delivers a second "
             "copy."_s,
             Overrides::sendingAgain()},
            {u"yes-redrive-again"_s,
             u"Also send messages that have failed after three or more redrives, or already got this change."_s,
             {.allowed = {u"redrive-loop"_s, u"changed-twice"_s, u"may-change-twice"_s}}}};
}

//! Options with a purpose of their own, whose user has accepted these harms.
Overrides impliedBy(const CommandArguments &arguments)
{
    Overrides implied;
    for (const auto &[option, code] :
         {std::pair(u"delete-original"_s, u"live-message"_s), std::pair(u"read-anyway"_s, u"live-queue"_s),
          std::pair(u"all-copies"_s, u"original-and-copy"_s)}) {
        if (arguments.has(option))
            implied.allowed += code;
    }
    return implied;
}

CommandOption optionOf(const Shorthand &shorthand)
{
    QStringList codes = shorthand.overrides.allowed.values();
    codes.sort();
    return {shorthand.name, {}, u"%1 It allows %2."_s.arg(shorthand.meaning, codes.join(u", "_s))};
}

//! Of the findings that have a remedy.
QStringList codesUpTo(FindingLevel level)
{
    QStringList codes;
    for (const FindingType *type : findingTypes()) {
        if (type->remedy && type->level <= level)
            codes += QLatin1StringView(type->code);
    }
    codes.sort();
    return codes;
}

QString checkCode(const QString &value)
{
    return value == Overrides::sentBefore || codesUpTo(FindingLevel::Note).contains(value)
        ? QString()
        : u"the code of a warning, such as all-groups"_s;
}

QString checkSideEffects(const QString &value)
{
    return Overrides::ofSideEffects(value) ? QString() : u"allow, skip or force"_s;
}

} // namespace

CommandOption allow()
{
    return {.name = u"allow"_s,
            .value = u"CODE"_s,
            .meaning = u"Go ahead despite the harm with this code; see `help findings`. A plan stores it."_s,
            .repeats = true,
            .validate = checkCode,
            .choices = codesUpTo(FindingLevel::Harm) << Overrides::sentBefore};
}

std::vector<CommandOption> ofRun()
{
    std::vector<CommandOption> options{
        allow(),
        {.name = u"skip"_s,
         .value = u"CODE"_s,
         .meaning = u"Take the messages of the warning with this code out of the selection. They stay in the "
                    "DLQ, and do not affect the exit code."_s,
         .repeats = true,
         .validate = checkCode,
         .choices = codesUpTo(FindingLevel::Note)},
        {.name = u"side-effects"_s,
         .value = u"MODE"_s,
         .meaning = u"When a delete would also remove dead letters outside the plan: skip leaves the message out even "
                    "if their groups get the copy, allow allows side-effects, and force also other-messages and "
                    "side-effects-unchecked."_s,
         .validate = checkSideEffects,
         .choices = {u"allow"_s, u"skip"_s, u"force"_s}}};
    std::ranges::transform(runShorthands(), std::back_inserter(options), optionOf);
    return options;
}

std::vector<CommandOption> ofServerRedrive()
{
    return {allow(), optionOf(acceptLoss())};
}

Overrides read(const CommandArguments &arguments)
{
    Overrides overrides = impliedBy(arguments);
    std::vector<Shorthand> shorthands = runShorthands();
    shorthands.push_back(acceptLoss());
    for (const Shorthand &shorthand : shorthands) {
        if (arguments.has(shorthand.name))
            overrides.add(shorthand.overrides);
    }
    overrides.add(Overrides::ofSideEffects(arguments.value(u"side-effects"_s)).value_or(Overrides()));
    const QStringList allowed = arguments.values(u"allow"_s);
    const QStringList skipped = arguments.values(u"skip"_s);
    overrides.add({{allowed.begin(), allowed.end()}, {skipped.begin(), skipped.end()}});
    return overrides;
}

} // namespace dlo::overrideoptions
