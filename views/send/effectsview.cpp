// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/effectsview.h"

#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/preflightsentences.h"
#include "views/common/visibletext.h"

#include <QGridLayout>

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
    for (int row = 0; row < lines.size(); ++row) {
        const bool warns = warnings.value(row);
        auto *mark = new QLabel(warns ? u"⚠"_s : u"•"_s, m_rows);
        mark->setTextFormat(Qt::PlainText);
        mark->setFixedWidth(16);
        mark->setAlignment(Qt::AlignTop | Qt::AlignHCenter);
        auto own = mark->palette();
        own.setColor(QPalette::WindowText,
                     warns ? colours::accent(colours::State::Warning, palette()) : colours::muted(palette()));
        mark->setPalette(own);
        grid->addWidget(mark, row, 0, Qt::AlignTop);
        grid->addWidget(new PlainLabel(lines.at(row), PlainLabel::Fit::Wrap, m_rows), row, 1);
    }
    m_grid->addWidget(m_rows, 0, 0);
    // At once, so that a dialog can fit its height to the new lines.
    m_rows->show();
    m_grid->activate();
}

} // namespace dlo
