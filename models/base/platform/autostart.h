// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFileInfo>
#include <QString>

#include <cstdint>
#include <expected>
#include <tuple>

namespace dlo::platform {

/*! Whether the program starts in the tray when the user logs in: an XDG autostart entry on Linux, and a value of the
   Run key on Windows. Errors are the system's text. */
class Autostart
{
public:
    enum class Location : std::uint8_t
    {
        Host,
        BuildTree, //!< the program runs only inside the Debian 13 tree of ./dev, which a login session cannot enter
    };
    //! \a root contains the folder "autostart" or, below HKEY_CURRENT_USER, the key "Run".
    explicit Autostart(QString root, Location location = Location::Host)
        : m_root(std::move(root))
        , m_location(location)
    { }
    [[nodiscard]] static Autostart ofUser();

    [[nodiscard]] bool canSwitchOn() const { return m_location == Location::Host; }
    //! The file or registry key.
    [[nodiscard]] QString path() const;
    //! There is an entry, and the desktop's settings have not switched it off.
    [[nodiscard]] bool isOn() const;
    //! Starts \a program with "--tray" from the next login on.
    [[nodiscard]] std::expected<void, QString> switchOn(const QString &program) const;
    [[nodiscard]] std::expected<void, QString> switchOff() const;
    //! Keeps an enabled entry working after an upgrade into another folder.
    void replaceMissingProgram(const QString &program) const
    {
        const QString stored = isOn() ? storedProgram() : QString();
        if (QFileInfo(stored).isAbsolute() && !QFileInfo::exists(stored))
            std::ignore = switchOn(program);
    }

private:
    [[nodiscard]] QString storedProgram() const; //!< empty if the user has edited the command

    QString m_root;
    Location m_location;
};

} // namespace dlo::platform
