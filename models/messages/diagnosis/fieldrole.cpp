// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/fieldrole.h"

#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/fieldwalk.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>
#include <QVarLengthArray>
#include <cctype>

using namespace Qt::StringLiterals;

namespace dlo::fieldrole {

namespace {

//! \a list has a space before and after each word. A plural counts too.
bool isListed(const QString &word, QLatin1StringView list)
{
    return list.contains(QString(u' ' + word + u' '))
        || (word.endsWith(u's') && list.contains(QString(u' ' + word.chopped(1) + u' ')));
}

bool endsWithOneOf(const QString &field, QLatin1StringView list)
{
    const QStringList words = wordsOf(pointerpattern::nameOf(field));
    return !words.isEmpty() && isListed(words.constLast(), list);
}

//! Capitals, as in a booking reference.
bool isReferenceCode(const QString &field, const QString &text)
{
    static const QRegularExpression capitals(uR"(\A(?=.*[A-Z])[A-Z\d][A-Z\d-]{3,}\z)"_s);
    return !field.isEmpty() && text.contains(capitals) && !isCategory(field, text);
}

bool isIndividualScalar(const QString &field, QByteArrayView value)
{
    const Violation::Type type = valueform::typeOf(value);
    if (type == Violation::Type::Boolean || valueform::isPlaceholder(value) || isVersion(field) || isEventType(field)
        || isTimeZone(field))
        return false;
    if (isIdentifier(field) || valueform::formatOf(value) != Violation::Format::Any
        || endsWithOneOf(
            field,
            " name firstname lastname surname address street city postcode zip zipcode subject title text description lat lon lng latitude longitude "_L1))
        return true;
    static const QRegularExpression precise(uR"([1-9]\.?\d[\d.]*[1-9]|\A[1-9]{2}\d\d)"_s);
    static const QRegularExpression generated(
        uR"(\d{3}|\A\p{L}+[-_]?\d\d\z|\A[a-z]{2,8}[_-](?=\w*[A-Z\d])\w{6,}\z|\d[A-Za-z]+\d|[a-z][A-Z]{2,}[a-z].*[a-z][A-Z]|\A(?:\S++ ){4})"_s);
    static const QRegularExpression amount(uR"(\A-?\d[\d.,]*\z)"_s);
    const QString text = textOfValue(value).left(200);
    return isReferenceCode(field, text) || (isMoney(field) && text.contains(amount))
        || text.contains(type == Violation::Type::String ? generated : precise);
}

} // namespace

QStringList wordsOf(const QString &name)
{
    static const QRegularExpression word(uR"(\p{Lu}{2,}s?(?!\p{Ll})|\p{Lu}?[\p{Ll}\p{Lo}]+|\p{Lu})"_s);
    QStringList words;
    for (const auto &match : word.globalMatch(name))
        words += match.captured().toLower();
    return words;
}

bool isIdentifier(const QString &field)
{
    constexpr auto entities
        = " customer client user account order ticket product invoice payment device session tenant merchant patient employee owner recipient sender author buyer seller driver guest member subscriber assignee by "_L1;
    const QString name = pointerpattern::nameOf(field).toLower();
    return endsWithOneOf(
               field,
               " id identifier uid uuid guid ulid pk key ref reference number num no nr token sku ean isbn iban vin ssn arn serial sequence hash signature email phone username login "_L1)
        || endsWithOneOf(field, entities) || name.startsWith("id_"_L1)
        || (name.endsWith("id"_L1) && isListed(name.chopped(2), entities));
}

bool isMoney(const QString &field)
{
    const QString name = pointerpattern::nameOf(field);
    return std::ranges::any_of(wordsOf(name), [](const QString &word) {
        return isListed(
            word,
            " amount amt price total subtotal sum cost fee tax vat balance cent minor currency ccy discount charge salary premium net gross value tip fare rate eur usd gbp "_L1);
    });
}

bool isCategory(const QString &field, const QString &text)
{
    static const QRegularExpression shortCode(
        uR"(\A(?:[a-z]{1,3}|[A-Z]{1,3}|[a-z]{2}[-_][A-Z]{2}|[vV]?\d(?:\.\d+)*)\z)"_s);
    const auto namesCategory = [](const QString &word) {
        return isListed(
            word,
            " status state type kind category class level priority severity mode method channel source origin system "
            "service app producer"
            " region market country currency locale language lang env environment tier plan role reason format "
            "encoding charset protocol algorithm unit stage phase"
            " carrier provider platform direction result visibility policy template team department scope namespace domain topic queue tag "_L1);
    };
    return text.contains(shortCode) || isVersion(field) || isEventType(field) || isTimeZone(field)
        || std::ranges::any_of(wordsOf(pointerpattern::nameOf(field)), namesCategory)
        || isListed(
               text.toLower(),
               " standard normal general other unspecified pending active open manual auto basic main medium legacy system true false "_L1);
}

bool mayHaveLeadingZeros(const QString &field)
{
    return endsWithOneOf(field, " zip zipcode postcode postal plz code phone mobile pin ean upc gtin "_L1);
}

bool isTime(const QString &field)
{
    return field.endsWith("ed"_L1)
        || endsWithOneOf(field, " at on time timestamp ts date epoch expires expiry exp iat "_L1);
}

bool isTimeZone(const QString &field)
{
    return endsWithOneOf(field, " zone timezone tz offset "_L1);
}

bool isEventType(const QString &field)
{
    return isEventTypeName(pointerpattern::nameOf(field).toUtf8());
}

bool isEventTypeName(QByteArrayView name)
{
    QVarLengthArray<char, 32> word{' '};
    for (const char c : name) {
        if (uchar(c) >= 0x80 || std::isalpha(uchar(c)) != 0)
            word.append(char(std::tolower(uchar(c))));
    }
    word.append(' ');
    return QByteArrayView(" type kind event eventtype eventname detailtype messagetype typename action command "
                          "operation op task job pattern ")
        .contains(QByteArrayView(word.data(), word.size()));
}

bool isVersion(const QString &field)
{
    return endsWithOneOf(field, " version specversion ver v schema "_L1);
}

bool isIndividual(const QString &field, QByteArrayView value)
{
    const auto document = JsonIndex::ofView(value);
    return document && std::ranges::any_of(fieldValues(*document), [&](const FieldValue &part) {
               return !document->isContainer(part.value)
                   && isIndividualScalar(field + part.field, document->token(part.value));
           });
}

} // namespace dlo::fieldrole
