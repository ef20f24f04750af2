// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/migration/echoedvalues.h"

#include "messages/diagnosis/migration/errorsignature.h"
#include "messages/diagnosis/ruletext.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/maskmarker.h"

#include <QRegularExpression>

#include <algorithm>
#include <string_view>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isQuotationMark(QChar c)
{
    return c == u'"' || c == u'\'' || c == u'`' || c == u'“' || c == u'”' || c == u'‘' || c == u'’';
}

bool isPartOfToken(QChar c)
{
    return c.isLetterOrNumber() || c == u'_' || c == u'-';
}

//! foldedError() has a placeholder for all of \a value.
bool hasPlaceholder(QStringView value)
{
    static const QRegularExpression placeholders(uR"(\A(?:<(?:n|id|date|email)>|[-+:.,/ ])+\z)"_s);
    return foldedError(value).contains(placeholders);
}

//! The start of \a text that every JSON writer spells alike, behind a quote.
QByteArray spelledStart(QStringView text)
{
    const auto *const end
        = std::ranges::find_if_not(text, [](QChar c) { return c.unicode() < 0x80 && isPartOfToken(c); });
    return QStringView(text.begin(), end).toLatin1().prepend('"');
}

//! "customer.id". Empty for a field that records the failure, whose values are different causes.
QString placeholderName(const QString &pointer)
{
    static const QRegularExpression failure(u"error|exception|fail|reason|(?<!de)fault|decline|traceback"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    if (pointer.contains(failure))
        return {};
    const QString name
        = ruletext::fieldOf(pointer.split(u'/', Qt::SkipEmptyParts)).remove(u"/*"_s).mid(1).replace(u'/', u'.');
    return name.isEmpty() ? u"value"_s : name;
}

} // namespace

EchoedValues::EchoedValues(QString error, Scope scope)
    : m_error(std::move(error))
{
    constexpr qsizetype mostStarts = 64;
    const QStringView text(m_error);
    for (qsizetype at = 0; at < text.size() && m_starts.size() < mostStarts;) {
        const QStringView before = text.first(at);
        const QStringView token(before.end(), std::find_if_not(before.end(), text.end(), isPartOfToken));
        const QStringView after(token.end(), text.end());
        const auto has = [token](auto test) { return std::ranges::any_of(token, test); };
        const bool isQuoted = at > 0 && isQuotationMark(before.back()) && (at == 1 || !isPartOfToken(text[at - 2]));
        const bool isUuid = token.size() == 36 && token.count(u'-') == 4;
        const bool isWord = !isUuid && has([](QChar c) { return c.isLetter(); });
        const bool isId = isWord && has([](QChar c) { return c.isDigit() || c == u'_'; });
        const bool isHost = before.endsWith(u"//")
            || (after.size() > 1 && (after[0] == u'.' || after[0] == u':') && isPartOfToken(after[1]));
        const bool standsOut = isWord
            && (has([](QChar c) { return c.isUpper() || c == u'-'; }) || before.endsWith(u'=') || before.endsWith(u'(')
                || before.endsWith(u'[') || (before.endsWith(u": ") && after.size() < 2));
        if (scope == Scope::All ? isQuoted || isId || standsOut : isId && !isHost) {
            m_starts.append(at);
            m_isLikely = m_isLikely || isQuoted || isId;
        }
        at += std::max<qsizetype>(token.size(), 1);
    }
}

bool EchoedValues::mayBeIn(QByteArrayView json) const
{
    const std::string_view text(json.data(), size_t(json.size()));
    return std::ranges::any_of(m_starts, [&](qsizetype start) {
        const QByteArray spelled = spelledStart(QStringView(m_error).sliced(start));
        return text.contains(spelled.constData() + 1); // a search from the quote would stop at every string
    });
}

bool EchoedValues::isValueAt(qsizetype start, const QString &value) const
{
    const QStringView rest = QStringView(m_error).sliced(start);
    if (value.isEmpty() || !rest.startsWith(value) || value.size() == m_error.size()
        || value.contains(maskmarker::text))
        return false;
    const bool isFirstWord
        = start == 0 && std::all_of(value.begin() + 1, value.end(), [](QChar c) { return c.isLower(); });
    return !isFirstWord && (rest.size() == value.size() || !isPartOfToken(rest[value.size()]));
}

std::optional<QString> EchoedValues::replaced(const JsonIndex &payload) const
{
    QString result;
    qsizetype done = 0;
    for (const qsizetype start : m_starts) {
        if (start < done)
            continue;
        const QByteArray spelled = spelledStart(QStringView(m_error).sliced(start));
        qsizetype length = 0;
        QString name;
        for (JsonIndex::Token token = 0; token < payload.count(); ++token) {
            if (!payload.isString(token) || !payload.token(token).startsWith(spelled))
                continue;
            const QString value = exactstring::shown(exactstring::unescape(payload.token(token)));
            // An error that names a member means that member, even if a value is spelled alike.
            const bool isName = payload.isName(token);
            if (value.size() + (isName ? 1 : 0) > length && isValueAt(start, value)) {
                length = value.size();
                name = isName || hasPlaceholder(value) ? QString() : placeholderName(payload.pointerOf(token));
            }
        }
        if (name.isEmpty())
            continue;
        result += m_error.sliced(done, start - done) + u'<' + name + u'>';
        done = start + length;
    }
    return done == 0 ? std::nullopt : std::optional<QString>(result + m_error.sliced(done));
}

} // namespace dlo
