# SPDX-FileCopyrightText: The Dead Letter Office authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Reads the program's help followed by that of each command. Page 0 is the program, pages 1 to "pages" are the commands.
#   name[p], usage[p]; text[p, 1..texts[p]], the paragraphs, of which a command's first is its summary
#   long[p, 1..options[p]], short[p, o], value[p, o], meaning[p, o]
#   code[1..codes], codeMeaning[c]

function join(before, line) {
    sub(/^ +/, "", line)
    return before == "" ? line : before " " line
}

function replace(string, from, to,    at, done) {
    while ((at = index(string, from)) > 0) {
        done = done substr(string, 1, at - 1) to
        string = substr(string, at + length(from))
    }
    return done string
}

function takesFile(p) { return usage[p] ~ /FILE|PLAN/ }

# The lowercase words of a usage line such as "connections [add | remove] [NAME]". For help, the commands.
function subcommands(p,    count, parts, i, all) {
    if (p && name[p] == "help") {
        for (i = 1; i <= pages; i++) all = join(all, name[i])
        return all
    }
    count = p ? split(usage[p], parts, / |\[|\]/) : 0
    for (i = 3; i <= count; i++)
        if (parts[i] ~ /^[a-z]+$/ && parts[i] == tolower(parts[i])) all = join(all, parts[i])
    return all
}

BEGIN { pages = -1 }

/^Usage: / {
    usage[++pages] = replace(substr($0, 8), "…", "...")
    name[pages] = pages ? $3 : ""
    part = ""
    next
}
/^$/ { part = ""; next }
part == "" && /^Options:$/ { part = "options"; next }
part == "" && pages == 0 && /^Commands/ { part = "commands"; next }
part == "" && pages == 0 && /^Exit codes/ { part = "codes"; next }

part == "commands" { next }
part == "codes" { code[++codes] = $1; $1 = ""; codeMeaning[codes] = join("", $0); next }
part == "options" && /^  -/ {
    o = ++options[pages]
    line = substr($0, 3)
    gap = index(line "  ", "  ")
    meaning[pages, o] = join("", substr(line, gap))
    count = split(substr(line, 1, gap - 1), words, /[ ,<>]+/)
    for (i = 1; i <= count; i++) {
        if (words[i] ~ /^--/) long[pages, o] = words[i]
        else if (words[i] ~ /^-/) short[pages, o] = words[i]
        else if (words[i] != "") value[pages, o] = words[i]
    }
    next
}
part == "options" { meaning[pages, o] = join(meaning[pages, o], $0); next }
{
    if (part == "") texts[pages]++
    part = "text"
    text[pages, texts[pages]] = join(text[pages, texts[pages]], $0)
}

END {
    understood = pages > 0 && codes > 0
    for (p = 0; p <= pages; p++)
        if (!options[p] || !texts[p]) understood = 0
    if (!understood) {
        print "The layout of --help has changed; adapt packaging/help/read.awk." >"/dev/stderr"
        exit 1
    }
}
