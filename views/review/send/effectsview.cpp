// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/effectsview.h"

#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/text/preflightsentences.h"

#include <QGridLayout>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

void insertTabStop(QWidget *stop, QWidget *next)
{
    QWidget *previous = next->previousInFocusChain();
    while (!(previous->focusPolicy() & Qt::TabFocus))
        previous = previous->previousInFocusChain();
    QWidget::setTabOrder(previous, stop);
}

EffectsView::EffectsView(QWidget *parent)
    : QWidget(parent)
    , m_end(new QWidget(this))
{
    m_end->hide();
    std::ignore = innerColumn(this, 0);
}

QToolButton *EffectsView::addButton(QLatin1StringView name)
{
    QToolButton *button = toolButton(name, {}, m_rows);
    insertTabStop(button, m_end);
    return button;
}

QWidgetList EffectsView::addLine(const QString &text, bool isWarning)
{
    auto *mark = new QLabel(isWarning ? u"⚠"_s : u"•"_s, m_rows);
    mark->setTextFormat(Qt::PlainText);
    mark->setFixedWidth(16);
    mark->setAlignment(Qt::AlignTop | Qt::AlignHCenter);
    setTextColour(mark, isWarning ? colours::accent(colours::State::Warning, palette()) : colours::muted(palette()));
    auto *label = new PlainLabel(text, PlainLabel::Fit::Wrap, m_rows);
    label->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    const int row = m_grid->rowCount();
    m_grid->addWidget(mark, row, 0);
    m_grid->addWidget(label, row, 1);
    return {mark, label};
}

QWidgetList EffectsView::addNote(const Finding &note)
{
    QWidgetList cells = addLine(sentences::ofFinding(note), note.hasRemedy());
    if (QToolButton *button = addRemedyButton(note)) {
        m_grid->addWidget(button, m_grid->rowCount() - 1, 2, Qt::AlignTop);
        cells += button;
    }
    return cells;
}

QToolButton *EffectsView::addRemedyButton(const Finding &finding)
{
    const bool isMapping = &finding.type() == &finding::unmappedFailure;
    if (!isMapping && &finding.type() != &finding::pacingLimited)
        return nullptr;
    auto *button = addButton(isMapping ? "acceptMapping"_L1 : "sendEverything"_L1);
    button->setText(isMapping ? tr("Accept mapping") : tr("Send everything"));
    connect(button, &QToolButton::clicked, this,
            isMapping ? &EffectsView::mappingAccepted : &EffectsView::unpacedRequested);
    return button;
}

void EffectsView::addFold(QLatin1StringView name, const QString &title, const std::vector<Finding> &notes)
{
    if (notes.empty())
        return;
    QToolButton *fold = addButton(name);
    fold->setAutoRaise(true);
    fold->setCheckable(true);
    fold->setChecked(m_unfolded.contains(name));
    m_grid->addWidget(fold, m_grid->rowCount(), 0, 1, 2, Qt::AlignLeading);
    QWidgetList cells;
    for (const Finding &note : notes)
        cells += addNote(note);
    const auto showState = [this, fold, title, cells](bool isUnfolded) {
        if (isUnfolded)
            m_unfolded.insert(fold->objectName());
        else
            m_unfolded.remove(fold->objectName());
        fold->setText((isUnfolded ? u"▾ "_s : u"▸ "_s) + title);
        for (QWidget *cell : cells)
            cell->setVisible(isUnfolded);
    };
    connect(fold, &QToolButton::toggled, this, showState);
    showState(fold->isChecked());
}

void EffectsView::showReport(const PreflightReport &report, const std::vector<Finding> &inCard)
{
    QStringList lines;
    std::ranges::transform(report.findings, std::back_inserter(lines), sentences::ofFinding);
    const bool isPlain = lines.isEmpty() && report.counts.of(RowState::Done) > 0;
    if (isPlain)
        lines.append(tr("No side effects."));
    if (std::exchange(m_lines, lines) == lines)
        return;
    setAccessibleName(lines.join(u'\n'));

    delete m_rows; // a child of ours, replaced as a whole
    m_rows = new QWidget(this);
    m_grid = new QGridLayout(m_rows);
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(8);
    m_grid->setVerticalSpacing(4);
    m_grid->setColumnStretch(1, 1);
    if (isPlain)
        addLine(lines.constFirst(), false);
    std::vector<Finding> routine;
    std::vector<Finding> unchecked;
    for (const Finding &finding : report.findings) {
        if (std::ranges::contains(inCard, finding)) {
            if (QToolButton *button = addRemedyButton(finding))
                m_grid->addWidget(button, m_grid->rowCount(), 0, 1, 2, Qt::AlignLeading);
        } else if (finding.type().isUnchecked) {
            unchecked.push_back(finding);
        } else if (finding.isFolded()) {
            routine.push_back(finding);
        } else {
            addNote(finding);
        }
    }
    addFold("routineEffects"_L1, tr("%Ln note(s)", nullptr, int(routine.size())), routine);
    addFold("uncheckedEffects"_L1, tr("%Ln check(s) were not possible", nullptr, int(unchecked.size())), unchecked);
    layout()->addWidget(m_rows);
    // At once, so that a dialog can fit its height to the new lines.
    m_rows->show();
    layout()->activate();
}

} // namespace dlo
