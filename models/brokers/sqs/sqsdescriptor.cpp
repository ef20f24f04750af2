// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsdescriptor.h"

#include "brokers/endpointoptions.h"
#include "brokers/sqs/awserrortext.h"
#include "brokers/sqs/sqsclient.h"
#include "brokers/sqs/sqspermissions.h"
#include "brokers/sqs/sqsqueues.h"
#include "base/core/errorcode.h"

#include <QLocale>
#include <QRegularExpression>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

class SqsDescriptor final : public BrokerDescriptor
{
    Q_DECLARE_TR_FUNCTIONS(SqsDescriptor)
public:
    QString id() const override { return u"sqs"_s; }
    QString name() const override { return u"Amazon SQS"_s; }
    [[nodiscard]] bool needsReadConsent() const override { return true; }
    bool sharesAddress() const override { return true; }
    int defaultPollSeconds() const override { return 60; } // each poll is a billed request
    bool pollsEachQueue() const override { return true; }

    Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const override
    {
        TlsOptions tls = endpoint.tls;
        if (tls.caFile.isEmpty() && endpoint.url.scheme() == u"https")
            tls.caFile = settingsFor(endpoint.options).caBundle();
        return withTls(std::make_unique<SqsClient>(endpoint), tls);
    }

    AddressFormat addressFormat() const override
    {
        AddressFormat format = BrokerDescriptor::addressFormat();
        format.example = u"https://sqs.eu-central-1.amazonaws.com"_s;
        format.prompt = tr("Enter a region or an endpoint URL.");
        return format;
    }

    QString defaultAddress(const QMap<QString, QString> &options) const override
    {
        const AwsSettings settings = settingsFor(options);
        const QString region = options.value(u"region"_s);
        return settings.endpoint(AwsService::Sqs, region.isEmpty() ? settings.region() : region).toString();
    }

    QString credentialSource(const QMap<QString, QString> &options) const override
    {
        const auto source = settingsFor(options).source();
        // Only the AWS CLI can tell whether this computer has an instance role.
        return source && (source->method != AwsMethod::Instance || !source->roles.empty()) ? source->name() : QString();
    }

    RestoreMethod restoreMethod(const LetterKey & /*letter*/) const override { return RestoreMethod::Publish; }
    QList<CredentialKind> credentialKinds() const override
    {
        return {CredentialKind::Ambient, CredentialKind::AccessKey};
    }

    CredentialType credentialType(CredentialKind kind) const override
    {
        CredentialType type = BrokerDescriptor::credentialType(kind);
        if (kind == CredentialKind::Ambient) {
            type.name = tr("AWS profile or environment");
        } else if (kind == CredentialKind::AccessKey) {
            type.name = tr("Access key");
            type.secretLabel = tr("Secret access &key:");
            type.userLabel = tr("Access key &ID:");
            type.userPrompt = tr("Enter the access key ID.");
        }
        return type;
    }

    std::vector<BrokerOption> options() const override
    {
        return {
            {.key = u"region"_s, .label = tr("Re&gion:"), .placeholder = u"eu-central-1"_s, .validate = validateRegion},
            {.key = u"profile"_s,
             .label = tr("Pro&file:"),
             .help = tr("A profile from this computer's AWS config and credentials files"),
             .placeholder = u"default"_s,
             .onlyWith = CredentialKind::Ambient},
            {.key = accountOption, .type = BrokerOption::Type::Account, .label = tr("Account:")},
            {.key = queuesOption,
             .type = BrokerOption::Type::Queues,
             .label = tr("&Queues:"),
             .help = tr("Names, URLs or ARNs, separated by spaces or commas"),
             .placeholder = tr("Only needed if queues cannot be listed")},
            {.key = queuePrefixOption,
             .label = tr("Queue prefi&x:"),
             .help = tr("List only queues whose names start with this text (case-sensitive)"),
             .placeholder = tr("All queues"),
             .validate = validatePrefix}};
    }

    std::optional<Explanation> explain(const Error &error, Escape escape) const override
    {
        if (auto denial = explainDenial(error, escape))
            return denial;
        if (auto known = explainSignIn(error, escape))
            return known;
        if (error.code == "clock-skew"_L1)
            return ofSkew(error.serverText.section(u'\n', 0, 0).toDouble());
        if (error.code == "no-region"_L1)
            return Explanation{tr("No region is set."), tr("Enter the region in the connection settings.")};
        const auto bound = escape(error.serverText.section(u'\n', 0, 0));
        if (error.code == ErrorCode::OtherAccount)
            return Explanation{
                tr("This connection is bound to AWS account %1, but the credentials belong to account %2.")
                    .arg(bound, escape(error.serverText.section(u'\n', 1))),
                tr("Use credentials for the bound account, or edit the connection and rebind it.")};
        if (error.code == ErrorCode::AccountUnknown)
            return Explanation{
                tr("This connection is bound to AWS account %1, and the account of the credentials could "
                   "not be determined.")
                    .arg(bound),
                tr("Allow ListQueues or make STS reachable, or edit the connection and rebind it.")};
        if (error.code == "queue-url-other-account"_L1)
            return Explanation{tr("The queue URL belongs to AWS account %1, not to this connection's account. To use a "
                                  "queue in another account, give its ARN.")
                                   .arg(escape(error.serverText)),
                               {}};
        if (error.code == "partition-invalid"_L1 || error.code == "transaction-id-invalid"_L1)
            return Explanation{
                tr("The message was not sent: message group and deduplication IDs must be 1 to 128 ASCII "
                   "letters, digits or punctuation marks."),
                {}};
        if (error.code == "behind-its-group"_L1)
            return Explanation{
                tr("The message could not be received: others in its FIFO message group are ahead of it. "
                   "Nothing was deleted."),
                tr("Try again later.")};
        if (error.code == "other-region"_L1)
            return Explanation{tr("The queue is in a region or account that this connection cannot access."),
                               tr("Add a connection for that region.")};
        if (error.code == "digest-mismatch"_L1 && !error.mayHaveHappened)
            return Explanation{tr("Checksum mismatch: a message was altered in transit."), tr("Try again later.")};
        if (error.kind == ErrorKind::Forbidden && error.code == "not-sqs"_L1)
            return Explanation{tr("The request was rejected by something other than the broker, possibly a proxy."),
                               tr("Check the address and the proxy.")};
        return std::nullopt;
    }

private:
    static AwsSettings settingsFor(const QMap<QString, QString> &options)
    {
        return {AwsEnvironment::ofThisProcess(), options.value(u"profile"_s)};
    }

    static QString validateRegion(const QString &region)
    {
        return isRegionName(region) ? QString() : tr("Invalid region. Example: eu-central-1.");
    }

    static QString validatePrefix(const QString &prefix)
    {
        static const QRegularExpression form(u"^[A-Za-z0-9_.-]{1,80}$"_s);
        return form.match(prefix).hasMatch()
            ? QString()
            : tr("A queue prefix has up to 80 characters: A–Z, a–z, 0–9, hyphens, underscores or periods.");
    }

    //! \a ahead: seconds by which our clock is ahead of the broker's.
    static Explanation ofSkew(double ahead)
    {
        const auto minutes = QLocale().toString(std::abs(ahead) / 60, 'f', 1);
        return {
            ahead < 0
                ? tr("The broker rejects requests because this computer's clock is %1 minutes behind the broker's.")
                      .arg(minutes)
                : tr("The broker rejects requests because this computer's clock is %1 minutes ahead of the broker's.")
                      .arg(minutes),
            tr("Correct the clock, then reconnect.")};
    }
};

} // namespace

const BrokerDescriptor &descriptor()
{
    static const SqsDescriptor instance;
    return instance;
}

} // namespace dlo::sqs
