// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/maintenancebar.h"

#include "journal/trash/journalarchive.h"
#include "journal/trash/trashkeeper.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/common/text/trashtexts.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QFileDialog *exportDialog(const QString &title, const QString &filter, const QString &name, const QString &suffix,
                          QWidget *parent)
{
    auto *dialog = saveFileDialog("trashFileDialog"_L1, title, parent);
    dialog->setNameFilter(filter);
    dialog->setDefaultSuffix(suffix);
    dialog->selectFile(u"%1-%2.%3"_s.arg(name, QDate::currentDate().toString(Qt::ISODate), suffix));
    return dialog;
}

Banner::Kind bannerKindOfExport(const Error &error)
{
    return error.kind == ErrorKind::Cancelled ? Banner::Kind::Info : Banner::Kind::Error;
}

} // namespace

MaintenanceBar::MaintenanceBar(JournalArchive &archive, TrashKeeper &keeper, Selection selection, QWidget *parent)
    : QWidget(parent)
    , m_archive(&archive)
    , m_keeper(&keeper)
    , m_selection(std::move(selection))
    , m_amount(elidedLabel("trashAmount"_L1, this))
    , m_work(elidedLabel("trashWorking"_L1, this))
    , m_progress(progressBar("trashProgress"_L1, tr("Progress"), this))
    , m_stopWork(plainButton("trashStop"_L1, tr("Stop"), this))
    , m_rule(plainButton("trashRule"_L1, tr("Retention…"), this))
    , m_empty(plainButton("trashEmptyNow"_L1, tr("Empty trash…"), this))
{
    style::setMuted(m_amount);
    m_progress->setFixedSize(12 * style::gap, style::gap);
    auto *row = innerRow(this, style::gap);
    row->addWidget(m_amount, 3);
    row->addWidget(m_work, 1);
    for (QWidget *control : std::initializer_list<QWidget *>{m_progress, m_stopWork, m_rule, m_empty})
        row->addWidget(control);
    setUpDelay(m_countLater, std::chrono::milliseconds(400), this, &MaintenanceBar::count);
    for (const auto change : {&JournalArchive::changed, &JournalArchive::emptied})
        connect(&archive, change, &m_countLater, qOverload<>(&QTimer::start));
    connect(&keeper, &TrashKeeper::ruleChanged, this, &MaintenanceBar::updateControls);
    connect(m_stopWork, &QPushButton::clicked, this, [this] { m_stop.request_stop(); });
    connect(m_empty, &QPushButton::clicked, this, &MaintenanceBar::askToEmpty);
    connect(m_rule, &QPushButton::clicked, this, &MaintenanceBar::retentionRequested);
    updateControls();
}

MaintenanceBar::~MaintenanceBar()
{
    m_stopCount.request_stop();
    m_stop.request_stop();
}

void MaintenanceBar::setTrashShown(bool shown)
{
    if (std::exchange(m_isTrashShown, shown) == shown)
        return;
    m_survey.reset();
    updateControls();
    count();
}

void MaintenanceBar::updateControls()
{
    setVisible(m_isTrashShown || m_isWorking);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_work, m_progress, m_stopWork})
        widget->setVisible(m_isWorking);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_amount, m_rule, m_empty})
        widget->setVisible(m_isTrashShown);
    m_empty->setEnabled(!m_isWorking && m_survey && m_survey->emptiable() > 0);
    if (m_keeper)
        m_amount->setText((m_survey ? tr("In the trash: %1.").arg(trashtexts::amount(*m_survey)) + u' ' : QString())
                          + trashtexts::rule(m_keeper->rule()));
}

QCoro::Task<> MaintenanceBar::count()
{
    m_stopCount.request_stop();
    m_stopCount = std::stop_source();
    if (!m_archive || !m_isTrashShown)
        co_return;
    const std::stop_token stop = m_stopCount.get_token(); // The destructor stops it too.
    const auto survey = co_await m_archive->survey(stop);
    if (stop.stop_requested() || !survey)
        co_return;
    m_survey = *survey;
    updateControls();
}

void MaintenanceBar::askToEmpty()
{
    if (!m_survey)
        return;
    const QList<qint64> selected = m_selection();
    auto *box
        = questionBox("trashEmptyQuestion", QMessageBox::Warning, tr("Empty the trash?"), tr("Empty the trash?"), this);
    QStringList lines{tr("In the trash: %1.").arg(trashtexts::amount(*m_survey))};
    if (!selected.isEmpty())
        lines << tr("%Ln message(s) selected.", nullptr, int(selected.size()));
    if (m_survey->open > 0)
        lines << tr("%Ln message(s) with an unfinished action will be kept.", nullptr, int(m_survey->open));
    lines << tr("Payloads, headers and errors are permanently deleted, and the messages can no longer be republished. "
                "This cannot be undone. The journal still records who sent or deleted them and when.");
    box->setInformativeText(lines.join("\n\n"_L1));
    if (!selected.isEmpty()) {
        auto *some = addAnswer(box, "trashEmptySelected", tr("Delete &selected"));
        connect(some, &QPushButton::clicked, this, [this, selected] { empty(selected); });
    }
    auto *all = addAnswer(box, "trashEmptyAll", tr("Delete &all"));
    connect(all, &QPushButton::clicked, this, [this] { empty(std::nullopt); });
    box->open();
}

QCoro::Task<> MaintenanceBar::empty(std::optional<QList<qint64>> entries)
{
    if (m_isWorking || !m_archive)
        co_return;
    const QPointer self(this);
    setWork(tr("Emptying the trash…"));
    auto emptying = entries ? m_archive->empty({entries->cbegin(), entries->cend()}, m_stop.get_token())
                            : m_archive->emptyAll(m_stop.get_token());
    const auto done = co_await emptying;
    if (!self)
        co_return;
    setWork({});
    if (done)
        Q_EMIT notified(done->spared > 0 ? Banner::Kind::Warning : Banner::Kind::Success, trashtexts::ofEmptied(*done));
    else
        Q_EMIT notified(Banner::Kind::Error, sentences::ofError(done.error()));
}

void MaintenanceBar::askToExportJournal()
{
    if (m_isWorking)
        return;
    auto *dialog
        = exportDialog(tr("Export journal"), tr("Full journal, JSON Lines (*.jsonl)"), u"journal"_s, u"jsonl"_s, this);
    connect(dialog, &QFileDialog::fileSelected, this, &MaintenanceBar::exportJournal);
    dialog->open();
}

void MaintenanceBar::askToExportCsv(const HistoryExport &what)
{
    if (m_isWorking)
        return;
    auto *dialog = exportDialog(tr("Export history"), tr("CSV table (*.csv)"), u"history"_s, u"csv"_s, this);
    connect(dialog, &QFileDialog::fileSelected, this, [this, what](const QString &file) { exportCsv(what, file); });
    dialog->open();
}

QCoro::Task<> MaintenanceBar::exportJournal(QString file)
{
    if (m_isWorking || !m_archive)
        co_return;
    const QPointer self(this);
    setWork(tr("Exporting…"));
    const auto outcome = co_await m_archive->exportJournal({.file = file,
                                                            .replace = true,
                                                            .program = QCoreApplication::applicationVersion(),
                                                            .at = QDateTime::currentMSecsSinceEpoch()},
                                                           m_stop.get_token(), progressSlot());
    if (!self)
        co_return;
    setWork({});
    Q_EMIT notified(outcome.error ? bannerKindOfExport(*outcome.error) : Banner::Kind::Success,
                    trashtexts::ofExport(outcome, file));
}

QCoro::Task<> MaintenanceBar::exportCsv(HistoryExport what, QString file)
{
    if (m_isWorking)
        co_return;
    const QPointer self(this);
    setWork(tr("Exporting…"));
    const auto rows = co_await exportHistory(m_archive, what, file, m_stop.get_token(), progressSlot());
    if (!self)
        co_return;
    setWork({});
    if (rows)
        Q_EMIT notified(
            Banner::Kind::Success,
            {tr("Exported %Ln row(s) to %1.", nullptr, int(*rows)).arg(visible(QDir::toNativeSeparators(file))), {}});
    else
        Q_EMIT notified(bannerKindOfExport(rows.error()), trashtexts::ofExport({.error = rows.error()}, file));
}

std::function<void(qint64, qint64)> MaintenanceBar::progressSlot()
{
    return [self = QPointer(this)](qint64 done, qint64 all) {
        constexpr int whole = 1000;
        if (self && all > 0) {
            self->m_progress->setRange(0, whole);
            self->m_progress->setValue(int(done * whole / all));
        }
    };
}

void MaintenanceBar::setWork(const QString &text)
{
    m_isWorking = !text.isEmpty();
    m_stop = std::stop_source();
    m_progress->setRange(0, 0);
    m_work->setText(text);
    updateControls();
}

} // namespace dlo
