// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/causenotedialog.h"

#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/text/causetexts.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QLineEdit *noteField(QLatin1StringView name, const QString &text, qsizetype longest, QWidget *parent)
{
    auto *field = new QLineEdit(parent);
    field->setObjectName(name);
    field->setMaxLength(int(longest));
    field->setText(text);
    return field;
}

} // namespace

CauseNoteDialog::CauseNoteDialog(const QString &cause, const CauseNote &note, QWidget *parent)
    : QDialog(parent)
    , m_status(new QComboBox(this))
    , m_owner(noteField("causeOwner"_L1, note.owner, CauseNote::longestOwner, this))
    , m_ticket(noteField("causeTicket"_L1, note.ticket, CauseNote::longestTicket, this))
    , m_ticketHint(wrappedLabel("causeTicketHint"_L1, this))
    , m_text(noteField("causeNote"_L1, note.text, CauseNote::longestText, this))
{
    setObjectName(u"causeNoteDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Status and note"));
    auto *title = elidedLabel("causeNoteTitle"_L1, this, cause);
    title->setAccessibleDescription(tr("Failure cause"));
    style::setFont(title, style::Text::PaneTitle);
    m_status->setObjectName(u"causeStatus"_s);
    for (const CauseStatus status : causeStatuses) {
        m_status->addItem(causetexts::status(status));
        if (status == note.status)
            m_status->setCurrentIndex(m_status->count() - 1);
    }
    m_ticket->setPlaceholderText(u"https://jira.example.com/browse/PAY-123"_s);
    m_ticket->setCursorPosition(0);
    setTextColour(m_ticketHint, colours::muted(palette()));
    connect(m_ticket, &QLineEdit::textChanged, this, &CauseNoteDialog::explainTicket);
    explainTicket();

    auto *form = new QFormLayout;
    form->addRow(tr("S&tatus:"), m_status);
    form->addRow(tr("&Owner:"), m_owner);
    form->addRow(tr("T&icket:"), m_ticket);
    form->addRow(QString(), m_ticketHint);
    form->addRow(tr("&Note:"), m_text);
    auto *buttons = new QDialogButtonBox(this);
    buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole)->setDefault(true);
    buttons->addButton(QDialogButtonBox::Cancel);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *column = dialogColumn(this);
    column->addWidget(title);
    column->addLayout(form);
    column->addStretch();
    column->addWidget(buttons);
    setMinimumWidth(84 * fontMetrics().averageCharWidth());
    m_text->setFocus();
}

CauseNote CauseNoteDialog::note() const
{
    return {.text = m_text->text().trimmed(),
            .status = causeStatuses.at(size_t(m_status->currentIndex())),
            .owner = m_owner->text().trimmed(),
            .ticket = m_ticket->text().trimmed()};
}

void CauseNoteDialog::explainTicket()
{
    const auto url = note().ticketUrl();
    m_ticketHint->setText(url ? tr("Opens %1").arg(url->host()) : tr("Only an http or https address can be opened."));
}

} // namespace dlo
