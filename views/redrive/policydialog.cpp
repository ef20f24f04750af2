// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/policydialog.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/growtofit.h"
#include "views/common/visibledelegate.h"
#include "views/send/questiondialog.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

PolicyDialog::PolicyDialog(const QString &queue, Session *session, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_queue(new QComboBox(this))
    , m_deadLetters(new QComboBox(this))
    , m_count(new QSpinBox(this))
    , m_now(wrappedLabel("policyNow"_L1, this))
    , m_note(wrappedLabel("policyNote"_L1, this))
    , m_set(new QPushButton(tr("&Save"), this))
    , m_clear(plainButton("policyClear"_L1, tr("&Remove policy…"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName("policyDialog"_L1);
    setWindowTitle(tr("Redrive policy"));
    addQueues();
    buildLayout();
    connect(m_queue, &QComboBox::currentIndexChanged, this, [this] {
        m_result.clear();
        show(m_queue->currentText());
    });
    connect(m_deadLetters, &QComboBox::currentIndexChanged, this, &PolicyDialog::update);
    connect(session, &Session::permissionsChanged, this, &PolicyDialog::update);
    connect(session, &Session::dataChanged, this, &PolicyDialog::update);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    connect(m_set, &QPushButton::clicked, this, [this] { set(typed()); });
    connect(m_clear, &QPushButton::clicked, this, &PolicyDialog::askToClear);
    // Of a dead-letter queue that is shown, the first of those that feed it is what the person thinks of.
    const Queue *shown = this->queue(queue);
    const QString first = shown && !shown->policy && !shown->sources.isEmpty() ? shown->sources.first() : queue;
    m_queue->setCurrentIndex(qMax(0, m_queue->findText(first)));
    show(m_queue->currentText());
    resize(480, sizeHint().height());
}

void PolicyDialog::addQueues()
{
    QStringList names;
    for (const Queue &each : m_session->queues())
        names.append(each.name);
    names.sort();
    m_queue->addItems(names);
    m_deadLetters->addItems(names);
}

void PolicyDialog::buildLayout()
{
    for (auto *box : {m_queue, m_deadLetters})
        box->setItemDelegate(new VisibleDelegate(box));
    m_queue->setObjectName("policyQueue"_L1);
    m_deadLetters->setObjectName("policyDeadLetters"_L1);
    m_count->setObjectName("policyCount"_L1);
    m_count->setRange(1, 1000);
    m_count->setAccessibleName(tr("Maximum receives before a message goes to the DLQ"));
    m_set->setObjectName("policySet"_L1);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->addButton(m_set, QDialogButtonBox::ActionRole);
    buttons->addButton(m_clear, QDialogButtonBox::ActionRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *form = new QFormLayout;
    form->addRow(tr("Source &queue:"), m_queue);
    form->addRow(m_now);
    form->addRow(tr("&DLQ:"), m_deadLetters);
    form->addRow(tr("&Maximum receives:"), m_count);
    auto *column = dialogColumn(this);
    column->addWidget(new PlainLabel(sentences::connection(m_session->profile()), PlainLabel::Fit::Elide, this));
    column->addLayout(form);
    column->addWidget(m_note);
    column->addStretch(1);
    column->addWidget(buttons);
}

const Queue *PolicyDialog::queue(const QString &name) const
{
    const auto &queues = m_session->queues();
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found == queues.end() ? nullptr : &*found;
}

void PolicyDialog::show(const QString &name)
{
    if (const Queue *shown = m_session ? queue(name) : nullptr; shown && shown->policy) {
        m_deadLetters->setCurrentIndex(m_deadLetters->findText(shown->policy->deadLetterQueue));
        m_count->setValue(shown->policy->maxReceiveCount);
    }
    update();
}

RedrivePolicy PolicyDialog::typed() const
{
    return {.deadLetterQueue = m_deadLetters->currentText(), .maxReceiveCount = m_count->value()};
}

//! The broker's rules, which it would refuse with a code of its own.
QString PolicyDialog::problem() const
{
    if (const Permission may = m_session->policy().maySetPolicy(); !may)
        return sentences::whyNot(may.reason);
    const Queue *from = queue(m_queue->currentText());
    const Queue *to = queue(m_deadLetters->currentText());
    if (!from || !to)
        return tr("Select a source queue and a DLQ.");
    if (from == to)
        return tr("A queue cannot be its own DLQ.");
    if (from->fifo && to->fifo && *from->fifo != *to->fifo)
        return *from->fifo ? tr("The DLQ of a FIFO queue must also be a FIFO queue.")
                           : tr("The DLQ of a standard queue must also be a standard queue.");
    return {};
}

void PolicyDialog::update()
{
    if (!m_session)
        return;
    const Queue *shown = queue(m_queue->currentText());
    const bool has = shown && shown->policy;
    m_now->setText(has ? tr("Current policy: %1 after %Ln receive(s)", nullptr, shown->policy->maxReceiveCount)
                             .arg(visible(shown->policy->deadLetterQueue))
                       : tr("Current policy: none. Failing messages are redelivered until they expire."));
    // Without a list of queues, a queue may have a policy that cannot be read.
    const bool unknown = shown && !has && !m_session->info().capabilities.can(Ability::ListQueues);
    if (unknown)
        m_now->setText(tr("Current policy: unknown. Saving replaces any existing policy."));
    const QString why = problem();
    m_set->setEnabled(why.isEmpty() && !m_busy);
    m_clear->setEnabled((has || unknown) && m_session->policy().maySetPolicy() && !m_busy);
    showLine(m_note, why.isEmpty() ? m_result : why);
    growToFit(*this);
}

void PolicyDialog::askToClear()
{
    auto *question = new QuestionDialog(
        {.name = u"policyClear"_s,
         .title = tr("Redrive policy"),
         .subject = visible(m_queue->currentText()),
         .lines = {tr("Without a policy, failing messages are redelivered until they expire and are then lost.")},
         .confirm = tr("&Remove policy"),
         .whyNot =
             [session = m_session] {
                 return sentences::whyNot(session ? session->policy().maySetPolicy().reason : Reason::NotProbed);
             }},
        m_session, this); // deletes itself when closed
    connect(question, &ConfirmationDialog::confirmed, this, [this] { set(std::nullopt); });
    question->open();
}

void PolicyDialog::set(const std::optional<RedrivePolicy> &policy)
{
    m_busy = true;
    m_result = tr("Saving…");
    update();
    QCoro::connect(m_session->setRedrivePolicy(m_queue->currentText(), policy), this,
                   [this](const Result<void> &result) {
                       m_busy = false;
                       if (result) {
                           m_result = tr("Saved on the broker.");
                       } else {
                           const auto message = sentences::ofError(result.error());
                           m_result = result.error().mayHaveHappened ? message.what
                                                                     : tr("Nothing was changed. %1").arg(message.what);
                       }
                       update();
                   });
}

} // namespace dlo
