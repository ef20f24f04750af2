// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/help/helptext.h"

#include "command/command.h"

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::helptext {

namespace {

constexpr qsizetype optionColumn = 24;
constexpr qsizetype commandColumn = 18;

QString row(const QString &term, const QString &meaning, qsizetype column)
{
    const QString left = u"  "_s + term;
    return (left.size() > column - 2 ? QString(left + u'\n' + QString(column, u' ')) : left.leftJustified(column))
        + wrapped(meaning, column) + u'\n';
}

QString optionRow(const CommandOption &option)
{
    const QString shortForm = option.letter.isEmpty() ? QString() : u"-%1, "_s.arg(option.letter);
    return row(u"%1--%2 %3"_s.arg(shortForm, option.name, option.value).trimmed(), option.help(), optionColumn);
}

QString optionNames(const QString &heading, std::span<const CommandOption> options)
{
    QStringList names;
    for (const CommandOption &option : options)
        names += u"--"_s + option.name;
    return names.isEmpty() ? QString() : u"\n%1\n  %2\n"_s.arg(heading, wrapped(names.join(u' '), 2));
}

QString paragraphs(const CommandPage &page, Detail detail)
{
    const QStringList all = page.description.split(u"\n\n"_s, Qt::SkipEmptyParts);
    QString text;
    for (const QString &paragraph : detail == Detail::All ? all : all.mid(0, 1))
        text += u'\n' + wrapped(paragraph, 0) + u'\n';
    return text;
}

QString examples(const CommandPage &page)
{
    QString text = u"\nExamples:\n"_s;
    for (const QString &arguments : page.examples)
        text += u"  "_s + example(page, arguments) + u'\n';
    return text;
}

QString allOptions(const CommandPage &page)
{
    QString text = u"\nOptions:\n"_s;
    for (const CommandOption &option : page.options)
        text += optionRow(option);
    return text;
}

QString commandsByTask()
{
    constexpr std::array headings{"Inspect:"_L1, "Repair and redrive:"_L1, "Follow up:"_L1, "Set up:"_L1};
    QString text;
    std::optional<CommandTask> task;
    for (const CommandEntry &entry : commandList()) {
        if (std::exchange(task, entry.task) != entry.task)
            text += u'\n' + headings.at(size_t(entry.task)) + u'\n';
        text += row(entry.page.name, entry.page.summary, commandColumn);
    }
    return text;
}

} // namespace

QString wrapped(const QString &text, qsizetype indent, qsizetype width)
{
    QString out;
    qsizetype column = indent;
    const auto words = QStringView(text).split(u' ', Qt::SkipEmptyParts);
    for (const QStringView word : words) {
        const bool first = column == indent;
        if (!first && column + 1 + word.size() > width) {
            out += u'\n' + QString(indent, u' ');
            column = indent;
        } else if (!first) {
            out += u' ';
            ++column;
        }
        out += word;
        column += word.size();
    }
    return out;
}

QString usage(const CommandPage &page)
{
    return u"dead-letter-office %1 %2 %3"_s
        .arg(page.name, page.arguments, page.name.isEmpty() ? QString() : u"[OPTION …]"_s)
        .simplified();
}

QString example(const CommandPage &page, const QString &arguments)
{
    return u"dead-letter-office %1 %2"_s.arg(page.name, arguments).simplified();
}

QString ofProgram(Detail detail)
{
    const CommandPage &page = programPage();
    QString text = u"Usage: %1\n       dead-letter-office COMMAND [OPTION …]\n\n%2\n"_s.arg(usage(page), page.summary);
    if (detail == Detail::All)
        return text + paragraphs(page, detail) + commandsByTask() + examples(page) + allOptions(page) + u'\n'
            + ofTopic(helpTopics().back());
    text += commandsByTask() + examples(page)
        + optionNames(u"Options of the window and the practice broker (see --help-all):"_s, page.options);
    text += u"\nMore help:\n"_s
        + row(u"help COMMAND"_s, u"The options of a command, with examples."_s, commandColumn + 1);
    for (const HelpTopic &topic : helpTopics())
        text += row(u"help "_s + topic.name, topic.summary, commandColumn + 1);
    return text;
}

QString ofCommand(const CommandPage &page, Detail detail)
{
    const QString head
        = u"Usage: %1\n\n%2\n"_s.arg(usage(page), wrapped(page.summary, 0)) + paragraphs(page, detail) + examples(page);
    if (detail == Detail::All)
        return head + allOptions(page);
    const std::span<const CommandOption> options = page.options;
    auto described = size_t(std::ranges::find_if(options, &CommandOption::isGeneral) - options.begin());
    while (true) {
        QString text = head + (described > 0 ? u"\nOptions:\n"_s : QString());
        for (const CommandOption &option : options.first(described))
            text += optionRow(option);
        text += optionNames(u"Other options:"_s, options.subspan(described));
        text += u"\nFor every option, the output and the exit codes, use --help-all.\n"_s;
        if (text.count(u'\n') <= mostShortLines || described-- == 0)
            return text;
    }
}

QString ofTopic(const HelpTopic &topic)
{
    qsizetype column = 0;
    for (const auto &[term, meaning] : topic.rows)
        column = std::max(column, term.size() + 4);
    QString text = wrapped(QString(topic.summary + u' ' + topic.introduction), 0) + u"\n\n"_s;
    for (const auto &[term, meaning] : topic.rows)
        text += row(term, meaning, column);
    return text + u'\n' + wrapped(topic.closing, 0) + u'\n';
}

} // namespace dlo::helptext
