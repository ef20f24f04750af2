// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/hitlimit.h"
#include "triage/find/messagefinder.h"

#include "triage/find/findsource.h"
#include "triage/find/workspacesearch.h"
#include "payload/masking/displaymask.h"
#include "session/brokerkey.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/journalsteps.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::FakeBroker;
using test::sampleLetter;

class FinderTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<FakeBroker> m_shop;
    std::unique_ptr<FakeBroker> m_store;
    std::unique_ptr<MessageFinder> m_finder;

    static DeadLetter letter(int number, const QByteArray &payload, const QString &queue = u"a"_s)
    {
        DeadLetter result = sampleLetter(number, queue, {});
        result.payload = Slice::of(payload);
        return result;
    }
    //! The DLQs a and b, each with one order.
    static std::unique_ptr<FakeBroker> brokerWith(int firstOrder, ReadEffect effect = ReadEffect::None)
    {
        auto broker = std::make_unique<FakeBroker>();
        BrokerInfo info = broker->info();
        info.capabilities.deadLetterQueues = true;
        info.capabilities.reading = effect;
        broker->setInfo(info);
        broker->setQueues({{.name = u"a"_s, .errorQueue = true},
                           {.name = u"b"_s, .marked = true},
                           {.name = u"live"_s, .pending = 1}});
        broker->setLetters({sampleLetter(firstOrder, u"a"_s, {}), sampleLetter(firstOrder + 1, u"b"_s, {}),
                            sampleLetter(9000, u"live"_s, {})});
        return broker;
    }
    static FindSource source(const QString &name, Broker *client)
    {
        const ConnectionProfile profile{.id = name, .name = name, .url = QUrl(u"http://%1.invalid"_s.arg(name))};
        return {.profile = profile, .broker = brokerKey(profile), .client = client};
    }
    static FindQuery queryOf(const QString &text)
    {
        return FindQuery::parse(text, QDateTime::currentDateTimeUtc()).value();
    }
    void start(const QString &text = u"1001\n2002\n9000"_s, const MessageFinder::Options &options = {})
    {
        m_finder = std::make_unique<MessageFinder>(queryOf(text), *m_journal, options);
        m_finder->setSource(source(u"shop"_s, m_shop.get()));
        m_finder->setSource(source(u"store"_s, m_store.get()));
    }
    void finish()
    {
        QTRY_VERIFY(!m_finder->isRunning());
        QVERIFY(!m_finder->results()->isPending);
    }
    QString states() const
    {
        QStringList all;
        for (const FindRow &row : m_finder->results()->rows)
            all += codeName(row.state());
        return all.join(u' ');
    }
    QString gaps() const
    {
        QStringList all;
        for (const FindGap &gap : m_finder->coverage().gaps)
            all += u"%1:%2/%3"_s.arg(codeName(gap.reason), gap.connection, gap.queue);
        return all.join(u' ');
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_folder->filePath(u"journal.sqlite"_s));
        m_shop = brokerWith(1001);
        m_store = brokerWith(2001);
    }
    void cleanup()
    {
        m_finder.reset();
        m_shop.reset();
        m_store.reset();
        DisplayMask::instance().setRules({});
        QThreadPool::globalInstance()->waitForDone();
        m_journal.reset();
        QCoreApplication::processEvents();
    }

    void searchesEveryDlqAndNoLiveQueue()
    {
        start();
        const QSignalSpy finished(m_finder.get(), &MessageFinder::finished);
        finish();
        QCOMPARE(states(), u"open open not-found");
        QCOMPARE(gaps(), u"");
        QCOMPARE(m_finder->coverage().searchedDlqs, 4);
        QCOMPARE(m_finder->coverage().messages, 4);
        QCOMPARE(m_finder->results()->field, u"/orderId");
        QCOMPARE(m_finder->results()->open.size(), 2U);
        QCOMPARE(m_finder->results()->rows.front().hit()->cause, u"unknown payload version 1");
        QCOMPARE(finished.size(), 1);
    }

    void slowConnectionDelaysNoOtherAndCanBeCancelled()
    {
        m_shop->pages.hold();
        start();
        QTRY_COMPARE(states(), u"not-found open not-found");
        QTRY_VERIFY(m_finder->coverage().isHistorySearched && m_finder->coverage().searchedDlqs == 2);
        QVERIFY(m_finder->results()->isPending);
        m_finder->cancel();
        finish();
        QCOMPARE(states(), u"not-found open not-found");
        QCOMPARE(gaps(), u"cancelled:shop/a cancelled:shop/b");

        m_shop->openAll();
        m_finder->retry();
        finish();
        QCOMPARE(states(), u"open open not-found");
        QVERIFY(m_finder->coverage().isComplete());
        QCOMPARE(m_store->pages.count(), 2);
    }

    void limitsReadsPerConnectionAndReleasesThem()
    {
        std::vector<Queue> queues(25);
        for (int number = 0; Queue & queue : queues)
            queue = {.name = QString::number(++number), .marked = true};
        m_shop->setQueues(queues);
        m_shop->pages.hold();
        start();
        QTRY_VERIFY(m_finder->coverage().isHistorySearched && m_finder->coverage().searchedDlqs == 2);
        QCOMPARE(m_shop->pages.waiting(), 10);
        m_finder.reset();
        m_shop->openAll();
        QTRY_COMPARE(m_shop->readersOpen(), 0);
        QCOMPARE(m_shop->pages.count(), 10);
    }

    void confirmationDoesNotAcceptRisks()
    {
        m_store = brokerWith(2001, ReadEffect::Received);
        start();
        finish();
        QCOMPARE(gaps(), u"counts-as-delivery:store/a counts-as-delivery:store/b");
        QCOMPARE(m_store->pages.count(), 0);

        m_store->pages.failNext({.kind = ErrorKind::Rejected, .code = ErrorCode::ReadingMovesLetters});
        m_finder->confirmReads();
        finish();
        QCOMPARE(states(), u"open open not-found");
        QCOMPARE(gaps(), u"read-risk:store/a");
        for (const auto &[query, cursor] : m_store->pages.calls())
            QVERIFY(!query.whateverItDoes);
    }

    void riskOnProductionIsRetriedAfterUnlocking()
    {
        m_store->pages.failNext({.kind = ErrorKind::Rejected, .code = renewalNotAllowed});
        FindSource store = source(u"store"_s, m_store.get());
        store.profile.environment = Environment::Production;
        m_finder = std::make_unique<MessageFinder>(queryOf(u"2001"_s), *m_journal, MessageFinder::Options());
        m_finder->setSource(store);
        finish();
        QCOMPARE(gaps(), u"read-risk:store/a");
        QVERIFY(m_finder->coverage().gaps.front().needsRenewal() && m_finder->coverage().canRetry());
        m_finder->retry();
        finish();
        QVERIFY(m_finder->coverage().isComplete());
    }

    void healthyQueuesLeaveItComplete()
    {
        m_store = brokerWith(2001, ReadEffect::Received);
        m_store->setQueues({{.name = u"a"_s, .deadLetters = 0, .marked = true},
                            {.name = u"b"_s, .marked = true, .type = u"stream"_s},
                            {.name = u"retry"_s, .pending = 3, .retriesTo = {u"live"_s}},
                            {.name = u"dead"_s, .pending = 0, .isRoleUncertain = true}});
        start();
        finish();
        QCOMPARE(states(), u"open open not-found");
        QCOMPARE(gaps(), u"retry-queue:store/retry");
        QVERIFY(m_finder->coverage().isComplete());
        QCOMPARE(m_store->pages.count(), 1);
    }

    void namesEachFailureAndRetriesIt()
    {
        m_shop->queueLists.failNext({.kind = ErrorKind::Auth});
        m_store->pages.failNext({.kind = ErrorKind::Forbidden});
        m_store->pages.answer(LetterPage{.unreadable = {{.rowId = u"x"_s}}, .unseen = 2});
        start();
        finish();
        QCOMPARE(gaps(), u"needs-sign-in:shop/ denied:store/a unseen:store/b unreadable:store/b");
        QVERIFY(!m_finder->coverage().isComplete());
        m_finder->retry();
        finish();
        QCOMPARE(gaps(), u"");
        QCOMPARE(states(), u"open open not-found");
    }

    void deletedDlqIsNoGap()
    {
        m_shop->queueLists.answer(
            std::vector<Queue>{{.name = u"a"_s, .marked = true}, {.name = u"deleted"_s, .marked = true}});
        m_shop->pages.alwaysAnswer(fail({.kind = ErrorKind::NotFound}));
        start();
        finish();
        QCOMPARE(gaps(), u"failed:shop/a");
    }

    void readsOneListInPlaceOfManyEmptyQueues()
    {
        m_shop = std::make_unique<FakeBroker>();
        m_shop->setQueues(std::vector<Queue>(300));
        m_shop->setLetters({sampleLetter(1001), sampleLetter(1001, u"orders"_s, u"shipping"_s)});
        start();
        finish();
        QCOMPARE(m_shop->pages.count(), 1);
        QCOMPARE(m_finder->coverage().searchedDlqs, 302);
        QCOMPARE(m_finder->results()->rows.front().hits.size(), 2U);
    }

    void secondConnectionReadsOnlyWhatTheFirstCannot()
    {
        const auto other = brokerWith(1001);
        m_shop->pages.failNext({.kind = ErrorKind::Forbidden});
        start(u"1001\n1002"_s);
        FindSource second = source(u"shop"_s, other.get());
        second.profile.id = u"second"_s;
        m_finder->setSource(second);
        finish();
        QCOMPARE(gaps(), u"");
        QCOMPARE(m_finder->coverage().dlqs, 4);
        QCOMPARE(m_finder->results()->openMessageCount(), 2);
        QCOMPARE(other->pages.count(), 1);
    }

    void exactMatchSurvivesTheLimit()
    {
        m_shop->setLetters({letter(1, R"({"n":188121})"), letter(2, R"({"n":188122})"), letter(3, R"({"n":188123})"),
                            letter(4, R"({"orderId":8812})")});
        start(u"8812"_s, {.maxPartialMatches = 2});
        finish();
        QCOMPARE(states(), u"open open open");
        QCOMPARE(m_finder->results()->rows.front().match.field, u"/orderId");
        QCOMPARE(m_finder->results()->openMessageCount(), 1);
        QCOMPARE(gaps(), u"too-many-matches:/");
    }

    void offersOnlyTheOrderForRedrive()
    {
        m_shop->setLetters(
            {letter(1, R"({"orderId":"ORD-8812","amount":5})"), letter(2, R"({"orderId":"ORD-7000","amount":8812})")});
        start(u"8812"_s);
        finish();
        QCOMPARE(states(), u"open open");
        QCOMPARE(m_finder->results()->openMessageCount(), 1);
        QCOMPARE(m_finder->results()->open.front().letters.front().rowId(), u"row-1");
        for (const auto &[text, offered] : {std::pair(u"881"_s, 0), std::pair(u"/amount > 1"_s, 2)}) {
            start(text);
            finish();
            QCOMPARE(states(), u"open open");
            QCOMPARE(m_finder->results()->openMessageCount(), offered);
        }
    }

    void unrelatedFieldCountsOnlyWhenChosen()
    {
        m_shop->setLetters(
            {letter(1, R"({"orderId":7001,"customerId":7003})"), letter(2, R"({"order":{"id":7002}})", u"b"_s)});
        start(u"7001\n7002\n7003"_s);
        finish();
        QCOMPARE(states(), u"open open not-found");
        m_finder->setField(u"/customerId"_s);
        QTRY_COMPARE(states(), u"not-found not-found open");
        QCOMPARE(m_shop->pages.count(), 2);

        start(u"Order ID\n7003\n7004"_s);
        finish();
        QCOMPARE(states(), u"not-found not-found");
    }

    void nearMatchesAreOnlyExamples()
    {
        std::vector<DeadLetter> letters;
        for (int number = 1; number <= 3 * HitLimit::maxNearMatches; ++number)
            letters.push_back(letter(number, R"({"url":"/orders/ORD-1"})"));
        letters.push_back(letter(99, R"({"orderId":"ORD-1","url":"/orders/ORD-2"})"));
        m_shop->setLetters(letters);
        start(u"ORD-1\nORD-2"_s, {.maxPartialMatches = 2});
        finish();
        QCOMPARE(states(), u"open not-found");
        QCOMPARE(gaps(), u"");
        QCOMPARE(std::ssize(m_finder->results()->rows.front().nearMatches), HitLimit::maxNearMatches);
        QCOMPARE(m_finder->results()->nearRows, 1);
        QCOMPARE(m_finder->results()->openMessageCount(), 1);
    }

    void rowsFollowTheJournal()
    {
        start();
        finish();
        const DeadLetter deleted = m_shop->lettersThere().front();
        JournalEntry entry;
        entry.broker = source(u"shop"_s, nullptr).broker;
        entry.connection = u"shop"_s;
        entry.action = RedriveAction::Remove;
        const auto id = await(test::claimEntry(m_journal.get(), entry, deleted));
        QVERIFY(id);
        QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
        QTRY_COMPARE(states(), u"deleted open not-found");
        QCOMPARE(m_finder->results()->rows.front().hits.size(), 1U);
        QCOMPARE(m_finder->results()->openMessageCount(), 1);
        QCOMPARE(m_shop->pages.count(), 2);
    }

    void connectionMayCloseAndReturn()
    {
        m_shop->pages.hold();
        start();
        QTRY_COMPARE(m_shop->pages.waiting(), 2);
        m_shop = brokerWith(1001);
        m_finder->setSource(source(u"shop"_s, nullptr));
        finish();
        QCOMPARE(gaps(), u"not-connected:shop/a not-connected:shop/b");
        m_finder->setSource(source(u"shop"_s, m_shop.get()));
        finish();
        QCOMPARE(gaps(), u"");
        QCOMPARE(states(), u"open open not-found");
    }

    void followsSessionsAndMasks()
    {
        ProfileStore profiles(m_folder->filePath(u"connections.json"_s));
        MemorySecretStore secrets;
        Workspace workspace(profiles, secrets, *m_journal, QThreadPool::globalInstance());
        QVERIFY(profiles.add(source(u"shop"_s, nullptr).profile));
        const auto endSearch = qScopeGuard([this] { m_finder.reset(); });
        m_finder = searchWorkspace(workspace, queryOf(u"Ada"_s));
        finish();
        QCOMPARE(gaps(), u"not-connected:shop/");

        m_shop->setLetters({letter(1, R"({"orderId":7001,"name":"Ada Byron"})")});
        workspace.open(u"shop"_s, std::move(m_shop));
        finish();
        QCOMPARE(states(), u"open");
        QCOMPARE(m_finder->results()->rows.front().match.excerpt, u"Ada Byron");
        DisplayMask::instance().setRules({{u"shop"_s, MaskRules({u"$.name"_s}, {})}});
        QTRY_VERIFY(!m_finder->results()->rows.front().match.excerpt.contains(u"Byron"));
    }
};

QTEST_GUILESS_MAIN(FinderTest)
#include "tst_finder.moc"
