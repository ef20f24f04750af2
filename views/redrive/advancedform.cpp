// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/advancedform.h"

#include "core/displaytime.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/redrive/paceform.h"
#include "views/redrive/startform.h"
#include "views/send/routeform.h"
#include "views/text/plantexts.h"
#include "views/text/sentences.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QRegularExpressionValidator>
#include <QVBoxLayout>
#include <QCheckBox>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr int mostDestinationName = 300;
} // namespace

AdvancedForm::AdvancedForm(RedriveAction action, const ActionPolicy &policy, bool choosesDestination, QWidget *parent)
    : QWidget(parent)
{
    const PartitionKind kind = policy.partitionKind();
    auto *destination = buildDestination(kind == PartitionKind::FifoGroup);
    if (kind == PartitionKind::Number) {
        m_partition->setPlaceholderText(tr("Original in the source topic, otherwise by key"));
        m_partition->setValidator(new QRegularExpressionValidator(QRegularExpression(u"[0-9]{0,9}|key"_s), this));
    }
    destination->setVisible(choosesDestination);
    m_route = new RouteForm(this);
    m_route->setVisible(policy.hasRouting() && action != RedriveAction::Remove);
    m_pace = new PaceForm(action != RedriveAction::Remove, this);
    if (kind == PartitionKind::None || kind == PartitionKind::FifoGroup)
        setHasFifoGroups(kind == PartitionKind::FifoGroup);
    m_start = new StartForm(this);
    m_details = wrappedLabel("planDetails"_L1, this);
    m_defaults = m_pace->pace();

    auto *column = innerColumn(this, 6);
    for (auto *widget : std::initializer_list<QWidget *>{destination, m_route, m_pace, m_start, m_details})
        column->addWidget(widget);

    connect(m_elsewhere, &QCheckBox::toggled, this, &AdvancedForm::effectsChanged);
    for (auto *edit : {m_queue, m_partition})
        connect(edit, &QLineEdit::textChanged, this, &AdvancedForm::effectsChanged);
    connect(m_route, &RouteForm::changed, this, &AdvancedForm::effectsChanged);
    connect(m_pace, &PaceForm::effectsChanged, this, &AdvancedForm::effectsChanged);
    connect(m_pace, &PaceForm::changed, this, &AdvancedForm::changed);
    connect(m_start, &StartForm::changed, this, &AdvancedForm::changed);
    connect(this, &AdvancedForm::effectsChanged, this, &AdvancedForm::changed);
}

QWidget *AdvancedForm::buildDestination(bool hasFifoGroups)
{
    auto *row = new QWidget(this);
    m_elsewhere = checkBox("planElsewhere"_L1, tr("Send &to a different queue"), row);
    auto *names = new QWidget(row);
    auto *line = new QHBoxLayout(names);
    line->setContentsMargins(24, 0, 0, 0);
    const auto addField = [names, line](const QString &text, QLatin1StringView objectName) {
        auto *label = new QLabel(text, names);
        auto *edit = new QLineEdit(names);
        edit->setObjectName(objectName);
        fieldlimit::guard(edit, mostDestinationName);
        label->setBuddy(edit);
        line->addWidget(label);
        line->addWidget(edit, 1);
        return edit;
    };
    m_queue = addField(tr("&Queue:"), "planQueue"_L1);
    m_partition = addField(hasFifoGroups ? tr("FIFO group:") : tr("Part&ition:"), "planPartition"_L1);
    m_partition->setPlaceholderText(tr("Same as the original"));
    names->hide();
    connect(m_elsewhere, &QCheckBox::toggled, names, &QWidget::setVisible);
    connect(m_elsewhere, &QCheckBox::clicked, this, [this](bool on) {
        if (on)
            m_queue->setFocus();
    });
    auto *column = new QVBoxLayout(row);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_elsewhere);
    column->addWidget(names);
    return row;
}

QStringList AdvancedForm::summary() const
{
    QStringList parts;
    if (const auto to = destination(); to && !to->queue.isEmpty())
        parts.append(tr("to %1", "a destination queue").arg(sentences::destination(*to)));
    parts.append(m_route->summary());
    parts.append(plantexts::differences(pace(), m_defaults));
    if (const auto at = startsAt())
        parts.append(tr("starts %1 %2", "time and zone").arg(DisplayTime::dateAndMinute(*at), DisplayTime::zoneName()));
    return parts;
}

std::optional<Destination> AdvancedForm::destination() const
{
    if (!m_elsewhere->isChecked())
        return std::nullopt;
    return Destination{m_queue->text(), m_partition->text()};
}

void AdvancedForm::setDestination(const std::optional<Destination> &to)
{
    m_queue->setText(to ? to->queue : QString());
    m_partition->setText(to ? to->partition : QString());
    m_elsewhere->setChecked(to.has_value());
}

RunOptions AdvancedForm::pace() const
{
    return m_pace->pace();
}

void AdvancedForm::setPace(const RunOptions &pace)
{
    m_pace->setPace(pace);
}

void AdvancedForm::setDefaults(const RunOptions &suggested)
{
    m_defaults.keepOrder = suggested.keepOrder;
    m_defaults.stopPartition = suggested.stopPartition;
    Q_EMIT changed();
}

std::optional<EpochMs> AdvancedForm::startsAt() const
{
    return m_start->at();
}

QString AdvancedForm::problem() const
{
    const auto to = destination();
    if (to && to->queue.isEmpty())
        return tr("Enter a queue name.");
    if (to
        && (fieldlimit::exceeds(m_queue, mostDestinationName) || fieldlimit::exceeds(m_partition, mostDestinationName)))
        return fieldlimit::sentence(mostDestinationName);
    return m_start->problem();
}

void AdvancedForm::setDetails(const QString &text)
{
    m_details->setText(text);
}

bool AdvancedForm::hasChanges() const
{
    return destination() || startsAt() || !plantexts::differences(pace(), m_defaults).isEmpty();
}

void AdvancedForm::setHasFifoGroups(bool has)
{
    m_pace->setStopText(has ? tr("Stop a FIFO group at its first failure") : tr("Stop a queue at its first failure"));
    const bool isShown = has || !m_partition->text().isEmpty();
    m_partition->setVisible(isShown);
    for (auto *label : findChildren<QLabel *>()) {
        if (label->buddy() == m_partition)
            label->setVisible(isShown);
    }
}

} // namespace dlo
