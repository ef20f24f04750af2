// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/causecolours.h"

#include <QCryptographicHash>
#include <QSettings>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::causecolours {

namespace {

//! "hash:look" for each cause, those that were shown last in front.
constexpr auto coloursSetting = "depth/causeColours"_L1;
constexpr qsizetype mostRemembered = 2000;

QString nameOfEntry(const QString &entry)
{
    return entry.left(entry.indexOf(u':'));
}

int lookOfEntry(const QString &entry)
{
    return entry.section(u':', 1).toUShort();
}

} // namespace

QList<int> looksOf(const QByteArrayList &causes, QSettings &settings)
{
    const QStringList stored = settings.value(coloursSetting).toStringList();
    QStringList entries;
    QList<int> taken;
    for (const QByteArray &cause : causes) {
        const QString name
            = QString::fromLatin1(QCryptographicHash::hash(cause, QCryptographicHash::Sha256).first(6).toHex()) + u':';
        const auto found = std::ranges::find_if(stored, [&name](const QString &each) { return each.startsWith(name); });
        entries += found == stored.end() ? name : *found;
        if (found != stored.end())
            taken += lookOfEntry(*found);
    }
    // A new cause gets the plainest look that is free in this chart, and of those the one that was shown longest ago.
    const auto demand = [&](int look) {
        return std::tuple(taken.contains(look), look / count,
                          stored.end() - std::ranges::find(stored, look, lookOfEntry));
    };
    QList<int> looks;
    for (QString &entry : entries) {
        if (entry.endsWith(u':')) {
            taken += std::ranges::min(std::views::iota(0, count + int(causes.size())), {}, demand);
            entry += QString::number(taken.constLast());
        }
        int look = lookOfEntry(entry);
        while (looks.contains(look) || (look != lookOfEntry(entry) && taken.contains(look)))
            look += count;
        looks += look;
        entry = nameOfEntry(entry) + u':' + QString::number(look);
    }
    if (!std::ranges::is_permutation(entries, stored.mid(0, entries.size()))) {
        const QStringList shown = entries;
        std::ranges::copy_if(stored, std::back_inserter(entries), [&shown](const QString &each) {
            return !std::ranges::contains(shown, nameOfEntry(each), nameOfEntry);
        });
        settings.setValue(coloursSetting, entries.mid(0, mostRemembered));
    }
    return looks;
}

} // namespace dlo::causecolours
