// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitdescriptor.h"

#include "brokers/rabbitmq/rabbitfindings.h"
#include "brokers/endpointoptions.h"
#include "brokers/rabbitmq/passerrors.h"
#include "brokers/rabbitmq/rabbitaddress.h"
#include "brokers/rabbitmq/rabbitclient.h"
#include "brokers/rabbitmq/rabbitletter.h"
#include "brokers/rabbitmq/rabbiterrortext.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"
#include "brokers/signin/signinoptions.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

class RabbitDescriptor final : public BrokerDescriptor
{
    Q_DECLARE_TR_FUNCTIONS(RabbitDescriptor)
public:
    QString id() const override { return u"rabbitmq"_s; }
    QString name() const override { return u"RabbitMQ"_s; }
    [[nodiscard]] bool needsReadConsent() const override { return true; }
    std::span<const FindingType *const> findingTypes() const override { return findings::all; }
    bool needsHandledMarks() const override { return true; } // for streams
    bool isSettledByMark(const LetterKey &letter) const override { return isInStream(letter); }
    bool needsRescueLog() const override { return true; }

    Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const override
    {
        const QString managementUrl = endpoint.options.value(managementUrlOption);
        if (!managementUrl.isEmpty() && !managementUrlProblem(managementUrl).isEmpty())
            return fail({.kind = ErrorKind::Rejected, .code = ErrorCode::BadOption, .serverText = managementUrlOption});
        const AmqpSettings amqp = amqpSettingsOf(endpoint);
        if (amqp.user.isEmpty() && (!amqp.encrypted || amqp.tls.clientCertificateFile.isEmpty()))
            return fail({.kind = ErrorKind::Auth, .code = clienterror::noLogin});
        return withTls(std::make_unique<RabbitClient>(endpoint), endpoint.tls);
    }

    AddressFormat addressFormat() const override
    {
        AddressFormat format = BrokerDescriptor::addressFormat();
        format.schemes = amqpSchemes();
        format.example = u"amqps://rabbit.example.com:5671/vhost"_s;
        return format;
    }

    UrlInput parseAddress(const QString &typed) const override { return parseRabbitAddress(typed); }
    QString addressText(const QUrl &url) const override { return url.toString(QUrl::FullyEncoded); }
    QString addressKey(const QUrl &url) const override { return rabbitAddressKey(url); }
    QString virtualHost(const QUrl &url) const override { return vhostOf(url); }
    bool mayBeAliases(const BrokerEndpoint &one, const BrokerEndpoint &other) const override
    {
        return mayBeSameVhost(one, other);
    }

    bool mayForgetDeletes() const override { return true; }
    RestoreMethod restoreMethod(const LetterKey &letter) const override
    {
        return isSettledByMark(letter) ? RestoreMethod::None : RestoreMethod::Publish;
    }
    QList<CredentialKind> credentialKinds() const override { return {CredentialKind::UserLogin, CredentialKind::None}; }

    CredentialType credentialType(CredentialKind kind) const override
    {
        if (kind == CredentialKind::None)
            return {.kind = kind, .name = tr("Client certificate (EXTERNAL)"), .needsClientCertificate = true};
        return BrokerDescriptor::credentialType(kind);
    }

    std::vector<BrokerOption> options() const override
    {
        return signin::withHttpSettings({{.key = managementUrlOption,
                                          .label = tr("&Management URL:"),
                                          .help = tr("The address of the management UI, including any path prefix"),
                                          .placeholder = tr("Same host, port 15672 (TLS: 15671)"),
                                          .onlyWith = CredentialKind::UserLogin,
                                          .validate = managementUrlProblem},
                                         {.key = queuesOption,
                                          .type = BrokerOption::Type::Queues,
                                          .label = tr("&Queues:"),
                                          .help = tr("Names, separated by spaces or commas"),
                                          .placeholder = tr("Only needed if queues cannot be listed")},
                                         clusterBindingOption()});
    }

    std::vector<ListColumn> listColumns() const override
    {
        return {{ListColumn::FailedAt},  {ListColumn::Error},       {ListColumn::MessageId, 20},
                {ListColumn::Queue, 50}, {ListColumn::Retries, 80}, {ListColumn::Size, 80}};
    }

    std::optional<Explanation> explain(const Error &error, Escape escape) const override
    {
        if (auto known = explainPassError(error, escape))
            return known;
        if (auto known = explainSendError(error, escape))
            return known;
        return explainClientError(error, escape);
    }
};

} // namespace

const BrokerDescriptor &descriptor()
{
    static const RabbitDescriptor instance;
    return instance;
}

} // namespace dlo::rabbitmq
