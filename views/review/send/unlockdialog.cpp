// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/unlockdialog.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

UnlockDialog::UnlockDialog(Session *session, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_name(namedWidget<QLineEdit>("unlockName"_L1, tr("Connection name"), this))
    , m_confirm(new QPushButton(tr("&Unlock for %Ln minute(s)", nullptr, int(WriteLock::unlockTime.count())), this))
{
    setUpDialog(this, "unlockDialog"_L1, tr("Unlock connection"));
    const auto &profile = session->profile();
    auto *text = wrappedLabel(
        "unlockText"_L1, this,
        tr("%1 (%2) is read-only to prevent accidental changes. To unlock it for %Ln minute(s), enter its name.",
           nullptr, int(WriteLock::unlockTime.count()))
            .arg(visible(profile.name), sentences::environment(profile.environment)));
    if (const QString &other = session->writeLock().inheritedFrom(); !other.isEmpty())
        text->setText(tr("%1 may lead to the same broker as the protected connection %2. To unlock it for %Ln "
                         "minute(s), enter that connection's name.",
                         nullptr, int(WriteLock::unlockTime.count()))
                          .arg(visible(profile.name), visible(other)));
    m_name->setPlaceholderText(session->writeLock().unlockName());
    m_confirm->setObjectName("unlockConfirm"_L1);
    m_confirm->setEnabled(false);

    auto *buttons = new QDialogButtonBox(this);
    auto *cancel = buttons->addButton(QDialogButtonBox::Cancel);
    cancel->setObjectName("unlockCancel"_L1);
    buttons->addButton(m_confirm, QDialogButtonBox::ActionRole);
    auto *column = dialogColumn(this);
    column->addWidget(text);
    column->addWidget(m_name);
    column->addStretch(1);
    column->addWidget(buttons);
    cancel->setDefault(true);
    m_name->setFocus();

    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_confirm, &QPushButton::clicked, this, &UnlockDialog::unlock);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    connect(m_name, &QLineEdit::textChanged, this, [this, cancel](const QString &typed) {
        const bool right = m_session && typed == m_session->writeLock().unlockName();
        m_confirm->setEnabled(right);
        // The typed name is the confirmation: only then does Enter mean "unlock".
        (right ? m_confirm : cancel)->setDefault(true);
    });
    resize(440, sizeHint().height());
}

void UnlockDialog::unlock()
{
    if (m_session && m_session->writeLock().unlock(m_name->text()))
        accept();
}

} // namespace dlo
