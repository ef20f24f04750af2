// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/namedsecrets.h"

#include "brokers/endpointoptions.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::namedsecrets {

namespace {

struct NamedSecretText
{
    Q_DECLARE_TR_FUNCTIONS(NamedSecretText)
};

constexpr auto headerNamePrefix = "header/"_L1;
constexpr std::array tlsVariables{std::pair{trustStorePassword, "DLO_TRUSTSTORE_PASSWORD"},
                                  std::pair{keyStorePassword, "DLO_KEYSTORE_PASSWORD"},
                                  std::pair{keyPassword, "DLO_KEY_PASSWORD"}, std::pair{keyPem, "DLO_KEY_PEM"},
                                  // Of the services in tlssettings.h.
                                  std::pair{"tokenTrustStorePassword"_L1, "DLO_TOKEN_TRUSTSTORE_PASSWORD"},
                                  std::pair{"registryTrustStorePassword"_L1, "DLO_REGISTRY_TRUSTSTORE_PASSWORD"},
                                  std::pair{"registryKeyStorePassword"_L1, "DLO_REGISTRY_KEYSTORE_PASSWORD"},
                                  std::pair{"registryKeyPassword"_L1, "DLO_REGISTRY_KEY_PASSWORD"},
                                  std::pair{"registryKeyPem"_L1, "DLO_REGISTRY_KEY_PEM"}};

} // namespace

QStringList tlsNames()
{
    QStringList names;
    for (const auto &each : tlsVariables)
        names << each.first;
    return names;
}

void setTlsNames(QMap<QString, QString> &options, const QStringList &names)
{
    setListOption(options, tlsOption, names, u' ');
}

QStringList headersIn(const QString &text)
{
    return QString(text).replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
}

QString ofHeader(const QString &header)
{
    return headerNamePrefix + header;
}

QString headerOf(const QString &name)
{
    return name.startsWith(headerNamePrefix) ? name.sliced(headerNamePrefix.size()) : QString();
}

QStringList namesIn(const QMap<QString, QString> &options)
{
    QStringList names = tlsNames();
    names.removeIf([used = options.value(tlsOption).split(u' ')](const QString &name) { return !used.contains(name); });
    for (const QString &header : headersIn(options.value(headersOption)))
        names << ofHeader(header);
    names.removeDuplicates();
    return names;
}

QString keychainEntry(const QString &profileId, const QString &name)
{
    return name + u'/' + profileId;
}

QByteArray variable(const QString &name)
{
    for (const auto &[known, text] : tlsVariables) {
        if (name == known)
            return text;
    }
    static const QRegularExpression other(u"[^A-Z0-9]"_s);
    return QString(headerVariablePrefix + headerOf(name).toUpper().replace(other, u"_"_s)).toLatin1();
}

QString valueProblem(const QString &name, const Secret &value)
{
    const QString header = headerOf(name);
    if (header.isEmpty() || std::ranges::all_of(value.reveal(), [](char c) { return c >= ' ' && c <= '~'; }))
        return {};
    return NamedSecretText::tr("The value of %1 has a character that cannot be sent in a header.").arg(header);
}

} // namespace dlo::namedsecrets
