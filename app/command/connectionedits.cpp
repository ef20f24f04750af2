// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/connectionedits.h"

#include "brokers/descriptor.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/tlssettings.h"
#include "brokers/typedcredential.h"
#include "command/commandfiles.h"
#include "command/connectionchoice.h"
#include "command/namedsecretsources.h"
#include "base/core/tlsfiles.h"
#include "base/core/typedtime.h"
#include "base/core/typedvalue.h"
#include "journal/journal.h"
#include "session/brokerkey.h"
#include "session/profilecheck.h"
#include "session/profileentry.h"
#include "session/profilestore.h"
#include "session/proxypasswords.h"
#include "command/connectionlinks.h"
#include "base/core/errorcode.h"
#include "base/platform/console.h"

#include <QFileInfo>
#include <QUuid>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::connectionedits {

namespace {

constexpr qint64 longestSecret = qint64(64) * 1024; // bytes

//! A keychain entry of a connection.
struct SecretSlot
{
    QString entry = {};
    QByteArray variable = {}; //!< that commands read instead
    Secret secret = {};
};

//! Those that \a profile uses, its own credential first.
std::vector<SecretSlot> secretSlots(const ConnectionProfile &profile, const ClientConfig &config = {})
{
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    std::vector<SecretSlot> used;
    if (signin::needsStoredSecret(profile.credentialKind, profile.options)) {
        const bool sameLogin
            = config.credential.kind == profile.credentialKind && config.credential.user == profile.user;
        used.push_back({profile.id, broker.credentialType(profile.credentialKind).secretVariable,
                        sameLogin ? config.credential.secret : Secret()});
    }
    if (!ProxySettings::parse(profile.proxy).value_or(ProxySettings()).user.isEmpty())
        used.push_back({ProxyPasswords::keychainEntry(profile.id), EnvironmentCredential::proxyPasswordVariable});
    if (broker.needsRegistryPassword(profile.options))
        used.push_back({ProxyPasswords::keychainEntry(profile.id, ProxyPasswords::Service::Registry),
                        EnvironmentCredential::registryPasswordVariable, config.credential.registryPassword});
    for (const QString &name : namedsecrets::namesIn(profile.options))
        used.push_back({namedsecrets::keychainEntry(profile.id, name), namedsecrets::variable(name),
                        config.credential.named.value(name)});
    return used;
}

QString variablesOf(const std::vector<SecretSlot> &secrets)
{
    QStringList names;
    for (const SecretSlot &each : secrets)
        names << QString::fromLatin1(each.variable);
    return names.join(" and "_L1);
}

//! Without --credential, the first type that the other arguments or the environment have something for.
std::expected<CredentialKind, QString> newCredentialKind(const CommandContext &context,
                                                         const ConnectionProfile &profile)
{
    const CommandArguments &arguments = context.arguments();
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    const QList<CredentialKind> kinds = broker.credentialKinds();
    if (arguments.has(u"credential"_s)) {
        const auto named = profileentry::credentialNamed(arguments.value(u"credential"_s));
        if (named && kinds.contains(*named))
            return *named;
        QStringList names;
        for (const CredentialKind kind : kinds)
            names << profileentry::credentialKinds[size_t(kind)];
        return std::unexpected(u"For %1, --credential must be one of: %2."_s.arg(broker.name(), names.join(", "_L1)));
    }
    if (context.clientConfig() && context.clientConfig()->credential.kind != CredentialKind::None)
        return profile.credentialKind;
    for (const CredentialKind kind : kinds) {
        const CredentialType type = broker.credentialType(kind);
        if (arguments.has(u"user"_s) ? hasUser(kind) : type.needsClientCertificate && arguments.has(u"cert-file"_s))
            return kind;
    }
    if (signin::commandGivesCredential(profile.options))
        return profile.credentialKind;
    const bool isAmbient = profile.credentialKind == CredentialKind::Ambient && !arguments.has(u"secret-stdin"_s);
    if (isAmbient && !arguments.has(u"save-secrets"_s))
        return CredentialKind::Ambient;
    for (const CredentialKind kind : kinds) {
        const CredentialType type = broker.credentialType(kind);
        if (!context.environment().secret(type.secretVariable).isEmpty()
            || !context.environment().user(type.userVariable).isEmpty())
            return kind;
    }
    if (isAmbient)
        return CredentialKind::Ambient;
    const auto withSecret = std::ranges::find_if(kinds, needsSecret);
    return arguments.has(u"secret-stdin"_s) && withSecret != kinds.end() ? *withSecret : kinds.constFirst();
}

std::optional<int> pollSeconds(const QString &text)
{
    using std::chrono::seconds;
    const auto interval = typedvalue::duration(text, seconds(1));
    if (!interval || *interval < seconds(1) || *interval > seconds(ConnectionProfile::slowestSamplePace))
        return std::nullopt;
    return int(std::chrono::round<seconds>(*interval).count());
}

//! \a profile, which describes the broker, with the rest of the arguments. The error is a sentence.
std::expected<ConnectionProfile, QString> completed(const CommandContext &context, ConnectionProfile profile)
{
    const CommandArguments &arguments = context.arguments();
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    const auto kind = newCredentialKind(context, profile);
    if (!kind)
        return std::unexpected(kind.error());
    const CredentialType type = broker.credentialType(*kind);
    const auto given = [&arguments](const QString &option, const QString &otherwise) {
        return arguments.has(option) ? arguments.value(option) : otherwise;
    };
    if (arguments.has(u"user"_s) && !hasUser(*kind))
        return std::unexpected(u"--user cannot be used with the credential type \"%1\"."_s.arg(type.name));
    const QString environmentUser = context.environment().user(type.userVariable);
    profile.user
        = hasUser(*kind) ? given(u"user"_s, environmentUser.isEmpty() ? profile.user : environmentUser) : QString();
    profile.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    profile.temporary = false;
    profile.credentialKind = *kind;
    profile.clientCertificateFile = given(u"cert-file"_s, profile.clientCertificateFile);
    profile.clientKeyFile = given(u"key-file"_s, profile.clientKeyFile);
    if (const auto proxy = ProxySettings::parse(arguments.value(u"proxy"_s)); proxy && arguments.has(u"proxy"_s))
        profile.proxy = proxy->toString();
    profile.environment
        = profileentry::environmentNamed(arguments.value(u"environment"_s)).value_or(Environment::Development);
    profile.readOnly = arguments.has(u"read-only"_s);
    profile.samplePace = pollSeconds(arguments.value(u"poll"_s)).value_or(broker.defaultPollSeconds());
    if (const auto linked = connectionlinks::apply(arguments, profile.options); !linked)
        return std::unexpected(linked.error());
    if (const QString problem = signin::problemOfSaved(broker, *kind, profile.options); !problem.isEmpty())
        return std::unexpected(problem);
    QStringList tlsSecrets = givenNamedSecrets(context, profile).keys();
    tlsSecrets.removeIf([](const QString &name) { return !namedsecrets::tlsNames().contains(name); });
    namedsecrets::setTlsNames(profile.options, tlsSecrets);
    // Later commands run in other folders.
    QList<QString *> files{&profile.caFile, &profile.clientCertificateFile, &profile.clientKeyFile};
    for (auto option = profile.options.begin(); option != profile.options.end(); ++option) {
        if (option.key().endsWith("File"_L1))
            files << &option.value();
    }
    for (QString *file : std::as_const(files)) {
        if (!file->isEmpty())
            *file = QFileInfo(*file).absoluteFilePath();
    }
    return profile;
}

ExitCode checkNewProfile(CommandContext &context, const ConnectionProfile &profile)
{
    using enum profilecheck::Problem::With;
    const auto problem = profilecheck::problem(profile, descriptorFor(profile.kind));
    if (problem.with == User)
        return context.out().failUsage(u"This credential type needs --user, or DLO_USER in the environment."_s);
    if (problem.with == Certificate)
        return context.out().failUsage(u"This connection needs both --cert-file and --key-file."_s);
    if (problem.with == File)
        return context.out().fail(ExitCode::File, problem.sentence, {.code = codeName(ErrorCode::TlsFile)});
    for (const QString &file : {profile.caFile, profile.clientCertificateFile, profile.clientKeyFile}) {
        if (!file.isEmpty() && (!QFileInfo(file).isFile() || file.startsWith("/dev/"_L1)))
            return commandfiles::fail(context, {.cause = FileFault::Cause::NotRegular, .file = file});
    }
    const auto tls = loadTls(tlssettings::ofBroker(profile.endpoint({.named = givenNamedSecrets(context, profile)})));
    return tls ? ExitCode::Done : context.out().fail(tls.error());
}

//! With their secrets, where they were given.
std::expected<std::vector<SecretSlot>, ExitCode> newSecrets(CommandContext &context, const ConnectionProfile &profile)
{
    CommandOutput &out = context.out();
    const CredentialType type = descriptorFor(profile.kind).credentialType(profile.credentialKind);
    auto secrets = secretSlots(profile, context.clientConfig().value_or(ClientConfig()));
    for (SecretSlot &each : secrets) {
        const QString user = each.entry == profile.id ? context.environment().user(type.userVariable) : QString();
        const Secret given = context.environment().secret(each.variable);
        if (!given.isEmpty() && (user.isEmpty() || user == profile.user)) // not another user's password
            each.secret = given;
    }
    if (context.arguments().has(u"secret-stdin"_s)) {
        if (signin::commandGivesCredential(profile.options))
            return std::unexpected(out.failUsage(u"--secret-stdin cannot be used with a secret command."_s));
        if (!needsSecret(profile.credentialKind))
            return std::unexpected(out.failUsage(u"The credential type \"%1\" has no secret."_s.arg(type.name)));
        if (platform::isTerminal(0))
            return std::unexpected(
                out.failUsage(u"--secret-stdin needs a pipe or a file: a terminal would show the secret."_s));
        const auto bytes = commandfiles::read(context, userfile::standardInput, longestSecret);
        if (!bytes)
            return std::unexpected(bytes.error());
        secrets.front().secret = Secret(*bytes);
    }
    if (signin::needsStoredSecret(profile.credentialKind, profile.options) && !secrets.front().secret.isEmpty()) {
        const auto typed
            = typedCredential(profile.credentialKind, profile.user, secrets.front().secret.reveal().toByteArray());
        if (!typed)
            return std::unexpected(out.fail(ExitCode::Usage, typed.error(), {.code = u"credential"_s}));
        secrets.front().secret = typed->secret;
        out.guard(typed->secret);
    }
    return secrets;
}

void warnOfWeakerTwin(CommandOutput &out, const ConnectionProfile &added, const std::vector<ConnectionProfile> &saved)
{
    const BrokerMatcher matcher(added, saved);
    const auto inherited = matcher.inheritedLocks();
    for (const ConnectionProfile &other : saved) {
        const bool weaker = !added.readOnly && (other.readOnly || (isProtected(other) && !isProtected(added)));
        if (weaker && matcher.mayShareBroker(other) && (other.readOnly || !std::ranges::contains(inherited, other)))
            out.warn(
                u"less-protected"_s,
                u"The %1 connection \"%2\" may lead to the same broker. Its protection does not apply to \"%3\"."_s.arg(
                    other.readOnly ? "read-only"_L1 : "production"_L1, other.name, added.name));
    }
}

//! The connection is saved either way, because it works with the environment's secrets too.
QCoro::Task<ExitCode> saveSecrets(CommandContext *context, std::vector<SecretSlot> secrets)
{
    while (!secrets.empty()) {
        const auto kept = co_await context->keepSecret(secrets.front().entry, secrets.front().secret);
        if (!kept) {
            context->out().warn(
                u"secret-not-saved"_s,
                u"The connection was saved, but not its secret: the keychain is unavailable (%1). "
                "Set %2 in the environment of each command."_s.arg(kept.error().serverText, variablesOf(secrets)));
            co_return ExitCode::Incomplete;
        }
        secrets.erase(secrets.begin());
    }
    co_return ExitCode::Done;
}

//! What removing \a profile would leave unfinished, as a sentence. Empty: nothing.
QCoro::Task<QString> unfinishedWork(CommandContext *context, ConnectionProfile profile)
{
    Journal &journal = context->journalForReading();
    const auto entries = co_await journal.unfinished();
    const auto runs = co_await journal.runs(std::numeric_limits<int>::max());
    if (!entries || !runs)
        co_return u"The journal cannot be read, so it is unknown whether this broker has unfinished actions."_s;
    const QString broker = co_await context->journalKey(context->matcher(profile));
    const auto actions = std::ranges::count(*entries, broker, &JournalEntry::broker);
    const auto open = std::ranges::count_if(
        *runs, [&broker](const RunRecord &run) { return run.broker == broker && run.state == RunRecord::State::Open; });
    if (actions + open == 0)
        co_return QString();
    const auto later = descriptorFor(profile.kind).sharesAddress()
        ? "Only this connection can finish them."_L1
        : "They stay in the journal, for any connection to the same broker."_L1;
    co_return u"This broker has unfinished actions (%1) or runs (%2). %3"_s.arg(QString::number(actions),
                                                                                QString::number(open), later);
}

} // namespace

std::vector<CommandOption> addOptions()
{
    return {{.name = u"environment"_s,
             .value = u"NAME"_s,
             .meaning = u"add: development (default), staging or production. Writes to production need --unlock; "
                        "it does not imply --read-only."_s,
             .validate =
                 [](const QString &value) {
                     return profileentry::environmentNamed(value) ? QString() : u"development, staging or production"_s;
                 },
             .choices = {u"development"_s, u"staging"_s, u"production"_s}},
            {u"read-only"_s, {}, u"add: commands never send or delete, and the window opens locked."_s},
            {.name = u"credential"_s,
             .value = u"TYPE"_s,
             .meaning
             = u"add: none, token, api-key, user-login, access-key or ambient (the AWS profile or environment). By "
               "default, the type that the other options and the environment suggest."_s,
             .choices = {u"none"_s, u"token"_s, u"api-key"_s, u"user-login"_s, u"access-key"_s, u"ambient"_s}},
            {.name = u"user"_s,
             .value = u"NAME"_s,
             .meaning = u"add: the username or access key ID. Default: DLO_USER, which a name with a colon "
                        "needs."_s,
             .validate =
                 [](const QString &value) {
                     return value.contains(u':')
                         ? u"a name without a password. Put a name that has a colon in DLO_USER"_s
                         : QString();
                 }},
            {u"cert-file"_s, u"FILE"_s,
             u"add: the client certificate, or a JKS or PKCS #12 key store. Files are saved as "
             "absolute paths."_s},
            {u"key-file"_s, u"FILE"_s, u"add: the client certificate's private key."_s},
            {.name = u"poll"_s,
             .value = u"DURATION"_s,
             .meaning = u"add: the window's polling interval, from 1s to 1h."_s,
             .validate = [](const QString &value) { return pollSeconds(value) ? QString() : u"from 1s to 1h"_s; }},
            connectionlinks::linkOption(),
            {u"save-secrets"_s,
             {},
             u"add: save the connection's secrets from the environment or --client-config in the keychain."_s},
            {u"secret-stdin"_s,
             {},
             u"add: read the password, token or key from standard input, and save it in the keychain."_s}};
}

QCoro::Task<std::expected<Edited, ExitCode>> add(CommandContext *context, QString name)
{
    const CommandArguments &arguments = context->arguments();
    CommandOutput &out = context->out();
    name = typedvalue::trimmed(name).toString();
    if (name.isEmpty() || std::ranges::any_of(name, [](QChar c) { return c.category() == QChar::Other_Control; }))
        co_return std::unexpected(out.failUsage(u"NAME must not be empty or contain control characters."_s));
    if (!connectionchoice::isUnsaved(arguments))
        co_return std::unexpected(out.failUsage(u"Name the broker with --url, --kind or --client-config."_s));
    const auto store = context->profileStore();
    const auto described = store.and_then([context](const ProfileStore *) { return context->chosen(); });
    if (!described)
        co_return std::unexpected(described.error());
    auto profile = completed(*context, *described);
    if (!profile)
        co_return std::unexpected(out.failUsage(profile.error()));
    profile->name = name;
    if (const ExitCode checked = checkNewProfile(*context, *profile); checked != ExitCode::Done)
        co_return std::unexpected(checked);
    const auto secrets = newSecrets(*context, *profile);
    if (!secrets)
        co_return std::unexpected(secrets.error());
    std::vector<SecretSlot> toSave;
    std::vector<SecretSlot> others;
    for (const SecretSlot &each : *secrets) {
        const bool asked
            = arguments.has(u"save-secrets"_s) || (arguments.has(u"secret-stdin"_s) && each.entry == profile->id);
        if (asked && each.secret.isEmpty())
            co_return std::unexpected(out.fail(
                ExitCode::Credential,
                u"There is no secret to save for this login. Set %1 in the environment."_s.arg(variablesOf({each})),
                {.code = u"no-secret"_s}));
        (asked ? toSave : others).push_back(each);
    }

    if (const auto added = (*store)->add(*profile); !added) {
        if (added.error().kind != ErrorKind::Conflict)
            co_return std::unexpected(context->failProfiles(added.error()));
        co_return std::unexpected(
            out.fail(ExitCode::Refused,
                     u"There is already a connection \"%1\". Choose another name, or remove it first."_s.arg(name),
                     added.error()));
    }
    if (const QString note = connectionchoice::addressNote(arguments, *profile); !note.isEmpty())
        out.warn(u"url-note"_s, note);
    const QString exposure
        = descriptorFor(profile->kind).exposure(profile->endpoint({.kind = profile->credentialKind}));
    if (!exposure.isEmpty())
        out.warn(u"unencrypted-credentials"_s, exposure.section(": "_L1, 1)); // without its own "Warning"
    warnOfWeakerTwin(out, *profile, (*store)->profiles());
    if (secrets->empty() && arguments.has(u"save-secrets"_s))
        out.warn(u"no-secret"_s, u"This connection uses no secret, so nothing was saved in the keychain."_s);
    if (!others.empty())
        out.note(u"Commands need %1 in the environment, because it was not saved."_s.arg(variablesOf(others)));
    const ExitCode code = co_await saveSecrets(context, toSave);
    co_return Edited{*profile, code};
}

QCoro::Task<std::expected<Edited, ExitCode>> remove(CommandContext *context, QString name)
{
    CommandOutput &out = context->out();
    const auto store = context->profileStore();
    if (!store)
        co_return std::unexpected(store.error());
    const auto profile = connectionchoice::choose(name, (*store)->profiles());
    if (!profile)
        co_return std::unexpected(out.fail(ExitCode::Usage, profile.error(), {.code = u"connection"_s}));
    const auto protection = profile->readOnly ? "read-only"_L1 : "production"_L1;
    if (isProtected(*profile) && !context->arguments().values(u"unlock"_s).contains(profile->name))
        co_return std::unexpected(out.fail(
            ExitCode::Refused,
            u"\"%1\" is a %2 connection, which also protects its broker from commands with --url or --kind. To "
            "remove it, pass --unlock with its exact name."_s.arg(profile->name, protection),
            {.code = u"read-only"_s}));
    const QString unfinished = co_await unfinishedWork(context, *profile);
    if (!unfinished.isEmpty() && !context->arguments().has(u"yes"_s))
        co_return std::unexpected(out.fail(ExitCode::Refused,
                                           unfinished + u" To remove the connection anyway, pass --yes."_s,
                                           {.code = u"needs-confirmation"_s}));
    if (const auto removed = (*store)->remove(profile->id); !removed)
        co_return std::unexpected(context->failProfiles(removed.error()));
    if (isProtected(*profile))
        out.warn(u"protection-removed"_s,
                 u"The %1 setting of \"%2\" no longer protects its broker."_s.arg(protection, profile->name));
    // All three, because it may have had another login before.
    QStringList entries{profile->id, ProxyPasswords::keychainEntry(profile->id),
                        ProxyPasswords::keychainEntry(profile->id, ProxyPasswords::Service::Registry)};
    for (const QString &secret : namedsecrets::namesIn(profile->options))
        entries << namedsecrets::keychainEntry(profile->id, secret);
    for (const QString &entry : std::as_const(entries)) {
        const auto removed = co_await context->removeSecret(entry);
        if (removed)
            continue;
        if (!secretSlots(*profile).empty())
            out.warn(u"secret-not-removed"_s,
                     u"The keychain is unavailable (%1). If it has secrets of this connection, they remain under "
                     "the ID %2."_s.arg(removed.error().serverText, profile->id));
        break;
    }
    co_return Edited{*profile};
}

} // namespace dlo::connectionedits
