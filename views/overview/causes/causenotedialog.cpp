// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/causenotedialog.h"

#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/growtofit.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/text/causetexts.h"
#include "views/common/text/visibletext.h"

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
    auto *field = namedWidget<QLineEdit>(name, parent);
    field->setMaxLength(int(longest));
    return field;
}

} // namespace

CauseNoteDialog::CauseNoteDialog(const QString &cause, const NotesByQueue &notes,
                                 QMap<QString, DecisionSubject> subjects, QWidget *parent)
    : QDialog(parent)
    , m_stored(notes)
    , m_subjects(std::move(subjects))
    , m_queue(namedWidget<QComboBox>("causeQueue", this))
    , m_decision(new DecisionForm(this))
    , m_owner(noteField("causeOwner"_L1, CauseNote::longestOwner, this))
    , m_ticket(noteField("causeTicket"_L1, CauseNote::longestTicket, this))
    , m_ticketHint(wrappedLabel("causeTicketHint"_L1, this))
    , m_text(noteField("causeNote"_L1, CauseNote::longestText, this))
    , m_untiedHint(wrappedLabel(
          "causeUntiedHint"_L1, this,
          tr("This note is from an earlier release and may be about another queue. Saving ties it to this queue.")))
    , m_removesUntied(checkBox("causeRemovesUntied"_L1, tr("&Remove it from the other queues"), this))
    , m_authors(wrappedLabel("causeNoteAuthors"_L1, this))
    , m_changedElsewhere(hiddenBanner("causeChangedElsewhere"_L1, this))
{
    setUpDialog(this, "causeNoteDialog", tr("Decision and note"));
    auto *title = elidedLabel("causeNoteTitle"_L1, this, cause);
    title->setAccessibleDescription(tr("Failure cause"));
    style::setFont(title, style::Text::PaneTitle);
    m_ticket->setPlaceholderText(u"https://jira.example.com/browse/PAY-123"_s);
    setTextColour(m_ticketHint, colours::muted(palette()));
    connect(m_ticket, &QLineEdit::textChanged, this, &CauseNoteDialog::explainTicket);
    explainTicket();
    listQueues();

    auto *form = new QFormLayout;
    form->addRow(tr("&Queue:"), m_queue);
    form->addRow(tr("&Decision:"), m_decision);
    form->addRow(tr("&Owner:"), m_owner);
    form->addRow(tr("T&icket:"), m_ticket);
    form->addRow(QString(), m_ticketHint);
    form->addRow(tr("&Note:"), m_text);
    form->addRow(QString(), m_authors);
    style::setMuted(m_authors);
    setAuthors({});
    m_changedElsewhere->setClosable(false);
    auto *buttons = dialogButtons(this, QDialogButtonBox::NoButton, &QDialog::accept);
    m_save = buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole);
    m_save->setDefault(true);
    connect(m_decision, &DecisionForm::changed, m_save, [this] {
        m_save->setEnabled(m_decision->isComplete());
        m_queue->setEnabled(m_decision->isComplete());
        growToFit(*this);
    });
    buttons->addButton(QDialogButtonBox::Cancel);
    auto *column = dialogColumn(this);
    column->addWidget(title);
    column->addLayout(form);
    column->addWidget(m_untiedHint);
    column->addWidget(m_removesUntied);
    column->addWidget(m_changedElsewhere);
    column->addStretch();
    column->addWidget(buttons);
    setMinimumWidth(84 * fontMetrics().averageCharWidth());
    m_text->setFocus();
}

void CauseNoteDialog::setAuthors(const QStringList &colleagues)
{
    showLine(m_authors,
             colleagues.isEmpty() ? QString() : tr("Last changed by %1").arg(visible(colleagues.join(u", "))));
}

void CauseNoteDialog::showChangedElsewhere(const QString &version)
{
    m_changedElsewhere->show(Banner::Kind::Warning,
                             {version.isEmpty() ? tr("Someone has removed the decision or note meanwhile.")
                                                : tr("Someone has changed this meanwhile. It is now: %1").arg(version),
                              tr("Cancel keeps their version.")});
    m_save->setText(tr("Over&write"));
    m_save->setAutoDefault(false);
    m_save->setDefault(false);
    growToFit(*this);
}

//! Starts with all queues if they have one note, and otherwise with the first that has a note of its own.
void CauseNoteDialog::listQueues()
{
    m_queue->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    std::optional<int> first;
    const auto isLikeFirst = [this](const CauseNote &other) { return !other.isUntied && other == m_stored.first(); };
    if (m_stored.size() > 1 && std::ranges::all_of(m_stored, isLikeFirst)) {
        m_queue->addItem(tr("All %Ln queue(s)", nullptr, int(m_stored.size())), QString());
        first = 0;
    }
    for (const auto &[queue, stored] : std::as_const(m_stored).asKeyValueRange()) {
        if (!first && !stored.isEmpty() && !stored.isUntied)
            first = m_queue->count();
        m_queue->addItem(visible(queue), queue);
    }
    m_queue->setCurrentIndex(first.value_or(0));
    showQueue();
    connect(m_queue, &QComboBox::currentIndexChanged, this, [this] {
        addShown(m_changed, false);
        showQueue();
        growToFit(*this);
    });
}

void CauseNoteDialog::showQueue()
{
    m_shownQueue = m_queue->currentData().toString();
    const QString first = shownQueues().value(0);
    const CauseNote stored = m_stored.value(first);
    const CauseNote shown = m_changed.notes.notes.value(first, stored);
    QList<DecisionSubject> subjects;
    for (const QString &queue : shownQueues())
        subjects += m_subjects.value(queue);
    m_decision->show(subjects);
    m_owner->setText(shown.owner);
    m_ticket->setText(shown.ticket);
    m_ticket->setCursorPosition(0);
    m_text->setText(shown.text);
    m_shownNote = note();
    m_untiedHint->setVisible(stored.isUntied);
    m_removesUntied->setVisible(stored.isUntied || m_removesUntied->isChecked());
}

CauseEdit CauseNoteDialog::edit() const
{
    CauseEdit result = m_changed;
    result.notes.removesUntied = m_removesUntied->isChecked();
    // A queue that the user only looked at after changing another keeps its note as it is.
    addShown(result, m_changed.notes.notes.isEmpty() || result.notes.removesUntied);
    return result;
}

CauseNote CauseNoteDialog::note() const
{
    return {.text = m_text->text().trimmed(), .owner = m_owner->text().trimmed(), .ticket = m_ticket->text().trimmed()};
}

QStringList CauseNoteDialog::shownQueues() const
{
    return m_shownQueue.isEmpty() ? m_stored.keys() : QStringList{m_shownQueue};
}

void CauseNoteDialog::addShown(CauseEdit &edit, bool tiesNotes) const
{
    for (const QString &queue : shownQueues()) {
        CauseNote shown = edit.notes.notes.value(queue, m_stored.value(queue));
        if (note() != m_shownNote)
            edit.notes.notes.insert(queue, note());
        else if (std::exchange(shown.isUntied, false) && tiesNotes)
            edit.notes.notes.insert(queue, shown);
        if (const auto change = m_decision->change(m_subjects.value(queue)))
            edit.decisions.emplace_back(queue, change);
    }
}

void CauseNoteDialog::explainTicket()
{
    const auto url = note().ticketUrl();
    m_ticketHint->setText(url ? tr("Opens %1").arg(url->host()) : tr("Only an http or https address can be opened."));
}

} // namespace dlo
