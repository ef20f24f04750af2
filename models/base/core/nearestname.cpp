// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/nearestname.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Whether at most \a slips characters are missing, extra, wrong or swapped with their neighbour.
bool isWithinSlips(QStringView a, QStringView b, qsizetype slips)
{
    const auto common = std::ranges::mismatch(a, b).in1 - a.begin();
    a = a.sliced(common);
    b = b.sliced(common);
    if (a.isEmpty() || b.isEmpty())
        return a.size() + b.size() <= slips;
    if (slips-- == 0)
        return false;
    const bool isSwap = a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0];
    return isWithinSlips(a.sliced(1), b, slips) || isWithinSlips(a, b.sliced(1), slips)
        || isWithinSlips(a.sliced(1), b.sliced(1), slips) || (isSwap && isWithinSlips(a.sliced(2), b.sliced(2), slips));
}

} // namespace

QString nearestName(const QString &typed, const QStringList &names)
{
    const QString folded = typed.toLower();
    for (qsizetype slips = 0; slips <= std::min<qsizetype>(2, typed.size() / 3); ++slips) {
        for (const QString &name : names) {
            if (isWithinSlips(folded, name.toLower(), slips))
                return name;
        }
    }
    for (const QString &name : names) {
        if (typed.size() >= 3 && name.startsWith(typed, Qt::CaseInsensitive))
            return name;
    }
    return {};
}

QString didYouMean(const QString &typed, const QStringList &names, const QString &prefix)
{
    const QString name = nearestName(typed, names);
    return name.isEmpty() ? QString() : u" Did you mean \"%1%2\"?"_s.arg(prefix, name);
}

} // namespace dlo
