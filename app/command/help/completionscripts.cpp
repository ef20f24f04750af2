// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/help/completionscripts.h"

#include "command/command.h"
#include "command/help/programpage.h"

using namespace Qt::StringLiterals;

namespace dlo::completionscripts {

namespace {

//! What a shell writes for each kind of value.
struct Offers
{
    QString nothing;
    QString files;
    QString folders;
    QString connections;
    QString words; //!< with %1

    [[nodiscard]] QString of(const QString &placeholder, const QStringList &choices = {}) const
    {
        if (!choices.isEmpty())
            return words.arg(choices.join(u' '));
        if (placeholder.contains("FILE"_L1) || placeholder.contains("PLAN"_L1))
            return files;
        if (placeholder.contains("CONNECTION"_L1))
            return connections;
        return placeholder == "DIR"_L1 ? folders : nothing;
    }
};

QStringList firstWordsOf(const CommandPage &page)
{
    if (page.name.isEmpty())
        return commandNames();
    return page.name == "help"_L1 ? commandNames() + page.subcommands : page.subcommands;
}

QString bashBranch(const CommandPage &page, const QString &pattern)
{
    const Offers offers{u":"_s, u"_dead_letter_office_paths -f"_s, u"_dead_letter_office_paths -d"_s,
                        u"_dead_letter_office_connections"_s, u"_dead_letter_office_words %1"_s};
    QStringList names;
    QMap<QString, QStringList> byOffer;
    for (const CommandOption &option : page.options) {
        names += u"--"_s + option.name;
        if (!option.value.isEmpty())
            byOffer[offers.of(option.value, option.choices)] += names.last();
    }
    QString text = u"    %1)\n        case $previous in\n"_s.arg(pattern);
    for (const auto &[offer, options] : byOffer.asKeyValueRange())
        text += u"        %1) %2; return 0 ;;\n"_s.arg(options.join(u'|'), offer);
    text += u"        esac\n        if [[ $word == -* ]]; then %1\n"_s.arg(offers.of({}, names));
    if (const QStringList first = firstWordsOf(page); !first.isEmpty())
        text += u"        elif ((COMP_CWORD == %1)); then %2\n"_s.arg(page.name.isEmpty() ? u"1"_s : u"2"_s,
                                                                      offers.of({}, first));
    return text + u"        else %1; fi ;;\n"_s.arg(offers.of(page.arguments));
}

QString zshQuoted(QString text)
{
    return u'\'' + text.replace(u'\'', uR"('\'')"_s) + u'\'';
}

QString zshArguments(const CommandPage &page)
{
    const Offers offers{u" "_s, u"_files"_s, u"_files -/"_s, u"_dead_letter_office_connections"_s, u"(%1)"_s};
    QStringList specifications;
    for (const CommandOption &option : page.options) {
        const QString about = u'[' + QString(option.meaning).replace(u'[', uR"(\[)"_s).replace(u']', uR"(\])"_s) + u']';
        const QString value
            = u":%1:%2"_s.arg(QString(option.value).replace(u':', uR"(\:)"_s), offers.of(option.value, option.choices));
        specifications
            += zshQuoted(u"*--"_s + option.name + (option.value.isEmpty() ? about : QString(u'=' + about + value)));
    }
    if (const QStringList first = firstWordsOf(page); !first.isEmpty() && !page.name.isEmpty())
        specifications += zshQuoted(u"1:subcommand:"_s + offers.of({}, first));
    specifications += zshQuoted(u"*:argument:"_s + offers.of(page.arguments));
    return u"        _arguments -S \\\n            %1 ;;\n"_s.arg(specifications.join(u" \\\n            "_s));
}

QString fishQuoted(QString text)
{
    return u'\'' + text.replace(u'\\', uR"(\\)"_s).replace(u'\'', uR"(\')"_s) + u'\'';
}

QString fishLines(const CommandPage &page, const QString &condition)
{
    const Offers offers{{}, u" -F"_s, u" -F"_s, u" -a '(__dead_letter_office_connections)'"_s, u" -a '%1'"_s};
    const QString start = u"complete -c dead-letter-office -n '%1'"_s.arg(condition);
    QString text;
    if (const QString offer = offers.of(page.arguments); !offer.isEmpty() && !page.name.isEmpty())
        text += start + (page.subcommands.isEmpty() ? QString() : u" -n 'not __fish_is_nth_token 2'"_s) + offer + u'\n';
    if (const QStringList first = firstWordsOf(page); !first.isEmpty() && !page.name.isEmpty())
        text += start + u" -n '__fish_is_nth_token 2'"_s + offers.of({}, first) + u'\n';
    for (const CommandOption &option : page.options) {
        const QString offer = offers.of(option.value, option.choices);
        const QString value
            = option.value.isEmpty() ? QString() : (offer == offers.files ? u" -r"_s : u" -x"_s) + offer;
        text += u"%1 -l %2%3 -d %4\n"_s.arg(start, option.name, value, fishQuoted(option.meaning));
    }
    return text;
}

} // namespace

QString bash()
{
    // compgen -W would expand the names of connections as code.
    QString text = uR"sh(# bash completion for dead-letter-office
_dead_letter_office_words() {
    local each
    for each; do
        if [[ $each == "$word"* ]]; then COMPREPLY+=("$each"); fi
    done
}
_dead_letter_office_paths() {
    compopt -o filenames 2>/dev/null || :
    mapfile -t COMPREPLY < <(compgen "$1" -- "$word")
}
_dead_letter_office_connections() {
    local name
    while IFS= read -r name; do
        if [[ $name != "$word"* ]]; then
            continue
        elif [[ ${COMP_WORDS[COMP_CWORD]} != [\"\']* ]]; then
            COMPREPLY+=("$(printf %q "$name")")
        elif [[ $name != *[\"\'\`\$\\!]* ]]; then
            COMPREPLY+=("$name")
        fi
    done < <("${COMP_WORDS[0]/#\~/$HOME}" completion connections 2>/dev/null)
}
_dead_letter_office() {
    local word=${2-${COMP_WORDS[COMP_CWORD]}} previous=${COMP_WORDS[COMP_CWORD - 1]}
    if [[ $previous == = ]]; then previous=${COMP_WORDS[COMP_CWORD - 2]}; fi
    word=${word#=}
    word=${word//\\/}
    COMPREPLY=()
    local command=${COMP_WORDS[1]}
    if ((COMP_CWORD == 1)); then command=; fi
    case $command in
)sh"_s;
    for (const CommandEntry &entry : commandList())
        text += bashBranch(entry.page, entry.page.name);
    return text + bashBranch(programPage(), u"*"_s)
        + u"    esac\n}\ncomplete -F _dead_letter_office dead-letter-office\n"_s;
}

QString zsh()
{
    QString text = uR"sh(#compdef dead-letter-office
local program=${~words[1]}
_dead_letter_office_connections() {
    local -a names=(${(f)"$($program completion connections 2>/dev/null)"})
    compadd -a names
}
local -a subcommands=(
)sh"_s;
    for (const CommandEntry &entry : commandList())
        text += u"    %1\n"_s.arg(zshQuoted(entry.page.name + u':' + entry.page.summary));
    text
        += u")\nif ((CURRENT == 2)) && [[ $PREFIX != -* ]]; then\n    _describe command subcommands\n    return\nfi\ncase $words[2] in\n"_s;
    for (const CommandEntry &entry : commandList())
        text += u"    %1)\n        shift words\n        ((CURRENT--))\n"_s.arg(entry.page.name)
            + zshArguments(entry.page);
    return text + u"    *)\n"_s + zshArguments(programPage()) + u"esac\n"_s;
}

QString fish()
{
    QString text = uR"sh(# fish completion for dead-letter-office
function __dead_letter_office_connections
    set -l words (commandline -opc)
    $words[1] completion connections 2>/dev/null
end
function __dead_letter_office_is
    set -l words (commandline -opc)
    contains -- "$words[2]" $argv
end
complete -c dead-letter-office -f
)sh"_s;
    for (const CommandEntry &entry : commandList()) {
        text += u"complete -c dead-letter-office -n __fish_is_first_arg -a %1 -d %2\n"_s.arg(
            entry.page.name, fishQuoted(entry.page.summary));
        text += fishLines(entry.page, u"__dead_letter_office_is "_s + entry.page.name);
    }
    return text + fishLines(programPage(), u"not __dead_letter_office_is "_s + commandNames().join(u' '));
}

} // namespace dlo::completionscripts
