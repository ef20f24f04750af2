// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/maskedkey.h"

#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/cause/causekey.h"
#include "messages/diagnosis/cause/errormask.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

bool matchesMaskedKey(const QString &stored, const QString &key)
{
    if (stored == key || !stored.contains(maskmarker::text))
        return stored == key;
    // With the separators that neighbouring placeholders lose.
    static const QRegularExpression gap(uR"((?:[ :/,.+_=-]*(?:%1|%2))+[ :/,.+_=-]*)"_s.arg(
        QRegularExpression::escape(QString(maskmarker::text)),
        QRegularExpression::escape(QString(ErrorMask::placeholder))));
    if (CauseKey::parse(stored).statement.remove(gap).isEmpty())
        return false;
    const QStringList parts = stored.split(gap);
    qsizetype at = 0;
    for (const QString &part : parts) {
        at = key.indexOf(part, at);
        if (at < 0)
            return false;
        at += part.size();
    }
    return key.startsWith(parts.first()) && key.endsWith(parts.last());
}

} // namespace dlo
