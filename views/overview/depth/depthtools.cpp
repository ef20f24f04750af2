// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthtools.h"

#include "views/common/dialogparts.h"

#include <QActionGroup>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QSettings>

namespace dlo {

using namespace Qt::StringLiterals;

DepthTools::DepthTools(QSettings &settings, QWidget *pane)
    : QObject(pane)
    , m_rangeMenu(new QMenu(pane))
    , m_optionsMenu(new QMenu(tr("Chart"), pane))
    , m_ranges(new QActionGroup(this))
{
    const auto add = [](QMenu *menu, const QString &name, const QString &text) {
        QAction *action = menu->addAction(text);
        action->setObjectName(name);
        return action;
    };
    static constexpr auto rangeKey = "depth/window"_L1;
    m_ranges->setExclusionPolicy(QActionGroup::ExclusionPolicy::ExclusiveOptional); // None applies after zooming.
    for (const EpochMs minutes : {0, 15, 60, 360, 1440, 4320, 10'080, 43'200, 129'600}) {
        const EpochMs length = minutes * 60'000;
        QAction *action
            = add(m_rangeMenu, u"depthWindow%1"_s.arg(minutes), length > 0 ? rangeText(length) : tr("Automatic"));
        action->setData(length);
        action->setCheckable(true);
        m_ranges->addAction(action);
        if (settings.value(rangeKey).toLongLong() == length)
            m_range = length;
        connect(action, &QAction::triggered, this, [this, &settings, length] {
            m_range = length;
            settings.setValue(rangeKey, length);
            Q_EMIT rangeChosen();
        });
    }
    m_rangeMenu->addSeparator();
    connect(add(m_rangeMenu, u"depthSpan"_s, tr("From–to…")), &QAction::triggered, this, &DepthTools::spanRequested);
    m_now = add(m_rangeMenu, u"depthNow"_s, tr("Back to now"));
    connect(m_now, &QAction::triggered, this, &DepthTools::nowRequested);

    m_logarithmic = add(m_optionsMenu, u"depthLogarithmic"_s, tr("Log scale"));
    m_arrivals = add(m_optionsMenu, u"depthArrivals"_s, tr("Arrivals"));
    for (const auto &[option, key] :
         {std::pair(m_logarithmic, "depth/logarithmic"_L1), {m_arrivals, "depth/arrivals"_L1}}) {
        option->setCheckable(true);
        option->setChecked(settings.value(key).toBool());
        connect(option, &QAction::triggered, this, [this, &settings, key](bool checked) {
            settings.setValue(key, checked);
            Q_EMIT optionsChanged();
        });
    }
    m_optionsMenu->addSeparator();
    m_save = add(m_optionsMenu, u"depthSave"_s, tr("Save…"));
    connect(m_save, &QAction::triggered, this, &DepthTools::saveRequested);
}

QWidget *DepthTools::buttons()
{
    if (m_buttons)
        return m_buttons;
    m_buttons = new QWidget(m_rangeMenu->parentWidget());
    m_buttons->setObjectName(u"depthTools"_s);
    auto *row = innerRow(m_buttons);
    const auto add = [&](QLatin1StringView name, QMenu *menu, const QString &text, const QString &description) {
        QPushButton *button = plainButton(name, text, m_buttons);
        button->setMenu(menu);
        button->setToolTip(description);
        row->addWidget(button);
        return button;
    };
    add("depthOptions"_L1, m_optionsMenu, m_optionsMenu->title(), tr("Chart options and export"))->setFlat(true);
    // The longest text sets the width, so that zooming moves no button.
    QPushButton *range = add("depthRange"_L1, m_rangeMenu, rangeText(3'000'000), tr("Time range of the chart"));
    range->setMinimumWidth(range->sizeHint().width());
    range->setText(m_rangeMenu->title());
    connect(m_rangeMenu->menuAction(), &QAction::changed, range,
            [menu = m_rangeMenu, range] { range->setText(menu->title()); });
    return m_buttons;
}

QString DepthTools::rangeText(EpochMs length)
{
    const int minutes = qRound(double(length) / 60'000);
    if (minutes < 100 && minutes != 60)
        return tr("%n minute(s)", nullptr, minutes);
    const int hours = qRound(minutes / 60.0);
    return hours < 48 ? tr("%n hour(s)", nullptr, hours) : tr("%n day(s)", nullptr, qRound(hours / 24.0));
}

bool DepthTools::isLogarithmic() const
{
    return m_logarithmic->isChecked();
}

bool DepthTools::hasArrivals() const
{
    return m_arrivals->isChecked();
}

void DepthTools::showRange(EpochMs length, bool isAutomatic, bool isFollowing)
{
    m_rangeMenu->setTitle(rangeText(length));
    for (QAction *action : m_ranges->actions())
        action->setChecked(action->data().toLongLong() == (isAutomatic ? 0 : length));
    m_now->setEnabled(!isFollowing);
}

void DepthTools::setCanSave(bool can)
{
    m_save->setEnabled(can);
}

} // namespace dlo
