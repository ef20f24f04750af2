// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/headersentences.h"

#include "payload/fields/maskmarker.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"
#include "base/core/errorcode.h"

#include <QLocale>
#include <QStringDecoder>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

constexpr qsizetype longestText = 120;
constexpr qsizetype longestBytes = 24;

QString quoted(const QString &text)
{
    const auto cut = text.size() > longestText ? text.left(longestText) + u'…' : text;
    return Tr::tr("“%1”").arg(visible(cut));
}

//! Of a whole list, or of a value; the limit is in the sentence.
QString limited(const QString &code, qint64 limit)
{
    switch (errorCodeOf(code)) {
    case ErrorCode::HeadersTooMany:
        return Tr::tr("The number of headers exceeds this broker's limit of %1.").arg(QLocale().toString(limit));
    case ErrorCode::HeadersTooLarge:
        return Tr::tr("The total header size exceeds this broker's limit of %1.").arg(size(limit));
    case ErrorCode::HeaderNameTooLong:
        return Tr::tr("The name exceeds this broker's limit of %1.").arg(size(limit));
    case ErrorCode::HeaderValueTooLong:
        return Tr::tr("The value exceeds this broker's limit of %1.").arg(size(limit));
    default:
        return {};
    }
}

QString problemText(const QString &code, qint64 limit)
{
    if (const QString text = limited(code, limit); limit > 0 && !text.isEmpty())
        return text;
    switch (errorCodeOf(code)) {
    case ErrorCode::HeaderNameEmpty:
        return Tr::tr("The name must not be empty.");
    case ErrorCode::HeaderNameInvalid:
        return Tr::tr("The name contains characters or misplaced dots that this broker does not accept.");
    case ErrorCode::HeaderNameReserved:
        return Tr::tr("This name is reserved by the broker.");
    case ErrorCode::HeaderNameRepeated:
        return Tr::tr("This broker does not accept duplicate names.");
    case ErrorCode::HeaderNameNotOfType:
        return Tr::tr("Unknown property. Choose another name or type.");
    case ErrorCode::HeaderTypeUnknown:
        return Tr::tr("This broker does not support this type. Choose another one.");
    case ErrorCode::HeaderValueNull:
        return Tr::tr("This broker does not accept null values.");
    case ErrorCode::HeaderValueEmpty:
        return Tr::tr("This broker does not accept empty values.");
    case ErrorCode::HeaderValueNotText:
        return Tr::tr("A value of this type must be valid UTF-8.");
    case ErrorCode::HeaderValueNotInteger:
        return Tr::tr("The value must be an integer of at most 64 bits.");
    case ErrorCode::HeaderValueNotNumber:
        return Tr::tr("The value must be a number.");
    case ErrorCode::HeaderValueNotBoolean:
        return Tr::tr("The value must be true or false.");
    case ErrorCode::HeaderValueNotJson:
        return Tr::tr("The value must be valid JSON.");
    case ErrorCode::HeaderValueNotOfType:
        return Tr::tr("The value, or one nested in it, is invalid or too large for its type.");
    case ErrorCode::HeadersNotCarried:
        return Tr::tr("Messages published to this broker cannot have headers.");
    default:
        return Tr::tr("This broker would reject the headers (%1).").arg(code);
    }
}

QString typeName(const QString &type)
{
    return type.isEmpty() ? Tr::tr("none", "type of a header") : quoted(type);
}

//! Name, type and value as far as they are not what they were.
QString whatChanged(const Header &before, const Header &after)
{
    QStringList parts;
    if (before.name != after.name)
        parts.append(Tr::tr("name %1 → %2").arg(quoted(before.name), quoted(after.name)));
    if (before.type != after.type)
        parts.append(Tr::tr("type %1 → %2").arg(typeName(before.type), typeName(after.type)));
    if (before.value != after.value)
        parts.append(Tr::tr("value %1 → %2").arg(headerValue(before.value), headerValue(after.value)));
    return parts.join(u", "_s);
}

QString whole(const Header &header)
{
    return header.type.isEmpty()
        ? Tr::tr("%1, value %2", "a header").arg(quoted(header.name), headerValue(header.value))
        : Tr::tr("%1, type %2, value %3", "a header")
              .arg(quoted(header.name), quoted(header.type), headerValue(header.value));
}

QStringList linesOf(const HeaderChange &change, const std::vector<Header> &before, const std::vector<Header> &after)
{
    if (change.isAdded())
        return {Tr::tr("Added: %1").arg(whole(after[size_t(change.after)]))};
    if (change.isRemoved())
        return {Tr::tr("Removed: %1").arg(whole(before[size_t(change.before)]))};
    const auto &was = before[size_t(change.before)];
    const auto &is = after[size_t(change.after)];
    QStringList lines;
    if (change.changed)
        lines.append(Tr::tr("Changed: %1, %2", "a header, and what of it").arg(quoted(is.name), whatChanged(was, is)));
    if (change.moved)
        lines.append(
            Tr::tr("Moved: %1, from position %2 to %3")
                .arg(quoted(is.name), QLocale().toString(change.before + 1), QLocale().toString(change.after + 1)));
    return lines;
}

} // namespace

QString headerName(const QString &name)
{
    return quoted(name);
}

QString headerValue(const std::optional<QByteArray> &value)
{
    if (!value)
        return Tr::tr("null", "value of a header");
    if (value->isEmpty())
        return Tr::tr("empty", "value of a header");
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    const QString text = decoder(*value);
    if (!decoder.hasError())
        return quoted(text);
    const auto hex = QString::fromLatin1(value->left(longestBytes).toHex(' '));
    return value->size() > longestBytes ? Tr::tr("bytes %1 … (%2)").arg(hex, size(value->size()))
                                        : Tr::tr("bytes %1").arg(hex);
}

QString headerProblem(const QString &code)
{
    return problemText(code, 0);
}

QString headerProblem(const HeaderProblem &problem, const std::vector<Header> &headers)
{
    auto text = problemText(problem.code, problem.limit);
    if (problem.row < 0 || size_t(problem.row) >= headers.size())
        return text;
    return Tr::tr("Header %1, %2: %3", "number, name, what is wrong with it")
        .arg(QLocale().toString(problem.row + 1), quoted(headers[size_t(problem.row)].name), text);
}

QString headerSummary(const std::vector<HeaderChange> &changes)
{
    const auto count = [&](auto which) { return int(std::ranges::count_if(changes, which)); };
    QStringList parts;
    if (const int added = count(&HeaderChange::isAdded); added > 0)
        parts.append(Tr::tr("%n added", "headers", added));
    if (const int changed = count(&HeaderChange::changed); changed > 0)
        parts.append(Tr::tr("%n changed", "headers", changed));
    if (const int moved = count(&HeaderChange::moved); moved > 0)
        parts.append(Tr::tr("%n moved", "headers", moved));
    if (const int removed = count(&HeaderChange::isRemoved); removed > 0)
        parts.append(Tr::tr("%n removed", "headers", removed));
    return parts.join(u", "_s);
}

QStringList headerChanges(const std::vector<Header> &before, const std::vector<Header> &after,
                          const std::vector<HeaderChange> &changes)
{
    QStringList lines;
    for (const auto &change : changes)
        lines += linesOf(change, before, after);
    return lines;
}

QStringList maskedHeaderChanges(const std::vector<Header> &before, const std::vector<Header> &after,
                                const std::vector<HeaderChange> &changes)
{
    const auto masked = [](std::vector<Header> headers) {
        for (Header &header : headers)
            header.value = maskmarker::bytes.toByteArray();
        return headers;
    };
    return headerChanges(masked(before), masked(after), changes);
}

} // namespace dlo::sentences
