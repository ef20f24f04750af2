// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/actionpane.h"

#include "base/core/displaytime.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/plaintextdelegate.h"
#include "views/common/rowtable.h"
#include "views/common/theme.h"
#include "views/redrive/history/resolvebar.h"
#include "views/redrive/history/trashletterview.h"
#include "views/redrive/history/columnshares.h"
#include "triage/history/trashselection.h"
#include "views/redrive/runpane.h"
#include "views/common/text/runtexts.h"
#include "views/common/text/trashtexts.h"
#include "views/common/text/visibletext.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDateTime>
#include <QPushButton>
#include <QSplitter>

using namespace Qt::StringLiterals;

namespace dlo {

ActionPane::ActionPane(JournalArchive &archive, Workspace &workspace, QWidget *parent)
    : QWidget(parent)
    , m_workspace(&workspace)
    , m_messages(new HistoryMessageModel(archive, workspace, this))
    , m_title(elidedLabel("historyTitle"_L1, this))
    , m_subtitle(elidedLabel("historySubtitle"_L1, this))
    , m_outcomes(namedWidget<QComboBox>("historyOutcomes"_L1, tr("Outcome"), this))
    , m_connect(plainButton("historyConnect"_L1, {}, this))
    , m_abandon(plainButton("historyAbandon"_L1, tr("Abandon…"), this))
    , m_resume(plainButton("historyResume"_L1, tr("Resume…"), this))
    , m_redrive(plainButton("historyRedrive"_L1, tr("Redrive…"), this))
    , m_restore(plainButton("historyRestore"_L1, tr("Restore to the DLQ…"), this))
    , m_details(wrappedLabel("historyDetails"_L1, this))
    , m_progressSlot(new QVBoxLayout)
    , m_resolve(new ResolveBar(this))
    , m_table(namedWidget<QTableView>("historyMessages"_L1, tr("Messages of the action"), this))
    , m_view(new TrashLetterView(archive, this))
{
    m_messages->setParent(m_table); // It has to outlive the view.
    m_outcomes->addItems({tr("All messages"), tr("Problems"), tr("Failed again"), tr("Unfinished")}); // as in Outcomes
    setUpPageTable(m_table); // first, because a new row height resizes every row
    m_table->setModel(m_messages);
    m_table->setItemDelegate(new PlainTextDelegate(m_table));
    // With the table's selection model, the header would visit every selected row when it paints.
    m_table->horizontalHeader()->setSelectionModel(new QItemSelectionModel(m_messages, m_table));
    new ColumnShares(m_table, {20, 30, 18, 25, 22, 33});
    buildLayout();
    connectButtons();

    connect(m_outcomes, &QComboBox::currentIndexChanged, this, &ActionPane::listMessages);
    connect(m_outcomes, &QComboBox::currentIndexChanged, this, &ActionPane::outcomesChanged);
    connect(m_view, &TrashLetterView::keptRequested, this, &ActionPane::entryRequested);
    connect(m_messages, &HistoryMessageModel::failed, this,
            [this](const Error &error) { Q_EMIT notified(Banner::Kind::Error, sentences::ofError(error)); });
    connect(m_messages, &HistoryMessageModel::listingChanged, this, [this] {
        if (const qsizetype row = m_selectsEntry ? m_messages->keys().indexOf(m_entry) : -1; row >= 0) {
            m_selectsEntry = false;
            m_table->selectionModel()->setCurrentIndex(m_messages->index(int(row), 0),
                                                       QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        }
        updateUnfinished();
    });
    connect(m_messages, &HistoryMessageModel::dataChanged, this, &ActionPane::updateMessage);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &ActionPane::updateMessage);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, &ActionPane::updateUnfinished);
    connect(&workspace, &Workspace::currentChanged, this, &ActionPane::setSession);
    setSession(workspace.current());
}

void ActionPane::buildLayout()
{
    style::setFont(m_title, style::Text::PaneTitle);
    style::setMuted(m_subtitle);
    m_resume->setProperty(theme::primary, true);
    m_restore->setProperty(theme::primary, true);
    auto *titles = nestedColumn(0);
    titles->addWidget(m_title);
    titles->addWidget(m_subtitle);
    auto *heading = nestedRow(style::gap);
    heading->addLayout(titles, 1);
    for (QWidget *control :
         std::initializer_list<QWidget *>{m_outcomes, m_connect, m_abandon, m_resume, m_redrive, m_restore})
        heading->addWidget(control);
    auto *splitter = namedWidget<QSplitter>("historyMessageSplitter"_L1, this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_table);
    splitter->addWidget(m_view);
    m_view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // A long error must not enlarge the window.
    splitter->setSizes({5800, 4200}); // in proportion
    QVBoxLayout *column = innerColumn(this, style::gap);
    column->setContentsMargins(0, style::gap, 0, 0);
    column->addLayout(heading);
    column->addWidget(m_details);
    column->addLayout(m_progressSlot);
    column->addWidget(m_resolve);
    column->addWidget(splitter, 1);
}

void ActionPane::connectButtons()
{
    connect(m_restore, &QPushButton::clicked, this, [this] { request(Target::Dlq); });
    connect(m_redrive, &QPushButton::clicked, this, [this] { request(Target::Consumers); });
    connect(m_connect, &QPushButton::clicked, this, [this] { Q_EMIT connectRequested(QString(m_otherConnection)); });
    connect(m_resume, &QPushButton::clicked, this,
            [this] { Q_EMIT resumeRequested(m_action.value_or(ActionRow()).run()); });
    connect(m_abandon, &QPushButton::clicked, this,
            [this] { Q_EMIT abandonRequested(m_action.value_or(ActionRow()).run()); });
    connect(m_resolve, &ResolveBar::notified, this, &ActionPane::notified);
    connect(m_resolve, &ResolveBar::resolved, this, &ActionPane::resolved);
}

void ActionPane::setSession(Session *session)
{
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    m_resolve->setSession(session);
    if (session) {
        connect(session, &Session::permissionsChanged, this, &ActionPane::updateUnfinished);
        connect(session, &Session::stateChanged, this, &ActionPane::updateUnfinished);
    }
    updateUnfinished();
}

void ActionPane::showActions(const std::vector<RedriveId> &actions, ProgressPane *progress, qint64 entry)
{
    if (actions == m_actions && progress == m_progress && entry == 0 && m_messages->source() == sourceOfActions())
        return;
    if (std::exchange(m_actions, actions) != actions)
        m_action.reset();
    m_entry = entry;
    m_selectsEntry = entry != 0;
    setProgress(progress);
    listMessages();
}

void ActionPane::showMatches(const TrashQuery &query)
{
    m_actions.clear();
    m_action.reset();
    m_selectsEntry = false;
    setProgress(nullptr);
    m_messages->setSource(query);
}

void ActionPane::setAction(const ActionRow *action)
{
    m_action = action ? std::optional(*action) : std::nullopt;
    updateMessage();
}

void ActionPane::setOutcomes(actionhistory::Outcomes which)
{
    m_outcomes->setCurrentIndex(int(which));
}

actionhistory::Outcomes ActionPane::outcomes() const
{
    return actionhistory::Outcomes(m_outcomes->currentIndex());
}

void ActionPane::setProgress(ProgressPane *progress)
{
    if (m_progress && m_progress != progress) {
        m_progressSlot->removeWidget(m_progress);
        m_progress->hide();
    }
    if (std::exchange(m_progress, progress) != progress && progress) {
        m_progressSlot->addWidget(progress);
        progress->show();
    }
}

HistoryMessageModel::Source ActionPane::sourceOfActions() const
{
    // A resumed run holds only the rest of its messages.
    const auto *pane = qobject_cast<RunPane *>(m_progress);
    if (pane && pane->run() && m_entry == 0 && (pane->isOpen() || !pane->isResumed()))
        return HistoryMessageModel::LiveRun(pane->run());
    return m_actions;
}

void ActionPane::listMessages()
{
    m_messages->setSource(sourceOfActions(), outcomes(), m_entry);
}

QList<qint64> ActionPane::selectedKeys() const
{
    QList<qint64> keys;
    for (const QItemSelectionRange &range : m_table->selectionModel()->selection())
        keys += m_messages->keys().mid(range.top(), range.height());
    return keys;
}

QList<qint64> ActionPane::chosenKeys() const
{
    return m_table->selectionModel()->hasSelection() ? selectedKeys() : m_messages->keys();
}

const HistoryMessage *ActionPane::currentMessage() const
{
    return m_messages->rowAt(std::max(0, m_table->currentIndex().row()));
}

QCoro::Task<> ActionPane::request(Target target)
{
    const QPointer self(this);
    const auto entries = co_await m_messages->entriesOf(chosenKeys());
    if (self && target == Target::Dlq)
        Q_EMIT restoreRequested(entries);
    else if (self)
        Q_EMIT redriveRequested(entries);
}

QString ActionPane::searchState() const
{
    const QString count = QLocale().toString(m_messages->rowCount());
    QString state
        = m_messages->canFetchMore({}) ? tr("%1 shown, scroll for more").arg(count) : tr("%1 shown").arg(count);
    if (m_messages->isListing())
        state = m_messages->searchedBackTo() == 0
            ? tr("Searching…")
            : tr("%1 found, searched back to %2…").arg(count, DisplayTime::dateTime(m_messages->searchedBackTo()));
    if (m_messages->untested() > 0)
        state += u" · "_s
            + tr("%Ln message(s) not fully searched: erased, encrypted or not decodable", nullptr,
                 int(m_messages->untested()));
    return state;
}

QString ActionPane::whyNotResume() const
{
    return m_action && m_action->isInterrupted() ? runtexts::whyNotResume(m_action->run(), m_session) : QString();
}

void ActionPane::updateHeading()
{
    QStringList subtitle;
    QStringList details;
    if (const auto *query = std::get_if<TrashQuery>(&m_messages->source())) {
        m_title->setText(query->scope == HistoryScope::Trash ? tr("Messages in the trash") : tr("Matching messages"));
        subtitle += searchState();
    } else if (m_action) {
        const RedriveSummary &summary = m_action->action.summary;
        const RunRecord &run = summary.run;
        m_title->setText(actiontexts::title(*m_action));
        subtitle += {DisplayTime::dateTime(run.at), visible(run.who), visible(run.name),
                     run.id != 0 ? tr("run %1").arg(run.id) : QString()};
        if (m_action->action.changesPayloads)
            subtitle += runtexts::patch(summary.note);
        // A pane has the result itself, and the message view that of a single action.
        if (const RunStatus status = runstatus::of(summary, QDateTime::currentMSecsSinceEpoch());
            !m_progress && (run.id != 0 || summary.verdict()))
            details += {u"%1. %2"_s.arg(status.text, status.hint).trimmed(), whyNotResume()};
        details += actiontexts::possibleDuplicates(*m_action);
    } else {
        m_title->setText(m_progress                 ? m_progress->windowTitle()
                             : m_actions.size() > 1 ? tr("%Ln action(s)", nullptr, int(m_actions.size()))
                                                    : QString());
    }
    subtitle.removeAll(QString());
    details.removeAll(QString());
    m_subtitle->setText(subtitle.join(u" · "_s));
    showLine(m_details, details.join(u' '));
}

void ActionPane::updateMessage()
{
    if (const HistoryMessage *message = currentMessage(); message && !isOfAll(message->stored.entry.action))
        m_view->showLetter(message->stored, message->label.name);
    else
        m_view->showNone(message ? message->details : QString());
    updateHeading();
    updateButtons();
}

void ActionPane::updateButtons()
{
    const bool isSearch = std::holds_alternative<TrashQuery>(m_messages->source());
    const bool isInterrupted = m_action && m_action->isInterrupted();
    const HistoryMessage *message = currentMessage();
    const TrashedLetter stored = message ? message->stored : TrashedLetter();
    m_outcomes->setVisible(!isSearch && (m_actions.size() > 1 || (m_action && m_action->run().id != 0)));
    m_abandon->setVisible(isInterrupted);
    m_resume->setVisible(isInterrupted);
    m_resume->setEnabled(whyNotResume().isEmpty());
    m_table->setColumnHidden(HistoryMessageModel::When, !m_messages->spansActions());

    // The review names what it leaves out, so the current message stands for a selection.
    const bool hasSelection = m_table->selectionModel()->hasSelection();
    const bool isDelete = stored.entry.action == RedriveAction::Remove || wasTakenAlong(stored.entry);
    const bool isOurs = stored.entry.computer.isEmpty();
    const bool isOffered
        = isOurs && (hasSelection || (isDelete && !isInterrupted && !(m_action && m_action->isRecovered)));
    const QString whyNot
        = hasSelection || !isSearch ? trashtexts::whyNotPutBack(stored) : tr("No message is selected.");
    m_redrive->setVisible(isOffered && fateOf(stored.entry));
    m_restore->setVisible(isOffered && isRestorable(stored.entry));
    for (QPushButton *button : {m_redrive, m_restore}) {
        button->setEnabled(whyNot.isEmpty());
        button->setToolTip(PlainLabel::literalToolTip(whyNot));
    }

    const bool isUnfinished = isOurs && stored.entry.id != 0 && isOpen(stored.entry.step);
    const QString broker = isInterrupted ? m_action->run().broker : stored.entry.broker;
    m_otherConnection = isInterrupted ? m_action->run().connection : stored.entry.connection;
    const auto profile = m_workspace && (isInterrupted || isUnfinished) && (!m_session || m_session->broker() != broker)
        ? m_workspace->profiles().find(m_otherConnection)
        : nullptr;
    m_connect->setVisible(profile != nullptr);
    if (profile)
        m_connect->setText(tr("Open “%1”").arg(actionText(visible(profile->name))));
}

void ActionPane::updateUnfinished()
{
    const QList<JournalEntry> unfinished = m_session ? m_session->policy().unfinished() : QList<JournalEntry>();
    auto entries = unfinished.isEmpty() ? std::vector<JournalEntry>() : m_messages->among(unfinished, chosenKeys());
    m_table->setColumnHidden(HistoryMessageModel::CopyId,
                             m_outcomes->currentIndex() != int(actionhistory::Outcomes::Unfinished));
    m_resolve->setEntries(std::move(entries));
    updateMessage();
}

} // namespace dlo
