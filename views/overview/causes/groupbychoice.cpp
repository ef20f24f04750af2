// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/groupbychoice.h"

#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"

#include <QComboBox>
#include <QLineEdit>
#include <QHBoxLayout>
#include <QListView>
#include <QStandardItemModel>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int fieldIndex = int(GroupBy::Kind::Field);
constexpr int routingKeyIndex = fieldIndex + 1;

} // namespace

GroupByChoice::GroupByChoice(QWidget *parent)
    : QWidget(parent)
    , m_kind(namedWidget<QComboBox>("groupByKind", tr("Group by"), this))
    , m_field(namedWidget<QLineEdit>("groupByField", tr("Payload field to group by"), this))
{
    setObjectName(u"groupBy"_s);
    m_kind->addItems({tr("By error"), tr("By queue"), tr("By consumer group"), tr("By partition"),
                      tr("By field or header…"), tr("By routing key")});
    m_kind->setToolTip(
        tr("The field to group messages by. IDs, dates, numbers and e-mail addresses in errors are ignored"));
    m_field->setPlaceholderText(tr("/customer/country or header:tenant"));
    m_field->setToolTip(tr("JSON Pointer (/customer/country) or JSONPath ($.items[0].sku). Press Enter to apply"));
    fieldlimit::guard(m_field);
    m_field->hide();
    auto *row = innerRow(this);
    row->addWidget(m_kind);
    row->addWidget(m_field);
    connect(m_kind, &QComboBox::currentIndexChanged, this, &GroupByChoice::choose);
    connect(m_kind, &QComboBox::activated, this, [this](int index) {
        if (index == fieldIndex)
            m_field->setFocus(Qt::OtherFocusReason);
    });
    connect(m_field, &QLineEdit::editingFinished, this, &GroupByChoice::readField);
}

bool GroupByChoice::isWrong() const
{
    return !m_by && !m_field->text().trimmed().isEmpty();
}

void GroupByChoice::choose()
{
    const bool field = m_kind->currentIndex() == fieldIndex;
    m_field->setVisible(field);
    if (field)
        return readField();
    m_by = m_kind->currentIndex() == routingKeyIndex ? *GroupBy::ofField("header:"_L1 + routingKeyField)
                                                     : GroupBy{.kind = GroupBy::Kind(m_kind->currentIndex())};
    Q_EMIT changed();
}

void GroupByChoice::readField()
{
    if (m_kind->currentIndex() != fieldIndex)
        return;
    const QString field = m_field->text().trimmed();
    if (m_by && m_by->kind == GroupBy::Kind::Field && m_by->field.text() == field)
        return; // left, not changed
    const auto by = fieldlimit::exceeds(m_field) ? std::unexpected(ChangeError{}) : GroupBy::ofField(field);
    m_by = by ? std::optional(*by) : std::nullopt;
    Q_EMIT changed();
}

QString GroupByChoice::state() const
{
    if (m_kind->currentIndex() == routingKeyIndex)
        return routingKeyField;
    return m_kind->currentIndex() == fieldIndex ? u"field:"_s + m_field->text().trimmed()
                                                : GroupBy{.kind = GroupBy::Kind(m_kind->currentIndex())}.id();
}

void GroupByChoice::restore(const QString &state)
{
    if (state == routingKeyField)
        m_kind->setCurrentIndex(routingKeyIndex);
    constexpr auto prefix = "field:"_L1;
    if (state.startsWith(prefix)) {
        m_field->setText(state.sliced(prefix.size()));
        m_kind->setCurrentIndex(fieldIndex);
        return;
    }
    for (int index = 0; index < fieldIndex; ++index) {
        if (GroupBy{.kind = GroupBy::Kind(index)}.id() == state)
            m_kind->setCurrentIndex(index);
    }
}

void GroupByChoice::offerFor(const ActionPolicy &policy)
{
    for (const auto &[index, exists] : {std::pair{int(GroupBy::Kind::Group), policy.exists(Ability::ListGroups)},
                                        {int(GroupBy::Kind::Partition), policy.partitionKind() != PartitionKind::None},
                                        {routingKeyIndex, policy.hasRouting()}}) {
        qobject_cast<QListView *>(m_kind->view())->setRowHidden(index, !exists);
        qobject_cast<QStandardItemModel *>(m_kind->model())->item(index)->setEnabled(exists);
        if (!exists && m_kind->currentIndex() == index)
            m_kind->setCurrentIndex(0);
    }
    m_kind->setItemText(fieldIndex, policy.hasHeaders() ? tr("By field or header…") : tr("By field…"));
    m_field->setPlaceholderText(policy.hasHeaders() ? tr("/customer/country or header:tenant")
                                                    : u"/customer/country"_s);
    m_kind->setItemText(int(GroupBy::Kind::Partition),
                        policy.exists(Ability::ListGroups) ? tr("By partition") : tr("By FIFO group"));
}

} // namespace dlo
