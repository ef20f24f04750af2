// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/errorreader.h"

#include "messages/diagnosis/validation/errorformats.h"
#include "messages/diagnosis/validation/issuelist.h"
#include "messages/diagnosis/validation/quotedtext.h"

#include <QCache>
#include <algorithm>
#include <cctype>
#include <mutex>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype longestTraceRead = 128'000;
constexpr qsizetype longestErrorRead = 16'000;
constexpr int mostErrorWrappers = 3;

//! Java states the error before the frames, and Python after them.
QString bothEndsOf(QStringView text, qsizetype longest)
{
    if (text.size() <= longest)
        return text.toString();
    return text.first(longest / 2).toString().append(u'\n').append(text.last(longest / 2));
}

//! Frames have names and source code that read like errors.
QString withoutStackFrames(QStringView text)
{
    QString rest;
    bool isPythonFrame = false;
    for (QStringView line : text.tokenize(u'\n')) {
        if (line.endsWith(u'\r'))
            line.chop(1);
        const QStringView content = line.trimmed();
        isPythonFrame = content.startsWith(u"File \"") || (isPythonFrame && line.startsWith(u"    "));
        const bool isFrame = content.startsWith(u"at ") && line.front().isSpace() && !content.startsWith(u"at [");
        const bool isPhpFrame = content.size() > 1 && content[0] == u'#' && content[1].isDigit();
        if (!isPythonFrame && !isFrame && !isPhpFrame)
            rest.append(line).append(u'\n');
    }
    return rest;
}

bool needsCleaning(QStringView text)
{
    return text.size() > longestErrorRead || text.contains(u'\n') || !text.isValidUtf16();
}

//! All that is read of a text that needsCleaning().
QString cleanedError(QStringView text)
{
    const QString cleaned = bothEndsOf(withoutStackFrames(bothEndsOf(text, longestTraceRead)), longestErrorRead);
    return cleaned.isValidUtf16() ? cleaned : QString::fromUtf8(cleaned.toUtf8()); // else no expression would match
}

//! Whether a quotation after \a before is an error, as in "errorMessage": "…" or ValueError('…'), and not a value.
bool introducesError(QStringView before)
{
    // The drivers for MySQL print (1406, "…").
    if (const QStringView code = before.right(7); code.startsWith(u'(') && code.endsWith(u", ") && code[1].isDigit())
        return true;
    while (!before.isEmpty() && QStringView(u" \n\"':=([").contains(before.back()))
        before.chop(1);
    static constexpr QStringView names[]
        = {u"message", u"msg", u"error", u"errors", u"err", u"exception", u"cause", u"reason", u"detail"};
    return before.isEmpty() || (!before.endsWith(u"KeyError") && std::ranges::any_of(names, [&](QStringView name) {
               return before.endsWith(name, Qt::CaseInsensitive);
           }));
}

//! Keeps the most telling violation of each place, in an order that does not depend on the validator's hash tables.
validation::Violations onePerPlace(validation::Violations violations)
{
    using enum Violation::Rule;
    const auto rank = [](const Violation &each) { return std::pair(each.rule == Invalid, each.rule); };
    validation::Violations kept;
    for (Violation &violation : violations) {
        const auto place = std::ranges::lower_bound(kept, violation.path, {}, &Violation::path);
        if (place != kept.end() && place->path == violation.path) {
            if (violation.path && rank(violation) < rank(*place))
                *place = std::move(violation);
        } else if (kept.size() < validation::mostViolations) {
            kept.insert(place, std::move(violation));
        }
    }
    return kept;
}

validation::Violations violationsStatedIn(QStringView text)
{
    using namespace validation;
    Violations violations;
    for (const PatternMatch &message : errorFormats().matchFirst(text))
        std::ranges::move(readMessage(message), std::back_inserter(violations));
    // Parsers also add their position to a failure of the stream that they read.
    if (violations.size() == 1 && violations.front().rule == Violation::Rule::Invalid && !violations.front().path
        && !unrelatedErrors().matchFirst(violations.front().detail).empty())
        return {};
    if (violations.empty())
        violations = readIssueLists(text);
    if (violations.empty())
        violations = readSentences(text);
    return violations;
}

ErrorReading readErrorAtDepth(QStringView text, int depth)
{
    using enum ErrorReading::Kind;
    using namespace validation;
    QString cleaned;
    if (needsCleaning(text)) {
        cleaned = cleanedError(text);
        text = cleaned;
        // Python also prints the exceptions that were handled on the way, such as the KeyError of a cache.
        const qsizetype last = text.lastIndexOf(u"another exception occurred:\n");
        if (last > 0 && readErrorAtDepth(text.sliced(last), depth + 1).kind == Unrelated)
            return {Unrelated};
    }
    text = text.trimmed();
    if (text.isEmpty())
        return {};

    std::vector<QStringView> wrapped;
    bool hasEscapedLines = false;
    for (qsizetype at = 0; depth < mostErrorWrappers && at < text.size(); ++at) {
        if (text[at] == u'\\' && !hasEscapedLines)
            hasEscapedLines = text.sliced(at).startsWith(u"\\n");
        const qsizetype end = isQuote(text[at]) ? quotationEnd(text, at) : at;
        if (end == at)
            continue;
        if (wrapped.size() < mostViolations && introducesError(text.first(at).right(40))
            && (end < 0 || !text.sliced(end).startsWith(u" is ")))
            wrapped.push_back(text.left(end).sliced(at));
        if (end < 0 && !wrapped.empty() && wrapped.back().end() == text.end())
            text.truncate(at + 1); // cut off, so its content is still escaped
        at = end < 0 ? text.size() : end - 1;
    }
    if (hasEscapedLines && !text.contains(u'\n'))
        return readErrorAtDepth(text.toString().replace(u"\\n"_s, u"\n"_s).replace(u"\n\\t"_s, u"\n\t"_s), depth + 1);

    Violations violations = violationsStatedIn(text);
    bool isUnrelated = false;
    if (violations.empty()) {
        for (const QStringView quotation : wrapped) {
            QString inner = unquoted(quotation);
            if (quotation == text && text.front() == u'\'' && !inner.contains(u' ')) // str() of a KeyError
                inner.prepend(u"KeyError: ");
            ErrorReading reading = readErrorAtDepth(inner, depth + 1);
            isUnrelated |= reading.kind == Unrelated;
            std::ranges::move(reading.violations, std::back_inserter(violations));
        }
    }
    if (!violations.empty())
        return {Validation, onePerPlace(std::move(violations))};
    if (isUnrelated || !unrelatedErrors().matchFirst(text).empty())
        return {Unrelated};
    return {silentErrors().matchFirst(text).empty() ? Other : Silent};
}

//! \a error with "0" for each number and ID. What may be the status of a failed request stays.
QString shapeOfError(QStringView error)
{
    constexpr qsizetype shortestId = 8;
    const auto isDigit = [](QChar c) { return c >= u'0' && c <= u'9'; };
    const auto isHex = [](QChar c) { return c.unicode() < 0x80 && std::isxdigit(c.unicode()) != 0; };
    const auto isInErrorWord
        = [](QChar c) { return c.unicode() < 0x80 && (std::isalnum(c.unicode()) != 0 || c == u'_'); };
    QString shape(error.size(), Qt::Uninitialized);
    QChar *out = shape.data();
    for (const QChar *at = error.begin(); at != error.end();) {
        if (!isInErrorWord(*at)) {
            *out++ = *at++;
            continue;
        }
        const QStringView word(at, std::find_if_not(at, error.end(), isInErrorWord));
        const bool isStatus = word.size() == 3 && (*at == u'4' || *at == u'5');
        if (!isStatus && std::ranges::any_of(word, isDigit)
            && (word.size() >= shortestId || std::ranges::all_of(word, isHex)))
            *out++ = u'0';
        else
            out = std::ranges::copy(word, out).out;
        at = word.end();
    }
    shape.truncate(out - shape.constData());
    return shape;
}

} // namespace

ErrorReading readError(QStringView error)
{
    return readErrorAtDepth(error, 0);
}

ErrorReading readErrorCached(QStringView error)
{
    constexpr qsizetype mostCharacters = 1'000'000;
    static std::mutex mutex;
    static QCache<QString, ErrorReading::Kind> kinds(mostCharacters);
    const QString shape = shapeOfError(needsCleaning(error) ? cleanedError(error) : error);
    if (const std::scoped_lock lock(mutex); const auto *kind = kinds.object(shape))
        return {.kind = *kind};
    ErrorReading reading = readError(error);
    if (reading.kind != ErrorReading::Kind::Validation) {
        const std::scoped_lock lock(mutex);
        kinds.insert(shape, new ErrorReading::Kind(reading.kind), shape.size() + 100);
    }
    return reading;
}

} // namespace dlo
