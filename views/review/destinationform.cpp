// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/destinationform.h"

#include "brokers/descriptor.h"
#include "redrive/plan/plandraft.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/visibledelegate.h"
#include "views/review/routeform.h"
#include "views/common/text/visibletext.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QCompleter>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QComboBox *nameField(const QString &objectName, const QString &spoken, QStringList offered, QWidget *parent)
{
    auto *combo = namedWidget<QComboBox>(objectName, spoken, parent);
    combo->setEditable(true);
    combo->setInsertPolicy(QComboBox::NoInsert);
    combo->completer()->setCompletionMode(QCompleter::PopupCompletion);
    combo->completer()->setFilterMode(Qt::MatchContains);
    // Otherwise leaving the field would put "Orders" from the list in the place of a typed "orders".
    combo->completer()->setCaseSensitivity(Qt::CaseSensitive);
    combo->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    combo->setItemDelegate(new VisibleDelegate(combo));
    combo->completer()->popup()->setItemDelegate(new VisibleDelegate(combo));
    fieldlimit::guard(combo->lineEdit());
    offered.sort();
    combo->addItems(offered);
    combo->setCurrentIndex(-1);
    return combo;
}

QStringList listedPartitions(const LetterStore &store)
{
    constexpr qsizetype enoughLetters = 2000;
    constexpr qsizetype mostOffered = 200;
    QStringList names;
    for (qsizetype row = 0; row < std::min(store.size(), enoughLetters) && names.size() < mostOffered; ++row) {
        if (const auto &partition = store.at(row).address.partition; partition && !names.contains(*partition))
            names.append(*partition);
    }
    return names;
}

} // namespace

DestinationForm::DestinationForm(const QString &name, const PlanDraft &draft, bool isEditable, Session &session,
                                 QWidget *parent)
    : QWidget(parent)
    , m_form(new QFormLayout(this))
    , m_isSingle(draft.message() != nullptr)
{
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    if (isEditable)
        addFields(name, draft, session);
    else if (m_isSingle)
        addSource(draft.message()->shown);
    m_route = new RouteForm(this);
    if (session.policy().hasRouting() && draft.action() != RedriveAction::Remove)
        m_route->addTo(*m_form);
    else
        m_route->hide();
    connect(m_route, &RouteForm::changed, this, &DestinationForm::changed);
    if (m_isSingle)
        addNewId(draft.action(), session);
}

void DestinationForm::addFields(const QString &name, const PlanDraft &draft, Session &session)
{
    QStringList queues;
    std::ranges::transform(session.queues(), std::back_inserter(queues), &Queue::name);
    m_queue = nameField(name + u"Queue"_s, tr("Queue"), queues, this);
    m_partition = nameField(name + u"Partition"_s, tr("Partition"), listedPartitions(session.letters().store()), this);
    m_form->addRow(tr("&Queue:"), m_queue);
    const PartitionKind kind = session.policy().partitionKind();
    QString label = descriptorFor(session.profile().kind).vocabulary().partitionLabel;
    if (kind == PartitionKind::None)
        m_partition->hide();
    else
        m_form->addRow(m_isSingle ? label : label.remove(u'&'), m_partition); // a run has no mnemonic left
    if (kind == PartitionKind::FifoGroup)
        m_partition->setAccessibleName(tr("FIFO group"));
    if (!m_isSingle) {
        m_queue->lineEdit()->setPlaceholderText(tr("The source of each message"));
        m_partition->lineEdit()->setPlaceholderText(kind == PartitionKind::Number
                                                        ? tr("Original in the source topic, otherwise by key")
                                                        : tr("Same as the original"));
    } else if (kind == PartitionKind::FifoGroup) {
        m_partition->lineEdit()->setPlaceholderText(tr("FIFO queues only"));
    } else if (kind == PartitionKind::Number) {
        m_partition->lineEdit()->setPlaceholderText(tr("Chosen by the message key"));
        connect(m_queue, &QComboBox::editTextChanged, this,
                [this, draft](const QString &queue) { m_partition->setEditText(draft.partitionIn(queue)); });
    }
    for (auto *combo : {m_queue, m_partition})
        connect(combo, &QComboBox::currentTextChanged, this, &DestinationForm::changed);
}

void DestinationForm::addSource(const DeadLetter &letter)
{
    const auto &partition = letter.address.partition;
    for (const auto &[title, name, text] :
         {std::tuple(tr("Queue:"), "sendFixedQueue", visible(letter.home().queue)),
          std::tuple(tr("Partition:"), "sendFixedPartition",
                     partition ? visible(*partition) : tr("Removed by the broker"))}) {
        auto *label = elidedLabel(name, this, text);
        label->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
        m_form->addRow(title, label);
    }
}

void DestinationForm::addNewId(RedriveAction action, const Session &session)
{
    m_id = wrappedLabel("sendTransactionId"_L1, this,
                        action == RedriveAction::Replay ? tr("Assigned by the broker") : u"…"_s);
    m_id->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    const PartitionKind kind = session.policy().partitionKind();
    m_form->addRow(kind == PartitionKind::Name            ? tr("New transaction ID:")
                       : kind == PartitionKind::FifoGroup ? tr("New deduplication ID (FIFO):")
                                                          : tr("Redrive ID:"),
                   m_id);
}

std::optional<Destination> DestinationForm::destination() const
{
    if (!m_queue)
        return std::nullopt;
    const Destination to{m_queue->currentText(), m_partition->currentText()};
    return m_isSingle || to != Destination() ? std::optional(to) : std::nullopt;
}

void DestinationForm::setDestination(const std::optional<Destination> &to)
{
    if (!m_queue)
        return;
    m_queue->setEditText(to.value_or(Destination()).queue);
    m_partition->setEditText(to.value_or(Destination()).partition);
    if (!m_isSingle && !m_partition->currentText().isEmpty() && m_form->indexOf(m_partition) < 0) {
        m_form->insertRow(1, tr("Partition:"), m_partition); // a plan file may name one on any broker
        m_partition->show();
    }
}

//! What a field has cut short is another name.
QString DestinationForm::problem() const
{
    const Destination to = destination().value_or(Destination());
    if (fieldlimit::exceeds(to.queue))
        return tr("Queue name: %1").arg(fieldlimit::sentence());
    return fieldlimit::exceeds(to.partition) ? tr("Partition name: %1").arg(fieldlimit::sentence()) : QString();
}

void DestinationForm::setHasFifoGroups(bool has)
{
    if (m_id)
        setFormRowVisible(m_id, has);
    if (m_partition)
        setFormRowVisible(m_partition, has || !m_partition->currentText().isEmpty());
}

void DestinationForm::setNewId(const QString &id)
{
    m_id->setText(visible(id));
}

} // namespace dlo
