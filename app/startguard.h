// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/text/sentences.h"

#include <QLockFile>
#include <QObject>

#include <cstdint>
#include <optional>

namespace dlo {

/*! Keeps stored window settings from preventing a start. Until the window has been painted, a lock file beside the
    settings file marks the start as unfinished. A marker whose process is gone is a failed start: after one, the layout
    is reset, and after two in a row, all settings are. The old file is kept, as is a pipe or folder in its place. */
class StartGuard final : public QObject
{
    Q_OBJECT
public:
    //! Resets \a settingsFile if necessary, so construct this before anything reads that file.
    explicit StartGuard(QString settingsFile);

    //! The start is finished when \a window is first painted. While it waits in the tray, no start is under way.
    void watch(QWidget &window);
    //! What was reset, for the user; nothing after a normal start.
    [[nodiscard]] std::optional<sentences::Message> warning() const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class Reset : std::uint8_t
    {
        Nothing,
        Layout,
        AllButMasking,
        AllSettings,
        NotAFile
    };

    [[nodiscard]] Reset resetSettings() const;
    void finish();

    QString m_settingsFile;
    QLockFile m_marker;
    QStringList m_failedStarts; //!< their markers, which count until a start succeeds
    QString m_keptFile;
    Reset m_reset = Reset::Nothing;
};

} // namespace dlo
