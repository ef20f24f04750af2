// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/expiry.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

constexpr EpochMs now = 1'796'000'000'000;
constexpr EpochMs hour = 3'600'000;

DeadLetter letterFrom(const QString &source, std::optional<EpochMs> sent)
{
    DeadLetter letter;
    letter.address.queue = u"dead"_s;
    letter.sourceQueue = source;
    letter.enqueuedAt = sent;
    return letter;
}

std::vector<Queue> queues()
{
    return {{.name = u"orders"_s, .retentionSeconds = 3600},
            {.name = u"emails"_s, .retentionSeconds = 7200},
            {.name = u"silent"_s},
            {.name = u"endless"_s, .retentionSeconds = std::numeric_limits<qint64>::max()},
            {.name = u"none"_s, .retentionSeconds = 0},
            {.name = u"odd"_s, .retentionSeconds = -1},
            {.name = u"dead"_s, .retentionSeconds = 10}};
}

ExpiryCount countExpiring(std::span<const DeadLetter> letters, const std::optional<QString> &destination)
{
    ExpiryCounter counter(queues(), destination);
    for (const auto &letter : letters)
        counter.add(letter, now);
    return counter.count();
}

} // namespace

class TestExpiry : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void one_data();
    void one();
    void many();
};

void TestExpiry::one_data()
{
    QTest::addColumn<QString>("source");
    QTest::addColumn<std::optional<EpochMs>>("sent");
    QTest::addColumn<std::optional<QString>>("destination");
    QTest::addColumn<std::optional<bool>>("expires");
    using Sent = std::optional<EpochMs>;
    using To = std::optional<QString>;
    using Answer = std::optional<bool>;
    QTest::newRow("young") << u"orders"_s << Sent(now - hour / 2) << To() << Answer(false);
    QTest::newRow("just") << u"orders"_s << Sent(now - hour) << To() << Answer(false);
    QTest::newRow("too old") << u"orders"_s << Sent(now - hour - 1) << To() << Answer(true);
    QTest::newRow("kept longer elsewhere") << u"orders"_s << Sent(now - hour - 1) << To(u"emails"_s) << Answer(false);
    QTest::newRow("kept shorter elsewhere") << u"emails"_s << Sent(now - hour - 1) << To(u"orders"_s) << Answer(true);
    QTest::newRow("from the future") << u"orders"_s << Sent(now + hour) << To() << Answer(false);
    QTest::newRow("no time") << u"orders"_s << Sent() << To() << Answer();
    QTest::newRow("source is gone") << u"deleted"_s << Sent(now - hour) << To() << Answer();
    QTest::newRow("source is gone, goes elsewhere")
        << u"deleted"_s << Sent(now - hour) << To(u"emails"_s) << Answer(false);
    QTest::newRow("source not told") << QString() << Sent(now) << To() << Answer();
    QTest::newRow("to nowhere") << u"orders"_s << Sent(now) << To(u"nowhere"_s) << Answer();
    QTest::newRow("retention not told") << u"silent"_s << Sent(0) << To() << Answer();
    QTest::newRow("retention without end") << u"endless"_s << Sent(0) << To() << Answer(false);
    QTest::newRow("no retention") << u"none"_s << Sent(now - 1) << To() << Answer(true);
    QTest::newRow("negative retention") << u"odd"_s << Sent(now) << To() << Answer();
    QTest::newRow("a time that is none") << u"orders"_s << Sent(std::numeric_limits<EpochMs>::min()) << To()
                                         << Answer(true);
}

void TestExpiry::one()
{
    QFETCH(const QString, source);
    QFETCH(const std::optional<EpochMs>, sent);
    QFETCH(const std::optional<QString>, destination);
    QFETCH(const std::optional<bool>, expires);
    const auto letter = letterFrom(source, sent);
    const ExpiryCount expected{1, expires == true ? 1 : 0, expires ? 0 : 1};
    QCOMPARE(countExpiring({&letter, 1}, destination), expected);
}

void TestExpiry::many()
{
    const std::vector<DeadLetter> letters{letterFrom(u"orders"_s, now - 2 * hour), letterFrom(u"orders"_s, now),
                                          letterFrom(u"emails"_s, now - 3 * hour), letterFrom(u"silent"_s, now),
                                          letterFrom(u"orders"_s, std::nullopt)};
    QCOMPARE(countExpiring(letters, std::nullopt), (ExpiryCount{5, 2, 2}));
    QCOMPARE(countExpiring(letters, u"emails"_s), (ExpiryCount{5, 1, 1}));
    QCOMPARE(countExpiring({}, std::nullopt), ExpiryCount());
}

QTEST_GUILESS_MAIN(TestExpiry)
#include "tst_expiry.moc"
