// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashwindow.h"

#include "core/displaytime.h"
#include "journal/trash/journalarchive.h"
#include "journal/trash/trashkeeper.h"
#include "letters/search/lettersearch.h"
#include "letters/search/searchlexer.h"
#include "redrive/republishrules.h"
#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/rowtable.h"
#include "views/common/visibledelegate.h"
#include "views/list/searchhint.h"
#include "views/list/searchline.h"
#include "views/redrive/columnfitter.h"
#include "views/text/runtexts.h"
#include "views/text/sentences.h"
#include "views/text/trashtexts.h"
#include "views/text/visibletext.h"
#include "views/trash/trashletterview.h"
#include "views/trash/trashmodel.h"
#include "views/trash/trashnames.h"
#include "views/trash/trashruledialog.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QCoroFuture>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QSplitter>
#include <QVBoxLayout>
#include <QtConcurrentRun>

#include <algorithm>
#include <chrono>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

TrashWindow::TrashWindow(Workspace &workspace, JournalArchive &archive, TrashKeeper &keeper, QWidget *parent)
    : QDialog(parent)
    , m_workspace(workspace)
    , m_archive(&archive)
    , m_keeper(&keeper)
    , m_model(new TrashModel(archive, this))
    , m_search(new SearchLine(this))
    , m_connection(new QComboBox(this))
    , m_time(new QComboBox(this))
    , m_hint(new SearchHint(this))
    , m_amount(wrappedLabel("trashAmount"_L1, this))
    , m_state(elidedLabel("trashState"_L1, this))
    , m_banner(hiddenBanner("trashBanner"_L1, this))
    , m_table(new QTableView(this))
    , m_empty(wrappedLabel("trashEmpty"_L1, this))
    , m_letter(new TrashLetterView(archive, this))
    , m_progress(progressBar("trashProgress"_L1, {}, this))
    , m_working(elidedLabel("trashWorking"_L1, this))
    , m_whyNot(wrappedLabel("trashWhyNot"_L1, this))
    , m_putBack(plainButton("trashPutBack"_L1, tr("&Republish to queue…"), this))
    , m_export(plainButton("trashExport"_L1, tr("E&xport journal…"), this))
    , m_rule(plainButton("trashRule"_L1, tr("Rete&ntion…"), this))
    , m_emptyNow(plainButton("trashEmptyNow"_L1, tr("&Empty trash…"), this))
    , m_stopWork(plainButton("trashStop"_L1, tr("&Stop"), this))
{
    setObjectName("trashWindow"_L1);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Trash"));
    buildTable();
    buildLayout();
    setUpDelay(m_searchLater, 250ms, this, &TrashWindow::searchNow);
    setUpDelay(m_countLater, 400ms, this, &TrashWindow::count);
    connect(m_search, &SearchLine::fullTextChanged, this, [this] {
        m_hint->disableOffers();
        m_searchLater.start();
    });
    connect(m_hint, &SearchHint::chosen, this, [this](const QString &line) {
        m_search->setFullText(line);
        m_search->setFocus();
        searchNow();
    });
    connect(&m_model->names(), &TrashNames::changed, this, &TrashWindow::reflectSelection);
    connect(m_search, &QLineEdit::returnPressed, this, &TrashWindow::searchNow);
    for (auto *choice : {m_connection, m_time})
        connect(choice, &QComboBox::currentIndexChanged, this, &TrashWindow::searchNow);
    connect(m_letter, &TrashLetterView::keptRequested, this, &TrashWindow::showEntry);
    connect(m_model, &TrashModel::stateChanged, this, &TrashWindow::reflect);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, &TrashWindow::showFirst);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &TrashWindow::reflectSelection);
    connect(m_model, &QAbstractItemModel::modelReset, this, &TrashWindow::reflectSelection);
    for (const auto change : {&JournalArchive::changed, &JournalArchive::emptied})
        connect(&archive, change, &m_countLater, qOverload<>(&QTimer::start));
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &TrashWindow::reflectSelection);
    connectButtons();
    resize(QSize(1320, 660).boundedTo(screen()->availableSize()));
    searchNow();
    count();
    m_search->setFocus();
}

TrashWindow::~TrashWindow()
{
    m_stopCount.request_stop();
    m_stop.request_stop();
}

void TrashWindow::buildTable()
{
    m_table->setObjectName("trashTable"_L1);
    m_table->setAccessibleName(tr("Messages in the trash"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new VisibleDelegate(m_table));
    setUpRowTable(m_table);
    auto *header = m_table->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->moveSection(TrashModel::Group, TrashModel::Reason);
    header->hideSection(TrashModel::Group); // until a message has one
    const auto showGroups = [this](const QModelIndex &, int first, int last) {
        for (int row = first; row <= last; ++row) {
            if (!m_model->at(row).letter.address.group.isEmpty())
                m_table->showColumn(TrashModel::Group);
        }
    };
    connect(m_model, &TrashModel::rowsInserted, this, showGroups);
    connect(m_model, &TrashModel::modelReset, this, [this, showGroups] { showGroups({}, 0, m_model->rowCount() - 1); });
    header->moveSection(header->visualIndex(TrashModel::Letter), header->visualIndex(TrashModel::What));
    new ColumnFitter(m_table, TrashModel::WhatError);
}

QWidget *TrashWindow::buildSearch()
{
    auto *row = new QWidget(this);
    m_search->setObjectName("trashSearch"_L1);
    m_search->setListsAsTerms(true);
    m_search->setClearButtonEnabled(true);
    m_search->setPlaceholderText(tr("Text, reason, user, a filter such as /orderId = 17, or pasted IDs"));
    m_search->setAccessibleName(tr("Search the trash"));
    m_connection->setObjectName("trashConnection"_L1);
    m_connection->setAccessibleName(tr("Connection"));
    m_connection->addItem(tr("All connections"));
    for (const auto &profile : m_workspace.profiles().profiles())
        m_connection->addItem(visible(profile.name), profile.id);
    m_time->setObjectName("trashTime"_L1);
    m_time->setAccessibleName(tr("Time range"));
    m_time->addItem(tr("Any time"), 0);
    m_time->addItem(tr("Last 24 hours"), 1);
    m_time->addItem(tr("Last 7 days"), 7);
    m_time->addItem(tr("Last 30 days"), 30);
    auto *label = new QLabel(tr("&Find:"), row);
    label->setBuddy(m_search);
    auto *line = new QHBoxLayout(row);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(8);
    line->addWidget(label);
    line->addWidget(m_search, 1);
    line->addWidget(m_connection);
    line->addWidget(m_time);
    return row;
}

void TrashWindow::buildLayout()
{
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMargin(24);
    m_progress->setRange(0, 0);
    auto *left = new QWidget(this);
    auto *leftColumn = innerColumn(left, 4);
    leftColumn->addWidget(m_table, 1);
    leftColumn->addWidget(m_empty, 1);
    leftColumn->addWidget(m_state);
    auto *splitter = new QSplitter(this);
    splitter->setObjectName("trashSplitter"_L1);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(left);
    splitter->addWidget(m_letter);
    const auto wide = fontMetrics().averageCharWidth();
    m_letter->setMinimumWidth(40 * wide);
    splitter->setSizes({130 * wide, 80 * wide});
    splitter->setStretchFactor(0, 3);
    splitter->setStretchFactor(1, 2);
    auto *work = new QHBoxLayout;
    work->addWidget(m_working);
    work->addWidget(m_progress, 1);
    work->addWidget(m_stopWork);
    auto *ways = new QHBoxLayout;
    ways->setSpacing(8);
    auto *close = new QDialogButtonBox(QDialogButtonBox::Close, this);
    close->button(QDialogButtonBox::Close)->setObjectName("trashClose"_L1);
    close->button(QDialogButtonBox::Close)->setAutoDefault(false);
    connect(close, &QDialogButtonBox::rejected, this, &QDialog::reject);
    ways->addWidget(m_putBack);
    ways->addWidget(m_export);
    ways->addStretch(1);
    ways->addWidget(m_rule);
    ways->addWidget(m_emptyNow);
    ways->addWidget(close);
    auto *column = dialogColumn(this);
    column->addWidget(buildSearch());
    column->addWidget(m_hint);
    for (auto *offer : m_hint->findChildren<QPushButton *>())
        offer->setAutoDefault(false);
    column->addWidget(m_amount);
    column->addWidget(m_banner);
    column->addWidget(splitter, 1);
    column->addLayout(work);
    column->addWidget(m_whyNot);
    column->addLayout(ways);
    setWorking({});
}

QCoro::Task<void> TrashWindow::searchNow()
{
    m_searchLater.stop();
    const QPointer self(this);
    const quint64 number = ++m_searchNumber;
    if (m_search->isReadingList())
        co_return;
    TrashQuery query{.words = m_search->fullText(), .zone = DisplayTime::timeZone()};
    std::optional<SearchError> error = m_search->listError();
    if (!error && !query.words.isEmpty()) {
        auto checking = QtConcurrent::run([text = query.words, now = QDateTime::currentDateTime(query.zone)] {
            const auto search = LetterSearch::read(text, now);
            return search ? std::nullopt : std::optional(search.error());
        });
        error = co_await checking;
        if (!self || number != m_searchNumber || query.words != m_search->fullText())
            co_return;
    }
    const QString typed = m_search->holdsList() ? QString() : query.words;
    if (error) {
        m_search->mark(*error);
        co_return m_hint->showProblem(typed, *error);
    }
    m_search->unmark();
    m_hint->showReading(typed);
    m_unlisted.reset();
    if (const auto id = m_connection->currentData().toString(); !id.isEmpty())
        query.connection = id;
    if (const int days = m_time->currentData().toInt(); days > 0)
        query.from = QDateTime::currentMSecsSinceEpoch() - days * std::chrono::milliseconds(24h).count();
    m_model->setQuery(query);
}

void TrashWindow::showEntry(qint64 entry)
{
    m_wanted = entry;
    m_unlisted.reset();
    const bool filtered = !m_search->text().isEmpty() || m_connection->currentIndex() > 0 || m_time->currentIndex() > 0;
    if (filtered || m_model->rowOf(entry) < 0) {
        m_search->setFullText({});
        m_connection->setCurrentIndex(0);
        m_time->setCurrentIndex(0);
        searchNow();
    }
    showFirst();
}

//! Selects what is wanted, or reads on until it is here.
void TrashWindow::showFirst()
{
    constexpr qsizetype maxRowsToScroll = 2 * TrashModel::atOnce;
    if (!m_wanted)
        return;
    const int newest = m_model->rowCount() > 0 ? 0 : -1;
    if (const int row = *m_wanted == 0 ? newest : m_model->rowOf(*m_wanted); row >= 0) {
        m_wanted.reset();
        m_table->selectRow(row);
        m_table->scrollTo(m_model->index(row, 0));
        m_table->setFocus();
    } else if (m_model->canFetchMore({}) && m_model->rowCount() < maxRowsToScroll
               && m_model->at(m_model->rowCount() - 1).entry.id > *m_wanted) {
        m_model->fetchMore({});
    } else if (*m_wanted != 0 && m_model->state() != TrashModel::State::Searching) {
        showUnlisted(*std::exchange(m_wanted, std::nullopt));
    }
}

QCoro::Task<void> TrashWindow::showUnlisted(qint64 entry)
{
    if (!m_archive)
        co_return;
    const QPointer self(this);
    const quint64 number = m_searchNumber;
    const auto found = co_await m_archive->entry(entry);
    if (!self || number != m_searchNumber)
        co_return;
    if (!found)
        co_return m_banner->show(Banner::Kind::Error, sentences::ofError(found.error()));
    m_unlisted = *found;
    if (fateOf(found->entry) && !m_model->query().until) { // it is too far down to scroll to
        m_search->setFullText("id:"_L1 + SearchLexer::inQuotes(found->letter.rowId));
        m_searchLater.stop();
        m_wanted = entry;
        m_model->setQuery({.words = m_search->fullText(), .from = found->entry.at, .until = found->entry.at + 1});
    }
    reflectSelection();
}

void TrashWindow::reflect()
{
    using State = TrashModel::State;
    const auto state = m_model->state();
    const bool nothing = m_model->rowCount() == 0;
    const bool asked
        = !m_search->text().trimmed().isEmpty() || m_connection->currentIndex() > 0 || m_time->currentIndex() > 0;
    m_table->setVisible(!nothing);
    m_empty->setVisible(nothing);
    if (nothing)
        m_empty->setText(state == State::Searching ? tr("Searching…")
                             : asked               ? tr("No matches.")
                                     : tr("The trash is empty. Messages that you delete, republish or replay are kept "
                                          "here until you empty it or their retention ends."));
    const auto count = QLocale().toString(m_model->rowCount());
    if (state == State::Searching && m_model->reached() > 0)
        m_state->setText(tr("%1 found, searched back to %2…").arg(count, DisplayTime::dateTime(m_model->reached())));
    else if (state == State::Searching)
        m_state->setText(tr("Searching…"));
    else
        m_state->setText(state == State::More ? tr("%1 shown, scroll for more").arg(count) : tr("%1 shown").arg(count));
    if (m_model->untested() > 0)
        m_state->setText(m_state->fullText() + u" · "_s
                         + tr("%Ln message(s) not fully searched: erased, encrypted or not decodable", nullptr,
                              int(m_model->untested())));
    if (state == State::Failed)
        m_banner->show(Banner::Kind::Error, sentences::ofError(*m_model->error()));
    if (state == State::More || state == State::Complete)
        showFirst();
    if (state == State::Complete)
        m_wanted.reset();
    reflectSelection();
}

void TrashWindow::reflectSelection()
{
    const auto rows = selectedRows();
    if (!rows.empty())
        m_unlisted.reset();
    if (m_unlisted)
        m_letter->showLetter(*m_unlisted, m_model->names().nameOf(*m_unlisted));
    else if (rows.size() == 1)
        m_letter->showLetter(m_model->at(rows.front()), m_model->names().nameOf(m_model->at(rows.front())));
    else if (rows.empty())
        m_letter->showNone(m_model->rowCount() == 0 ? QString() : tr("Select a message to view it."));
    else
        m_letter->showNone(tr("%Ln message(s) selected.", nullptr, int(rows.size())));
    const auto why = whyNotPutBack();
    m_putBack->setEnabled(why.isEmpty() && !m_isWorking);
    m_putBack->setText(republishText(rows));
    m_putBack->setToolTip(PlainLabel::literalToolTip(why));
    showLine(m_whyNot, rows.empty() ? QString() : why);
    m_export->setEnabled(!m_isWorking);
    m_emptyNow->setEnabled(!m_isWorking && m_survey && m_survey->emptiable() > 0);
    if (m_keeper)
        m_amount->setText((m_survey ? tr("In the trash: %1.").arg(trashtexts::amount(*m_survey)) + u' ' : QString())
                          + trashtexts::rule(m_keeper->rule()));
}

void TrashWindow::connectButtons()
{
    connect(m_putBack, &QPushButton::clicked, this, &TrashWindow::putBack);
    connect(m_export, &QPushButton::clicked, this, &TrashWindow::chooseFile);
    connect(m_emptyNow, &QPushButton::clicked, this, &TrashWindow::askToEmpty);
    connect(m_stopWork, &QPushButton::clicked, this, [this] { m_stop.request_stop(); });
    connect(m_rule, &QPushButton::clicked, this, [this] {
        if (!m_keeper || findChild<TrashRuleDialog *>())
            return;
        auto *dialog = new TrashRuleDialog(*m_keeper, this); // deletes itself when closed
        dialog->open();
    });
    connect(m_keeper, &TrashKeeper::ruleChanged, this, &TrashWindow::reflectSelection);
    connect(m_archive, &JournalArchive::emptied, this, [this] {
        m_unlisted.reset();
        m_model->refresh();
    });
    connect(&m_workspace, &Workspace::currentChanged, this, &TrashWindow::watchSession);
    watchSession();
}

void TrashWindow::watchSession()
{
    if (auto *session = m_workspace.current()) {
        connect(session, &Session::permissionsChanged, this, &TrashWindow::reflectSelection, Qt::UniqueConnection);
        connect(session, &Session::stateChanged, this, &TrashWindow::reflectSelection, Qt::UniqueConnection);
    }
    reflectSelection();
}

std::vector<int> TrashWindow::selectedRows() const
{
    std::vector<int> rows;
    for (const auto &range : m_table->selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row)
            rows.push_back(row);
    }
    std::ranges::sort(rows);
    return rows;
}

QString TrashWindow::republishText(const std::vector<int> &rows) const
{
    constexpr int longestName = 30;
    const Session *session = m_workspace.current();
    const auto queueAt = [&](int row) {
        const DeadLetter &letter = m_model->at(row).letter;
        return session->policy().hasDlqs() && letter.sourceQueue.isEmpty()
            ? RepublishRules::of(session->client()).defaultDestination(letter)
            : letter.home().queue;
    };
    const QString queue = session && !rows.empty() ? queueAt(rows.front()) : QString();
    if (queue.isEmpty() || std::ranges::any_of(rows, [&](int row) { return queueAt(row) != queue; }))
        return tr("&Republish to queue…");
    return tr("&Republish to %1…").arg(actionText(visible(queue.left(longestName))));
}

void TrashWindow::followRun(RedriveRunner *run)
{
    m_banner->dismiss();
    connect(run, &RedriveRunner::stateChanged, this, [this, run] {
        using State = RedriveRunner::State;
        const bool isWell = run->counts().of(RowState::Done) == run->counts().matched();
        if (run->state() == State::Finished || run->state() == State::Cancelled)
            m_banner->show(isWell ? Banner::Kind::Info : Banner::Kind::Warning, runtexts::ending(*run));
        else if (run->state() == State::Paused && run->haltReason() != HaltReason::None)
            m_banner->show(Banner::Kind::Warning, runtexts::halt(*run));
        else
            m_banner->dismiss();
    });
}

QString TrashWindow::whyNotPutBack() const
{
    const auto rows = selectedRows();
    if (rows.empty())
        return tr("No message is selected.");
    const auto *session = m_workspace.current();
    qint64 bytes = 0;
    for (const int row : rows) {
        const auto &letter = m_model->at(row);
        if (auto why = trashtexts::whyNotPutBack(letter); !why.isEmpty())
            return rows.size() == 1 ? why : tr("At least one message cannot be republished: %1").arg(why);
        if (!session || session->broker() != letter.entry.broker)
            return tr("Open the source connection “%1” first.").arg(visible(letter.entry.connectionName));
        bytes += letter.payloadBytes;
    }
    if (bytes > mostBytes)
        return tr("The selection is too large to republish at once (%1). Select fewer messages.")
            .arg(sentences::size(bytes));
    const auto reason = session->policy().may(RedriveAction::Push, nullptr).reason;
    return reason == Reason::NothingSelected ? QString() : sentences::whyNot(reason);
}

QCoro::Task<void> TrashWindow::putBack()
{
    if (m_isWorking || !whyNotPutBack().isEmpty() || !m_archive)
        co_return;
    const QPointer self(this);
    std::vector<qint64> ids;
    for (const int row : selectedRows())
        ids.push_back(m_model->at(row).entry.id);
    std::ranges::reverse(ids); // as they were removed
    setWorking(tr("Loading messages…"));
    const auto stop = m_stop.get_token();
    std::vector<LetterStore::Entry> letters;
    for (const qint64 id : ids) {
        auto letter = co_await m_archive->letter(id);
        if (!self)
            co_return;
        if (!letter || !letter->payload.isPresent() || stop.stop_requested() || !m_archive) {
            setWorking({});
            if (!letter)
                m_banner->show(Banner::Kind::Error, sentences::ofError(letter.error()));
            else if (!stop.stop_requested())
                m_banner->show(
                    Banner::Kind::Warning,
                    {tr("Nothing was republished: a selected payload has since been deleted from the trash."), {}});
            co_return;
        }
        letters.push_back(LetterStore::Entry::of(*std::move(letter)));
    }
    setWorking({});
    Q_EMIT putBackRequested(letters);
}

void TrashWindow::askToEmpty()
{
    if (m_isWorking || !m_survey || findChild<QMessageBox *>(u"trashEmptyQuestion"_s))
        return;
    std::vector<qint64> ids;
    qint64 bytes = 0;
    for (const int row : selectedRows()) {
        const auto &letter = m_model->at(row);
        if (letter.kept == TrashKept::Emptied)
            continue;
        ids.push_back(letter.entry.id);
        bytes += letter.payloadBytes;
    }
    auto *box = new QMessageBox(QMessageBox::Warning, tr("Empty the trash?"), tr("Empty the trash?"),
                                QMessageBox::Cancel, this);
    box->setObjectName("trashEmptyQuestion"_L1);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    QStringList lines{tr("In the trash: %1.").arg(trashtexts::amount(*m_survey))};
    if (!ids.empty())
        lines << tr("Selected: %Ln message(s), %1 of payload.", nullptr, int(ids.size())).arg(sentences::size(bytes));
    if (m_survey->open > 0)
        lines << tr("%Ln message(s) with an unfinished action will be kept.", nullptr, int(m_survey->open));
    lines << tr("Payloads, headers and errors are permanently deleted, and the messages can no longer be republished. "
                "This cannot be undone. The journal still records who sent or deleted them and when.");
    box->setInformativeText(lines.join("\n\n"_L1));
    if (!ids.empty()) {
        auto *some = box->addButton(tr("Delete &selected"), QMessageBox::DestructiveRole);
        some->setObjectName("trashEmptySelected"_L1);
        connect(some, &QPushButton::clicked, this, [this, ids] { empty(ids, false); });
    }
    auto *all = box->addButton(tr("Delete &all"), QMessageBox::DestructiveRole);
    all->setObjectName("trashEmptyAll"_L1);
    connect(all, &QPushButton::clicked, this, [this] { empty({}, true); });
    box->setDefaultButton(QMessageBox::Cancel);
    box->open();
}

QCoro::Task<void> TrashWindow::empty(std::vector<qint64> ids, bool all)
{
    if (m_isWorking || !m_archive)
        co_return;
    const QPointer self(this);
    setWorking(tr("Emptying the trash…"));
    const auto stop = m_stop.get_token();
    const auto done = all ? co_await m_archive->emptyAll(stop) : co_await m_archive->empty(std::move(ids), stop);
    if (!self)
        co_return;
    setWorking({});
    if (done)
        m_banner->show(done->spared > 0 ? Banner::Kind::Warning : Banner::Kind::Success, trashtexts::ofEmptied(*done));
    else
        m_banner->show(Banner::Kind::Error, sentences::ofError(done.error()));
}

void TrashWindow::chooseFile()
{
    if (m_isWorking)
        return;
    auto *dialog = saveFileDialog("trashFileDialog"_L1, tr("Export journal"), this);
    dialog->setNameFilters({tr("Full journal, JSON Lines (*.jsonl)"), tr("CSV table (*.csv)")});
    dialog->setDefaultSuffix(u"jsonl"_s);
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &filter) {
        dialog->setDefaultSuffix(filter.contains("*.csv"_L1) ? u"csv"_s : u"jsonl"_s);
    });
    dialog->selectFile(u"journal-%1"_s.arg(QDate::currentDate().toString(Qt::ISODate)));
    connect(dialog, &QFileDialog::fileSelected, this, &TrashWindow::exportTo);
    dialog->open();
}

QCoro::Task<void> TrashWindow::exportTo(QString file)
{
    if (m_isWorking || !m_archive)
        co_return;
    const QPointer self(this);
    setWorking(tr("Exporting…"));
    const bool table = file.endsWith(".csv"_L1, Qt::CaseInsensitive);
    const auto outcome
        = co_await m_archive->exportJournal({.file = file,
                                             .format = table ? JournalFormat::Csv : JournalFormat::Lines,
                                             .replace = true,
                                             .program = QCoreApplication::applicationVersion(),
                                             .at = QDateTime::currentMSecsSinceEpoch()},
                                            m_stop.get_token(), [self](qint64 done, qint64 all) {
                                                if (!self)
                                                    return;
                                                constexpr int whole = 1000;
                                                self->m_progress->setRange(0, whole);
                                                self->m_progress->setValue(all > 0 ? int(done * whole / all) : 0);
                                            });
    if (!self)
        co_return;
    setWorking({});
    const bool stopped = outcome.error && outcome.error->kind == ErrorKind::Cancelled;
    m_banner->show(stopped             ? Banner::Kind::Info
                       : outcome.error ? Banner::Kind::Error
                                       : Banner::Kind::Success,
                   trashtexts::ofExport(outcome, file));
}

void TrashWindow::setWorking(const QString &what)
{
    m_isWorking = !what.isEmpty();
    if (m_isWorking) {
        m_stop = std::stop_source();
        m_banner->dismiss();
        m_progress->setRange(0, 0);
    }
    m_working->setText(what);
    m_progress->setAccessibleName(what);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_working, m_progress, m_stopWork})
        widget->setVisible(m_isWorking);
    reflectSelection();
}

QCoro::Task<void> TrashWindow::count()
{
    if (!m_archive)
        co_return;
    const QPointer self(this);
    m_stopCount.request_stop();
    m_stopCount = std::stop_source();
    const auto stop = m_stopCount.get_token();
    const auto survey = co_await m_archive->survey(stop);
    if (!self || stop.stop_requested())
        co_return;
    const bool differs = survey && m_survey && survey->letters != m_survey->letters;
    if (survey)
        m_survey = *survey;
    reflectSelection();
    if (differs && selectedRows().empty()) // what is being looked at stays
        m_model->refresh();
}

} // namespace dlo
