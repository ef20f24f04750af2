// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"

#include <QSignalSpy>

using namespace dlo;
using namespace dlo::test::watch;
using test::await;
using test::sampleLetter;

//! Looks into queues that nobody has listed: when, how far, and when not.
class DiedAgainLooksTest : public QObject, protected WatchFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_told.clear();
        setUp();
    }
    void cleanup() { tearDown(); }

    void whatDiedWhileNothingLooked();
    void afterASending();
    void whenADepthRises();
    void onlyWhereSomethingWasSent();
    void notFurtherThanNeeded();
    void notMorePagesThanAllowed();
    void nothingOnceAllHaveDied();
    void notWhileTheBrokerIsInTrouble_data();
    void notWhileTheBrokerIsInTrouble();
    void notWhereItIsRefused();
    void notWhereReadingsAreAudited();
    void notBeforeItIsOpen();

private:
    [[nodiscard]] int looksInto(const QString &queue) const
    {
        int looks = 0;
        for (const auto &[query, cursor] : m_broker->pages.calls())
            looks += query.queue == queue && cursor.offset == 0 ? 1 : 0;
        return looks;
    }
    //! A list of another queue is shown.
    test::FakeBroker *openElsewhere(std::vector<DeadLetter> letters = {})
    {
        m_session->loader().load({.queue = u"emails"_s});
        return open(std::move(letters));
    }
    //! So many samplings, each of which would begin what is due.
    //! Their depths are known, and those that this made due are over.
    void settle()
    {
        sample(3);
        QTRY_VERIFY(follower().isIdle());
    }
    void sample(int times)
    {
        for (int i = 0; i < times; ++i) {
            QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
            m_session->depth().sampleNow(); // or the one that is under way
            QTRY_VERIFY(sampled.count() > 0);
            QTest::qWait(30); // longer than the pace of the looks: what must not happen would have happened
        }
    }
};

void DiedAgainLooksTest::whatDiedWhileNothingLooked()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    openElsewhere({dead(5, u"dlq:1"_s), sampleLetter(3)});
    QTRY_COMPARE(m_told.size(), size_t(1));
    QVERIFY(m_session->letters().rowOf(m_told[0].letter) < 0); // nobody had listed it
}

void DiedAgainLooksTest::afterASending()
{
    begin();
    openElsewhere({dead(5, u"dlq:1"_s)});
    QTRY_VERIFY(follower().isIdle());
    QCOMPARE(looksInto(u"orders"_s), 0);
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    QTRY_COMPARE(m_told.size(), size_t(1)); // although no depth has risen
}

void DiedAgainLooksTest::whenADepthRises()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    openElsewhere({sampleLetter(3)});
    QTRY_VERIFY(looksInto(u"orders"_s) > 0);
    settle();
    const int before = looksInto(u"orders"_s);
    sample(3);
    QCOMPARE(looksInto(u"orders"_s), before);
    m_broker->setLetters({dead(5, u"dlq:1"_s), sampleLetter(3)});
    m_session->depth().sampleNow();
    QTRY_COMPARE(m_told.size(), size_t(1));
    QCOMPARE(looksInto(u"orders"_s), before + 1);
}

void DiedAgainLooksTest::onlyWhereSomethingWasSent()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    openElsewhere();
    QTRY_VERIFY(looksInto(u"orders"_s) > 0);
    auto other = dead(9, u"x"_s);
    other.address.queue = u"parcels"_s;
    m_broker->setLetters({other});
    sample(3);
    QCOMPARE(looksInto(u"parcels"_s), 0);
}

//! Newest first, until those that failed before anything was sent.
void DiedAgainLooksTest::notFurtherThanNeeded()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    std::vector<DeadLetter> letters;
    for (int i = 0; i < 15; ++i)
        letters.push_back(dead(i, QString::number(i), -i));
    for (int i = 0; i < 500; ++i)
        letters.push_back(sampleLetter(i)); // of yesterday
    open();
    m_broker->setPageSize(10);
    settle();
    const auto before = m_broker->pages.count();
    m_broker->setLetters(letters);
    m_session->depth().sampleNow();
    QTRY_COMPARE(m_broker->pages.count(), before + 2);
    sample(2);
    QCOMPARE(m_broker->pages.count(), before + 2);
}

void DiedAgainLooksTest::notMorePagesThanAllowed()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    auto pace = fast;
    pace.mostPages = 3;
    begin(pace);
    open();
    settle();
    m_broker->setPageSize(1);
    const auto before = m_broker->pages.count();
    std::vector<DeadLetter> letters;
    for (int i = 0; i < 50; ++i)
        letters.push_back(dead(i, QString::number(i)));
    m_broker->setLetters(letters);
    m_session->depth().sampleNow();
    QTRY_COMPARE(m_broker->pages.count(), before + 3);
    sample(2);
    QCOMPARE(m_broker->pages.count(), before + 3);
}

void DiedAgainLooksTest::nothingOnceAllHaveDied()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    openElsewhere({dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
    QTRY_COMPARE(follower().followed(), 0);
    const int before = looksInto(u"orders"_s);
    m_broker->setLetters({dead(6, u"x"_s), dead(5, u"dlq:1"_s)});
    sample(3);
    QCOMPARE(looksInto(u"orders"_s), before);
}

void DiedAgainLooksTest::notWhileTheBrokerIsInTrouble_data()
{
    QTest::addColumn<ErrorKind>("kind");
    QTest::newRow("rate limit") << ErrorKind::RateLimited;
    QTest::newRow("unavailable") << ErrorKind::Unavailable;
    QTest::newRow("network") << ErrorKind::Network;
}

void DiedAgainLooksTest::notWhileTheBrokerIsInTrouble()
{
    QFETCH(ErrorKind, kind);
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    openElsewhere();
    QTRY_VERIFY(looksInto(u"orders"_s) > 0);
    settle();
    const int before = looksInto(u"orders"_s);
    // The depths cannot be read: nothing else is.
    m_broker->depths.alwaysAnswer(fail({.kind = kind}));
    m_session->depth().sampleNow();
    QTRY_VERIFY(m_session->depth().error());
    QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
    QTRY_COMPARE(follower().followed(), 2);
    QTest::qWait(60); // longer than settling and pace
    QCOMPARE(looksInto(u"orders"_s), before);
    // They can be again, and the next look fails: then none for a while.
    m_broker->pages.failNext({.kind = kind});
    m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 1}});
    m_session->depth().sampleNow();
    QTRY_COMPARE(looksInto(u"orders"_s), before + 1);
    m_broker->setLetters({dead(5, u"dlq:1"_s)});
    m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 2}});
    sample(3);
    QCOMPARE(looksInto(u"orders"_s), before + 1);
    QVERIFY(m_told.empty());
}

void DiedAgainLooksTest::notWhereItIsRefused()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    auto pace = fast;
    pace.trouble = std::chrono::milliseconds(1);
    begin(pace);
    m_session->loader().load({.queue = u"emails"_s});
    auto broker = std::make_unique<test::FakeBroker>();
    auto info = broker->info();
    info.capabilities.set(Ability::ListLetters, Reason::CredentialMayNot);
    broker->setInfo(info);
    m_broker = broker.get();
    m_session->open(std::unique_ptr<Broker>(std::move(broker)));
    QTRY_COMPARE(m_session->state(), Session::State::Ready);
    sample(3);
    QCOMPARE(looksInto(u"orders"_s), 0);
    // It may, but every look is refused: one was enough, until it is opened again.
    openElsewhere();
    QTRY_VERIFY(looksInto(u"orders"_s) >= 1);
    settle();
    const int before = looksInto(u"orders"_s);
    m_broker->pages.failNext({.kind = ErrorKind::Forbidden});
    m_broker->setLetters({sampleLetter(4)});
    m_session->depth().sampleNow();
    QTRY_COMPARE(looksInto(u"orders"_s), before + 1);
    m_broker->setLetters({dead(5, u"dlq:1"_s), sampleLetter(4)});
    sample(3);
    QCOMPARE(looksInto(u"orders"_s), before + 1);
    openElsewhere({dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
}

//! What the person lists is looked through all the same.
void DiedAgainLooksTest::notWhereReadingsAreAudited()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    m_session->loader().load({.queue = u"emails"_s});
    auto broker = std::make_unique<test::FakeBroker>();
    auto info = broker->info();
    info.capabilities.reading = ReadEffect::Audited;
    broker->setInfo(info);
    broker->setLetters({dead(5, u"dlq:1"_s)});
    m_broker = broker.get();
    m_session->open(std::unique_ptr<Broker>(std::move(broker)));
    QTRY_COMPARE(m_session->state(), Session::State::Ready);
    settle();
    QCOMPARE(looksInto(u"orders"_s), 0);
    QVERIFY(m_told.empty());
    m_session->loader().load({.queue = u"orders"_s});
    QCOMPARE(m_session->loader().state(), LetterLoader::State::Held);
    m_session->loader().readAllTheSame();
    QTRY_COMPARE(m_told.size(), size_t(1));
}

void DiedAgainLooksTest::notBeforeItIsOpen()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin();
    QTRY_COMPARE(follower().followed(), 1);
    QTRY_VERIFY(follower().isIdle());
    m_workspace->close(u"payments"_s);
    m_session = nullptr;
}

QTEST_GUILESS_MAIN(DiedAgainLooksTest)
#include "tst_queuescanner.moc"
