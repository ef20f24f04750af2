// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/commandteam.h"

#include "command/commandcontext.h"
#include "views/common/text/teamtexts.h"
#include "session/profilestore.h"
#include "triage/history/historydecoder.h"
#include "triage/team/team.h"

using namespace Qt::StringLiterals;

namespace dlo {

ExitCode failOnOtherComputer(CommandOutput &out, const QString &who, const QString &computer)
{
    return out.fail(
        ExitCode::Refused,
        u"%1 did this on %2. Only that computer has its trash, and can resume or resolve it."_s.arg(who, computer),
        {.code = u"other-computer"_s});
}

CommandTeam::CommandTeam(CommandContext &context)
    : m_context(context)
{ }

CommandTeam::~CommandTeam() = default;

Team &CommandTeam::model()
{
    if (m_team)
        return *m_team;
    const auto readingFor = [this](const QString &broker, const QString &id) {
        const ConnectionProfile *profile = m_context.savedProfile(id);
        teamoutbox::Reading reading{profile ? std::optional(*profile) : std::nullopt,
                                    offlineDecoder(m_context.journalFile(), broker, profile, nullptr),
                                    m_context.savedMasks(id)};
        for (const CommandConnection *connection : m_connections) {
            if (*connection->key == broker)
                reading.decoder = MessageDecoder::of(connection->broker.get());
        }
        return reading;
    };
    m_team = std::make_unique<Team>(m_context.journal(), m_context.decisions(), m_context.loadedProfiles(),
                                    Team::Options{m_context.environment().secret(Team::passwordVariable),
                                                  std::bind_front(&CommandContext::keptSecret, &m_context), readingFor,
                                                  std::bind_front(&CommandContext::savedMasks, &m_context)});
    return *m_team;
}

Team *CommandTeam::ifMember()
{
    return TeamAddress::isSaved(m_context.folders().data) ? &model() : nullptr;
}

void CommandTeam::start()
{
    if (Team *team = ifMember(); team && !std::exchange(m_isStarted, true))
        team->start();
}

QCoro::Task<> CommandTeam::catchUp()
{
    start();
    if (!m_isStarted)
        co_return;
    if (const auto refreshed = co_await m_team->refresh(); !refreshed && !std::exchange(m_hasWarned, true))
        m_context.out().warn(u"team-unreachable"_s, teamtexts::outage(m_team->status()));
}

QCoro::Task<> CommandTeam::attach(const CommandConnection *connection)
{
    if (Team *team = ifMember()) {
        m_connections.push_back(connection);
        team->attach(connection->profile, m_context.decisionScope(*connection));
        co_await catchUp();
        for (const RunProgress &run : team->colleagueRuns()) {
            if (run.broker == *connection->key && run.state == RunProgress::State::Running
                && connection->broker->info().capabilities.reading != ReadEffect::None)
                m_context.out().warn(
                    u"colleague-holds"_s,
                    u"%1 on %2 has a run in progress. Messages that it holds are not listed or matched."_s.arg(
                        run.who, run.computer));
        }
        if (const auto conflicts = team->records().conflicts(); !conflicts.empty() && m_connections.size() == 1)
            m_context.out().warn(
                u"team-conflict"_s,
                u"An edit of yours conflicts with one by %1. See: dead-letter-office team status"_s.arg(
                    conflicts.front().who));
    }
}

QCoro::Task<> CommandTeam::finish()
{
    if (!m_team || !m_team->status().isMember)
        co_return;
    const auto done = co_await m_team->signOff();
    if (!done && m_isStarted && m_team->status().unsent > 0)
        m_context.out().warn(u"team-behind"_s,
                             u"The team does not have your latest actions yet. The next command hands them over."_s);
}

} // namespace dlo
