// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/marksection.h"

#include "brokers/queueroles.h"
#include "session/session.h"
#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/visibledelegate.h"

#include <QComboBox>
#include <QCompleter>
#include <QFormLayout>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace dlo {

MarkSection::MarkSection(const QString &queue, Session &session, ProfileStore &profiles)
    : QueueSection(session, tr("DLQ mark"),
                   tr("Messages that name no source queue are redriven to the default destination. The "
                      "mark is saved with this connection; nothing changes on the broker."))
    , m_profiles(profiles)
    , m_queue(queue)
    , m_risk(queuemarking::riskOf(session.queues(), queue))
    , m_mark(namedWidget<QComboBox>("markKind", this))
    , m_destination(namedWidget<QComboBox>("markDestination", this))
    , m_warning(hiddenBanner("markWarning", this))
{
    // In the order of Mark.
    m_mark->addItems({tr("No mark"), tr("DLQ"), tr("Live, so that checks do not take it for an error queue")});
    if (const Queue *known = findQueue(queue); known && known->marked)
        choose(Mark::DeadLetters);
    else if (liveQueues(session.profile().options).contains(queue))
        choose(Mark::Live);
    listDestinations();
    m_saved = entered();
    m_warning->setClosable(false);
    m_form->addRow(tr("&Mark as:"), m_mark);
    m_form->addRow(tr("Default &destination:"), m_destination);
    m_form->addRow(m_warning);
    setFocusProxy(m_mark);
    connect(m_mark, &QComboBox::currentIndexChanged, this, &MarkSection::updateUi);
    connect(m_destination, &QComboBox::editTextChanged, this, &QueueSection::edited);
    updateUi();
}

void MarkSection::listDestinations()
{
    QStringList names;
    for (const Queue &each : m_session->queues()) {
        if (each.name != m_queue)
            names += each.name;
    }
    names.sort();
    m_destination->setItemDelegate(new VisibleDelegate(m_destination));
    m_destination->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_destination->setEditable(true);
    m_destination->setInsertPolicy(QComboBox::NoInsert);
    // Inline completion would turn a typed "orders" into "orders-dlq".
    m_destination->completer()->setCompletionMode(QCompleter::PopupCompletion);
    m_destination->completer()->setCaseSensitivity(Qt::CaseSensitive);
    m_destination->addItems(names);
    m_destination->setCurrentIndex(-1);
    m_destination->setEditText(defaultDestinationOf(m_session->queues(), m_queue));
    m_destination->lineEdit()->setPlaceholderText(tr("Optional"));
    fieldlimit::guard(m_destination->lineEdit());
}

void MarkSection::choose(Mark mark)
{
    m_mark->setCurrentIndex(int(mark));
}

MarkSection::Value MarkSection::entered() const
{
    const auto mark = Mark(m_mark->currentIndex());
    return {mark, mark == Mark::DeadLetters ? m_destination->currentText() : QString()};
}

bool MarkSection::becomesDlq() const
{
    return entered().first == Mark::DeadLetters && m_saved.first != Mark::DeadLetters;
}

bool MarkSection::isRisky() const
{
    return becomesDlq() && (m_risk == queuemarking::Risk::HasPolicy || m_risk == queuemarking::Risk::HasConsumer);
}

void MarkSection::updateUi()
{
    using enum queuemarking::Risk;
    m_destination->setEnabled(entered().first == Mark::DeadLetters);
    const QString what = m_risk == HasPolicy ? tr("This queue has its own DLQ, so it is probably live.")
        : m_risk == HasConsumer              ? tr("This queue has messages in flight, so it may have a consumer.")
                                             : tr("Mark this queue only if it holds nothing but dead letters.");
    if (becomesDlq() && m_risk != None)
        m_warning->show(isRisky() ? Banner::Kind::Error : Banner::Kind::Warning,
                        {what,
                         tr("The live-queue guard does not apply to a marked queue: its messages are treated "
                            "like any other dead letters.")});
    else
        m_warning->dismiss();
    Q_EMIT edited();
}

QCoro::Task<QString> MarkSection::save()
{
    const QPointer self(this);
    const Value value = entered();
    const auto markLive = [](Options &options, const Broker &broker, const queuemarking::Check &checked) {
        queuemarking::markLive(options, broker, checked.queue);
    };
    QString problem;
    if (value.first == Mark::None)
        problem = saveOptions(
            m_profiles, [this](Options &options) { queuemarking::unmark(options, m_session->client(), m_queue); });
    else if (fieldlimit::exceeds(value.second))
        problem = fieldlimit::sentence();
    else if (value.first == Mark::Live)
        problem = co_await saveQueue(&m_profiles, m_queue, value.second, +markLive);
    else
        problem = co_await saveQueue(&m_profiles, m_queue, value.second, &queuemarking::mark);
    if (self && problem.isEmpty())
        m_saved = value;
    co_return problem;
}

AddQueueSection::AddQueueSection(Session &session, ProfileStore &profiles)
    : QueueSection(session, {}, tr("Adds an existing queue to this connection. Nothing changes on the broker."))
    , m_profiles(profiles)
    , m_queue(namedWidget<QLineEdit>("addQueueName", this))
{
    m_queue->setPlaceholderText(tr("Name, ID, URL or ARN"));
    fieldlimit::guard(m_queue);
    m_form->addRow(tr("&Queue:"), m_queue);
    setFocusProxy(m_queue);
    connect(m_queue, &QLineEdit::textChanged, this, &QueueSection::edited);
}

QCoro::Task<QString> AddQueueSection::save()
{
    const QString queue = m_queue->text().trimmed();
    if (fieldlimit::exceeds(m_queue))
        co_return fieldlimit::sentence();
    if (queue.isEmpty())
        co_return tr("Enter a queue.");
    const auto add = [](Options &options, const Broker &broker, const queuemarking::Check &checked) {
        queuemarking::add(options, broker, checked.queue);
    };
    co_return co_await saveQueue(&m_profiles, queue, QString(), add);
}

} // namespace dlo
