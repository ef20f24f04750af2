// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findcontroller.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "triage/find/workspacesearch.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"
#include "views/search/backgroundconnector.h"
#include "triage/notes/decisionstore.h"
#include "views/search/findpage.h"
#include "views/search/findtable.h"
#include "views/common/text/findcsv.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/steptexts.h"
#include "views/common/text/visibletext.h"

#include <QFileDialog>
#include <QMenu>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto exportFolderKey = "export/folder"_L1; //!< shared with ExportDialog

QStringList connectionsToOpen(const FindCoverage &coverage)
{
    QStringList ids = coverage.connectionsWith(FindGap::Reason::NotConnected)
        + coverage.connectionsWith(FindGap::Reason::NeedsSignIn);
    ids.removeDuplicates();
    return ids;
}

} // namespace

FindController::FindController(Workspace &workspace, QSettings &settings, std::shared_ptr<KeyRing> keys,
                               const FindActions &actions, BackgroundConnector &connector, FindPage &page)
    : QObject(&page)
    , m_workspace(workspace)
    , m_settings(settings)
    , m_keys(std::move(keys))
    , m_actions(actions)
    , m_connector(connector)
    , m_page(page)
{
    connectActions();
    showTickets();
    connect(&workspace.decisions(), &DecisionStore::changed, this, &FindController::showTickets);
    const QItemSelectionModel *selection = page.table().selectionModel();
    connect(selection, &QItemSelectionModel::selectionChanged, this, &FindController::collectOpenMessages);
    connect(&page.model(), &FindModel::updated, this, &FindController::collectOpenMessages);
    connect(&page.model(), &FindModel::updated, this, &FindController::updateUi);
    connect(&connector, &BackgroundConnector::pendingChanged, this, &FindController::updateUi);
    connect(&page.table(), &FindTable::hitOpened, this, &FindController::openHit);
    connect(&page, &FindPage::fieldChosen, this, [this](const QString &path) {
        m_request.field = path;
        if (m_finder)
            m_finder->setField(path);
    });
}

void FindController::showTickets()
{
    m_page.model().setTickets([this, notes = QHash<QString, ConnectionNotes>()](const FindHit &hit) mutable {
        if (!notes.contains(hit.connection))
            notes.insert(hit.connection, m_workspace.decisions().causeNotes(m_workspace.decisionScope(hit.connection)));
        return notes[hit.connection].find(hit.key.queue, hit.causeKey, {}).ticket;
    });
}

//! The actions are enabled only while there is a finder.
void FindController::connectActions()
{
    connect(m_actions.open, &QAction::triggered, &m_page.table(), &FindTable::openCurrent);
    connect(m_actions.cancel, &QAction::triggered, this, [this] {
        m_connector.cancel();
        m_finder->cancel();
    });
    connect(m_actions.searchMore, &QAction::triggered, this, [this] {
        m_request.areReadsConfirmed = true;
        m_page.table().setFocus();
        m_finder->confirmReads();
    });
    connect(m_actions.retry, &QAction::triggered, this, [this] {
        m_page.table().setFocus();
        m_finder->retry();
    });
    connect(m_actions.allowRenewal, &QAction::triggered, this, [this] {
        const std::vector<FindGap> gaps = m_finder->coverage().gaps;
        for (const FindGap &gap : gaps) {
            if (Session *session = m_workspace.session(gap.connection); session && gap.needsRenewal())
                session->writeLock().allowRenewal();
        }
        m_actions.retry->trigger();
    });
    connect(m_actions.redrive, &QAction::triggered, this, [this] {
        m_isRedriveRequested = true;
        collectOpenMessages();
    });
    connect(m_actions.connectMore, &QAction::triggered, this, &FindController::chooseConnection);
    connect(m_actions.exportCsv, &QAction::triggered, this, &FindController::askExportFile);
    connect(m_actions.close, &QAction::triggered, this, &FindController::close);
}

void FindController::search(const QString &text)
{
    parse({.text = text});
}

void FindController::refresh()
{
    if (!m_finder || m_parsing.isRunning())
        return;
    // The confirmation does not cover a connection that was opened after it.
    m_request.areReadsConfirmed = m_request.areReadsConfirmed && !m_finder->coverage().needsConfirmation();
    parse(m_request);
}

QString FindController::filterText() const
{
    return m_finder && !m_finder->query().isList() ? m_request.text : QString();
}

void FindController::parse(const Request &request)
{
    m_parsing.start(
        this,
        [text = request.text] { return FindQuery::parse(text, QDateTime::currentDateTime(DisplayTime::timeZone())); },
        [this, request](const std::expected<FindQuery, SearchError> &query) {
            if (query) {
                m_request = request;
                start(*query);
            } else {
                Q_EMIT notified(Banner::Kind::Error,
                                {sentences::ofSearchError(query.error()), tr("Nothing was searched.")});
            }
        });
}

void FindController::start(const FindQuery &query)
{
    m_finder.reset();
    m_isRedriveRequested = false;
    m_openCount = 0;
    m_page.model().clear();
    m_startedAt = QDateTime::currentMSecsSinceEpoch();
    m_finder = searchWorkspace(m_workspace, query, describeChange, m_keys);
    connect(m_finder.get(), &MessageFinder::resultsChanged, this,
            [this] { m_page.model().setResults(m_finder->results()); });
    connect(m_finder.get(), &MessageFinder::coverageChanged, this, &FindController::updateUi);
    if (!m_request.field.isEmpty())
        m_finder->setField(m_request.field);
    if (m_request.areReadsConfirmed)
        m_finder->confirmReads();
    m_page.model().setResults(m_finder->results());
    Q_EMIT started(query.isList() ? sentences::ofValues(query.values()) : visible(m_request.text.simplified()));
    m_connector.connectAll();
    updateUi();
}

void FindController::close()
{
    m_parsing.cancel();
    m_finder.reset();
    m_request = {};
    m_connector.cancel();
    m_page.model().clear();
    Q_EMIT closed();
}

void FindController::setPageShown(bool shown)
{
    if (std::exchange(m_isPageShown, shown) != shown)
        updateUi();
}

//! For the user, the search also runs while connections are being opened and until its last rows are shown.
FindCoverage FindController::coverage() const
{
    FindCoverage coverage = m_finder->coverage();
    const QStringList &opening = m_connector.pending();
    std::erase_if(coverage.gaps, [&opening](const FindGap &gap) { return opening.contains(gap.connection); });
    coverage.isRunning = coverage.isRunning || !opening.isEmpty() || m_page.model().results().isPending;
    return coverage;
}

void FindController::updateUi()
{
    if (!m_finder)
        return m_actions.disableAll(FindActions::noSearchReason());
    const FindCoverage current = coverage();
    updateActions(current);
    if (m_isPageShown)
        m_page.showSearch(m_finder->query(), current);
}

void FindController::updateActions(const FindCoverage &coverage)
{
    const auto permit = [this](QAction *action, bool isPossible, const QString &reason) {
        WindowActions::permit(action,
                              !m_isPageShown   ? tr("Go back to the search results first.")
                                  : isPossible ? QString()
                                               : reason);
    };
    const QString nothingLeft = tr("This search does not need it.");
    WindowActions::permit(m_actions.showResults, m_isPageShown ? tr("The results are already shown.") : QString());
    WindowActions::permit(m_actions.cancel, coverage.isRunning ? QString() : tr("The search has ended."));
    WindowActions::permit(m_actions.close, {});
    permit(m_actions.open, m_page.model().rowCount() > 0, tr("Nothing was found."));
    permit(m_actions.searchMore, coverage.needsConfirmation(), nothingLeft);
    permit(m_actions.retry, coverage.canRetry(), nothingLeft);
    permit(m_actions.allowRenewal, std::ranges::any_of(coverage.gaps, &FindGap::needsRenewal), nothingLeft);
    permit(m_actions.connectMore, !connectionsToOpen(coverage).isEmpty(), nothingLeft);
    permit(m_actions.details, !coverage.gaps.empty(), nothingLeft);
    if (m_page.model().results().inProgress > 0)
        permit(m_actions.redrive, false, tr("Wait for the messages that are in progress."));
    else
        permit(m_actions.redrive, m_openCount > 0, tr("These rows have no open message that can be redriven."));
    permit(m_actions.exportCsv, !coverage.isRunning, tr("Wait for the search to end, or cancel it."));
    if (coverage.gaps.empty())
        m_actions.details->setChecked(false);
}

void FindController::collectOpenMessages()
{
    const FindLines::Ranges selection = m_page.table().selectedLines();
    m_collecting.start(
        this, [lines = m_page.model().lines(), selection] { return lines->openMessages(selection); },
        [this, isSelection = !selection.empty()](std::vector<FoundLetters> found) {
            m_openCount = 0;
            for (FoundLetters &part : found) {
                if (const ConnectionProfile *profile = m_workspace.profiles().find(part.connection))
                    part.connectionName = profile->name;
                part.readAt = m_startedAt;
                m_openCount += std::ssize(part.letters);
            }
            m_page.setRedriveCount(m_openCount, isSelection);
            if (m_finder)
                updateActions(coverage());
            if (std::exchange(m_isRedriveRequested, false) && !found.empty())
                Q_EMIT redriveRequested(found);
        });
}

//! A queue is read only for a message that the search has read there, or where reading has no effect.
void FindController::openHit(const FindHit &hit)
{
    Session *session = m_workspace.session(hit.connection);
    const qint64 entry = hit.action ? hit.action->entry : 0;
    const bool isOpen = hit.state == FindState::Open;
    const bool isListed = isOpen ? hit.letter && m_workspace.profiles().find(hit.connection)
                                 : session && session->policy().listsHandled() && (hit.letter || entry == 0);
    if (isListed) {
        Q_EMIT messageRequested(hit.connection, hit.key, !isOpen);
    } else if (entry > 0) {
        if (session) // The trash restores to the current connection.
            m_workspace.setCurrent(session);
        Q_EMIT entryRequested(entry);
    } else {
        Q_EMIT notified(
            Banner::Kind::Info,
            {tr("Connect to “%1” and search again to open this message.").arg(visible(hit.connectionName)), {}});
    }
}

void FindController::chooseConnection()
{
    const QStringList ids = connectionsToOpen(coverage());
    if (ids.size() == 1) {
        Q_EMIT connectRequested(ids.first());
        return;
    }
    auto *menu = namedWidget<QMenu>("findConnections", tr("Connections"), &m_page);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const QString &id : ids) {
        if (const ConnectionProfile *profile = m_workspace.profiles().find(id))
            menu->addAction(actionText(profile->name), this, [this, id] { Q_EMIT connectRequested(id); });
    }
    const auto *button = m_page.findChild<QWidget *>(u"findConnect"_s);
    menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
}

void FindController::askExportFile()
{
    const QString folder = m_settings.value(exportFolderKey).toString();
    QFileDialog *dialog = saveFileDialog("findExportFile", tr("Export search results"), m_page.window());
    dialog->setNameFilter(tr("CSV files (*.csv)"));
    dialog->setDefaultSuffix(u"csv"_s);
    dialog->setDirectory(QFileInfo(folder).isDir() ? folder : documentsFolder());
    dialog->selectFile(u"search-%1.csv"_s.arg(DisplayTime::at(m_startedAt).toString(u"yyyy-MM-dd-HHmmss")));
    connect(dialog, &QFileDialog::fileSelected, this, &FindController::exportTo);
    dialog->open();
}

void FindController::exportTo(const QString &file)
{
    if (!m_finder)
        return;
    m_settings.setValue(exportFolderKey, QFileInfo(file).absolutePath());
    const FindCsv csv{.query = m_finder->query(), .results = m_finder->results(), .coverage = m_finder->coverage()};
    onWorker([csv, file] { return csv.save(file); }).then(this, [this, file](const Result<void> &saved) {
        if (saved)
            Q_EMIT exported(tr("Results saved to %1.").arg(visible(QDir::toNativeSeparators(file))));
        else
            Q_EMIT notified(Banner::Kind::Error, sentences::ofError(saved.error()));
    });
}

} // namespace dlo
