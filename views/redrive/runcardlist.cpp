// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runcardlist.h"

#include "triage/workspace/workspace.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/redrive/runcard.h"
#include "views/common/text/visibletext.h"

#include <QEvent>
#include <QFormLayout>

using namespace Qt::StringLiterals;

namespace dlo {

RunCardList::RunCardList(Workspace &workspace, RunCard &windowCard, QWidget *parent)
    : QWidget(parent)
    , m_workspace(&workspace)
    , m_windowCard(&windowCard)
    , m_rows(new QFormLayout(this))
{
    setObjectName("runCardList"_L1);
    setAccessibleName(tr("Redrives"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_rows->setContentsMargins(0, 0, 0, 0);
    m_rows->setVerticalSpacing(style::smallGap);
    m_rows->setHorizontalSpacing(style::gap);
    hide();
    connect(&workspace, &Workspace::sessionClosing, this, &RunCardList::remove);
    connect(&workspace, &Workspace::currentChanged, this, &RunCardList::updateWindowCard);
}

void RunCardList::add(Session *session)
{
    constexpr int widestName = 200;
    if (!m_windowCard || m_cards.contains(session))
        return;
    const QString name = visible(session->profile().name);
    auto *label
        = new PlainLabel(fontMetrics().elidedText(name, Qt::ElideMiddle, widestName), PlainLabel::Fit::Wrap, this);
    label->setWordWrap(false);
    RunCard *card = m_windowCard->copyFor(session, this);
    card->setObjectName("connectionRunCard"_L1);
    card->setContentsMargins(0, style::smallGap, style::smallGap / 2, style::smallGap);
    label->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
    card->setAccessibleDescription(tr("Latest redrive on %1").arg(name));
    m_rows->addRow(label, card);
    m_cards.insert(session, card);
    show();
    updateWindowCard();
}

void RunCardList::removeFinished()
{
    for (const auto sessions = m_cards.keys(); Session * session : sessions) {
        const RunStatus &status = m_cards.value(session)->status();
        if (session->runs().open().empty() && status.kind != RunStatus::Kind::Running && !status.isUrgent())
            remove(session);
    }
}

void RunCardList::remove(Session *session)
{
    if (RunCard *card = m_cards.take(session))
        m_rows->removeRow(card);
    setVisible(!m_cards.isEmpty());
    updateWindowCard();
}

void RunCardList::updateWindowCard()
{
    if (m_windowCard && m_workspace)
        m_windowCard->setSuppressed(isVisible() && m_cards.contains(m_workspace->current()));
}

bool RunCardList::event(QEvent *event)
{
    // Queued, because a window that is being destroyed hides its widgets too.
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        QMetaObject::invokeMethod(this, &RunCardList::updateWindowCard, Qt::QueuedConnection);
    return QWidget::event(event);
}

} // namespace dlo
