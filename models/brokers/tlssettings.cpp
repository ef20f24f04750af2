// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/tlssettings.h"

namespace dlo::tlssettings {

namespace {

void fillTrust(TlsOptions &tls, const BrokerEndpoint &endpoint, QLatin1StringView service)
{
    tls.caPem = endpoint.options.value(nameFor(service, caPem)).toUtf8();
    tls.trustStorePassword = endpoint.credential.named.value(nameFor(service, namedsecrets::trustStorePassword));
}

void fillKeyPair(TlsOptions &tls, const BrokerEndpoint &endpoint, QLatin1StringView service)
{
    const auto &secrets = endpoint.credential.named;
    tls.clientCertificatePem = endpoint.options.value(nameFor(service, certificatePem)).toUtf8();
    tls.clientKeyPem = secrets.value(nameFor(service, namedsecrets::keyPem));
    tls.keyStorePassword = secrets.value(nameFor(service, namedsecrets::keyStorePassword));
    tls.clientKeyPassphrase = secrets.value(nameFor(service, namedsecrets::keyPassword));
}

} // namespace

QString nameFor(QLatin1StringView service, QLatin1StringView setting)
{
    QString name = setting;
    if (!service.isEmpty())
        name[0] = name.at(0).toUpper();
    return name.prepend(service);
}

QStringList possibleSecrets(const BrokerEndpoint &endpoint)
{
    auto options = endpoint.options;
    options.insert(caFile, endpoint.tls.caFile);
    options.insert(certificateFile, endpoint.tls.clientCertificateFile);
    options.insert(keyFile, endpoint.tls.clientKeyFile);
    QStringList names;
    for (const auto service : {QLatin1StringView(), tokenService, registryService}) {
        const auto own = [&](QLatin1StringView setting) { return options.value(nameFor(service, setting)); };
        const bool isInline = own(certificateFile).isEmpty() && !own(certificatePem).isEmpty();
        if (!own(caFile).isEmpty())
            names << nameFor(service, namedsecrets::trustStorePassword);
        if (!own(certificateFile).isEmpty() && (own(keyFile).isEmpty() || own(keyFile) == own(certificateFile)))
            names << nameFor(service, namedsecrets::keyStorePassword);
        if (isInline || !own(certificateFile).isEmpty())
            names << nameFor(service, namedsecrets::keyPassword);
        if (isInline && own(keyFile).isEmpty())
            names << nameFor(service, namedsecrets::keyPem);
    }
    return names;
}

TlsOptions ofBroker(const BrokerEndpoint &endpoint)
{
    TlsOptions tls = endpoint.tls;
    fillTrust(tls, endpoint, {});
    fillKeyPair(tls, endpoint, {});
    return tls;
}

TlsOptions ofService(const BrokerEndpoint &endpoint, QLatin1StringView service)
{
    const auto own = [&](QLatin1StringView setting) { return endpoint.options.value(nameFor(service, setting)); };
    TlsOptions tls = ofBroker(endpoint);
    if (own(caFile).isEmpty() ? !own(caPem).isEmpty() : own(caFile) != tls.caFile) {
        tls.caFile = own(caFile);
        fillTrust(tls, endpoint, service);
    }
    if (!own(certificateFile).isEmpty() || !own(certificatePem).isEmpty()) {
        tls.clientCertificateFile = own(certificateFile);
        tls.clientKeyFile = own(keyFile);
        fillKeyPair(tls, endpoint, service);
    }
    return tls;
}

} // namespace dlo::tlssettings
