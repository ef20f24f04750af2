// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QMainWindow;
class QSettings;

namespace dlo {

class WindowActions;

//! The text size of the window and its editors, as a percentage of the system's. Carries out the zoom actions and
//! remembers the result.
class TextZoom final : public QObject
{
    Q_OBJECT
public:
    TextZoom(const WindowActions &actions, QSettings &settings, QMainWindow &window);

    void setPercent(int percent);
    void apply(); //!< again, for editors that were added since

private:
    const WindowActions &m_actions;
    QSettings &m_settings;
    QMainWindow &m_window;
    int m_percent;
};

} // namespace dlo
