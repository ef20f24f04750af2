// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/readconsentdialog.h"

#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

ReadConsentDialog::ReadConsentDialog(QList<QPointer<Session>> sessions, QWidget *parent)
    : QDialog(parent)
    , m_sessions(std::move(sessions))
    , m_remember(checkBox("readConsentRemember", {}, this))
    , m_error(wrappedLabel(u"readConsentError"_s, this))
{
    setUpDialog(this, "readConsentDialog", tr("Read changed DLQs"));
    QStringList lines{tr("Reading receives the messages, which briefly hides them from other consumers and counts as a "
                         "delivery of each. They are released immediately, and nothing is read again until you ask.")};
    for (const auto &session : std::as_const(m_sessions))
        lines += tr("%1: %Ln DLQ(s)", nullptr, int(session->index().changedQueues().size()))
                     .arg(visible(session->profile().name));
    m_remember->setText(m_sessions.size() == 1 ? tr("&Always read on this connection")
                                               : tr("&Always read on these connections"));
    m_error->hide();
    auto *buttons = dialogButtons(this, QDialogButtonBox::Cancel, &QDialog::accept);
    buttons->addButton(tr("&Read"), QDialogButtonBox::AcceptRole)->setObjectName(u"readConsentConfirm"_s);
    auto *column = dialogColumn(this);
    column->addWidget(wrappedLabel(u"readConsentText"_s, this, lines.join(u"\n\n"_s)));
    column->addWidget(m_remember);
    column->addWidget(m_error);
    column->addWidget(buttons);
    resize(480, heightForWidth(480));
}

void ReadConsentDialog::accept()
{
    m_sessions.removeAll(nullptr);
    for (const auto &session : std::as_const(m_sessions)) {
        if (const auto saved = m_remember->isChecked() ? session->rememberReadConsent() : Result<void>(); !saved)
            return showLine(m_error, sentences::ofError(saved.error()).what);
    }
    for (const auto &session : std::as_const(m_sessions)) {
        session->loader().allowReading();
        session->index().readChanged();
    }
    QDialog::accept();
}

} // namespace dlo
