// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"
#include "command/commandteam.h"
#include "command/jsonrecord.h"
#include "views/common/text/teamtexts.h"
#include "triage/notes/decisionstore.h"
#include "triage/team/team.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

ExitCode failTeam(CommandOutput &out, const Error &error)
{
    if (error.component != Component::TeamDatabase)
        return out.fail(error);
    const QString advice = error.kind == ErrorKind::Auth ? u" Set DLO_TEAM_PASSWORD in the environment."_s : QString();
    return out.fail(exitCodeOf(error), teamtexts::failure(error) + advice, error);
}

QByteArray teamStatusJson(Team &team)
{
    const Team::Status &status = team.status();
    QByteArrayList online;
    QByteArrayList offers;
    QByteArrayList conflicts;
    for (const Team::Presence &each : team.colleagues())
        online += JsonRecord()
                      .text("who", each.who)
                      .text("computer", each.computer)
                      .number("runs", each.runs.size())
                      .take();
    for (const ConnectionOffer &each : team.records().offers())
        offers += JsonRecord()
                      .text("name", each.profile.name)
                      .text("url", each.profile.url.toString())
                      .text("who", each.who)
                      .take();
    for (const TeamConflict &each : team.records().conflicts()) {
        conflicts += JsonRecord()
                         .text("kind", each.kind)
                         .text("queue", each.queue)
                         .text("cause", each.cause)
                         .text("who", each.who)
                         .text("mine", teamtexts::version(each.ours))
                         .text("theirs", teamtexts::version(each.theirs))
                         .take();
    }
    return JsonRecord()
        .flag("member", status.isMember)
        .text("url", status.address.transform(&TeamAddress::text))
        .text("role", status.address.transform(&TeamAddress::role))
        .flag("reachable", status.isCurrent)
        .number("syncedAtMs", status.syncedAt > 0 ? std::optional(status.syncedAt) : std::nullopt)
        .number("unsent", status.unsent)
        .array("online", online)
        .array("offers", offers)
        .array("conflicts", conflicts)
        .take();
}

void printTeamStatus(CommandOutput &out, Team &team)
{
    if (out.isJson())
        return out.record(teamStatusJson(team));
    const Team::Status &status = team.status();
    if (status.address)
        out.line(u"Team: %1, as %2"_s.arg(status.address->text(), status.address->role()));
    out.line(status.isCurrent ? u"Up to date."_s : teamtexts::outage(status));
    if (status.unsent > 0)
        out.line(u"Changes that the team does not have yet: %1"_s.arg(status.unsent));
    for (const Team::Presence &each : team.colleagues())
        out.line(u"Online: %1 on %2. Runs in progress: %3"_s.arg(each.who, each.computer,
                                                                 QString::number(each.runs.size())));
    for (const ConnectionOffer &offer : team.records().offers())
        out.line(
            u"Offered: connection %1. Add it with: dead-letter-office team accept NAME"_s.arg(teamtexts::offer(offer)));
    for (int number = 0; const TeamConflict &each : team.records().conflicts()) {
        out.line(u"Conflict %1: the %2 for \"%3\" in %4"_s.arg(QString::number(++number), each.kind, each.cause,
                                                               each.queue));
        out.line(u"  mine:   %1"_s.arg(teamtexts::version(each.ours)));
        out.line(u"  theirs: %1 (%2; in effect)"_s.arg(teamtexts::version(each.theirs), each.who));
        out.line(u"  Choose with: dead-letter-office team keep-mine %1, or keep-theirs %1"_s.arg(number));
    }
}

ExitCode acceptOffer(CommandOutput &out, Team &team, const ConnectionOffer &offer)
{
    const auto saved = team.records().accept(offer);
    if (!saved)
        return out.fail(saved.error());
    out.note(u"Saved the connection \"%1\", without credentials."_s.arg(saved->name));
    return ExitCode::Done;
}

QCoro::Task<ExitCode> joinTeam(CommandContext *context, QString url)
{
    CommandOutput &out = context->out();
    const auto address = TeamAddress::parse(url);
    if (!address)
        co_return out.failUsage(address.error());
    Team &team = context->team().model();
    const Secret password = context->environment().secret(Team::passwordVariable);
    if (const auto joined = co_await team.join(*address, password); !joined)
        co_return failTeam(out, joined.error());
    if (!password.isEmpty()) {
        if (!co_await context->keepSecret(address->keychainEntry(), password))
            out.note(u"The keychain did not take the password, so keep DLO_TEAM_PASSWORD set."_s);
    }
    for (const ConnectionOffer &offer : out.canAsk() ? team.records().offers() : std::vector<ConnectionOffer>()) {
        if (co_await out.confirm(u"Add the connection %1?"_s.arg(teamtexts::offer(offer))))
            acceptOffer(out, team, offer);
    }
    out.note(u"Your actions are shared from now on. To share the earlier ones: dead-letter-office team upload"_s);
    co_return ExitCode::Done;
}

QCoro::Task<ExitCode> leaveTeam(CommandContext *context, Team *team)
{
    const auto address = team->status().address;
    if (const auto left = co_await team->leave(); !left)
        co_return context->out().fail(left.error());
    if (address)
        std::ignore = co_await context->removeSecret(address->keychainEntry()); // there may be none
    if (team->status().unsent > 0)
        context->out().warn(u"team-behind"_s,
                            u"The team could not be given your latest actions. They stay in your journal."_s);
    context->out().result(u"You have left the team. What you know of it stays on this computer."_s,
                          teamStatusJson(*team));
    co_return ExitCode::Done;
}

ExitCode chooseInTeam(CommandOutput &out, Team &team, const QString &verb, const QString &which)
{
    if (verb == "accept"_L1) {
        auto offers = team.records().offers();
        std::erase_if(offers, [&which](const ConnectionOffer &each) {
            return each.profile.name != which && each.profile.url.toString() != which;
        });
        if (offers.size() == 1)
            return acceptOffer(out, team, offers.front());
        return out.fail(ExitCode::NotFound,
                        offers.empty() ? u"The team offers no connection \"%1\"."_s.arg(which)
                                       : u"Several connections are named \"%1\". Give the URL instead."_s.arg(which),
                        {.code = u"no-offer"_s});
    }
    const auto conflicts = team.records().conflicts();
    if (const int number = which.toInt(); number >= 1 && number <= std::ssize(conflicts)) {
        team.records().resolve(conflicts[size_t(number - 1)], verb == "keep-mine"_L1);
        return ExitCode::Done;
    }
    return out.fail(ExitCode::NotFound, u"There is no conflict \"%1\"."_s.arg(which), {.code = u"no-conflict"_s});
}

} // namespace

CommandPage teamPage()
{
    return {
        .name = u"team"_s,
        .arguments = u"[ACTION [VALUE]]"_s,
        .least = 0,
        .most = 2,
        .summary = u"Share decisions and history with your team."_s,
        .examples = {u"join postgresql://anna@db.example.com/dlo"_s, u"status"_s, u"leave"_s},
        .description
        = u"join URL connects to the team's PostgreSQL database, and creates its tables if you are the first. "
          "The password comes from DLO_TEAM_PASSWORD, and is then kept in the keychain. TLS is verified, except on "
          "loopback; for a private CA, add ?sslrootcert=FILE.\n\n"
          "status, the default, shows who is online, the connections that colleagues offer, and conflicting edits. "
          "accept NAME saves such a connection. keep-mine N and keep-theirs N settle a conflict. upload shares your "
          "actions from before you joined. leave ends your membership.\n\n"
          "JSON: one object with member, url, role, reachable, syncedAtMs, unsent, online [{who, computer, runs}], "
          "offers [{name, url, who}] and conflicts [{kind, queue, cause, who, mine, theirs}]."_s,
        .options = commonOptions()};
}

QCoro::Task<ExitCode> runTeam(CommandContext *context)
{
    CommandOutput &out = context->out();
    const QStringList &words = context->arguments().words;
    const QString verb = words.value(0, u"status"_s);
    const bool takesValue = QStringList{u"join"_s, u"accept"_s, u"keep-mine"_s, u"keep-theirs"_s}.contains(verb);
    if (!takesValue && !QStringList{u"status"_s, u"upload"_s, u"leave"_s}.contains(verb))
        co_return out.failUsage(u"The action must be join, status, accept, keep-mine, keep-theirs, upload or leave."_s);
    if (takesValue != (words.size() == 2))
        co_return out.failUsage((takesValue ? u"team %1 needs a value."_s : u"team %1 takes no value."_s).arg(verb));
    if (verb == "join"_L1) {
        if (const ExitCode code = co_await joinTeam(context, words[1]); code != ExitCode::Done)
            co_return code;
    }
    Team *team = context->team().ifMember();
    if (!team) {
        const QString text = u"You are in no team. Join one with: dead-letter-office team join URL"_s;
        if (verb != "status"_L1)
            co_return out.fail(ExitCode::Refused, text, {.code = u"no-team"_s});
        out.result(text, JsonRecord().flag("member", false).take());
        co_return ExitCode::Done;
    }
    if (verb == "leave"_L1)
        co_return co_await leaveTeam(context, team);

    auto working = verb == "upload"_L1 ? team->shareHistory() : team->refresh();
    auto synced = co_await working;
    if (takesValue && verb != "join"_L1) {
        if (const ExitCode code = chooseInTeam(out, *team, verb, words[1]); code != ExitCode::Done)
            co_return code;
        if (const ExitCode code = co_await context->syncDecisions(); code != ExitCode::Done)
            co_return code;
        synced = co_await team->sync();
    }
    printTeamStatus(out, *team);
    co_return synced ? ExitCode::Done : exitCodeOf(synced.error());
}

} // namespace dlo
