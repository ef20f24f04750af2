// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/verdictbanner.h"

#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"

#include <QAction>
#include <QHBoxLayout>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

VerdictBanner::VerdictBanner(QWidget *parent)
    : QWidget(parent)
    , m_line(new QWidget(this))
    , m_summary(wrappedLabel("verdictSummary", m_line))
    , m_action(toolButton("verdictAction", {}, m_line))
    , m_details(toolButton("verdictDetails"_L1, tr("Details"), m_line))
    , m_full(new Banner(this))
    , m_verification(wrappedLabel("verdictVerification"_L1, this))
{
    onEvent(this, QEvent::PaletteChange, [this] { applyColours(); });
    setObjectName("verdictBanner"_L1);
    setBackgroundRole(QPalette::Window); // A page would pass on its own role.
    m_action->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_details->setAccessibleName(tr("Details of the result"));
    m_details->setCheckable(true);
    auto *close = symbolButton("verdictClose"_L1, u"✕"_s, tr("Dismiss"), m_line);

    auto *row = paddedRow(m_line, {8, 1, 4, 1}, 2);
    row->addWidget(m_summary, 1);
    for (auto *button : {m_action, m_details, close}) {
        button->setAutoRaise(true);
        row->addWidget(button);
    }
    auto *column = innerColumn(this, 0);
    column->addWidget(m_line);
    column->addWidget(m_full);
    m_verification->setContentsMargins(8, 0, 8, 4);
    column->addWidget(m_verification);

    connect(m_details, &QToolButton::toggled, m_full, &QWidget::setVisible);
    connect(close, &QToolButton::clicked, this, &VerdictBanner::dismiss);
    connect(m_full, &Banner::dismissed, this, &QWidget::hide);
    hide();
}

void VerdictBanner::showFull(Banner::Kind kind, const sentences::Message &message, QAction *action)
{
    m_details->setChecked(false);
    m_line->hide();
    m_verification->hide();
    m_state = Verification::State::Waiting;
    show();
    m_full->setClosable(true);
    m_full->show(kind, message, action);
    setAccessibleName(m_full->accessibleName());
}

void VerdictBanner::showSummary(const QString &summary, const sentences::Message &message, QAction *action)
{
    showFull(Banner::Kind::Info, message, nullptr); // announces the full text to screen readers
    m_full->setClosable(false);
    m_full->hide();
    m_summary->setText(summary);
    if (auto *previous = m_action->defaultAction())
        m_action->removeAction(previous);
    m_action->setDefaultAction(action);
    m_action->setVisible(action != nullptr);
    applyColours();
    m_line->show();
}

void VerdictBanner::showVerification(const Verification &verification)
{
    m_state = verification.state();
    m_verification->setText(visible(verification.text()));
    m_verification->show();
    applyColours();
}

void VerdictBanner::dismiss()
{
    m_full->dismiss();
    hide();
}

void VerdictBanner::paintEvent(QPaintEvent * /*event*/)
{
    if (m_line->isHidden() && m_verification->isHidden())
        return;
    paintCard(this, rect(), m_line->palette().window());
}

void VerdictBanner::applyColours()
{
    const auto state = m_state == Verification::State::Held ? colours::State::Success
        : m_state == Verification::State::FailedAgain       ? colours::State::Error
                                                            : colours::State::Info;
    const auto pair = colours::state(state, palette());
    auto own = palette();
    for (const auto role : {QPalette::Window, QPalette::Button})
        own.setColor(role, pair.background);
    for (const auto role : {QPalette::WindowText, QPalette::ButtonText, QPalette::Text})
        own.setColor(role, pair.text);
    m_line->setPalette(own);
    m_verification->setPalette(own);
    update();
}

} // namespace dlo
