// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>

class QSettings;

//! Gives each failure cause a colour once, and keeps it in the settings under a hash of the cause. GUI thread.
namespace dlo::causecolours {

inline constexpr int count = 7;

/*! A look for each of the \a causes of one chart, which are keys, the most important first. A look is a colour, plus a
    multiple of \c count for a pattern of stripes. If two causes that got the same look meet, the second has other
    stripes from then on. */
[[nodiscard]] QList<int> looksOf(const QByteArrayList &causes, QSettings &settings);

} // namespace dlo::causecolours
