// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/fullwindow.h"
#include "views/window/legibility.h"
#include "messages/diagnosis/cause.h"
#include "messages/groups/groupreader.h"
#include "triage/notes/decisionstore.h"
#include "payload/masking/displaymask.h"
#include "practice/practicebroker.h"
#include "support/await.h"
#include "support/scale.h"
#include "views/common/plainlabel.h"
#include "views/search/findtable.h"

#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QTextEdit>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The search box and the results page, over several connections.
class TestFindWindow : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;
    test::FakeBroker *m_shop = nullptr;

    static DeadLetter order(int number, const QString &queue)
    {
        DeadLetter letter = test::sampleLetter(number, queue);
        letter.payload
            = Slice::of(uR"({"orderId":"ORD-%1","replaces":"ORD-%2","email":"ann%1@example.com"})"_s.arg(number)
                            .arg(number + 100)
                            .toUtf8());
        return letter;
    }
    QString saveProfile(const QString &name, const QUrl &url, CredentialKind credential = CredentialKind::None)
    {
        ConnectionProfile profile;
        profile.id = profile.name = name;
        profile.url = url;
        profile.credentialKind = credential;
        [&] { QVERIFY(m_fixture->profiles.put(profile)); }();
        return name;
    }
    test::FakeBroker *addBroker(const QString &name, const QString &queue, const QList<int> &orders,
                                ReadEffect reading = ReadEffect::None)
    {
        auto owned = std::make_unique<test::FakeBroker>();
        test::FakeBroker *broker = owned.get();
        std::vector<DeadLetter> letters;
        for (const int number : orders)
            letters.push_back(order(number, queue));
        broker->setLetters(letters);
        broker->setQueues({{.name = queue}});
        broker->setGroups({{.name = u"billing"_s, .queue = queue}});
        BrokerInfo info = broker->info();
        info.capabilities.reading = reading;
        broker->setInfo(info);
        // The address only tells the fake brokers apart.
        m_fixture->workspace.open(saveProfile(name, QUrl(u"http://%1.invalid"_s.arg(name))), std::move(owned));
        [&] { QTRY_VERIFY(!m_fixture->workspace.session(name)->queues().empty()); }();
        return broker;
    }

    MainWindow &window() { return *m_fixture->window; }
    bool isShown(const char *name)
    {
        return std::ranges::any_of(window().findChildren<QWidget *>(QLatin1StringView(name)), &QWidget::isVisible);
    }
    QString text(const char *name) { return m_fixture->find<PlainLabel>(name)->fullText(); }
    QAbstractButton *button(const char *name) { return m_fixture->find<QAbstractButton>(name); }
    FindTable *table() { return m_fixture->find<FindTable>("findTable"); }
    QString column(FindModel::Column number)
    {
        QStringList cells;
        for (int row = 0; row < table()->model()->rowCount(); ++row)
            cells.append(table()->model()->index(row, number).data().toString());
        return cells.join(u'|');
    }
    void click(const char *name)
    {
        QTRY_VERIFY2(isShown(name) && button(name)->isEnabled(), name);
        button(name)->click();
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        m_fixture->show();
        QTest::keyClick(window().windowHandle(), key, modifiers);
    }
    QLineEdit *box() { return m_fixture->find<QLineEdit>("paletteSearch"); }
    QString offer() { return m_fixture->find<QTreeWidget>("paletteList")->currentIndex().data().toString(); }
    void paste(const QString &content)
    {
        QTRY_VERIFY(!window().findChild<QWidget *>(u"commandPalette"_s));
        press(Qt::Key_K, Qt::ControlModifier);
        QApplication::clipboard()->setText(content);
        QTest::keyClick(box(), Qt::Key_V, Qt::ControlModifier);
    }
    void search(const QString &content)
    {
        paste(content);
        QTest::keyClick(box(), Qt::Key_Return);
        QTRY_VERIFY(isShown("findPage"));
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::FullWindow>();
        window().resize(1366, 740);
        window().showPane(Pane::Overview);
        m_fixture->show();
        m_shop = addBroker(u"Shop"_s, u"orders"_s, {8814, 8813, 8812});
    }
    void cleanup() { m_fixture.reset(); }

    void enterTellsIdsFromQueues()
    {
        addBroker(u"Events"_s, u"record-1.s3-8812"_s, {});
        paste({});
        const auto offerFor = [this](const QString &typed) {
            box()->setText(typed);
            return offer();
        };
        for (const QString &typed : {u"8812"_s, u"ORD-1"_s, u"1"_s, u"retention"_s})
            QCOMPARE(offerFor(typed), u"Search all messages for "_s + typed);
        for (const QString &typed : {u"record-1.s3-8812"_s, u"s3"_s, u"cord"_s})
            QCOMPARE(offerFor(typed), u"record-1.s3-8812"_s);
        QCOMPARE(offerFor(u"prefer"_s), u"Preferences…"_s);
        QCOMPARE(offerFor(u"orders"_s), u"orders"_s);
        QCOMPARE(m_fixture->find<QTreeWidget>("paletteList")
                     ->findItems(u"Search all messages for orders"_s, Qt::MatchExactly)
                     .size(),
                 1);

        offerFor(u"retries:many"_s);
        QVERIFY(text("paletteDetail").startsWith(u"Column "_s));
        QTest::keyClick(box(), Qt::Key_Return);
        QVERIFY(isShown("commandPalette") && !window().findChild<QWidget *>(u"findPage"_s));
        QCOMPARE(offerFor(u"orderId = ORD-8813"_s), u"Search all messages for /orderId = ORD-8813"_s);
        QTest::keyClick(box(), Qt::Key_Return);
        QTRY_COMPARE(column(FindModel::MatchColumn), u"orderId: ORD-8813"_s);
    }

    void aStalledConnectionDelaysNoOther()
    {
        test::FakeBroker *events = addBroker(u"Events"_s, u"returns"_s, {8812});
        events->pages.hold();
        search(u"ORD-8812"_s);
        QTRY_COMPARE(column(FindModel::WhereColumn), u"Shop › orders"_s);
        QVERIFY(isShown("findProgress"));
        table()->selectRow(0);
        const int top = table()->y();

        press(Qt::Key_Escape);
        QTRY_VERIFY(!isShown("findCancel"));
        QVERIFY(text("findNoticeText").contains(u"Events"_s));
        events->openAll();
        click("findRetry");
        QTRY_COMPARE(column(FindModel::StateColumn), u"Open|Open"_s);
        QCOMPARE(table()->selectionModel()->selectedRows(FindModel::WhereColumn).value(0).data().toString(),
                 u"Shop › orders"_s);
        QTRY_COMPARE(button("findRedrive")->text(), u"Redrive 1 selected…"_s);
        QTRY_VERIFY(!isShown("findCancel") && !isShown("findRetry"));
        QCOMPARE(table()->y(), top);
        press(Qt::Key_Escape);
        QTRY_COMPARE(button("findRedrive")->text(), u"Redrive 2…"_s);
    }

    void oneConfirmationCoversSearchingAndOpening()
    {
        test::FakeBroker *warehouse = addBroker(u"Warehouse"_s, u"shipping"_s, {7002, 7001}, ReadEffect::Received);
        search(u"ORD-7001"_s);
        QTRY_VERIFY(isShown("findSearchMore") && !isShown("findCancel"));
        QCOMPARE(warehouse->pages.count(), 0);
        QVERIFY(text("findNoticeNote").contains(u"delivery count"_s));
        click("findDetails");
        QVERIFY(isShown("findDetailsText"));
        QVERIFY(m_fixture->find<QTextEdit>("findDetailsText")->toPlainText().contains(u"shipping"_s));
        click("findSearchMore");
        QTRY_COMPARE(column(FindModel::WhereColumn), u"Warehouse › shipping"_s);

        press(Qt::Key_Return);
        QTRY_VERIFY(isShown("payloadEditor") && m_fixture->editor()->toPlainText().contains(u"ORD-7001"_s));
        QCOMPARE(button("bandSearch")->text(), u"ORD-7001"_s);
        QVERIFY(test::actionsBelow(*window().menuBar()).contains(m_fixture->find<QAction>("actionRedrive")));
        const int reads = warehouse->pages.count();
        click("bandResults");
        QVERIFY(table()->hasFocus() && !isShown("bandResults"));

        warehouse->setLetters({order(7002, u"shipping"_s)});
        press(Qt::Key_F5);
        QTRY_VERIFY(column(FindModel::StateColumn).isEmpty() && !isShown("findCancel"));
        QCOMPARE(warehouse->pages.count(), reads + 1);
        m_fixture->trigger("actionCloseSearch");
        QVERIFY(isShown("overviewPage") && !isShown("bandResults"));
    }

    void anOpenMessageShowsTheTicketOfItsCause()
    {
        search(u"ORD-8812"_s);
        QTRY_COMPARE(column(FindModel::StateColumn), u"Open"_s);
        const FindHit hit = *qobject_cast<FindModel *>(table()->model())->lines()->at(0).hit();
        m_fixture->workspace.decisions().setNotes(
            m_fixture->workspace.decisionScope(hit.connection),
            {{{GroupBy().id(), GroupReader::valueOfCause(causeOf(hit.letter, {})).key, hit.key.queue},
              CauseNote{.ticket = u"OPS-412"_s}}});
        QTRY_VERIFY2(column(FindModel::WhyColumn).startsWith(u"OPS-412 · "), qPrintable(column(FindModel::WhyColumn)));
    }

    void aNearMatchIsRedrivenOnlyIfSelected()
    {
        search(u"ORD-8812\nord-8813\nORD-7777\n"_s);
        QTRY_COMPARE(column(FindModel::StateColumn), u"Open|Near match|Not found"_s);
        QCOMPARE(column(FindModel::WhereColumn), u"Shop › orders|Shop › orders|"_s);
        QVERIFY(column(FindModel::WhyColumn).contains(u"|orderId: ORD-8813; Open; "_s));
        QTRY_VERIFY(text("findCounts").startsWith(u"1 open · 1 with only a near match · 1 not found in"_s));
        QTRY_COMPARE(button("findRedrive")->text(), u"Redrive 1…"_s);
        table()->selectRow(1);
        QTRY_COMPARE(button("findRedrive")->text(), u"Redrive 1 selected…"_s);
        press(Qt::Key_F9);
        click("planConfirm");
        QTRY_VERIFY(column(FindModel::WhyColumn).contains(u"|orderId: ORD-8813; Redriven"_s));
        QVERIFY(std::ranges::contains(m_shop->lettersThere(), u"row-8812"_s, &DeadLetter::rowId));
        QVERIFY(!std::ranges::contains(m_shop->lettersThere(), u"row-8813"_s, &DeadLetter::rowId));
    }

    void shortNumbersNeedTheChosenField()
    {
        DeadLetter letter = order(1, u"orders"_s);
        letter.payload = Slice::of(R"({"orderId":7001,"customerId":7002})"_ba);
        m_shop->setLetters({letter});
        search(u"Order ID\n7001\n7002\n"_s);
        QTRY_COMPARE(column(FindModel::StateColumn), u"Open|Near match"_s);
        QVERIFY(isShown("findField"));
        auto *field = m_fixture->find<QComboBox>("findField");
        QTest::keyClick(field, field->currentIndex() == 0 ? Qt::Key_Down : Qt::Key_Up);
        QTRY_COMPARE(column(FindModel::StateColumn), u"Near match|Open"_s);
    }

    void aListIsRedrivenAndExported()
    {
        const test::FakeBroker *events = addBroker(u"Events"_s, u"returns"_s, {8820, 8812});
        search(u"ORD-8812\nORD-8813\nORD-7777\nORD-8820\n"_s);
        QTRY_COMPARE(column(FindModel::StateColumn), u"Open|Open|Not found|Open"_s);
        QCOMPARE(text("findHeading"), u"4 values of orderId"_s);
        QVERIFY(!isShown("findField"));
        QTRY_COMPARE(button("findRedrive")->text(), u"Redrive 4…"_s);

        press(Qt::Key_Return);
        QTRY_COMPARE(table()->model()->rowCount(), 6);
        QCOMPARE(test::Legibility::problems(window()).filter(QRegularExpression(u"^(?!larger)"_s)).join(u'\n'),
                 QString());
        table()->selectAll();
        QTRY_COMPARE(button("findRedrive")->text(), u"Redrive 4 selected…"_s);
        table()->selectRow(3);
        press(Qt::Key_C, Qt::ControlModifier);
        QTRY_VERIFY(QApplication::clipboard()->text().startsWith(u"ORD-8813\tOpen\tShop › orders\t2026-11-"_s));
        press(Qt::Key_Escape);

        press(Qt::Key_F9);
        click("combinedConfirm");
        QTRY_COMPARE(column(FindModel::StateColumn).count(u"Redriven"_s), 5);
        QVERIFY(isShown("findPage") && isShown("runCardList"));
        QVERIFY(events->lettersThere().empty());
        QCOMPARE(m_shop->lettersThere().size(), 1U);
        QCOMPARE(m_shop->lettersThere().front().rowId, u"row-8814"_s);
        QTRY_VERIFY(!button("findRedrive")->isEnabled());

        press(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        QFile report(m_fixture->dir.filePath(u"report.csv"_s));
        QVERIFY(isShown("findExportFile"));
        Q_EMIT m_fixture->find<QFileDialog>("findExportFile")->fileSelected(report.fileName());
        m_fixture->find<QFileDialog>("findExportFile")->reject();
        QTRY_VERIFY(text("statusMessage").contains(u"report.csv"_s));
        QVERIFY(report.open(QIODevice::ReadOnly));
        const QByteArray csv = report.readAll().replace("\"", "");
        QVERIFY2(csv.contains("ORD-8813,redriven") && csv.contains("ORD-7777,not-found"), csv.constData());

        table()->selectRow(3);
        press(Qt::Key_Return);
        QTRY_VERIFY(isShown("historyMessages"));
    }

    void theLongestListIsSearchedWhole()
    {
        constexpr int count = test::scaled<int>(4'000, ValueList::maxValues); // more text than a QLineEdit holds
        QString list;
        for (int number = 1; number < count; ++number)
            list += "ORD-0"_L1 + QString::number(number) + u'\n';
        list += "ORD-8812\n"_L1;
        // A shorter list is refused for a value that a spreadsheet has rounded.
        paste(list + test::scaled("8.81234E+15"_L1, "ORD-8813"_L1));
        QTRY_VERIFY(text("paletteDetail").contains(test::scaled(u"8.81234E+15"_s, QLocale().toString(count))));
        QTest::keyClick(box(), Qt::Key_Return);
        QVERIFY(isShown("commandPalette"));
        QTest::keyClick(box(), Qt::Key_Escape);

        search(list);
        QTRY_COMPARE(table()->model()->index(count - 1, FindModel::StateColumn).data().toString(), u"Open"_s);
        QVERIFY(button("bandSearch")->text().startsWith(u"ORD-01, ORD-02"_s));
    }

    void closedConnectionsOpenWithoutQuestions()
    {
        practice::PracticeBroker saved({.consumers = false});
        practice::PracticeBroker typed({.consumers = false});
        for (auto *broker : {&saved, &typed}) {
            QVERIFY(broker->start());
            broker->addDeadLetter(u"jobs"_s, u"p"_s, u"g"_s, u"t"_s, R"({"orderId":"JOB-555"})", u"failed"_s);
        }
        saveProfile(u"Typed"_s, typed.url(), CredentialKind::Token);
        QVERIFY(test::await(
            m_fixture->secrets.write(saveProfile(u"Saved"_s, saved.url(), CredentialKind::Token), Secret("token"_ba))));
        search(u"JOB-555"_s);
        QTRY_VERIFY(!isShown("findCancel"));
        QCOMPARE(column(FindModel::WhereColumn), u"Saved › jobs"_s);
        QCOMPARE(m_fixture->workspace.current()->profile().name, u"Shop"_s);
        QVERIFY(!isShown("credentialDialog") && text("findNoticeText").contains(u"Typed"_s));

        click("findConnect");
        QTRY_VERIFY(isShown("credentialDialog"));
        m_fixture->find<QLineEdit>("credentialSecret")->setText(u"token"_s);
        click("credentialConfirm");
        QTRY_COMPARE(column(FindModel::StateColumn), u"Open|Open"_s);
        QVERIFY(isShown("findPage") && !isShown("findConnect"));
    }

    void aListWithoutMatchesOffersTheSearch()
    {
        addBroker(u"Events"_s, u"returns"_s, {8820});
        window().showPane(Pane::Messages);
        m_fixture->find<QLineEdit>("letterFilter")->setText(u"ORD-8813"_s);
        click("lettersSearchEverywhere");
        QTRY_COMPARE(column(FindModel::WhereColumn), u"Shop › orders"_s);
    }

    void resultsFollowTheMask()
    {
        search(u"ann8812"_s);
        QTRY_COMPARE(column(FindModel::MatchColumn), u"email: ann8812@example.com"_s);
        const auto restore = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        DisplayMask::instance().setRules({{u"Shop"_s, MaskRules({u"/email"_s}, {})}});
        QTRY_VERIFY(!column(FindModel::MatchColumn).contains(u"example.com"_s));
        DisplayMask::instance().setRevealed(true);
        QTRY_COMPARE(column(FindModel::MatchColumn), u"email: ann8812@example.com"_s);
    }
};

QTEST_MAIN(TestFindWindow)
#include "tst_findwindow.moc"
