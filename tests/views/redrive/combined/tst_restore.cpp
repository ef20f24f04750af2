// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "restorefixture.h"
#include "redrive/plan/planhead.h"
#include "practice/ezgh/ezghhandlers.h"
#include "practice/ezgh/ezghseeding.h"
#include "practice/ezgh/practiceezgh.h"
#include "support/sqsstub.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class RestoreTest : public RestoreFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { beginRestores(); }
    void cleanup() { end(); }

    void sqsKeepsSourcesAndGroups()
    {
        SqsStub sqs;
        const QStringList sources{u"emails"_s, u"orders"_s, u"payments.fifo"_s};
        addQueues(sqs);
        for (const QString &source : sources) {
            for (const int n : {0, 2})
                bury(sqs, source, n).attributes = attributes(1);
        }
        connectToStub(sqs);
        search(6);
        const QStringList before = failures();
        for (int round = 0; round < 2; ++round) { // within the deduplication window
            deleteFound(6, "can be restored");
            QVERIFY(bodies(sqs, u"dead"_s).isEmpty());
            undoDelete(6);
            expectNothingToRestore(6);
            QCOMPARE(bodies(sqs, u"dead"_s).size(), 4);
            QCOMPARE(bodies(sqs, u"dead.fifo"_s), orders({0, 2}));
            for (const QString &source : sources)
                QVERIFY(bodies(sqs, source).isEmpty());
            expectOpen(6);
            search(6);
            QCOMPARE(failures(), before);
        }
        redriveFound(6);
        for (const QString &source : sources) {
            QCOMPARE(bodies(sqs, source), orders({0, 2}));
            QCOMPARE(sqs.queue(source).messages.front().attributes, attributes(1));
        }
        QCOMPARE(sqs.queue(sources.back()).messages.front().group, u"g"_s);
    }

    void aSourceWithoutRoomIsAWarning()
    {
        SqsStub sqs;
        addQueues(sqs);
        bury(sqs, u"orders"_s, 0).attributes = attributes(10);
        connectToStub(sqs);
        deleteFound(1, "can be restored");
        undoDelete(1, {u"source-not-kept"_s});
        QCOMPARE(sqs.queue(u"dead"_s).messages.at(0).attributes, attributes(10));
    }

    void aRestoredTwinIsNoRepeatFailure()
    {
        SqsStub sqs;
        addQueues(sqs);
        bury(sqs, u"orders"_s, 0);
        connectToStub(sqs);
        deleteFound(1, "can be restored");
        bury(sqs, u"orders"_s, 0);
        redriveFound(1);
        const JournalEntry redrive = await(m_window->journal.entries())->front();
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Restore);
        expectReview(u"1 ready"_s);
        confirm();
        expectResult("1 restored");
        search(1);

        DeadLetter listed = m_found.front().letters.front().letter();
        CopyMatcher matcher;
        matcher.setRules(CopyMatcher::Rules::of(session()->client(), m_window->journal.idKey()));
        matcher.add(CopyIndex::Copy::of(await(m_window->journal.followed(redrive.broker, 0))->at(0), {}));
        QCOMPARE(matcher.match(listed, CopyMatcher::Arrival::AfterSending).of.id, 0);
        listed.headers.clear(); // as a real failure would arrive
        QCOMPARE(matcher.match(listed, CopyMatcher::Arrival::AfterSending).of.id, redrive.id);
    }

    void aLostResponseIsNotSentAgain()
    {
        SqsStub sqs;
        addQueues(sqs);
        bury(sqs, u"orders"_s, 0);
        connectToStub(sqs);
        deleteFound(1, "can be restored");
        sqs.fault(u"SendMessage"_s, {.carriedOut = true});
        m_restores->undoDelete(m_found.front().letters.front().key());
        expectReview(u"1 ready"_s);
        confirm();
        QTRY_COMPARE(await(m_window->journal.unfinished())->size(), 1U);
        m_window->redrives->current()->run()->cancel();
        QTRY_VERIFY(!m_window->redrives->hasOpenRun(session()));
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Restore);
        expectReview(u"1 skipped"_s);
        QVERIFY(!shown("planConfirm")->isEnabled());
        QCOMPARE(bodies(sqs, u"dead"_s), orders({0}));
    }

    void aClosedConnectionOpensAndProductionAsksToUnlock()
    {
        SqsStub sqs;
        addQueues(sqs);
        bury(sqs, u"orders"_s, 0);
        connectToStub(sqs);
        deleteFound(1, "can be restored");
        const JournalEntry entry = await(m_window->journal.entries())->front();
        QVERIFY(isRestorable(entry) && !isRestore(entry));
        ConnectionProfile profile = session()->profile();
        profile.environment = Environment::Production;
        QVERIFY(m_window->workspace.close(profile.id));
        QVERIFY(m_window->profiles.put(profile));

        m_restores->restore({entry.id});
        QTRY_VERIFY(shown("unlockConfirm"));
        QVERIFY(!review());
        QTest::keyClicks(m_window->widget.findChild<QWidget *>(u"unlockName"_s), profile.name);
        press("unlockConfirm");
        expectReview(u"1 ready"_s);
        session()->writeLock().lock();
        QCOMPARE(review()->whyNot(), sentences::whyNot(Reason::ReadOnlyConnection));
        QVERIFY(planhead::read(planhead::write(review()->plan().head))->copy.restores); // for a resume
        press("planCancel");

        QVERIFY(m_window->workspace.remove(profile.id));
        m_restores->restore({entry.id});
        QTRY_VERIFY2(m_notice.startsWith(u"No connection leads"), qPrintable(m_notice));
        QVERIFY(bodies(sqs, u"dead"_s).isEmpty());
    }

    void ezghKeepsTheSource()
    {
        using namespace practice;
        PracticeEzgh ezgh({.service = Service::EzghNested, .letters = 0});
        QVERIFY(ezgh.start());
        ezgh.with([](EzghWorld &world) {
            world.addDeadLetter(*world.named(ezghnames::dead), world.named(ezghnames::emails)->id, {.body = order(0)});
        });
        const auto depth = [&ezgh](const char *queue) {
            size_t count = 0;
            ezgh.with([&](EzghWorld &world) { count = world.named(queue)->messages.size(); });
            return count;
        };
        connectTo({.kind = u"ezgh"_s,
                   .url = ezgh.url(),
                   .credential = {.kind = CredentialKind::ApiKey, .secret = Secret(QByteArray(ezghKey))},
                   .options = {{u"confirmed.send"_s, u"yes"_s},
                               {u"confirmed.receive"_s, u"yes"_s},
                               {u"confirmed.delete"_s, u"yes"_s}}});
        deleteFound(1, "can be restored");
        undoDelete(1);
        QVERIFY(depth(ezghnames::dead) == 1 && depth(ezghnames::emails) == 0);
        redriveFound(1);
        QVERIFY(depth(ezghnames::dead) == 0 && depth(ezghnames::emails) == 1);
    }

private:
    static void addQueues(SqsStub &sqs)
    {
        sqs.add(u"dead"_s);
        sqs.add(u"dead.fifo"_s);
        sqs.add(u"emails"_s, u"dead"_s);
        sqs.add(u"orders"_s, u"dead"_s);
        sqs.add(u"payments.fifo"_s, u"dead.fifo"_s);
    }
    SqsStub::Message &bury(SqsStub &sqs, const QString &source, int number)
    {
        const bool isFifo = source.endsWith(u".fifo");
        const QString dlq = isFifo ? u"dead.fifo"_s : u"dead"_s;
        sqs.put(dlq, u"dead-%1"_s.arg(++m_buried), QString::fromUtf8(order(number)), isFifo ? u"g"_s : QString());
        sqs.queue(dlq).messages.back().source = SqsStub::arn(source);
        return sqs.queue(dlq).messages.back();
    }
    static QJsonObject attributes(int count)
    {
        QJsonObject all;
        for (int at = 0; at < count; ++at)
            all.insert(u"a%1"_s.arg(at), QJsonObject{{u"DataType"_s, u"String"_s}, {u"StringValue"_s, u"v"_s}});
        return all;
    }
    static QByteArrayList bodies(SqsStub &sqs, const QString &queue)
    {
        QByteArrayList all;
        for (const auto &message : sqs.queue(queue).messages)
            all += message.body.toUtf8();
        return all;
    }
    void connectToStub(const SqsStub &sqs)
    {
        connectTo({.kind = u"sqs"_s,
                   .url = sqs.url(),
                   .credential = {CredentialKind::AccessKey, u"AKIDEXAMPLE"_s, Secret("secret"_ba)}});
    }

    int m_buried = 0;
};

QTEST_MAIN(RestoreTest)
#include "tst_restore.moc"
#include "redrive/verification/copymatcher.h"
