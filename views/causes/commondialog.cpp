// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/commondialog.h"

#include "letters/groups/searchline.h"
#include "views/causes/commonrows.h"
#include "views/common/dialogparts.h"
#include "views/common/rowtable.h"
#include "views/common/theme.h"

#include <QDialogButtonBox>
#include <QLocale>
#include <QPushButton>
#include <QThreadPool>
#include <QVBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString number(qint64 value)
{
    return QLocale().toString(value);
}

} // namespace

CommonDialog::CommonDialog(const QString &of, QWidget *parent)
    : QDialog(parent)
    , m_rows(new CommonRows(this))
    , m_answer(wrappedLabel("commonAnswer"_L1, this))
    , m_whyNot(wrappedLabel("commonWhyNot"_L1, this))
    , m_table(new QTableView(this))
    , m_filter(new QPushButton(tr("&Apply as filter"), this))
{
    setObjectName(u"commonDialog"_s);
    setWindowTitle(tr("Common fields"));
    setAttribute(Qt::WA_DeleteOnClose);
    build(of);
    connect(m_filter, &QPushButton::clicked, this, &CommonDialog::filter);
    connect(m_table, &QTableView::doubleClicked, this, &CommonDialog::filter); // Enter goes to the default button
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &CommonDialog::reflectRow);
    reflectRow();
}

void CommonDialog::build(const QString &of)
{
    auto *title = elidedLabel("commonTitle"_L1, this, of);
    setFontWeight(title, QFont::Bold);
    m_table->setObjectName(u"commonTable"_s);
    m_table->setAccessibleName(tr("Common fields"));
    m_table->setModel(m_rows);
    setUpRowTable(m_table);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    QHeaderView *header = m_table->horizontalHeader();
    const int wide = m_table->fontMetrics().averageCharWidth();
    for (const auto &[column, characters] :
         {std::pair(CommonRows::Field, 32), std::pair(CommonRows::InGroup, 14), std::pair(CommonRows::InRest, 16)})
        header->resizeSection(column, wide * characters);
    header->setSectionResizeMode(CommonRows::Value, QHeaderView::Stretch);
    m_filter->setObjectName(u"commonFilter"_s);
    m_filter->setProperty(theme::primary, true);
    m_filter->setDefault(true);
    m_filter->setToolTip(tr("Show only messages that match the selected row (Enter)"));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->addButton(m_filter, QDialogButtonBox::ActionRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *column = new QVBoxLayout(this);
    column->addWidget(title);
    column->addWidget(m_answer);
    column->addWidget(m_table, 1);
    column->addWidget(m_whyNot);
    column->addWidget(buttons);
    resize(wide * 110, fontMetrics().height() * 24);
}

void CommonDialog::ask(CommonQuestion question)
{
    m_answer->setText(tr("Comparing…"));
    auto &pool = *QThreadPool::globalInstance();
    m_job.start(
        pool, this,
        [question = std::move(question), &pool](const std::atomic_bool &cancelled) {
            return findCommonFields(question, pool, cancelled);
        },
        [this](const CommonFields &common) { showAnswer(common); });
}

QString CommonDialog::answer(const CommonFields &common)
{
    if (common.group < 2)
        return tr("At least two messages are needed to find common fields.");
    if (common.rest == 0)
        return tr("No other messages are loaded to compare these with.");
    const bool isWhole = common.groupRead == common.group && common.restRead == common.rest;
    const QString compared = isWhole
        ? tr("Compared %1 messages with %Ln other(s).", nullptr, int(common.rest)).arg(number(common.group))
        : tr("Compared evenly spaced samples: %1 of these %2 messages and %3 of the other %4.")
              .arg(number(common.groupRead), number(common.group), number(common.restRead), number(common.rest));
    if (common.fields.empty())
        return compared + u' ' + tr("No common field sets them apart from the rest.");
    return compared + u' ' + tr("These fields match at least 90% of them and far fewer of the rest:");
}

void CommonDialog::showAnswer(const CommonFields &common)
{
    m_rows->setFields(common.fields);
    m_answer->setText(answer(common));
    if (m_rows->rowCount() > 0)
        m_table->setCurrentIndex(m_rows->index(0, 0));
    m_table->setFocus(Qt::OtherFocusReason);
    reflectRow();
}

void CommonDialog::reflectRow()
{
    const CommonField *field = m_rows->field(m_table->currentIndex().row());
    const bool has = field && searchline::ofCommon(*field);
    m_filter->setEnabled(has);
    m_whyNot->setText(field && !has ? tr("This row cannot be expressed as a filter.") : QString());
}

void CommonDialog::filter()
{
    const CommonField *field = m_rows->field(m_table->currentIndex().row());
    const auto clause = field ? searchline::ofCommon(*field) : std::nullopt;
    if (clause)
        Q_EMIT filterRequested(*clause);
}

} // namespace dlo
