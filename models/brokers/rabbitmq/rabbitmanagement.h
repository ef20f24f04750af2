// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/abilities.h"
#include "brokers/deptharchive.h"
#include "brokers/identityguard.h"
#include "brokers/rabbitmq/amqppublisher.h"
#include "brokers/rabbitmq/managementvalues.h"
#include "brokers/rabbitmq/topology.h"
#include "base/core/httpclient.h"

#include <QCoroTask>

#include <memory>

namespace dlo {
class HttpSignIn;
}

namespace dlo::rabbitmq {

struct ManagementSettings
{
    QUrl url = {}; //!< of the management UI, with any path prefix; a trailing "/api" or "#/..." is ignored
    QString vhost = QStringLiteral("/");
    QString user = {}; //!< empty: \c password is sent as a bearer token
    Secret password = {};
    TlsOptions tls = {};
    std::chrono::milliseconds timeout = std::chrono::seconds(30);
    std::shared_ptr<HttpSignIn> signIn = {}; //!< of the whole connection; null: only \c user and \c password are sent
};

//! Values of Error::code, besides those of HttpClient and jsonread. serverText is the server's reason.
namespace managementcode {
inline constexpr QLatin1StringView notManagementUser("not-management-user"); //!< Forbidden: the user has no tag
inline constexpr QLatin1StringView accessRefused("access-refused"); //!< Forbidden: vhost, queue or exchange
inline constexpr QLatin1StringView noSuchVhost("no-such-vhost"); //!< NotFound; or the user has no access to it
inline constexpr QLatin1StringView noSuchQueue("no-such-queue"); //!< NotFound
inline constexpr QLatin1StringView lavinMq("lavinmq"); //!< Malformed: the server is LavinMQ
inline constexpr QLatin1StringView notManagementApi("not-management-api"); //!< RouteMissing: wrong port or prefix
inline constexpr QLatin1StringView badName("name-not-in-url"); //!< Rejected: "", "." and ".." cannot be in a path
inline constexpr QLatin1StringView slashDecoded("slash-decoded"); //!< RouteMissing: a gateway turns %2F into "/"
} // namespace managementcode

//! The management HTTP API of one vhost. GUI thread; large responses are parsed on a worker.
class RabbitManagement
{
public:
    //! If a TLS file or the proxy setting is unusable, every call fails with the error of HttpClient::setTls().
    explicit RabbitManagement(ManagementSettings settings);
    ~RabbitManagement(); //!< calls close()
    Q_DISABLE_COPY_MOVE(RabbitManagement)

    [[nodiscard]] HttpClient &http(); //!< for its exchanged() signal
    void close(); //!< pending and later calls are Cancelled

    QCoro::Task<Result<Overview>> overview();
    //! As much as this user may read: the name, the nodes and, for administrators and policymakers, the ID.
    QCoro::Task<Result<BrokerIdentity>> identity(Overview overview);
    void setTimeout(std::chrono::milliseconds timeout); //!< for all later requests
    void setGuard(std::shared_ptr<IdentityGuard> guard); //!< for all later requests
    QCoro::Task<Result<UserFacts>> whoami();
    QCoro::Task<Result<std::optional<qint64>>> uptime(); //!< see management::parseUptime()
    QCoro::Task<Result<std::optional<qint64>>> uptimeOfAll(); //!< see management::parseUptimeOfAll()
    //! Only administrators may ask: Forbidden means unknown. A user without access to the vhost has empty patterns.
    QCoro::Task<Result<VhostPermissions>> permissions(QString user);
    QCoro::Task<Result<QStringList>> vhosts(); //!< those that the user can see
    //! The reason for a memory or disk alarm anywhere in the cluster; empty if there is none.
    QCoro::Task<Result<std::optional<QString>>> alarm();

    QCoro::Task<Result<std::vector<QueueFacts>>> queues(); //!< sorted by name; one request per 500 queues
    //! Never cached here, but the policy and the delivery limit are part of the server's statistics and lag with them.
    QCoro::Task<Result<QueueFacts>> queue(QString name);
    /*! Only the type and the ready and unacknowledged messages, whatever the statistics interval: as they are now in a
        classic queue, and as of the last tick (5 s) in a quorum queue. */
    QCoro::Task<Result<QueueFacts>> currentDepth(QString name);
    //! Who is reading the queue with this program. Empty if it has another consumer, or if that cannot be told.
    QCoro::Task<QStringList> readers(QString name);
    QCoro::Task<Result<Topology>> topology(); //!< queue names, exchanges and bindings as they are now
    //! Of each connection to the vhost. Without the monitoring tag, a user sees only their own.
    QCoro::Task<Result<QStringList>> clientProtocols();
    //! Goes back by \a age, or as far as the server's retention allows.
    QCoro::Task<Result<PastDepths>> depthSamples(QStringList queues, EpochMs age);

    //! Removes the ready messages. The server does not say how many. Streams cannot be purged.
    QCoro::Task<Result<void>> purge(QString queue);
    /*! Takes up to \a count messages and requeues them, which costs each a delivery on a quorum queue. Bodies are
        exact. Headers are not, because the API writes them as JSON: integers and timestamps (except in x-death) arrive
        as int64, floats as double, decimals as a double that may be wrong, and void and bytes as strings. Fingerprints
        may therefore differ from those of an AMQP delivery. Delivery::tag is empty. */
    QCoro::Task<Result<std::vector<Delivery>>> get(QString queue, int count);

private:
    struct State;
    std::shared_ptr<State> m_state;
};

} // namespace dlo::rabbitmq
