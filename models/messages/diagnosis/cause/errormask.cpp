// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/errormask.h"

#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/cause/databasemessage.h"
#include "messages/diagnosis/cause/errorword.h"
#include "messages/diagnosis/cause/eventtype.h"
#include "messages/diagnosis/cause/payloadstrings.h"
#include "messages/diagnosis/fieldrole.h"
#include "payload/masking/omittedpayload.h"
#include "payload/masking/possiblevalues.h"

#include <QRegularExpression>

#include <algorithm>
#include <bitset>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr size_t mostSpans = 200;

bool beginsWord(QChar c)
{
    return c.isLetterOrNumber() || c == u'_';
}

bool continuesWord(QChar c)
{
    return beginsWord(c) || c == u'-' || c == u'%';
}

bool isQuoteMark(QChar c)
{
    return QStringView(u"\"'`“”‘’„«»").contains(c);
}

size_t bucketOf(QByteArrayView bytes)
{
    return (size_t(uchar(bytes[0])) * 31 + uchar(bytes[1])) % 1024;
}

//! Its values are different causes.
bool recordsFailure(const QString &member)
{
    static const QRegularExpression failure(u"error|exception|fail|reason|(?<!de)fault|decline|traceback"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    return member.contains(failure);
}

//! As in: no handler for topic "refunds".
bool announcesEventType(QStringView before)
{
    while (!before.isEmpty() && !beginsWord(before.back()))
        before.chop(1);
    if (before.endsWith(u"handler for"))
        return true;
    const QStringView word(std::find_if_not(before.rbegin(), before.rend(), beginsWord).base(), before.end());
    return isListedWord(word, " type event eventtype event_type action command operation topic subject "_L1);
}

//! What replaces \a value, which is \a string of the payload and follows \a before. Empty: it stays as it is.
//! Nothing: it is treated like any other word.
std::optional<QString> replacementOf(const PayloadString &string, QStringView value, QStringView before, bool isQuoted)
{
    if (string.isName)
        return isQuoted && !value[0].isDigit() && looksLikeEventType(string.text) ? std::optional(QString())
                                                                                  : std::nullopt;
    if (looksLikeEventType(string.text) && (fieldrole::isEventTypeName(string.member) || announcesEventType(before)))
        return QString();
    const QString member = QString::fromUtf8(string.member.left(40));
    const bool mayBeAbsentMember
        = before.endsWith(u"KeyError: '") && std::ranges::all_of(value, [](QChar c) { return c.isLower(); });
    if (recordsFailure(member) || mayBeAbsentMember)
        return std::nullopt;
    if (isQuoted && !member.isEmpty() && member[0].isLetter() && looksLikeEventType(string.member))
        return QString(u'<' + member + u'>');
    // Without quotes, a word that errors use anyway may be in the payload by chance.
    const bool mayBeChance
        = std::ranges::all_of(value, [](QChar c) { return c.isDigit(); }) || (value.size() < 3 && value[0].isLower())
        || isListedWord(
              value,
              " the and for not with from null none true false unknown invalid error failed failure found "
              "timeout message request connection service default data new key value order user customer payment "_L1)
        || isListedWord(member,
                        " status state provider via vendor gateway host service carrier method table entity level "_L1);
    return mayBeChance && !isQuoted ? std::nullopt : std::optional<QString>(ErrorMask::placeholder);
}

//! Neighbours such as the parts of a date or a list of numbers become one.
void appendPlaceholder(QString &text)
{
    constexpr qsizetype longestGap = 3;
    QStringView rest(text);
    while (!rest.isEmpty() && text.size() - rest.size() < longestGap && QStringView(u" :/,.-+_=").contains(rest.back()))
        rest.chop(1);
    if (rest.endsWith(ErrorMask::placeholder))
        return text.truncate(rest.size());
    if (text.endsWith(u'-') && (text.size() == 1 || !beginsWord(text[text.size() - 2]))) // a minus sign
        text.chop(1);
    text += ErrorMask::placeholder;
}

} // namespace

ErrorMask::ErrorMask(QString statement)
    : m_text(std::move(statement))
{
    // An SMTP reply names the rejected recipient before a colon, however malformed it is.
    static const QRegularExpression smtp(
        uR"re(\b([245]\d\d[ -]#?[245]\.\d{1,3}\.\d{1,3})\b(?!\.\d)(?: ((?:[^\s:]{1,64} )?[^\s:@]{0,64}(?:@|\(at\))[^\s:]{0,255}): )?)re"_s);
    static const QRegularExpression address(
        uR"re(()(?<![\p{L}\d._%+-])([\p{L}\d._%+-]{1,64}+@(?:localhost|(?:[\p{L}\d-]{1,63}+\.){1,8}\p{L}{2,63}+))(?!\d))re"_s);
    static const QRegularExpression query(uR"(()(?<=[\w/]\?)([\w%.\[\]-]++=[^\s"']*?)(?=[:,)]?(?:[\s"']|\z)))"_s);
    static const QRegularExpression rejected(
        uR"re(()(?:^|: )(?!(?i:the|an?|this|field|property|attribute|parameter|argument|key|column|header) ))re"
        uR"re([A-Za-z][\w.]{0,63} (\S{0,64}) is not an? (?:valid|ISO|RFC)\b)re"_s);
    static const QRegularExpression opaque( // a request ID, Base64, or the members of a Ruby object
        uR"re(()(?|(?i:(?:request|host)[ _-]?id)[:=] ?([\w+/=-]{8,})|(?<![\w+/])([A-Za-z\d+/]{22,}+={1,2}+)(?![\w"'])|#<[A-Z][\w:]*+ ([^>]++)>))re"_s);
    // The first group stays, and the second is masked.
    const auto add = [this](const QRegularExpression &rule, bool mayMatch) {
        for (const QRegularExpressionMatch &match :
             mayMatch ? rule.globalMatch(m_text) : QRegularExpressionMatchIterator()) {
            if (match.capturedLength(1) > 0)
                m_spans.push_back({match.capturedStart(1), match.capturedEnd(1)});
            if (match.hasCaptured(2))
                m_spans.push_back({match.capturedStart(2), match.capturedEnd(2), placeholder});
        }
    };
    add(smtp, m_text.contains(u"5.") || m_text.contains(u"4."));
    add(address, m_text.contains(u'@'));
    add(opaque, m_text.contains(u'=') || m_text.contains(u"id: ", Qt::CaseInsensitive) || m_text.contains(u"#<"));
    add(query, m_text.contains(u'?'));
    add(rejected, m_text.contains(u" is not a"));
}

bool ErrorMask::addPayload(QByteArrayView json)
{
    const size_t known = m_spans.size();
    const QByteArray bytes = m_text.toUtf8();
    std::bitset<1024> pairs; // rules out most strings without a search
    for (qsizetype at = 0; at + 1 < bytes.size(); ++at)
        pairs.set(bucketOf(QByteArrayView(bytes).sliced(at)));
    forEachPayloadString(json, [&](const PayloadString &string) {
        if (string.text.size() < 2 || string.text.size() >= bytes.size() || m_spans.size() > mostSpans
            || !pairs.test(bucketOf(string.text)) || !bytes.contains(string.text)
            || string.text.contains(maskmarker::bytes))
            return;
        const QString value = QString::fromUtf8(string.text).trimmed();
        for (qsizetype at = value.isEmpty() ? -1 : m_text.indexOf(value); at >= 0;
             at = m_text.indexOf(value, at + value.size())) {
            const QStringView before = QStringView(m_text).first(at);
            const QStringView after = QStringView(m_text).sliced(at + value.size());
            const QChar left = before.isEmpty() ? u' ' : before.back();
            const QChar right = after.isEmpty() ? u' ' : after.front();
            if (continuesWord(left) || continuesWord(right))
                continue;
            if (auto replacement
                = replacementOf(string, value, before, isQuoteMark(left) && (isQuoteMark(right) || right == u'\\')))
                m_spans.push_back({at, at + value.size(), *std::move(replacement)});
        }
    });
    return m_spans.size() > known;
}

bool ErrorMask::addEncrypted(const OmittedPayload &payload, QByteArrayView json)
{
    const size_t known = m_spans.size();
    const QStringView text(m_text); // indexing the string would detach it from the values
    for (const QStringView value : payload.find(m_text)) {
        const qsizetype from = value.begin() - text.begin();
        const qsizetype to = from + value.size();
        const bool isInWord = (from > 0 && text[from - 1].isLetter()) || (to < text.size() && text[to].isLetter());
        const bool isDecidedElsewhere = !value.contains(u' ')
            && (std::ranges::any_of(value, [](QChar c) { return c.isDigit(); })
                || json.contains(QByteArray('"' + value.toUtf8() + '"')));
        if (!isInWord && !isDecidedElsewhere && !possiblevalues::isCommonWord(value)
            && !value.contains(maskmarker::text))
            m_spans.push_back({from, to, placeholder});
    }
    return m_spans.size() > known;
}

void ErrorMask::keepConstraint()
{
    const QStringView text(m_text);
    if (const QStringView name = constraintIn(text); !name.isEmpty())
        m_spans.push_back({name.begin() - text.begin(), name.end() - text.begin()});
}

//! In the order of the text. Of those that begin at one place, the longest wins, and then one that stays.
std::vector<ErrorMask::Span> ErrorMask::disjointSpans() const
{
    std::vector<Span> sorted = m_spans;
    std::ranges::stable_sort(
        sorted, {}, [](const Span &span) { return std::tuple(span.from, -span.to, !span.replacement.isEmpty()); });
    std::vector<Span> spans;
    for (Span &span : sorted) {
        if (spans.empty() || span.from >= spans.back().to)
            spans.push_back(std::move(span));
    }
    return spans;
}

QString ErrorMask::masked() const
{
    const QStringView text(m_text);
    const std::vector<Span> spans = disjointSpans();
    auto span = spans.begin();
    QString result;
    result.reserve(text.size());
    ErrorWord word;
    for (qsizetype at = 0; at < text.size();) {
        const qsizetype limit = span == spans.end() ? text.size() : span->from;
        if (at == limit) {
            if (span->replacement == placeholder)
                appendPlaceholder(result);
            else
                result += span->replacement.isEmpty() ? text.sliced(at, span->to - at) : QStringView(span->replacement);
            at = span++->to;
            continue;
        }
        const bool isWord = beginsWord(text[at]);
        const QStringView piece(text.begin() + at,
                                isWord ? std::find_if_not(text.begin() + at, text.begin() + limit, continuesWord)
                                       : std::find_if(text.begin() + at, text.begin() + limit, beginsWord));
        if (isWord)
            word = {piece, text.first(at), text.sliced(at + piece.size()), word.text, word.previous};
        if (isWord && word.varies())
            appendPlaceholder(result += word.stablePrefix());
        else
            result += piece;
        at += piece.size();
    }
    return result;
}

} // namespace dlo
