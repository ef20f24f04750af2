// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/commandpage.h"

#include "brokers/descriptor.h"
#include "command/shelldamage.h"
#include "base/core/nearestname.h"
#include "base/core/typedvalue.h"
#include "base/platform/processes.h"

#include <QCommandLineParser>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Names under which people try to give a secret, or half of one.
bool isOfSecret(const QString &name)
{
    static constexpr std::array names{"token"_L1,    "password"_L1, "pass"_L1,   "passwd"_L1,     "pwd"_L1,
                                      "secret"_L1,   "api-key"_L1,  "apikey"_L1, "key"_L1,        "user"_L1,
                                      "username"_L1, "login"_L1,    "auth"_L1,   "credential"_L1, "bearer"_L1};
    return std::ranges::any_of(names, [&name](QLatin1StringView each) { return name == each; });
}

//! Whether \a option confirms an action or turns off a guard. A typing error must not lead to one.
bool isOverride(const CommandOption &option)
{
    static constexpr std::array words{"yes"_L1,    "accept"_L1,  "allow"_L1,   "anyway"_L1,      "force"_L1,
                                      "unlock"_L1, "accepts"_L1, "ignores"_L1, "independent"_L1, "tolerates"_L1};
    static constexpr std::array names{"all"_L1,        "all-copies"_L1,   "any-order"_L1,       "arrived-up-to"_L1,
                                      "as"_L1,         "decrypted"_L1,    "not-encrypted"_L1,   "overwrite"_L1,
                                      "plain-text"_L1, "side-effects"_L1, "delete-original"_L1, "whole-groups"_L1};
    const QStringList parts = option.name.split(u'-');
    return std::ranges::any_of(words, [&parts](QLatin1StringView word) { return parts.contains(word); })
        || std::ranges::any_of(names, [&option](QLatin1StringView name) { return option.name == name; })
        || (option.name == "run"_L1 && option.value.isEmpty());
}

QString secretsElsewhere()
{
    return u"Credentials are not accepted as arguments, because other users of this "
           "computer can read them. Set DLO_TOKEN, or DLO_USER and DLO_PASSWORD, in "
           "the environment, or save them in the keychain with connections add --save-secrets."_s;
}

//! Which broker a URL selects: "a for http(s)://, b for amqp(s)://".
QString kindsByScheme()
{
    QStringList kinds;
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        if (!broker->sharesAddress())
            kinds << u"%1 for %2(s)://"_s.arg(broker->id(), broker->addressFormat().schemes.constFirst().name);
    }
    return kinds.join(u", "_s);
}

QString unknownOptionText(const CommandPage &page, const QString &given)
{
    if (isOfSecret(given))
        return secretsElsewhere();
    QStringList names;
    for (const CommandOption &each : page.options) {
        if (!isOverride(each))
            names << each.name;
    }
    return u"Unknown option \"%1%2\".%3 See dead-letter-office %4 --help."_s.arg(
        given.size() == 1 ? u"-"_s : u"--"_s, given, didYouMean(given, names, u"--"_s), page.name);
}

std::vector<CommandOption> asGeneral(std::vector<CommandOption> options)
{
    for (CommandOption &option : options)
        option.isGeneral = true;
    return options;
}

} // namespace

std::vector<CommandOption> operator+(std::vector<CommandOption> some, const std::vector<CommandOption> &others)
{
    some.insert(some.end(), others.begin(), others.end());
    return some;
}

std::vector<CommandOption> commonOptions()
{
    return asGeneral({{u"json"_s, {}, u"Write one JSON object per line. Errors are also JSON, on standard error."_s},
                      {u"quiet"_s, {}, u"Write only errors and warnings to standard error."_s},
                      {u"verbose"_s, {}, u"Also show notes: routine effects, and what could not be checked."_s},
                      {.name = u"help"_s, .meaning = u"Show the short help."_s, .letter = u"h"_s},
                      {u"help-all"_s, {}, u"Show the whole help, with every option."_s}});
}

QString checkCount(const QString &value)
{
    return typedvalue::count(value) > 0 ? QString() : u"a number, 1 or greater"_s;
}

CommandOption unlockOption()
{
    return {u"unlock"_s, u"CONNECTION"_s,
            u"Allow writes, and RabbitMQ renewals, on the production connection with this exact "
            "name."_s,
            true};
}

std::vector<CommandOption> connectionOptions()
{
    QStringList kinds;
    for (const BrokerDescriptor *broker : brokerDescriptors())
        kinds += broker->id();
    return asGeneral(
               {{u"connection"_s, u"CONNECTION"_s,
                 u"Use the saved connection with this name or ID. The default is the only one, or that of "
                 "the plan or run."_s},
                {u"url"_s, u"URL"_s, u"Use the broker at this address. Credentials come from the environment."_s},
                {.name = u"kind"_s,
                 .value = u"KIND"_s,
                 .meaning = u"Broker type, instead of a saved connection: %1. With --url alone: %2."_s.arg(
                     kinds.join(u", "_s), kindsByScheme()),
                 .choices = kinds},
                {u"option"_s, u"KEY=VALUE"_s, u"With --url or --kind, set a connection option."_s, true},
                {u"client-config"_s, u"FILE"_s,
                 u"Connect with the settings in a Kafka client.properties file. --url, --option and the environment "
                 "override it."_s},
                {u"region"_s, u"REGION"_s, u"Short for --option region=REGION."_s},
                {u"profile"_s, u"NAME"_s, u"Short for --option profile=NAME."_s},
                {u"ca-file"_s, u"FILE"_s,
                 u"With --url, trust these PEM, DER, JKS or PKCS #12 certificates in addition to the system's."_s},
                {u"proxy"_s, u"PROXY"_s,
                 u"Use this proxy instead of the connection's: system, none, http://[USER@]HOST:PORT or "
                 "socks5://[USER@]HOST:PORT. The password comes from DLO_PROXY_PASSWORD."_s}})
        + commonOptions();
}

void CommandPage::declareIn(QCommandLineParser &parser) const
{
    for (const CommandOption &option : options) {
        const QStringList names
            = option.letter.isEmpty() ? QStringList{option.name} : QStringList{option.letter, option.name};
        parser.addOption({names, {}, option.value});
    }
}

std::expected<CommandArguments, QString> CommandPage::read(const QStringList &words) const
{
    if (platform::unsplitCommandLine().transform(shelldamage::losesFilterQuotes).value_or(false))
        return std::unexpected(shelldamage::lostQuotesText());
    QCommandLineParser parser;
    declareIn(parser);
    if (!parser.parse(QStringList{name} + words)) {
        const QStringList unknown = parser.unknownOptionNames();
        return std::unexpected(unknown.isEmpty() ? parser.errorText() : unknownOptionText(*this, unknown.constFirst()));
    }
    CommandArguments result{.words = parser.positionalArguments()};
    for (const CommandOption &option : options) {
        if (!parser.isSet(option.name))
            continue;
        if (!option.repeats && parser.optionNames().count(option.name) > 1)
            return std::unexpected(u"--%1 was given twice."_s.arg(option.name));
        const QStringList values = option.value.isEmpty() ? QStringList{QString()} : parser.values(option.name);
        for (const QString &value : values) {
            if (option.mayStartWithSlash && shelldamage::hasRewrittenSlash(value))
                return std::unexpected(shelldamage::rewrittenSlashText(option.name, value));
            if (const QString expected = option.validate ? option.validate(value) : QString(); !expected.isEmpty())
                return std::unexpected(u"--%1 must be %2."_s.arg(option.name, expected));
        }
        result.options.insert(option.name, values);
    }
    if (result.has(u"help"_s) || result.has(u"help-all"_s))
        return result;
    if (result.has(u"queue"_s)) {
        if (result.value(u"queue"_s).isEmpty()) // as from an unset shell variable
            return std::unexpected(u"--queue must be the name of a queue."_s);
        result.words.prepend(result.value(u"queue"_s));
    }
    if (result.words.size() < least || result.words.size() > most)
        return std::unexpected(
            u"Wrong number of arguments. Usage: dead-letter-office %1 %2"_s.arg(name, arguments).trimmed());
    result.startsWithQueue = !result.words.isEmpty()
        && (result.has(u"queue"_s) || arguments.startsWith("QUEUE"_L1) || arguments.startsWith("[QUEUE]"_L1));
    if (result.value(u"url"_s).contains(u'@'))
        return std::unexpected(secretsElsewhere());
    const QString proxy = result.value(u"proxy"_s);
    if (withoutProxyPassword(proxy) != proxy)
        return std::unexpected(u"--proxy must not contain a password, because other users of this computer can read "
                               "arguments. Set DLO_PROXY_PASSWORD in the environment."_s);
    if (result.has(u"proxy"_s) && (proxy.isEmpty() || !ProxySettings::parse(proxy)))
        return std::unexpected(
            u"--proxy must be system, none, http://[USER@]HOST:PORT or socks5://[USER@]HOST:PORT."_s);
    return result;
}

} // namespace dlo
