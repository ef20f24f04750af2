// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/exceptionchain.h"

#include "messages/diagnosis/cause/stackframe.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

using ReadChain = std::optional<ExceptionChain>;

//! One exception with its frames.
struct TraceSection
{
    QString text = {};
    QString function = {};
    bool hasFrames = false;
    std::vector<QStringView> frames = {}; //!< that have not been searched for \c function

    void addLine(QStringView line) { text.append(text.isEmpty() ? QStringView() : u"\n").append(line); }
};

template <typename Sections>
ExceptionChain chainOfSections(Sections &&rootFirst)
{
    ExceptionChain chain;
    for (const TraceSection &section : rootFirst) {
        if (const QString text = section.text.trimmed(); !text.isEmpty())
            chain.exceptions += text;
        if (chain.function.isEmpty())
            chain.function = section.function;
    }
    return chain;
}

//! Python prints the root first, and each exception after its frames.
ReadChain pythonChain(const QString &trace)
{
    if (!trace.contains(u"File \"") || !trace.contains(u"\", line "))
        return std::nullopt;
    static const QRegularExpression groupMargin(uR"(^ *(?:[|+] |\+-.*))"_s, QRegularExpression::MultilineOption);
    const QString text = trace.contains(u"ExceptionGroup") ? QString(trace).remove(groupMargin) : trace;
    std::vector<TraceSection> sections(1);
    QString handled;
    for (const QStringView line : QStringView(text).tokenize(u'\n', Qt::SkipEmptyParts)) {
        TraceSection &last = sections.back();
        const QStringView content = line.trimmed();
        if (line.startsWith(u"The above exception was the direct cause")) {
            sections.emplace_back();
        } else if (line.startsWith(u"During handling of the above")) {
            handled = sections.front().text;
            sections = {{}};
        } else if (line.endsWith(u"Traceback (most recent call last):")) {
            last = {};
        } else if (content.startsWith(u"File \"") && last.text.isEmpty()) {
            last.hasFrames = true;
            if (QString function = stackframe::ofPython(content); !function.isEmpty())
                last.function = std::move(function);
        } else if (!last.text.isEmpty() || !line.startsWith(u' ')) {
            last.addLine(line);
        }
    }
    if (std::ranges::none_of(sections, &TraceSection::hasFrames))
        return std::nullopt;
    ExceptionChain chain = chainOfSections(sections);
    chain.handled = handled.trimmed();
    return chain;
}

//! The exception that \a content introduces as the cause of the one before it. Null for another line.
QStringView causeIn(QStringView content)
{
    for (const QStringView opening :
         {QStringView(u"Caused by: "), QStringView(u"[cause]: "), QStringView(u"cause: "), QStringView(u"---> ")}) {
        if (content.startsWith(opening) && (opening[0] != u'c' || content.contains(u"Error")))
            return content.sliced(opening.size());
    }
    return {};
}

//! Java, .NET and Node.js print the outermost exception first, and frames as "at …".
ReadChain atFramesChain(const QString &trace)
{
    std::vector<TraceSection> sections(1);
    bool isSuppressed = false;
    bool isFirstLine = true; // a header's value may have lost its indentation
    for (const QStringView line : QStringView(trace).tokenize(u'\n', Qt::SkipEmptyParts)) {
        const bool isIndented = line[0].isSpace() || (std::exchange(isFirstLine, false) && line.contains(u'('));
        const QStringView content = line.trimmed();
        TraceSection &last = sections.back();
        if (isIndented && content.startsWith(u"at ") && !content.startsWith(u"at [")) {
            last.hasFrames = true;
            if (!isSuppressed)
                last.frames.push_back(content.sliced(3));
            continue;
        }
        isSuppressed = content.startsWith(u"Suppressed: ") || (isSuppressed && !line.startsWith(u"Caused by: "));
        if (isSuppressed)
            continue;
        if (const QStringView cause = causeIn(content); !cause.isNull())
            sections.push_back({.text = cause.toString()});
        else if (!last.hasFrames && !content.startsWith(u"... ") && !content.startsWith(u"--- End of "))
            last.addLine(line);
    }
    if (sections.size() == 1 && !sections.front().hasFrames)
        return std::nullopt;
    static const QRegularExpression preamble(
        uR"(\A(?:Exception in thread ".*?" |Unhandled [Ee]xception[.:] |\(Inner Exception #\d+\) |(?s:.*\n *\^+\n)))"_s);
    ExceptionChain chain = chainOfSections(sections | std::views::reverse);
    for (const TraceSection &section : sections | std::views::reverse) {
        for (auto frame = section.frames.begin(); frame != section.frames.end() && chain.function.isEmpty(); ++frame)
            chain.function = stackframe::ofAtLine(*frame);
    }
    if (!chain.exceptions.isEmpty()) {
        QString &root = chain.exceptions.first();
        if (const qsizetype inner = root.lastIndexOf(u" ---> "); inner > 0) // .NET Framework
            chain.exceptions.prepend(root.sliced(inner + 6));
        chain.exceptions.first().remove(preamble);
    }
    return chain;
}

//! A panic, or an error printed with its stack. A frame is a call and an indented file.
ReadChain goChain(const QString &trace)
{
    if (!trace.contains(u".go:"))
        return std::nullopt;
    const auto lines = QStringView(trace).split(u'\n', Qt::SkipEmptyParts);
    TraceSection section;
    for (qsizetype at = 0; at < lines.size(); ++at) {
        const QStringView line = lines[at];
        if (const QStringView file = lines.value(at + 1); file.startsWith(u'\t') && file.contains(u".go:")) {
            section.hasFrames = true;
            if (line.startsWith(u"panic(")) // the frames so far have recovered from it
                section.function.clear();
            else if (section.function.isEmpty())
                section.function = stackframe::ofGo(line, file);
        } else if (!section.hasFrames && !line.startsWith(u"goroutine ") && !line.startsWith(u"[signal ")) {
            section.addLine(line);
        }
    }
    return section.hasFrames ? ReadChain(chainOfSections(std::array{section})) : std::nullopt;
}

ReadChain rubyChain(const QString &trace)
{
    static const QRegularExpression frame(
        uR"(\A\s*+(?:from )?(\S+?):\d++:in [`']([^']*+)'(?:: (.*) \(([A-Z][\w:]*+)\)\z)?)"_s);
    if (!trace.contains(u":in "))
        return std::nullopt;
    std::vector<TraceSection> sections(1);
    for (const QStringView line : QStringView(trace).tokenize(u'\n', Qt::SkipEmptyParts)) {
        const auto match = frame.matchView(line);
        if (match.hasCaptured(4))
            sections.push_back({.text = match.captured(4) + ": "_L1 + match.captured(3)});
        TraceSection &last = sections.back();
        last.hasFrames = last.hasFrames || match.hasMatch();
        if (!last.hasFrames)
            last.addLine(line);
        else if (match.hasMatch() && last.function.isEmpty())
            last.function = stackframe::ofScript(match.capturedView(2), match.capturedView(1));
    }
    return sections.back().hasFrames ? ReadChain(chainOfSections(sections | std::views::reverse)) : std::nullopt;
}

//! PHP prints the root first. A frame names a call, and the file that made it.
ReadChain phpChain(const QString &trace)
{
    static const QRegularExpression heading(
        uR"(\A(?:(?:PHP )?Fatal error: ++Uncaught )?(.*?)(?: in (\S+):\d++)?\s*+\z)"_s,
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression frame(uR"(^#\d++ (.+?)(?:\(\d++\))?: ([^(\n]++)\()"_s,
                                          QRegularExpression::MultilineOption);
    const qsizetype frames = trace.indexOf(u"Stack trace:\n#0 ");
    if (frames < 0)
        return std::nullopt;
    const auto root = heading.match(trace.first(frames));
    TraceSection section{.text = root.captured(1)};
    QString file = root.captured(2);
    for (const QRegularExpressionMatch &match : frame.globalMatch(trace, frames)) {
        section.function = stackframe::ofScript(match.capturedView(2), std::exchange(file, match.captured(1)));
        if (!section.function.isEmpty())
            break;
    }
    return chainOfSections(std::array{section});
}

//! The reports of anyhow and eyre list the causes, the root last.
ReadChain rustChain(const QString &trace)
{
    static const QRegularExpression cause(uR"(\G\n {2,}+(?:\d++: )?([^\n]++))"_s);
    const QStringView marker = u"\n\nCaused by:";
    const qsizetype list = trace.indexOf(marker);
    if (list < 0)
        return std::nullopt;
    ExceptionChain chain{.exceptions = {trace.first(list)}};
    for (const QRegularExpressionMatch &match : cause.globalMatch(trace, list + marker.size()))
        chain.exceptions.prepend(match.captured(1));
    return chain.exceptions.size() > 1 ? ReadChain(chain) : std::nullopt;
}

} // namespace

std::optional<ExceptionChain> ExceptionChain::of(QString text)
{
    if (!text.contains(u'\n') && (text.contains(u"\\n\\tat ") || text.contains(u"\\n  ")) && !text.startsWith(u'{'))
        text.replace(u"\\n"_s, u"\n"_s).replace(u"\\t"_s, u"\t"_s);
    if (!text.contains(u'\n') && !text.startsWith(u"at "))
        return std::nullopt;
    text.remove(u'\r');
    const bool hasJavaFrames = text.contains(u"\n\tat "); // the common case, without searching for the others
    if (hasJavaFrames)
        return atFramesChain(text);
    for (const auto read : {pythonChain, phpChain, rustChain, atFramesChain, goChain, rubyChain}) {
        if (ReadChain chain = read(text))
            return chain;
    }
    return std::nullopt;
}

} // namespace dlo
