// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/headerchanges.h"
#include "redrive/changerefusal.h"

#include <QUrl>

namespace dlo {

LetterRefusal letterRefusalOf(const Refusal &why)
{
    // Reports count refusals by their detail. Patches, steps and schemas have few paths; a search has one per payload.
    QString detail = QString::number(int(why.code));
    if (isHeaderPlace(why.pointer))
        return {VerdictCode::DoesNotApply,
                detail + QLatin1StringView(":::") + QString::fromLatin1(QUrl::toPercentEncoding(why.pointer))};
    if (!why.detail.isEmpty() || why.limit != DecodeLimit::None)
        detail += u':' + QString::fromLatin1(QUrl::toPercentEncoding(why.detail));
    if (why.limit != DecodeLimit::None)
        detail += u':' + QString::number(int(why.limit));
    const bool isPlaceOfStep = why.code == Refusal::Code::PathNotFound || why.code == Refusal::Code::TestFailed
        || why.code == Refusal::Code::AlreadyExists;
    if (why.operation >= 0 || isPlaceOfStep || why.concernsSchema())
        detail += why.pointer;
    return {VerdictCode::DoesNotApply, detail};
}

std::optional<Refusal> changeRefusalOf(const LetterRefusal &refusal)
{
    if (refusal.code != VerdictCode::DoesNotApply || refusal.detail.isEmpty())
        return std::nullopt;
    const QString head = refusal.detail.section(u'/', 0, 0);
    return Refusal{.code = Refusal::Code(head.section(u':', 0, 0).toInt()),
                   .pointer = QUrl::fromPercentEncoding(head.section(u':', 3, 3).toLatin1())
                       + refusal.detail.sliced(head.size()),
                   .detail = QUrl::fromPercentEncoding(head.section(u':', 1, 1).toLatin1()),
                   .limit = DecodeLimit(head.section(u':', 2, 2).toInt())};
}

} // namespace dlo
