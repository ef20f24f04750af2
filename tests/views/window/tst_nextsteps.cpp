// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalworker.h"
#include "payload/masking/displaymask.h"
#include "triage/notes/decisionstore.h"
#include "session/heldfixes.h"
#include "support/await.h"
#include "support/journalsteps.h"
#include "redrive/verification/verificationstore.h"
#include "views/overview/causes/causespane.h"
#include "views/common/plainlabel.h"
#include "views/redrive/fixes/fixcontroller.h"
#include "windowfixture.h"

#include <QAbstractButton>
#include <QAction>
#include <QComboBox>
#include <QLineEdit>
#include <QScopeGuard>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The next step of each cause on Summary, and what Summary offers while the list is not current.
class TestNextSteps : public QObject
{
    Q_OBJECT

    enum Row
    {
        WrongType,
        Missing,
        Timeout,
        Unexplained
    };

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    //! Four, three, two and one messages, in the order of Row.
    static std::vector<DeadLetter> fourCauses()
    {
        const QString invalid = u"1 validation error for Order\n%1, input_value='x', input_type=str]"_s;
        auto letters = test::sampleLetters(10);
        for (int at = 0; DeadLetter & letter : letters) {
            letter.error = at < 4 ? invalid.arg(u"qty\n  Input should be a valid integer [type=int_type"_s)
                : at < 7          ? invalid.arg(u"customerId\n  Field required [type=missing"_s)
                : at < 9          ? u"httpx.ConnectTimeout: timed out"_s
                                  : u"The warehouse says no"_s;
            letter.payload = Slice::of(at++ < 4 ? "{\"qty\":\"2\"}"_ba : "{\"qty\":2}"_ba);
            letter.address.partition = letter.address.partitionId = QString::number(at); // none overtakes another
        }
        return letters;
    }
    static SavedFix warehouseFix(const QString &name)
    {
        return {.name = name,
                .queue = u"orders"_s,
                .cause = u"The warehouse says no"_s,
                .change = Change::of({.steps = {step::Set{u"/qty"_s, "4711"}}}).value()};
    }
    void open(const std::vector<DeadLetter> &letters = fourCauses(), Environment environment = Environment::Development)
    {
        m_session = m_fixture->openQueue(m_fixture->addProfile(u"shop"_s, environment), letters);
        m_fixture->window->showPane(Pane::Causes);
        QTRY_VERIFY(!cell(0).isEmpty());
    }
    CauseList *table() const { return m_fixture->find<CauseList>("groupsTable"); }
    QString cell(int row, int column = CauseListModel::Step) const
    {
        return table()->model()->index(row, column).data().toString();
    }
    void press(int row) const
    {
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, {},
                          table()->controlRect(table()->model()->index(row, CauseListModel::Step)).center());
    }
    bool isShown(const char *name) const
    {
        const auto *widget = m_fixture->window->findChild<QWidget *>(name);
        return widget && widget->isVisible();
    }
    QString text(const char *name) const
    {
        return isShown(name) ? m_fixture->find<PlainLabel>(name)->fullText() : QString();
    }
    void click(const char *name) const
    {
        QTRY_VERIFY2(isShown(name) && m_fixture->find<QWidget>(name)->isEnabled(), name);
        m_fixture->find<QAbstractButton>(name)->click();
    }
    void clickNotice(const char *name) const
    {
        QTRY_VERIFY(isShown(name) && isShown("groupsPane"));
        m_fixture->find<QWidget>(name)->findChild<QAbstractButton *>(u"bannerAction"_s)->click();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1366, 768);
        m_fixture->window->show();
    }
    void cleanup() { m_fixture.reset(); }

    void aSuggestedFixIsReviewedAndSent()
    {
        open();
        QVERIFY2(cell(WrongType).startsWith(u"Review fix: write /qty as"), qPrintable(cell(WrongType)));
        press(WrongType);
        QTRY_VERIFY(text("dryRunResult").contains(u": 4 ready"));
        QVERIFY(m_fixture->broker->stored().empty());
        click("planConfirm");
        QTRY_COMPARE(m_fixture->broker->lettersThere().size(), 6U);
        QCOMPARE(m_fixture->broker->stored().size(), 4U);
        for (const PushItem &item : m_fixture->broker->stored())
            QCOMPARE(item.payload, "{\"qty\":2}"_ba);
        QTRY_COMPARE(cell(0), u"Fill in from CSV…"_s);
    }

    void aMissingFieldLeadsToTheTemplate()
    {
        open();
        QCOMPARE(cell(Missing), u"Fill in from CSV…"_s);
        press(Missing);
        QTRY_VERIFY(isShown("lookupTemplate"));
    }

    void theMenuOpensTheFixOrElseTheMessages()
    {
        open();
        m_fixture->find<QAction>("groupsFix")->trigger();
        QTRY_VERIFY(text("dryRunResult").contains(u": 4 ready"));
        m_fixture->find<QWidget>("planDialog")->close();
        table()->setCurrentIndex(table()->model()->index(Timeout, 0));
        m_fixture->find<QAction>("groupsFix")->trigger();
        QTRY_VERIFY(isShown("letterTable") && m_session->letters().rowCount() == 2);
    }

    void productionIsUnlockedBeforeTheReview()
    {
        open(fourCauses(), Environment::Production);
        QCOMPARE(cell(Timeout), u"Redrive…"_s);
        press(Timeout);
        QVERIFY(isShown("unlockName") && !isShown("planDialog"));
        m_fixture->find<QLineEdit>("unlockName")->setText(u"shop"_s);
        click("unlockConfirm");
        QTRY_VERIFY(isShown("planDialog"));
        QTRY_COMPARE(m_fixture->find<QWidget>("planDialog")->windowTitle(), u"Replay 2 messages"_s);
        QCOMPARE(m_fixture->broker->lettersThere().size(), 10U);
    }

    void withoutEvidenceTheMessagesAreShown()
    {
        open();
        QCOMPARE(cell(Unexplained), u"Show messages"_s);
        press(Unexplained);
        QVERIFY(isShown("letterTable"));
        QCOMPARE(m_session->letters().rowCount(), 1);
    }

    void aFixCoversOneGroupAndSaysSo()
    {
        auto letters = fourCauses();
        letters[0].address.group = u"audit"_s;
        open(letters);
        press(WrongType);
        QTRY_VERIFY(text("dryRunResult").contains(u": 3 left out"));
        click("answer:all-groups");
        QTRY_VERIFY(text("dryRunResult").contains(u": 3 ready"));
        QCOMPARE(text("planSummary"), u"Fix and redrive 3 messages: DLQ of orders → orders"_s);
        QVERIFY(std::ranges::any_of(
            m_fixture->find<QWidget>("planDialog")->findChildren<PlainLabel *>(),
            [](const PlainLabel *label) { return label->isVisible() && label->fullText().contains(u"not included"); }));
    }

    void aHeldFixIsOfferedMaskedAndGivesWayToASavedOne()
    {
        open();
        Journal *journal = &m_fixture->journal;
        const DeadLetter earlier = test::sampleLetter(99);
        const JournalEntry sent{.broker = m_session->broker(),
                                .action = RedriveAction::Republish,
                                .to = {u"orders"_s},
                                .payload = "{\"qty\":4711}"};
        const qint64 entry = test::await(test::claimEntry(journal, sent, earlier)).value();
        QVERIFY(test::await(test::releaseEntry(journal, entry, Step::Done)));
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        const verificationstore::Record held{
            .redrive = {.entry = entry}, .result = {.reason = Verification::Reason::None, .at = now}, .covers = now};
        m_session->heldFixes().noteSent(warehouseFix({}), earlier.key());
        QVERIFY(test::await(callJournal<JournalAccess::Write>(journal, verificationstore::write, held)));
        QTRY_COMPARE(cell(Unexplained), u"Review fix: set /qty to 4711"_s);

        const auto restore = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        DisplayMask::instance().setRules({{m_session->profile().id, MaskRules({u"/qty"_s}, {})}});
        QTRY_COMPARE(cell(Unexplained), u"Review fix: set /qty to ***MASKED***"_s);

        m_fixture->workspace.decisions().addFix(warehouseFix(u"Restock"_s));
        QTRY_COMPARE(cell(Unexplained), u"Review fix: Restock"_s);
    }

    void aDismissedFixLeavesItsRow()
    {
        open();
        QTest::keyClick(table(), Qt::Key_Return);
        click("fixDismiss");
        m_fixture->window->showPane(Pane::Causes);
        QTRY_COMPARE(cell(WrongType), u"Show messages"_s);
    }

    void aBugWaitsForADeployAndAPermanentFailureOffersNoRedrive()
    {
        auto letters = test::sampleLetters(3);
        letters[0].error = letters[1].error = u"TypeError: Cannot read properties of undefined (reading 'id')"_s;
        letters[2].error = u"upstream returned 410"_s;
        open(letters);
        QCOMPARE(cell(0), u"Redrive after a deploy…"_s);
        QCOMPARE(cell(1), u"Will probably fail again"_s);
        press(1);
        QTRY_COMPARE(m_session->letters().rowCount(), 1);
        QVERIFY(!isShown("dryRunResult"));
        m_fixture->window->showPane(Pane::Causes);
        press(0);
        QTRY_VERIFY(isShown("dryRunResult"));
    }

    void onlyVisibleRowsAreExamined()
    {
        auto letters = test::sampleLetters(40);
        for (int at = 0; DeadLetter & letter : letters)
            letter.error = u"rare "_s + QString(++at, u'x');
        open(letters);
        QCOMPARE(cell(39), QString());
        table()->scrollToBottom();
        QTRY_COMPARE(cell(39), u"Show messages"_s);
    }

    void aReadThatCountsAsADeliveryWaitsForConsent()
    {
        open();
        auto info = m_session->info();
        info.capabilities.reading = ReadEffect::Received;
        m_fixture->broker->setInfo(info);
        m_session->loader().load({.queue = u"orders"_s});
        QTRY_VERIFY(isShown("connectionCauses")); // what the index knows of the last read
        QTRY_COMPARE(m_fixture->find<CauseList>("connectionCauses")->rows().rowCount(), 4);
        QCOMPARE(text("groupsAmount"), u"4 causes, 10 messages"_s);
        QCOMPARE(m_session->loader().state(), LetterLoader::State::Held);
        clickNotice("lettersReading");
        QTRY_VERIFY(table()->isVisible() && table()->model()->rowCount() == 4);
    }

    void anErrorMovesNoRowAndShowsOnBothTabs()
    {
        open();
        const QPoint before = table()->mapToGlobal(QPoint());
        m_fixture->broker->pages.failNext({.kind = ErrorKind::Network});
        m_session->loader().refresh();
        QTRY_VERIFY(isShown("lettersBanner") && isShown("groupsRemark"));
        QCOMPARE(table()->mapToGlobal(QPoint()), before);
        m_fixture->window->showPane(Pane::Messages);
        QTRY_VERIFY(isShown("lettersBanner"));
    }

    void aStoppedOrOutdatedListCanBeCompleted()
    {
        open();
        m_fixture->broker->pages.hold();
        m_session->loader().load({.queue = u"orders"_s, .group = u"billing"_s});
        QTRY_COMPARE(text("groupsEmpty"), u"Loading messages…"_s);
        click("lettersStop");
        m_fixture->broker->openAll();
        click("groupsRemedy");
        QTRY_COMPARE(text("groupsAmount"), u"4 causes, 10 messages"_s);
        QTRY_VERIFY(!isShown("groupsRemark"));

        m_fixture->broker->setLetters(test::sampleLetters(12));
        m_session->depth().setInterval(std::chrono::milliseconds(100));
        QTRY_VERIFY(text("groupsRemark").contains(u"has changed"));
        click("groupsRemedy");
        QTRY_VERIFY(text("groupsAmount").endsWith(u"12 messages"));
        QTRY_VERIFY(!isShown("groupsRemedy"));
    }
};

QTEST_MAIN(TestNextSteps)
#include "tst_nextsteps.moc"
