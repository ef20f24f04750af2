// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/startform.h"

#include "base/core/displaytime.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/timefield.h"
#include "views/common/text/runtexts.h"

#include <QCheckBox>
#include <QHBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The next half hour that is not all but over.
QDateTime proposal(EpochMs now)
{
    constexpr EpochMs minute = 60'000;
    constexpr EpochMs halfHour = 30 * minute;
    return QDateTime::fromMSecsSinceEpoch((now + 5 * minute + halfHour) / halfHour * halfHour);
}

} // namespace

StartForm::StartForm(QWidget *parent)
    : QWidget(parent)
    , m_later(checkBox("startLater"_L1, tr("Sc&hedule for"), this))
    , m_at(namedWidget<TimeField>("startAt"_L1, tr("Start date and time"), this))
    , m_zone(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_away(elidedLabel("startAway"_L1, this))
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
{
    setObjectName("startForm"_L1);
    m_later->setToolTip(tr("The run starts only if Dead Letter Office is still running, in its window or in the tray. "
                           "Otherwise it is offered again at the next start."));
    m_at->setCalendarPopup(true);
    m_at->setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
    m_zone->setWordWrap(false);
    auto *line = innerRow(this, 6);
    line->addWidget(m_later);
    line->addWidget(m_at);
    line->addWidget(m_zone);
    line->addWidget(m_away, 1);
    m_tick.setInterval(1000);
    connect(&m_tick, &QTimer::timeout, this, &StartForm::reflect);
    connect(m_later, &QCheckBox::toggled, this, &StartForm::begin);
    connect(m_at, &QDateTimeEdit::dateTimeChanged, this, &StartForm::reflect);
    connect(m_at, &QDateTimeEdit::dateTimeChanged, this, &StartForm::changed);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &StartForm::showZone);
    showZone();
    begin();
}

void StartForm::showZone()
{
    const QDateTime instant = m_at->dateTime();
    m_at->setTimeZone(DisplayTime::timeZone());
    m_at->setDateTime(instant.toTimeZone(DisplayTime::timeZone()));
    m_zone->setText(DisplayTime::zoneName());
    Q_EMIT changed();
}

void StartForm::setClock(std::function<EpochMs()> clock)
{
    m_clock = std::move(clock);
    begin();
}

void StartForm::begin()
{
    const bool later = m_later->isChecked();
    m_at->setEnabled(later);
    if (!later || m_at->dateTime().toMSecsSinceEpoch() <= m_clock())
        m_at->setDateTime(proposal(m_clock()));
    if (later)
        m_tick.start();
    else
        m_tick.stop();
    reflect();
    Q_EMIT changed();
}

std::optional<EpochMs> StartForm::at() const
{
    return m_later->isChecked() ? std::optional(m_at->dateTime().toMSecsSinceEpoch()) : std::nullopt;
}

QString StartForm::problem() const
{
    return m_problem;
}

void StartForm::reflect()
{
    const auto at = this->at();
    const auto now = m_clock();
    QString problem;
    if (at && *at <= now)
        problem = tr("The start time is in the past.");
    else if (at && *at > now + EpochMs(mostDays) * 24 * 3'600'000)
        problem = tr("The start time must be within %1 days.").arg(mostDays);
    m_away->setText(at && problem.isEmpty() ? runtexts::away(std::chrono::milliseconds(*at - now)) : QString());
    if (std::exchange(m_problem, problem) != problem)
        Q_EMIT changed();
}

} // namespace dlo
