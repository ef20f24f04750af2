// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/sharing/incident.h"

#include "payload/fields/exactstring.h"
#include "messages/exchange/jsonmemberwrite.h"
#include "messages/exchange/jsonobject.h"
#include "messages/exchange/letterline.h"
#include "base/json/formatversion.h"
#include "messages/groups/groupby.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using namespace jsonmember;

struct ActionName
{
    RedriveAction action;
    QLatin1StringView name;
};
constexpr std::array incidentActions{
    ActionName{RedriveAction::Replay, "replay"_L1}, ActionName{RedriveAction::Republish, "republish"_L1},
    ActionName{RedriveAction::Remove, "delete"_L1}, ActionName{RedriveAction::Push, "push"_L1}};

template <typename Item>
void appendObjects(QByteArray &out, QByteArrayView name, const std::vector<Item> &items,
                   void (*append)(QByteArray &, const Item &))
{
    appendName(out, name);
    out += '[';
    for (const Item &item : items) {
        out += &item == &items.front() ? "{" : ",{";
        append(out, item);
        out += '}';
    }
    out += ']';
}

void appendFix(QByteArray &out, const IncidentFix &fix)
{
    appendText(out, "name", fix.name);
    appendName(out, "change");
    out += fix.change.toJson();
}

void appendRun(QByteArray &out, const CauseAction &run)
{
    const auto *const action = std::ranges::find(incidentActions, run.action, &ActionName::action);
    appendNumber(out, "startedAtMs", run.at);
    appendText(out, "action", QString(action == incidentActions.end() ? "delete"_L1 : action->name));
    appendNumber(out, "run", run.run);
    appendText(out, "user", run.who);
    appendFlag(out, "sideEffect", run.isSideEffect);
    appendNumber(out, "done", run.done);
    appendNumber(out, "notDone", run.notDone);
    appendNumber(out, "unfinished", run.open);
    appendNumber(out, "failedAgain", run.failedAgain);
    if (!run.verdict.isEmpty())
        appendText(out, "verdict", run.verdict);
}

void appendCause(QByteArray &out, const IncidentCause &cause)
{
    appendText(out, "queue", cause.queue);
    appendText(out, "cause", cause.cause);
    appendText(out, "sourceCause", cause.sourceCause);
    appendNumber(out, "messages", cause.messages);
    appendText(out, "status", cause.note.tag.isEmpty() ? QStringLiteral("none") : cause.note.tag);
    appendText(out, "owner", cause.note.owner);
    appendText(out, "ticket", cause.note.ticket);
    appendText(out, "note", cause.note.text);
    appendFlag(out, "noteUntied", cause.note.isUntied);
    appendObjects(out, "fixes", cause.fixes, appendFix);
    appendObjects(out, "runs", cause.runs, appendRun);
}

//! A problem in an element becomes one of \a parent.
template <typename Item>
std::vector<Item> readObjects(JsonObject &parent, QByteArrayView name, Item (*read)(JsonObject &))
{
    constexpr size_t most = 1'000'000;
    const auto elements = jsonvalue::elements(parent.given(name).value_or("[]"), most);
    if (!elements) {
        parent.note(LineProblem::Code::WrongMember, name);
        return {};
    }
    std::vector<Item> items;
    for (const QByteArrayView element : *elements) {
        auto object = JsonObject::read(element);
        if (object)
            items.push_back(read(*object));
        if (!object || object->problem()) {
            parent.note(LineProblem::Code::WrongMember,
                        object ? object->problem()->member.toUtf8() : name.toByteArray());
            break;
        }
    }
    return items;
}

IncidentFix readFix(JsonObject &object)
{
    const auto change = Change::fromJson(object.given("change").value_or("null"));
    if (!change)
        object.note(LineProblem::Code::WrongMember, "change");
    return {.name = object.text("name"), .change = change.value_or(Change())};
}

CauseAction readRun(JsonObject &object)
{
    const auto *const action = std::ranges::find(incidentActions, object.text("action"), &ActionName::name);
    if (action == incidentActions.end()) {
        object.note(LineProblem::Code::WrongMember, "action");
        return {};
    }
    const auto count = [&object](QByteArrayView name) { return object.integer(name, 0).value_or(0); };
    return {.at = count("startedAtMs"),
            .action = action->action,
            .run = count("run"),
            .who = object.text("user"),
            .isSideEffect = object.flag("sideEffect").value_or(false),
            .done = count("done"),
            .notDone = count("notDone"),
            .open = count("unfinished"),
            .failedAgain = count("failedAgain"),
            .verdict = object.optionalText("verdict").value_or(QString())};
}

CauseNote readCauseNote(JsonObject &object)
{
    CauseNote note{.text = object.text("note").left(CauseNote::longestText),
                   .owner = object.text("owner").left(CauseNote::longestOwner),
                   .ticket = object.text("ticket").left(CauseNote::longestTicket)};
    if (const QString status = object.text("status"); status != u"none")
        note.tag = status.left(CauseNote::longestOwner);
    // Releases that lack the flag wrote a note beside every queue with its cause.
    note.isUntied = object.flag("noteUntied").value_or(true) && !note.isEmpty();
    return note;
}

IncidentCause readCause(JsonObject &object)
{
    return {.queue = object.text("queue"),
            .cause = object.text("cause"),
            .sourceCause = object.optionalText("sourceCause").value_or(object.text("cause")),
            .messages = object.integer("messages", 0).value_or(0),
            .note = readCauseNote(object),
            .fixes = readObjects(object, "fixes", readFix),
            .runs = readObjects(object, "runs", readRun)};
}

} // namespace

QByteArray Incident::toJson() const
{
    QByteArray out("{");
    appendBytes(out, "format", lettersfile::incidentFormat);
    appendNumber(out, "version", version);
    appendText(out, "program", head.program);
    appendNumber(out, "exportedAtMs", head.exportedAt);
    letterline::appendSource(out, head.source);
    appendText(out, "link", link.toString());
    appendText(out, "author", author);
    appendFlag(out, "masked", isMasked);
    appendName(out, "maskRules");
    QByteArrayList rules;
    for (const QString &rule : maskRules)
        rules += exactstring::quoted(rule.toUtf8());
    out += '[' + rules.join(',') + ']';
    appendText(out, "failureMapping", failureOptions.value(failureMappingOption));
    appendFlag(out, "keepFailureData", FailureRules::fromOptions(failureOptions).keepsFailureData());
    appendFlag(out, "allRuns", hasAllRuns);
    appendObjects(out, "causes", causes, appendCause);
    return out + '}';
}

std::expected<Incident, QString> Incident::fromJson(QByteArrayView json)
{
    auto object = JsonObject::read(json);
    if (!object)
        return std::unexpected(tr("The file is not an incident file."));
    const auto stated = formatVersionOf(object->given("version").value_or(QByteArrayView()));
    if (stated > version)
        return std::unexpected(tr("The file was written by a newer version of Dead Letter Office."));
    if (!stated)
        object->note(LineProblem::Code::WrongMember, "version");
    const auto link = DeepLink::parse(object->text("link"));
    Incident incident{.head
                      = {.program = object->text("program"), .exportedAt = object->integer("exportedAtMs").value_or(0)},
                      .link = link.value_or(DeepLink()),
                      .author = object->text("author"),
                      .isMasked = object->flag("masked").value_or(true),
                      .hasAllRuns = object->flag("allRuns").value_or(false),
                      .causes = readObjects(*object, "causes", readCause)};
    constexpr size_t mostRules = 10'000;
    const auto rules = jsonvalue::elements(object->given("maskRules").value_or("[]"), mostRules);
    for (const QByteArrayView rule : rules.value_or(std::vector<QByteArrayView>()))
        incident.maskRules += QString::fromUtf8(jsonvalue::bytes(rule).value_or(QByteArray()));
    if (!rules || incident.maskRules.contains(QString()))
        object->note(LineProblem::Code::WrongMember, "maskRules");
    incident.failureOptions
        = {{failureMappingOption, object->text("failureMapping")},
           {keepFailureDataOption, object->flag("keepFailureData").value_or(false) ? u"yes"_s : QString()}};
    if (auto broker = JsonObject::read(object->given("broker").value_or("{}")))
        incident.head.source = letterline::readSource(*broker);
    if (const auto &problem = object->problem())
        return std::unexpected(
            tr("The incident's field “%1” is invalid or from a newer version.").arg(problem->member));
    return incident;
}

} // namespace dlo
