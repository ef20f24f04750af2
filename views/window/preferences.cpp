// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/preferences.h"

#include "base/core/language.h"
#include "messages/list/letterloader.h"

#include <QLocale>
#include <QSettings>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! An enum that is stored by name. The names are in the order of the enumerators; the first is the default.
template <typename Enum, size_t Count>
struct EnumSetting
{
    QLatin1StringView key;
    std::array<QLatin1StringView, Count> names;

    [[nodiscard]] Enum read(const QSettings &settings) const
    {
        const auto found = std::find(names.begin(), names.end(), settings.value(key).toString());
        return found == names.end() ? Enum() : Enum(found - names.begin());
    }
    void write(QSettings &settings, Enum value) const { settings.setValue(key, QString(names.at(size_t(value)))); }
};

constexpr EnumSetting<theme::Choice, 3> themeSetting{"appearance/theme"_L1, {"system"_L1, "light"_L1, "dark"_L1}};
constexpr EnumSetting<Preferences::Language, 3> languageSetting{"appearance/language"_L1,
                                                                {"system"_L1, "en"_L1, "de"_L1}};
constexpr EnumSetting<DisplayTime::Zone, 2> zoneSetting{"appearance/timeZone"_L1, {"local"_L1, "utc"_L1}};
constexpr auto cacheSizeKey = "letters/memoryMiB"_L1;

} // namespace

Preferences::Preferences(QSettings &settings, QObject *parent)
    : QObject(parent)
    , m_settings(settings)
{ }

void Preferences::applyAtStart() const
{
    if (const Language chosen = language(); chosen != Language::System) {
        // Numbers follow the language, and keep the user's region where that has a variant of it.
        const auto spoken = chosen == Language::German ? QLocale::German : QLocale::English;
        QLocale::setDefault(QLocale(spoken, QLocale::system().territory()));
    }
    language::install(QLocale());
    if (theme() != theme::Choice::System)
        theme::apply(theme());
    DisplayTime::setZone(timeZone());
}

theme::Choice Preferences::theme() const
{
    return themeSetting.read(m_settings);
}

void Preferences::setTheme(theme::Choice choice)
{
    themeSetting.write(m_settings, choice);
    theme::apply(choice);
}

Preferences::Language Preferences::language() const
{
    return languageSetting.read(m_settings);
}

void Preferences::setLanguage(Language language)
{
    languageSetting.write(m_settings, language);
}

DisplayTime::Zone Preferences::timeZone() const
{
    return zoneSetting.read(m_settings);
}

void Preferences::setTimeZone(DisplayTime::Zone zone)
{
    zoneSetting.write(m_settings, zone);
    DisplayTime::setZone(zone);
}

int Preferences::cacheMiB() const
{
    bool isNumber = false;
    const int stored = m_settings.value(cacheSizeKey).toInt(&isNumber);
    return isNumber ? std::clamp(stored, minCacheMiB, maxCacheMiB) : int(LetterLoader::usualMemoryLimit / 1024 / 1024);
}

void Preferences::setCacheMiB(int size)
{
    m_settings.setValue(cacheSizeKey, size);
    Q_EMIT cacheSizeChanged();
}

} // namespace dlo
