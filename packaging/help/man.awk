# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Writes the manual page from what read.awk found.

function roff(string) {
    string = replace(replace(replace(string, "\\", "\\e"), "-", "\\-"), "…", "...")
    return "\\&" replace(replace(string, "`", "\\(ga"), "'", "\\(aq")
}

function paragraphs(p, first,    t) {
    for (t = first; t <= texts[p]; t++)
        print (t > first ? ".PP\n" : "") roff(text[p, t])
}

function optionList(p,    o) {
    for (o = 1; o <= options[p]; o++) {
        print ".TP"
        print "\\fB" roff((short[p, o] == "" ? "" : short[p, o] ", ") long[p, o]) "\\fR" \
            (value[p, o] == "" ? "" : " \\fI" value[p, o] "\\fR")
        print roff(meaning[p, o])
    }
}

END {
    print ".TH DEAD\\-LETTER\\-OFFICE 1 " date " \"Dead Letter Office " version "\" \"User Commands\""
    print ".nh\n.ad l"
    summary = tolower(substr(text[0, 1], 1, 1)) substr(text[0, 1], 2)
    sub(/[.]$/, "", summary)
    print ".SH NAME\ndead\\-letter\\-office \\- " summary
    print ".SH SYNOPSIS"
    for (p = 0; p <= pages; p++)
        print (p ? ".br\n" : "") roff(usage[p])
    print ".SH DESCRIPTION\nWithout a command, Dead Letter Office opens its window. The commands need no display.\n.PP"
    paragraphs(0, 2)
    print ".SH OPTIONS"
    optionList(0)
    print ".SH COMMANDS"
    for (p = 1; p <= pages; p++) {
        print ".SS " name[p] "\n.B " roff(usage[p]) "\n.PP"
        paragraphs(p, 1)
        optionList(p)
    }
    print ".SH \"EXIT STATUS\""
    for (c = 1; c <= codes; c++)
        print ".TP\n.B " code[c] "\n" roff(codeMeaning[c])
    print ".SH FILES"
    print ".TP\n.I " roff("~/.config/dead-letter-office/") "\nConnections, alert rules and settings. Follows XDG_CONFIG_HOME."
    print ".TP\n.I " roff("~/.local/share/dead-letter-office/") "\nJournal, trash, plans, drafts and depth history. Follows XDG_DATA_HOME."
    print ".SH \"SEE ALSO\"\nThe full manual starts at\n.I " roff("share/doc/dead-letter-office/README.md") "\nin the installation folder."
}
