// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/clusterwatch.h"
#include "brokers/kafka/kafkasettings.h"
#include "brokers/kafka/transporterrors.h"
#include "base/core/dialer.h"

#include <librdkafka/rdkafka.h>

#include <QSet>

#include <atomic>
#include <map>
#include <mutex>

namespace dlo::kafka {

[[nodiscard]] Error transportError(ErrorKind kind, QLatin1StringView code, const QString &serverText = {});
//! \a text replaces librdkafka's description of \a code.
[[nodiscard]] Error rdError(rd_kafka_resp_err_t code, const char *text = nullptr);
[[nodiscard]] Error rdError(const rd_kafka_error_t *error);

/*! Why a client cannot reach its brokers. librdkafka retries a failed connection silently, and the request just times
    out; only its debug log reports each attempt, and which broker it was for. The same goes for the cluster ID in each
    Metadata response. Any thread. */
class BrokerHealth
{
public:
    using Clock = std::chrono::steady_clock;

    explicit BrokerHealth(const KafkaSettings &settings,
                          std::shared_ptr<ClusterWatch> cluster = std::make_shared<ClusterWatch>());

    void noteLog(int level, QByteArrayView facility, const char *line);
    //! Why we refused a certificate or an attempt to connect. Precedes the log line, which lacks the reason.
    void noteRefusal(const QString &address, Error refusal);

    //! A broker has reported the expected ID.
    [[nodiscard]] bool hasClusterId() const { return m_hasClusterId; }
    //! Set for good once an address has led to another cluster. Nothing that the client returns can be trusted then.
    [[nodiscard]] std::optional<Error> otherCluster() const;
    [[nodiscard]] bool hasConnection() const { return m_connections > 0; }
    //! At any time so far.
    [[nodiscard]] bool hasLostConnection() const { return m_hasLostConnection; }

    //! Set if waiting is pointless: otherCluster(), or every broker has failed, one of them after \a since.
    [[nodiscard]] std::optional<Error> outage(Clock::time_point since) const;
    //! Set while one broker cannot be reached.
    [[nodiscard]] std::optional<Error> failureOf(const HostPort &broker) const;
    //! The likely cause of a timeout: the last failure of a broker that is still down, or else a plain timeout.
    [[nodiscard]] Error explainTimeout() const;
    [[nodiscard]] bool wasConnected() const;
    //! False until a broker has been reached.
    [[nodiscard]] bool canListGroups() const { return m_canListGroups; }
    [[nodiscard]] bool mayHaveStreamsGroups() const { return m_mayHaveStreamsGroups; }
    //! The ID of the advertised broker that is most likely to answer; empty until the bootstrap server has answered.
    [[nodiscard]] std::optional<int> bestBroker() const;

    std::atomic_int secret = 0; //!< the number of the password or token that the client has, see RejectedLogins

private:
    struct Node
    {
        bool isAdvertised = false;
        int id = -1;
        bool wasUp = false;
        bool isOfCluster = false; //!< it reported the expected ID
        int failures = 0; //!< in a row
        QSet<QString> reasons = {}; //!< of those failures; each names the IP address that was tried
        Clock::time_point failedAt = {};
        Error failure = {};
        std::optional<Error> refusal = std::nullopt;
        bool mayHaveOtherIp = false; //!< than that of the last failure
        QSet<QString> closedAddresses = {}; //!< reasons of the attempts that reached nothing since one was answered

        void record(Error error);
        [[nodiscard]] bool isDown() const;
    };
    void noteState(Node &node, const QString &text);
    void noteFailure(const QString &address, Node &node, const QString &text);
    void noteClusterId(const QString &address, Node &node, const QString &clusterId);
    [[nodiscard]] bool isBootstrap(const QString &address) const;
    [[nodiscard]] Error explained(const Node &node) const;
    [[nodiscard]] Error withMapping(Error error) const;
    [[nodiscard]] std::optional<Error> classify(const QString &address, Node &node, const QString &text) const;
    [[nodiscard]] bool hasMetadata() const { return m_bootstrappedAt.has_value(); }
    [[nodiscard]] std::optional<Error> mainFailure() const;

    QStringList m_bootstrap;
    bool m_isEncrypted;
    Dialer m_dialer;
    std::shared_ptr<ClusterWatch> m_cluster;
    std::atomic<bool> m_hasClusterId = false;
    std::atomic<bool> m_hasLostConnection = false;
    std::atomic<bool> m_hasOtherCluster = false; //!< spares the lock for each fetched record
    std::atomic<int> m_connections = 0;
    std::atomic<bool> m_canListGroups = false;
    std::atomic<bool> m_mayHaveStreamsGroups = false;
    mutable std::mutex m_mutex;
    std::optional<Clock::time_point> m_bootstrappedAt;
    std::optional<Error> m_otherCluster;
    std::map<QString, Node> m_nodes; //!< by host:port
};

} // namespace dlo::kafka
