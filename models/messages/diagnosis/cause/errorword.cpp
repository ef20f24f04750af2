// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/errorword.h"

#include <QVarLengthArray>

#include <algorithm>
#include <string_view>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isAsciiDigit(QChar c)
{
    return c >= u'0' && c <= u'9';
}

bool isHexLetter(QChar c)
{
    return (c >= u'a' && c <= u'f') || (c >= u'A' && c <= u'F');
}

bool isLowerCase(QChar c)
{
    return c.isLower();
}

QStringView wordAfter(const ErrorWord &word)
{
    const QStringView rest = word.after.startsWith(u' ') ? word.after.sliced(1) : QStringView();
    return {rest.begin(), std::ranges::find_if_not(rest, [](QChar c) { return c.isLetterOrNumber(); })};
}

//! Of an address, a time or a decimal.
bool isPartOfNumber(const ErrorWord &word)
{
    const auto joins
        = [](QChar sign, QChar digit) { return QStringView(u".,:").contains(sign) && isAsciiDigit(digit); };
    return (word.after.size() > 1 && joins(word.after[0], word.after[1]))
        || (word.before.size() > 1 && joins(word.before.back(), word.before[word.before.size() - 2]));
}

bool followsPrevious(const ErrorWord &word)
{
    constexpr qsizetype longestGap = 4;
    return !word.previous.isEmpty() && word.text.begin() - word.previous.end() <= longestGap;
}

bool isStatusCode(const ErrorWord &word)
{
    if (!isListedWord(
            word.text,
            " 400 401 402 403 404 405 406 407 408 409 410 411 412 413 414 415 416 417 421 422 423 424 425 426 "
            "428 429 431 450 451 452 499 500 501 502 503 504 505 507 508 509 511 520 521 522 523 524 525 529 "
            "530 535 550 551 552 553 554 "_L1))
        return false;
    const QStringView next = wordAfter(word);
    if (isListedWord(next,
                     " ms s millis milliseconds seconds minutes bytes kb mb characters items rows records messages "
                     "attempts times retries requests connections units of "_L1))
        return false;
    const QStringView before = word.before.trimmed();
    return before.isEmpty() || QStringView(u"([>:").contains(before.back()) || before.right(9).contains(u"HTTP/")
        || word.previous.endsWith(u"Exception") || word.previous.endsWith(u"Error")
        || isListedWord(word.previous,
                        " returned returns got answered responded response received replied with result failed "
                        "unexpected said gave "_L1)
        || (isListedWord(next,
                         " bad unauthorized forbidden not method conflict gone unprocessable too internal service "
                         "gateway request client server payment precondition unsupported payload locked "_L1)
            && next[0].isUpper())
        || isListedWord(next, " from response error status "_L1);
}

//! "errno 111", "SQLSTATE[23505]", "status=503"
bool isAnnouncedCode(const ErrorWord &word, qsizetype digits)
{
    constexpr qsizetype mostDigits = 6;
    if (digits > mostDigits || !followsPrevious(word)
        || (digits > 1 && digits < word.text.size() && std::ranges::any_of(word.text, isLowerCase)))
        return false;
    if (isListedWord(word.previous, " error err "_L1)) // also begins sentences
        return digits >= 3 || !word.before.endsWith(u": ");
    if (isListedWord(word.previous, " number state msg "_L1))
        return isListedWord(word.beforePrevious, " error sql "_L1);
    return isListedWord(
               word.previous,
               " http smtp status statuscode status_code httpstatus http_status code errorcode error_code errcode "
               "responsecode response_code sqlcode sqlstate errno signal iso rfc "_L1)
        && !isListedWord(word.beforePrevious,
                         " zip postal post promo promotion coupon discount voucher country product item verification "
                         "area sort tracking booking "_L1);
}

//! "ORA-00060", "E11000", and the (1062, "…") of Python's drivers for MySQL
bool isVendorCode(const ErrorWord &word, qsizetype digits)
{
    const QStringView letters(word.text.begin(), std::ranges::find_if(word.text, isAsciiDigit));
    if (letters.isEmpty())
        return digits == 4 && word.before.endsWith(u'(')
            && (word.after.startsWith(u", \"") || word.after.startsWith(u", '"));
    return digits >= 3 && digits <= 6 && letters[0].isUpper()
        && (isListedWord(letters, " ora- pls- tns- dpy- dpi- njs- sql amq jms hhh aadsts idx "_L1)
            || word.text == u"E11000");
}

bool isTechnicalName(const ErrorWord &word, qsizetype digits)
{
    if (word.text.endsWith(u"Exception") || word.text.endsWith(u"Error")
        || (word.text.size() == 2 && word.text[0] == u'v'))
        return true;
    const bool isQuotedName = digits <= 2 && word.text[0].isLetter()
        && (!word.before.endsWith(u' ') || word.before.endsWith(u": ")) && followsPrevious(word)
        && isListedWord(word.previous, " column constraint relation table index field property attribute reading "_L1);
    return isQuotedName
        || isListedWord(
               word.text,
               " s3 ec2 utf8 utf-8 utf-16 utf8mb4 sha1 sha256 md5 base64 int16 int32 int64 uint32 uint64 float32 "
               "float64 x509 ipv4 ipv6 oauth2 http2 k8s boto3 urllib3 psycopg2 sqlite3 mysql2 r2dbc okhttp3 "
               "resilience4j log4j neo4j "_L1);
}

//! A generated ID that happens to have no digit, unlike a name in camel case.
bool isRandomWord(QStringView text)
{
    constexpr qsizetype shortestHex = 8;
    constexpr qsizetype shortestMixed = 14;
    if (text.size() < shortestHex)
        return false;
    qsizetype capitals = 0;
    qsizetype humps = 0;
    for (qsizetype at = 1; at < text.size(); ++at) {
        capitals += text[at].isUpper() ? 1 : 0;
        humps += text[at].isUpper() && text[at - 1].isLower() ? 1 : 0;
    }
    return std::ranges::all_of(text, isHexLetter)
        || (text.size() >= shortestMixed && humps >= 3 && capitals * 3 >= text.size() && !text.endsWith(u"Error")
            && !text.endsWith(u"Exception"));
}

bool isNameInDate(const ErrorWord &word)
{
    constexpr auto months = " jan feb mar apr may jun jul aug sep oct nov dec "_L1;
    if (word.text.size() != 3 || !word.text[0].isUpper())
        return false;
    const QStringView next = word.after.startsWith(u", ") ? word.after.sliced(2).left(2) : wordAfter(word);
    return !next.isEmpty() && (isAsciiDigit(next[0]) || isListedWord(next, months))
        && (isListedWord(word.text, months) || isListedWord(word.text, " mon tue wed thu fri sat sun "_L1));
}

//! The "EUR" of "12.50 EUR".
bool isCurrencyOfAmount(const ErrorWord &word)
{
    return word.text.size() == 3 && word.previous.size() == 2 && isAsciiDigit(word.previous[0]) && followsPrevious(word)
        && isListedWord(word.text, " eur usd gbp chf jpy cad aud sek nok dkk pln czk inr brl cny "_L1);
}

} // namespace

bool isListedWord(QStringView word, QLatin1StringView list)
{
    constexpr qsizetype longest = 20;
    if (word.isEmpty() || word.size() > longest)
        return false;
    QVarLengthArray<char, longest + 2> wanted{' '};
    for (const QChar c : word)
        wanted.append(c.unicode() < 0x80 ? c.toLower().toLatin1() : '?');
    wanted.append(' ');
    return QByteArrayView(list).contains(QByteArrayView(wanted.data(), wanted.size()));
}

bool ErrorWord::varies() const
{
    const qsizetype digits = std::ranges::count_if(text, isAsciiDigit);
    if (digits == 0)
        return isRandomWord(text) || isNameInDate(*this) || isCurrencyOfAmount(*this);
    if (digits < text.size() && isTechnicalName(*this, digits))
        return false;
    return isPartOfNumber(*this)
        || !(isAnnouncedCode(*this, digits) || isVendorCode(*this, digits)
             || (text.size() == 3 && isStatusCode(*this)));
}

QStringView ErrorWord::stablePrefix() const
{
    const QStringView letters(text.begin(), std::ranges::find_if_not(text, [](QChar c) { return c.isLetter(); }));
    const bool isWord = letters.size() >= 2 && letters.size() < text.size() && letters.back().isLower()
        && !std::ranges::all_of(letters, isHexLetter) && !isRandomWord(letters);
    return isWord && (text[letters.size()] == u'_' || text[letters.size()] == u'-') ? text.first(letters.size() + 1)
                                                                                    : QStringView();
}

} // namespace dlo
