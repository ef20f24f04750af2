// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/rangedialog.h"

#include "base/core/displaytime.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/timefield.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

RangeDialog::RangeDialog(std::optional<qint64> from, std::optional<qint64> to, QWidget *parent)
    : QDialog(parent)
{
    setUpDialog(this, "rangeDialog", tr("Time range (%1)", "a time zone").arg(DisplayTime::zoneName()));
    auto *form = new QFormLayout(this);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    m_since = addBound(form, u"rangeSince"_s, tr("&From"), from.value_or(now - 3'600'000), from || !to);
    m_until = addBound(form, u"rangeUntil"_s, tr("&To"), to.value_or(now), to.has_value());
    auto *problem = new PlainLabel(PlainLabel::Fit::Wrap, this);
    form->addRow(problem);
    auto *buttons = dialogButtons(this, QDialogButtonBox::Ok | QDialogButtonBox::Cancel, &QDialog::accept);
    buttons->button(QDialogButtonBox::Ok)->setObjectName(u"rangeConfirm"_s);
    form->addRow(buttons);
    const auto check = [this, problem, buttons] {
        const bool isEmpty = since() && until() && since() >= until();
        problem->setText(isEmpty ? tr("The end must be after the start.") : QString());
        buttons->button(QDialogButtonBox::Ok)->setEnabled(!isEmpty);
    };
    for (const Bound &bound : {m_since, m_until}) {
        connect(bound.used, &QCheckBox::toggled, this, check);
        connect(bound.time, &QDateTimeEdit::dateTimeChanged, this, check);
    }
}

RangeDialog::Bound RangeDialog::addBound(QFormLayout *form, const QString &name, const QString &title, qint64 at,
                                         bool used)
{
    const Bound bound{new QCheckBox(title, this), new TimeField(this)};
    bound.used->setObjectName(name + u"Used"_s);
    bound.used->setChecked(used);
    bound.time->setObjectName(name);
    bound.time->setAccessibleName(QString(title).remove(u'&'));
    bound.time->setCalendarPopup(true);
    bound.time->setDisplayFormat(u"yyyy-MM-dd HH:mm:ss"_s);
    bound.time->setTimeZone(DisplayTime::timeZone());
    bound.time->setDateTime(DisplayTime::at(at - at % 1000));
    bound.time->setEnabled(used);
    connect(bound.used, &QCheckBox::toggled, bound.time, &QWidget::setEnabled);
    form->addRow(bound.used, bound.time);
    return bound;
}

std::optional<qint64> RangeDialog::Bound::value() const
{
    return used->isChecked() ? std::optional(time->dateTime().toMSecsSinceEpoch()) : std::nullopt;
}

} // namespace dlo
