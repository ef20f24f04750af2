// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewcontroller.h"

#include "monitoring/dlq/dlqindex.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/overview/overviewpage.h"
#include "views/overview/overviewwindow.h"
#include "views/overview/readconsentdialog.h"
#include "triage/watch/overviewsource.h"
#include "views/overview/overviewcauses.h"

#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr auto geometryKey = "overview/geometry"_L1;
}

OverviewController::OverviewController(ChangeTracker &changes, QSettings &settings, QWidget *mainWindow)
    : QObject(mainWindow)
    , m_settings(settings)
    , m_mainWindow(mainWindow)
    , m_source(new OverviewSource(changes, this))
{ }

OverviewController::~OverviewController()
{
    if (m_window)
        m_settings.setValue(geometryKey, m_window->saveGeometry());
}

void OverviewController::setAlerts(AlertWatch &alerts)
{
    m_source->setAlerts(alerts);
}

OverviewPage *OverviewController::page()
{
    if (!m_page) {
        m_page = createPage();
        m_page->setParent(m_mainWindow);
    }
    return m_page;
}

QWidget *OverviewController::window() const
{
    return m_window.get();
}

void OverviewController::showWindow()
{
    if (!m_window) {
        m_window = std::make_unique<OverviewWindow>(createPage());
        m_window->setWindowIcon(m_mainWindow->windowIcon());
        m_window->restoreGeometry(m_settings.value(geometryKey).toByteArray());
    }
    m_window->show();
    raiseWindow(m_window.get());
}

template <typename Sender>
void OverviewController::forwardRequests(Sender *sender)
{
    Workspace &workspace = m_source->changes().workspace();
    connect(sender, &Sender::queueRequested, this, [this](const QString &profileId, const QString &queue) {
        raiseMainWindow();
        Q_EMIT queueRequested(profileId, queue);
    });
    connect(sender, &Sender::connectRequested, this, [this, &workspace](const QString &profileId) {
        raiseMainWindow();
        if (Session *session = workspace.session(profileId); session && session->isReady())
            session->refresh();
        Q_EMIT connectRequested(profileId);
    });
    connect(sender, &Sender::blockingMessageRequested, this,
            [this, &workspace](const QString &profileId, const Blockage &blockage) {
                raiseMainWindow();
                if (Session *session = workspace.session(profileId))
                    Q_EMIT blockingMessageRequested(session, blockage);
            });
}

OverviewPage *OverviewController::createPage()
{
    auto *page = new OverviewPage(*m_source, m_settings);
    forwardRequests(page);
    connect(page, &OverviewPage::readRequested, this, [this, page] { readChanged({}, page); });
    follow(&page->causes());
    return page;
}

OverviewCauses *OverviewController::createConnectionList()
{
    auto *list = new OverviewCauses(u"connectionCauses"_s, *m_source, nullptr);
    follow(list);
    Workspace &workspace = m_source->changes().workspace();
    const auto choose = [list, &workspace] {
        if (Session *session = workspace.current())
            list->setPlace(session->profile().id, session->loader().query().queue.value_or(QString()));
    };
    const auto followQuery
        = [list, choose](Session *session) { connect(&session->loader(), &LetterLoader::changed, list, choose); };
    std::ranges::for_each(workspace.sessions(), followQuery);
    connect(&workspace, &Workspace::sessionOpened, list, followQuery);
    connect(&workspace, &Workspace::currentChanged, list, choose);
    choose();
    return list;
}

void OverviewController::follow(OverviewCauses *list)
{
    forwardRequests(list);
    connect(list, &OverviewCauses::readRequested, this,
            [this, list](const QString &profileId) { readChanged(profileId, list); });
    connect(list, &OverviewCauses::requested, this, [this](const CauseRequest &request) {
        raiseMainWindow();
        Q_EMIT causeRequested(request);
    });
}

void OverviewController::readChanged(const QString &profileId, QWidget *parent)
{
    QList<QPointer<Session>> unasked;
    for (Session *session : m_source->changes().workspace().sessions()) {
        if (!profileId.isEmpty() && session->profile().id != profileId)
            continue;
        if (session->hasReadConsent() || session->loader().isReadingAllowed())
            session->index().readChanged();
        else if (!session->index().changedQueues().isEmpty())
            unasked += session;
    }
    if (!unasked.isEmpty())
        (new ReadConsentDialog(unasked, parent))->open();
}

void OverviewController::raiseMainWindow()
{
    m_mainWindow->setWindowState(m_mainWindow->windowState() & ~Qt::WindowMinimized);
    m_mainWindow->show();
    raiseWindow(m_mainWindow);
}

} // namespace dlo
