// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/effectsview.h"

#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/text/preflightsentences.h"
#include "views/text/visibletext.h"

#include <QGridLayout>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

EffectsView::EffectsView(QWidget *parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
}

void EffectsView::showReport(const PreflightReport &report)
{
    QStringList lines;
    QList<bool> warnings;
    QStringList usualRisks; // shown, but not counted as warnings
    const auto addNotes = [&](bool warning) {
        for (const ActionNote &note : report.notes) {
            if ((note.level != ActionNote::Level::Info) == warning) {
                lines.append(visible(note.text));
                warnings.append(warning);
            }
        }
    };
    addNotes(true);
    for (const auto effect : report.effects) {
        lines.append(sentences::effect(effect, report));
        warnings.append(mayHarm(effect));
        if (mayHarm(effect) && !isWarning(effect))
            usualRisks.append(lines.constLast());
    }
    addNotes(false);
    if (lines.isEmpty() && report.counts.of(RowState::Done) > 0)
        lines.append(tr("No side effects."));
    if (lines == m_lines)
        return;
    m_lines = lines;
    setAccessibleName(lines.join(u'\n'));

    delete m_rows; // a child of ours, replaced as a whole
    m_rows = new QWidget(this);
    auto *grid = new QGridLayout(m_rows);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(1, 1);
    const auto count = int(lines.size());
    const auto routine = int(warnings.count(false));
    auto *fold = new QToolButton(m_rows);
    fold->setObjectName("routineEffects"_L1);
    // A widget that is created late would be the last tab stop.
    QWidget *previous = previousInFocusChain();
    while (!(previous->focusPolicy() & Qt::TabFocus))
        previous = previous->previousInFocusChain();
    setTabOrder(previous, fold);
    fold->setAutoRaise(true);
    fold->setCheckable(true);
    fold->setChecked(m_isUnfolded);
    fold->setVisible(routine > 0);
    const auto showState = [this, fold, routine](bool isUnfolded) {
        m_isUnfolded = isUnfolded;
        fold->setText((isUnfolded ? u"▾ "_s : u"▸ "_s) + tr("%Ln routine effect(s)", nullptr, routine));
    };
    connect(fold, &QToolButton::toggled, this, showState);
    showState(m_isUnfolded);
    grid->addWidget(fold, count, 0, 1, 2, Qt::AlignLeading);
    for (int row = 0; row < count; ++row) {
        const bool warns = warnings.value(row);
        auto *mark = new QLabel(warns && !usualRisks.contains(lines.at(row)) ? u"⚠"_s : u"•"_s, m_rows);
        mark->setTextFormat(Qt::PlainText);
        mark->setFixedWidth(16);
        mark->setAlignment(Qt::AlignTop | Qt::AlignHCenter);
        setTextColour(mark, warns ? colours::accent(colours::State::Warning, palette()) : colours::muted(palette()));
        const QWidgetList cells{mark, new PlainLabel(lines.at(row), PlainLabel::Fit::Wrap, m_rows)};
        for (QWidget *cell : cells) {
            grid->addWidget(cell, warns ? row : count + 1 + row, cell == mark ? 0 : 1);
            if (!warns && routine > 0) {
                cell->setVisible(m_isUnfolded);
                connect(fold, &QToolButton::toggled, cell, &QWidget::setVisible);
            }
        }
    }
    m_grid->addWidget(m_rows, 0, 0);
    // At once, so that a dialog can fit its height to the new lines.
    m_rows->show();
    m_grid->activate();
}

} // namespace dlo
