// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// history_bytes_per_sample: the file of 50 queues that were watched every 10 seconds for 90 days, by what was kept.
// history_samples_per_second: how fast that is written and rolled up. history_read_ms: all 50 curves of the 90 days, a
// thousand points each. sampler_cpu_percent: the time a processor works for 500 queues that are sampled and kept every
// 10 seconds over HTTP; what the practice broker in the same process takes for its answers is in it.
// rebuild_ms: a curve of a thousand points from a new history of 100,000 failures with 1,000 causes over a week.
// bench_depth [FILE [QUEUES [DAYS]]]: the history is left in FILE.

#include "brokers/queen/queenclient.h"
#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/depthsampler.h"
#include "monitoring/depth/depthtally.h"
#include "practice/practicebroker.h"
#include "support/depthfixture.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <cstdio>
#include <ctime>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

int measureHistory(const QString &file, const test::MadeDepths &what)
{
    QElapsedTimer time;
    time.start();
    const qint64 samples = test::makeDepths(file, what);
    if (samples <= 0) {
        std::fputs("bench_depth: the history could not be written\n", stderr);
        return 1;
    }
    std::printf("history_samples_per_second: %.0f\n", double(samples) * 1000 / double(time.elapsed()));
    std::printf("history_bytes_per_sample: %.2f\n", double(QFileInfo(file).size()) / double(samples));
    DepthHistory history(file);
    if (!history.open())
        return 1;
    time.restart();
    constexpr int points = 1000;
    const auto curves = history.curves(what.broker, {}, what.begin, what.end(), points);
    if (!curves || curves->size() != size_t(what.queues))
        return 1;
    std::printf("history_read_ms: %lld\n", static_cast<long long>(time.elapsed()));
    return 0;
}

bool measureRebuild()
{
    constexpr qint64 count = 100'000;
    constexpr EpochMs from = 1'790'000'000'000;
    constexpr EpochMs week = 7 * depthDay;
    const auto failures = std::make_shared<FailureHistory>(
        FailureHistory{.causes = std::vector<CauseHistory>(1000), .readAt = from + week, .isComplete = true});
    for (qint64 i = 0; i < count; ++i)
        failures->causes[size_t(i) % failures->causes.size()].arrivals.push_back(from + i * week / count);
    DepthHistory history{QString()};
    if (!history.open())
        return false;
    QElapsedTimer time;
    time.start();
    history.backfill(u"bench"_s).setFailures(u"orders"_s, {{QString(), failures}});
    const auto curves = history.curves(u"bench"_s, {}, from, from + week, 1000);
    std::printf("rebuild_ms: %.1f\n", double(time.nsecsElapsed()) / 1e6);
    return curves && curves->size() == 1 && curves->front().runs.back().back().last == count;
}

int measureSampler(const QString &file)
{
    constexpr int queues = 500;
    constexpr int samplings = 400; // more than an hour, so that one is rolled up
    constexpr EpochMs pace = 10'000;
    practice::PracticeBroker practice({.profile = practice::Profile::Pg16, .letters = 0, .consumers = false});
    if (!practice.start())
        return 1;
    for (int i = 0; i < queues; ++i)
        practice.addDeadLetter(u"queue-%1"_s.arg(i), u"p"_s, u"billing"_s, u"t-%1"_s.arg(i), "{}", u"declined"_s);
    queen::QueenClient client({.url = practice.url()});
    QEventLoop loop;
    QCoro::connect(client.probe(), &loop, [&](const Result<BrokerInfo> &) { loop.quit(); });
    loop.exec();
    EpochMs now = 1'790'000'000'000;
    DepthSampler sampler;
    sampler.setClock([&now] { return now; });
    sampler.setInterval(std::chrono::hours(1)); // asked by hand, one right after the other
    DepthTally tally;
    std::clock_t begin = 0;
    {
        DepthKeeper keeper(file);
        int left = samplings;
        QObject::connect(&sampler, &DepthSampler::sampled, &loop, [&] {
            keeper.keep(u"bench"_s, now, tally.take({.at = now, .gapLimit = sampler.gapLimit()}, sampler.readings()));
            now += pace;
            if (--left == 0 || sampler.error())
                loop.quit();
            else
                QMetaObject::invokeMethod(&sampler, &DepthSampler::sampleNow, Qt::QueuedConnection);
        });
        begin = std::clock();
        sampler.setBroker(&client);
        loop.exec();
        if (left > 0 || sampler.keys().size() < queues)
            return 1;
    }
    const double worked = double(std::clock() - begin) / CLOCKS_PER_SEC;
    std::printf("sampler_cpu_percent: %.3f\n", worked * 100 * 1000 / (double(samplings) * double(pace)));
    sampler.setBroker(nullptr);
    return 0;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const QTemporaryDir folder;
    QString file = folder.filePath(u"depth.sqlite"_s);
    test::MadeDepths what;
    if (arguments.size() > 1) {
        file = arguments[1];
        QFile::remove(file);
    }
    if (arguments.size() > 2)
        what.queues = arguments[2].toInt();
    if (arguments.size() > 3)
        what.length = arguments[3].toInt() * depthDay;
    if (const int failed = measureHistory(file, what); failed != 0)
        return failed;
    if (!measureRebuild())
        return 1;
    if (measureSampler(folder.filePath(u"sampled.sqlite"_s)) == 0)
        return 0;
    std::fputs("bench_depth: the practice broker could not be sampled\n", stderr);
    return 1;
}
