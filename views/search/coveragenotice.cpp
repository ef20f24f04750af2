// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/coveragenotice.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/search/findactions.h"
#include "views/common/text/findtexts.h"

#include <QAction>
#include <QBoxLayout>
#include <QPushButton>
#include <QScrollBar>
#include <QTextEdit>

using namespace Qt::StringLiterals;

namespace dlo {

CoverageNotice::CoverageNotice(const FindActions &actions, QWidget *parent)
    : QWidget(parent)
    , m_summary(new QWidget(this))
    , m_text(wrappedLabel("findNoticeText", m_summary))
    , m_note(wrappedLabel("findNoticeNote", m_summary))
    , m_buttons{actionButton("findDetails", tr("Details"), actions.details, m_summary),
                actionButton("findConnect", tr("Connect…"), actions.connectMore, m_summary),
                actionButton("findRetry", tr("Retry"), actions.retry, m_summary),
                actionButton("findAllowRenewal", tr("Allow renewal"), actions.allowRenewal, m_summary),
                actionButton("findSearchMore", tr("Search them too"), actions.searchMore, m_summary)}
    , m_details(namedWidget<QTextEdit>("findDetailsText", tr("What was not searched"), this))
{
    setObjectName(u"findNotice"_s);
    style::setMuted(m_note);
    m_details->setReadOnly(true);
    m_details->setTabChangesFocus(true);
    m_details->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_details->setFixedHeight(8 * fontMetrics().lineSpacing());
    m_details->hide();
    connect(actions.details, &QAction::toggled, m_details, &QWidget::setVisible);

    auto *texts = nestedColumn(0);
    texts->addWidget(m_text);
    texts->addWidget(m_note);
    auto *row = innerRow(m_summary);
    row->addLayout(texts, 1);
    row->addStrut(2 * fontMetrics().height() + style::smallGap);
    for (QPushButton *button : std::as_const(m_buttons)) {
        button->setFocusPolicy(Qt::TabFocus); // A click leaves the focus in the results.
        row->addWidget(button);
    }
    QVBoxLayout *column = innerColumn(this, style::smallGap);
    column->setContentsMargins(style::barMargins + style::smallGap);
    column->addWidget(m_summary);
    column->addWidget(m_details);
}

void CoverageNotice::setCoverage(const FindCoverage &coverage, bool isMissing)
{
    QStringList gaps;
    QStringList notes;
    QStringList details;
    const auto texts = findtexts::gaps(coverage);
    for (const findtexts::GapText &text : texts) {
        if (!text.gap.isNote())
            gaps.append(text.sentence);
        else if (isMissing)
            notes.append(text.sentence);
        if (texts.size() == 1 && !gaps.isEmpty() && !text.details.isEmpty())
            details = text.details;
        else
            details.append((QStringList(text.sentence) + text.details).join(u"\n    "_s));
    }
    if (!coverage.connectionsWith(FindGap::Reason::CountsAsDelivery).isEmpty())
        notes = {tr("Searching hides their messages briefly, and may raise each delivery count by one.")};
    m_text->setText(gaps.isEmpty() ? findtexts::progress(coverage) : gaps.join(u' '));
    showLine(m_note, notes.join(u' '));
    m_buttons.last()->setAccessibleDescription(m_text->fullText() + u' ' + m_note->fullText());
    for (QPushButton *button : std::as_const(m_buttons))
        button->setVisible(button->isEnabled());
    if (const QString text = details.join(u'\n'); text != m_details->toPlainText()) {
        const int position = m_details->verticalScrollBar()->value();
        m_details->setPlainText(text);
        m_details->verticalScrollBar()->setValue(position);
    }
}

void CoverageNotice::setHeightHeld(bool held)
{
    m_summary->setMinimumHeight(held ? m_summary->height() : 0);
    m_summary->setMaximumHeight(held ? m_summary->height() : QWIDGETSIZE_MAX);
}

void CoverageNotice::paintEvent(QPaintEvent * /*event*/)
{
    paintCard(this, rect(), palette().window());
}

} // namespace dlo
