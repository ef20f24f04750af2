// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/runexportbutton.h"

#include "views/common/dialogparts.h"

#include <QFileDialog>
#include <QPointer>

using namespace Qt::StringLiterals;

namespace dlo {

RunExportButton::RunExportButton(std::function<RunResults()> results, QWidget *parent)
    : QPushButton(tr("Export CSV…"), parent)
    , m_results(std::move(results))
{
    setObjectName("runExport"_L1);
    setAutoDefault(false);
    connect(this, &QPushButton::clicked, this, [this] {
        m_isCancelled = m_isWriting;
        if (!m_isWriting)
            askForFile();
    });
}

void RunExportButton::askForFile()
{
    auto *dialog = saveFileDialog("runExportFile"_L1, tr("Export run results"), this);
    dialog->setNameFilter(tr("CSV table (*.csv)"));
    dialog->setDefaultSuffix(u"csv"_s);
    dialog->selectFile(u"run-%1.csv"_s.arg(m_results().run));
    connect(dialog, &QFileDialog::fileSelected, this, &RunExportButton::save);
    dialog->open();
}

QCoro::Task<> RunExportButton::save(QString path)
{
    const QPointer self(this);
    const RunResults results = m_results();
    m_isWriting = true;
    m_isCancelled = false;
    const auto written = co_await writeRunResults(results, path, [self, count = results.count](qsizetype done) {
        if (self && done > 0)
            self->setText(tr("Cancel export (%1%)").arg(100 * done / count));
        return self && !self->m_isCancelled;
    });
    if (!self)
        co_return;
    m_isWriting = false;
    setText(tr("Export CSV…"));
    if (written)
        Q_EMIT finished(tr("Exported %Ln result(s) to %1.", nullptr, int(results.count)).arg(path), true);
    else if (written.error().kind != ErrorKind::Cancelled)
        Q_EMIT finished(tr("Could not export to %1: %2").arg(path, written.error().serverText), false);
}

} // namespace dlo
