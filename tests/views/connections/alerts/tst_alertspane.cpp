// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "alertsfixture.h"
#include "base/core/displaytime.h"
#include "views/connections/alerts/alertspane.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/connections/alerts/unwatchednotice.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

AlertRecord alertOf(qint64 id, AlertKind kind = AlertKind::Depth)
{
    AlertRecord alert{
        .id = id, .at = 1'800'000'000'000 + id * 1000, .connection = u"p1"_s, .connectionName = u"Payments"_s};
    alert.queue = u"orders"_s;
    alert.ruleName = u"Rule"_s;
    alert.kind = kind;
    alert.value = 117;
    alert.limit = 100;
    return alert;
}

} // namespace

class TestAlertsPane : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::AlertsFixture> m_fixture;
    std::unique_ptr<AlertsPane> m_pane;

    template <typename T>
    T *find(const char *name)
    {
        auto *found = m_pane->findChild<T *>(QLatin1StringView(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    QString cell(int row, int column)
    {
        const auto *model = find<QTableView>("alertsTable")->model();
        return model->index(row, column).data().toString();
    }
    void makePane()
    {
        m_fixture->makeWatch();
        m_pane = std::make_unique<AlertsPane>(*m_fixture->watch);
        m_pane->resize(900, 300);
        m_pane->show();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_fixture = std::make_unique<test::AlertsFixture>(); }
    void cleanup()
    {
        m_pane.reset();
        m_fixture.reset();
    }

    void noticeNamesTheConnectionOfRulesThatAreNotEvaluated()
    {
        QVERIFY(m_fixture->rules.put(m_fixture->rule()));
        m_fixture->makeWatch();
        QWidget window;
        const auto *notice = new UnwatchedNotice(*m_fixture->watch, &window);
        QTRY_VERIFY(!notice->isHidden());
        QVERIFY(std::ranges::any_of(notice->findChildren<QLabel *>(),
                                    [](const QLabel *label) { return label->text().contains(u"pay<b>ments"_s); }));
        m_fixture->open({u"orders"_s}, 1);
        QTRY_VERIFY(notice->isHidden());
        QVERIFY(m_fixture->rules.put(m_fixture->rule(5, u"renamed"_s)));
        QTRY_VERIFY(!notice->isHidden());
    }

    //! Alerts come in front, change, and the oldest go: every step in the protocol of models.
    void modelKeepsItsRows()
    {
        AlertsModel model;
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
        std::vector<AlertRecord> alerts;
        QRandomGenerator random(7);
        qint64 id = 0;
        for (int step = 0; step < 200; ++step) {
            for (auto fresh = random.bounded(3); fresh > 0; --fresh)
                alerts.insert(alerts.begin(), alertOf(++id));
            if (alerts.size() > 20)
                alerts.resize(20);
            if (!alerts.empty() && random.bounded(2) == 0)
                alerts[size_t(random.bounded(int(alerts.size())))].endedAt = 5;
            model.setAlerts(alerts);
            QCOMPARE(model.rowCount(), int(alerts.size()));
            for (int row = 0; row < model.rowCount(); ++row)
                QCOMPARE(model.at(row).id, alerts[size_t(row)].id);
        }
        QVERIFY(resets.size() <= 2); // only from empty: selection and scroll position stay
        model.changeId(id, 4711);
        QCOMPARE(model.rowOf(4711), 0);
        model.setAlerts({});
        QCOMPARE(model.rowCount(), 0);
    }

    void sentences_data()
    {
        QTest::addColumn<AlertRecord>("alert");
        QTest::addColumn<QString>("what");
        const auto row = [](const char *name, AlertKind kind, qint64 value, qint64 limit, const QString &detail,
                            const QString &what) {
            auto alert = alertOf(1, kind);
            alert.value = value;
            alert.limit = limit;
            alert.detail = detail;
            QTest::newRow(name) << alert << what;
        };
        row("depth", AlertKind::Depth, 117, 100, {}, u"DLQ depth 117 exceeds 100"_s);
        row("arrivals", AlertKind::Arrivals, 12, 10, {}, u"Arrival rate 12/min exceeds 10/min"_s);
        row("oldest", AlertKind::Oldest, 7200, 3600, {}, u"Oldest message is 2 hours old (threshold: 1 hour)"_s);
        row("error", AlertKind::NewSignature, 1, 0, u"<b>no\u202E</b>"_s, u"New failure cause: <b>no⟨U+202E⟩</b>"_s);
        row("errors", AlertKind::NewSignature, 3, 0, u"no"_s, u"3 new failure causes, including: no"_s);
        row("died", AlertKind::DiedAgain, 1, 0, u"tx-1"_s, u"Redriven message failed again: tx-1"_s);
        row("several died", AlertKind::DiedAgain, 2, 0, u"tx-1"_s, u"2 redriven messages failed again"_s);
    }
    void sentences()
    {
        QFETCH(const AlertRecord, alert);
        QTEST(alerttexts::what(alert), "what");
    }

    void states()
    {
        auto alert = alertOf(1);
        QCOMPARE(alerttexts::state(alert), u"Firing"_s);
        alert.acknowledgedAt = alert.at;
        alert.acknowledgedBy = u"ann"_s;
        QCOMPARE(alerttexts::state(alert), u"Acknowledged by ann"_s);
        alert.note = u"I see\nto it"_s;
        QCOMPARE(alerttexts::state(alert), u"Acknowledged by ann: I see to it"_s);
        alert.acknowledgedAt.reset();
        alert.endedAt = alert.at;
        QVERIFY(alerttexts::state(alert).startsWith(u"Recovered "_s));
    }

    void emptySaysHowToMakeARule()
    {
        makePane();
        QVERIFY(find<QWidget>("alertsEmpty")->isVisible());
        QVERIFY(!find<QTableView>("alertsTable")->isVisible());
        QSignalSpy asked(m_pane.get(), &AlertsPane::rulesRequested);
        QTest::mouseClick(find<QWidget>("alertsRulesButton"), Qt::LeftButton);
        QCOMPARE(asked.size(), 1);
    }

    void listsAndAcknowledgesByKeyboard()
    {
        QVERIFY(m_fixture->rules.put(m_fixture->rule()));
        makePane();
        m_fixture->open({u"orders"_s, u"ma<i>il"_s}, 3);
        m_fixture->sample();
        auto *table = find<QTableView>("alertsTable");
        QTRY_COMPARE(table->model()->rowCount(), 2);
        QVERIFY(table->isVisible());
        QCOMPARE(cell(0, AlertsModel::Connection), u"pay<b>ments"_s);
        QCOMPARE(cell(0, AlertsModel::State), u"Firing"_s);
        table->setFocus();
        table->setCurrentIndex(table->model()->index(0, 0));
        const auto queue = cell(0, AlertsModel::Queue);
        QTest::keyClick(table, Qt::Key_Return);
        auto *dialog = m_pane->findChild<QDialog *>(u"acknowledgeDialog"_s);
        QVERIFY(dialog && dialog->isVisible());
        QTest::keyClick(table, Qt::Key_Return); // asked once
        QCOMPARE(m_pane->findChildren<QDialog *>(u"acknowledgeDialog"_s).size(), 1);
        for (const auto *label : dialog->findChildren<QLabel *>())
            QVERIFY(label->textFormat() == Qt::PlainText || !label->text().contains(u'<'));
        QTest::keyClicks(dialog->findChild<QLineEdit *>(u"acknowledgeNote"_s), u"on it"_s);
        QTest::keyClick(dialog->findChild<QLineEdit *>(u"acknowledgeNote"_s), Qt::Key_Return);
        QTRY_VERIFY(cell(0, AlertsModel::State).endsWith(u": on it"_s));
        QCOMPARE(cell(0, AlertsModel::Queue), queue);
        QCOMPARE(cell(1, AlertsModel::State), u"Firing"_s);
        QVERIFY(!find<QAction>("alertsAcknowledge")->isEnabled());
        QCOMPARE(m_fixture->watch->unacknowledged(), 1);
    }

    void severalAtOnce()
    {
        QVERIFY(m_fixture->rules.put(m_fixture->rule()));
        makePane();
        m_fixture->open({u"orders"_s, u"mail"_s}, 3);
        m_fixture->sample();
        auto *table = find<QTableView>("alertsTable");
        QTRY_COMPARE(table->model()->rowCount(), 2);
        table->selectAll();
        find<QAction>("alertsAcknowledge")->trigger();
        auto *dialog = m_pane->findChild<QDialog *>(u"acknowledgeDialog"_s);
        QVERIFY(dialog);
        QTest::keyClick(dialog->findChild<QLineEdit *>(u"acknowledgeNote"_s), Qt::Key_Return);
        QTRY_COMPARE(m_fixture->watch->unacknowledged(), 0);
    }

    void leadsToTheLettersAndTheChart()
    {
        QVERIFY(m_fixture->rules.put(m_fixture->rule(2, u"orders"_s)));
        makePane();
        m_fixture->open({u"orders"_s}, 3);
        m_fixture->sample();
        QTRY_COMPARE(find<QTableView>("alertsTable")->model()->rowCount(), 1);
        QSignalSpy letters(m_pane.get(), &AlertsPane::lettersRequested);
        QSignalSpy chart(m_pane.get(), &AlertsPane::chartRequested);
        find<QAction>("alertsLetters")->trigger();
        find<QAction>("alertsChart")->trigger();
        QCOMPARE(letters.size(), 1);
        QCOMPARE(letters.at(0), (QList<QVariant>{u"p1"_s, u"orders"_s, QString()}));
        QCOMPARE(chart.value(0), (QList<QVariant>{u"p1"_s, u"orders"_s, QString()}));
    }

    void saysWhatFailed()
    {
        makePane();
        auto *banner = find<QWidget>("alertsBanner");
        QVERIFY(!banner->isVisible());
        auto rule = m_fixture->rule();
        rule.notify = false;
        rule.command = {.enabled = true, .program = m_fixture->dir.filePath(u"nothing"_s)};
        m_fixture->watch->tryOut(rule);
        QTRY_VERIFY(banner->isVisible());
        QVERIFY(banner->findChild<QLabel *>(u"bannerText"_s)->text().contains(u"Depth over 2"_s));
    }

    void aBlockedAlertStatesWhenTheBlockageBegan()
    {
        constexpr EpochMs since = 1'800'000'000'000;
        const AlertRecord alert{.at = since + 540'000, .kind = AlertKind::Blocked, .value = 540, .detail = u"berlin"_s};
        QCOMPARE(alerttexts::what(alert),
                 u"Blocked since %1 in partition berlin"_s.arg(DisplayTime::dateAndMinute(since)));
    }
};

QTEST_MAIN(TestAlertsPane)
#include "tst_alertspane.moc"
