// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/namedsecretsources.h"

#include "brokers/tlssettings.h"
#include "views/common/text/sentences.h"

using namespace Qt::StringLiterals;

namespace dlo {

NamedSecrets givenNamedSecrets(const CommandContext &context, const ConnectionProfile &profile)
{
    NamedSecrets given = context.clientConfig() ? context.clientConfig()->credential.named : NamedSecrets();
    QStringList names = namedsecrets::namesIn(profile.options) + given.keys();
    names += tlssettings::possibleSecrets(profile.endpoint({}));
    for (const QString &name : std::as_const(names)) {
        if (const Secret secret = context.environment().secret(namedsecrets::variable(name)); !secret.isEmpty())
            given.insert(name, secret);
        else if (given.value(name).isEmpty())
            given.remove(name);
    }
    return given;
}

QCoro::Task<std::expected<NamedSecrets, ExitCode>> namedSecretsFor(CommandContext *context, ConnectionProfile profile,
                                                                   CommandContext::Credentials which)
{
    CommandOutput &out = context->out();
    NamedSecrets secrets;
    if (which == CommandContext::Credentials::OfEnvironment)
        secrets = givenNamedSecrets(*context, profile);
    const QStringList names = namedsecrets::namesIn(profile.options);
    for (const QString &name : names) {
        if (secrets.contains(name))
            continue;
        Result<Secret> kept
            = fail({.kind = ErrorKind::NotFound, .code = u"no-secret"_s, .component = Component::Keychain});
        if (!profile.temporary)
            kept = co_await context->keptSecret(namedsecrets::keychainEntry(profile.id, name));
        if (!kept) {
            const QString why = kept.error().kind == ErrorKind::NotFound ? u"A secret of this connection is missing."_s
                                                                         : sentences::ofError(kept.error()).what;
            co_return std::unexpected(
                out.fail(ExitCode::Credential,
                         u"%1 Set %2 in the environment."_s.arg(why, QString::fromLatin1(namedsecrets::variable(name))),
                         kept.error()));
        }
        secrets.insert(name, *kept);
    }
    for (const auto &[name, secret] : secrets.asKeyValueRange()) {
        // No server sees a store's password, and masking one such as "password" would only garble the errors.
        if (!namedsecrets::headerOf(name).isEmpty())
            out.guard(secret);
        if (const QString problem = namedsecrets::valueProblem(name, secret); !problem.isEmpty())
            co_return std::unexpected(out.fail(ExitCode::Usage, problem, {.code = u"credential"_s}));
    }
    co_return secrets;
}

} // namespace dlo
