// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QString>

#include <cstdint>

namespace dlo::platform {

constexpr int standardInput = 0;
constexpr int standardOutput = 1;
constexpr int standardError = 2;

//! Makes the standard streams carry exact bytes. Call it before any of them is used.
void prepareStandardStreams();

[[nodiscard]] bool isTerminal(int descriptor);
//! Drops what was typed at the terminal of standard input, and has not been read.
void discardTypedInput();
//! The width of the terminal at \a descriptor; 80 if it reports none.
[[nodiscard]] int terminalColumns(int descriptor);

enum class OutputPlace : std::uint8_t
{
    WithErrors, //!< the same terminal or file as standard error
    Pipe, //!< another process, which may write to the terminal at any time
    Elsewhere
};
[[nodiscard]] OutputPlace placeOfStandardOutput();

//! Blocks until all of \a bytes is written; a terminal shows them as UTF-8. Returns 0, or the errno of the failure.
[[nodiscard]] int writeAll(int descriptor, QByteArrayView bytes);
//! Blocks until \a most bytes or the end are read, and returns their number. -1 with errno after a failure or an
//! Interruption.
[[nodiscard]] qint64 readAll(int descriptor, char *data, qint64 most);
//! The text of an errno value. On Windows, qt_error_string() takes other numbers.
[[nodiscard]] QString errnoText(int number);

//! Says why the program cannot start: on standard error or, where a window has none, in a message box.
void reportStartFailure(const QString &text);

} // namespace dlo::platform
