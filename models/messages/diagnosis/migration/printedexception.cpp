// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/migration/printedexception.h"

#include "brokers/failures/stacktrace.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString ofPython(const QString &text)
{
    if (!text.contains(u"  File \""))
        return {};
    static const QRegularExpression groupMargin(uR"(^ *(?:[|+] |\+-.*))"_s, QRegularExpression::MultilineOption);
    const auto [type, message] = stacktrace::pythonException(QString(text).remove(groupMargin));
    if (type.isEmpty())
        return {};
    return message.isEmpty() ? type : QString(type + ": "_L1 + message);
}

//! Java, .NET and Node.js all print frames as "at …".
QString ofAtFrames(const QString &text)
{
    static const QRegularExpression frame(uR"(\n[ \t]+at \S)"_s);
    static const QRegularExpression cause(
        uR"((?:\nCaused by: |\n +\[cause\]: | ---> (?:\(Inner Exception #\d+\) )?))"_s);
    static const QRegularExpression preamble(
        uR"(\A(?:Exception in thread ".*?" |Unhandled [Ee]xception[.:] |(?s:.*\n *\^+\n\n)))"_s);
    if (!text.contains(frame))
        return {};
    qsizetype start = 0;
    for (const QRegularExpressionMatch &match : cause.globalMatch(text))
        start = match.capturedEnd();
    static const QRegularExpression end(uR"(\n[ \t]+(?:at \S|\.\.\. \d+ |--- End of ))"_s);
    return text.sliced(start).section(end, 0, 0).remove(preamble);
}

//! A panic, or an error printed with its stack.
QString ofGo(const QString &text)
{
    static const QRegularExpression frames(uR"(\n(?:\[signal |goroutine \d+ \[|[^\n]+\n\t\S+\.go:\d))"_s);
    const qsizetype at = text.contains(u".go:") ? text.indexOf(frames) : -1;
    return at < 0 || text.startsWith(u"goroutine ") ? QString() : text.first(at);
}

QString ofRuby(const QString &text)
{
    static const QRegularExpression full(uR"(^\S+:\d+:in [`'][^\n]*?': (.*) \(([A-Z][\w:]*)\)$)"_s,
                                         QRegularExpression::MultilineOption);
    static const QRegularExpression frame(uR"(\n\s*(?:from )?\S+:\d+:in [`'])"_s);
    if (!text.contains(u":in "))
        return {};
    QRegularExpressionMatch last;
    if (text.lastIndexOf(full, -1, &last) >= 0)
        return last.captured(2) + ": "_L1 + last.captured(1);
    return text.first(std::max<qsizetype>(text.indexOf(frame), 0));
}

//! PHP prints the innermost exception first.
QString ofPhp(const QString &text)
{
    static const QRegularExpression decoration(uR"(\A(?:PHP )?Fatal error: +Uncaught | in \S+:\d+\z)"_s);
    const qsizetype at = text.indexOf(u"\nStack trace:\n#0 ");
    return at < 0 ? QString() : text.first(at).remove(decoration);
}

} // namespace

QString printedException(QStringView text)
{
    constexpr qsizetype longest = 100'000;
    if (!text.contains(u'\n'))
        return {};
    const QString trace = text.left(longest).toString().remove(u'\r');
    for (const auto read : {ofPython, ofPhp, ofAtFrames, ofGo, ofRuby}) {
        if (QString exception = read(trace).trimmed(); !exception.isEmpty())
            return exception;
    }
    return {};
}

} // namespace dlo
