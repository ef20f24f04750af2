// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthtools.h"

#include <QActionGroup>
#include <QSettings>
#include <QToolButton>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr EpochMs msPerMinute = 60'000;
constexpr int minutesPerHour = 60; //!< in minutes
constexpr int minutesPerDay = 24 * minutesPerHour;

constexpr auto windowKey = "depth/window"_L1;
constexpr auto stackedKey = "depth/stacked"_L1;
constexpr auto logarithmicKey = "depth/logarithmic"_L1;
constexpr auto arrivalsKey = "depth/arrivals"_L1;

} // namespace

DepthTools::DepthTools(QWidget *parent)
    : QToolBar(parent)
    , m_windows(new QActionGroup(this))
{
    setObjectName(u"depthTools"_s);
    setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_windows->setExclusionPolicy(QActionGroup::ExclusionPolicy::ExclusiveOptional); // none fits after zooming
    addWindow(tr("15 min"), tr("Show the last 15 minutes"), 15);
    addWindow(tr("1 h"), tr("Show the last hour"), minutesPerHour);
    addWindow(tr("6 h"), tr("Show the last 6 hours"), 6 * minutesPerHour);
    addWindow(tr("24 h"), tr("Show the last 24 hours"), minutesPerDay);
    addWindow(tr("7 d"), tr("Show the last 7 days"), 7 * minutesPerDay);
    addWindow(tr("30 d"), tr("Show the last 30 days"), 30 * minutesPerDay);
    addWindow(tr("90 d"), tr("Show the last 90 days"), 90 * minutesPerDay);
    m_now = add(u"depthNow"_s, tr("Now"), tr("Follow the current time (End)"), true);
    addSeparator();
    m_stacked
        = add(u"depthStacked"_s, tr("Stacked"), tr("Stack the series so that the top line shows the total"), true);
    m_logarithmic
        = add(u"depthLogarithmic"_s, tr("Log scale"), tr("Use a logarithmic scale (not available when stacked)"), true);
    m_arrivals = add(u"depthArrivals"_s, tr("Arrivals"),
                     tr("Show how many dead letters arrived and how many were redriven"), true);
    m_save = add(u"depthSave"_s, tr("Save…"), tr("Save the chart as an image or its data as CSV"), false);
    connect(m_now, &QAction::triggered, this, &DepthTools::nowRequested);
    connect(m_save, &QAction::triggered, this, &DepthTools::saveRequested);
    for (QAction *option : {m_stacked, m_logarithmic, m_arrivals}) {
        connect(option, &QAction::triggered, this, [this] {
            m_logarithmic->setEnabled(!isStacked());
            keep();
            Q_EMIT optionsChanged();
        });
    }
    reflect(m_window, true);
    setCanSave(false);
}

QAction *DepthTools::add(const QString &name, const QString &text, const QString &tip, bool checkable)
{
    QAction *action = addAction(text);
    action->setObjectName(name);
    action->setToolTip(tip);
    action->setCheckable(checkable);
    auto *button = qobject_cast<QToolButton *>(widgetForAction(action));
    button->setFocusPolicy(Qt::TabFocus);
    button->setAccessibleName(text);
    button->setAccessibleDescription(tip);
    return action;
}

void DepthTools::addWindow(const QString &text, const QString &tip, int minutes)
{
    QAction *action = add(u"depthWindow%1"_s.arg(minutes), text, tip, true);
    const EpochMs length = minutes * msPerMinute;
    action->setData(length);
    m_windows->addAction(action);
    connect(action, &QAction::triggered, this, [this, length] {
        m_window = length;
        keep();
        Q_EMIT windowChosen(length);
    });
}

void DepthTools::setSettings(QSettings *settings)
{
    m_settings = settings;
    if (!settings)
        return;
    const auto kept = settings->value(windowKey, m_window).toLongLong();
    for (const QAction *action : m_windows->actions()) {
        if (action->data().toLongLong() == kept)
            m_window = kept;
    }
    m_stacked->setChecked(settings->value(stackedKey, false).toBool());
    m_logarithmic->setChecked(settings->value(logarithmicKey, false).toBool());
    m_logarithmic->setEnabled(!isStacked());
    m_arrivals->setChecked(settings->value(arrivalsKey, false).toBool());
    Q_EMIT optionsChanged();
    Q_EMIT windowChosen(m_window);
}

void DepthTools::keep()
{
    if (!m_settings)
        return;
    m_settings->setValue(windowKey, m_window);
    m_settings->setValue(stackedKey, m_stacked->isChecked());
    m_settings->setValue(logarithmicKey, m_logarithmic->isChecked());
    m_settings->setValue(arrivalsKey, m_arrivals->isChecked());
}

bool DepthTools::isStacked() const
{
    return m_stacked->isChecked();
}

bool DepthTools::isLogarithmic() const
{
    return m_logarithmic->isChecked() && !isStacked();
}

bool DepthTools::hasArrivals() const
{
    return m_arrivals->isChecked();
}

void DepthTools::reflect(EpochMs length, bool following)
{
    for (QAction *action : m_windows->actions())
        action->setChecked(action->data().toLongLong() == length);
    m_now->setChecked(following);
}

void DepthTools::setCanSave(bool can)
{
    m_save->setEnabled(can);
}

} // namespace dlo
