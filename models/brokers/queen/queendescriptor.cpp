// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queendescriptor.h"

#include "brokers/adaptererrors.h"
#include "brokers/queen/queenfindings.h"
#include "brokers/queen/queenclient.h"
#include "brokers/signin/signinoptions.h"
#include "base/core/accessmanager.h"
#include "brokers/queen/queenoptions.h"
#include "base/core/errorcode.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

constexpr QLatin1StringView queenApiPath("/api/v1");

bool endsWithApiPath(const QUrl &url)
{
    return url.adjusted(QUrl::StripTrailingSlash).path(QUrl::FullyEncoded).endsWith(queenApiPath, Qt::CaseInsensitive);
}

QString problemUnless(QStringView pattern, const QString &value, const QString &problem)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(value).hasMatch() ? QString()
                                                                                                    : problem;
}

class QueenDescriptor final : public BrokerDescriptor
{
    Q_DECLARE_TR_FUNCTIONS(QueenDescriptor)
public:
    QString id() const override { return u"queen"_s; }
    QString name() const override { return u"Queen MQ"_s; }
    std::span<const FindingType *const> findingTypes() const override { return findings::all; }

    Result<std::unique_ptr<Broker>> create(const BrokerEndpoint &endpoint) const override
    {
        for (const BrokerOption &option : options()) {
            if (const QString value = endpoint.options.value(option.key);
                !value.isEmpty() && option.validate && !option.validate(value).isEmpty())
                return fail(adapter::rejected(ErrorCode::BadOption, option.key));
        }
        return withTls(std::make_unique<QueenClient>(endpoint), endpoint.tls);
    }

    UrlInput parseAddress(const QString &typed) const override
    {
        UrlInput input = BrokerDescriptor::parseAddress(typed);
        if (input.problem == UrlInput::Problem::None && endsWithApiPath(input.url)) {
            input.url.setPath(input.url.path(QUrl::FullyEncoded).chopped(queenApiPath.size()), QUrl::TolerantMode);
            input.note = (input.note + u' ' + tr("The final /api/v1 is not needed; each request adds it.")).trimmed();
        }
        return input;
    }

    //! A gateway's own prefix may end like the API's path, and must survive parseAddress().
    QString addressText(const QUrl &url) const override
    {
        return endsWithApiPath(url) ? url.toString(QUrl::StripTrailingSlash) + queenApiPath : url.toString();
    }

    //! Other spellings of one server: another name for loopback, the other scheme, or with the API's path.
    bool mayBeAliases(const BrokerEndpoint &one, const BrokerEndpoint &other) const override
    {
        const auto spelled = [this](QUrl url, const QString &scheme) {
            url.setScheme(scheme);
            if (isLoopback(url.host().remove(QRegularExpression(u"\\.+\\z"_s))))
                url.setHost(u"localhost"_s);
            QString key = addressKey(url);
            while (key.endsWith(queenApiPath, Qt::CaseInsensitive))
                key.chop(queenApiPath.size());
            return key;
        };
        return std::ranges::any_of(QStringList{one.url.scheme(), other.url.scheme()}, [&](const QString &scheme) {
            return spelled(one.url, scheme) == spelled(other.url, scheme);
        });
    }

    QString scopeKey(const QMap<QString, QString> &options) const override
    {
        QStringList parts;
        for (const auto &[name, value] : scopeHeaders(options))
            parts.append((name == tenantHeader ? tenantOption : clusterOption) + u'=' + QString::fromUtf8(value));
        return parts.join(u' ');
    }

    std::vector<BrokerOption> options() const override
    {
        const auto checkCluster = [](const QString &value) {
            return problemUnless(u"[A-Za-z0-9._-]+", value, tr("Enter the cluster's short name or ID."));
        };
        const auto checkTenant = [](const QString &value) {
            return problemUnless(u"[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}", value,
                                 tr("The tenant must be a UUID."));
        };
        const auto checkAge = [](const QString &value) {
            return problemUnless(u"[0-9]{1,10}", value, tr("Enter a number of seconds, or 0 for no limit."));
        };
        return signin::withHttpSettings(
            {{.key = clusterOption,
              .label = tr("Cl&uster:"),
              .help = tr("For a proxy that serves several clusters. Leave it empty with an API key."),
              .placeholder = tr("The address's own cluster"),
              .validate = checkCluster,
              .advanced = true},
             {.key = tenantOption,
              .label = tr("Te&nant:"),
              .help = tr("For a direct connection to a broker with QUEEN_TENANCY_HEADER enabled."),
              .placeholder = tr("The default tenant"),
              .validate = checkTenant,
              .advanced = true},
             {.key = maxAgeOption,
              .label = tr("Assumed &retention (seconds):"),
              .help
              = tr("The broker's QUEEN_DLQ_MAX_AGE_S, for expiry warnings on Queen 2.7 and later. 0 means no limit."),
              .defaultValue = QString::number(defaultMaxAge.count()),
              .validate = checkAge,
              .advanced = true},
             clusterBindingOption()});
    }

    QList<CredentialKind> credentialKinds() const override
    {
        return {CredentialKind::None, CredentialKind::Token, CredentialKind::ApiKey, CredentialKind::UserLogin};
    }

    std::vector<ListColumn> listColumns() const override
    {
        return {{ListColumn::FailedAt},  {ListColumn::TransactionId}, {ListColumn::Error},
                {ListColumn::Queue, 20}, {ListColumn::Group, 20},     {ListColumn::Retries, 60}};
    }

    Vocabulary vocabulary() const override
    {
        return {tr("Partition"), tr("&Partition:"), tr("Queen counts partition cursors, not processes"),
                tr("This assumes the retention in the connection's advanced settings.")};
    }

    //! queen-http.md section 6.
    QString reservedGroupName(const QString &group) const override
    {
        if (group == "__timer__"_L1)
            return tr("failed timers");
        return group == "__QUEUE_MODE__"_L1 ? tr("no consumer group (queue mode)") : QString();
    }

    std::optional<Explanation> explain(const Error &error, Escape escape) const override
    {
        const auto checkName = tr("Check the destination.");
        if (error.code == noLoginHere)
            return Explanation{tr("This address has no password login. Only Queen's proxy has one."),
                               tr("Use a token or no authentication, or enter the proxy's address.")};
        if (error.code == "tenant-ignored"_L1)
            return Explanation{tr("This server ignores the tenant, so it would show another tenant's queues."),
                               tr("Clear the connection's tenant, or connect directly to a broker with "
                                  "QUEEN_TENANCY_HEADER enabled.")};
        if (error.code == "cluster-ignored"_L1)
            return Explanation{tr("This server ignores the cluster. Only Queen's proxy can select one."),
                               tr("Clear the connection's cluster, or enter the proxy's address.")};
        if (error.code == "cluster-refused"_L1)
            return Explanation{tr("The proxy could not select a cluster: %1").arg(escape(error.serverText)),
                               tr("Check the cluster in the connection's advanced settings (--option cluster=NAME).")};
        if (error.code == "reading_queue"_L1)
            return Explanation{tr("The destination reads from other queues and accepts no messages itself."),
                               tr("Choose its source queue as the destination.")};
        if (error.code == "list_incomplete"_L1)
            return Explanation{tr("A sub-cluster of the broker did not answer."),
                               tr("Try again when all sub-clusters are up.")};
        if (error.code == "queues-missing"_L1)
            return Explanation{tr("Some queues and their dead letters are missing from the lists."), QString()};
        if (error.code == "failures-in-queue"_L1)
            return Explanation{
                tr("The queue seems to hold failures as ordinary messages, which Queen does not count as dead "
                   "letters."),
                tr("Read them with a Queen client. If they are not failures, use the mark command with --live.")};
        if (error.code == "failures-in-topic"_L1)
            return Explanation{
                tr("The queue is a dead-letter topic of Queen's Kafka port, which Queen does not count as dead "
                   "letters."),
                tr("To list and redrive them, add a connection with the kafka:// address of that port.")};
        if (error.code == "page-unreadable"_L1)
            return Explanation{tr("The broker returned “null” instead of its list of dead letters."),
                               tr("Check the broker's log.")};
        if (error.code == "body-not-kept"_L1)
            return Explanation{tr("The broker did not store this dead letter's payload and cannot replay it."),
                               tr("Republish it while the original message still exists.")};
        if (error.code == "failures-not-filed"_L1)
            return Explanation{tr("Queen may have accepted failures in “%1” without filing them as dead letters.")
                                   .arg(escape(error.serverText)),
                               tr("It does that when its space for dead letters is full. Make room, check the "
                                  "consumer's log, and resume.")};
        if (error.code == "id-remembered"_L1)
            return Explanation{
                tr("The copy must keep its transaction ID, which the broker still drops as a duplicate."),
                tr("Try again after the queue's deduplication window.")};
        if (error.code == "cluster_version"_L1)
            return Explanation{tr("The cluster rejects headers until all its nodes are upgraded. Nothing was sent."),
                               tr("Try again after the upgrade.")};
        if (error.code == "invalid-destination-name"_L1)
            return Explanation{tr("The queue or partition name contains control characters or invalid text."),
                               checkName};
        if (error.code == "name_too_long"_L1)
            return Explanation{tr("The queue and partition names are too long for this broker."), checkName};
        return std::nullopt;
    }
};

} // namespace

const BrokerDescriptor &descriptor()
{
    static const QueenDescriptor instance;
    return instance;
}

} // namespace dlo::queen
