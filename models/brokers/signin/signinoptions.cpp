// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/signinoptions.h"

#include "brokers/signin/commandwords.h"
#include "brokers/signin/namedsecrets.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::signin {

namespace {

struct SignInText
{
    Q_DECLARE_TR_FUNCTIONS(SignInText)
};

constexpr auto secretPlaceholder = "{secret}"_L1;

//! Never quotes an invalid name, which may be a pasted value.
QString headerNamesProblem(const QString &text)
{
    static const QRegularExpression form(u"\\A[A-Za-z0-9][A-Za-z0-9_.-]{0,99}\\z"_s);
    QStringList taken
        = u"Host Connection Content-Length Content-Type Content-Encoding Transfer-Encoding Accept-Encoding"_s.split(
            u' ');
    for (const QString &name : namedsecrets::headersIn(text)) {
        if (!name.contains(form))
            return SignInText::tr("Enter only the names of the headers, without their values.");
        if (taken.contains(name, Qt::CaseInsensitive))
            return SignInText::tr("The header %1 is already in use.").arg(name);
        taken << name;
    }
    return {};
}

QString commandHeaderProblem(const QString &text)
{
    static const QRegularExpression form(u"\\A[^:,\\s]+(:[ -~]*\\{secret\\}[ -~]*)?\\z"_s);
    if (!text.contains(form) || text.count(secretPlaceholder) > 1)
        return SignInText::tr("Enter a header name, or a header such as “Cookie: session={secret}”.");
    return headerNamesProblem(text.section(u':', 0, 0));
}

QString commandLineProblem(const QString &text)
{
    const QStringList words = commandWords(text.toUtf8());
    if (words.value(0).isEmpty())
        return SignInText::tr("The secret command is empty or has an unclosed quote.");
    if (words.contains("|"_L1) || words.contains("&&"_L1))
        return SignInText::tr("The secret command runs without a shell. Put a pipeline in a script.");
    return {};
}

} // namespace

BrokerOption commandSetting()
{
    return {.key = commandOption, .validate = commandLineProblem};
}

std::vector<BrokerOption> withHttpSettings(std::vector<BrokerOption> own)
{
    own.push_back(commandSetting());
    own.push_back({.key = commandHeaderOption, .validate = commandHeaderProblem});
    own.push_back({.key = namedsecrets::headersOption, .validate = headerNamesProblem});
    return own;
}

bool isSetting(const QString &key)
{
    return std::ranges::contains(withHttpSettings({}), key, &BrokerOption::key);
}

CommandHeader commandHeaderOf(const QMap<QString, QString> &options)
{
    const QString text = options.value(commandHeaderOption);
    const QString value = text.section(u':', 1).trimmed();
    return {text.section(u':', 0, 0).toLatin1(), value.section(secretPlaceholder, 0, 0).toLatin1(),
            value.section(secretPlaceholder, 1).toLatin1()};
}

QStringList headerNames(const QMap<QString, QString> &options)
{
    return namedsecrets::headersIn(options.value(namedsecrets::headersOption) + u' '
                                   + QString::fromLatin1(commandHeaderOf(options).name));
}

bool commandGivesCredential(const QMap<QString, QString> &options)
{
    return !options.value(commandOption).isEmpty() && options.value(commandHeaderOption).isEmpty();
}

bool needsStoredSecret(CredentialKind kind, const QMap<QString, QString> &options)
{
    return needsSecret(kind) && !commandGivesCredential(options);
}

QString problem(const BrokerDescriptor &broker, CredentialKind kind, const QMap<QString, QString> &options)
{
    for (const BrokerOption &option : withHttpSettings({})) {
        const QString value = options.value(option.key);
        if (value.isEmpty())
            continue;
        if (!std::ranges::contains(broker.options(), option.key, &BrokerOption::key))
            return SignInText::tr("%1 does not support the option %2.").arg(broker.name(), option.key);
        if (QString found = option.validate(value); !found.isEmpty())
            return found;
    }
    if (options.value(commandOption).isEmpty() && !options.value(commandHeaderOption).isEmpty())
        return SignInText::tr("Enter the secret command that gives the header its value.");
    if (commandGivesCredential(options) && (!needsSecret(kind) || kind == CredentialKind::AccessKey))
        return SignInText::tr("The secret command needs authentication with a password or token, or a header to fill.");
    QStringList headers = headerNames(options);
    if (kind != CredentialKind::None)
        headers.prepend(u"Authorization"_s);
    return headerNamesProblem(headers.join(u' '));
}

QString problemOfSaved(const BrokerDescriptor &broker, CredentialKind kind, const QMap<QString, QString> &options)
{
    const QString program = QDir::fromNativeSeparators(commandWords(options.value(commandOption).toUtf8()).value(0));
    if (program.contains(u'/') && QDir::isRelativePath(program))
        return SignInText::tr("Give the secret command's program by its full path, or by its name alone.");
    return problem(broker, kind, options);
}

} // namespace dlo::signin
