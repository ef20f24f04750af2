// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

#include <vector>

//! Judges an error text without its payload. Pure functions; any thread.
namespace dlo::possiblevalues {

/*! The parts of \a error that could be values of a payload. Lower-case prose, common words, exception types, HTTP
    status codes and stack frames are not among them. */
[[nodiscard]] std::vector<QStringView> find(const QString &error);

//! Errors use it whatever the payload is. In any case.
[[nodiscard]] bool isCommonWord(QStringView word);

} // namespace dlo::possiblevalues
