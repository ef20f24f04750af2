// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/policysection.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QComboBox>
#include <QFormLayout>
#include <QSpinBox>

using namespace Qt::StringLiterals;

namespace dlo {

PolicySection::PolicySection(const QString &queue, Session &session)
    : QueueSection(session, tr("Redrive policy"),
                   tr("Where the broker moves a message that was received too often. Saving changes the broker."))
    , m_queue(namedWidget<QComboBox>("policyQueue", this))
    , m_deadLetters(namedWidget<QComboBox>("policyDeadLetters", this))
    , m_count(namedWidget<QSpinBox>("policyCount", tr("Maximum receives before a message goes to the DLQ"), this))
    , m_now(wrappedLabel("policyNow"_L1, this))
    , m_note(wrappedLabel("policyNote"_L1, this))
{
    QStringList names;
    for (const Queue &each : session.queues())
        names.append(each.name);
    names.sort();
    m_deadLetters->addItem(tr("None (no policy)"), QString());
    for (QComboBox *box : {m_queue, m_deadLetters}) {
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        for (const QString &name : std::as_const(names))
            box->addItem(visible(name), name);
    }
    m_count->setRange(1, 1000);
    m_form->addRow(tr("Source &queue:"), m_queue);
    m_form->addRow(m_now);
    m_form->addRow(tr("&DLQ:"), m_deadLetters);
    m_form->addRow(tr("&Maximum receives:"), m_count);
    m_form->addRow(m_note);
    setFocusProxy(m_queue);
    // The policy of interest for a DLQ is that of its source.
    const Queue *shown = findQueue(queue);
    const QString first = shown && !shown->policy && !shown->sources.isEmpty() ? shown->sources.first() : queue;
    m_queue->setCurrentIndex(m_queue->findData(first));
    load();
    connect(m_queue, &QComboBox::currentIndexChanged, this, &PolicySection::load);
    connect(m_deadLetters, &QComboBox::currentIndexChanged, this, &PolicySection::onEdited);
    connect(m_count, &QSpinBox::valueChanged, this, &PolicySection::onEdited);
    connect(&session, &Session::permissionsChanged, this, &PolicySection::updateUi);
    connect(&session, &Session::dataChanged, this, &PolicySection::updateUi);
}

//! Without a list of queues, a queue may have a policy that cannot be read.
bool PolicySection::isUnknown() const
{
    const Queue *source = findQueue(m_queue->currentData().toString());
    return source && !source->policy && !m_session->info().capabilities.can(Ability::ListQueues);
}

void PolicySection::load()
{
    if (const Queue *source = findQueue(m_queue->currentData().toString()); source && source->policy) {
        const QString dlq = source->policy->deadLetterQueue;
        if (m_deadLetters->findData(dlq) < 0)
            m_deadLetters->addItem(visible(dlq), dlq);
        m_deadLetters->setCurrentIndex(m_deadLetters->findData(dlq));
        m_count->setValue(source->policy->maxReceiveCount);
    } else {
        m_deadLetters->setCurrentIndex(isUnknown() ? -1 : 0);
    }
    m_isEdited = false;
    updateUi();
    Q_EMIT edited();
}

void PolicySection::onEdited()
{
    const Queue *source = findQueue(m_queue->currentData().toString());
    m_isEdited = isUnknown() ? m_deadLetters->currentIndex() >= 0 : !source || entered() != source->policy;
    updateUi();
    Q_EMIT edited();
}

std::optional<RedrivePolicy> PolicySection::entered() const
{
    if (m_deadLetters->currentIndex() <= 0)
        return std::nullopt;
    return RedrivePolicy{.deadLetterQueue = m_deadLetters->currentData().toString(),
                         .maxReceiveCount = m_count->value()};
}

//! The write lock, and the rules that the broker would enforce with an error code.
QString PolicySection::problem() const
{
    if (const Permission may = m_session->policy().maySetPolicy(); !may)
        return sentences::whyNot(may.reason);
    const Queue *from = findQueue(m_queue->currentData().toString());
    const Queue *to = findQueue(m_deadLetters->currentData().toString());
    if (!from || (entered() && !to))
        return tr("Select a source queue and a DLQ.");
    if (from == to)
        return tr("A queue cannot be its own DLQ.");
    if (to && from->fifo && to->fifo && *from->fifo != *to->fifo)
        return *from->fifo ? tr("The DLQ of a FIFO queue must also be a FIFO queue.")
                           : tr("The DLQ of a standard queue must also be a standard queue.");
    return {};
}

void PolicySection::updateUi()
{
    if (!m_session)
        return;
    if (const Queue *source = findQueue(m_queue->currentData().toString()); source && source->policy)
        m_now->setText(tr("Current policy: %1 after %Ln receive(s)", nullptr, source->policy->maxReceiveCount)
                           .arg(visible(source->policy->deadLetterQueue)));
    else if (!source || isUnknown())
        m_now->setText(tr("Current policy: unknown. Saving replaces any existing policy."));
    else
        m_now->setText(tr("Current policy: none. Failing messages are redelivered until they expire."));
    m_deadLetters->setEnabled(bool(m_session->policy().maySetPolicy()));
    m_count->setEnabled(m_session->policy().maySetPolicy() && entered());
    const QString why = problem();
    showLine(m_note,
             why.isEmpty() && isRisky()
                 ? tr("Without a policy, failing messages are redelivered until they expire and are then lost.")
                 : why);
}

QCoro::Task<QString> PolicySection::save()
{
    const QPointer self(this);
    if (QString why = problem(); !why.isEmpty())
        co_return why;
    const auto result = co_await m_session->setRedrivePolicy(m_queue->currentData().toString(), entered());
    if (!result) {
        const QString what = sentences::ofError(result.error()).what;
        co_return result.error().mayHaveHappened ? what : tr("The policy was not changed. %1").arg(what);
    }
    if (self)
        m_isEdited = false;
    co_return QString();
}

} // namespace dlo
