// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"

#include "support/await.h"

#include <QListWidget>
#include <QProgressBar>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Several unfinished actions at once, in the window.
class TestUnfinishedBatch : public LetterFixture
{
    Q_OBJECT

    Outcome republish(size_t index)
    {
        const DeadLetter &letter = m_letters[index];
        return await(
                   m_session->redriver().execute(RedriveRequest::republish(letter, R"({"v":3})", letter.home(), true)))
            .outcome;
    }
    //! All three letters get an unfinished republish; of the first \a knownSent only the removal failed.
    void selectThreeUnfinished(size_t knownSent = 0)
    {
        for (size_t i = 0; i < 3; ++i) {
            const Error timeout{.kind = ErrorKind::Timeout, .mayHaveHappened = true};
            if (i < knownSent)
                m_broker->removes.failNext(timeout);
            else
                m_broker->pushes.failNext(timeout);
            QCOMPARE(republish(i), i < knownSent ? Outcome::SentNotRemoved : Outcome::Unknown);
        }
        QTRY_COMPARE(m_session->policy().unfinished().size(), 3);
        m_pane->actions()->unfinished()->trigger();
        QTest::keyClick(list(), Qt::Key_A, Qt::ControlModifier);
        QCOMPARE(text(u"unfinishedKnown"_s), u"Selected: 3 of 3."_s);
    }
    QListWidget *list() { return find<QListWidget>(u"unfinishedList"_s); }
    QString text(const QString &name) { return find<QLabel>(name)->text(); }
    void click(const QString &name) { find<QPushButton>(name)->click(); }
    QString summary() { return bannerText(u"unfinishedVerdict"_s); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        begin();
        open({.name = u"live"_s, .environment = Environment::Production});
        QVERIFY(m_session->writeLock().unlock(u"live"_s));
    }
    void cleanup() { end(); }

    void anUnlistedMessageIsNamedByItsId()
    {
        m_letters[0].rowId = u"not-listed"_s;
        m_letters[0].address.group.clear();
        m_letters[0].messageId = u"order-4711"_s;
        m_broker->setLetters(m_letters);
        selectThreeUnfinished();
        QCOMPARE(m_session->letters().store().find(m_letters[0].key()), -1);
        QTRY_COMPARE(list()->findItems(u"order-4711"_s, Qt::MatchContains).size(), 1);
    }

    void arrivedRemovesTheDeadLetters()
    {
        selectThreeUnfinished();
        click(u"unfinishedArrived"_s);
        QCOMPARE(text(u"batchSubject"_s), u"Mark 3 actions as sent?"_s);
        QVERIFY(text(u"batchText"_s).contains(u"missing from the destination"_s));
        QVERIFY(find<QPushButton>(u"batchCancel"_s)->isDefault());
        click(u"batchConfirm"_s);
        QTRY_COMPARE(summary(), u"Closed: 3 of 3."_s);
        QTRY_COMPARE(list()->count(), 0);
        QCOMPARE(m_broker->pushes.count(), 3);
        QCOMPARE(m_broker->removes.count(), 3);
        QVERIFY(await(m_broker->letters({}, {})).value().letters.empty());
    }

    void notArrivedLeavesWhatIsKnownToBeSent()
    {
        selectThreeUnfinished(1);
        click(u"unfinishedNotArrived"_s);
        QVERIFY(text(u"batchText"_s).contains(u"left open: 1."_s));
        click(u"batchConfirm"_s);
        QTRY_COMPARE(summary(), u"Closed: 2 of 3. Confirmed as sent and left open: 1."_s);
        QTRY_COMPARE(list()->count(), 1);
        QVERIFY(list()->item(0)->text().contains(u"tx-1"_s));
        QCOMPARE(await(m_broker->letters({}, {})).value().letters.size(), size_t(3));
        QCOMPARE(republish(1), Outcome::Done);
    }

    void findingOutShowsProgressAndStops()
    {
        selectThreeUnfinished();
        m_broker->removes.hold();
        click(u"unfinishedFindOut"_s);
        click(u"batchConfirm"_s);
        QTRY_COMPARE(m_broker->removes.count(), 1);
        QVERIFY(find<QProgressBar>(u"batchProgress"_s)->isVisible());
        QCOMPARE(find<QProgressBar>(u"batchProgress"_s)->maximum(), 3);
        QVERIFY(!find<QPushButton>(u"unfinishedArrived"_s)->isEnabled());
        click(u"batchStop"_s);
        m_broker->removes.release();
        QTRY_COMPARE(summary(), u"Closed: 1 of 3. Not started: 2."_s);
        QTRY_COMPARE(text(u"unfinishedKnown"_s), u"Selected: 2 of 2."_s);
        QCOMPARE(m_broker->removes.count(), 1);
        QVERIFY(!m_session->policy().unresolved(m_letters[0].key())); // oldest first
    }

    void closingTheDialogFinishesOnlyTheCurrentAction()
    {
        selectThreeUnfinished();
        m_broker->removes.hold();
        click(u"unfinishedArrived"_s);
        click(u"batchConfirm"_s);
        QTRY_COMPARE(m_broker->removes.count(), 1);
        delete dialog(u"unfinishedDialog"_s);
        m_broker->removes.release();
        QTRY_COMPARE(m_session->redriver().busyCount(), 0);
        QCOMPARE(await(m_journal->unfinished()).value().size(), size_t(2));
        QCOMPARE(m_broker->removes.count(), 1);
    }

    void aLockedConnectionRemovesNothing()
    {
        selectThreeUnfinished();
        click(u"unfinishedArrived"_s);
        m_session->writeLock().lock();
        QVERIFY(!find<QPushButton>(u"batchConfirm"_s)->isEnabled());
        QVERIFY(!find<QPushButton>(u"unfinishedArrived"_s)->isEnabled());
        QVERIFY(!find<QPushButton>(u"unfinishedFindOut"_s)->isEnabled());
        QCOMPARE(list()->selectedItems().size(), 3);
    }
};

QTEST_MAIN(TestUnfinishedBatch)
#include "tst_unfinishedbatch.moc"
