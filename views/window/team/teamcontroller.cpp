// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/team/teamcontroller.h"

#include "triage/notes/decisionstore.h"
#include "triage/workspace/workspace.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/text/teamtexts.h"
#include "views/common/text/visibletext.h"
#include "views/common/windowactions.h"
#include "views/window/statusline.h"
#include "views/window/team/teamdialog.h"
#include "views/window/windowlayout.h"
#include "views/window/windowservices.h"

#include <QMainWindow>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A member may not want every connection, and is not reminded of it at each start.
constexpr auto seenOffersKey = "team/seenOffers"_L1;

} // namespace

TeamController::TeamController(const WindowServices &services)
    : QObject(&services.window)
    , m_services(services)
    , m_status(new PlainLabel(PlainLabel::Fit::Wrap, services.statusLine))
    , m_notice(hiddenBanner("teamNotice", &services.window))
    , m_show(namedAction("actionShowTeam", tr("Show…"), this))
{
    m_status->setObjectName("teamStatus");
    m_status->setAccessibleDescription(tr("Team"));
    m_status->setWordWrap(false);
    m_status->setFocusPolicy(Qt::NoFocus);
    services.statusLine->addPermanentWidget(m_status);
    services.layout->addNotice(m_notice);

    for (const QAction *action : {services.actions->team, m_show})
        connect(action, &QAction::triggered, this, &TeamController::open);
    connect(m_notice, &Banner::dismissed, this, [this] { m_services.settings.setValue(seenOffersKey, offerIds()); });
    const Team *team = &services.workspace.team();
    connect(team, &Team::changed, this, &TeamController::showStatus);
    connect(team, &Team::changed, this, &TeamController::showNews);
    showStatus();
}

void TeamController::open()
{
    m_notice->dismiss();
    if (m_dialog)
        return raiseWindow(m_dialog);
    m_dialog = new TeamDialog(m_services.workspace, &m_services.window);
    connect(m_dialog, &QDialog::finished, this, [this] {
        if (m_services.workspace.team().status().isMember)
            m_services.settings.setValue(seenOffersKey, offerIds());
    });
    m_dialog->open();
}

void TeamController::showStatus()
{
    const Team::Status &status = m_services.workspace.team().status();
    m_status->setVisible(status.isMember);
    m_status->setText(status.isMember ? teamtexts::state(status) : QString());
    m_status->setToolTip(status.error ? PlainLabel::literalToolTip(teamtexts::outage(status)) : QString());
    m_status->setPalette({});
    m_status->setForegroundRole(QPalette::WindowText);
    if (status.error)
        setTextColour(m_status, colours::problem(m_status->palette()));
    else
        style::setMuted(m_status);
}

QStringList TeamController::offerIds() const
{
    QStringList ids;
    for (const ConnectionOffer &offer : m_services.workspace.team().records().offers())
        ids += offer.profile.url.toString() + u' ' + offer.profile.name;
    return ids;
}

void TeamController::showNews()
{
    Team &team = m_services.workspace.team();
    const auto conflicts = team.status().isMember ? team.records().conflicts() : std::vector<TeamConflict>();
    QStringList news = team.status().isMember ? offerIds() : QStringList();
    const QStringList seen = news.isEmpty() ? QStringList() : m_services.settings.value(seenOffersKey).toStringList();
    news.removeIf([&seen](const QString &id) { return seen.contains(id); });
    const int offers = int(news.size());
    for (const TeamConflict &conflict : conflicts)
        news += conflict.connection + u' ' + conflict.topic;

    const QStringList before = std::exchange(m_announced, news);
    const bool isNew = std::ranges::any_of(news, [&before](const QString &each) { return !before.contains(each); });
    if (news.isEmpty())
        return m_notice->hide();
    if (m_dialog || news == before || (!isNew && m_notice->isHidden()))
        return;
    const QString offered = offers > 0 ? tr("Your team offers %Ln connection(s).", nullptr, offers) : QString();
    if (conflicts.empty())
        return m_notice->show(Banner::Kind::Info, {offered, {}}, m_show);
    m_notice->show(Banner::Kind::Warning,
                   {tr("%Ln of your edit(s) conflict with a colleague's.", nullptr, int(conflicts.size())),
                    QString(tr("Theirs is in effect until you choose.") + u' ' + offered).trimmed()},
                   m_show);
}

} // namespace dlo
