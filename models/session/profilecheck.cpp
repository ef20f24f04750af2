// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/profilecheck.h"

#include "brokers/descriptor.h"
#include "brokers/tlssettings.h"

#include <QFileInfo>

namespace dlo::profilecheck {

namespace {

struct CheckText
{
    Q_DECLARE_TR_FUNCTIONS(CheckText)
};

//! By the names alone, because the form asks at every keystroke. loadTls() checks the content.
bool isHalfOfKeyPair(const ConnectionProfile &profile)
{
    if (profile.clientCertificateFile.isEmpty())
        return !profile.clientKeyFile.isEmpty() && !profile.options.contains(tlssettings::certificatePem);
    const QString suffix = QFileInfo(profile.clientCertificateFile).suffix().toLower();
    const bool mayBeStore = suffix != u"pem" && suffix != u"crt" && suffix != u"cer" && suffix != u"der";
    return profile.clientKeyFile.isEmpty() && !mayBeStore
        && !namedsecrets::namesIn(profile.options).contains(namedsecrets::keyPem);
}

} // namespace

Problem problem(const ConnectionProfile &profile, const BrokerDescriptor &broker)
{
    if (hasUser(profile.credentialKind) && profile.user.isEmpty())
        return {Problem::With::User, broker.credentialType(profile.credentialKind).userPrompt};
    for (const QString &file : {profile.caFile, profile.clientCertificateFile, profile.clientKeyFile}) {
        if (!file.isEmpty() && !QFileInfo(file).isReadable())
            return {Problem::With::File, CheckText::tr("Cannot read the file %1.").arg(file)};
    }
    return certificateProblem(profile, broker);
}

Problem certificateProblem(const ConnectionProfile &profile, const BrokerDescriptor &broker)
{
    if (broker.credentialType(profile.credentialKind).needsClientCertificate && profile.clientCertificateFile.isEmpty())
        return {Problem::With::Certificate,
                CheckText::tr("Choose the client certificate and its key on the Network tab.")};
    if (isHalfOfKeyPair(profile))
        return {Problem::With::Certificate, CheckText::tr("Specify both the client certificate and its key.")};
    return {};
}

} // namespace dlo::profilecheck
