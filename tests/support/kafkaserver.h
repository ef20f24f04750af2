// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/kafka/kafkavalues.h"

#include <QJsonObject>

namespace dlo::test {

/*! The real Kafka that $DLO_TEST_KAFKA describes (kafka_server.py). Other tests use it at the same time, so take every
    topic and group name from name(). They are deleted with this object. It works through Kafka's Java client
    (KafkaFixture.java). Every call blocks until the broker has done it, and a call that fails, fails the test.
    The broker creates a missing topic for any client that allows it; this fixture never does. */
class KafkaServer
{
public:
    enum class Listener : std::uint8_t
    {
        Plaintext, //!< no login, every permission
        SaslSsl, //!< SCRAM-SHA-256, SCRAM-SHA-512 and PLAIN as user(); OAUTHBEARER with token()
        MutualTls, //!< requires the client certificate
        Misadvertised //!< plaintext; advertises the closed port "closedPort"
    };
    enum class Transaction : std::uint8_t
    {
        None,
        Commit,
        Abort,
        Open //!< until endTransaction()
    };

    KafkaServer();
    ~KafkaServer();
    Q_DISABLE_COPY_MOVE(KafkaServer)

    [[nodiscard]] bool isRunning() const { return !m_settings.isEmpty(); }
    [[nodiscard]] QString prefix() const { return m_prefix; } //!< like "t12345678-"
    [[nodiscard]] QString name(const QString &suffix) const { return m_prefix + suffix; }
    [[nodiscard]] QString user() const { return setting(u"user"); } //!< has every permission
    [[nodiscard]] QString password() const { return setting(u"password"); }
    [[nodiscard]] QByteArray token() const; //!< an unsigned JWT for user()
    /*! "host", "clusterId", "caCertificate", "otherCaCertificate" (it signed nothing), "clientCertificate",
        "clientKey" or "encryptedClientKey" (with password()). The certificate of the broker names only 127.0.0.1. */
    [[nodiscard]] QString setting(QStringView key) const { return m_settings.value(key).toString(); }
    //! "plaintextPort", "saslPort", "mutualTlsPort", "misadvertisedPort" or "closedPort"
    [[nodiscard]] quint16 port(QStringView key) const { return static_cast<quint16>(m_settings.value(key).toInt()); }
    [[nodiscard]] QString bootstrap(Listener listener = Listener::Plaintext) const; //!< "127.0.0.1:port"
    //! Ready to connect. SaslSsl uses SCRAM-SHA-512.
    [[nodiscard]] BrokerEndpoint endpoint(Listener listener = Listener::Plaintext) const;

    //! A SCRAM user with password() and only what allow() has granted. It exists after the first allow().
    [[nodiscard]] QString restrictedUser() const { return name(QStringLiteral("user")); }
    [[nodiscard]] BrokerEndpoint restrictedEndpoint() const;
    /*! Replaces what restrictedUser() may do with a "TOPIC" or "GROUP": "READ", "WRITE", "DESCRIBE",
        "DESCRIBE_CONFIGS", "CREATE". Kafka lets READ and WRITE imply DESCRIBE. prefix() stands for all of this test's.
     */
    void allow(const QString &resource, const QStringList &operations, const QString &type = QStringLiteral("TOPIC"));

    void createTopic(const QString &topic, int partitions = 1, const kafka::TopicConfig &config = {});
    void deleteTopic(const QString &topic);
    void recreateTopic(const QString &topic, int partitions = 1, const kafka::TopicConfig &config = {});
    void setConfig(const QString &topic, const kafka::TopicConfig &config);
    [[nodiscard]] kafka::TopicConfig config(const QString &topic);
    [[nodiscard]] QString topicId(const QString &topic);
    [[nodiscard]] QStringList topics(); //!< those with prefix(), sorted

    //! Partition -1 is chosen by the Java client. A transaction's marker takes one more offset in each partition.
    std::vector<kafka::Produced> produce(const QString &topic, const std::vector<kafka::Record> &records,
                                         Transaction transaction = Transaction::None);
    void endTransaction(bool commit);
    [[nodiscard]] static std::vector<kafka::Record> withValues(const QByteArrayList &values, int partition = 0);
    //! The values {"n":0}, {"n":1}...
    [[nodiscard]] static std::vector<kafka::Record> numbered(int count, int partition = 0);
    [[nodiscard]] std::vector<kafka::Record> records(const QString &topic); //!< committed; by partition, then offset
    [[nodiscard]] QByteArrayList values(const QString &topic); //!< of records()
    //! Moves the first offset, as retention does.
    void deleteRecordsBefore(const QString &topic, int partition, qint64 offset);

    //! Creates an empty group, or moves its offset.
    void commit(const QString &group, const QString &topic, int partition, qint64 offset);
    //! Adds a member that is assigned the topic but neither reads nor commits, until stopConsumers().
    void startConsumer(const QString &group, const QString &topic);
    void stopConsumers();
    //! Every group, whatever its name, with an offset or assignment in a topic with prefix():
    //! {"group": {"members": 0, "offsets": {"topic:0": 5}}}
    [[nodiscard]] QJsonObject groups();

    //! Any public method of KafkaFixture.java.
    QJsonValue call(const char *method, const QJsonArray &arguments);

    // Only for tests named tst_kafkalivefault*, which have the broker to themselves.
    void restart(bool kill = false); //!< returns when it is back
    void kill();
    void resume(); //!< the destructor does it too

private:
    void runScript(const QStringList &arguments);

    bool m_killed = false;
    QString m_folder;
    QString m_prefix;
    QJsonObject m_settings;
};

} // namespace dlo::test
