// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/displaytime.h"
#include "views/common/theme.h"

#include <QObject>

class QSettings;

namespace dlo {

//! The user's preferences in window.ini. A stored value that is not understood reads as the default. GUI thread.
class Preferences final : public QObject
{
    Q_OBJECT
public:
    enum class Language : std::uint8_t
    {
        System,
        English,
        German
    };
    static constexpr int minCacheMiB = 64;
    static constexpr int maxCacheMiB = 1024 * 1024;

    //! \a settings outlives this.
    explicit Preferences(QSettings &settings, QObject *parent = nullptr);

    //! Puts language, theme and time zone into effect. Call it once, before the first widget is created.
    void applyAtStart() const;

    [[nodiscard]] theme::Choice theme() const;
    void setTheme(theme::Choice choice); //!< takes effect at once
    [[nodiscard]] Language language() const;
    void setLanguage(Language language); //!< takes effect at the next start
    [[nodiscard]] DisplayTime::Zone timeZone() const;
    void setTimeZone(DisplayTime::Zone zone); //!< takes effect at once
    [[nodiscard]] int cacheMiB() const; //!< of payloads, per connection
    void setCacheMiB(int size);

Q_SIGNALS:
    void cacheSizeChanged();

private:
    QSettings &m_settings;
};

} // namespace dlo
