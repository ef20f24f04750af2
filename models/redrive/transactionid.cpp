// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/transactionid.h"

#include "journal/entries/letterrecord.h"
#include "brokers/sha256.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype digestDigits = 16;

bool isPlainIdCharacter(QChar c)
{
    return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9') || c == u'-' || c == u'_'
        || c == u'.';
}

QString hexDigest(QByteArrayView bytes, qsizetype digits)
{
    return QString::fromLatin1(Sha256::hexOf(bytes).first(digits));
}

} // namespace

QString transactionIdPrefix(const DeadLetter &letter)
{
    constexpr qsizetype maxLength = 255;
    const QString head = u"fix-"_s;
    QString row = letter.rowId;
    if (row.isEmpty() || head.size() + row.size() + 1 + digestDigits > maxLength
        || !std::ranges::all_of(row, isPlainIdCharacter))
        row = hexDigest((row.isEmpty() ? letter.key().toString() : row).toUtf8(), 32);
    return head + row + u'-';
}

QString derivedTransactionId(const DeadLetter &letter, QByteArrayView payload, const Secret &key,
                             const std::optional<std::vector<Header>> &headers)
{
    if (key.isEmpty())
        return {};
    const QString head = transactionIdPrefix(letter);
    // No head has one of these, and a record tells where it ends: no other message makes the same bytes.
    const QByteArray separator = headers ? "\1" + writeHeadersRecord(*headers) : QByteArray(1, '\0');
    return head
        + QString::fromLatin1(
               Sha256::hmac(key.reveal(), {head.toLatin1(), separator, payload}).toHex().first(digestDigits));
}

QString legacyTransactionId(const DeadLetter &letter, QByteArrayView payload)
{
    return transactionIdPrefix(letter) + hexDigest(payload, digestDigits);
}

QString sharedTransactionId(const DeadLetter &letter, QByteArrayView payload,
                            const std::optional<std::vector<Header>> &headers)
{
    const QString head = transactionIdPrefix(letter);
    if (letter.protection != Protection::Plain)
        return head + hexDigest("\2" + head.toLatin1(), digestDigits);
    if (!headers)
        return head + hexDigest(payload, digestDigits);
    return head + hexDigest(("\1" + writeHeadersRecord(*headers)).append(payload), digestDigits);
}

} // namespace dlo
