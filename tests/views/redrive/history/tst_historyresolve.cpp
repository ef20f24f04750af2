// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "historyfixture.h"

#include <QProgressBar>
#include <QSignalSpy>
#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Unfinished actions on the History page.
class HistoryResolveTest : public HistoryFixture
{
    Q_OBJECT

    Outcome republish(size_t index)
    {
        const DeadLetter &letter = m_letters[index];
        return await(
                   session()->redriver().execute(RedriveRequest::republish(letter, R"({"v":3})", letter.home(), true)))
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
        QTRY_COMPARE(session()->policy().unfinished().size(), 3);
        m_history->showUnfinished();
        QTRY_COMPARE(messageCount(), 3);
        QTRY_VERIFY(text("unfinishedKnown").startsWith(u"3 actions"));
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        begin(3, {.environment = Environment::Production});
        QVERIFY(session()->writeLock().unlock(u"payments"_s));
    }
    void cleanup() { end(); }

    void anUnlistedMessageIsNamedByItsId()
    {
        m_letters[0].rowId = u"not-listed"_s;
        m_letters[0].address.group.clear();
        m_letters[0].messageId = u"order-4711"_s;
        m_letters[0].payload = Slice::of("{}"_ba);
        m_broker->setLetters(m_letters);
        selectThreeUnfinished();
        QCOMPARE(session()->letters().store().find(m_letters[0].key()), -1);
        QTRY_COMPARE(cells(messages(), Column::Message).count(u"order-4711"_s), 1);
        QVERIFY(!messages()->isColumnHidden(Column::CopyId));
        QTRY_VERIFY(!cells(messages(), Column::CopyId).contains(QString()));
    }

    void arrivedRemovesTheDeadLetters()
    {
        selectThreeUnfinished();
        click("unfinishedArrived");
        QCOMPARE(text("batchSubject"), u"Mark 3 actions as sent?"_s);
        QVERIFY(text("batchText").contains(u"missing from the destination"_s));
        QVERIFY(find<QPushButton>("batchCancel")->isDefault());
        click("batchConfirm");
        QTRY_COMPARE(bannerText(), u"Closed: 3 of 3."_s);
        QTRY_VERIFY(find<QLabel>("historyEmpty")->isVisible());
        QCOMPARE(m_broker->pushes.count(), 3);
        QCOMPARE(m_broker->removes.count(), 3);
        QVERIFY(await(m_broker->letters({}, {})).value().letters.empty());
    }

    void notArrivedLeavesWhatIsKnownToBeSent()
    {
        selectThreeUnfinished(1);
        click("unfinishedNotArrived");
        QVERIFY(text("batchText").contains(u"left open: 1."_s));
        click("batchConfirm");
        QTRY_COMPARE(bannerText(), u"Closed: 2 of 3. Confirmed as sent and left open: 1."_s);
        QTRY_COMPARE(messageCount(), 1);
        QTRY_COMPARE(cells(messages(), Column::Message), QStringList{u"1"_s});
        QCOMPARE(await(m_broker->letters({}, {})).value().letters.size(), size_t(3));
        QCOMPARE(republish(1), Outcome::Done);
    }

    void findingOutShowsProgressAndStops()
    {
        selectThreeUnfinished();
        m_broker->removes.hold();
        click("unfinishedFindOut");
        click("batchConfirm");
        QTRY_COMPARE(m_broker->removes.count(), 1);
        QVERIFY(find<QProgressBar>("batchProgress")->isVisible());
        QCOMPARE(find<QProgressBar>("batchProgress")->maximum(), 3);
        QVERIFY(!find<QPushButton>("unfinishedArrived")->isEnabled());
        click("batchStop");
        m_broker->removes.release();
        QTRY_COMPARE(bannerText(), u"Closed: 1 of 3. Not started: 2."_s);
        QTRY_VERIFY(text("unfinishedKnown").startsWith(u"2 actions"));
        QCOMPARE(m_broker->removes.count(), 1);
        QVERIFY(!session()->policy().unresolved(m_letters[0].key())); // oldest first
    }

    void closingTheWindowFinishesOnlyTheCurrentAction()
    {
        selectThreeUnfinished();
        m_broker->removes.hold();
        click("unfinishedArrived");
        click("batchConfirm");
        QTRY_COMPARE(m_broker->removes.count(), 1);
        m_window.reset();
        m_broker->removes.release();
        QTRY_COMPARE(session()->redriver().busyCount(), 0);
        QCOMPARE(await(m_journal->unfinished()).value().size(), size_t(2));
        QCOMPARE(m_broker->removes.count(), 1);
    }

    void aLockedConnectionRemovesNothing()
    {
        selectThreeUnfinished();
        click("unfinishedArrived");
        session()->writeLock().lock();
        QVERIFY(!find<QPushButton>("batchConfirm")->isEnabled());
        QVERIFY(!find<QPushButton>("unfinishedArrived")->isEnabled());
        QVERIFY(!find<QPushButton>("unfinishedFindOut")->isEnabled());
        QVERIFY(text("unfinishedReason").contains(u"read-only"));
    }

    void oneSelectedActionIsResolvedOrAnswered()
    {
        selectThreeUnfinished();
        m_broker->setLetters({}); // The DLQ no longer lists them.
        const QSignalSpy resolved(m_history, &HistoryController::resolved);
        messages()->selectRow(1);
        const auto known = [this] { return text("unfinishedKnown"); };
        QVERIFY2(known().contains(u"fix-row-2-") && known().contains(u"unknown whether the message was sent"),
                 qPrintable(known()));

        click("unfinishedFindOut");
        m_broker->pages.hold();
        click("resolveConfirm");
        QTRY_COMPARE(session()->policy().unfinished().size(), 2);
        QVERIFY(!isOffered("unfinishedArrived")); // Another action must not take its place.
        m_broker->openAll();
        QTRY_COMPARE(resolved.count(), 1);
        QVERIFY2(bannerText().contains(u"tx-2"), qPrintable(bannerText()));
        QTRY_VERIFY2(known().contains(u"not found in the DLQ"), qPrintable(known()));
        QTRY_VERIFY(!find<QDialog>("resolveDialog"));

        click("unfinishedNotArrived");
        QVERIFY(find<QPushButton>("settleCancel")->isDefault());
        QVERIFY(text("settleText").contains(u"creates a duplicate"));
        click("settleConfirm");
        QTRY_COMPARE(cells(messages(), Column::Message), (QStringList{u"3"_s, u"1"_s}));
        QVERIFY2(bannerText().contains(u"did not arrive"), qPrintable(bannerText()));
        QTRY_VERIFY(!find<QDialog>("settleDialog"));

        messages()->selectRow(1);
        click("unfinishedArrived");
        click("settleConfirm");
        QTRY_VERIFY2(known().contains(u"arrived in"), qPrintable(known()));
        QVERIFY(!isOffered("unfinishedNotArrived")); // It is known to be sent.
        QCOMPARE(m_broker->pushes.count(), 3);
    }

    void aRunOfThisWindowIsResolvedInPlace()
    {
        m_broker->pushes.failNext({.kind = ErrorKind::Malformed, .mayHaveHappened = true});
        m_flow->ask(RedriveAction::Republish, LetterEntry::ofAll({m_letters[0]}));
        click("planConfirm");
        QTRY_COMPARE(action(0, ActionModel::Result), u"1 to resolve"_s);
        click("unfinishedFindOut");
        click("resolveConfirm");
        QTRY_COMPARE(cells(messages(), Column::Outcome), QStringList{u"Done"_s});
        QCOMPARE(m_broker->lettersThere().size(), size_t(2));
    }
};

QTEST_MAIN(HistoryResolveTest)
#include "tst_historyresolve.moc"
