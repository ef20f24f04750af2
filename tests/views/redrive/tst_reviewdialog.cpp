// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/legibility.h"
#include "manyfixture.h"

#include "messages/diagnosis/migration/errorsignature.h"
#include "messages/groups/groupby.h"
#include "payload/masking/displaymask.h"
#include "triage/notes/decisionstore.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/review/redrivecontroller.h"
#include "views/common/text/plantexts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QScopeGuard>
#include <QTranslator>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What the review has in common for one message and for many.
class TestReviewDialog : public test::ManyFixture
{
    Q_OBJECT

    RedriveController *m_single = nullptr;

    void start(Environment environment = Environment::Development)
    {
        ConnectionProfile profile;
        profile.environment = environment;
        begin(6, profile);
        m_single = new RedriveController(m_window.get());
        m_single->setSession(m_session.get());
        m_single->setNotes(m_store.get());
        m_flow->setNotes(m_store.get());
    }
    void askForOne(RedriveAction action)
    {
        m_single->askToSend({.action = action,
                             .choosesDestination = action == RedriveAction::Republish,
                             .letter = m_letters[0],
                             .payload = m_letters[0].payload.bytes()},
                            m_letters[0]);
    }
    QString fullText(const char *name) { return find<PlainLabel>(name)->fullText(); }
    void note(const QString &error, const CauseNote &note)
    {
        m_store->setNotes({{u"one"_s}},
                          {{{.by = GroupBy().id(),
                             .key = GroupValue::ofText(errorSignatures(error).current).key,
                             .queue = m_letters.front().address.queue},
                            note}});
    }
    [[nodiscard]] QStringList noteLines() const
    {
        QStringList lines;
        for (const auto *label : m_window->findChildren<PlainLabel *>(u"causeNote"_s))
            lines.append(label->isVisible() ? label->fullText() : QString());
        return lines;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup()
    {
        m_window.reset();
        end();
    }

    void headlines()
    {
        const auto headline
            = [](RedriveAction action, const plantexts::Route &route, Settlement settlement = Settlement::Delete) {
                  return plantexts::headline(action, 30, route, settlement);
              };
        const QStringList dlq{u"orders.dlq"_s};
        const QStringList orders{u"orders"_s};
        constexpr auto republish = RedriveAction::Republish;
        QCOMPARE(headline(republish, {.from = dlq, .to = orders}), u"Redrive 30 messages: orders.dlq → orders"_s);
        QCOMPARE(headline(republish, {.from = dlq}), u"Redrive 30 messages: orders.dlq → …"_s);
        QCOMPARE(headline(republish, {.from = dlq, .to = QStringList()}), u"Redrive 30 messages: orders.dlq"_s);
        QCOMPARE(headline(republish, {.from = u"c b a"_s.split(u' '), .to = u"y x y"_s.split(u' ')}),
                 u"Redrive 30 messages: 3 queues → x, y"_s);
        QCOMPARE(headline(RedriveAction::Push, {.from = dlq, .to = orders}), u"Send 30 messages → orders"_s);
        QCOMPARE(headline(RedriveAction::Remove, {.from = dlq}), u"Delete 30 messages from orders.dlq"_s);
        QCOMPARE(headline(RedriveAction::Remove, {.from = dlq}, Settlement::MarkHandled),
                 u"Discard 30 messages in orders.dlq"_s);
        QCOMPARE(plantexts::headline(republish, 96, {.from = dlq, .to = orders}, Settlement::Delete, 7, true),
                 u"Fix and redrive 89 of 96 messages: orders.dlq → orders"_s);
    }

    void oneAndManyHaveTheSameHead_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<Environment>("environment");
        QTest::addColumn<QString>("title");
        QTest::newRow("replay") << RedriveAction::Replay << Environment::Development
                                << u"Redrive %1: DLQ of orders → orders"_s;
        QTest::newRow("republish") << RedriveAction::Republish << Environment::Production
                                   << u"Redrive %1: DLQ of orders → orders"_s;
        QTest::newRow("delete") << RedriveAction::Remove << Environment::Staging << u"Delete %1 from DLQ of orders"_s;
    }
    void oneAndManyHaveTheSameHead()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const Environment, environment);
        QFETCH(const QString, title);
        start(environment);
        if (environment == Environment::Production)
            QVERIFY(m_session->writeLock().unlock(u"payments"_s));
        askForOne(action);
        m_flow->ask(action, entries());
        test::waitForPreflights(m_window.get());
        const auto dialogs = m_window->findChildren<ReviewDialog *>();
        QCOMPARE(dialogs.size(), 2);
        for (const ReviewDialog *dialog : dialogs) {
            const bool isOne = dialog == dialogs.front();
            const QString name = dialog->objectName().chopped(6);
            const auto *band = dialog->findChild<PlainLabel *>(name + u"Connection"_s);
            const auto *headline = dialog->findChild<PlainLabel *>(name + u"Summary"_s);
            const colours::Pair pair = colours::environment(environment, dialog->palette());
            QCOMPARE(band->palette().color(QPalette::Window),
                     environment == Environment::Production ? pair.text : pair.background);
            QCOMPARE(band->geometry().topRight(), dialog->rect().topRight());
            QCOMPARE(headline->fullText(), title.arg(isOne ? u"1 message"_s : u"6 messages"_s));
            QVERIFY(dialog->findChild<QLabel *>(u"dryRunResult"_s)->text().contains(isOne ? u"1 ready" : u"6 ready"));
            QCOMPARE(dialog->findChild<QWidget *>(u"planSamples"_s) == nullptr, isOne);
        }
    }

    void theHeadlineFollowsTheDestination()
    {
        start();
        askForOne(RedriveAction::Republish);
        auto *queue = find<QComboBox>("sendQueue");
        QVERIFY(!queue->isVisible());
        queue->setEditText(u"emails"_s);
        QCOMPARE(fullText("sendSummary"), u"Redrive 1 message: DLQ of orders → emails"_s);
        QVERIFY(!queue->isVisible());
        queue->setEditText({});
        QVERIFY(queue->isVisible()); // where the problem can be corrected

        m_flow->ask(RedriveAction::Republish, entries());
        QCOMPARE(find<QComboBox>("planQueue")->itemText(0), u"emails"_s);
        find<QComboBox>("planQueue")->setEditText(u"emails"_s);
        QCOMPARE(fullText("planSummary"), u"Redrive 6 messages: DLQ of orders → emails"_s);
    }

    void oneAndManyKeepTheOriginalsWhereDeletingHarmsOthers()
    {
        start();
        auto broker = std::make_unique<test::FakeBroker>();
        BrokerInfo info = m_session->info();
        info.capabilities.removal = RemovalReach::LiveMessage;
        broker->setInfo(info);
        broker->setLetters(m_letters);
        m_session->open(std::move(broker));
        QTRY_VERIFY(m_session->isReady() && m_session->letters().store().size() == 6);
        askForOne(RedriveAction::Republish);
        m_flow->ask(RedriveAction::Republish, entries());
        QVERIFY(find<QCheckBox>("sendKeep")->isChecked());
        QVERIFY(find<QCheckBox>("planKeep")->isChecked());
        QVERIFY(!review()->plan().head.removeOriginal);
    }

    void theFooterStaysWhenTheOptionsOpen()
    {
        start();
        m_flow->ask(RedriveAction::Republish, entries());
        auto *toggle = find<QPushButton>("planAdvanced");
        const auto *samples = find<QWidget>("planSamples");
        QVERIFY(QTest::qWaitForWindowExposed(question()));
        QTRY_COMPARE_GT(samples->height(), question()->height() / 3);
        const int height = samples->height();
        const QPoint place = toggle->pos();
        toggle->click();
        QTRY_COMPARE_LT(samples->height(), height);
        QCOMPARE(toggle->pos(), place);
        toggle->setFocus();
        QTest::keyClick(toggle, Qt::Key_Tab);
        QCOMPARE(question()->focusWidget(), find<QWidget>("planQueue"));
    }

    void mnemonicsOfOneMessageAreUnique_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << u"en"_s;
        QTest::newRow("German") << u"de"_s;
    }
    //! Also among the controls that are hidden at the moment.
    void mnemonicsOfOneMessageAreUnique()
    {
        QFETCH(const QString, language);
        QTranslator translator; // uninstalls itself
        QVERIFY(translator.load(u":/i18n/dead-letter-office_%1.qm"_s.arg(language)));
        QCoreApplication::installTranslator(&translator);
        start();
        for (const auto action : {RedriveAction::Replay, RedriveAction::Republish}) {
            askForOne(action);
            auto *dialog = find<QDialog>("sendDialog");
            QStringList texts;
            for (const auto *button : dialog->findChildren<QAbstractButton *>())
                texts.append(button->text());
            for (const auto *label : dialog->findChildren<QLabel *>()) {
                if (label->buddy() && label->buddy()->objectName() != "sendReason"_L1)
                    texts.append(label->text());
            }
            QCOMPARE(test::mnemonicClashes(texts).join(u'\n'), QString());
            delete dialog;
        }
    }

    void oneMessageThatWasSentBeforeSaysSo()
    {
        start();
        const QSignalSpy ended(m_single, &RedriveController::ended);
        askForOne(RedriveAction::Republish);
        find<QCheckBox>("sendKeep")->click();
        QVERIFY(!find<QWidget>("harmCard")->isVisible());
        find<QPushButton>("sendConfirm")->click();
        QTRY_COMPARE(ended.count(), 1);
        QTRY_VERIFY(!find<QDialog>("sendDialog"));

        askForOne(RedriveAction::Republish);
        QVERIFY(find<QWidget>("harm:sent-before"));
        QVERIFY(!find<QPushButton>("sendConfirm")->isEnabled());
        const auto *one = m_window->findChild<PlanReview *>();
        QVERIFY(!one->confirmedRequest().overrides.sendsAgain());
        allow("sent-before");
        QVERIFY(one->confirmedRequest().overrides.sendsAgain());
    }

    void notesOfTheCausesAreShown()
    {
        start();
        const auto errors = u"order 7 is late,order 8 is late,no stock,no price,no name,no address"_s.split(u',');
        for (size_t row = 0; row < m_letters.size(); ++row)
            m_letters[row].error = errors[qsizetype(row)];
        note(u"elsewhere"_s, {.text = u"not among them"_s});
        note(u"no stock"_s, {.text = u"<b>ask</b>"_s});
        note(errors[0], {.text = u"At noon"_s, .owner = u"Ana"_s, .ticket = u"PAY-7"_s});
        m_flow->ask(RedriveAction::Replay, LetterEntry::ofAll(m_letters));
        const QString late = u"order <*> is late (%1): Owner: Ana · PAY-7 · At noon"_s;
        QTRY_COMPARE(noteLines(), (QStringList{late.arg(2), u"no stock (1): <b>ask</b>"_s}));
        note(u"no price"_s, {.text = u"done"_s});
        note(u"no name"_s, {.text = u"done"_s});
        QTRY_COMPARE(noteLines().value(2), u"2 more causes with a note"_s);
        question()->reject();
        QTRY_VERIFY(!question());

        askForOne(RedriveAction::Remove);
        QTRY_COMPARE(noteLines(), QStringList(late.arg(1)));
        const auto restore = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        DisplayMask::instance().setConnection(u"one"_s);
        DisplayMask::instance().setRules({{u"one"_s, MaskRules({u"/name"_s}, {})}});
        QTRY_COMPARE(noteLines(), QStringList(u"Failure cause (1): Owner: Ana · PAY-7 · At noon"_s));
    }
};

QTEST_MAIN(TestReviewDialog)
#include "tst_reviewdialog.moc"
