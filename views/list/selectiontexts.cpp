// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/selectiontexts.h"

#include "views/common/sentences.h"
#include "views/common/timerange.h"

#include <QCoreApplication>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace dlo::selectiontexts {

namespace {
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};
} // namespace

QStringList of(qint64 selected, const SelectionTally &tally, EpochMs now)
{
    QStringList parts{Tr::tr("%1 selected").arg(QLocale().toString(selected))};
    const auto &figures = tally.figures();
    if (!tally.isComplete() || figures.letters != selected)
        return parts << Tr::tr("calculating…");
    parts << sentences::size(figures.bytes);
    if (!figures.oldest)
        return parts;
    parts << (figures.oldest == figures.newest
                  ? Tr::tr("failed %1", "a time").arg(sentences::localTime(*figures.oldest))
                  : Tr::tr("failed %1", "a range of time: 09:40 to 09:55")
                        .arg(sentences::timeRange(*figures.oldest, *figures.newest, now)));
    return parts;
}

} // namespace dlo::selectiontexts
