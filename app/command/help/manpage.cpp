// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/help/manpage.h"

#include "command/command.h"
#include "command/help/helptext.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString roff(QString text)
{
    text.replace(u'\\', uR"(\e)"_s).replace(u'-', uR"(\-)"_s).replace(u'…', u"..."_s).replace(u'`', uR"(\(ga)"_s);
    return uR"(\&)"_s + text.replace(u'\'', uR"(\(aq)"_s).replace(u'"', uR"(\(dq)"_s);
}

void addManItem(QStringList &lines, const QString &term, const QString &value, const QString &meaning)
{
    lines << u".TP"_s << uR"(\fB%1\fR \fI%2\fR)"_s.arg(roff(term), roff(value)) << roff(meaning);
}

void addManPage(QStringList &lines, const CommandPage &page)
{
    for (const QString &paragraph : page.description.split(u"\n\n"_s, Qt::SkipEmptyParts))
        lines << u".PP"_s << roff(paragraph);
    lines << u".PP\n.RS\n.EX"_s;
    for (const QString &arguments : page.examples)
        lines << roff(helptext::example(page, arguments));
    lines << u".EE\n.RE"_s;
    for (const CommandOption &option : page.options) {
        if (!option.isGeneral)
            addManItem(lines, (option.letter.isEmpty() ? u"--"_s : u"-%1, --"_s.arg(option.letter)) + option.name,
                       option.value, option.help());
    }
}

} // namespace

QString manPage(const QString &version, const QString &date)
{
    QStringList lines{
        uR"(.TH DEAD\-LETTER\-OFFICE 1 "%1" "Dead Letter Office %2" "User Commands")"_s.arg(date, version),
        u".nh\n.ad l\n.SH NAME"_s,
        uR"(dead\-letter\-office \- )"_s + programPage().summary.toLower().chopped(1).replace(u'-', uR"(\-)"_s),
        u".SH SYNOPSIS"_s, roff(helptext::usage(programPage()))};
    for (const CommandEntry &entry : commandList())
        lines << u".br"_s << roff(helptext::usage(entry.page));
    lines << u".SH DESCRIPTION"_s << roff(programPage().summary);
    addManPage(lines, programPage());
    lines << u".SH COMMANDS"_s;
    for (const CommandEntry &entry : commandList()) {
        lines << u".SS "_s + entry.page.name << u".B "_s + roff(helptext::usage(entry.page)) << u".PP"_s
              << roff(entry.page.summary);
        addManPage(lines, entry.page);
    }
    lines << u".SH \"COMMON OPTIONS\""_s << roff(u"Those that choose a broker apply to the commands that use one."_s);
    for (const CommandOption &option : connectionOptions())
        addManItem(lines, u"--"_s + option.name, option.value, option.help());
    for (const HelpTopic &topic : helpTopics()) {
        lines << u".SH \"%1\""_s.arg(topic.name.toUpper().replace(u'-', u' '))
              << roff(QString(topic.summary + u' ' + topic.introduction).trimmed());
        for (const auto &[term, meaning] : topic.rows)
            addManItem(lines, term, {}, meaning);
        lines << u".PP"_s << roff(topic.closing);
    }
    lines << u".SH FILES"_s;
    addManItem(lines, u"~/.config/dead-letter-office/"_s, {},
               u"Connections, alert rules and settings. Follows XDG_CONFIG_HOME."_s);
    addManItem(lines, u"~/.local/share/dead-letter-office/"_s, {},
               u"Journal, trash, plans, drafts and depth history. Follows XDG_DATA_HOME."_s);
    return lines.join(u'\n') + u'\n';
}

} // namespace dlo
