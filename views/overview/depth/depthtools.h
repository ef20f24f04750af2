// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QPointer>
#include <QWidget>

class QActionGroup;
class QMenu;
class QSettings;

namespace dlo {

/*! The chart's range menu and options menu. The choices are stored in the settings. The actions are named
    "depthWindow15" (minutes; 0 is automatic), "depthSpan", "depthNow", "depthLogarithmic", "depthArrivals" and
   "depthSave". */
class DepthTools final : public QObject
{
    Q_OBJECT
public:
    DepthTools(QSettings &settings, QWidget *pane);

    [[nodiscard]] QWidget *buttons(); //!< created at the first call, for the caller to place
    [[nodiscard]] QMenu *rangeMenu() const { return m_rangeMenu; }
    [[nodiscard]] EpochMs range() const { return m_range; } //!< the last choice; 0: automatic
    [[nodiscard]] bool isLogarithmic() const;
    [[nodiscard]] bool hasArrivals() const;
    void showRange(EpochMs length, bool isAutomatic, bool isFollowing);
    void setCanSave(bool can);

Q_SIGNALS:
    void rangeChosen();
    void spanRequested(); //!< the user wants to enter its ends
    void nowRequested();
    void optionsChanged();
    void saveRequested();

private:
    [[nodiscard]] static QString rangeText(EpochMs length);

    EpochMs m_range = 0;
    QMenu *m_rangeMenu;
    QMenu *m_optionsMenu;
    QActionGroup *m_ranges;
    QAction *m_now = nullptr;
    QAction *m_logarithmic = nullptr;
    QAction *m_arrivals = nullptr;
    QAction *m_save = nullptr;
    QPointer<QWidget> m_buttons;
};

} // namespace dlo
