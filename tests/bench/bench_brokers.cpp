// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// sqs_read_ratio: messages a second that the client reads from a local server (moto), divided by those of a bare loop
// of the same signed requests, whose answers nobody looks at. By turns in one run, medians. sigv4_us: one signature of
// a receive, in microseconds, median of several rounds.

#include "brokers/sqs/sqsclient.h"
#include "brokers/sqs/sqswire.h"
#include "support/motoserver.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimeZone>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <vector>

using namespace dlo;
using namespace dlo::sqs;
using namespace Qt::StringLiterals;

namespace {

//! The server copies all that is in flight for each receive: more of them would be a benchmark of that.
constexpr int letters = 500;
constexpr int rounds = 5;

double median(std::vector<double> values)
{
    std::ranges::sort(values);
    return values[values.size() / 2];
}

//! Runs the event loop until \a task has ended.
template <typename T>
T finished(QCoro::Task<T> task)
{
    auto result = std::make_shared<std::optional<T>>();
    QEventLoop loop;
    [](QCoro::Task<T> waited, std::shared_ptr<std::optional<T>> out, QEventLoop *running) -> QCoro::Task<> {
        out->emplace(co_await std::move(waited));
        running->quit();
    }(std::move(task), result, &loop);
    if (!result->has_value())
        loop.exec();
    return std::move(**result);
}

double signatureUs()
{
    constexpr int signatures = 20'000;
    SigV4 signer("eu-west-1", "sqs");
    const AwsKeys keys{.accessKeyId = "AKIDEXAMPLE", .secretKey = Secret("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")};
    const auto body = writeReceive({.queueUrl = u"https://sqs.eu-west-1.amazonaws.com/111122223333/orders-dlq"_s});
    std::vector<double> times;
    qsizetype length = 0;
    for (int round = 0; round < rounds; ++round) {
        QElapsedTimer timer;
        timer.start();
        for (int i = 0; i < signatures; ++i) {
            const auto date = SigV4::amzDate(QDateTime::fromMSecsSinceEpoch(1'790'000'000'000 + i, QTimeZone::UTC));
            const SignedParts parts{.headers = {{"Content-Type", "application/x-amz-json-1.0"},
                                                {"Host", "sqs.eu-west-1.amazonaws.com"},
                                                {"X-Amz-Date", date},
                                                {"X-Amz-Target", "AmazonSQS.ReceiveMessage"}},
                                    .body = body};
            length += signer.authorization(parts, keys, date).size();
        }
        times.push_back(double(timer.nsecsElapsed()) / 1000 / signatures);
    }
    return length > 0 ? median(times) : 0;
}

//! A server with a queue full of letters.
struct Local
{
    test::MotoServer moto;
    BrokerEndpoint endpoint{.kind = u"sqs"_s,
                            .url = moto.url(),
                            .credential = {.kind = CredentialKind::AccessKey,
                                           .user = u"AKIDEXAMPLE"_s,
                                           .secret = Secret("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")}};
    std::shared_ptr<SqsLink> link = std::make_shared<SqsLink>(endpoint, AwsEnvironment{});
    QString queueUrl;

    bool fill()
    {
        const auto made = finished(
            link->send({.operation = "CreateQueue", .body = R"({"QueueName":"orders-dlq"})", .intent = Intent::Read}));
        const auto url = made ? readQueueUrl(*made) : fail(made.error());
        if (!url)
            return false;
        queueUrl = *url;
        for (int i = 0; i < letters; ++i) {
            const Outgoing message{
                .queueUrl = queueUrl,
                .body = R"({"orderId":)" + QByteArray::number(i)
                    + R"(,"customer":{"id":"C-1","name":"Zoë Kowalski"},"total":1234.50,"note":null})",
                .attributes = {{u"Tenant"_s, u"String"_s, "acme"}, {u"Try"_s, u"Number"_s, "3"}}};
            if (!finished(link->send({.operation = operation::sendMessage, .body = writeSend(message)})))
                return false;
        }
        return true;
    }
};

struct Sum
{
    qint64 letters = 0;
    double seconds = 0;
    [[nodiscard]] double rate() const { return seconds > 0 ? double(letters) / seconds : 0; }
};

Sum readByClient(const BrokerEndpoint &endpoint)
{
    SqsClient client(endpoint, AwsEnvironment{});
    Sum sum;
    QElapsedTimer timer;
    timer.start();
    for (const auto reader = client.read({.queue = u"orders-dlq"_s}, ReadAhead::Allowed); !reader->atEnd();) {
        const auto page = finished(reader->next());
        if (!page)
            return {};
        sum.letters += qint64(page->letters.size());
    }
    sum.seconds = double(timer.nsecsElapsed()) / 1e9;
    return sum;
}

//! The requests of such a reading, one after the other: attributes, receives until nothing comes, all given back. Of an
//! answer only the handles are cut out, because they have to be sent back.
Sum bareLoop(const std::shared_ptr<SqsLink> &link, const QString &queueUrl)
{
    Sum sum;
    std::vector<QString> handles;
    QElapsedTimer timer;
    timer.start();
    const auto attributes = finished(link->send(
        {.operation = operation::getQueueAttributes, .body = writeGetAttributes(queueUrl), .queueUrl = queueUrl}));
    if (!attributes)
        return {};
    const auto receive = writeReceive({.queueUrl = queueUrl, .visibility = std::chrono::seconds(120)});
    for (qsizetype before = -1; before != qsizetype(handles.size());) {
        before = qsizetype(handles.size());
        const auto answer
            = finished(link->send({.operation = operation::receiveMessage, .body = receive, .queueUrl = queueUrl}));
        if (!answer)
            return {};
        constexpr QByteArrayView key = R"("ReceiptHandle": ")";
        for (auto at = answer->indexOf(key); at >= 0; at = answer->indexOf(key, at)) {
            at += key.size();
            handles.push_back(QString::fromLatin1(answer->mid(at, answer->indexOf('"', at) - at)));
        }
    }
    for (size_t at = 0; at < handles.size(); at += mostPerCall) {
        const auto count = std::min<size_t>(mostPerCall, handles.size() - at);
        if (!finished(link->send(
                {.operation = operation::changeMessageVisibilityBatch,
                 .body = writeVisibility(queueUrl, std::span(handles).subspan(at, count), std::chrono::seconds(0)),
                 .queueUrl = queueUrl})))
            return {};
    }
    sum.letters = qint64(handles.size());
    sum.seconds = double(timer.nsecsElapsed()) / 1e9;
    return sum;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    std::printf("sigv4_us: %.1f\n", signatureUs());
    Local local;
    if (!local.moto.isRunning() || !local.fill()) {
        std::fprintf(stderr, "bench_brokers: the local server is not there: %s\n", local.moto.output().constData());
        return 1;
    }
    std::vector<double> ours;
    std::vector<double> bare;
    for (int round = 0; round < rounds; ++round) {
        const auto loop = bareLoop(local.link, local.queueUrl);
        const auto client = readByClient(local.endpoint);
        if (loop.letters != letters || client.letters != letters) {
            std::fprintf(stderr, "bench_brokers: read %lld and %lld of %d\n", qlonglong(loop.letters),
                         qlonglong(client.letters), letters);
            return 1;
        }
        ours.push_back(client.rate());
        bare.push_back(loop.rate());
    }
    std::printf("sqs_read_per_second: %.0f\n", median(ours));
    std::printf("sqs_read_ratio: %.2f\n", median(ours) / median(bare));
    return 0;
}
