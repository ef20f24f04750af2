// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/connectionchoice.h"

#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "brokers/failures/failurerules.h"
#include "brokers/signin/signinoptions.h"
#include "base/core/addressmap.h"
#include "base/core/typedvalue.h"
#include "session/trashchoice.h"
#include "session/brokermatcher.h"

#include <QCryptographicHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::connectionchoice {

namespace {

QString quotedName(const ConnectionProfile &profile)
{
    return u'"' + profile.name + u'"';
}

QString namesOf(const std::vector<ConnectionProfile> &saved)
{
    if (saved.empty())
        return u"There are no saved connections. Save one with \"connections add\", or use --url."_s;
    QStringList names;
    for (const ConnectionProfile &profile : saved)
        names << quotedName(profile);
    return u"Saved connections: %1."_s.arg(names.join(u", "_s));
}

using ConnectionOptions = QMap<QString, QString>;

//! What is wrong with one option. Empty: nothing.
QString optionProblem(const BrokerDescriptor &broker, const QString &key, const QString &value)
{
    if (key == failureMappingOption)
        return FailureRules::mappingProblem(value);
    if (key == addressMapOption)
        return AddressMap::problem(value);
    if (key == retryTimesOption && retryTimes({{key, value}}).size() != value.split(u'\n', Qt::SkipEmptyParts).size())
        return u"It needs one line for each queue: the name, a tab and a duration of up to 14 days."_s;
    if (key == encryptTrashOption || key == readConsentOption)
        return value == "yes"_L1 || value == "no"_L1 ? QString() : u"It must be yes or no."_s;
    QStringList keys{deadLetterQueuesOption, liveQueuesOption,      retryTimesOption,
                     failureMappingOption,   keepFailureDataOption, addressMapOption};
    for (const BrokerOption &option : broker.options()) {
        if (option.type == BrokerOption::Type::Settings && option.validate
            && option.validate(key + u'=' + value).isEmpty())
            return {};
        if (option.type == BrokerOption::Type::Note || option.type == BrokerOption::Type::Settings
            || option.type == BrokerOption::Type::RegistryPassword)
            continue;
        keys << option.key;
        if (option.key != key)
            continue;
        if (option.type == BrokerOption::Type::Flag && value != "yes"_L1 && value != "no"_L1)
            return u"It must be yes or no."_s;
        if (option.type == BrokerOption::Type::Choice && !option.choices.contains(value))
            return u"It must be one of: %1."_s.arg(option.choices.join(u", "_s));
        return option.validate ? option.validate(value) : QString();
    }
    if (keys.contains(key))
        return {};
    keys.removeDuplicates();
    return u"%1 has no such option. Its options: %2."_s.arg(broker.name(), keys.join(u", "_s));
}

std::expected<ConnectionOptions, QString> unsavedOptions(const CommandArguments &arguments,
                                                         const BrokerDescriptor &broker)
{
    QStringList settings = arguments.values(u"option"_s);
    for (const QString &key : {u"region"_s, u"profile"_s}) {
        if (arguments.has(key))
            settings << key + u'=' + arguments.value(key);
    }
    ConnectionOptions options;
    for (const QString &setting : std::as_const(settings)) {
        const QString key = setting.section(u'=', 0, 0);
        const QString value = setting.section(u'=', 1);
        if (key.isEmpty() || value.isEmpty())
            return std::unexpected(u"A connection option needs a key and a value: --option KEY=VALUE."_s);
        if (options.contains(key))
            return std::unexpected(u"Connection option \"%1\" was given twice."_s.arg(key));
        if (const QString problem = optionProblem(broker, key, value); !problem.isEmpty())
            return std::unexpected(u"Connection option \"%1\": %2"_s.arg(key, problem));
        options.insert(key, value);
    }
    return options;
}

std::expected<ConnectionProfile, QString> byAddress(const CommandArguments &arguments, const ClientConfig &config)
{
    const auto found = unsavedBroker(arguments);
    if (!found)
        return std::unexpected(found.error());
    const BrokerDescriptor &broker = **found;
    const auto options = unsavedOptions(arguments, broker);
    if (!options)
        return std::unexpected(options.error());
    const bool hasUrl = arguments.has(u"url"_s);
    const QString configured = config.url.host().isEmpty() ? broker.defaultAddress(*options) : config.url.toString();
    QString typed = hasUrl ? arguments.value(u"url"_s) : configured;
    if (hasUrl && !typed.contains("://"_L1) && !config.url.scheme().isEmpty())
        typed = config.url.scheme() + "://"_L1 + typedvalue::unwrapped(typed);
    const UrlInput input = broker.parseAddress(typed);
    if (input.problem != UrlInput::Problem::None) {
        const AddressFormat format = broker.addressFormat();
        return std::unexpected(
            hasUrl ? u"--url must be an address such as %1. %2"_s.arg(format.example, input.problemText(format.schemes))
                         .trimmed()
                   : u"No valid address is configured. %1 Example: --url %2"_s.arg(format.prompt, format.example));
    }
    const QUrl exact(typed, QUrl::StrictMode); // the journal stores it as the connection's ID
    const bool isExact
        = broker.accepts(exact) && !exact.hasQuery() && broker.addressKey(exact) == broker.addressKey(input.url);
    const QUrl url = isExact ? exact : input.url;
    const auto schemes = broker.addressFormat().schemes;
    const auto wanted = std::ranges::find(schemes, config.url.scheme(), &UrlScheme::name);
    if (wanted != schemes.end() && wanted->encrypted && url.scheme() != wanted->name)
        return std::unexpected(u"--client-config requires TLS, so --url must start with %1://."_s.arg(wanted->name));
    ConnectionOptions allOptions = config.options;
    allOptions.insert(input.options);
    allOptions.insert(*options);
    const QString name = url.toString(QUrl::FullyEncoded);
    const bool hasLogin = config.credential.kind != CredentialKind::None;
    return ConnectionProfile{.id = name,
                             .name = name,
                             .kind = broker.id(),
                             .url = url,
                             .credentialKind = hasLogin ? config.credential.kind : broker.impliedCredential(allOptions),
                             .user = config.credential.user,
                             .caFile = arguments.has(u"ca-file"_s) ? arguments.value(u"ca-file"_s) : config.caFile,
                             .clientCertificateFile = config.clientCertificateFile,
                             .clientKeyFile = config.clientKeyFile,
                             .options = allOptions,
                             .temporary = true};
}

} // namespace

ConnectionProfile withKeyIdentity(ConnectionProfile profile, const EnvironmentCredential &environment)
{
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    if (!profile.temporary || !broker.sharesAddress()
        || std::ranges::contains(broker.options(), BrokerOption::Type::Account, &BrokerOption::type))
        return profile;
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(broker.addressKey(profile.url).toUtf8());
    const auto given = environment.forKind(broker.credentialKinds().constFirst(), {}, broker);
    if (signin::commandGivesCredential(profile.options))
        hash.addData(profile.options.value(signin::commandOption).toUtf8());
    else if (given && *given)
        hash.addData((*given)->secret.reveal());
    // 32 bits tell accounts apart, and are too few to reveal a key.
    profile.id = "key-"_L1 + QString::fromLatin1(hash.result().first(4).toHex());
    return profile;
}

//! By --kind, else the first broker that reads --client-config, else by the address.
std::expected<const BrokerDescriptor *, QString> unsavedBroker(const CommandArguments &arguments)
{
    const bool named = arguments.has(u"kind"_s);
    const bool hasFile = arguments.has(u"client-config"_s);
    if (!named && !hasFile)
        return &descriptorForAddress(arguments.value(u"url"_s));
    QStringList kinds;
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        kinds << broker->id();
        const bool readsFile = !broker->clientConfigName().isEmpty();
        if (!named && readsFile)
            return broker;
        if (!named || broker->id() != arguments.value(u"kind"_s))
            continue;
        if (hasFile && !readsFile)
            return std::unexpected(u"--client-config cannot be used with %1."_s.arg(broker->name()));
        return broker;
    }
    if (named)
        return std::unexpected(u"--kind must be one of: %1."_s.arg(kinds.join(u", "_s)));
    return &defaultDescriptor();
}

bool isUnsaved(const CommandArguments &arguments)
{
    return arguments.has(u"url"_s) || arguments.has(u"kind"_s) || arguments.has(u"client-config"_s);
}

QString addressNote(const CommandArguments &arguments, const ConnectionProfile &profile)
{
    const QString typed = arguments.value(u"url"_s);
    const UrlInput input = descriptorFor(profile.kind).parseAddress(typed);
    // A client configuration decides about TLS, so nothing was assumed.
    return typed.contains("://"_L1) || input.url.scheme() == profile.url.scheme() ? input.note : QString();
}

QString kindNote(const CommandArguments &arguments, const ConnectionProfile &profile)
{
    if (!profile.temporary || !arguments.has(u"url"_s) || arguments.value(u"url"_s).contains("://"_L1)
        || arguments.has(u"kind"_s) || arguments.has(u"client-config"_s))
        return {};
    return u"--url has no scheme, so the broker was assumed to be %1. For another broker, use --kind."_s.arg(
        descriptorFor(profile.kind).name());
}

bool isNamed(const CommandArguments &arguments)
{
    // The last three are errors by themselves, which choose() reports.
    const QStringList options{u"connection"_s, u"url"_s,    u"kind"_s,   u"client-config"_s,
                              u"option"_s,     u"region"_s, u"profile"_s};
    return std::ranges::any_of(options, [&arguments](const QString &option) { return arguments.has(option); });
}

std::expected<ConnectionProfile, QString> choose(const CommandArguments &arguments,
                                                 const std::vector<ConnectionProfile> &saved,
                                                 const ClientConfig &config)
{
    for (const QString &option : {u"url"_s, u"kind"_s, u"client-config"_s}) {
        if (arguments.has(option) && arguments.has(u"connection"_s))
            return std::unexpected(u"--connection and --%1 cannot be combined."_s.arg(option));
    }
    if (isUnsaved(arguments))
        return byAddress(arguments, config);
    for (const QString &option : {u"option"_s, u"region"_s, u"profile"_s}) {
        if (arguments.has(option))
            return std::unexpected(
                u"--%1 requires --kind or --url. A saved connection has its own options."_s.arg(option));
    }
    if (arguments.has(u"ca-file"_s))
        return std::unexpected(u"--ca-file requires --url. A saved connection has its own TLS settings."_s);
    if (arguments.has(u"connection"_s))
        return choose(arguments.value(u"connection"_s), saved);
    if (saved.size() == 1)
        return saved.front();
    return std::unexpected(u"Specify a connection with --connection NAME. %1"_s.arg(namesOf(saved)));
}

std::expected<ConnectionProfile, QString> choose(const QString &typed, const std::vector<ConnectionProfile> &saved)
{
    QStringList known;
    for (const ConnectionProfile &profile : saved)
        known << profile.id << profile.name;
    known.removeDuplicates();
    const QString name = typedvalue::nameAmong(typed, known);
    if (const auto same = std::ranges::find(saved, name, &ConnectionProfile::id); same != saved.end())
        return *same;
    const auto count = std::ranges::count(saved, name, &ConnectionProfile::name);
    if (count == 0)
        return std::unexpected(u"Unknown connection \"%1\". %2"_s.arg(name, namesOf(saved)));
    if (count == 1)
        return *std::ranges::find(saved, name, &ConnectionProfile::name);
    QStringList ids;
    for (const ConnectionProfile &profile : saved) {
        if (profile.name == name)
            ids << u"%1 (%2)"_s.arg(profile.id, profile.url.toString());
    }
    return std::unexpected(u"%1 connections are named \"%2\". Use one of their IDs: %3."_s.arg(
        QString::number(count), name, ids.join(u", "_s)));
}

std::optional<QString> lockOf(const ConnectionProfile &profile, const std::vector<ConnectionProfile> &saved,
                              const QStringList &unlocked, const std::optional<BrokerIdentity> &found)
{
    auto rules = BrokerMatcher(profile, saved, found).inheritedLocks();
    rules.insert(rules.begin(), profile);
    for (const ConnectionProfile &each : rules) {
        if (each.readOnly && (profile.temporary || each.id == profile.id))
            return u"Connection %1 is read-only. Nothing was sent."_s.arg(quotedName(each));
    }
    for (const ConnectionProfile &each : rules) {
        if (each.environment != Environment::Production || (!each.name.isEmpty() && unlocked.contains(each.name)))
            continue;
        if (each.id == profile.id)
            return u"%1 is a production connection. Nothing was sent. To allow writes, pass "
                   "--unlock with its exact name."_s.arg(quotedName(each));
        const bool mayBeToldApart
            = !profile.temporary && found && !found->isEmpty() && !each.options.contains(accountOption);
        return u"%1 is a production connection, and may lead to this broker. Nothing was sent. To allow writes, pass "
               "--unlock with its exact name.%2"_s.arg(
                   quotedName(each),
                   mayBeToldApart
                       ? u" If it is another broker, connect to it once, so that the two can be told apart."_s
                       : QString());
    }
    return std::nullopt;
}

const ConnectionProfile *forBroker(const std::vector<ConnectionProfile> &saved, const QString &broker,
                                   const QString &profileId, const QString &identity)
{
    const auto rank = [&](const ConnectionProfile &each) {
        const BrokerMatcher matcher(each, saved);
        const int fit = (matcher.matches(broker, identity) ? 8 : 0) + (matcher.isAtAddress(broker) ? 2 : 0);
        return fit == 0 ? 0
                        : fit + (each.id == profileId ? 4 : 0)
                + (!identity.isEmpty() && each.options.contains(accountOption) ? 1 : 0);
    };
    const auto best = std::ranges::max_element(saved, {}, rank);
    return best != saved.end() && rank(*best) > 0 ? &*best : nullptr;
}

} // namespace dlo::connectionchoice
