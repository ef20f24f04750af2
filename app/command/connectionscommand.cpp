// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/command.h"

#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "command/connectionchoice.h"
#include "command/connectionedits.h"
#include "command/connectionlinks.h"
#include "command/jsonrecord.h"
#include "command/texttable.h"
#include "messages/exchange/letterline.h"
#include "session/brokerkey.h"
#include "session/profileentry.h"
#include "views/common/text/sentences.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

enum class ConnectionsVerb : std::uint8_t
{
    List,
    Add,
    Remove,
    Links,
    Rebind,
    Test
};

std::vector<CommandOption> connectionRemovalOptions()
{
    return {
        {u"unlock"_s, u"CONNECTION"_s, u"remove: confirm a production or read-only connection by its exact name."_s},
        {u"yes"_s, {}, u"remove: confirm although the broker has unfinished actions or runs."_s}};
}

//! The error is a sentence.
std::expected<ConnectionsVerb, QString> connectionsVerb(const CommandArguments &arguments)
{
    const QString word = arguments.words.value(0, u"list"_s);
    const bool hasName = arguments.words.size() == 2;
    auto verb = ConnectionsVerb::List;
    auto allowed = commonOptions();
    if (word == "add"_L1 && hasName) {
        verb = ConnectionsVerb::Add;
        allowed = connectionOptions() + connectionedits::addOptions();
    } else if (word == "remove"_L1 && hasName) {
        verb = ConnectionsVerb::Remove;
        allowed = allowed + connectionRemovalOptions();
    } else if (word == "links"_L1 && hasName) {
        verb = ConnectionsVerb::Links;
        allowed = allowed + std::vector{connectionlinks::linkOption(), connectionlinks::removeOption()};
    } else if (word == "rebind"_L1 && hasName) {
        verb = ConnectionsVerb::Rebind;
    } else if (word == "test"_L1) {
        verb = ConnectionsVerb::Test;
        allowed = connectionOptions();
        if (hasName && connectionchoice::isNamed(arguments))
            return std::unexpected(u"Give either NAME or options that name a connection."_s);
    } else if (word != "list"_L1 || hasName) {
        return std::unexpected(u"Usage: dead-letter-office connections "_s + connectionsPage().arguments);
    }
    for (auto option = arguments.options.keyBegin(); option != arguments.options.keyEnd(); ++option) {
        if (!std::ranges::contains(allowed, *option, &CommandOption::name))
            return std::unexpected(u"--%1 cannot be used with \"connections %2\"."_s.arg(*option, word));
    }
    return verb;
}

void printConnections(CommandOutput &out, const std::vector<ConnectionProfile> &profiles)
{
    QList<QStringList> rows{u"ENVIRONMENT READ-ONLY CREDENTIAL NAME ADDRESS ID ACCOUNT SOURCE"_s.split(u' ')};
    for (const ConnectionProfile &profile : profiles) {
        const QString address = addressWithoutSecrets(profile.url);
        const QString environment = profileentry::environments[std::size_t(profile.environment)];
        const QString credential = profileentry::credentialKinds[std::size_t(profile.credentialKind)];
        const QString source = profile.credentialKind == CredentialKind::Ambient
            ? descriptorFor(profile.kind).credentialSource(profile.options)
            : QString();
        if (out.isJson()) {
            out.record(JsonRecord()
                           .text("id", profile.id)
                           .text("name", profile.name)
                           .text("kind", profile.kind)
                           .text("address", address)
                           .text("environment", environment)
                           .flag("readOnly", profile.readOnly)
                           .text("credential", credential)
                           .text("user", profile.user)
                           .text("broker", brokerKey(profile))
                           .text("account", profile.options.value(accountOption))
                           .text("credentialSource", source)
                           .take());
            continue;
        }
        rows.append(QStringList{environment, profile.readOnly ? u"yes"_s : u"no"_s, credential, profile.name, address,
                                profile.id, BrokerIdentity::fromString(profile.options.value(accountOption)).label(),
                                source});
    }
    if (rows.size() > 1)
        printTable(out, rows);
}

QCoro::Task<ExitCode> testConnection(CommandContext *context, bool rebinds)
{
    CommandOutput &out = context->out();
    const QStringList &words = context->arguments().words;
    const auto named = [&](const std::vector<ConnectionProfile> &saved) {
        return connectionchoice::choose(words.at(1), saved).transform_error([&out](const QString &sentence) {
            return out.fail(ExitCode::Usage, sentence, {.code = u"connection"_s});
        });
    };
    auto profile = words.size() == 2 ? context->profiles().and_then(named) : context->chosen();
    if (!profile)
        co_return profile.error();
    if (rebinds) { // the stored binding stays unless a broker responds
        profile->options.remove(accountOption);
        context->leaveStoredFilesAlone();
    }
    const auto opened = co_await context->open(*profile);
    if (!opened)
        co_return opened.error();
    const BrokerInfo &info = (*opened)->broker->info();
    const auto rebind = [identity = info.identity.toString()](QMap<QString, QString> &options) {
        options.remove(accountOption);
        if (!identity.isEmpty())
            options.insert(accountOption, identity);
    };
    if (const auto bound = rebinds ? context->changeOptions(profile->id, rebind) : Result<void>(); !bound)
        co_return context->failProfiles(bound.error());
    QStringList limitations;
    for (const Limitation &limitation : info.limitations) {
        const sentences::Message message = sentences::ofLimitation(limitation);
        limitations << QString(message.what + u' ' + message.next).trimmed();
    }
    if (out.isJson()) {
        out.record(JsonRecord()
                       .text("name", profile->name)
                       .text("kind", profile->kind)
                       .text("version", info.version)
                       .text("account", info.identity.toString())
                       .text("credentialSource", info.credentialSource)
                       .texts("limitations", limitations)
                       .take());
        co_return ExitCode::Done;
    }
    out.line(u"Connected to %1."_s.arg(sentences::generation(info)));
    for (const auto &[label, value] : {std::pair{u"Version: "_s, info.version},
                                       {info.isAccount ? u"Account: "_s : u"Cluster ID: "_s, info.identity.label()},
                                       {u"Credentials: "_s, info.credentialSource}}) {
        if (!value.isEmpty())
            out.line(label + value);
    }
    for (const QString &limitation : std::as_const(limitations))
        out.line(limitation);
    co_return ExitCode::Done;
}

} // namespace

CommandPage connectionsPage()
{
    return {
        .name = u"connections"_s,
        .arguments = u"[SUBCOMMAND CONNECTION]"_s,
        .most = 2,
        .summary = u"List, add, remove or test saved connections."_s,
        .examples = {u"add shop --url amqps://rabbit.example.com/shop --user ann"_s, u"test shop"_s},
        .description
        = u"Without an argument, lists them. The subcommands are add, remove, links, test and rebind. Only test and "
          u"rebind contact a broker. "
          "add saves the broker that --url, --kind or --client-config names, with --option, --ca-file and "
          "--proxy. Secrets are never arguments. They are saved in the keychain only with --save-secrets or "
          "--secret-stdin; otherwise commands read them from the environment. If the keychain is unavailable, "
          "the connection is still saved and the exit code is 6.\n\n"
          "remove also deletes the connection's keychain entries. Nothing changes on the broker.\n\n"
          "rebind is like test, but accepts the cluster or account that the address leads to now, and binds the "
          "connection to it. Use it after a cluster was rebuilt or renamed.\n\n"
          "links prints the connection's link templates, after any --link and --remove-link.\n\n"
          "JSON: one object per listed, added or removed connection with id, name, kind, address, environment "
          "(development, staging, production), readOnly, credential (none, token, api-key, user-login, "
          "access-key, ambient), user, broker (the key of its address), account (the cluster or account it is bound "
          "to, "
          "or empty) and credentialSource (where ambient credentials would come from, or empty). For test: name, "
          "kind, version, account, credentialSource and limitations. For links: one object per link with name and url."_s,
        .options = connectionedits::addOptions() + connectionRemovalOptions()
            + std::vector{connectionlinks::removeOption()} + connectionOptions(),
        .subcommands = u"add remove links test rebind"_s.split(u' ')};
}

QCoro::Task<ExitCode> runConnections(CommandContext *context)
{
    CommandOutput &out = context->out();
    const auto verb = connectionsVerb(context->arguments());
    if (!verb)
        co_return out.failUsage(verb.error());
    if (*verb == ConnectionsVerb::Test || *verb == ConnectionsVerb::Rebind)
        co_return co_await testConnection(context, *verb == ConnectionsVerb::Rebind);
    if (*verb == ConnectionsVerb::Links)
        co_return connectionlinks::run(*context, context->arguments().words.at(1));
    if (*verb == ConnectionsVerb::List) {
        const auto saved = context->profiles();
        if (!saved)
            co_return saved.error();
        printConnections(out, *saved);
        if (saved->empty())
            out.note(u"No saved connections. Save one with \"connections add\"."_s);
        co_return ExitCode::Done;
    }
    const bool adds = *verb == ConnectionsVerb::Add;
    const auto edit = adds ? connectionedits::add : connectionedits::remove;
    const auto edited = co_await edit(context, context->arguments().words.at(1));
    if (!edited)
        co_return edited.error();
    if (adds || out.isJson())
        printConnections(out, {edited->profile});
    else
        out.line(u"Removed connection \"%1\"."_s.arg(edited->profile.name));
    co_return edited->code;
}

} // namespace dlo
