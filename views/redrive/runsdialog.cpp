// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runsdialog.h"

#include "journal/journal.h"
#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/rowtable.h"
#include "views/redrive/columnfitter.h"
#include "views/redrive/pastrundialog.h"
#include "views/redrive/runlistmodel.h"
#include "views/redrive/runstatus.h"
#include "views/text/runtexts.h"

#include <QCheckBox>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

RunsDialog::RunsDialog(Journal &journal, Session *session, QWidget *parent)
    : QDialog(parent)
    , m_journal(journal)
    , m_runs(new RunListModel(this))
    , m_banner(hiddenBanner("runsBanner"_L1, this))
    , m_table(new QTableView(this))
    , m_empty(wrappedLabel("runsEmpty"_L1, this))
    , m_details(wrappedLabel("runsDetails"_L1, this))
    , m_onlyDied(checkBox("runsOnlyDied"_L1, tr("Only runs with repeat &failures"), this))
    , m_goOn(plainButton("runsGoOn"_L1, tr("&Resume…"), this))
    , m_giveUp(plainButton("runsGiveUp"_L1, tr("&Abandon…"), this))
    , m_messages(plainButton("runsMessages"_L1, tr("&Messages…"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName("runsDialog"_L1);
    setWindowTitle(tr("Runs"));
    buildLayout();
    setUpDelay(m_later, std::chrono::milliseconds(500), this, &RunsDialog::read);
    m_poll.start(std::chrono::seconds(5));
    connect(&m_poll, &QTimer::timeout, this, &RunsDialog::read);
    connect(&journal, &Journal::changed, this, [this] {
        if (!m_later.isActive())
            m_later.start();
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] { reflect(); });
    connect(m_runs, &QAbstractItemModel::dataChanged, this, [this] { reflect(); });
    connect(m_messages, &QPushButton::clicked, this, [this] {
        if (const auto run = current())
            (new PastRunDialog(m_journal, *run, this))->open();
    });
    connect(m_table, &QAbstractItemView::doubleClicked, m_messages, &QPushButton::click);
    connect(m_goOn, &QPushButton::clicked, this, [this] {
        if (const auto run = current())
            Q_EMIT resumeRequested(*run);
    });
    connect(m_giveUp, &QPushButton::clicked, this, [this] {
        if (const auto run = current())
            Q_EMIT giveUpRequested(*run);
    });
    setSession(session);
    read();
    m_table->setFocus();
    resize(QSize(1300, 480).boundedTo(screen()->availableSize()));
}

void RunsDialog::buildLayout()
{
    m_table->setObjectName("runsTable"_L1);
    m_table->setAccessibleName(tr("Runs"));
    m_table->setModel(m_runs);
    setUpRowTable(m_table);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    new ColumnFitter(m_table, RunListModel::Patch);
    m_empty->setText(tr("No runs yet. To start one, select several messages and choose Redrive or Delete. "
                        "Interrupted runs can be resumed here."));
    m_onlyDied->hide();
    connect(m_onlyDied, &QCheckBox::toggled, this, &RunsDialog::fill);
    auto *ways = new QHBoxLayout;
    ways->setSpacing(8);
    for (auto *button : {m_goOn, m_giveUp, m_messages})
        ways->addWidget(button);
    ways->addStretch(1);
    auto *column = dialogColumn(this);
    column->addWidget(m_banner);
    column->addWidget(m_onlyDied);
    column->addWidget(m_empty);
    column->addWidget(m_table, 1);
    column->addWidget(m_details);
    column->addLayout(ways);
    column->addStretch(0);
    column->addWidget(closeButtonRow("runsClose"_L1, this));
}

void RunsDialog::setSession(Session *session)
{
    if (m_session)
        disconnect(m_session, nullptr, this, nullptr);
    m_session = session;
    if (session) {
        connect(session, &Session::stateChanged, this, &RunsDialog::reflect);
        connect(session, &Session::permissionsChanged, this, &RunsDialog::reflect);
    }
    reflect();
}

std::optional<RunRecord> RunsDialog::current() const
{
    const auto index = m_table->currentIndex();
    return index.isValid() ? std::optional(m_runs->run(index.row())) : std::nullopt;
}

void RunsDialog::say(const sentences::Message &message)
{
    m_banner->show(Banner::Kind::Error, message);
}

QCoro::Task<void> RunsDialog::read()
{
    if (m_reading)
        co_return m_later.start();
    m_reading = true;
    const QPointer<RunsDialog> self(this);
    auto runs = co_await redrivesummary::runs(&m_journal);
    if (!self)
        co_return;
    m_reading = false;
    if (!runs) {
        say(sentences::ofError(runs.error()));
        co_return;
    }
    m_all = *std::move(runs);
    fill();
}

//! Those that are to be shown; the chosen one stays chosen while it is there.
void RunsDialog::fill()
{
    const auto before = current();
    const bool anyDied = std::ranges::any_of(m_all, [](const RedriveSummary &each) { return each.run.diedAgain > 0; });
    m_onlyDied->setVisible(anyDied);
    std::vector<RedriveSummary> shown = m_all;
    if (anyDied && m_onlyDied->isChecked())
        std::erase_if(shown, [](const RedriveSummary &each) { return each.run.diedAgain == 0; });
    m_runs->setRuns(std::move(shown));
    int row = before ? m_runs->rowOf(before->id) : -1;
    for (int i = 0; i < m_runs->rowCount() && row < 0; ++i)
        row = RunListModel::isInterrupted(m_runs->run(i)) ? i : -1;
    if (row < 0 && m_runs->rowCount() > 0)
        row = 0;
    if (row >= 0 && (!before || m_table->currentIndex().row() != row))
        m_table->selectRow(row);
    reflect();
    if (!before && row >= 0) // while the table was hidden, the focus may have gone to Close
        m_table->setFocus();
}

void RunsDialog::reflect()
{
    const bool any = m_runs->rowCount() > 0;
    m_empty->setVisible(!any);
    m_table->setVisible(any);
    const auto run = current();
    const bool interrupted = run && RunListModel::isInterrupted(*run);
    m_messages->setVisible(any);
    m_goOn->setVisible(any);
    m_giveUp->setVisible(any);
    const auto whyNot = run ? runtexts::whyNotResume(*run, m_session) : QString();
    m_goOn->setEnabled(interrupted && whyNot.isEmpty());
    m_giveUp->setEnabled(interrupted);
    QStringList lines;
    if (run) {
        const RedriveSummary &summary = m_runs->summary(m_table->currentIndex().row());
        const QString outcome = runstatus::outcome(summary);
        lines.append(interrupted ? tr("Last recorded: %1").arg(outcome) : outcome);
        if (!summary.note.patch.isEmpty())
            lines.append(tr("Patch: %1").arg(runtexts::patch(summary.note)));
        if (const auto verdict = summary.verdict())
            lines.append(u"%1. %2"_s.arg(verdict->text(), verdict->advice()).trimmed());
    }
    if (interrupted)
        lines.append(tr("Dead Letter Office exited before this run finished. Any actions with an unknown outcome are "
                        "in “Unfinished actions”."));
    if (interrupted && !whyNot.isEmpty())
        lines.append(whyNot);
    m_details->setText(lines.join(u'\n'));
}

} // namespace dlo
