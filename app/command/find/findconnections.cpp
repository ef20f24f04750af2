// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/find/findconnections.h"

#include "brokers/brokerregistry.h"
#include "brokers/signin/namedsecrets.h"
#include "brokers/signin/signinoptions.h"
#include "triage/find/messagefinder.h"
#include "triage/find/findsource.h"
#include "session/brokerkey.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QByteArray loginVariableOf(const ConnectionProfile &profile)
{
    if (!signin::needsStoredSecret(profile.credentialKind, profile.options))
        return {};
    return descriptorFor(profile.kind).credentialType(profile.credentialKind).secretVariable;
}

//! The variables that are set and hold a secret of a kind that \a profile needs.
QSet<QByteArray> givenVariablesOf(const ConnectionProfile &profile, const EnvironmentCredential &environment)
{
    QSet<QByteArray> variables{loginVariableOf(profile)};
    for (const QString &name : namedsecrets::namesIn(profile.options))
        variables += namedsecrets::variable(name);
    if (descriptorFor(profile.kind).needsRegistryPassword(profile.options))
        variables += EnvironmentCredential::registryPasswordVariable;
    variables.removeIf([&environment](const QByteArray &name) { return environment.secret(name).isEmpty(); });
    return variables;
}

bool isEnvironmentFor(const ConnectionProfile &profile, const std::vector<ConnectionProfile> &all,
                      const EnvironmentCredential &environment)
{
    if (all.size() == 1)
        return true;
    const auto own = givenVariablesOf(profile, environment);
    const auto competes = [&](const ConnectionProfile &other) {
        return other.id != profile.id && givenVariablesOf(other, environment).intersects(own);
    };
    // Opening takes any login of the environment, even one of another kind than the connection's.
    const auto login = environment.forKind(profile.credentialKind, profile.user, descriptorFor(profile.kind));
    const bool takesOtherLogin = (!login || login->has_value()) && !own.contains(loginVariableOf(profile));
    return !own.isEmpty() && !takesOtherLogin && std::ranges::none_of(all, competes);
}

QCoro::Task<> connectOneForSearch(CommandContext *context, MessageFinder *finder, ConnectionProfile profile,
                                  bool usesEnvironment, const QString *latestFailure)
{
    using enum CommandContext::Credentials;
    finder->setSource({.profile = profile, .broker = brokerKey(profile), .isConnecting = true});
    const auto source = usesEnvironment ? OfEnvironment : Kept;
    const auto opened = co_await context->open(profile, source);
    if (context->isInterrupted())
        co_return;
    if (opened)
        co_return addToSearch(*finder, **opened);
    // An open() returns as soon as it has reported its failure, so the latest one is its own.
    QString text = u"Connection \"%1\": %2"_s.arg(profile.name, *latestFailure);
    if (!usesEnvironment && !givenVariablesOf(profile, context->environment()).isEmpty())
        text
            += u" The secret in the environment may be for another connection, so it was not used. Use --connection."_s;
    context->out().warn(u"connection-failed"_s, text);
    finder->setSource({.profile = profile, .broker = brokerKey(profile)});
}

} // namespace

void addToSearch(MessageFinder &finder, const CommandConnection &connection)
{
    finder.setSource({.profile = connection.profile, .broker = *connection.key, .client = connection.broker.get()});
}

QCoro::Task<> connectForSearch(CommandContext *context, MessageFinder *finder, std::vector<ConnectionProfile> profiles)
{
    QString latest;
    context->out().setFailureHandler([&latest](const QString &message, const Error &) {
        latest = message;
        return ExitCode::Incomplete;
    });
    std::vector<QCoro::Task<>> attempts;
    attempts.reserve(profiles.size());
    for (const ConnectionProfile &profile : profiles)
        attempts.push_back(connectOneForSearch(context, finder, profile,
                                               isEnvironmentFor(profile, profiles, context->environment()), &latest));
    for (auto &attempt : attempts)
        co_await attempt;
    context->out().setFailureHandler({});
}

} // namespace dlo
