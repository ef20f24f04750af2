// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/deletedialog.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/send/dialogbody.h"
#include "views/send/preflightpanel.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr int mostReason = 500;

} // namespace

DeleteDialog::DeleteDialog(const DeadLetter &letter, const DeadLetter &row, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_row(row)
    , m_session(session)
    , m_body(new DialogBody(this))
    , m_preflight(new PreflightPanel(session, u"deleteEffects"_s, this))
    , m_reason(new QLineEdit(this))
    , m_why(wrappedLabel("deleteWhyNot"_L1, this))
    , m_confirm(new QPushButton(this))
{
    setObjectName("deleteDialog"_L1);
    const bool marks = session->policy().marksHandled(letter.key());
    setWindowTitle(marks ? tr("Discard message") : tr("Delete message"));
    m_confirm->setText(marks ? tr("&Discard") : tr("&Delete"));
    const auto &address = letter.address;
    const auto kept = tr("Deletes the dead letter (%1) from %2 without redriving it. The trash keeps a record of it.");
    const auto marked = session->policy().listsHandled()
        ? tr("Marks message %1 in %2 as discarded without redriving it. It stays on the broker until "
             "retention removes it, and can be reopened.")
        : tr("Marks message %1 in %2 as discarded without redriving it. It stays on the broker until "
             "retention removes it.");
    auto *connection = connectionLabel("deleteConnection"_L1, session->profile(), this);
    const QString id = visible(letter.name());
    const QString name = address.group.isEmpty()
        ? tr("message %1").arg(id)
        : tr("message %1, consumer group %2").arg(id, sentences::groupName(address.group));
    const QString place = sentences::destination({address.queue, address.partition.value_or(QString())});
    auto *which = wrappedLabel(
        "deleteText"_L1, this,
        marks ? marked.arg(letter.messageId.isEmpty() ? id : visible(letter.messageId), visible(address.queue))
              : kept.arg(name, place));
    m_reason->setObjectName("deleteReason"_L1);
    m_reason->setPlaceholderText(tr("For example: test data, handled manually, ticket 4711"));
    fieldlimit::guard(m_reason, mostReason);

    auto *column = dialogColumn(this);
    m_body->column()->addWidget(connection);
    m_body->column()->addWidget(which);
    m_body->column()->addWidget(m_preflight);
    m_body->column()->addStretch(1);
    column->addWidget(m_body, 1);
    column->addSpacing(8);
    column->addWidget(labelFor(m_reason, tr("&Reason (required, saved in the journal):")));
    column->addWidget(m_reason);
    column->addWidget(m_why);
    column->addWidget(buttonRow(u"delete"_s, m_confirm));
    m_reason->setFocus();

    connect(m_reason, &QLineEdit::textChanged, this, &DeleteDialog::update);
    connect(session, &Session::permissionsChanged, this, &DeleteDialog::update);
    connect(m_preflight, &PreflightPanel::changed, this, &DeleteDialog::update);
    connect(m_preflight, &PreflightPanel::exportRequested, this, &DeleteDialog::leaveForExport);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    auto plan = RedrivePlan::of(request());
    plan.account = session->info().account;
    m_preflight->check(std::move(plan));
    resize(520, height());
    m_body->fitDialog();
}

RedriveRequest DeleteDialog::request() const
{
    auto request = RedriveRequest::remove(m_row, reason());
    request.sideEffects = m_preflight->confirmedPolicy();
    return request;
}

QString DeleteDialog::reason() const
{
    return m_reason->text().trimmed();
}

void DeleteDialog::update()
{
    if (!m_session)
        return;
    auto why = sentences::whyNot(m_session->policy().may(RedriveAction::Remove, &m_row).reason);
    if (why.isEmpty() && reason().isEmpty())
        why = tr("Enter a reason.");
    else if (why.isEmpty() && fieldlimit::exceeds(m_reason, mostReason))
        why = fieldlimit::sentence(mostReason);
    else if (why.isEmpty())
        why = m_preflight->whyNot();
    showLine(m_why, why);
    m_confirm->setEnabled(why.isEmpty());
    if (isVisible())
        m_body->fitDialog();
}

} // namespace dlo
