// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/pastrundialog.h"

#include "masking/displaymask.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/rowtable.h"
#include "views/common/visibledelegate.h"
#include "views/redrive/columnfitter.h"
#include "views/redrive/pastrunmodel.h"
#include "views/text/sentences.h"

#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

PastRunDialog::PastRunDialog(Journal &journal, const RunRecord &run, QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName("pastRunDialog"_L1);
    setWindowTitle(tr("Messages of run %1").arg(run.id));

    MessageDecoder::Settings decoding = DisplayMask::decoderFor(run.connection).settings();
    if (!decoding.decoders) // The connection is closed or has been removed.
        decoding.decoders = offlineDecoder(journal.file(), run.broker).settings().decoders;
    auto *rows = new PastRunModel(journal, run, MessageDecoder(std::move(decoding)), this);

    auto *banner = hiddenBanner("pastRunBanner"_L1, this);
    auto *table = new QTableView(this);
    table->setObjectName("pastRunTable"_L1);
    table->setAccessibleName(tr("Messages in this run"));
    setUpRowTable(table);
    table->setModel(rows);
    table->setItemDelegate(new VisibleDelegate(table));
    table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    new ColumnFitter(table, PastRunModel::Details);
    auto *unlisted = wrappedLabel("pastRunUnlisted"_L1, this);
    unlisted->hide();
    auto *save = new RunExportButton([rows] { return rows->results(); }, this);
    save->setEnabled(false);

    auto *buttons = new QHBoxLayout;
    buttons->addWidget(save);
    buttons->addWidget(closeButtonRow("pastRunClose"_L1, this), 1);
    auto *column = dialogColumn(this);
    column->addWidget(table, 1);
    column->addWidget(unlisted);
    column->addWidget(banner);
    column->addLayout(buttons);

    connect(rows, &QAbstractItemModel::modelReset, this, [rows, save, unlisted, matched = run.counts.matched()] {
        save->setEnabled(rows->rowCount() > 0);
        if (const int others = int(matched) - rows->rowCount(); others > 0)
            showLine(unlisted, tr("Not listed: %Ln message(s) on which the run made no attempt.", nullptr, others));
    });
    connect(rows, &PastRunModel::failed, banner,
            [banner](const Error &error) { banner->show(Banner::Kind::Error, sentences::ofError(error)); });
    connect(save, &RunExportButton::finished, banner, [banner](const QString &sentence, bool isSaved) {
        banner->show(isSaved ? Banner::Kind::Info : Banner::Kind::Error, {sentence, {}});
    });
    resize(900, 480);
}

} // namespace dlo
