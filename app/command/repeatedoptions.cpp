// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/repeatedoptions.h"

#include "command/commandcontext.h"
#include "base/platform/shell.h"

using namespace Qt::StringLiterals;

namespace dlo {

QString nameAndOptions(const QString &name, const QString &options)
{
    const QString word = platform::shellWord(name);
    return name.startsWith(u'-') ? QString(options + u" -- "_s + word) : QString(u' ' + word + options);
}

QString repeatedOptions(const CommandArguments &arguments, const QStringList &names)
{
    QString words;
    for (const QString &name : names) {
        for (const QString &value : arguments.values(name)) {
            words += u" --"_s + name;
            if (!value.isEmpty())
                words += u' ' + platform::shellWord(value);
        }
    }
    return words;
}

QString repeatedConnection(const CommandArguments &arguments)
{
    return repeatedOptions(arguments,
                           {u"connection"_s, u"url"_s, u"kind"_s, u"option"_s, u"client-config"_s, u"region"_s,
                            u"profile"_s, u"ca-file"_s, u"proxy"_s, u"read-anyway"_s});
}

} // namespace dlo
