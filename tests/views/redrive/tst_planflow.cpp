// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "messages/exchange/letterexport.h"
#include "messages/exchange/letterline.h"
#include "redrive/plan/planreader.h"
#include "redrive/plan/planwriter.h"
#include "views/common/windowactions.h"
#include "views/redrive/plancontroller.h"
#include "views/redrive/saveplandialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSpinBox>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Plans and letters from files, and plans into files.
class TestPlanFlow : public test::ManyFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void planComesBack()
    {
        start(5);
        m_flow->ask(RedriveAction::Republish, entries());
        find<QComboBox>("planQueue")->setEditText(u"fixed"_s);
        find<QCheckBox>("planKeep")->setChecked(true);
        find<QCheckBox>("paceLimited")->setChecked(true);
        find<QSpinBox>("pacePerSecond")->setValue(7);
        savePlan(path());
        const auto saved = openPlan({.file = path()});
        QVERIFY(saved);
        QCOMPARE(saved->head.name, u"mine"_s);
        QCOMPARE(saved->head.broker, m_session->broker());
        QVERIFY(!saved->head.who.isEmpty());
        question()->reject();
        QTRY_VERIFY(!question());

        m_plans->openPlanFile(path());
        QTRY_VERIFY(question());
        QVERIFY2(text("planNotice").startsWith(u"Saved plan: “mine” · created by "_s), qPrintable(text("planNotice")));
        QTRY_VERIFY(!find<FileWorkDialog>("fileWorkDialog"));
        const auto plan = review()->plan().redrivePlan();
        QCOMPARE(plan.action, RedriveAction::Republish);
        QCOMPARE(plan.letters.size(), size_t(5));
        QCOMPARE(plan.to->queue, u"fixed"_s);
        QVERIFY(!plan.removeOriginal);
        QCOMPARE(plan.pace.perSecond, 7.0);
        QCOMPARE(text("planAdvancedSummary"), u"to fixed · at most 7 msg/s"_s);
        allow("new-queue");
        confirm();
        QTRY_COMPARE(m_broker->stored().size(), size_t(5));
        QCOMPARE(m_broker->stored().front().to.queue, u"fixed"_s);
    }

    //! What no field can show stays as it is in the file.
    void whatNoFieldCanShow()
    {
        start(2);
        PlanHead head{.broker = m_session->broker(), .action = RedriveAction::Republish};
        head.change = *Change::of({.steps = {step::Payload{"{\"all\":\"alike\"}"}}});
        head.pace = {.perSecond = 0.25,
                     .attempts = 7,
                     .failureLimit = FailureLimit{.share = 0.123, .among = 9},
                     .canary = Canary{.letters = 1, .wait = std::chrono::milliseconds(1'500)}};
        write(head);
        m_plans->openPlanFile(path());
        QTRY_VERIFY(question());
        const auto plan = review()->plan().redrivePlan();
        QCOMPARE(plan.payloadOf(plan.letters[0]).value(), QByteArray("{\"all\":\"alike\"}"));
        QCOMPARE(plan.pace.perSecond, 0.25);
        QCOMPARE(plan.pace.attempts, 7);
        QCOMPARE(plan.pace.failureLimit, head.pace.failureLimit);
        QCOMPARE(plan.pace.canary->wait, head.pace.canary->wait);
        find<QSpinBox>("pacePerSecond")->setValue(3);
        QCOMPARE(review()->plan().head.pace.perSecond, 3.0);
        QCOMPARE(review()->plan().head.change, head.change);
    }

    void planOfAnotherBroker()
    {
        start(3);
        PlanHead head{.broker = u"queen https://elsewhere:1"_s, .source = {.address = u"https://elsewhere:1"_s}};
        write(head);
        m_plans->openPlanFile(path());
        QTRY_VERIFY(question());
        QVERIFY2(text("planNotice").contains(u"This plan was created for a different broker."_s),
                 qPrintable(text("planNotice")));
        QCOMPARE(review()->plan().head.action, RedriveAction::Push);
        question()->reject();
        QTRY_VERIFY(!question());
        head.action = RedriveAction::Remove;
        write(head);
        m_plans->openPlanFile(path());
        QTRY_VERIFY2(banner().contains(u"it deletes dead letters on a different broker"_s), qPrintable(banner()));
        QVERIFY(!question());
    }

    void wrongFiles_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("words");
        QTest::newRow("empty") << QByteArray() << u"file is empty"_s;
        QTest::newRow("text") << QByteArray("hello\n") << u"not a Dead Letter Office plan"_s;
        QTest::newRow("letters") << letterline::writeHead({}) + '\n' << u"Use “Import messages…”"_s;
        QTest::newRow("newer") << QByteArray("{\"format\":\"dead-letter-office/plan\",\"version\":99}\n")
                               << u"created by a newer version"_s;
        QTest::newRow("cut") << QByteArray("{\"format\":\"dead-letter-office/plan\",\"vers") << u"it is truncated"_s;
        QTest::newRow("member") << QByteArray("{\"format\":\"dead-letter-office/plan\",\"version\":1}\n")
                                << u"“action” is missing"_s;
    }
    void wrongFiles()
    {
        QFETCH(const QByteArray, content);
        QFETCH(const QString, words);
        start(1);
        put(content);
        m_plans->openPlanFile(path());
        QTRY_VERIFY2(banner().contains(words), qPrintable(banner()));
        QVERIFY(!question());
        QTest::keyClick(find<QWidget>("fileWorkDialog"), Qt::Key_Escape);
        QTRY_VERIFY(!find<QWidget>("fileWorkDialog"));
    }

    void lettersAreImported()
    {
        start(3);
        std::vector<LetterEntry> list;
        for (const auto &letter : m_letters)
            list.push_back(LetterEntry::of(letter));
        LettersExport what{.file = path(), .letters = list};
        what.head.exportedAt = 1'795'942'800'000;
        what.head.source = {.connection = u"staging"_s, .address = u"https://staging"_s};
        QVERIFY(!exportLetters(what).error);
        m_plans->importFile(path());
        reviewImport();
        const auto notice = text("planNotice");
        QVERIFY2(notice.contains(u"staging (https://staging)"_s) && notice.contains(u"different broker"_s),
                 qPrintable(notice));
        QCOMPARE(review()->plan().head.action, RedriveAction::Push);
        find<QPushButton>("planAdvanced")->click();
        QVERIFY(find<QComboBox>("planQueue")->isVisible());
        confirm();
        QTRY_COMPARE(m_broker->stored().size(), size_t(3));
        QCOMPARE(m_broker->stored().front().to.queue, u"orders"_s);
        QCOMPARE(m_broker->lettersThere().size(), size_t(3)); // nothing was removed
    }

    void importNamesChangedPayloadsAndAsks()
    {
        start(2);
        QByteArray lines = letterline::write(m_letters[0]) + "\noops\n";
        lines += letterline::write(m_letters[1]).replace("\"payload\":\"", "\"payload\":\" ");
        put(lines);
        m_plans->importFile(path());
        QTRY_VERIFY2(banner().contains(u"Skipped 1 message"_s), qPrintable(banner()));
        const QString listed = find<QPlainTextEdit>("importLines")->toPlainText();
        QVERIFY2(listed.startsWith(u"Line 2, column 1: "_s)
                     && listed.endsWith(u"Line 3: The payload of %1 was changed."_s.arg(m_letters[1].transactionId)),
                 qPrintable(listed));
        find<QCheckBox>("importAcceptChanges")->click();
        reviewImport();
        QCOMPARE(review()->plan().letters.back().payload.bytes(), ' ' + m_letters[1].payload.bytes());
    }

    void importOfPayloadsNeedsADestination()
    {
        start(1);
        put("[{\"a\": 1.10}, {\"a\": 1.10}]");
        m_plans->importFile(path());
        auto *format = find<QComboBox>("importFormat");
        QTRY_COMPARE(format->currentText(), u"JSON array of payloads (detected)"_s);
        QVERIFY(!find<QPushButton>("importReview")->isEnabled());
        format->setCurrentIndex(format->findData(u"jsonl"_s));
        QTRY_VERIFY2(banner().contains(u"1 message"_s), qPrintable(banner()));
        format->setCurrentIndex(0);
        find<QComboBox>("importQueue")->setCurrentText(u"orders"_s);
        reviewImport();
        confirm();
        QTRY_COMPARE(m_broker->stored().size(), size_t(2));
        QCOMPARE(m_broker->stored().back().to.queue, u"orders"_s);
        QCOMPARE(m_broker->stored().back().payload, "{\"a\": 1.10}");
    }

    void decryptedChangeIsSavedOnlyOnRequest()
    {
        start(2);
        PlanHead head{.action = RedriveAction::Republish};
        head.change = *Change::of({.steps = {step::Merge{"{\"a\":1}"}}, .decrypted = true});
        m_flow->askPlan({.head = head, .letters = m_letters}, {});
        QVERIFY(text("planDecrypted").contains(u"cannot be resumed"_s));
        find<QPushButton>("planSave")->click();
        find<QLineEdit>("savePlanFile")->setText(path());
        find<QPushButton>("savePlanSave")->click();
        QTRY_VERIFY2(banner().contains(u"Nothing was saved."_s), qPrintable(banner()));
        QVERIFY(!QFile::exists(path()));
        QVERIFY(find<QCheckBox>("savePlanDecrypted")->isVisible());
        find<QCheckBox>("savePlanDecrypted")->click();
        find<QPushButton>("savePlanSave")->click();
        QTRY_VERIFY2(banner().contains(u"Plan saved"_s), qPrintable(banner()));
        QCOMPARE(openPlan({.file = path()}).value().head.change, head.change);
    }

    //! A name that is there is replaced only when that is said.
    void savingAsksBeforeItReplaces()
    {
        start(2);
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("mine") == 4);
        file.close();
        m_flow->ask(RedriveAction::Replay, entries());
        find<QPushButton>("planSave")->click();
        find<QLineEdit>("savePlanFile")->setText(path());
        QTest::keyClick(find<QWidget>("savePlanDialog"), Qt::Key_Return);
        QTRY_VERIFY2(banner().contains(u"The file already exists."_s), qPrintable(banner()));
        QCOMPARE(QFileInfo(path()).size(), 4);
        auto *replace = find<QCheckBox>("savePlanReplace");
        QVERIFY(replace->isVisible());
        QCOMPARE(find<QWidget>("savePlanDialog")->focusWidget(), replace);
        replace->setChecked(true);
        find<QPushButton>("savePlanSave")->click();
        QTRY_VERIFY2(banner().contains(u"Plan saved with 2 messages."_s), qPrintable(banner()));
        QVERIFY(openPlan({.file = path()}));
    }

    void nothingIsSavedOfAChangeThatIsNone()
    {
        start(2);
        m_flow->ask(RedriveAction::Republish, entries());
        addStep(u"Set a field");
        QVERIFY(!find<QPushButton>("planSave")->isEnabled());
        removeFirstStep();
        QTRY_VERIFY(find<QPushButton>("planSave")->isEnabled());
    }

private:
    void start(int letters)
    {
        begin(letters);
        m_plans = new PlanController(*new WindowActions(m_window.get()), *m_flow, m_window.get());
    }
    QString path() const { return m_dir->filePath(u"plan.jsonl"_s); }
    void write(const PlanHead &head)
    {
        QVERIFY(!writePlan({.file = path(), .replace = true, .plan = {.head = head, .letters = m_letters}}).error);
    }
    void put(const QByteArray &content) const
    {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    void reviewImport()
    {
        QTRY_VERIFY(find<QPushButton>("importReview")->isEnabled());
        find<QPushButton>("importReview")->click();
        QTRY_VERIFY(question());
    }
    void savePlan(const QString &file)
    {
        find<QPushButton>("planSave")->click();
        find<QLineEdit>("savePlanName")->setText(u"mine"_s);
        find<QLineEdit>("savePlanFile")->setText(u'"' + file + u'"'); // as Explorer's "Copy as path" gives it
        find<QPushButton>("savePlanSave")->click();
        QTRY_VERIFY2(banner().contains(u"Plan saved"_s), qPrintable(banner()));
        find<QPushButton>("fileWorkClose")->click();
        QTRY_VERIFY(!find<QWidget>("savePlanDialog"));
    }
    QString banner()
    {
        auto *found = find<QWidget>("fileWorkBanner");
        QStringList texts;
        for (const auto *label : found ? found->findChildren<QLabel *>() : QList<QLabel *>())
            texts.append(label->text());
        return texts.join(u' ');
    }

    PlanController *m_plans = nullptr;
};

QTEST_MAIN(TestPlanFlow)
#include "tst_planflow.moc"
