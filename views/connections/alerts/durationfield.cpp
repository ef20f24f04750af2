// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/durationfield.h"

#include "views/common/namedparts.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QSignalBlocker>
#include <QSpinBox>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr std::array<qint64, 4> units{1, 60, 3600, 86'400}; // s
constexpr int largestAmount = 10'000'000;
} // namespace

DurationField::DurationField(const QString &objectName, const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_number(namedWidget<QSpinBox>(QString(objectName + "Number"_L1), name, this))
    , m_unit(namedWidget<QComboBox>(QString(objectName + "Unit"_L1), tr("%1, unit", "name of a field").arg(name), this))
{
    setObjectName(objectName);
    m_number->setRange(0, largestAmount);
    m_number->setGroupSeparatorShown(true);
    m_unit->addItems({tr("seconds"), tr("minutes"), tr("hours"), tr("days")});
    setFocusProxy(m_number);
    auto *row = innerRow(this, 4);
    row->addWidget(m_number);
    row->addWidget(m_unit);
    row->addStretch(1);
    connect(m_number, &QSpinBox::valueChanged, this, &DurationField::changed);
    connect(m_unit, &QComboBox::currentIndexChanged, this, &DurationField::changed);
    setSeconds(0);
}

void DurationField::setSeconds(qint64 seconds)
{
    const QSignalBlocker quietNumber(m_number);
    const QSignalBlocker quietUnit(m_unit);
    std::size_t unit = seconds == 0 ? 1 : units.size() - 1;
    while (seconds % units[unit] != 0)
        --unit;
    m_unit->setCurrentIndex(int(unit));
    m_number->setValue(int(std::min<qint64>(seconds / units[unit], largestAmount)));
}

qint64 DurationField::seconds() const
{
    return m_number->value() * units[std::size_t(m_unit->currentIndex())];
}

} // namespace dlo
