// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/kafkaserver.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkProxy>
#include <QProcess>
#include <QRandomGenerator>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;

namespace dlo::test {

namespace {

constexpr int kafkaCallTimeoutMs = 300'000;

void failKafkaCall(const QString &why)
{
    QTest::qFail(qPrintable(u"KafkaServer: "_s + why), __FILE__, __LINE__);
}

QJsonValue toBase64(const std::optional<QByteArray> &bytes)
{
    return bytes ? QJsonValue(QString::fromLatin1(bytes->toBase64())) : QJsonValue();
}

std::optional<QByteArray> fromBase64(const QJsonValue &text)
{
    if (!text.isString())
        return std::nullopt;
    return QByteArray::fromBase64(text.toString().toLatin1());
}

QJsonObject configToJson(const kafka::TopicConfig &config)
{
    QJsonObject object;
    for (const auto &[key, value] : config.asKeyValueRange())
        object.insert(key, value);
    return object;
}

QJsonObject recordToJson(const kafka::Record &record)
{
    QJsonArray headers;
    for (const kafka::RecordHeader &header : record.headers)
        headers.append(QJsonObject{{u"name"_s, QString::fromUtf8(header.name)}, {u"value"_s, toBase64(header.value)}});
    return {{u"partition"_s, record.partition < 0 ? QJsonValue() : QJsonValue(record.partition)},
            {u"timestamp"_s, record.timestamp ? QJsonValue(*record.timestamp) : QJsonValue()},
            {u"key"_s, toBase64(record.key)},
            {u"value"_s, toBase64(record.value)},
            {u"headers"_s, headers}};
}

kafka::Record recordFromJson(const QJsonValue &entry)
{
    kafka::Record record{.partition = entry[u"partition"].toInt(),
                         .offset = entry[u"offset"].toInteger(),
                         .timestamp = entry[u"timestamp"].toInteger(),
                         .key = fromBase64(entry[u"key"]),
                         .value = fromBase64(entry[u"value"])};
    const QJsonArray headers = entry[u"headers"].toArray();
    for (const auto &header : headers) {
        const QJsonObject fields = header.toObject();
        record.headers.push_back({fields[u"name"].toString().toUtf8(), fromBase64(fields[u"value"])});
    }
    return record;
}

} // namespace

KafkaServer::KafkaServer()
    : m_prefix(u"t%1-"_s.arg(QRandomGenerator::system()->bounded(100'000'000), 8, 10, '0'_L1))
{
    QFile file(qEnvironmentVariable("DLO_TEST_KAFKA"));
    if (!file.exists() || !file.open(QIODevice::ReadOnly)) {
        failKafkaCall(u"DLO_TEST_KAFKA does not name the server.json of a broker (docs/development/testing.md)"_s);
        return;
    }
    m_folder = QFileInfo(file).absolutePath();
    m_settings = QJsonDocument::fromJson(file.readAll()).object();
    if (!call("topics", {}).isArray())
        m_settings = {};
}

KafkaServer::~KafkaServer()
{
    resume();
    call("cleanUp", {});
}

QJsonValue KafkaServer::call(const char *method, const QJsonArray &arguments)
{
    if (!isRunning())
        return {};
    QTcpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(QHostAddress::LocalHost, port(u"fixturePort"));
    if (socket.waitForConnected(kafkaCallTimeoutMs)) {
        const QJsonArray request{m_prefix, QLatin1StringView(method), arguments};
        socket.write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
        while (socket.waitForReadyRead(kafkaCallTimeoutMs)) { }
    }
    const QJsonObject response = QJsonDocument::fromJson(socket.readAll()).object();
    if (!response.contains(u"result"))
        failKafkaCall(QLatin1StringView(method) + u": "_s + response[u"error"].toString(socket.errorString()));
    return response[u"result"];
}

QByteArray KafkaServer::token() const
{
    const auto part = [](const QJsonObject &object) {
        return QJsonDocument(object)
            .toJson(QJsonDocument::Compact)
            .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
    };
    return part({{u"alg"_s, u"none"_s}}) + '.'
        + part({{u"sub"_s, user()}, {u"exp"_s, QDateTime::currentSecsSinceEpoch() + 3600}}) + '.';
}

QString KafkaServer::bootstrap(Listener listener) const
{
    static constexpr std::array ports{u"plaintextPort", u"saslPort", u"mutualTlsPort", u"misadvertisedPort"};
    return u"127.0.0.1:%1"_s.arg(port(ports.at(std::to_underlying(listener))));
}

BrokerEndpoint KafkaServer::endpoint(Listener listener) const
{
    BrokerEndpoint result{.kind = u"kafka"_s, .url = QUrl(u"kafka://"_s + bootstrap(listener))};
    if (listener == Listener::SaslSsl || listener == Listener::MutualTls) {
        result.url.setScheme(u"kafkas"_s);
        result.tls.caFile = setting(u"caCertificate");
    }
    if (listener == Listener::SaslSsl) {
        result.credential = {.kind = CredentialKind::UserLogin, .user = user(), .secret = Secret(password().toUtf8())};
        result.options.insert(u"saslMechanism"_s, u"SCRAM-SHA-512"_s);
    }
    if (listener == Listener::MutualTls) {
        result.tls.clientCertificateFile = setting(u"clientCertificate");
        result.tls.clientKeyFile = setting(u"clientKey");
    }
    return result;
}

BrokerEndpoint KafkaServer::restrictedEndpoint() const
{
    BrokerEndpoint result = endpoint(Listener::SaslSsl);
    result.credential.user = restrictedUser();
    return result;
}

void KafkaServer::allow(const QString &resource, const QStringList &operations, const QString &type)
{
    call("allow", {type, resource, QJsonArray::fromStringList(operations), password()});
}

void KafkaServer::createTopic(const QString &topic, int partitions, const kafka::TopicConfig &config)
{
    call("createTopic", {topic, partitions, configToJson(config)});
}

void KafkaServer::deleteTopic(const QString &topic)
{
    call("deleteTopic", {topic});
}

void KafkaServer::recreateTopic(const QString &topic, int partitions, const kafka::TopicConfig &config)
{
    deleteTopic(topic);
    createTopic(topic, partitions, config);
}

void KafkaServer::setConfig(const QString &topic, const kafka::TopicConfig &config)
{
    call("setConfig", {topic, configToJson(config)});
}

kafka::TopicConfig KafkaServer::config(const QString &topic)
{
    const QJsonObject object = call("config", {topic}).toObject();
    kafka::TopicConfig values;
    for (auto it = object.begin(); it != object.end(); ++it)
        values.insert(it.key(), it->toString());
    return values;
}

QString KafkaServer::topicId(const QString &topic)
{
    return call("topicId", {topic}).toString();
}

QStringList KafkaServer::topics()
{
    return call("topics", {}).toVariant().toStringList();
}

std::vector<kafka::Produced> KafkaServer::produce(const QString &topic, const std::vector<kafka::Record> &records,
                                                  Transaction transaction)
{
    QJsonArray entries;
    for (const kafka::Record &record : records)
        entries.append(recordToJson(record));
    std::vector<kafka::Produced> places;
    for (const auto &entry : call("produce", {topic, entries, int(transaction)}).toArray()) {
        const kafka::Record record = recordFromJson(entry);
        places.push_back({record.partition, record.offset});
    }
    places.resize(records.size()); // so that a test can index it after a failure
    return places;
}

void KafkaServer::endTransaction(bool commit)
{
    call("endTransaction", {commit});
}

std::vector<kafka::Record> KafkaServer::withValues(const QByteArrayList &values, int partition)
{
    std::vector<kafka::Record> made;
    made.reserve(size_t(values.size()));
    for (const QByteArray &value : values)
        made.push_back({.partition = partition, .value = value});
    return made;
}

std::vector<kafka::Record> KafkaServer::numbered(int count, int partition)
{
    QByteArrayList values;
    for (int number = 0; number < count; ++number)
        values += "{\"n\":" + QByteArray::number(number) + '}';
    return withValues(values, partition);
}

std::vector<kafka::Record> KafkaServer::records(const QString &topic)
{
    std::vector<kafka::Record> all;
    for (const auto &entry : call("records", {topic}).toArray())
        all.push_back(recordFromJson(entry));
    return all;
}

QByteArrayList KafkaServer::values(const QString &topic)
{
    QByteArrayList all;
    for (const kafka::Record &record : records(topic))
        all += record.value.value_or(QByteArray());
    return all;
}

void KafkaServer::deleteRecordsBefore(const QString &topic, int partition, qint64 offset)
{
    call("deleteRecordsBefore", {topic, partition, offset});
}

void KafkaServer::commit(const QString &group, const QString &topic, int partition, qint64 offset)
{
    call("commit", {group, topic, partition, offset});
}

void KafkaServer::startConsumer(const QString &group, const QString &topic)
{
    call("startConsumer", {group, topic});
}

void KafkaServer::stopConsumers()
{
    call("stopConsumers", {});
}

QJsonObject KafkaServer::groups()
{
    return call("groups", {}).toObject();
}

void KafkaServer::restart(bool kill)
{
    runScript(kill ? QStringList{u"restart"_s, u"--kill"_s} : QStringList{u"restart"_s});
}

void KafkaServer::kill()
{
    m_killed = true;
    runScript({u"stop"_s, u"--kill"_s});
}

void KafkaServer::resume()
{
    if (std::exchange(m_killed, false))
        runScript({u"resume"_s});
}

void KafkaServer::runScript(const QStringList &arguments)
{
    QProcess process;
    process.start(u"python3"_s, QStringList{u"-B"_s, setting(u"script")} + arguments << m_folder);
    if (!process.waitForFinished(kafkaCallTimeoutMs) || process.exitCode() != 0)
        failKafkaCall(QString::fromUtf8(process.readAllStandardError()));
}

} // namespace dlo::test
