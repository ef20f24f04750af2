// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/help/programpage.h"

//! The help for a terminal, in lines of at most 80 characters where the words allow.
namespace dlo::helptext {

enum class Detail : std::uint8_t
{
    Short, //!< at most mostShortLines. It names every option, and describes those that fit
    All,
};
inline constexpr qsizetype mostShortLines = 60;

[[nodiscard]] QString ofProgram(Detail detail);
[[nodiscard]] QString ofCommand(const CommandPage &page, Detail detail);
[[nodiscard]] QString ofTopic(const HelpTopic &topic);

[[nodiscard]] QString usage(const CommandPage &page);
[[nodiscard]] QString example(const CommandPage &page, const QString &arguments);
//! \a text in lines of at most \a width characters, each after \a indent spaces, the first after none.
[[nodiscard]] QString wrapped(const QString &text, qsizetype indent, qsizetype width = 80);

} // namespace dlo::helptext
