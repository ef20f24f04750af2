// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/failurestrip.h"

#include "core/displaytime.h"
#include "letters/groups/failurehistogram.h"
#include "letters/lettertablemodel.h"
#include "views/common/dialogparts.h"

#include <QHBoxLayout>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto openKey = "letters/histogram"_L1;

} // namespace

FailureStrip::FailureStrip(QSettings &settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_histogram(new FailureHistogram(nullptr, this))
    , m_toggle(new QToolButton(this))
    , m_reading(elidedLabel("failureReading"_L1, this))
    , m_bars(new FailureBars(this))
{
    setObjectName(u"failureStrip"_s);
    m_toggle->setObjectName(u"failureToggle"_s);
    m_toggle->setText(tr("Failures over time"));
    m_toggle->setToolTip(tr("Show or hide the failure histogram"));
    m_toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_toggle->setAutoRaise(true);
    m_toggle->setFocusPolicy(Qt::TabFocus);
    m_reading->setAccessibleDescription(tr("Failures at the cursor"));
    m_reading->setAlignment(Qt::AlignVCenter | Qt::AlignRight);
    auto *above = new QHBoxLayout;
    above->setContentsMargins(4, 0, 8, 0);
    above->setSpacing(8);
    above->addWidget(m_toggle, 0, Qt::AlignLeading);
    above->addWidget(m_reading, 1);
    auto *column = innerColumn(this, 0);
    column->addLayout(above);
    column->addWidget(m_bars);
    connect(m_toggle, &QToolButton::clicked, this, [this] {
        m_settings.setValue(openKey, !m_open);
        fold(!m_open);
    });
    connect(m_histogram, &FailureHistogram::changed, this, [this] { m_bars->setCounts(m_histogram->counts()); });
    const auto showReading = [this] { m_reading->setText(m_bars->reading()); };
    connect(m_bars, &FailureBars::readingChanged, this, showReading);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, showReading);
    connect(m_bars, &FailureBars::brushed, this, &FailureStrip::rangeChosen);
    fold(settings.value(openKey, false).toBool());
    hide();
}

void FailureStrip::setLetters(LetterTableModel *letters)
{
    if (m_histogram->letters())
        m_histogram->letters()->disconnect(this);
    m_histogram->setLetters(letters);
    if (letters) { // the range may be set and taken back elsewhere
        connect(letters, &LetterTableModel::orderChanged, this, &FailureStrip::reflectRange);
        connect(letters, &LetterTableModel::headerDataChanged, this, &FailureStrip::reflectRange);
    }
    setVisible(letters != nullptr);
    reflectRange();
}

void FailureStrip::fold(bool open)
{
    m_open = open;
    m_toggle->setAccessibleDescription(open ? tr("Expanded") : tr("Collapsed"));
    m_toggle->setArrowType(open ? Qt::DownArrow : Qt::RightArrow);
    m_bars->setVisible(open);
    m_reading->setVisible(open);
    reflectActivity();
}

void FailureStrip::reflectRange()
{
    const bool usesSendTime = m_histogram->letters() && m_histogram->letters()->rangeUsesSendTime();
    m_toggle->setText(usesSendTime ? tr("Messages by send time") : tr("Failures over time"));
    m_bars->setRange(m_histogram->letters() ? m_histogram->letters()->failedBetween() : std::nullopt);
}

void FailureStrip::reflectActivity()
{
    m_histogram->setActive(isVisible() && m_open);
}

void FailureStrip::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    reflectActivity();
}

void FailureStrip::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    reflectActivity();
}

} // namespace dlo
