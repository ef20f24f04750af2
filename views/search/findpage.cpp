// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findpage.h"

#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/pointerhold.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/search/coveragenotice.h"
#include "views/search/findactions.h"
#include "views/search/findtable.h"
#include "views/common/text/findtexts.h"
#include "views/common/text/visibletext.h"

#include <QAccessible>
#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

FindPage::FindPage(const FindActions &actions, QWidget *parent)
    : QWidget(parent)
    , m_model(new FindModel(this))
    , m_column(new QVBoxLayout(this))
    , m_heading(elidedLabel("findHeading", this))
    , m_progress(progressBar("findProgress", tr("Search progress"), this))
    , m_cancel(actionButton("findCancel", tr("Cancel"), actions.cancel, this))
    , m_field(namedWidget<QComboBox>("findField", tr("Field"), this))
    , m_export(actionButton("findExport", tr("Export CSV…"), actions.exportCsv, this))
    , m_redrive(actionButton("findRedrive", {}, actions.redrive, this))
    , m_counts(elidedLabel("findCounts", this))
    , m_searched(elidedLabel("findSearched", this))
    , m_notice(new CoverageNotice(actions, this))
    , m_table(new FindTable(*m_model, this))
    , m_sideEffects(hiddenBanner("findSideEffects", this))
{
    setObjectName(u"findPage"_s);
    setAccessibleName(tr("Search results"));
    m_model->setParent(m_table); // It has to outlive the view.
    m_field->setPlaceholderText(tr("Field"));
    m_field->setToolTip(tr("The field that holds the values, and how many of them it has"));
    m_table->addActions({actions.open, actions.redrive, actions.exportCsv});
    buildLayout();
    setRedriveCount(0, false);

    connect(m_field, &QComboBox::activated, this, [this] { Q_EMIT fieldChosen(m_field->currentData().toString()); });
    connect(m_table->pointerHold(), &PointerHold::heldChanged, m_notice, &CoverageNotice::setHeightHeld);
    auto *escape = new QShortcut(Qt::Key_Escape, this);
    escape->setContext(Qt::WidgetWithChildrenShortcut);
    connect(escape, &QShortcut::activated, this, [this, cancel = actions.cancel] {
        if (cancel->isEnabled())
            cancel->trigger();
        else
            m_table->clearSelection();
    });
}

void FindPage::buildLayout()
{
    style::setPageBackground(this);
    style::setFont(m_heading, style::Text::PageTitle);
    style::setMuted(m_counts);
    style::setMuted(m_searched);
    m_searched->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    m_progress->setFixedSize(12 * style::gap, style::gap);
    m_field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_field->setMinimumContentsLength(18);
    for (QPushButton *button : {m_cancel, m_export, m_redrive})
        button->setFocusPolicy(Qt::TabFocus); // A click leaves the focus in the results.
    m_redrive->setProperty(theme::primary, true);
    setRedriveCount(999, true); // The usual texts then move no other button.
    m_redrive->setMinimumWidth(m_redrive->sizeHint().width());

    auto *top = nestedRow(style::gap);
    top->addWidget(m_heading, 1);
    for (QWidget *control : std::initializer_list<QWidget *>{m_progress, m_cancel, m_field, m_export, m_redrive})
        top->addWidget(control);
    auto *figures = new QHBoxLayout;
    figures->addWidget(m_counts, 3);
    figures->addWidget(m_searched, 2);
    m_column->setContentsMargins(style::pageMargins);
    m_column->setSpacing(style::smallGap);
    m_column->addLayout(top);
    m_column->addLayout(figures);
    m_column->addSpacing(style::smallGap);
    m_column->addWidget(m_notice);
    m_column->addSpacing(style::smallGap);
    m_column->addWidget(m_table, 1);
    m_column->addWidget(m_sideEffects);
}

void FindPage::addFooter(QWidget *footer)
{
    m_column->addWidget(footer);
}

void FindPage::showSearch(const FindQuery &query, const FindCoverage &coverage)
{
    const FindResults &results = m_model->results();
    m_heading->setText(findtexts::title(query, results));
    m_counts->setText(findtexts::summary(results, coverage));
    // Without gaps, the notice has this text.
    showLine(m_searched,
             std::ranges::all_of(coverage.gaps, &FindGap::isNote) ? QString() : findtexts::progress(coverage));
    m_notice->setCoverage(coverage,
                          !coverage.isRunning && (results.rows.empty() || results.count(FindState::NotFound) > 0));
    m_field->setVisible(query.needsField());
    showFields();

    const bool hasFinished = !coverage.isRunning && !m_progress->isHidden();
    m_progress->setRange(0, int(coverage.dlqs) + 1);
    m_progress->setValue(int(coverage.searchedDlqs) + int(coverage.isHistorySearched));
    m_progress->setVisible(coverage.isRunning);
    m_cancel->setVisible(coverage.isRunning);
    if (hasFinished) {
        QAccessibleAnnouncementEvent announcement(this,
                                                  m_counts->fullText() + u". "_s + findtexts::notSearched(coverage));
        QAccessible::updateAccessibility(&announcement);
    }

    m_sideEffects->showIfChanged(Banner::Kind::Warning, {findtexts::sideEffects(coverage).join(u'\n'), {}});
}

//! While the list is open, its entries keep their places.
void FindPage::showFields()
{
    constexpr size_t maxFields = 50;
    const FindResults &results = m_model->results();
    const bool isOpen = m_field->view()->isVisible();
    if (!isOpen)
        m_field->clear();
    for (const FindField &field : results.fields | std::views::take(maxFields)) {
        const QString text
            = u"%1 (%2)"_s.arg(visible(findtexts::fieldName(field.path)), QLocale().toString(field.values));
        if (const int index = m_field->findData(field.path); index >= 0)
            m_field->setItemText(index, text);
        else
            m_field->addItem(text, field.path);
    }
    m_field->setCurrentIndex(m_field->findData(results.field));
    m_field->setEnabled(m_field->count() > 0);
}

void FindPage::setRedriveCount(qsizetype messages, bool isSelection)
{
    if (messages == 0)
        m_redrive->setText(tr("Redrive…"));
    else
        m_redrive->setText((isSelection ? tr("Redrive %L1 selected…") : tr("Redrive %L1…")).arg(messages));
}

} // namespace dlo
