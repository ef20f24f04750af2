// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/rdclient.h"

#include "base/core/tlsfiles.h"
#include "base/platform/processes.h"
#include "base/platform/sockets.h"

#include <QSslKey>

#include <openssl/x509.h>

#include <array>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

using RdProperties = std::vector<std::pair<const char *, QByteArray>>;

RdProperties rdCommonProperties(const KafkaSettings &settings, const QStringList &bootstrap)
{
    const QByteArray protocol = settings.encrypted ? "ssl" : "plaintext";
    return {{"bootstrap.servers", bootstrap.join(u',').toUtf8()},
            {"client.id", settings.clientId.toUtf8()},
            {"security.protocol", settings.sasl == SaslMode::None ? protocol : QByteArray("sasl_" + protocol)},
            {"allow.auto.create.topics", "false"},
            {"topic.metadata.propagation.max.ms", "0"}, // a missing topic is an error at once
            {"enable.metrics.push", "false"},
            {"socket.nagle.disable", "true"},
            {"socket.keepalive.enable", "true"},
            {"socket.connection.setup.timeout.ms", QByteArray::number(qint64(connectTimeout(settings).count()))},
            {"broker.address.ttl", "0"}, // every attempt passes RdGate
            {"reconnect.backoff.ms", "20"},
            {"reconnect.backoff.max.ms", "1000"},
            {"debug", "broker,feature,metadata"}, // for BrokerHealth
            {"log.thread.name", "false"}};
}

RdProperties rdConsumerProperties(RdRole role, int fetchBytes)
{
    if (role == RdRole::ClusterCheck) // connects, and asks for the brokers, without a request
        return {{"enable.sparse.connections", "false"}};
    if (role == RdRole::Admin)
        return {{"topic.blacklist", ".*"}};
    return {{"isolation.level", "read_committed"},
            {"topic.metadata.refresh.interval.ms", "-1"}, // each request describes its topic; see RdRole
            {"metadata.max.age.ms", "60000"},
            {"check.crcs", "true"},
            {"enable.partition.eof", "true"},
            {"auto.offset.reset", "error"},
            {"enable.auto.commit", "false"},
            {"enable.auto.offset.store", "false"},
            // The records exist already, and a long poll would delay the next fetch on this connection.
            {"fetch.wait.max.ms", "5"},
            {"fetch.queue.backoff.ms", "2"},
            {"fetch.error.backoff.ms", "50"},
            {"fetch.max.bytes", QByteArray::number(fetchBytes)},
            {"message.max.bytes", QByteArray::number(fetchBytes)}, // may not be larger; limits no read
            {"queued.max.messages.kbytes", "6144"}, // what is prefetched beyond the end of a range is wasted
            {"queued.min.messages", "20000"},
            {"receive.message.max.bytes", "268435456"}};
}

RdProperties rdProducerProperties()
{
    return {
        {"enable.idempotence", "true"},      {"acks", "all"},
        {"partitioner", "murmur2_random"},   {"linger.ms", "0"}, // records still batch while a request is being written
        {"message.max.bytes", "1000000000"}, // the broker decides
        {"message.timeout.ms", "0"}}; // RdProducer has the timeout
}

RdProperties rdSaslProperties(const KafkaSettings &settings)
{
    const auto withPassword = [&settings](const char *mechanism) -> RdProperties {
        return {{"sasl.mechanism", mechanism},
                {"sasl.username", settings.credential.user.toUtf8()},
                {"sasl.password", settings.credential.secret.reveal().toByteArray()}};
    };
    switch (settings.sasl) {
    case SaslMode::None:
        return {};
    case SaslMode::Plain:
        return withPassword("PLAIN");
    case SaslMode::ScramSha256:
        return withPassword("SCRAM-SHA-256");
    case SaslMode::ScramSha512:
        return withPassword("SCRAM-SHA-512");
    case SaslMode::Token:
    case SaslMode::Oidc:
    case SaslMode::MskIam:
        break;
    }
    return {{"sasl.mechanism", "OAUTHBEARER"}};
}

Result<RdProperties> rdTlsProperties(const KafkaSettings &settings)
{
    if (!settings.encrypted)
        return {};
    const auto files = loadTls(settings.tls);
    if (!files)
        return fail(files.error());
    const auto pemOf = [](const QList<QSslCertificate> &certificates) {
        QByteArray pem;
        for (const QSslCertificate &each : certificates)
            pem += each.toPem();
        return pem;
    };
    // Qt finds the system's CAs on every distribution; the paths compiled into a bundled OpenSSL fit only one.
    const auto authorities
        = hasOwnAuthorities(settings.tls) ? files->caCertificates() : QSslConfiguration::systemCaCertificates();
    const QByteArray pem = pemOf(authorities);
    RdProperties properties{{"ssl.endpoint.identification.algorithm", "https"}};
    if (!pem.isEmpty())
        properties.emplace_back("ssl.ca.pem", pem);
    if (!files->privateKey().isNull()) {
        properties.emplace_back("ssl.certificate.pem", pemOf(files->localCertificateChain()));
        properties.emplace_back("ssl.key.pem", files->privateKey().toPem());
    }
    return properties;
}

void rdLog(const rd_kafka_t *handle, int level, const char *facility, const char *line)
{
    if (auto *client = handle != nullptr ? static_cast<RdClient *>(rd_kafka_opaque(handle)) : nullptr)
        client->health().noteLog(level, facility, line);
}

void rdThrottle(rd_kafka_t *, const char *, int32_t, int throttleMs, void *client)
{
    static_cast<RdClient *>(client)->noteThrottle(std::chrono::milliseconds(throttleMs));
}

//! librdkafka keeps the broker's own name for SNI and the certificate check. Without a host, it gives a result back.
int rdResolve(const char *host, const char *port, const addrinfo *, addrinfo **result, void *client)
{
    if (host == nullptr) {
        platform::freeAddressInfo(*result);
        return 0;
    }
    const HostPort broker = HostPort::of(QString::fromUtf8(host), QByteArrayView(port).toUShort());
    const HostPort address = static_cast<RdClient *>(client)->gate().admit(broker).value_or(HostPort());
    return platform::makeAddressInfo(address.host, address.port, result);
}

//! Keeps OpenSSL's verdict, and notes its reason.
int rdVerify(rd_kafka_t *, const char *address, int32_t, int *reason, int, const char *der, size_t size, char *, size_t,
             void *client)
{
    // The chain ends at a trusted CA that is no root, which is enough for Java. OpenSSL goes on to check the rest.
    if (*reason == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT)
        *reason = X509_V_OK;
    if (*reason == X509_V_OK)
        return 1;
    if (*reason == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY || *reason == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN)
        platform::requestRootCertificate({der, qsizetype(size)});
    const bool isName = *reason == X509_V_ERR_HOSTNAME_MISMATCH || *reason == X509_V_ERR_IP_ADDRESS_MISMATCH;
    const QString broker = QString::fromUtf8(address);
    const QString text = broker + u": "_s + QString::fromUtf8(X509_verify_cert_error_string(*reason)) + u'\n'
        + describeRefusal({}, QSslCertificate(QByteArray(der, qsizetype(size)), QSsl::Der));
    static_cast<RdClient *>(client)->health().noteRefusal(
        broker, transportError(ErrorKind::Tls, isName ? errors::tlsHostName : errors::tlsUntrusted, text));
    return 0;
}

bool rdTakesPassword(SaslMode mode)
{
    return mode == SaslMode::Plain || mode == SaslMode::ScramSha256 || mode == SaslMode::ScramSha512;
}

std::unexpected<Error> rdBadSettings(const char *reason)
{
    return fail(transportError(ErrorKind::Rejected, errors::badSettings, QString::fromUtf8(reason)));
}

} // namespace

RdClient::RdClient(RdContext &context, RdRole role)
    : m_health(context.settings, context.cluster)
    , m_gate(context.weak_from_this(), role, m_health)
    , m_quota(role == RdRole::Producer ? context.writeQuota : context.readQuota)
    , m_fetchBytes(m_quota->fetchBytes())
{
    m_health.secret = context.secretNumber();
}

Result<std::shared_ptr<RdClient>> RdClient::create(RdContext &context, RdRole role, const QStringList &bootstrap)
{
    const KafkaSettings settings = context.currentSettings();
    if (bootstrap.isEmpty())
        return rdBadSettings("no bootstrap server");
    const auto tls = rdTlsProperties(settings);
    if (!tls)
        return fail(tls.error());
    // rd_kafka_destroy() joins threads, so it never runs on the thread that happens to drop the client.
    std::shared_ptr<RdClient> client(new RdClient(context, role), [](RdClient *dropped) {
        dropped->m_gate.close();
        runBlocking([dropped] { delete dropped; });
    });
    std::array<char, 512> reason{};
    const auto type = role == RdRole::Producer ? RD_KAFKA_PRODUCER : RD_KAFKA_CONSUMER;
    RdOwned<rd_kafka_conf_t, rd_kafka_conf_destroy> conf(rd_kafka_conf_new());
    for (const RdProperties &properties :
         {rdCommonProperties(settings, bootstrap), rdSaslProperties(settings), *tls,
          type == RD_KAFKA_PRODUCER ? rdProducerProperties() : rdConsumerProperties(role, client->m_fetchBytes)}) {
        for (const auto &[name, value] : properties) {
            if (rd_kafka_conf_set(conf.get(), name, value.constData(), reason.data(), reason.size())
                != RD_KAFKA_CONF_OK)
                return rdBadSettings(reason.data());
        }
    }
    rd_kafka_conf_set_opaque(conf.get(), client.get());
    rd_kafka_conf_set_resolve_cb(conf.get(), rdResolve);
    rd_kafka_conf_set_log_cb(conf.get(), rdLog);
    rd_kafka_conf_set_throttle_cb(conf.get(), rdThrottle);
    if (settings.encrypted)
        rd_kafka_conf_set_ssl_cert_verify_cb(conf.get(), rdVerify);
    if (type == RD_KAFKA_PRODUCER)
        rd_kafka_conf_set_events(conf.get(), RD_KAFKA_EVENT_DR);
    rd_kafka_conf_t *const given = conf.release();
    client->m_handle.reset(rd_kafka_new(type, given, reason.data(), reason.size()));
    platform::clearLoaderError(); // from Cyrus SASL's plug-ins
    if (!client->m_handle) {
        conf.reset(given);
        return rdBadSettings(reason.data());
    }
    return client;
}

Result<void> RdClient::useToken(const OAuthToken &token, const QMap<QString, QString> &extensions)
{
    if (m_tokenRenewAt == token.renewAt)
        return {};
    QByteArrayList texts;
    for (const auto &[name, value] : extensions.asKeyValueRange())
        texts << name.toUtf8() << value.toUtf8();
    std::vector<const char *> pairs;
    for (const QByteArray &text : std::as_const(texts))
        pairs.push_back(text.constData());
    std::array<char, 512> reason{};
    if (rd_kafka_oauthbearer_set_token(handle(), token.value.reveal().toByteArray().constData(), token.expiresAt, "",
                                       pairs.data(), pairs.size(), reason.data(), reason.size())
        != RD_KAFKA_RESP_ERR_NO_ERROR)
        return rdBadSettings(reason.data());
    m_tokenRenewAt = token.renewAt;
    return {};
}

bool RdClient::knows(const QString &topic) const
{
    const std::scoped_lock lock(m_mutex);
    return !m_described.value(topic).hasExpired();
}

void RdClient::noteDescribed(const QString &topic)
{
    const std::scoped_lock lock(m_mutex);
    m_described.insert(topic, QDeadlineTimer(std::chrono::seconds(5)));
}

void RdContext::setToken(OAuthToken token)
{
    const std::scoped_lock lock(m_mutex);
    const bool isNew = m_token && m_token->value.reveal() != token.value.reveal();
    m_secretNumber += isNew ? 1 : 0;
    if (isNew && rdTakesPassword(settings.sasl)) {
        ++m_generation; // a client keeps the password that it was made with
        m_admins.clear();
        m_consumers.clear();
    }
    m_token = std::move(token);
}

Result<void> RdContext::authorize(RdClient &client)
{
    std::unique_lock lock(m_mutex);
    const auto token = m_token;
    const int number = m_secretNumber;
    lock.unlock();
    if (!token || rdTakesPassword(settings.sasl))
        return {};
    return client.useToken(*token, settings.extensions).transform([&] { client.health().secret = number; });
}

KafkaSettings RdContext::currentSettings()
{
    KafkaSettings current = settings;
    if (const std::scoped_lock lock(m_mutex); m_token && rdTakesPassword(settings.sasl))
        current.credential.secret = m_token->value;
    return current;
}

Result<std::shared_ptr<RdClient>> RdContext::newClient(RdRole role)
{
    if (calls->isClosed())
        return fail(closedError());
    auto client = RdClient::create(*this, role, settings.bootstrap);
    if (client)
        (*client)->generation = m_generation;
    return client;
}

void RdContext::noteTopic(const TopicInfo &info)
{
    const std::scoped_lock lock(m_mutex);
    const auto known = m_topics.constFind(info.topic.name);
    if (known != m_topics.cend() && (known->first.topic != info.topic || known->first.partitions != info.partitions)) {
        ++m_generation;
        m_admins.erase(RdRole::Consumer);
        m_consumers.clear();
    }
    m_topics.insert(info.topic.name, {info, QDeadlineTimer::current()});
}

void RdContext::noteRoundTrip(std::chrono::milliseconds duration)
{
    const std::scoped_lock lock(m_mutex);
    if (m_fastestMs < 0 || duration.count() < m_fastestMs)
        m_fastestMs = duration.count();
}

bool RdContext::isFar() const
{
    constexpr qint64 farMs = 10;
    return m_fastestMs >= farMs;
}

std::optional<TopicInfo> RdContext::recentTopic(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    const auto known = m_topics.constFind(name);
    if (!isFar() || known == m_topics.cend() || (known->second + 4 * m_fastestMs).hasExpired())
        return std::nullopt;
    return known->first;
}

void RdContext::noteOtherGroups(const QStringList &names)
{
    const std::scoped_lock lock(m_mutex);
    m_otherGroups = names;
    m_otherGroupsValid.setRemainingTime(std::chrono::minutes(1));
}

std::optional<QStringList> RdContext::recentOtherGroups()
{
    const std::scoped_lock lock(m_mutex);
    return m_otherGroupsValid.hasExpired() ? std::nullopt : std::optional(m_otherGroups);
}

Result<std::shared_ptr<RdClient>> RdContext::admin(RdRole role)
{
    const std::scoped_lock creating(m_creatingAdmin);
    std::unique_lock lock(m_mutex);
    m_wasAdminUsed = true;
    if (m_admins.contains(role) && !m_admins[role]->health().otherCluster())
        return m_admins[role];
    lock.unlock();
    if (role == RdRole::Consumer) // nobody was connected to the leaders
        ++cluster->interruptions;
    auto client = newClient(role);
    lock.lock();
    if (client && !calls->isClosed())
        m_admins[role] = *client;
    return client;
}

void RdContext::retireAdmin(const std::shared_ptr<RdClient> &client)
{
    const std::scoped_lock lock(m_mutex);
    if (std::ranges::contains(m_admins | std::views::values, client))
        m_admins.clear();
    std::erase_if(m_consumers, [](const auto &idle) { return idle->health().hasLostConnection(); });
}

Result<std::shared_ptr<RdClient>> RdContext::takeConsumer()
{
    std::unique_lock lock(m_mutex);
    std::erase_if(m_consumers,
                  [](const auto &idle) { return idle->health().otherCluster() || idle->fetchesTooMuch(); });
    if (m_consumers.empty()) {
        lock.unlock();
        return newClient(RdRole::Consumer);
    }
    auto client = std::move(m_consumers.back());
    m_consumers.pop_back();
    return client;
}

void RdContext::returnConsumer(std::shared_ptr<RdClient> client)
{
    constexpr std::size_t maxIdle = 16;
    const std::scoped_lock lock(m_mutex);
    m_wasConsumerUsed = true;
    if (!calls->isClosed() && isCurrent(*client) && m_consumers.size() < maxIdle)
        m_consumers.push_back(std::move(client));
}

void RdContext::dropIdle()
{
    const std::scoped_lock lock(m_mutex);
    if (!std::exchange(m_wasAdminUsed, false) || calls->isClosed())
        m_admins.clear();
    if (!std::exchange(m_wasConsumerUsed, false) || calls->isClosed())
        m_consumers.clear();
    else if (m_consumers.size() > 1)
        m_consumers.erase(m_consumers.begin());
}

std::optional<Error> RdWait::interruption(const RdClient &client) const
{
    if (m_calls->isClosed())
        return closedError();
    rd_kafka_poll(client.handle(), 0); // calls rdThrottle()
    if (m_timeout.remaining(mostThrottled).count() > 0)
        return client.health().outage(m_timeout.start());
    Error cause = client.health().explainTimeout();
    if (cause.kind == ErrorKind::Timeout && throttled() > mostThrottled)
        return transportError(ErrorKind::Timeout, errors::quota);
    return cause;
}

int RdWait::remainingMs() const
{
    const auto remaining = std::chrono::ceil<std::chrono::milliseconds>(m_timeout.remaining(mostThrottled));
    return int(std::max<qint64>(remaining.count(), 1));
}

} // namespace dlo::kafka
