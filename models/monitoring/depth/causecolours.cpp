// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/causecolours.h"

#include <QCryptographicHash>
#include <QSettings>

#include <algorithm>
#include <array>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::causecolours {

namespace {

//! "hash:colour" for each cause, those that were shown last in front.
constexpr auto coloursSetting = "depth/causeColours"_L1;
constexpr qsizetype mostRemembered = 2000;

int colourOfEntry(const QString &entry)
{
    return int(entry.section(u':', 1).toUInt() % count);
}

} // namespace

QList<int> looksOf(const QByteArrayList &causes, QSettings &settings)
{
    const QStringList stored = settings.value(coloursSetting).toStringList();
    QStringList entries;
    std::array<int, count> uses{};
    for (const QByteArray &cause : causes) {
        const QString name
            = QString::fromLatin1(QCryptographicHash::hash(cause, QCryptographicHash::Sha256).first(6).toHex()) + u':';
        const auto found = std::ranges::find_if(stored, [&name](const QString &each) { return each.startsWith(name); });
        entries += found == stored.end() ? name : *found;
        if (found != stored.end())
            ++uses.at(size_t(colourOfEntry(*found)));
    }
    // A new cause gets the colour that this chart uses least, and of those the one that other charts showed first.
    const auto demand = [&](int colour) {
        return std::pair(uses.at(size_t(colour)), stored.end() - std::ranges::find(stored, colour, colourOfEntry));
    };
    QList<int> looks;
    for (QString &entry : entries) {
        if (entry.endsWith(u':')) {
            const int colour = std::ranges::min(std::views::iota(0, count), {}, demand);
            ++uses.at(size_t(colour));
            entry += QString::number(colour);
        }
        int look = colourOfEntry(entry);
        while (looks.contains(look))
            look += count;
        looks += look;
    }
    if (!std::ranges::is_permutation(entries, stored.mid(0, entries.size()))) {
        entries += stored;
        entries.removeDuplicates();
        settings.setValue(coloursSetting, entries.mid(0, mostRemembered));
    }
    return looks;
}

} // namespace dlo::causecolours
