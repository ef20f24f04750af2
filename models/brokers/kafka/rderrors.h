// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/kafka/kafkasettings.h"
#include "brokers/kafka/transporterrors.h"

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
    out; only its debug log reports each attempt, and which broker it was for. Any thread. */
class BrokerHealth
{
public:
    using Clock = std::chrono::steady_clock;

    explicit BrokerHealth(const KafkaSettings &settings);

    void noteLog(int level, QByteArrayView facility, const char *line);
    //! Precedes the log line of the failed handshake, which lacks the reason.
    void noteCertificate(const QString &address, Error refusal);

    //! Set if every broker has failed, one of them after \a since, so that waiting is pointless.
    [[nodiscard]] std::optional<Error> outage(Clock::time_point since) const;
    //! The likely cause of a timeout: the last failure of a broker that is still down, or else a plain timeout.
    [[nodiscard]] Error explainTimeout() const;
    [[nodiscard]] bool wasConnected() const;
    //! False until a broker has been reached.
    [[nodiscard]] bool canListGroups() const { return m_canListGroups; }
    //! The ID of the advertised broker that is most likely to answer; empty until the bootstrap server has answered.
    [[nodiscard]] std::optional<int> bestBroker() const;

private:
    struct Node
    {
        bool isAdvertised = false;
        int id = -1;
        bool wasUp = false;
        int failures = 0; //!< in a row
        QSet<QString> reasons = {}; //!< of those failures; each names the IP address that was tried
        Clock::time_point failedAt = {};
        Error failure = {};
        std::optional<Error> certificate = std::nullopt;
        QSet<QString> closedAddresses = {}; //!< reasons of the attempts that reached nothing since one was answered

        void record(Error error);
    };
    [[nodiscard]] std::optional<Error> classify(const QString &address, Node &node, const QString &text) const;
    [[nodiscard]] bool hasMetadata() const { return m_bootstrappedAt.has_value(); }
    [[nodiscard]] std::optional<Error> mainFailure() const;

    QStringList m_bootstrap;
    bool m_isEncrypted;
    std::atomic<bool> m_canListGroups = false;
    mutable std::mutex m_mutex;
    std::optional<Clock::time_point> m_bootstrappedAt;
    std::map<QString, Node> m_nodes; //!< by host:port
};

} // namespace dlo::kafka
