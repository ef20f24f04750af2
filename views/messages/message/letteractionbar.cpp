// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/letteractionbar.h"

#include "views/common/plainlabel.h"
#include "views/messages/message/letteractions.h"
#include "views/common/style.h"
#include "views/common/dialogparts.h"

#include <QAction>
#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! A button for an action: without its mnemonic, but with its text, state and tooltip.
QPushButton *buttonFor(QAction *action, const QString &name, QWidget *parent)
{
    auto *button = actionButton(name, action->text().remove(u'&'), action, parent);
    QObject::connect(action, &QAction::changed, button,
                     [action, button] { button->setText(action->text().remove(u'&')); });
    return button;
}
} // namespace

LetterActionBar::LetterActionBar(const LetterActions *actions, QWidget *parent)
    : QWidget(parent)
    , m_actions(actions)
    , m_progress(progressBar("letterProgress", tr("Action in progress"), this))
    , m_reason(wrappedLabel("actionReason", this))
    , m_unlock(plainButton("letterUnlock", tr("&Unlock…"), this))
{
    style::setMuted(m_reason);
    m_progress->setRange(0, 0);
    m_progress->setMaximumHeight(4);

    auto *buttons = nestedRow(6);
    auto *redrive = buttonFor(actions->redrive(), u"buttonRedrive"_s, this);
    buttons->addWidget(redrive);
    buttons->addStretch(1);
    auto *remove = buttonFor(actions->remove(), u"buttonDelete"_s, this);
    buttons->addWidget(remove);
    setTabOrder(remove, m_unlock);
    auto *reasons = nestedRow(8);
    reasons->addWidget(m_reason, 1);
    reasons->addWidget(m_unlock, 0, Qt::AlignTop);
    auto *column = innerColumn(this, 4);
    column->addWidget(m_progress);
    column->addLayout(reasons);
    column->addLayout(buttons);

    connect(m_unlock, &QPushButton::clicked, this, &LetterActionBar::unlockRequested);
    connect(actions, &LetterActions::changed, this, &LetterActionBar::updateReasons);
}

void LetterActionBar::setBusy(bool busy)
{
    m_progress->setVisible(busy);
}

void LetterActionBar::setLocked(bool locked)
{
    m_unlock->setVisible(locked);
}

void LetterActionBar::updateReasons()
{
    const bool isSame = m_actions->whyDisabled(m_actions->redrive()) == m_actions->whyDisabled(m_actions->remove());
    QStringList lines;
    for (const QAction *action : {m_actions->redrive(), m_actions->remove()}) {
        if (const QString reason = m_actions->whyDisabled(action); !reason.isEmpty())
            lines.append(isSame ? reason : tr("%1: %2").arg(action->text().remove(u'&').remove(u'…'), reason));
    }
    lines.removeDuplicates();
    showLine(m_reason, lines.join(u'\n'));
}

} // namespace dlo
