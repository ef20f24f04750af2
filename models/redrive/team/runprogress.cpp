// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/team/runprogress.h"

#include "payload/fields/maskmarker.h"

namespace dlo {

namespace {

//! Each marker stands for any words. Not a regular expression, which a colleague's text could make slow.
bool fitsMaskedCause(QStringView cause, const QString &masked)
{
    const QStringList parts = masked.split(maskmarker::text);
    if (parts.size() == 1 || parts.join(QString()).isEmpty())
        return cause == masked;
    if (!cause.startsWith(parts.first()))
        return false;
    cause.slice(parts.first().size());
    for (const QString &part : parts.sliced(1, parts.size() - 2)) {
        const qsizetype at = cause.indexOf(part);
        if (at < 0)
            return false;
        cause.slice(at + part.size());
    }
    return cause.endsWith(parts.last());
}

} // namespace

qint64 RunProgress::countOf(const QString &queue, const QString &cause) const
{
    qint64 count = 0;
    for (auto at = messages.lowerBound({queue, {}}); at != messages.end() && at.key().first == queue; ++at)
        count += fitsMaskedCause(cause, at.key().second) ? at.value() : 0;
    return count;
}

} // namespace dlo
