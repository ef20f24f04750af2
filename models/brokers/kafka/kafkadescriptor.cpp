// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkadescriptor.h"

#include "brokers/kafka/kafkafindings.h"
#include "brokers/adaptererrors.h"
#include "brokers/kafka/clientproperties.h"
#include "brokers/kafka/kafkaaddress.h"
#include "brokers/kafka/kafkaclient.h"
#include "brokers/kafka/kafkaerrortext.h"
#include "brokers/kafka/kafkaledger.h"
#include "brokers/kafka/kafkaoptions.h"
#include "brokers/kafka/kafkasender.h"
#include "brokers/kafka/oauthtokens.h"
#include "brokers/kafka/rdtransport.h"
#include "brokers/kafka/topicroles.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/tlssettings.h"
#include "base/core/accessmanager.h"
#include "brokers/kafka/kafkapartitioner.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

class KafkaDescriptor final : public BrokerDescriptor
{
    Q_DECLARE_TR_FUNCTIONS(KafkaDescriptor)
public:
    QString id() const override { return u"kafka"_s; }
    QString name() const override { return u"Kafka"_s; }
    std::span<const FindingType *const> findingTypes() const override { return findings::all; }
    bool needsHandledMarks() const override { return true; }

    Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const override
    {
        for (const BrokerOption &each : options()) {
            const QString value = endpoint.options.value(each.key);
            if (each.validate && !value.isEmpty() && !each.validate(value).isEmpty())
                return fail(adapter::rejected(ErrorCode::BadOption, each.key));
        }
        if (const QString name = endpoint.options.value(partitionerOption);
            !name.isEmpty() && !partitionerNames().contains(name))
            return fail(adapter::rejected(ErrorCode::BadOption, partitionerOption));
        auto settings = settingsOf(endpoint);
        if (!settings)
            return fail(settings.error());
        return std::make_unique<KafkaClient>(endpoint, makeTransport(std::move(*settings)));
    }

    AddressFormat addressFormat() const override
    {
        return {.schemes = kafkaSchemes(),
                .label = tr("Bootstr&ap servers:"),
                .example = u"kafkas://b1.example.com:9093,b2.example.com:9093"_s,
                .prompt = tr("Enter the bootstrap servers.")};
    }

    UrlInput parseAddress(const QString &typed) const override { return parseBootstrap(typed); }
    QString addressText(const QUrl &url) const override { return bootstrapText(url); }
    QString addressKey(const QUrl &url) const override { return bootstrapKey(url); }

    bool mayBeAliases(const BrokerEndpoint &one, const BrokerEndpoint &other) const override
    {
        return shareAHost(one.url, other.url);
    }

    QString exposure(const BrokerEndpoint &endpoint) const override
    {
        // A signed MSK token can be replayed, like a password.
        if (endpoint.credential.kind != CredentialKind::None && !isEncrypted(endpoint.url)
            && !isAllLoopback(endpoint.url))
            return unencryptedWarning(endpoint.url.scheme(), u"kafkas://"_s);
        const QUrl registry = serviceUrlOf(endpoint.options.value(option::registryUrl));
        if (registryHasLogin(endpoint.options) && registry.scheme() == "http"_L1 && !isLoopback(registry.host()))
            return tr("Warning: http:// sends the Schema Registry password unencrypted.");
        return {};
    }

    RestoreMethod restoreMethod(const LetterKey & /*letter*/) const override { return RestoreMethod::Reopen; }
    QList<CredentialKind> credentialKinds() const override
    {
        using enum CredentialKind;
        return {None, UserLogin, Token, Ambient, AccessKey};
    }

    CredentialKind impliedCredential(const QMap<QString, QString> &options) const override
    {
        return options.contains(option::awsRegion) || options.contains(option::awsProfile)
                || options.contains(option::roleArn)
            ? CredentialKind::Ambient
            : CredentialKind::None;
    }

    CredentialType credentialType(CredentialKind kind) const override
    {
        CredentialType type = BrokerDescriptor::credentialType(kind);
        if (kind == CredentialKind::None) {
            type.name = tr("None or client certificate");
        } else if (kind == CredentialKind::Ambient) {
            type.name = tr("MSK IAM: AWS profile or environment");
        } else if (kind == CredentialKind::AccessKey) {
            type.name = tr("MSK IAM: access key");
            type.secretLabel = tr("Secret access &key:");
            type.userLabel = tr("Access key &ID:");
            type.userPrompt = tr("Enter the access key ID.");
        }
        return type;
    }

    bool needsRegistryPassword(const QMap<QString, QString> &options) const override
    {
        return registryHasLogin(options);
    }

    QString clientConfigName() const override { return u"client.properties"_s; }
    ClientConfigResult readClientConfig(const QByteArray &bytes, const QDir &folder) const override
    {
        return readClientProperties(bytes, folder);
    }

    std::vector<BrokerOption> options() const override
    {
        std::vector<BrokerOption> all = loginOptions();
        all.push_back(signin::commandSetting());
        for (const auto &more : {topicOptions(), registryOptions(), rareOptions(), importedOptions()}) {
            for (BrokerOption each : more) {
                each.advanced = true;
                all.push_back(each);
            }
        }
        return all;
    }

    std::vector<ListColumn> listColumns() const override
    {
        return {{ListColumn::FailedAt},  {ListColumn::MessageId},   {ListColumn::Error},
                {ListColumn::Queue, 50}, {ListColumn::Retries, 80}, {ListColumn::Size, 80}};
    }

    Vocabulary vocabulary() const override
    {
        return {tr("Partition"), tr("&Partition:"), tr("Consumers in the group, on all of its topics")};
    }

    std::optional<Explanation> explain(const Error &error, Escape escape) const override
    {
        return explainKafkaError(error, escape);
    }

private:
    using Type = BrokerOption::Type;

    static std::vector<BrokerOption> loginOptions()
    {
        const std::pair<QString, QString> oidc{option::mechanism, oidcMechanism};
        return {{.key = option::mechanism,
                 .type = Type::Choice,
                 .label = tr("SASL &mechanism:"),
                 .help = tr("With OAUTHBEARER, the username and password are the OIDC client ID and secret"),
                 .defaultValue = loginMechanisms().constFirst(),
                 .onlyWith = CredentialKind::UserLogin,
                 .choices = loginMechanisms()},
                {.key = option::tokenUrl,
                 .label = tr("Token &URL:"),
                 .placeholder = u"https://login.example.com/oauth2/token"_s,
                 .onlyWith = CredentialKind::UserLogin,
                 .validate = validateUrl,
                 .onlyIf = oidc},
                {.key = option::awsProfile,
                 .label = tr("Pro&file:"),
                 .help = tr("A profile from this computer's AWS config and credentials files"),
                 .placeholder = u"default"_s,
                 .onlyWith = CredentialKind::Ambient},
                {.key = accountOption,
                 .type = Type::Account,
                 .label = tr("Cluster ID:"),
                 .placeholder = tr("Rebind to the cluster found at the next connection")}};
    }

    static std::vector<BrokerOption> topicOptions()
    {
        const QString help = tr("Patterns, separated by spaces. {topic} is the source topic, and * is any text.");
        return {
            {.key = option::deadLetterPatterns,
             .label = tr("&DLQ topics:"),
             .help = help,
             .defaultValue = TopicRoles::defaultDeadLetterPatterns(),
             .validate = validatePatterns},
            {.key = option::retryPatterns,
             .label = tr("&Retry topics:"),
             .help = help,
             .defaultValue = TopicRoles::defaultRetryPatterns(),
             .validate = validatePatterns},
            {.key = option::detectByHeaders,
             .type = Type::Flag,
             .label = tr("Also detect DLQs by their &headers"),
             .help = tr("Reads the last records of other topics"),
             .defaultValue = u"yes"_s},
            {.key = keepTimestampsOption, .type = Type::Flag, .label = tr("&Keep the original timestamp on redrive")},
            {.key = partitionerOption,
             .type = Type::Choice,
             .label = tr("Partitio&ner:"),
             .help = tr("Used if neither the dead letter nor the topic's records show where a key belongs. Java "
                        "producers use murmur2, librdkafka crc32, and Sarama fnv1a."),
             .defaultValue = partitionerNames().constFirst(),
             .choices = partitionerNames()},
            {.key = ledgerTopicOption,
             .label = tr("Shared &ledger topic:"),
             .help = tr("A compacted topic in which your team records what was redriven or discarded"),
             .placeholder = tr("None: handled state stays on this computer"),
             .validate = validateTopic}};
    }

    static std::vector<BrokerOption> registryOptions()
    {
        return {{.key = option::registryUrl,
                 .label = tr("Schema Re&gistry URL:"),
                 .placeholder = u"https://registry.example.com"_s,
                 .validate = validateUrl},
                {.key = option::registryUser, .label = tr("Registry &username:")},
                {.key = u"registryPassword"_s, .type = Type::RegistryPassword, .label = tr("Registry &password:")},
                {.key = option::registryBearer, .type = Type::Flag, .label = tr("The password is a &bearer token")},
                {.key = option::registryCaFile,
                 .label = tr("Registry CA &file:"),
                 .placeholder = tr("Same as for the brokers")},
                {.key = option::registryCluster,
                 .label = tr("Registry cluster &ID:"),
                 .placeholder = u"lsrc-…"_s,
                 .onlyIf = {option::registryBearer, u"yes"_s}},
                {.key = option::registryPool,
                 .label = tr("Identit&y pool ID:"),
                 .placeholder = u"pool-…"_s,
                 .onlyIf = {option::registryBearer, u"yes"_s}}};
    }

    static std::vector<BrokerOption> rareOptions()
    {
        return {{.key = option::scope, .label = tr("&OIDC scope:"), .onlyWith = CredentialKind::UserLogin},
                {.key = option::extensions,
                 .label = tr("SASL e&xtensions:"),
                 .placeholder = u"logicalCluster=lkc-…,identityPoolId=pool-…"_s,
                 .validate = validateExtensions},
                {.key = option::awsRegion,
                 .label = tr("A&WS region:"),
                 .placeholder = tr("From the host name, for MSK IAM")}};
    }

    static std::vector<BrokerOption> importedOptions()
    {
        using namespace tlssettings;
        std::vector<BrokerOption> all{
            {.key = option::roleArn, .label = tr("IAM role:"), .validate = validateRole},
            {.key = option::roleSessionName, .label = tr("Role session name:")},
            {.key = option::roleExternalId, .label = tr("Role external ID:")},
            {.key = option::stsRegion, .label = tr("STS region:"), .validate = validateRegion},
            {.key = option::audience, .label = tr("OIDC audience:")},
            {.key = caPem, .label = tr("CA (PEM):"), .validate = validatePem},
            {.key = certificatePem, .label = tr("Client certificate (PEM):"), .validate = validatePem},
            {.key = nameFor(tokenService, caFile), .label = tr("Token URL CA file:")},
            {.key = nameFor(tokenService, caPem), .label = tr("Token URL CA (PEM):"), .validate = validatePem},
            {.key = nameFor(registryService, caPem), .label = tr("Registry CA (PEM):"), .validate = validatePem},
            {.key = nameFor(registryService, certificateFile), .label = tr("Registry client certificate:")},
            {.key = nameFor(registryService, certificatePem),
             .label = tr("Registry client (PEM):"),
             .validate = validatePem},
            {.key = nameFor(registryService, keyFile), .label = tr("Registry client key:")}};
        for (BrokerOption &each : all)
            each.imported = true;
        return all;
    }

    static QString validateRole(const QString &arn)
    {
        return isRoleArn(arn) ? QString() : tr("Invalid role. Example: arn:aws:iam::123456789012:role/support.");
    }

    static QString validateRegion(const QString &region)
    {
        return isAwsRegion(region) ? QString() : tr("Invalid region. Example: eu-central-1.");
    }

    static QString validatePem(const QString &text)
    {
        return text.contains("-----END CERTIFICATE-----"_L1) && !text.contains("PRIVATE KEY"_L1)
            ? QString()
            : tr("Enter PEM certificates, without a private key.");
    }

    static QString validateUrl(const QString &url)
    {
        return isServiceUrl(url) ? QString() : tr("Enter an http:// or https:// URL without a username or password.");
    }

    static QString validatePatterns(const QString &text)
    {
        return TopicRoles::arePatterns(text)
            ? QString()
            : tr("A topic pattern is part of a topic name with at most one {topic} and three *, such as {topic}-dlt.");
    }

    static QString validateTopic(const QString &name) { return isTopicName(name) ? QString() : topicNameRule(); }

    static QString validateExtensions(const QString &text)
    {
        return parseExtensions(text) ? QString() : tr("SASL extensions are name=value pairs, separated by commas.");
    }
};

} // namespace

const BrokerDescriptor &descriptor()
{
    static const KafkaDescriptor instance;
    return instance;
}

} // namespace dlo::kafka
