// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/blockagetexts.h"

#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

#include <algorithm>

namespace dlo::blockagetexts {

//! The translation context of this namespace.
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString duration(const Blockage &blockage, EpochMs now)
{
    const qint64 minutes = std::max<EpochMs>(0, now - blockage.since) / 60'000;
    if (minutes < 120)
        return Tr::tr("%1 min").arg(minutes);
    const qint64 hours = minutes / 60;
    return hours < 48 ? Tr::tr("%1 h").arg(hours) : Tr::tr("%1 d").arg(hours / 24);
}

QString sentence(const Blockage &blockage, EpochMs now)
{
    constexpr qsizetype maxNameLength = 200;
    return Tr::tr("Blocked for %1 in partition %2")
        .arg(duration(blockage, now), visible(blockage.partition.left(maxNameLength)));
}

QString withGroup(const Blockage &blockage, EpochMs now)
{
    return QStringLiteral("%1: %2").arg(sentences::groupName(blockage.group), sentence(blockage, now));
}

QString showMessage()
{
    return Tr::tr("Show that message");
}

} // namespace dlo::blockagetexts
