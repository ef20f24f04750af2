// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/clientproperties.h"

#include "brokers/kafka/kafkaaddress.h"
#include "brokers/kafka/kafkaoptions.h"
#include "brokers/kafka/propertiesfile.h"
#include "core/userfile.h"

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
        const size_t count = m_left.size();
        const QString protocol = take({"security.protocol"}).toUpper();
        const bool sasl = protocol.isEmpty() ? has("sasl."_L1) : protocol.startsWith("SASL_"_L1);
        readAddress(protocol, sasl);
        if (sasl)
            readSasl();
        readTls();
        readRegistry();
        if (m_left.size() == count)
            refuse(tr("The file has no Kafka connection settings."));
        if (!m_problem.isEmpty())
            return std::unexpected(m_problem);
        noteIgnored();
        return m_config;
    }

private:
    using Keys = std::initializer_list<const char *>;

    bool has(QLatin1StringView prefix) const
    {
        return std::ranges::any_of(m_left, [prefix](const Property &each) { return each.key.startsWith(prefix); });
    }

    //! The last value of any of these keys. Those that are never taken are reported as ignored.
    QString take(Keys keys, QString Property::*form = &Property::value)
    {
        Property last;
        std::erase_if(m_left, [&](const Property &each) {
            const bool wanted
                = std::ranges::any_of(keys, [&each](const char *key) { return each.key == QLatin1StringView(key); });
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

    void set(QLatin1StringView key, const QString &value)
    {
        if (!value.isEmpty())
            m_config.options.insert(key, value);
    }

    //! \a key is the first of those that take() was given.
    void refuse(const QString &problem, const char *key = "")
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
        for (const auto &[name, value] : entry->options)
            m_jaas.insert(name, unlessPlaceholder(name, value));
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
        if (mechanism == "AWS_MSK_IAM"_L1 || classes.contains("msk.auth.iam"_L1)) {
            m_config.credential.kind = CredentialKind::Ambient;
            set(option::awsProfile, m_jaas.take(u"awsProfileName"_s));
            if (m_jaas.contains(u"awsRoleArn"_s))
                m_config.notes += tr("The role in awsRoleArn is not assumed. Use an AWS profile with role_arn.");
            return;
        }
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

    void readOidc()
    {
        take({"sasl.oauthbearer.method"});
        setLogin(takeOr({"sasl.oauthbearer.client.id", "sasl.oauthbearer.client.credentials.client.id"}, u"clientId"_s),
                 takeOr({"sasl.oauthbearer.client.secret", "sasl.oauthbearer.client.credentials.client.secret"},
                        u"clientSecret"_s));
        const QString url = take({"sasl.oauthbearer.token.endpoint.url"});
        if (!url.isEmpty() && !isServiceUrl(url))
            refuse(tr("%1 must be an http:// or https:// URL.").arg(u"sasl.oauthbearer.token.endpoint.url"_s),
                   "sasl.oauthbearer.token.endpoint.url");
        set(option::tokenUrl, url);
        set(option::scope, takeOr({"sasl.oauthbearer.scope"}, u"scope"_s));
        QStringList extensions = take({"sasl.oauthbearer.extensions"}).split(u',', Qt::SkipEmptyParts);
        constexpr QLatin1StringView prefix("extension_");
        for (const QString &name : m_jaas.keys()) {
            if (name.startsWith(prefix))
                extensions += name.sliced(prefix.size()) + u'=' + m_jaas.take(name);
        }
        set(option::extensions, extensions.join(u','));
    }

    //! The file of a Java store, if it is PEM. Otherwise a note says how to convert it.
    QString takeStore(const QByteArray &store, bool hasKey)
    {
        const QString type = take({(store + ".type").constData()}).toUpper();
        QString file = takeFile({(store + ".location").constData()});
        if (file.isEmpty() || type == "PEM"_L1)
            return file;
        const bool pkcs12 = type == "PKCS12"_L1 || file.endsWith(".p12"_L1) || file.endsWith(".pfx"_L1);
        QString command = hasKey ? u"openssl pkcs12 -in STORE -nodes -out client.pem"_s
                                 : u"openssl pkcs12 -in STORE -nokeys -out ca.pem"_s;
        if (!pkcs12)
            command = "keytool -importkeystore -srckeystore STORE -destkeystore store.p12 -deststoretype PKCS12 && "_L1
                + command.replace("STORE"_L1, "store.p12"_L1);
        m_config.notes += tr("%1 is a JKS or PKCS #12 store, but only PEM files are supported. Convert it with: %2")
                              .arg(QString::fromLatin1(store + ".location"), command);
        return {};
    }

    void readTls()
    {
        const QString trusted = takeStore("ssl.truststore", false);
        const QString keys = takeStore("ssl.keystore", true);
        const auto fileOr = [this](const char *key, const QString &fallback) {
            const QString file = takeFile({key});
            return file.isEmpty() ? fallback : file;
        };
        m_config.caFile = fileOr("ssl.ca.location", trusted);
        if (m_config.caFile == m_folder.absoluteFilePath(u"probe"_s)) // librdkafka's word for the system's
            m_config.caFile.clear();
        m_config.clientCertificateFile = fileOr("ssl.certificate.location", keys);
        m_config.clientKeyFile = fileOr("ssl.key.location", keys);
        if (!m_config.clientKeyFile.isEmpty() && !take({"ssl.key.password"}).isEmpty())
            m_config.notes += tr("Encrypted client keys are not supported. Decrypt the key with: %1")
                                  .arg(u"openssl pkey -in KEY -out client.key"_s);
        const auto switchesOff = [](const Property &each) {
            const QString value = each.value.trimmed().toLower();
            return (each.key == "enable.ssl.certificate.verification"_L1 && value != "true"_L1)
                || (each.key == "ssl.endpoint.identification.algorithm"_L1 && value != "https"_L1);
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
        set(option::registryCaFile, takeStore("schema.registry.ssl.truststore", false));
        set(option::registryCaFile, takeFile({"schema.registry.ssl.ca.location"}));
    }

    void noteIgnored()
    {
        // A stray line may be part of a secret, so only what looks like a setting is named.
        static const QRegularExpression setting(u"\\A([a-z]{1,20}(\\.[a-z0-9_-]{1,20}){1,9}|acks|retries|debug)\\z"_s);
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
