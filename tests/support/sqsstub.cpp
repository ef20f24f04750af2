// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/sqsstub.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTcpSocket>
#include <QTimer>

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace dlo::test {

namespace {

QString md5(const QString &text)
{
    return QString::fromLatin1(QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Md5).toHex());
}

QString nameOf(const QJsonObject &body)
{
    return body["QueueUrl"_L1].toString().section(u'/', -1);
}

QString withoutBatch(const QString &operation)
{
    return operation.endsWith(u"Batch") ? operation.chopped(5) : operation;
}

bool isInFlight(const SqsStub::Message &message, QDeadlineTimer now)
{
    return message.elsewhere || (message.hiddenUntil > now && !message.handle.isEmpty());
}

qsizetype countInFlight(const SqsStub::Queue &queue)
{
    const auto now = QDeadlineTimer::current();
    return std::ranges::count_if(queue.messages, [now](const auto &message) { return isInFlight(message, now); });
}

//! A handle ends with the place its message had, which saves searching a deep queue.
auto withHandle(SqsStub::Queue &queue, const QString &handle)
{
    const auto place = handle.section(u'-', -1).toLongLong();
    if (place < qsizetype(queue.messages.size()) && queue.messages[size_t(place)].handle == handle)
        return queue.messages.begin() + place;
    return std::ranges::find(queue.messages, handle, &SqsStub::Message::handle);
}

QJsonObject asReceived(const SqsStub::Message &message)
{
    QJsonObject system{{"ApproximateReceiveCount"_L1, QString::number(message.received)},
                       {"SentTimestamp"_L1, QString::number(message.sentAt)},
                       {"DeadLetterQueueSourceArn"_L1, message.source}};
    if (!message.group.isEmpty())
        system["MessageGroupId"_L1] = message.group;
    if (!message.trace.isEmpty())
        system["AWSTraceHeader"_L1] = message.trace;
    return {{"MessageId"_L1, message.id}, {"ReceiptHandle"_L1, message.handle},
            {"Body"_L1, message.body},    {"MD5OfBody"_L1, md5(message.body)},
            {"Attributes"_L1, system},    {"MessageAttributes"_L1, message.attributes}};
}

} // namespace

SqsStub::SqsStub()
{
    connect(&m_server, &QTcpServer::newConnection, this, [this] {
        while (auto *socket = m_server.nextPendingConnection()) {
            const auto buffer = std::make_shared<QByteArray>();
            connect(socket, &QTcpSocket::readyRead, this, [this, socket, buffer] { read(socket, buffer.get()); });
            connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
        }
    });
    m_server.listen(QHostAddress::LocalHost);
}

QUrl SqsStub::url() const
{
    return QUrl(u"http://127.0.0.1:%1"_s.arg(m_server.serverPort()));
}

QString SqsStub::arn(const QString &name)
{
    return u"arn:aws:sqs:us-east-1:111122223333:"_s + name;
}

SqsStub::Queue &SqsStub::add(const QString &name, const QString &deadLetterQueue, int maxReceiveCount)
{
    Queue queue{.name = name};
    if (!deadLetterQueue.isEmpty()) {
        const QJsonObject policy{{"deadLetterTargetArn"_L1, arn(deadLetterQueue)},
                                 {"maxReceiveCount"_L1, maxReceiveCount}};
        queue.attributes["RedrivePolicy"_L1] = QString::fromUtf8(QJsonDocument(policy).toJson(QJsonDocument::Compact));
    }
    return m_queues[name] = queue;
}

void SqsStub::put(const QString &queue, const QString &id, const QString &body, const QString &group)
{
    m_queues[queue].messages.push_back({.id = id, .body = body, .group = group, .source = arn(u"orders"_s)});
}

qsizetype SqsStub::hidden(const QString &queue) const
{
    return std::ranges::count_if(m_queues[queue].messages, [](const Message &message) {
        return !message.elsewhere && !message.handle.isEmpty() && !message.hiddenUntil.hasExpired();
    });
}

void SqsStub::fault(const QString &operation, const Fault &fault, int times)
{
    for (int i = 0; i < times; ++i)
        m_faults[operation].push_back(fault);
}

SqsStub::Fault SqsStub::error(const QByteArray &type, const QByteArray &status, const QByteArray &fields)
{
    return {
        .status = status, .body = R"({"__type":"com.amazonaws.sqs#)" + type + R"(","message":"no"})", .fields = fields};
}

QStringList SqsStub::operations() const
{
    QStringList operations;
    for (const auto &request : m_requests)
        operations += request.operation;
    return operations;
}

void SqsStub::read(QTcpSocket *socket, QByteArray *buffer)
{
    *buffer += socket->readAll();
    for (;;) {
        const auto end = buffer->indexOf("\r\n\r\n");
        if (end < 0)
            return;
        Request request;
        for (const auto &line : buffer->left(end).split('\n')) {
            if (const auto colon = line.indexOf(':'); colon > 0)
                request.headers.insert(line.left(colon).toLower(), line.mid(colon + 1).trimmed());
        }
        const auto length = request.headers.value("content-length").toLongLong();
        if (buffer->size() < end + 4 + length)
            return;
        request.body = QJsonDocument::fromJson(buffer->mid(end + 4, length)).object();
        request.operation = QString::fromLatin1(request.headers.value("x-amz-target")).section(u'.', 1);
        if (buffer->mid(end + 4, length).startsWith("Action=GetCallerIdentity&"))
            request.operation = u"GetCallerIdentity"_s;
        const auto key = request.headers.value("authorization").split('=').value(1).split('/').value(0);
        request.account = accounts.value(key, u"111122223333"_s);
        buffer->remove(0, end + 4 + length);
        m_requests.push_back(request);
        serve(socket, request);
    }
}

void SqsStub::serve(QTcpSocket *socket, const Request &request)
{
    if (before)
        before(request);
    const bool ofEntries = request.operation.endsWith(u"Batch") && m_faults[request.operation].empty();
    auto &faults = m_faults[ofEntries ? withoutBatch(request.operation) : request.operation];
    if (!faults.empty()) {
        const auto fault = faults.front();
        for (auto n = ofEntries ? request.body["Entries"_L1].toArray().size() : 1; n > 0 && !faults.empty(); --n)
            faults.pop_front();
        if (fault.carriedOut) [[maybe_unused]]
            const auto lost = carryOut(request);
        if (fault.hang)
            return;
        if (fault.status.isEmpty()) {
            socket->abort();
            return;
        }
        socket->write("HTTP/1.1 " + fault.status
                      + "\r\nContent-Length: " + QByteArray::number(fault.body.size() + (fault.cut ? 9 : 0)) + "\r\n"
                      + fault.fields + "\r\n" + fault.body);
        if (fault.cut)
            socket->disconnectFromHost();
        return;
    }
    const bool isSts = hasSts && request.operation == u"GetCallerIdentity";
    const auto answer = isSts ? Answer() : carryOut(request);
    const QByteArray body = isSts
        ? QByteArray("<GetCallerIdentityResponse><GetCallerIdentityResult><Account>" + request.account.toLatin1()
                     + "</Account></GetCallerIdentityResult></GetCallerIdentityResponse>")
        : QJsonDocument(answer.body).toJson(QJsonDocument::Compact);
    const QByteArray response
        = "HTTP/1.1 " + answer.status + "\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
    if (latency.count() > 0)
        QTimer::singleShot(latency, Qt::PreciseTimer, socket, [socket, response] { socket->write(response); });
    else
        socket->write(response);
}

QJsonObject SqsStub::listQueues(const QJsonObject &body, const QString &base) const
{
    QStringList names = m_queues.keys();
    names.removeIf([&](const QString &name) { return !name.startsWith(body["QueueNamePrefix"_L1].toString()); });
    names.sort();
    const int first = body["NextToken"_L1].toString().toInt();
    const int most = body["MaxResults"_L1].toInt(1000);
    QJsonArray urls;
    for (const auto &name : names.mid(first, most))
        urls += base + name;
    QJsonObject page{{"QueueUrls"_L1, urls}};
    if (first + most < names.size())
        page["NextToken"_L1] = QString::number(first + most);
    return page;
}

SqsStub::Answer SqsStub::batch(const Request &request, Queue &queue)
{
    const auto entries = request.body["Entries"_L1].toArray();
    if (entries.isEmpty() || entries.size() > 10)
        return refuse(u"com.amazonaws.sqs#TooManyEntriesInBatchRequest"_s);
    QJsonArray done;
    QJsonArray failed;
    for (const auto &value : entries) {
        const auto entry = value.toObject();
        QJsonObject error = entryFault ? entryFault(entry) : QJsonObject();
        Answer answer;
        if (error.isEmpty())
            answer = request.operation == u"SendMessageBatch" ? send(queue, entry)
                                                              : remove(queue, entry["ReceiptHandle"_L1].toString());
        if (answer.body.contains("__type"_L1))
            error
                = {{"SenderFault"_L1, true}, {"Code"_L1, answer.body.value("__type"_L1).toString().section(u'#', -1)}};
        QJsonObject result = error.isEmpty() ? answer.body : error;
        result["Id"_L1] = entry["Id"_L1];
        (error.isEmpty() ? done : failed).prepend(result); // the order of the results is not specified
    }
    return {.body = {{"Successful"_L1, done}, {"Failed"_L1, failed}}};
}

SqsStub::Answer SqsStub::refuse(const QString &type)
{
    return {.status = "400 Bad Request", .body = {{"__type"_L1, type}, {"message"_L1, u"no"_s}}};
}

SqsStub::Answer SqsStub::carryOut(const Request &request)
{
    const auto name
        = request.operation == u"GetQueueUrl" ? request.body["QueueName"_L1].toString() : nameOf(request.body);
    for (const QString &action : {request.operation, withoutBatch(request.operation)}) {
        if (denied.contains(action) || denied.contains(QString(action + u':' + name)))
            return refuse(action == u"GetQueueUrl" ? u"com.amazonaws.sqs#QueueDoesNotExist"_s
                                                   : u"com.amazonaws.sqs#AccessDeniedException"_s);
    }
    const QString base = url().toString() + u'/' + request.account + u'/';
    if (request.operation == u"ListQueues")
        return {.body = listQueues(request.body, base)};
    if (request.operation == u"ListMessageMoveTasks")
        return {.body = moves};
    if (request.operation == u"StartMessageMoveTask")
        return {.body = {{"TaskHandle"_L1, u"task-1"_s}}};
    if (request.operation == u"CancelMessageMoveTask")
        return {.body = {{"ApproximateNumberOfMessagesMoved"_L1, 17}}};
    if (!m_queues.contains(name))
        return refuse(u"com.amazonaws.sqs#QueueDoesNotExist"_s);
    if (request.operation == u"GetQueueUrl")
        return {.body = {{"QueueUrl"_L1, base + name}}};
    return ofQueue(request, m_queues[name]);
}

SqsStub::Answer SqsStub::ofQueue(const Request &request, Queue &queue)
{
    if (request.operation == u"GetQueueAttributes")
        return {.body = {{"Attributes"_L1, attributes(queue)}}};
    if (request.operation == u"SetQueueAttributes") {
        const auto given = request.body["Attributes"_L1].toObject();
        queue.attributes["RedrivePolicy"_L1] = given["RedrivePolicy"_L1];
        return {};
    }
    if (request.operation == u"ListDeadLetterSourceQueues") {
        QJsonArray urls;
        for (const auto &other : std::as_const(m_queues)) {
            if (other.attributes["RedrivePolicy"_L1].toString().contains(u'"' + arn(queue.name) + u'"'))
                urls += url().toString() + u"/111122223333/"_s + other.name;
        }
        return {.body = {{"queueUrls"_L1, urls}}};
    }
    if (request.operation == u"PurgeQueue") {
        queue.messages.clear();
        return {};
    }
    if (request.operation == u"ReceiveMessage")
        return receive(queue, request.body);
    if (request.operation == u"SendMessage")
        return send(queue, request.body);
    if (request.operation == u"ChangeMessageVisibilityBatch")
        return visibility(queue, request.body);
    if (request.operation == u"SendMessageBatch" || request.operation == u"DeleteMessageBatch")
        return batch(request, queue);
    if (request.operation == u"DeleteMessage")
        return remove(queue, request.body["ReceiptHandle"_L1].toString());
    return refuse(u"com.amazon.coral.service#UnknownOperationException"_s);
}

QJsonObject SqsStub::attributes(const Queue &queue) const
{
    const auto inFlight = countInFlight(queue);
    auto attributes = queue.attributes;
    const auto fill = [&attributes](QLatin1StringView name, const QString &value) {
        if (!attributes.contains(name))
            attributes[name] = value;
    };
    fill("QueueArn"_L1, arn(queue.name));
    fill("ApproximateNumberOfMessages"_L1, QString::number(qsizetype(queue.messages.size()) - inFlight));
    fill("ApproximateNumberOfMessagesNotVisible"_L1, QString::number(inFlight));
    fill("ApproximateNumberOfMessagesDelayed"_L1, u"0"_s);
    fill("MessageRetentionPeriod"_L1, u"345600"_s);
    fill("MaximumMessageSize"_L1, u"1048576"_s);
    return attributes;
}

SqsStub::Answer SqsStub::receive(Queue &queue, const QJsonObject &body)
{
    const auto attempt = body["ReceiveRequestAttemptId"_L1].toString();
    if (queue.attempts.contains(attempt))
        return {.body = queue.attempts.value(attempt)};
    if (inFlightLimit && countInFlight(queue) >= *inFlightLimit)
        return refuse(u"com.amazonaws.sqs#OverLimit"_s);
    if (queue.messages.empty() || (emptyShortPolls && body["WaitTimeSeconds"_L1].toInt() == 0))
        return {};
    const auto now = QDeadlineTimer::current();
    const bool fifo = queue.name.endsWith(u".fifo");
    QSet<QString> busy;
    for (size_t at = 0; fifo && at < queue.messages.size(); ++at) {
        if (isInFlight(queue.messages[at], now))
            busy += queue.messages[at].group;
    }
    const size_t size = queue.messages.size();
    const size_t first = randomOrder && !fifo ? m_random.bounded(quint32(size)) : 0;
    const int most = std::min(mostPerReceive, body["MaxNumberOfMessages"_L1].toInt(1));
    QJsonArray messages;
    for (size_t step = 0, found = 0; step < size && found < size_t(most); ++step) {
        const size_t place = first + step - (first + step < size ? 0 : size);
        auto &message = queue.messages[place];
        if (isInFlight(message, now) || (!message.group.isEmpty() && busy.contains(message.group)))
            continue;
        ++found;
        ++message.received;
        message.handle = u"handle-%1-%2"_s.arg(++m_serial).arg(place);
        message.hiddenUntil = QDeadlineTimer(std::chrono::seconds(body["VisibilityTimeout"_L1].toInt(30)));
        messages += asReceived(message);
    }
    if (messages.isEmpty())
        return {};
    const QJsonObject response{{"Messages"_L1, messages}};
    if (fifo && !attempt.isEmpty())
        queue.attempts.insert(attempt, response);
    return {.body = response};
}

SqsStub::Answer SqsStub::send(Queue &queue, const QJsonObject &body)
{
    const auto dedup = body["MessageDeduplicationId"_L1].toString();
    Message message{.id = u"sent-%1"_s.arg(++m_serial),
                    .body = body["MessageBody"_L1].toString(),
                    .attributes = body["MessageAttributes"_L1].toObject(),
                    .group = body["MessageGroupId"_L1].toString(),
                    .dedup = dedup,
                    .trace = body["MessageSystemAttributes"_L1]["AWSTraceHeader"_L1]["StringValue"_L1].toString()};
    if (!dedup.isEmpty() && !queue.name.endsWith(u".fifo"))
        return refuse(u"com.amazonaws.sqs#InvalidParameterValue"_s);
    if (!dedup.isEmpty() && queue.dedup.contains(dedup)) {
        message.id = queue.dedup.value(dedup).id;
    } else {
        queue.dedup.insert(dedup, message);
        queue.messages.push_back(message);
    }
    return {.body = {{"MessageId"_L1, message.id}, {"MD5OfMessageBody"_L1, md5(message.body)}}};
}

SqsStub::Answer SqsStub::visibility(Queue &queue, const QJsonObject &body)
{
    QJsonArray done;
    QJsonArray failed;
    for (const auto &value : body["Entries"_L1].toArray()) {
        const auto entry = value.toObject();
        const auto handle = entry["ReceiptHandle"_L1].toString();
        const auto found = withHandle(queue, handle);
        if (found == queue.messages.end()) {
            failed += QJsonObject{
                {"Id"_L1, entry["Id"_L1]}, {"SenderFault"_L1, true}, {"Code"_L1, u"ReceiptHandleIsInvalid"_s}};
            continue;
        }
        found->hiddenUntil = QDeadlineTimer(std::chrono::seconds(entry["VisibilityTimeout"_L1].toInt()));
        done += QJsonObject{{"Id"_L1, entry["Id"_L1]}};
    }
    return {.body = {{"Successful"_L1, done}, {"Failed"_L1, failed}}};
}

SqsStub::Answer SqsStub::remove(Queue &queue, const QString &handle)
{
    const auto found = withHandle(queue, handle);
    if (found == queue.messages.end())
        return refuse(u"com.amazonaws.sqs#ReceiptHandleIsInvalid"_s);
    queue.messages.erase(found);
    return {};
}

} // namespace dlo::test
