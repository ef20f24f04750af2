// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/historypage.h"

#include "base/core/job.h"
#include "base/core/displaytime.h"
#include "journal/trash/journalarchive.h"
#include "messages/search/lettersearch.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/plaintextdelegate.h"
#include "views/common/rowtable.h"
#include "views/redrive/history/actionmodel.h"
#include "views/redrive/history/actionpane.h"
#include "views/redrive/history/maintenancebar.h"
#include "views/messages/list/searchhint.h"
#include "views/messages/list/searchline.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/history/columnshares.h"
#include "views/redrive/history/totalslabel.h"
#include "views/redrive/runpane.h"
#include "views/common/text/visibletext.h"
#include "payload/masking/displaymask.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QPainter>
#include <QSplitter>
#include <QShowEvent>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

actionhistory::Outcomes outcomesOfScope(HistoryScope scope)
{
    using enum actionhistory::Outcomes;
    return scope == HistoryScope::Unfinished ? Unfinished : scope == HistoryScope::FailedAgain ? FailedAgain : All;
}

class ResultDelegate final : public PlainTextDelegate
{
public:
    using PlainTextDelegate::PlainTextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        PlainTextDelegate::paint(painter, option, index);
        const int padding = style::cellPadding(option.font);
        painter->save();
        painter->setFont(option.font);
        pill::paint(*painter, option.rect.adjusted(padding, 0, -padding, 0), index.data().toString(),
                    pill::Tone(index.data(ActionModel::toneRole).toInt()), option.palette);
        painter->restore();
    }

protected:
    void initStyleOption(QStyleOptionViewItem * /*option*/, const QModelIndex & /*index*/) const override { }
};

} // namespace

HistoryPage::HistoryPage(Workspace &workspace, JournalArchive &archive, TrashKeeper &keeper,
                         BulkRedriveController &redrives, QWidget *parent)
    : QWidget(parent)
    , m_workspace(&workspace)
    , m_actions(new ActionModel(archive, redrives, this))
    , m_filter(namedWidget<SearchLine>("historyFilter"_L1, this))
    , m_scope(namedWidget<QComboBox>("historyScope"_L1, tr("Kind of action"), this))
    , m_connection(namedWidget<QComboBox>("historyConnection"_L1, tr("Connection"), this))
    , m_time(namedWidget<QComboBox>("historyTime"_L1, tr("Time range"), this))
    , m_totals(new TotalsLabel(archive, this))
    , m_hint(new SearchHint(this))
    , m_banner(hiddenBanner("historyBanner"_L1, this))
    , m_maintenance(new MaintenanceBar(
          archive, keeper, [this] { return m_pane->selectedKeys(); }, this))
    , m_empty(wrappedLabel("historyEmpty"_L1, this))
    , m_table(namedWidget<QTableView>("historyActions"_L1, tr("Actions"), this))
    , m_pane(new ActionPane(archive, workspace, this))
{
    setObjectName("historyPage"_L1);
    setAccessibleName(tr("History"));
    m_actions->setParent(m_table); // It has to outlive the view.
    setUpPageTable(m_table);
    m_table->setModel(m_actions);
    m_table->setItemDelegate(new PlainTextDelegate(m_table));
    m_table->setItemDelegateForColumn(ActionModel::Result, new ResultDelegate(m_table));
    new ColumnShares(m_table, {11, 20, 27, 17, 25});
    buildFilters();
    buildLayout();

    setUpDelay(m_refreshSoon, 400ms, this, &HistoryPage::refresh);
    const auto refreshSoon = [this] {
        if (isVisible() && !m_refreshSoon.isActive())
            m_refreshSoon.start();
    };
    connect(&archive, &JournalArchive::changed, this, refreshSoon);
    connect(&redrives, &BulkRedriveController::lineChanged, this, refreshSoon);
    connect(&m_poll, &QTimer::timeout, this, refreshSoon);
    m_poll.start(5s);
    connect(m_actions, &ActionModel::listed, this, &HistoryPage::selectWanted);
    connect(m_actions, &ActionModel::dataChanged, this, [this] { showSelection(); });
    connect(m_actions, &ActionModel::failed, this,
            [this](const Error &error) { notify(Banner::Kind::Error, sentences::ofError(error)); });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] { showSelection(); });
    connect(m_pane, &ActionPane::outcomesChanged, this, &HistoryPage::updateTotals);
    connect(m_pane, &ActionPane::notified, this, &HistoryPage::notify);
    connect(m_maintenance, &MaintenanceBar::notified, this, &HistoryPage::notify);
    connect(&DisplayMask::instance(), &DisplayMask::changed, m_banner, &Banner::dismiss); // It may quote a value.
    applyFilters();
}

void HistoryPage::buildFilters()
{
    m_filter->setListsAsTerms(true);
    m_filter->setClearButtonEnabled(true);
    m_filter->setPlaceholderText(tr("Filter messages"));
    m_filter->setAccessibleName(tr("Filter messages"));
    m_filter->setToolTip(tr("Text, reason, user, “Run 12”, a filter such as /orderId = 17, or pasted IDs"));
    m_scope->addItems({tr("All actions"), tr("Redrives"), tr("Deletes"), tr("Unfinished"), tr("Failed again"),
                       tr("Trash")}); // as in HistoryScope
    m_connection->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_connection->setMinimumContentsLength(14);
    m_time->addItem(tr("Any time"), 0);
    m_time->addItem(tr("Last 24 hours"), 1);
    m_time->addItem(tr("Last 7 days"), 7);
    m_time->addItem(tr("Last 30 days"), 30);

    setUpDelay(m_filterLater, 250ms, this, &HistoryPage::applyFilters);
    connect(m_filter, &SearchLine::fullTextChanged, this, [this] {
        m_hint->disableOffers();
        m_filterLater.start();
    });
    connect(m_filter, &QLineEdit::returnPressed, this, &HistoryPage::applyFilters);
    connect(m_hint, &SearchHint::chosen, this, [this](const QString &line) {
        m_filter->setFullText(line);
        m_filter->setFocus();
        applyFilters();
    });
    for (QComboBox *choice : {m_connection, m_time})
        connect(choice, &QComboBox::currentIndexChanged, this, &HistoryPage::applyFilters);
    connect(m_scope, &QComboBox::currentIndexChanged, this, [this] {
        m_wanted = Wanted();
        applyFilters();
    });
}

void HistoryPage::buildLayout()
{
    style::setPageBackground(this);
    PlainLabel *heading = elidedLabel("historyHeading"_L1, this, tr("History"));
    style::setFont(heading, style::Text::PageTitle);
    QPushButton *exportCsv = plainButton("historyExportCsv"_L1, tr("Export CSV…"), this);
    exportCsv->setToolTip(tr("Save the messages of the listed actions, or of several selected ones"));
    connect(exportCsv, &QPushButton::clicked, this, [this] { m_maintenance->askToExportCsv(shownForExport()); });
    QPushButton *exportJournal = plainButton("historyExport"_L1, tr("Export journal…"), this);
    connect(exportJournal, &QPushButton::clicked, m_maintenance, &MaintenanceBar::askToExportJournal);
    setTabOrder(m_time, exportCsv);
    setTabOrder(exportCsv, exportJournal);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->hide();
    style::setMuted(m_empty);
    auto *top = nestedRow(style::gap);
    top->addWidget(heading, 1);
    top->addWidget(m_filter, 2);
    for (QWidget *control : std::initializer_list<QWidget *>{m_scope, m_connection, m_time})
        top->addWidget(control);
    auto *summary = nestedRow(style::gap);
    summary->addWidget(m_totals, 1);
    summary->addWidget(exportCsv);
    summary->addWidget(exportJournal);
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->setObjectName("historySplitter"_L1);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_table);
    splitter->addWidget(m_pane);
    splitter->setSizes({4500, 5500}); // in proportion
    auto *column = paddedColumn(this, style::pageMargins, style::smallGap);
    column->addLayout(top);
    column->addWidget(m_hint);
    column->addLayout(summary);
    column->addWidget(m_banner);
    column->addWidget(m_maintenance);
    column->addWidget(m_empty, 1);
    column->addWidget(splitter, 1);
}

void HistoryPage::listConnections()
{
    const QSignalBlocker quiet(m_connection);
    const QVariant chosen = m_connection->currentData();
    m_connection->clear();
    m_connection->addItem(tr("All connections"));
    for (const ConnectionProfile &profile : m_workspace->profiles().profiles())
        m_connection->addItem(visible(profile.name), profile.id);
    m_connection->setCurrentIndex(std::max(0, m_connection->findData(chosen)));
}

void HistoryPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (event->spontaneous())
        return refresh();
    listConnections();
    applyFilters();
    m_totals->refresh();
}

void HistoryPage::showScope(HistoryScope scope)
{
    reset(scope, {});
}

void HistoryPage::showAction(RedriveId action, qint64 entry)
{
    reset(HistoryScope::All, {.action = action, .entry = entry});
}

void HistoryPage::showProgress(ProgressPane *pane)
{
    reset(HistoryScope::All, {.progress = pane});
}

void HistoryPage::reset(HistoryScope scope, const Wanted &wanted)
{
    {
        const std::array quiet{QSignalBlocker(m_scope), QSignalBlocker(m_connection), QSignalBlocker(m_time)};
        m_filter->setFullText({});
        m_scope->setCurrentIndex(int(scope));
        m_connection->setCurrentIndex(0);
        m_time->setCurrentIndex(0);
    }
    m_banner->dismiss();
    m_wanted = wanted;
    applyFilters();
}

void HistoryPage::focusFilter()
{
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void HistoryPage::notify(Banner::Kind kind, const sentences::Message &message)
{
    m_banner->show(kind, message);
}

HistoryScope HistoryPage::scope() const
{
    return HistoryScope(m_scope->currentIndex());
}

QCoro::Task<> HistoryPage::applyFilters()
{
    m_filterLater.stop();
    const QPointer self(this);
    const quint64 number = ++m_filterNumber;
    if (m_filter->isReadingList())
        co_return;
    TrashQuery query{.words = m_filter->fullText().trimmed().isEmpty() ? QString() : m_filter->fullText(),
                     .zone = DisplayTime::timeZone(),
                     .scope = scope()};
    const std::optional<qint64> run
        = query.scope == HistoryScope::Trash ? std::nullopt : actiontexts::namedRun(query.words);
    if (run)
        query.words.clear();
    std::optional<SearchError> error = m_filter->listError();
    if (!error && !query.words.isEmpty()) {
        error = co_await onWorker([text = query.words, now = QDateTime::currentDateTime(query.zone)] {
            const auto search = LetterSearch::read(text, now);
            return search ? std::nullopt : std::optional(search.error());
        });
        if (!self || number != m_filterNumber || query.words != m_filter->fullText())
            co_return;
    }
    const QString typed = m_filter->holdsList() ? QString() : query.words;
    if (error) {
        m_filter->mark(*error);
        co_return m_hint->showProblem(typed, *error);
    }
    m_filter->unmark();
    m_hint->showReading(typed);
    if (const QString id = m_connection->currentData().toString(); !id.isEmpty())
        query.connection = id;
    if (const int days = m_time->currentData().toInt(); days > 0)
        query.from = QDateTime::currentMSecsSinceEpoch() - days * std::chrono::milliseconds(24h).count();

    m_query = query;
    m_onlyRun = run;
    m_listsActions = query.words.isEmpty() && query.scope != HistoryScope::Trash;
    m_maintenance->setTrashShown(query.scope == HistoryScope::Trash);
    m_table->setVisible(m_listsActions);
    if (m_listsActions)
        co_return m_actions->setQuery(query, m_wanted.and_then([](const Wanted &wanted) { return wanted.action; }),
                                      run);
    m_empty->hide();
    m_pane->parentWidget()->show();
    m_pane->showMatches(query);
    updateTotals();
    m_totals->refresh(); // The same search may have other matches by now.
}

void HistoryPage::refresh()
{
    if (m_listsActions && m_actions->isListed())
        m_actions->refresh();
    if (m_listsActions) // The matches of a search stay the same.
        m_totals->refresh();
    m_pane->messages().refresh();
}

void HistoryPage::selectWanted()
{
    if (!m_listsActions)
        return;
    const bool isEmpty = m_actions->rowCount() == 0;
    const bool isFiltered
        = m_onlyRun || scope() != HistoryScope::All || m_connection->currentIndex() > 0 || m_time->currentIndex() > 0;
    m_empty->setText(scope() == HistoryScope::Unfinished && !m_onlyRun ? tr("No unfinished actions.")
                         : isFiltered                                  ? tr("No matches.")
                                      : tr("Redrives and deletes are listed here, with their messages."));
    m_empty->setVisible(isEmpty);
    m_pane->parentWidget()->setVisible(!isEmpty);
    if (!m_wanted && m_table->selectionModel()->hasSelection())
        return showSelection();

    const bool isChosen = m_wanted.has_value();
    const Wanted wanted = m_wanted.value_or(Wanted());
    const int row = wanted.action ? m_actions->rowOf(*wanted.action)
        : wanted.progress         ? m_actions->rowOf(wanted.progress)
                                  : 0;
    // Resolving several actions together takes one read of the DLQ.
    if (scope() == HistoryScope::Unfinished)
        m_table->selectAll();
    else // selectRow() would extend the selection while the keys of a shortcut are down.
        m_table->selectionModel()->setCurrentIndex(m_actions->index(std::max(row, 0), 0),
                                                   QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_wanted.reset();
    showSelection(wanted.entry);
    if (isChosen)
        m_pane->setOutcomes(outcomesOfScope(scope()));
}

std::vector<int> HistoryPage::selectedRows() const
{
    std::vector<int> rows;
    for (const QItemSelectionRange &range : m_table->selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.push_back(row);
    }
    std::ranges::sort(rows);
    return rows;
}

void HistoryPage::showSelection(qint64 entry)
{
    if (!m_listsActions || m_wanted)
        return;
    const std::vector<int> rows = selectedRows();
    const std::vector<RedriveId> ids = actionsAt(rows);
    const bool isOne = rows.size() == 1;
    m_pane->showActions(ids, isOne ? m_actions->paneAt(rows.front()) : nullptr, entry);
    m_pane->setAction(isOne && !ids.empty() ? m_actions->rowAt(rows.front()) : nullptr);
    updateTotals();
}

std::vector<RedriveId> HistoryPage::actionsAt(const std::vector<int> &rows) const
{
    std::vector<RedriveId> ids;
    for (const int row : rows) {
        if (const auto id = m_actions->idAt(row))
            ids.push_back(*id);
    }
    return ids;
}

ShownHistory HistoryPage::shown() const
{
    ShownHistory shown{.query = m_query, .outcomes = outcomesOfScope(m_query.scope)};
    if (!m_listsActions)
        return shown;
    const std::vector<int> rows = selectedRows();
    if (m_onlyRun) {
        shown.actions = actionsAt({0});
        shown.outcomes = m_pane->outcomes();
    } else if (rows.size() > 1) {
        // Selecting all rows also means those that are not loaded yet.
        if (std::ssize(rows) < m_actions->rowCount() || m_actions->rowCount() < ActionModel::pageSize)
            shown.actions = actionsAt(rows);
        shown.outcomes = m_pane->outcomes();
    }
    return shown;
}

HistoryExport HistoryPage::shownForExport() const
{
    HistoryExport what{.shown = shown()};
    for (int row = 0; m_listsActions && row < m_actions->rowCount(); ++row) {
        const auto *pane = qobject_cast<RunPane *>(m_actions->paneAt(row));
        const RedriveId id{.run = pane && pane->run() ? pane->run()->run() : 0};
        if (id.run != 0 && (!what.shown.actions || std::ranges::contains(*what.shown.actions, id)))
            what.liveRuns += pane->run();
    }
    return what;
}

void HistoryPage::updateTotals()
{
    if (isVisible())
        m_totals->setShown(shown());
}

} // namespace dlo
