// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalworker.h"
#include "journal/repeatfailures.h"
#include "models/redrive/queenshop.h"
#include "redrive/send/idempotencykeys.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! A call that may have been carried out is not made again under another transaction ID.
class IdempotencyKeysTest : public QObject
{
    Q_OBJECT

    static void buryTimeout(QueenShop &shop, const QString &id = u"booking-1"_s)
    {
        shop.bury(id, R"({"booking":1})", {u"billing"_s}, u"p"_s, u"The operation was aborted due to timeout"_s);
    }

    static JournalEntry latestEntry(QueenShop &shop) { return await(shop.who.journal.entries(1)).value().front(); }

private Q_SLOTS:
    void errorsThatLeaveTheOutcomeOpen_data()
    {
        QTest::addColumn<bool>("isOpen");
        for (const char *error : {"The operation was aborted due to timeout",
                                  "timeout of 5000ms exceeded",
                                  "read ECONNRESET",
                                  "socket hang up",
                                  "java.net.SocketTimeoutException: Read timed out",
                                  "context deadline exceeded",
                                  "HTTP 504 from the bank",
                                  "Post \"https://bank/pay\": EOF",
                                  "502 Bad Gateway",
                                  "Connection reset by peer",
                                  "httpx.ReadTimeout",
                                  "cURL error 28: Operation timed out after 30001 milliseconds",
                                  "Retries exhausted",
                                  "java.net.SocketException: Connection timed out (Read failed)",
                                  "fetch failed",
                                  "NoHttpResponseException: pay:443 failed to respond",
                                  "MySQL server has gone away",
                                  "An error occurred with our connection to Stripe.",
                                  "upstream connect error or disconnect/reset before headers",
                                  "TypeError: terminated",
                                  "HttpRequestException: An error occurred while sending the request.",
                                  "httpx.ReadError",
                                  "code = Unavailable desc = transport is closing",
                                  "driver: bad connection",
                                  "cURL error 28",
                                  "Request failed with status code 524"})
            QTest::newRow(error) << true;
        for (const char *error : {"connect ECONNREFUSED tax.internal:443", "connect ETIMEDOUT 10.0.0.1:443",
                                  "HTTP 503 from the tax service", "dial tcp 10.0.0.1:443: i/o timeout",
                                  "httpx.ConnectTimeout", "Unknown product", "amount 504 is too high",
                                  "cURL error 28: Failed to connect to mail.internal port 443: Connection timed out",
                                  "java.net.ConnectException: Connection timed out", "timeout must be a number",
                                  "The contract is terminated", "fetch failed: connect ECONNREFUSED 10.0.0.1:443",
                                  "ConnectionError: Failed to establish a new connection"})
            QTest::newRow(error) << false;
    }
    void errorsThatLeaveTheOutcomeOpen()
    {
        QFETCH(const bool, isOpen);
        QCOMPARE(leavesOutcomeOpen(QString::fromLatin1(QTest::currentDataTag())), isOpen);
    }

    void generatedIdsAndCertainErrorsNeedNoAnswer()
    {
        QueenShop shop;
        buryTimeout(shop, u"01a2fd3c-1c19-7000-a72f-027eba20e1a6"_s);
        shop.bury(u"booking-2"_s, R"({"booking":2})", {u"billing"_s}, u"q"_s, u"Unknown hotel"_s);
        const RedrivePlan plan = shop.defaultPlan(shop.letters());
        QCOMPARE(plan.action, RedriveAction::Replay);
        QCOMPARE(shop.redrive(plan), QStringList());
        QCOMPARE(shop.consume().filter(u"dlq:"_s).size(), 2);
    }

    void afterTheWindowTheCopyKeepsItsId()
    {
        QueenShop shop;
        buryTimeout(shop);
        shop.server.backdate(shop.queue, 61min);
        QCOMPARE(shop.redrive({.letters = shop.letters()}), QStringList{u"idempotency-key"_s}); // a replay cannot
        QCOMPARE(shop.redrive(shop.defaultPlan(shop.letters())), QStringList());
        QCOMPARE(shop.server.deadLetters(), 0);
        QCOMPARE(shop.consume(u"timed out"_s), QStringList{u"booking-1"_s});
        QCOMPARE(shop.verify().state(), Verification::State::FailedAgain);
        QCOMPARE(await(callJournal(&shop.who.journal, repeatfailures::toResend, 1, false)).value().size(), 0U);
    }

    void withinTheWindowTheGroupDecides()
    {
        QueenShop shop;
        buryTimeout(shop);
        const RedrivePlan plan = shop.defaultPlan(shop.letters());
        const auto checked = shop.check(plan);
        QCOMPARE(checked->leftOutCount(), 1);
        QVERIFY(checked->leftOut().front().text().contains(u"can be sent with that ID from"));

        QueueAnswers answers;
        answers.add({shop.queue, Question::ToleratesRepeats, u"audit"_s});
        QCOMPARE(shop.redrive(plan, answers), QStringList{u"idempotency-key"_s});
        answers.add({shop.queue, Question::ToleratesRepeats, u"billing"_s});
        QCOMPARE(shop.redrive(plan, answers), QStringList());
        QCOMPARE(shop.consume().filter(u"fix-"_s).size(), 1);
    }

    void anotherGroupsTimeoutCounts_data()
    {
        QTest::addColumn<bool>("selectsBoth");
        QTest::newRow("both groups") << true;
        QTest::newRow("the other group") << false;
    }
    void anotherGroupsTimeoutCounts()
    {
        QFETCH(const bool, selectsBoth);
        QueenShop shop;
        shop.server.addDeadLetter(shop.queue, u"p"_s, u"audit"_s, u"booking-1"_s, R"({"booking":1})", u"HTTP 503"_s);
        buryTimeout(shop);
        const auto selected = [&] {
            auto letters = shop.letters();
            std::erase_if(letters,
                          [&](const DeadLetter &each) { return !selectsBoth && each.address.group != u"audit"; });
            return letters;
        };
        QCOMPARE(shop.redrive(shop.defaultPlan(selected())), QStringList{u"idempotency-key"_s});
        QCOMPARE(shop.server.deadLetters(), 2);
        shop.server.backdate(shop.queue, 61min);
        QCOMPARE(shop.redrive(shop.defaultPlan(selected())), QStringList());
        QCOMPARE(shop.consume(), QStringList{u"booking-1"_s});
    }

    void aTimeoutOfAnyReaderCounts_data()
    {
        QTest::addColumn<QString>("billingReads");
        QTest::addColumn<QString>("auditReads");
        QTest::newRow("filtered") << u"refunds"_s << u"refunds"_s;
        QTest::newRow("in a reading queue") << u"paid"_s << u"refunds"_s;
        QTest::newRow("in the source") << u"refunds"_s << u"paid"_s;
        QTest::newRow("in another reading queue") << u"paid"_s << u"all"_s;
    }
    void aTimeoutOfAnyReaderCounts()
    {
        QFETCH(const QString, billingReads);
        QFETCH(const QString, auditReads);
        QueenShop shop;
        shop.server.addReadingQueue(u"paid"_s, shop.queue, u"status"_s, u"PAID"_s);
        shop.server.addReadingQueue(u"all"_s, shop.queue);
        if (billingReads == auditReads)
            shop.server.filterGroup(shop.queue, u"billing"_s, u"status"_s, u"PAID"_s);
        const QByteArray paid = R"({"status":"PAID"})";
        shop.server.addDeadLetter(billingReads, u"p"_s, u"billing"_s, u"pay-1"_s, paid, u"timed out"_s);
        shop.server.addDeadLetter(auditReads, u"p"_s, u"audit"_s, u"pay-1"_s, paid, u"HTTP 503"_s);
        auto letters = listAll(*shop.client, auditReads);
        std::erase_if(letters, [](const DeadLetter &each) { return each.address.group != u"audit"; });
        const auto keys = await(surveyKeys(shop.client.get(), {}, letters));
        QCOMPARE(keys.groupsInDoubt(letters.at(0)), QStringList{u"billing"_s});
    }

    void aTimeoutInTheTrashCounts()
    {
        QueenShop shop;
        buryTimeout(shop);
        shop.server.addDeadLetter(shop.queue, u"p"_s, u"audit"_s, u"booking-1"_s, R"({"booking":1})", u"HTTP 503"_s);
        const auto ofAudit = shop.letters(u"audit"_s);
        std::ignore = shop.who.run({.action = RedriveAction::Remove, .letters = shop.letters()}, *shop.client);
        QCOMPARE(shop.server.deadLetters(), 0);
        const auto keys = await(surveyKeys(shop.client.get(), {&shop.who.journal, shop.who.origin.broker}, ofAudit));
        QCOMPARE(keys.groupsInDoubt(ofAudit.at(0)), QStringList{u"billing"_s});
    }

    void aTimeoutCountsAcrossRedrives_data()
    {
        QTest::addColumn<QString>("first");
        QTest::addColumn<QString>("second");
        QTest::newRow("a timeout first") << u"timed out"_s << u"HTTP 503"_s;
        QTest::newRow("a timeout later") << u"HTTP 503"_s << u"timed out"_s;
    }
    void aTimeoutCountsAcrossRedrives()
    {
        QFETCH(const QString, first);
        QFETCH(const QString, second);
        QueenShop shop;
        shop.bury(u"booking-1"_s, R"({"booking":1})", {u"billing"_s}, u"p"_s, first);
        shop.server.backdate(shop.queue, 61min);
        QCOMPARE(shop.redrive(shop.defaultPlan(shop.letters())), QStringList());
        const QStringList ids = shop.consume(second);
        QCOMPARE(ids.size(), 1);
        QCOMPARE(shop.redrive(shop.defaultPlan(shop.letters())), QStringList{u"idempotency-key"_s});
        shop.server.backdate(shop.queue, 61min);
        QCOMPARE(shop.redrive(shop.defaultPlan(shop.letters())), QStringList());
        QCOMPARE(shop.consume(), ids);
    }

    void theRememberedOriginalIsNotTakenForTheCopy()
    {
        QueenShop shop;
        buryTimeout(shop);
        auto letters = shop.letters();
        letters.front().enqueuedAt = 1; // so its window seems to have passed
        const auto run = shop.who.run({.action = RedriveAction::Republish, .letters = letters}, *shop.client);
        QCOMPARE(run->row(0).verdict->error.value().code.text(), u"id-remembered"_s);
        QCOMPARE(shop.server.deadLetters(), 1);
    }

    void aLostResponseIsResolvedWithOneCopy_data()
    {
        QTest::addColumn<bool>("keepsId");
        QTest::addColumn<QString>("fault");
        QTest::newRow("a push that arrived") << true << u"commit-then-drop"_s;
        QTest::newRow("a push that did not") << true << u"drop-before"_s;
        QTest::newRow("a replay that arrived") << false << u"commit-then-drop"_s;
        QTest::newRow("a replay that did not") << false << u"drop-before"_s;
    }
    void aLostResponseIsResolvedWithOneCopy()
    {
        QFETCH(const bool, keepsId);
        QFETCH(const QString, fault);
        QueenShop shop;
        buryTimeout(shop);
        shop.server.backdate(shop.queue, 61min);
        const DeadLetter letter = shop.letters().front();
        Redriver redriver(shop.who.origin, shop.who.journal);
        redriver.setBroker(shop.client.get());
        const QString path = keepsId ? u"/api/v1/push"_s : u"/api/v1/dlq/"_s;
        shop.api(u"../../_practice/fault"_s, {{u"fault"_s, fault}, {u"path"_s, path}, {u"times"_s, 0}});
        const Verdict first = await(
            redriver.execute(keepsId ? RedriveRequest::republish(letter, letter.payload.bytes(), letter.home(), true)
                                     : RedriveRequest::replay(letter, std::nullopt)));
        shop.server.clearFaults();
        QCOMPARE(first.outcome, Outcome::Unknown);
        QCOMPARE(await(redriver.resolve(latestEntry(shop))).outcome, Outcome::Done);
        QCOMPARE(shop.consume().size(), 1);
        QCOMPARE(shop.server.deadLetters(), 0);
    }

    void aCopyThatIsDeletedWithItsOriginalIsInTheTrash()
    {
        QueenShop shop;
        buryTimeout(shop);
        shop.server.backdate(shop.queue, 61min);
        const DeadLetter letter = shop.letters().front();
        const QByteArray repaired = R"({"booking":2})";
        Redriver redriver(shop.who.origin, shop.who.journal);
        redriver.setBroker(shop.client.get());
        // The consumer fails the copy before the original is deleted.
        const auto failCopy = [&](const HttpExchange &exchange) {
            if (exchange.url.toString().endsWith(u"/push"))
                shop.server.addDeadLetter(shop.queue, u"p"_s, u"billing"_s, letter.transactionId, repaired,
                                          u"timed out"_s);
        };
        connect(shop.client.get(), &Broker::exchanged, this, failCopy);
        const Verdict verdict
            = await(redriver.execute(RedriveRequest::republish(letter, repaired, letter.home(), true)));
        QCOMPARE(verdict.rowsRemoved, 2);
        QCOMPARE(verdict.alsoRemoved, QStringList{u"billing"_s});
        QByteArrayList trashed;
        for (const DeadLetter &each : shop.who.trash())
            trashed += each.payload.bytes();
        std::ranges::sort(trashed);
        QCOMPARE(trashed, QByteArrayList({letter.payload.bytes(), repaired}));
        QVERIFY(await(shop.who.journal.entry(1))->diedAgainAt);
    }
};

QTEST_GUILESS_MAIN(IdempotencyKeysTest)
#include "tst_idempotencykeys.moc"
