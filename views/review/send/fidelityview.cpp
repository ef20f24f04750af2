// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/fidelityview.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/fidelitysentences.h"

#include <QDialog>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QTableWidget>
#include <QVBoxLayout>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QTableWidget *tableOf(const Fidelity &fidelity, QWidget *parent)
{
    auto *table = new QTableWidget(int(fidelity.size()), 3, parent);
    table->setObjectName("fidelityTable"_L1);
    table->setAccessibleName(FidelityView::tr("Differences from the original"));
    table->setHorizontalHeaderLabels(
        {FidelityView::tr("Property"), FidelityView::tr("Result"), FidelityView::tr("Reason")});
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setTabKeyNavigation(false);
    table->setWordWrap(true);
    for (int row = 0; row < int(fidelity.size()); ++row) {
        const auto &difference = fidelity[std::size_t(row)];
        const std::array texts{difference.why == FateReason::DeduplicationId
                                   ? FidelityView::tr("Deduplication ID (FIFO)")
                                   : sentences::trait(difference.what),
                               sentences::fate(difference.fate), sentences::fateReason(difference.why)};
        for (int column = 0; column < 3; ++column) {
            auto *item = new QTableWidgetItem(texts[std::size_t(column)]);
            item->setTextAlignment(Qt::AlignLeading | Qt::AlignVCenter);
            if (column == 1 && difference.fate == Fate::Lost) {
                auto font = item->font();
                font.setBold(true);
                item->setFont(font);
            }
            table->setItem(row, column, item);
        }
    }
    for (const int column : {0, 1})
        table->horizontalHeader()->setSectionResizeMode(column, QHeaderView::ResizeToContents);
    table->horizontalHeader()->setSectionResizeMode(2, QHeaderView::Stretch);
    table->horizontalHeader()->setHighlightSections(false);
    table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    table->verticalHeader()->hide();
    table->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents); // at most one row a trait
    return table;
}

} // namespace

FidelityView::FidelityView(QWidget *parent)
    : QWidget(parent)
    , m_line(wrappedLabel("fidelityLine"_L1, this))
    , m_more(plainButton("fidelityMore"_L1, tr("Sho&w differences…"), this))
{
    m_more->setToolTip(tr("Show how and why the delivered message differs from the original"));
    auto *row = innerRow(this, 8);
    row->addWidget(m_line, 1);
    row->addWidget(m_more, 0, Qt::AlignTop);
    hide();
    connect(m_more, &QPushButton::clicked, this, &FidelityView::openTable);
}

void FidelityView::showFidelity(const Fidelity &fidelity)
{
    if (fidelity == m_fidelity)
        return;
    m_fidelity = fidelity;
    const auto line = sentences::fidelityLine(fidelity);
    m_line->setText(line.isEmpty() ? tr("None. The message arrives unchanged.") : line);
    m_more->setAccessibleDescription(m_line->fullText());
    setVisible(!fidelity.empty());
}

void FidelityView::openTable()
{
    if (m_table)
        return raiseWindow(m_table);
    auto *dialog = new QDialog(this);
    m_table = dialog;
    setUpDialog(dialog, "fidelityDialog"_L1, tr("Differences from the original"));
    auto *column = dialogColumn(dialog);
    column->addWidget(new PlainLabel(tr("Consumers receive a new message, not the dead letter itself."),
                                     PlainLabel::Fit::Wrap, dialog));
    column->addWidget(tableOf(m_fidelity, dialog), 1);
    column->addWidget(closeButtonRow("fidelityClose"_L1, dialog));
    dialog->resize(680, 400);
    dialog->open();
}

} // namespace dlo
