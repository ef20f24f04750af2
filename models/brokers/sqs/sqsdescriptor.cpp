// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsdescriptor.h"

#include "brokers/endpointoptions.h"
#include "brokers/sqs/sqsclient.h"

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
    bool sharesAddress() const override { return true; }

    Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const override
    {
        return withTls(std::make_unique<SqsClient>(endpoint), endpoint.tls);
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
        const QString region = options.value(u"region"_s);
        if (!validateRegion(region).isEmpty())
            return {};
        return u"https://sqs."_s + region
            + (region.startsWith("cn-"_L1) ? ".amazonaws.com.cn"_L1 : ".amazonaws.com"_L1);
    }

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
             .placeholder = tr("Only needed if queues cannot be listed")}};
    }

    std::optional<Explanation> explain(const Error &error, Escape escape) const override
    {
        if (auto known = ofCredentials(error, escape(error.serverText)))
            return known;
        const auto bound = escape(error.serverText.section(u'\n', 0, 0));
        if (error.code == "other-account"_L1)
            return Explanation{
                tr("This connection is bound to AWS account %1, but the credentials belong to account %2.")
                    .arg(bound, escape(error.serverText.section(u'\n', 1))),
                tr("Use credentials for the bound account, or edit the connection and rebind it.")};
        if (error.code == "account-unknown"_L1)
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
    static QString validateRegion(const QString &region)
    {
        static const QRegularExpression form(u"^[a-z0-9-]{1,64}$"_s);
        return form.match(region).hasMatch() ? QString() : tr("Invalid region. Example: eu-central-1.");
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

    static std::optional<Explanation> ofCredentials(const Error &error, const QString &said)
    {
        if (error.code == "no-credentials"_L1)
            return Explanation{
                tr("No AWS credentials were found on this computer."),
                tr("Sign in with the AWS CLI, choose a profile with credentials, or enter an access key.")};
        if (error.code == "no-such-profile"_L1)
            return Explanation{tr("AWS profile %1 was not found.").arg(said),
                               tr("Correct the profile name in the connection settings.")};
        if (error.code == "profile-incomplete"_L1 || error.code == "profile-loop"_L1
            || error.code == "unsupported-source"_L1)
            return Explanation{tr("AWS profile %1 cannot be used: it is incomplete, refers to itself, or gets its "
                                  "credentials from an external process, which is not supported.")
                                   .arg(said),
                               tr("Correct the profile, choose another one, or enter an access key.")};
        if (error.code == "credentials-file"_L1)
            return Explanation{tr("An AWS configuration file cannot be read: %1").arg(said),
                               tr("Check its permissions.")};
        if (error.code == "credentials-file-syntax"_L1)
            return Explanation{
                tr("An AWS configuration file has an invalid line or a duplicate section or key: %1").arg(said),
                tr("Correct that line, then reconnect.")};
        if (error.code == "environment-incomplete"_L1)
            return Explanation{tr("AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not."),
                               tr("Set both variables or neither.")};
        if (error.code == "sso-login-needed"_L1)
            return Explanation{tr("The AWS SSO session has expired."), tr("Run “aws sso login”, then reconnect.")};
        if (error.code == "role-refused"_L1)
            return Explanation{tr("The profile's role could not be assumed. %1").arg(said).trimmed(),
                               tr("Request permission to assume the role.")};
        if (error.code == "clock-skew"_L1)
            return ofSkew(error.serverText.section(u'\n', 0, 0).toDouble());
        if (error.code == "no-region"_L1)
            return Explanation{tr("No region is set."), tr("Enter the region in the connection settings.")};
        return std::nullopt;
    }
};

} // namespace

const BrokerDescriptor &descriptor()
{
    static const SqsDescriptor instance;
    return instance;
}

} // namespace dlo::sqs
