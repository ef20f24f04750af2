// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/history/retentionform.h"

#include "journal/trash/trashkeeper.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QGridLayout>
#include <QSpinBox>
#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr qint64 mebibyte = qint64(1024) * 1024;
constexpr int usualDays = 90;
constexpr int usualSize = 1024;
} // namespace

RetentionForm::RetentionForm(TrashKeeper &keeper, QWidget *parent)
    : QWidget(parent)
    , m_keeper(&keeper)
    , m_byAge(checkBox("trashRuleByAge"_L1, tr("Delete messages &older than"), this))
    , m_days(namedWidget<QSpinBox>("trashRuleDays"_L1, tr("Days"), this))
    , m_bySize(checkBox("trashRuleBySize"_L1, tr("Delete the oldest when the trash &exceeds"), this))
    , m_size(namedWidget<QSpinBox>("trashRuleSize"_L1, tr("Size in mebibytes"), this))
{
    setObjectName("retentionForm"_L1);
    const TrashRule &rule = keeper.rule();
    m_byAge->setChecked(rule.days.has_value());
    m_days->setRange(1, 36'500);
    m_days->setSuffix(tr(" days"));
    m_days->setValue(rule.days.value_or(usualDays));
    m_bySize->setChecked(rule.bytes.has_value());
    m_size->setRange(1, 10'000'000);
    m_size->setSuffix(tr(" MiB"));
    m_size->setValue(int(rule.bytes.value_or(usualSize * mebibyte) / mebibyte));
    const auto reflect = [this] {
        m_days->setEnabled(m_byAge->isChecked());
        m_size->setEnabled(m_bySize->isChecked());
    };
    connect(m_byAge, &QCheckBox::toggled, this, reflect);
    connect(m_bySize, &QCheckBox::toggled, this, reflect);
    reflect();
    auto *what
        = wrappedLabel("trashRuleWarning"_L1, this,
                       tr("Payloads, headers and errors beyond these limits are permanently deleted when you save, at "
                          "startup and every hour. The journal still records who sent each message and when, "
                          "to prevent duplicates. Messages with unfinished actions are kept."));
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(8);
    grid->setColumnStretch(0, 1);
    grid->addWidget(m_byAge, 0, 0);
    grid->addWidget(m_days, 0, 1);
    grid->addWidget(m_bySize, 1, 0);
    grid->addWidget(m_size, 1, 1);
    grid->addWidget(what, 2, 0, 1, 2);
}

void RetentionForm::apply()
{
    TrashRule rule;
    if (m_byAge->isChecked())
        rule.days = m_days->value();
    if (m_bySize->isChecked())
        rule.bytes = m_size->value() * mebibyte;
    if (m_keeper)
        m_keeper->setRule(rule);
}

} // namespace dlo
