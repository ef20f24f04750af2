// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/teamtexts.h"

#include "views/common/text/decisiontexts.h"
#include "views/common/text/sentences.h"
#include "triage/notes/decision.h"
#include "base/core/displaytime.h"
#include "session/profileentry.h"
#include "views/common/text/visibletext.h"

using namespace Qt::StringLiterals;

namespace dlo::teamtexts {

namespace {

struct TeamTexts
{
    Q_DECLARE_TR_FUNCTIONS(TeamTexts)
};

} // namespace

QString failure(const Error &error)
{
    if (error.component != Component::TeamDatabase)
        return sentences::ofError(error).what;
    if (error.kind == ErrorKind::Conflict)
        return error.serverText;
    const QString pattern = isLinkError(error) ? TeamTexts::tr("The team database cannot be reached: %1")
                                               : TeamTexts::tr("The team database cannot be used: %1");
    return pattern.arg(error.serverText.endsWith(u'.') ? error.serverText : QString(error.serverText + u'.'));
}

QString outage(const Team::Status &status)
{
    const QString age = status.syncedAt == 0
        ? TeamTexts::tr("What your colleagues have done is not known.")
        : TeamTexts::tr("What your colleagues have done is known up to %Ln minute(s) ago.", nullptr,
                        int((QDateTime::currentMSecsSinceEpoch() - status.syncedAt) / 60'000) + 1);
    return status.error ? QString(failure(*status.error) + u' ' + age) : age;
}

QString state(const Team::Status &status)
{
    const QString team
        = status.address ? TeamTexts::tr("Team: %1").arg(visible(status.address->role())) : TeamTexts::tr("Team");
    if (!status.error)
        return sentences::dotted({team, status.isCurrent ? TeamTexts::tr("up to date") : TeamTexts::tr("connecting…")});
    const QString problem = status.error->kind == ErrorKind::Auth ? TeamTexts::tr("password needed")
        : isLinkError(*status.error)                              ? TeamTexts::tr("unreachable")
                                                                  : TeamTexts::tr("not available");
    const QString age = sentences::ago(status.syncedAt, QDateTime::currentMSecsSinceEpoch());
    return sentences::dotted(
        {team, problem, status.syncedAt == 0 ? QString() : TeamTexts::tr("last updated %1", "5 min ago").arg(age)});
}

QString offer(const ConnectionOffer &offer)
{
    const ConnectionProfile &profile = offer.profile;
    QStringList details{profile.kind, profile.url.toString()};
    for (const auto &[name, value] : profile.options.asKeyValueRange()) {
        if (name.endsWith("Url"_L1))
            details += value;
    }
    details += profileentry::environments.at(size_t(profile.environment));
    return TeamTexts::tr("\"%1\" (%2) from %3", "a connection, its addresses and a colleague")
        .arg(profile.name, details.join(", "_L1), offer.who);
}

QString progress(const RunProgress &run)
{
    const bool deletes = run.action == RedriveAction::Remove;
    const QString who = visible(run.who);
    const auto say
        = [&who](const QString &ours, const QString &theirs) { return who.isEmpty() ? ours : theirs.arg(who); };
    const QString count = TeamTexts::tr("%1 of %2").arg(QLocale().toString(run.done), QLocale().toString(run.total));
    const EpochMs time = run.nextTry.value_or(0);
    const bool isSoon = time < QDateTime::currentMSecsSinceEpoch() + EpochMs(12) * 3'600'000;
    const QString at = isSoon ? DisplayTime::minute(time) : DisplayTime::dateAndMinute(time);
    const QString action = deletes ? say(TeamTexts::tr("You are deleting"), TeamTexts::tr("%1 is deleting"))
                                   : say(TeamTexts::tr("You are redriving"), TeamTexts::tr("%1 is redriving"));
    switch (run.state) {
    case RunProgress::State::Running:
        return sentences::dotted({action, count});
    case RunProgress::State::Paused:
        return sentences::dotted({action, TeamTexts::tr("paused at %1", "3 of 80").arg(count)});
    case RunProgress::State::Scheduled:
        return sentences::dotted({action, TeamTexts::tr("starts %1", "a time").arg(at)});
    case RunProgress::State::Waiting:
        break;
    }
    return sentences::dotted({say(TeamTexts::tr("You await recovery"), TeamTexts::tr("%1 awaits recovery")),
                              run.nextTry ? TeamTexts::tr("next try %1").arg(at) : TeamTexts::tr("trying now")});
}

QString version(const DecisionRows &rows)
{
    QStringList parts;
    for (const DecisionRow &row : rows) {
        if (row.kind == DecisionRow::decisionKind)
            parts += decisiontexts::summary(row.decision());
        else
            parts << row.note().text << row.note().owner << row.note().ticket;
    }
    parts.removeAll(QString());
    return parts.isEmpty() ? TeamTexts::tr("(removed)") : parts.join(u" · "_s).simplified();
}

} // namespace dlo::teamtexts
