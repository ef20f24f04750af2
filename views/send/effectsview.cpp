// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/effectsview.h"

#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/text/preflightsentences.h"

#include <QGridLayout>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
bool proposesMapping(const Finding &finding)
{
    return &finding.type() == &finding::unmappedFailure;
}

bool hasRemedyButton(const Finding &finding)
{
    return proposesMapping(finding) || &finding.type() == &finding::pacingLimited;
}
} // namespace

EffectsView::EffectsView(QWidget *parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
}

QToolButton *EffectsView::addButton(QLatin1StringView name)
{
    auto *button = new QToolButton(m_rows);
    button->setObjectName(name);
    // A widget that is created late would be the last tab stop.
    const auto buttons = m_rows->findChildren<QToolButton *>();
    QWidget *previous = buttons.size() > 1 ? buttons.at(buttons.size() - 2) : previousInFocusChain();
    while (!(previous->focusPolicy() & Qt::TabFocus))
        previous = previous->previousInFocusChain();
    setTabOrder(previous, button);
    return button;
}

//! \a fold shows and hides the line, unless it is null.
void EffectsView::addLine(QGridLayout *grid, const QString &text, bool isWarning, bool hasButton, QToolButton *fold)
{
    auto *mark = new QLabel(isWarning ? u"⚠"_s : u"•"_s, m_rows);
    mark->setTextFormat(Qt::PlainText);
    mark->setFixedWidth(16);
    mark->setAlignment(Qt::AlignTop | Qt::AlignHCenter);
    setTextColour(mark, isWarning ? colours::accent(colours::State::Warning, palette()) : colours::muted(palette()));
    const int row = grid->rowCount();
    auto *label = new PlainLabel(text, PlainLabel::Fit::Wrap, m_rows);
    label->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    const QWidgetList cells{mark, label};
    for (QWidget *cell : cells) {
        grid->addWidget(cell, row, cell == mark ? 0 : 1, 1, cell == mark || hasButton ? 1 : 2);
        if (fold) {
            cell->setVisible(m_isUnfolded);
            connect(fold, &QToolButton::toggled, cell, &QWidget::setVisible);
        }
    }
}

//! Puts a button beside the latest line if \a finding has one.
void EffectsView::offerRemedy(QGridLayout *grid, const Finding &finding, QToolButton *fold)
{
    if (!hasRemedyButton(finding))
        return;
    const bool isMapping = proposesMapping(finding);
    auto *accept = addButton(isMapping ? "acceptMapping"_L1 : "sendEverything"_L1);
    accept->setText(isMapping ? tr("Accept mapping") : tr("Send everything"));
    connect(accept, &QToolButton::clicked, this,
            isMapping ? &EffectsView::mappingAccepted : &EffectsView::unpacedRequested);
    grid->addWidget(accept, grid->rowCount() - 1, 2, Qt::AlignTop);
    if (fold) {
        accept->setVisible(m_isUnfolded);
        connect(fold, &QToolButton::toggled, accept, &QWidget::setVisible);
    }
}

void EffectsView::showReport(const PreflightReport &report)
{
    m_findings = report.findings; // equal texts may be about other rows
    QStringList lines;
    for (const Finding &finding : m_findings)
        lines.append(sentences::ofFinding(finding));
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
    const qsizetype warnings = m_findings.warnings();
    for (qsizetype at = 0; at < warnings; ++at) {
        const Finding &warning = m_findings.begin()[at];
        const bool canSkip = m_offersSkipping && report.isOfSome(warning);
        addLine(grid, lines.at(at), true, canSkip || hasRemedyButton(warning), nullptr);
        offerRemedy(grid, warning, nullptr);
        if (!canSkip)
            continue;
        auto *skip = addButton("skipMessages"_L1);
        skip->setText(tr("Leave out %Ln message(s)", nullptr, int(warning.rows().size())));
        connect(skip, &QToolButton::clicked, this, [this, at] {
            const Finding::Rows &rows = m_findings.begin()[at].rows();
            Q_EMIT skipRequested({rows.begin(), rows.end()});
        });
        grid->addWidget(skip, grid->rowCount() - 1, 2, Qt::AlignTop);
    }
    for (const Finding &note : m_findings) {
        if (note.hasRemedy() || note.isFolded())
            continue;
        addLine(grid, sentences::ofFinding(note), false, hasRemedyButton(note), nullptr);
        offerRemedy(grid, note, nullptr);
    }
    QToolButton *fold = nullptr;
    if (const auto notes = int(std::ranges::count_if(m_findings, &Finding::isFolded)); notes > 0) {
        fold = addButton("routineEffects"_L1);
        fold->setAutoRaise(true);
        fold->setCheckable(true);
        fold->setChecked(m_isUnfolded);
        const auto showState = [this, fold, notes](bool isUnfolded) {
            m_isUnfolded = isUnfolded;
            fold->setText((isUnfolded ? u"▾ "_s : u"▸ "_s) + tr("%Ln note(s)", nullptr, notes));
        };
        connect(fold, &QToolButton::toggled, this, showState);
        showState(m_isUnfolded);
        grid->addWidget(fold, grid->rowCount(), 0, 1, 2, Qt::AlignLeading);
    }
    for (qsizetype at = warnings; at < lines.size(); ++at) {
        if (at < m_findings.size() && !m_findings.begin()[at].isFolded())
            continue;
        addLine(grid, lines.at(at), false, at < m_findings.size() && proposesMapping(m_findings.begin()[at]), fold);
        if (at < m_findings.size())
            offerRemedy(grid, m_findings.begin()[at], fold);
    }
    m_grid->addWidget(m_rows, 0, 0);
    // At once, so that a dialog can fit its height to the new lines.
    m_rows->show();
    m_grid->activate();
}

} // namespace dlo
