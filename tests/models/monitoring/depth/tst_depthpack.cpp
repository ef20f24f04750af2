// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthpack.h"

#include <QTest>

#include <algorithm>
#include <limits>
#include <random>

using namespace dlo;
using namespace dlo::depthpack;

//! Readings and points as they lie in the file.
class DepthPackTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readingsComeBack();
    void pointsComeBack();
    void aSampleIsSmall();
    void damageGivesNothingOrSomethingOfIt();

private:
    static qint64 any(std::mt19937_64 &random)
    {
        switch (random() % 6) {
        case 0:
            return qint64(random());
        case 1:
            return std::numeric_limits<qint64>::max();
        case 2:
            return std::numeric_limits<qint64>::min();
        default:
            return qint64(random() % (1ULL << (random() % 60)));
        }
    }
    static std::optional<qint64> maybe(std::mt19937_64 &random)
    {
        return random() % 2 == 0 ? std::optional(any(random)) : std::nullopt;
    }
    static KeptPoints points(std::mt19937_64 &random)
    {
        KeptPoints made(random() % 20);
        for (KeptPoint &kept : made) {
            kept.point = {.at = any(random),
                          .until = any(random),
                          .least = any(random),
                          .most = any(random),
                          .last = any(random),
                          .arrived = random() % 2 == 0 ? 0 : any(random),
                          .departed = random() % 2 == 0 ? 0 : any(random),
                          .redriven = random() % 2 == 0 ? 0 : any(random),
                          .oldest = maybe(random)};
            kept.samples = 1 + qint64(random() % 500);
            kept.gap = random() % 3 == 0 ? KeptPoint::noneBefore : qint64(random() % 1'000'000);
            if (random() % 2 == 0) {
                kept.samples = 1;
                kept.gap = 0;
                kept.point.until = kept.point.at;
                kept.point.least = kept.point.last;
                kept.point.most = kept.point.last;
            }
        }
        return made;
    }
};

void DepthPackTest::readingsComeBack()
{
    std::mt19937_64 random(1);
    for (int round = 0; round < 2000; ++round) {
        std::vector<NumberedSample> samples(random() % 20);
        for (auto &[series, sample] : samples) {
            series = any(random);
            sample = {.depth = maybe(random),
                      .arrived = random() % 2 == 0 ? 0 : any(random),
                      .departed = random() % 2 == 0 ? 0 : any(random),
                      .redriven = random() % 2 == 0 ? 0 : any(random),
                      .oldest = maybe(random)};
        }
        const EpochMs at = any(random);
        const auto back = unpackReading(packReading(samples, at), at);
        QVERIFY(back);
        QCOMPARE(back->size(), samples.size());
        for (size_t i = 0; i < samples.size(); ++i) {
            QCOMPARE((*back)[i].series, samples[i].series);
            QCOMPARE((*back)[i].sample.depth, samples[i].sample.depth);
            QCOMPARE((*back)[i].sample.arrived, samples[i].sample.arrived);
            QCOMPARE((*back)[i].sample.departed, samples[i].sample.departed);
            QCOMPARE((*back)[i].sample.redriven, samples[i].sample.redriven);
            QCOMPARE((*back)[i].sample.oldest, samples[i].sample.oldest);
        }
    }
}

void DepthPackTest::pointsComeBack()
{
    std::mt19937_64 random(2);
    for (int round = 0; round < 2000; ++round) {
        const KeptPoints made = points(random);
        const EpochMs begin = any(random);
        const auto back = unpackPoints(packPoints(made, begin), begin);
        QVERIFY(back);
        QVERIFY(*back == made);
    }
}

void DepthPackTest::aSampleIsSmall()
{
    KeptPoints day;
    for (EpochMs at = 0; at < depthHour; at += 10'013)
        day.push_back({.point = {.at = at, .until = at, .least = 17, .most = 17, .last = 17, .oldest = 5}});
    QVERIFY(packPoints(day, 0).size() <= qsizetype(day.size()) * 4 + 10);
}

//! Read without a fault whatever it is: memory is not the file's to choose.
void DepthPackTest::damageGivesNothingOrSomethingOfIt()
{
    std::mt19937_64 random(3);
    for (int round = 0; round < 2000; ++round) {
        QByteArray bytes = packPoints(points(random), 0);
        if (bytes.isEmpty())
            continue;
        QVERIFY(!unpackPoints(QByteArray(1, '\x01'), 0));
        if (random() % 2 == 0)
            bytes.truncate(qsizetype(random() % quint64(bytes.size())));
        else
            bytes[qsizetype(random() % quint64(bytes.size()))] = char(random());
        const auto back = unpackPoints(bytes, 0);
        QVERIFY(!back || qsizetype(back->size()) <= bytes.size());
        const auto reading = unpackReading(bytes, 0);
        QVERIFY(!reading || qsizetype(reading->size()) <= bytes.size());
    }
}

QTEST_GUILESS_MAIN(DepthPackTest)
#include "tst_depthpack.moc"
