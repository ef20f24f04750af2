// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/acknowledgedialog.h"

#include "views/common/namedparts.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/common/plainlabel.h"
#include "views/common/dialogparts.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

AcknowledgeDialog::AcknowledgeDialog(const AlertRecord &alert, int others, QWidget *parent)
    : QDialog(parent)
    , m_note(namedWidget<QLineEdit>("acknowledgeNote", this))
{
    setUpDialog(this, "acknowledgeDialog", tr("Acknowledge alert"));
    const auto message = alerttexts::notification(alert, false);
    auto *title
        = new PlainLabel(others > 0 ? tr("%1 and %Ln other alert(s)", nullptr, others).arg(message.what) : message.what,
                         PlainLabel::Fit::Wrap, this);
    setFontWeight(title, QFont::Bold);
    auto *what = new PlainLabel(message.next, PlainLabel::Fit::Wrap, this);
    m_note->setMaxLength(longestNote);
    m_note->setPlaceholderText(tr("What is known and who is handling it"));
    auto *label = labelFor(m_note, tr("&Note (optional)"));
    auto *hint = new PlainLabel(tr("The note is saved with the alert under your name. This alert will not notify you "
                                   "again while it is firing."),
                                PlainLabel::Fit::Wrap, this);
    auto *buttons = dialogButtons(this, QDialogButtonBox::Ok | QDialogButtonBox::Cancel, [this] {
        Q_EMIT acknowledged(m_note->text().trimmed());
        accept();
    });
    buttons->button(QDialogButtonBox::Ok)->setObjectName("acknowledgeOk"_L1);
    buttons->button(QDialogButtonBox::Ok)->setText(tr("&Acknowledge"));
    auto *column = dialogColumn(this);
    column->addWidget(title);
    column->addWidget(what);
    column->addSpacing(4);
    column->addWidget(label);
    column->addWidget(m_note);
    column->addWidget(hint);
    column->addStretch(1);
    column->addWidget(buttons);
    m_note->setFocus();
    resize(480, sizeHint().height());
}

} // namespace dlo
