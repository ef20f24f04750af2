// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDateTime>
#include <QObject>
#include <QTimeZone>

#include <cstdint>

namespace dlo {

/*! The time zone and the format of every time that the window shows or reads from a field. Files, JSON output and
   the commands do not depend on it. Any thread may read; setZone() belongs to the GUI thread. */
class DisplayTime final : public QObject
{
    Q_OBJECT
public:
    enum class Zone : std::uint8_t
    {
        Local,
        Utc
    };

    [[nodiscard]] static DisplayTime *notifier();
    static void setZone(Zone zone);
    [[nodiscard]] static Zone zone();
    [[nodiscard]] static QTimeZone timeZone();
    [[nodiscard]] static QString zoneName(); //!< "UTC", today's abbreviation such as "CET", or else "local"
    [[nodiscard]] static QString zoneName(const QDateTime &time); //!< its abbreviation, or else "UTC+01:00"

    [[nodiscard]] static QDateTime at(qint64 epochMs);
    [[nodiscard]] static QString dateTime(qint64 epochMs); //!< "2026-12-25 21:43:46"
    [[nodiscard]] static QString dateAndMinute(qint64 epochMs); //!< "2026-12-25 21:43"
    [[nodiscard]] static QString time(qint64 epochMs); //!< "21:43:46"
    [[nodiscard]] static QString minute(qint64 epochMs); //!< "21:43"

Q_SIGNALS:
    //! Whatever keeps a formatted time must format it again.
    void zoneChanged();

private:
    DisplayTime() = default;
};

} // namespace dlo
