// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/clientproperties.h"

#include "brokers/kafka/kafkaaddress.h"
#include "brokers/kafka/kafkaoptions.h"
#include "brokers/kafka/propertiesfile.h"
#include "brokers/kafka/springproperties.h"
#include "brokers/tlssettings.h"
#include "base/core/keystore/pem.h"
#include "base/core/userfile.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

class PropertiesImport
{
    Q_DECLARE_TR_FUNCTIONS(PropertiesImport)
public:
    PropertiesImport(const QByteArray &text, const QDir &folder)
        : m_folder(folder)
    {
        const auto notUtf8 = userfile::checkUtf8(text);
        m_left = parseProperties(notUtf8 ? QString::fromLatin1(text) : QString::fromUtf8(text));
        if (notUtf8)
            m_config.notes += tr("The file is not valid UTF-8 at line %1, column %2, so it was read as ISO 8859-1, as "
                                 "Java reads it.")
                                  .arg(notUtf8->line)
                                  .arg(notUtf8->column);
    }

    ClientConfigResult run()
    {
        auto settings = fromSpring(std::move(m_left));
        if (!settings)
            return std::unexpected(settings.error());
        m_left = std::move(settings->properties);
        m_config.notes += settings->notes;
        const size_t count = m_left.size();
        const QString protocol = take({"security.protocol"}).toUpper();
        const bool sasl = protocol.isEmpty() ? has("sasl."_L1) : protocol.startsWith("SASL_"_L1);
        readAddress(protocol, sasl);
        if (sasl)
            readSasl();
        readRegistry();
        // The clients do not open a store that they do not need, so it may not exist.
        if (!protocol.endsWith("PLAINTEXT"_L1) || m_config.options.contains(option::registryUrl)
            || m_config.options.contains(option::tokenUrl))
            readTls();
        if (m_left.size() == count && m_module.isEmpty())
            refuse(tr("The file has no Kafka connection settings."));
        if (!m_problem.isEmpty())
            return std::unexpected(m_problem);
        noteIgnored();
        return m_config;
    }

private:
    using Keys = std::initializer_list<QByteArray>;

    bool has(QLatin1StringView prefix) const
    {
        return std::ranges::any_of(m_left, [prefix](const Property &each) { return each.key.startsWith(prefix); });
    }

    //! The last value of any of these keys. Those that are never taken are reported as ignored.
    QString take(Keys keys, QString Property::*form = &Property::value)
    {
        Property last;
        std::erase_if(m_left, [&](const Property &each) {
            const bool wanted = std::ranges::any_of(
                keys, [&each](const QByteArray &key) { return each.key == QLatin1StringView(key); });
            if (wanted)
                last = each;
            return wanted;
        });
        m_lines.insert(*keys.begin(), last.line);
        return unlessPlaceholder(last.key, (last.*form).trimmed());
    }

    //! Config providers and templates are not resolved: they could read any file or variable.
    QString unlessPlaceholder(const QString &key, const QString &value)
    {
        static const QRegularExpression placeholder(uR"(\A(\$\{.+\}|\{\{.+\}\})\z)"_s);
        if (!placeholder.match(value).hasMatch())
            return value;
        m_config.notes += tr("%1 is a placeholder and was not imported.").arg(key);
        return {};
    }

    QString takeFile(Keys keys)
    {
        const QString name = take(keys, &Property::path);
        return name.isEmpty() ? name : QDir::cleanPath(m_folder.absoluteFilePath(name));
    }

    void set(const QString &key, const QString &value)
    {
        if (!value.isEmpty())
            m_config.options.insert(key, value);
    }

    void setSecret(const QString &name, const QString &value)
    {
        if (!value.isEmpty())
            m_config.credential.named.insert(name, Secret(value.toUtf8()));
    }

    //! \a key is the first of those that take() was given.
    void refuse(const QString &problem, const QByteArray &key = {})
    {
        if (m_problem.isEmpty())
            m_problem = FileFault{.line = m_lines.value(key), .detail = problem}.sentence();
    }

    void readAddress(const QString &protocol, bool sasl)
    {
        static const QStringList protocols{u"PLAINTEXT"_s, u"SSL"_s, u"SASL_PLAINTEXT"_s, u"SASL_SSL"_s};
        if (!protocol.isEmpty() && !protocols.contains(protocol))
            refuse(tr("%1 must be one of: %2.").arg(u"security.protocol"_s, protocols.join(", "_L1)),
                   "security.protocol");
        const QString servers = take({"bootstrap.servers", "metadata.broker.list"});
        const UrlInput input = parseBootstrap(servers);
        if (!servers.isEmpty() && (input.problem != UrlInput::Problem::None || input.hadUserInfo()))
            refuse(tr("bootstrap.servers must be a list of host:port."), "bootstrap.servers");
        m_config.url = input.url;
        // The clients' default is PLAINTEXT, but a file with credentials or certificates hardly means that.
        if (!protocol.isEmpty())
            m_config.url.setScheme(kafkaSchemes().at(protocol.endsWith("SSL"_L1) ? 1 : 0).name);
        else if (!sasl && !has("ssl."_L1) && !servers.isEmpty() && !servers.contains("://"_L1))
            m_config.url.setScheme(kafkaSchemes().at(0).name);
        else if (!input.note.isEmpty())
            m_config.notes += input.note;
    }

    void readJaas()
    {
        const QString text = take({"sasl.jaas.config"});
        const auto entry = text.isEmpty() ? JaasEntry() : parseJaas(text);
        if (!entry)
            return refuse(tr("sasl.jaas.config is malformed. Check its quotes and line continuations."),
                          "sasl.jaas.config");
        m_module = entry->module;
        for (const auto &[name, value] : entry->options) {
            // Strimzi's options, and Kafka's for the token endpoint's TLS, are read like settings.
            const QString key = name.startsWith("ssl."_L1) ? u"oauth."_s.append(name) : name;
            if (key.startsWith("oauth."_L1))
                m_left.push_back({key, value, value, value, m_lines.value("sasl.jaas.config")});
            else
                m_jaas.insert(name, unlessPlaceholder(name, value));
        }
    }

    //! The setting if it is there, else the JAAS option.
    QString takeOr(Keys keys, const QString &jaasOption, QString Property::*form = &Property::value)
    {
        const QString value = take(keys, form);
        const QString fallback = m_jaas.take(jaasOption);
        return value.isEmpty() ? fallback : value;
    }

    void readSasl()
    {
        readJaas();
        QString mechanism = take({"sasl.mechanism", "sasl.mechanisms"}).toUpper();
        // Class names only tell which login is meant.
        const QString classes
            = m_module + take({"sasl.login.callback.handler.class"}) + take({"sasl.client.callback.handler.class"});
        if (mechanism == "GSSAPI"_L1 || classes.contains("Krb5"_L1))
            return refuse(tr("Kerberos (GSSAPI) is not supported."), "sasl.mechanism");
        if (mechanism == "AWS_MSK_IAM"_L1 || classes.contains("msk.auth.iam"_L1))
            return readMskIam();
        if (mechanism.isEmpty() && (m_module.isEmpty() || m_module.contains("Plain"_L1)))
            mechanism = loginMechanisms().constFirst();
        if (!loginMechanisms().contains(mechanism))
            return refuse(tr("%1 must be one of: %2.")
                              .arg(u"sasl.mechanism"_s, loginMechanisms().join(", "_L1) + ", AWS_MSK_IAM"_L1),
                          "sasl.mechanism");
        set(option::mechanism, mechanism);
        if (mechanism == oidcMechanism)
            return readOidc();
        setLogin(takeOr({"sasl.username"}, u"username"_s),
                 takeOr({"sasl.password"}, u"password"_s, &Property::rawValue));
    }

    void setLogin(const QString &user, const QString &password)
    {
        m_config.credential = {.kind = CredentialKind::UserLogin, .user = user, .secret = Secret(password.toUtf8())};
    }

    //! Ignoring such a setting would sign in as someone else.
    void refuseLogin(const QString &setting)
    {
        refuse(tr("Signing in with %1 is not supported.").arg(setting), "sasl.jaas.config");
    }

    void readMskIam()
    {
        m_config.credential.kind = CredentialKind::Ambient;
        set(option::awsProfile, m_jaas.take(u"awsProfileName"_s));
        if (!m_jaas.contains(u"awsRoleArn"_s))
            return;
        const QString role = m_jaas.take(u"awsRoleArn"_s);
        if (!isRoleArn(role))
            refuse(tr("awsRoleArn must be the ARN of an IAM role."), "sasl.jaas.config");
        set(option::roleArn, role);
        set(option::roleSessionName, m_jaas.take(u"awsRoleSessionName"_s));
        set(option::roleExternalId, m_jaas.take(u"awsRoleExternalId"_s));
        set(option::stsRegion, m_jaas.take(u"awsStsRegion"_s).replace("aws-global"_L1, "us-east-1"_L1));
        if (m_jaas.contains(u"awsRoleSessionToken"_s))
            refuseLogin(u"awsRoleSessionToken"_s);
        if (m_jaas.contains(u"awsRoleAccessKeyId"_s)) {
            setLogin(m_jaas.take(u"awsRoleAccessKeyId"_s), m_jaas.take(u"awsRoleSecretAccessKey"_s));
            m_config.credential.kind = CredentialKind::AccessKey;
        }
    }

    void readOidc()
    {
        take({"sasl.oauthbearer.method"});
        readExtensions();
        if (std::ranges::contains(m_left, u"oauth.access.token"_s, &Property::key)) {
            m_config.credential
                = {.kind = CredentialKind::Token, .secret = Secret(take({"oauth.access.token"}).toUtf8())};
            return;
        }
        for (const auto other : {"oauth.access.token.location"_L1, "oauth.refresh.token"_L1,
                                 "oauth.password.grant.username"_L1, "oauth.client.assertion"_L1}) {
            if (has(other))
                refuseLogin(other);
        }
        setLogin(
            takeOr({"sasl.oauthbearer.client.id", "sasl.oauthbearer.client.credentials.client.id", "oauth.client.id"},
                   u"clientId"_s),
            takeOr({"sasl.oauthbearer.client.secret", "sasl.oauthbearer.client.credentials.client.secret",
                    "oauth.client.secret"},
                   u"clientSecret"_s));
        for (const char *key : {"sasl.oauthbearer.token.endpoint.url", "oauth.token.endpoint.uri"}) {
            const QString url = take({key});
            if (!url.isEmpty() && !isServiceUrl(url))
                refuse(tr("%1 must be an http:// or https:// URL.").arg(QLatin1StringView(key)), key);
            set(option::tokenUrl, url);
        }
        set(option::scope, takeOr({"sasl.oauthbearer.scope", "oauth.scope"}, u"scope"_s));
        set(option::audience, take({"oauth.audience"}));
        readTrust("oauth.ssl.", tlssettings::tokenService);
        readTrust("https.", tlssettings::tokenService);
    }

    void readExtensions()
    {
        QStringList extensions = take({"sasl.oauthbearer.extensions"}).split(u',', Qt::SkipEmptyParts);
        constexpr QLatin1StringView prefix("extension_");
        for (const QString &name : m_jaas.keys()) {
            if (name.startsWith(prefix))
                extensions += name.sliced(prefix.size()) + u'=' + m_jaas.take(name);
        }
        std::erase_if(m_left, [&](const Property &each) {
            constexpr QLatin1StringView strimzi("oauth.sasl.extension.");
            if (!each.key.startsWith(strimzi))
                return false;
            extensions += each.key.sliced(strimzi.size()) + u'=' + unlessPlaceholder(each.key, each.value);
            return true;
        });
        set(option::extensions, extensions.join(u','));
    }

    void refusePem(const QByteArray &key)
    {
        refuse(tr("The PEM text is incomplete. End each of its lines but the last with a backslash."), key);
    }

    //! Nothing but the certificates, because options are saved in the connections file.
    QString takeCertificates(Keys keys)
    {
        const QString text = take(keys);
        const QByteArray certificates = keystore::pemCertificates(text.toUtf8());
        if (!text.isEmpty() && certificates.isEmpty())
            refusePem(*keys.begin());
        return QString::fromLatin1(certificates);
    }

    //! Files are recognised by their content, so the type only tells of a store that is no file.
    QString takeStore(const QByteArray &store)
    {
        const QByteArray key = store + ".type";
        const QString type = take({key}).toUpper();
        if (type == "PKCS11"_L1 || type == "WINDOWS-MY"_L1) {
            m_config.notes += tr("Stores of type %1 are not supported.").arg(type);
            return {};
        }
        return type == "WINDOWS-ROOT"_L1 ? QString() : takeFile({store + ".location"});
    }

    void readTrust(const QByteArray &prefix, QLatin1StringView service)
    {
        using namespace tlssettings;
        const QString store = takeStore(prefix + "truststore");
        QString file = takeFile({prefix + "ca.location"});
        if (file.isEmpty() || file == m_folder.absoluteFilePath(u"probe"_s)) // librdkafka's word for the system's
            file = store;
        set(nameFor(service, caFile), file);
        set(nameFor(service, caPem), takeCertificates({prefix + "truststore.certificates", prefix + "ca.pem"}));
        if (!store.isEmpty())
            setSecret(nameFor(service, namedsecrets::trustStorePassword), take({prefix + "truststore.password"}));
    }

    void readKeyPair(const QByteArray &prefix, QLatin1StringView service)
    {
        using namespace tlssettings;
        const QString store = takeStore(prefix + "keystore");
        const QString certificate = takeFile({prefix + "certificate.location"});
        const QString key = takeFile({prefix + "key.location"});
        const QString chain = takeCertificates({prefix + "keystore.certificate.chain", prefix + "certificate.pem"});
        const QByteArray nativeName = prefix + "key.pem";
        const bool isLibrdkafka = !key.isEmpty() || has(QLatin1StringView(nativeName));
        const QString inlineKey = take({nativeName, prefix + "keystore.key"});
        if (!inlineKey.isEmpty() && keystore::readPem(inlineKey.toUtf8()).keys.empty())
            refusePem(nativeName);
        if (store.isEmpty() && certificate.isEmpty() && chain.isEmpty() && key.isEmpty()) {
            if (!inlineKey.isEmpty())
                refuse(tr("The client key has no certificate."), nativeName);
            return;
        }
        set(nameFor(service, certificateFile), certificate.isEmpty() ? store : certificate);
        set(nameFor(service, keyFile), key.isEmpty() ? store : key);
        set(nameFor(service, certificatePem), chain);
        setSecret(nameFor(service, namedsecrets::keyPem), inlineKey.simplified());
        setSecret(nameFor(service, namedsecrets::keyStorePassword), take({prefix + "keystore.password"}));
        setSecret(nameFor(service, namedsecrets::keyPassword),
                  take({prefix + "key.password"}, isLibrdkafka ? &Property::rawValue : &Property::value));
    }

    void readTls()
    {
        readTrust("ssl.", {});
        readKeyPair("ssl.", {});
        m_config.caFile = m_config.options.take(tlssettings::caFile);
        m_config.clientCertificateFile = m_config.options.take(tlssettings::certificateFile);
        m_config.clientKeyFile = m_config.options.take(tlssettings::keyFile);
        const auto switchesOff = [](const Property &each) {
            const QString value = each.value.trimmed().toLower();
            return (each.key == "enable.ssl.certificate.verification"_L1 && value != "true"_L1)
                || (each.key.endsWith("ssl.endpoint.identification.algorithm"_L1) && value != "https"_L1);
        };
        if (std::ranges::any_of(m_left, switchesOff))
            m_config.notes += tr("The file turns off TLS verification. It stays on.");
    }

    void readRegistry()
    {
        const QString typed = take({"schema.registry.url"}).section(u',', 0, 0).trimmed();
        if (typed.isEmpty())
            return;
        QUrl url(typed, QUrl::StrictMode);
        QString user = url.userName();
        QString password = url.password();
        url.setUserInfo({});
        if (!isServiceUrl(url.toString()))
            return refuse(tr("%1 must be an http:// or https:// URL.").arg(u"schema.registry.url"_s),
                          "schema.registry.url");
        set(option::registryUrl, url.toString(QUrl::FullyEncoded));
        const QString source = take({"basic.auth.credentials.source", "schema.registry.basic.auth.credentials.source"});
        if (const QString login = take({"basic.auth.user.info", "schema.registry.basic.auth.user.info"});
            !login.isEmpty()) {
            user = unlessPlaceholder(u"basic.auth.user.info"_s, login.section(u':', 0, 0));
            password = login.section(u':', 1);
        } else if (source == "SASL_INHERIT"_L1) {
            user = m_config.credential.user;
            password = QString::fromUtf8(m_config.credential.secret.reveal());
        }
        if (const QString token = take({"bearer.auth.token", "schema.registry.bearer.auth.token"}); !token.isEmpty()) {
            set(option::registryBearer, u"yes"_s);
            password = token;
        }
        set(option::registryUser, user);
        m_config.credential.registryPassword = Secret(password.toUtf8());
        set(option::registryCluster, take({"bearer.auth.logical.cluster"}));
        set(option::registryPool, take({"bearer.auth.identity.pool.id"}));
        readTrust("schema.registry.ssl.", tlssettings::registryService);
        readKeyPair("schema.registry.ssl.", tlssettings::registryService);
    }

    void noteIgnored()
    {
        // A stray line may be part of a secret, so only what looks like a setting is named.
        static const QRegularExpression setting(u"\\A([a-z]{1,20}(\\.[a-z0-9_-]{1,30}){1,9}|acks|retries|debug)\\z"_s);
        QStringList names;
        for (const Property &each : m_left)
            names += setting.match(each.key).hasMatch() ? each.key : tr("line %1").arg(each.line);
        names += m_jaas.keys();
        names.removeDuplicates();
        constexpr qsizetype mostNamed = 30;
        if (names.size() > mostNamed)
            names = names.first(mostNamed) << u"…"_s;
        if (!names.isEmpty())
            m_config.notes += tr("Ignored: %1").arg(names.join(", "_L1));
    }

    std::vector<Property> m_left;
    QDir m_folder;
    QString m_module;
    QMap<QString, QString> m_jaas;
    ClientConfig m_config;
    QString m_problem;
    QMap<QByteArray, int> m_lines; //!< of the settings taken
};

} // namespace

ClientConfigResult readClientProperties(const QByteArray &bytes, const QDir &folder)
{
    return PropertiesImport(bytes, folder).run();
}

} // namespace dlo::kafka
