// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/componentsentences.h"

#include "brokers/headerrules.h"
#include "views/common/text/sentencescontext.h"

namespace dlo::sentences {

namespace {

struct ComponentText
{
    QString subject = {}; //!< starts a sentence
    QString advice = {};
};

ComponentText componentText(Component component)
{
    const QString checkDataFolder = Tr::tr("Check the data folder's free space and permissions.");
    switch (component) {
    case Component::Broker:
    case Component::Program:
        break;
    case Component::Keychain:
        return {Tr::tr("The keychain"),
                Tr::tr("Unlock the keychain, or install one such as GNOME Keyring or KWallet, then try again.")};
    case Component::Journal:
        return {Tr::tr("The journal"), checkDataFolder};
    case Component::Drafts:
        return {Tr::tr("The drafts file"), checkDataFolder};
    case Component::DepthHistory:
        return {Tr::tr("The depth history"), checkDataFolder};
    case Component::Settings:
        return {Tr::tr("The settings file"), Tr::tr("Check the settings folder's free space and permissions.")};
    case Component::File:
        return {Tr::tr("The file"), Tr::tr("Check the file, its permissions and the free space in its folder.")};
    case Component::PracticeBroker:
        return {Tr::tr("The practice broker"),
                Tr::tr("It needs a free port on 127.0.0.1. Check that no firewall or sandbox prevents that.")};
    case Component::SchemaRegistry:
        return {Tr::tr("The Schema Registry"), Tr::tr("Check the Schema Registry, its URL and its credentials.")};
    case Component::AwsSignIn:
        return {Tr::tr("The AWS sign-in service"),
                Tr::tr("Check the AWS profile, and that AWS STS and SSO can be reached from this computer.")};
    case Component::TeamDatabase:
        return {Tr::tr("The team database"), Tr::tr("Check its address, your role and your password.")};
    case Component::IdentityProvider:
        return {Tr::tr("The identity provider"),
                Tr::tr("Check the token URL, the client ID, the client secret and the scope.")};
    }
    return {};
}

//! %1 is ComponentText::subject.
QString failurePattern(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Network:
        return Tr::tr("%1 could not be reached.", "a component");
    case ErrorKind::Timeout:
        return Tr::tr("%1 did not respond in time.", "a component");
    case ErrorKind::Tls:
        return Tr::tr("%1 could not be reached over TLS.", "a component");
    case ErrorKind::Auth:
        return Tr::tr("%1 rejected the credentials.", "a component");
    case ErrorKind::Forbidden:
        return Tr::tr("%1 denied access.", "a component");
    case ErrorKind::NotFound:
        return Tr::tr("%1 does not have the requested entry.", "a component");
    case ErrorKind::RouteMissing:
    case ErrorKind::Rejected:
        return Tr::tr("%1 did not accept the request.", "a component");
    case ErrorKind::Conflict:
        return Tr::tr("%1 is in use or was changed in the meantime.", "a component");
    case ErrorKind::RateLimited:
        return Tr::tr("%1 is throttling requests.", "a component");
    case ErrorKind::Malformed:
        return Tr::tr("%1 returned invalid data.", "a component");
    case ErrorKind::TooLarge:
        return Tr::tr("%1 exceeded a size limit.", "a component");
    case ErrorKind::Unavailable:
    case ErrorKind::Cancelled:
        break;
    }
    return Tr::tr("%1 is unavailable.", "a component");
}

Message ofProgram(const Error &error)
{
    if (headerrules::isProblem(error.code))
        return {Tr::tr("This broker does not accept one of the message's headers."),
                Tr::tr("Correct the headers and try again.")};
    const ErrorKind kind = error.kind;
    if (kind == ErrorKind::Timeout || kind == ErrorKind::TooLarge)
        return {Tr::tr("Dead Letter Office stopped at its own time or size limit."),
                Tr::tr("Try again with fewer messages.")};
    return {kind == ErrorKind::Rejected ? Tr::tr("Dead Letter Office refused the request and did not send it.")
                                        : Tr::tr("Dead Letter Office could not carry out the request."),
            Tr::tr("Check your input and the connection's settings.")};
}

} // namespace

Message ofComponent(const Error &error)
{
    if (error.component == Component::Broker)
        return {};
    if (error.component == Component::Program)
        return ofProgram(error);
    const auto [subject, advice] = componentText(error.component);
    if (error.component == Component::Keychain && error.kind == ErrorKind::Unavailable)
        return {isNoKeychain(error) ? Tr::tr("No keychain is available.")
                                    : Tr::tr("The keychain is locked or denied access."),
                advice};
    const QString what = failurePattern(error.kind).arg(subject);
    if (canBeKeptAside(error))
        return {what, Tr::tr("See the journal notice at the top of the window.")};
    if (error.kind == ErrorKind::Conflict || error.kind == ErrorKind::RateLimited)
        return {what, Tr::tr("Try again shortly.")};
    return {what, advice};
}

Message ofPassword(SecretOperation operation, const Error &error)
{
    const QString cause
        = isNoKeychain(error) ? Tr::tr("no keychain is available") : Tr::tr("the keychain is locked or denied access");
    const QString advice = componentText(Component::Keychain).advice;
    switch (operation) {
    case SecretOperation::Read:
        return {Tr::tr("The password of the proxy or Schema Registry could not be read: %1.").arg(cause), advice};
    case SecretOperation::Save:
        return {Tr::tr("The password was not saved: %1.").arg(cause), advice};
    case SecretOperation::Remove:
        break;
    }
    return {Tr::tr("A saved password may not have been deleted: %1.").arg(cause),
            Tr::tr("Look for it in the system's keychain manager.")};
}

bool isBrokerFailure(const Error &error)
{
    return error.component == Component::Broker && !isProxyError(error) && error.code != ErrorCode::SignInRequired;
}

} // namespace dlo::sentences
