// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/paceform.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QSpinBox *spinBox(QWidget *parent, const char *name, int least, int most, int value)
{
    auto *box = namedWidget<QSpinBox>(QLatin1StringView(name), parent);
    box->setRange(least, most);
    box->setValue(value);
    box->setGroupSeparatorShown(true);
    return box;
}

//! "At most [10] a second": words around fields, one line.
void addLine(QVBoxLayout *to, const QList<QWidget *> &widgets)
{
    auto *line = nestedRow(6);
    for (auto *widget : widgets)
        line->addWidget(widget);
    line->addStretch(1);
    to->addLayout(line);
}

} // namespace

PaceForm::PaceForm(bool triesFirst, QWidget *parent)
    : QWidget(parent)
    , m_atOnce(spinBox(this, "paceAtOnce", 0, RunOptions::mostConcurrency, 0))
    , m_limited(checkBox("paceLimited"_L1, tr("Rate li&mit:"), this))
    , m_perSecond(spinBox(this, "pacePerSecond", 1, 10'000, 50))
    , m_failures(checkBox("paceFailures"_L1, tr("Pause if the error rate exceeds"), this))
    , m_share(spinBox(this, "paceShare", 1, 100, 20))
    , m_paced(checkBox("pacePaced"_L1, tr("Pace: send growing steps, and watch for failures"), this))
    , m_retries(checkBox("paceRetries"_L1, tr("Redrive when it recovers, for up to"), this))
    , m_retryHours(spinBox(this, "paceRetryHours", 1, int(std::chrono::hours(RunOptions::longestRetry).count()), 4))
    , m_order(checkBox("paceOrder"_L1, tr("Preserve order"), this))
    , m_stopPartition(checkBox("paceStopPartition"_L1, tr("Stop a partition at its first failure"), this))
    , m_first(checkBox("paceFirst"_L1, tr("&Canary: send"), this))
    , m_firstLetters(spinBox(this, "paceFirstLetters", 1, 1000, 1))
    , m_firstSeconds(spinBox(this, "paceFirstSeconds", 1, 3600, 30))
{
    setObjectName("paceForm"_L1);
    m_atOnce->setSpecialValueText(tr("Automatic"));
    m_failures->setChecked(true);
    m_share->setSuffix(tr("%", "suffix of a percentage"));
    auto *atOnce = labelFor(m_atOnce, tr("Co&ncurrency:"));
    auto *column = innerColumn(this, 6);
    addLine(column, {atOnce, m_atOnce, m_limited, m_perSecond, new QLabel(tr("msg/s"), this)});
    addLine(column, {m_failures, m_share, new QLabel(tr("(last 20 messages)"), this)});
    auto *hours = new QLabel(tr("h"), this);
    addLine(column, {m_paced, m_retries, m_retryHours, hours});
    addLine(column, {m_order, m_stopPartition});
    auto *then = new QLabel(tr("and continue if none fails within"), this);
    auto *seconds = new QLabel(tr("s"), this);
    addLine(column, {m_first, m_firstLetters, then, m_firstSeconds, seconds});
    for (auto *widget : std::initializer_list<QWidget *>{m_first, m_firstLetters, then, m_firstSeconds, seconds,
                                                         m_paced, m_retries, m_retryHours, hours})
        widget->setVisible(triesFirst);
    m_paced->setToolTip(tr("Slows down or pauses if the share of messages that fail again exceeds the error rate"));
    m_retries->setToolTip(
        tr("After such a pause, tries one message at growing intervals, and continues when it succeeds"));
    m_retryHours->setAccessibleName(tr("Hours to wait for recovery"));
    m_perSecond->setAccessibleName(tr("Rate limit in messages per second"));
    m_share->setAccessibleName(tr("Error rate threshold"));
    m_firstLetters->setAccessibleName(tr("Number of canary messages"));
    m_firstSeconds->setAccessibleName(tr("Canary wait time in seconds"));

    const auto follow = [](const QCheckBox *box, const QList<QWidget *> &fields) {
        for (auto *field : fields) {
            field->setEnabled(box->isChecked());
            QObject::connect(box, &QCheckBox::toggled, field, &QWidget::setEnabled);
        }
    };
    for (const auto *box : {m_order, m_stopPartition, m_first, m_paced, m_retries})
        connect(box, &QCheckBox::toggled, this, &PaceForm::effectsChanged);
    for (const auto *box : {m_firstLetters, m_firstSeconds})
        connect(box, &QSpinBox::valueChanged, this, &PaceForm::effectsChanged);
    for (const auto *box : findChildren<QCheckBox *>())
        connect(box, &QCheckBox::toggled, this, &PaceForm::changed);
    for (const auto *box : findChildren<QSpinBox *>())
        connect(box, &QSpinBox::valueChanged, this, &PaceForm::changed);
    follow(m_limited, {m_perSecond});
    follow(m_order, {m_stopPartition});
    follow(m_failures, {m_share});
    follow(m_retries, {m_retryHours});
    // Each of these needs the one before it.
    for (const auto &[needed, box] : {std::pair(m_failures, m_paced), std::pair(m_paced, m_retries)}) {
        connect(box, &QCheckBox::toggled, needed, [needed](bool on) { needed->setChecked(needed->isChecked() || on); });
        connect(needed, &QCheckBox::toggled, box, [box](bool on) { box->setChecked(box->isChecked() && on); });
    }
    follow(m_first, {m_firstLetters, m_firstSeconds});
    setPace(shown());
}

void PaceForm::setPace(const RunOptions &pace)
{
    m_atOnce->setValue(pace.isAutomatic ? 0 : pace.concurrency);
    m_limited->setChecked(pace.perSecond.has_value());
    if (pace.perSecond)
        m_perSecond->setValue(int(std::lround(std::min(*pace.perSecond, 1e6))));
    m_order->setChecked(pace.keepOrder);
    m_stopPartition->setChecked(pace.stopPartition);
    m_failures->setChecked(pace.failureLimit.has_value());
    if (pace.failureLimit)
        m_share->setValue(int(std::lround(pace.failureLimit->share * 100)));
    m_paced->setChecked(pace.isPaced);
    m_retries->setChecked(pace.isPaced && pace.retryFor);
    if (pace.retryFor)
        m_retryHours->setValue(int(std::chrono::ceil<std::chrono::hours>(*pace.retryFor).count()));
    m_first->setChecked(pace.canary.has_value());
    if (pace.canary) {
        m_firstLetters->setValue(pace.canary->letters);
        m_firstSeconds->setValue(int(std::chrono::round<std::chrono::seconds>(pace.canary->wait).count()));
    }
    m_given = pace;
    m_asShown = shown();
    Q_EMIT changed();
}

RunOptions PaceForm::pace() const
{
    auto pace = shown();
    pace.attempts = m_given.attempts;
    if (pace.perSecond == m_asShown.perSecond)
        pace.perSecond = m_given.perSecond;
    if (pace.keepOrder == m_asShown.keepOrder && pace.stopPartition == m_asShown.stopPartition) {
        pace.keepOrder = m_given.keepOrder;
        pace.stopPartition = m_given.stopPartition;
    }
    if (pace.failureLimit == m_asShown.failureLimit)
        pace.failureLimit = m_given.failureLimit;
    if (pace.retryFor == m_asShown.retryFor)
        pace.retryFor = m_given.retryFor;
    const bool same = pace.canary.has_value() == m_asShown.canary.has_value()
        && (!pace.canary
            || (pace.canary->letters == m_asShown.canary->letters && pace.canary->wait == m_asShown.canary->wait));
    if (same)
        pace.canary = m_given.canary;
    return pace;
}

RunOptions PaceForm::shown() const
{
    RunOptions pace;
    pace.isAutomatic = m_atOnce->value() == 0;
    pace.concurrency = pace.isAutomatic ? m_given.concurrency : m_atOnce->value();
    if (m_limited->isChecked())
        pace.perSecond = m_perSecond->value();
    pace.keepOrder = m_order->isChecked();
    pace.stopPartition = pace.keepOrder && m_stopPartition->isChecked();
    if (m_failures->isChecked())
        pace.failureLimit = FailureLimit{.share = m_share->value() / 100.0};
    pace.isPaced = m_paced->isVisibleTo(this) && m_paced->isChecked();
    if (pace.isPaced && m_retries->isChecked())
        pace.retryFor = std::chrono::hours(m_retryHours->value());
    if (m_first->isVisibleTo(this) && m_first->isChecked())
        pace.canary = Canary{.letters = m_firstLetters->value(), .wait = std::chrono::seconds(m_firstSeconds->value())};
    return pace;
}

void PaceForm::setPaced(bool isPaced)
{
    m_paced->setChecked(isPaced);
}

void PaceForm::setStopText(const QString &text)
{
    m_stopPartition->setText(text);
}

} // namespace dlo
