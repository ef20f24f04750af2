// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/causenotedialog.h"

#include "views/common/dialogparts.h"
#include "views/common/growtofit.h"
#include "views/common/style.h"
#include "views/text/causetexts.h"
#include "views/text/visibletext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QLineEdit *noteField(QLatin1StringView name, qsizetype longest, QWidget *parent)
{
    auto *field = new QLineEdit(parent);
    field->setObjectName(name);
    field->setMaxLength(int(longest));
    return field;
}

} // namespace

CauseNoteDialog::CauseNoteDialog(const QString &cause, const NotesByQueue &notes, QWidget *parent)
    : QDialog(parent)
    , m_stored(notes)
    , m_queue(new QComboBox(this))
    , m_status(new QComboBox(this))
    , m_owner(noteField("causeOwner"_L1, CauseNote::longestOwner, this))
    , m_ticket(noteField("causeTicket"_L1, CauseNote::longestTicket, this))
    , m_ticketHint(wrappedLabel("causeTicketHint"_L1, this))
    , m_text(noteField("causeNote"_L1, CauseNote::longestText, this))
    , m_untiedHint(wrappedLabel(
          "causeUntiedHint"_L1, this,
          tr("This note is from an earlier release and may be about another queue. Saving ties it to this queue.")))
    , m_removesUntied(checkBox("causeRemovesUntied"_L1, tr("&Remove it from the other queues"), this))
{
    setObjectName(u"causeNoteDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Status and note"));
    auto *title = elidedLabel("causeNoteTitle"_L1, this, cause);
    title->setAccessibleDescription(tr("Failure cause"));
    style::setFont(title, style::Text::PaneTitle);
    m_status->setObjectName(u"causeStatus"_s);
    for (const CauseStatus status : causeStatuses)
        m_status->addItem(causetexts::status(status), int(status));
    m_ticket->setPlaceholderText(u"https://jira.example.com/browse/PAY-123"_s);
    setTextColour(m_ticketHint, colours::muted(palette()));
    connect(m_ticket, &QLineEdit::textChanged, this, &CauseNoteDialog::explainTicket);
    explainTicket();
    listQueues();

    auto *form = new QFormLayout;
    form->addRow(tr("&Queue:"), m_queue);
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
    column->addWidget(m_untiedHint);
    column->addWidget(m_removesUntied);
    column->addStretch();
    column->addWidget(buttons);
    setMinimumWidth(84 * fontMetrics().averageCharWidth());
    m_text->setFocus();
}

//! Starts with the first queue that has a note of its own.
void CauseNoteDialog::listQueues()
{
    m_queue->setObjectName(u"causeQueue"_s);
    m_queue->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    std::optional<int> first;
    for (const auto &[queue, stored] : std::as_const(m_stored).asKeyValueRange()) {
        if (!first && !stored.isEmpty() && !stored.isUntied)
            first = m_queue->count();
        m_queue->addItem(visible(queue), queue);
    }
    m_queue->setCurrentIndex(first.value_or(0));
    showQueue();
    connect(m_queue, &QComboBox::currentIndexChanged, this, [this] {
        if (note() != m_shownNote)
            m_changed.insert(m_shownQueue, note());
        showQueue();
        growToFit(*this);
    });
}

void CauseNoteDialog::showQueue()
{
    m_shownQueue = m_queue->currentData().toString();
    const CauseNote stored = m_stored.value(m_shownQueue);
    const CauseNote shown = m_changed.value(m_shownQueue, stored);
    m_status->setCurrentIndex(m_status->findData(int(shown.status)));
    m_owner->setText(shown.owner);
    m_ticket->setText(shown.ticket);
    m_ticket->setCursorPosition(0);
    m_text->setText(shown.text);
    m_shownNote = note();
    m_untiedHint->setVisible(stored.isUntied);
    m_removesUntied->setVisible(stored.isUntied || m_removesUntied->isChecked());
}

NoteEdit CauseNoteDialog::edit() const
{
    NoteEdit result{.notes = m_changed, .removesUntied = m_removesUntied->isChecked()};
    // A queue that the user only looked at after changing another keeps its note as it is.
    if (m_changed.isEmpty() || result.removesUntied || note() != m_shownNote)
        result.notes.insert(m_shownQueue, note());
    for (CauseNote &each : result.notes) {
        if (each.status == CauseStatus::Resolved)
            each.resolvedAt = QDateTime::currentMSecsSinceEpoch();
    }
    return result;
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
