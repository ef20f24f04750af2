// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/storedsentence.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
struct StoredTr
{
    Q_DECLARE_TR_FUNCTIONS(dlo::DiffView)
};

//! A number of any length, for a sentence.
QString shortened(const QByteArray &number)
{
    constexpr qsizetype longest = 40;
    return QString::fromUtf8(number.left(longest)) + (number.size() > longest ? u"…"_s : QString());
}
} // namespace

QString storedSentence(const QString &broker, const Broker::Normalised &stored)
{
    QStringList parts{StoredTr::tr("%1 does not store payloads exactly as sent.").arg(broker)};
    if (stored.keysMoved)
        parts.append(StoredTr::tr("Object keys are sorted."));
    if (stored.keysDropped > 0)
        parts.append(StoredTr::tr("%Ln duplicate key(s) will be dropped; the last occurrence is kept.", nullptr,
                                  int(stored.keysDropped)));
    if (stored.numbersChanged > 0)
        parts.append(
            StoredTr::tr("%1 is stored as %2.").arg(shortened(stored.numberSent), shortened(stored.numberStored)));
    if (stored.numbersChanged > 1)
        parts.append(StoredTr::tr("%Ln more number(s) will be rewritten.", nullptr, int(stored.numbersChanged - 1)));
    if (stored.stringsRewritten > 0)
        parts.append(StoredTr::tr("%Ln string(s) will be escaped differently, with the same characters.", nullptr,
                                  int(stored.stringsRewritten)));
    return parts.join(u' ');
}

} // namespace dlo
