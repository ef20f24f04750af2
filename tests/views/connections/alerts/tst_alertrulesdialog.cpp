// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "alertsfixture.h"
#include "support/rawserver.h"
#include "views/connections/alerts/alertrulesdialog.h"
#include "views/common/banner.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QStandardPaths>
#include <QTimeEdit>

using namespace Qt::StringLiterals;
using namespace dlo;
using alertrules::Fault;

//! Making, changing and trying out rules, mostly without a mouse.
class TestAlertRulesDialog : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::AlertsFixture> m_fixture;
    QPointer<AlertRulesDialog> m_dialog;

    void openDialog()
    {
        m_dialog = new AlertRulesDialog(*m_fixture->watch, nullptr);
        m_dialog->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_dialog));
    }
    template <typename T>
    T *find(const char *name)
    {
        auto *found = m_dialog->findChild<T *>(QLatin1StringView(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    QString problem(Fault fault)
    {
        auto *label = m_dialog->findChild<QLabel *>(u"alertProblem%1"_s.arg(int(fault)));
        return label->isVisibleTo(m_dialog) ? label->text() : QString();
    }
    void type(const char *field, const QString &text)
    {
        auto *edit = find<QLineEdit>(field);
        edit->selectAll();
        QTest::keyClicks(edit, text);
    }
    void choose(AlertKind kind)
    {
        auto *box = find<QComboBox>("alertKind");
        box->setCurrentIndex(box->findData(int(kind)));
    }
    void press(const char *button) { QTest::keyClick(find<QPushButton>(button), Qt::Key_Space); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::AlertsFixture>();
        m_fixture->makeWatch();
    }
    void cleanup()
    {
        delete m_dialog;
        m_fixture.reset();
    }

    void suggestedAreNotOnByThemselves()
    {
        openDialog();
        QVERIFY(m_fixture->rules.rules().empty());
        QVERIFY(find<QLabel>("alertRulesEmpty")->isVisible());
        press("alertSuggest");
        QCOMPARE(find<QListWidget>("alertRules")->count(), 3);
        QCOMPARE(find<QListWidget>("alertRules")->item(0)->text(), u"Depth over 100"_s);
        QVERIFY(!find<QLabel>("alertRulesEmpty")->isVisible());
        QVERIFY(!find<QPushButton>("alertSuggest")->isVisible());
        QVERIFY(m_fixture->rules.rules().empty()); // not before Save
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        QCOMPARE(m_fixture->rules.rules().size(), size_t(3));
    }

    void makesARule()
    {
        m_fixture->open({u"orders"_s, u"mail"_s}, 1);
        openDialog();
        press("alertAdd");
        QCOMPARE(m_dialog->focusWidget(), find<QLineEdit>("alertName"));
        type("alertName", u"Mine"_s);
        QCOMPARE(find<QListWidget>("alertRules")->item(0)->text(), u"Mine"_s);
        auto *queue = find<QComboBox>("alertQueue");
        QTRY_VERIFY(queue->findText(u"orders"_s) >= 0 || (m_dialog->addRuleFor({}, {}, {}), false));
        queue->lineEdit()->clear();
        QTest::keyClicks(queue->lineEdit(), u"orders"_s);
        auto *connection = find<QComboBox>("alertConnection");
        QTest::keyClick(connection, Qt::Key_Down);
        find<QSpinBox>("alertLimit")->setFocus();
        find<QSpinBox>("alertLimit")->selectAll();
        QTest::keyClicks(find<QSpinBox>("alertLimit"), u"250"_s);
        QCOMPARE(find<QLabel>("alertSentence")->text(),
                 u"Alert when the DLQ depth of “orders” on pay<b>ments exceeds 250 for 2 minutes."_s);
        QCOMPARE(find<QLabel>("alertSentence")->textFormat(), Qt::PlainText);
        QCOMPARE(find<QSpinBox>("alertClear")->value(), 250);
        QTest::keyClick(find<QCheckBox>("alertHasHours"), Qt::Key_Space);
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        const auto &rule = m_fixture->rules.rules().at(0);
        QCOMPARE(rule.name, u"Mine"_s);
        QCOMPARE(rule.connection, u"p1"_s);
        QCOMPARE(rule.queue, u"orders"_s);
        QCOMPARE(rule.limit, 250);
        QCOMPARE(rule.clearBelow, std::nullopt);
        QCOMPARE(rule.quietHours, (QuietHours{QTime(22, 0), QTime(6, 0)}));
        QVERIFY(rule.enabled && rule.notify && !rule.command.enabled && !rule.webhook.enabled);
    }

    void showsWhatARuleHas()
    {
        auto rule = m_fixture->rule(5, u"orders"_s);
        rule.kind = AlertKind::Oldest;
        rule.limit = 7200;
        rule.clearBelow = 1800;
        rule.group = u"billing"_s;
        rule.connection = u"gone"_s;
        rule.quietHours = {.from = QTime(1, 0), .to = QTime(2, 30)};
        rule.notify = false;
        rule.command
            = {.enabled = true, .program = u"/usr/bin/logger"_s, .arguments = {u"a"_s, QString(), u"q={queue}"_s}};
        rule.webhook = {.enabled = true, .url = QUrl(u"https://example.org/x%20y"_s)};
        QVERIFY(m_fixture->rules.put(rule));
        QTRY_VERIFY(m_fixture->rules.find(rule.id)->webhook.url.isEmpty()); // moved to the keychain
        rule = *m_fixture->rules.find(rule.id);
        openDialog();
        QCOMPARE(find<QLineEdit>("alertUrl")->text(), QString());
        QCOMPARE(find<QLineEdit>("alertUrl")->placeholderText(), u"example.org (saved in the keychain)"_s);
        QVERIFY(!find<QSpinBox>("alertLimit")->isVisible());
        QCOMPARE(find<QSpinBox>("alertAgeNumber")->value(), 2);
        QVERIFY(find<QPlainTextEdit>("alertArguments")->isVisible());
        type("alertName", u"Renamed"_s);
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        rule.name = u"Renamed"_s;
        QCOMPARE(m_fixture->rules.rules(), std::vector{rule}); // nothing else
    }

    void onlyAWindowsPathLosesItsQuotes()
    {
        const QStringList typed{u"\"C:\\a b\\c.py\""_s, u"\"\\\\server\\c.py\""_s, u"\"two words\""_s};
        AlertRule rule;
        rule.id = rule.name = u"script"_s;
        rule.command = {.enabled = true, .program = u"python"_s};
        QVERIFY(m_fixture->rules.put(rule));
        openDialog();
        find<QPlainTextEdit>("alertArguments")->setPlainText(typed.join(u'\n'));
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        const QStringList expected{u"C:\\a b\\c.py"_s, u"\\\\server\\c.py"_s, typed.last()};
        QCOMPARE(m_fixture->rules.find(rule.id)->command.arguments, expected);
    }

    void saysWhatIsWrongWhereItIs()
    {
        openDialog();
        press("alertAdd");
        auto *save = find<QPushButton>("alertSave");
        QVERIFY(save->isEnabled());
        find<QLineEdit>("alertName")->selectAll();
        QTest::keyClick(find<QLineEdit>("alertName"), Qt::Key_Delete);
        QVERIFY(!problem(Fault::Name).isEmpty());
        QVERIFY(!save->isEnabled());
        QVERIFY(!find<QPushButton>("alertTry")->isEnabled());
        QVERIFY(find<QListWidget>("alertRules")->item(0)->text().startsWith(u"⚠"_s));
        type("alertName", u"x"_s);
        QVERIFY(problem(Fault::Name).isEmpty() && save->isEnabled());

        find<QCheckBox>("alertOwnClear")->click();
        find<QSpinBox>("alertClear")->setValue(101);
        QVERIFY(!problem(Fault::ClearBelow).isEmpty() && !save->isEnabled());
        find<QCheckBox>("alertOwnClear")->click();
        QVERIFY(save->isEnabled());

        find<QCheckBox>("alertHasHours")->click();
        find<QTimeEdit>("alertFrom")->setTime(find<QTimeEdit>("alertTo")->time());
        QVERIFY(!problem(Fault::QuietHours).isEmpty());
        find<QCheckBox>("alertHasHours")->click();

        find<QCheckBox>("alertRuns")->click();
        QVERIFY(!problem(Fault::Command).isEmpty());
        type("alertProgram", u"logger"_s);
        QVERIFY(problem(Fault::Command).isEmpty());
        find<QPlainTextEdit>("alertArguments")->setPlainText(u"{queue}"_s);
        QVERIFY2(problem(Fault::Command).contains(u"queue={queue}"_s), qPrintable(problem(Fault::Command)));
        find<QPlainTextEdit>("alertArguments")->setPlainText(u"q={queue}"_s);
        QVERIFY(problem(Fault::Command).isEmpty());
        type("alertProgram", u"/bin/sh"_s);
        QVERIFY(problem(Fault::Command).contains(u"DLO_QUEUE"_s));
        find<QCheckBox>("alertRuns")->click();
        QVERIFY(save->isEnabled());

        find<QCheckBox>("alertPosts")->click();
        QVERIFY(!problem(Fault::Webhook).isEmpty());
        type("alertUrl", u"http://example.org/"_s);
        QVERIFY(problem(Fault::Webhook).contains(u"Use HTTPS"_s));
        type("alertUrl", u"https://me@example.org/"_s);
        QVERIFY(problem(Fault::Webhook).contains(u"user name"_s));
        type("alertUrl", u"https://example.org/hook?sig=1"_s);
        QVERIFY(problem(Fault::Webhook).isEmpty() && save->isEnabled());
    }

    void fieldsOfEachKind()
    {
        openDialog();
        press("alertAdd");
        auto *limit = find<QSpinBox>("alertLimit");
        auto *age = find<QSpinBox>("alertAgeNumber");
        auto *hold = find<QSpinBox>("alertHoldNumber");
        QVERIFY(limit->isVisible() && !age->isVisible() && hold->isVisible());
        choose(AlertKind::Oldest);
        QVERIFY(!limit->isVisible() && age->isVisible() && !hold->isVisible());
        choose(AlertKind::NewSignature);
        QVERIFY(!limit->isVisible() && !age->isVisible() && !hold->isVisible());
        choose(AlertKind::Arrivals);
        QVERIFY(limit->isVisible() && hold->isVisible());
    }

    void removesByKeyboardAndOnlyOnSave()
    {
        QVERIFY(m_fixture->rules.put(m_fixture->rule(5)));
        QVERIFY(m_fixture->rules.put(m_fixture->rule(6)));
        openDialog();
        auto *list = find<QListWidget>("alertRules");
        QCOMPARE(m_dialog->focusWidget(), list);
        QTest::keyClick(list, Qt::Key_Delete);
        QCOMPARE(list->count(), 1);
        QTest::keyClick(m_dialog, Qt::Key_Escape);
        QTRY_VERIFY(!m_dialog);
        QCOMPARE(m_fixture->rules.rules().size(), size_t(2));
        openDialog();
        QTest::keyClick(find<QListWidget>("alertRules"), Qt::Key_Delete);
        QTest::keyClick(find<QListWidget>("alertRules"), Qt::Key_Space); // switches the other one off
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        QCOMPARE(m_fixture->rules.rules().size(), size_t(1));
        QCOMPARE(m_fixture->rules.rules().at(0).id, u"r1"_s);
        QVERIFY(!m_fixture->rules.rules().at(0).enabled);
    }

    //! Another window's changes to other rules stay.
    void changesOnlyItsOwn()
    {
        QVERIFY(m_fixture->rules.put(m_fixture->rule(5)));
        openDialog();
        AlertRuleStore other(m_fixture->dir.filePath(u"alerts.json"_s));
        QVERIFY(other.load());
        auto more = m_fixture->rule(7);
        more.id = u"other"_s;
        QVERIFY(other.put(more));
        type("alertName", u"Renamed"_s);
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        QVERIFY(other.load());
        QCOMPARE(other.rules().size(), size_t(2));
        QCOMPARE(other.find(u"r0"_s)->name, u"Renamed"_s);
    }

    void saysWhyItWasNotSaved()
    {
        openDialog();
        press("alertAdd");
        QVERIFY(QDir().mkpath(m_fixture->dir.filePath(u"alerts.json"_s))); // a folder in its place
        press("alertSave");
        QVERIFY(m_dialog && m_dialog->isVisible());
        QVERIFY(find<QWidget>("alertRulesBanner")->isVisible());
    }

    void triesOut()
    {
        openDialog();
        press("alertAdd");
        QSignalSpy notified(m_fixture->watch.get(), &AlertWatch::notify);
        press("alertTry");
        QCOMPARE(notified.size(), 1);
        QVERIFY(notified.at(0).at(1).toBool());
        auto *banner = find<QWidget>("alertRulesBanner");
        QVERIFY(banner->isVisible());
        find<QCheckBox>("alertRuns")->click();
        type("alertProgram", u"true"_s);
        press("alertTry");
        auto *text = banner->findChild<QLabel *>(u"bannerText"_s);
        QTRY_VERIFY(text->text().contains(u"Test succeeded"_s));
        type("alertProgram", u"false"_s);
        press("alertTry");
        QTRY_VERIFY(text->text().contains(u"failed"_s));
    }

    void webhookIsTestedAndSaved()
    {
        using test::RawStep;
        test::RawServer receiver;
        const auto rejection = test::RawServer::answer("Invalid routing key", "400 Bad Request");
        receiver.then({RawStep::read(), RawStep::write(rejection), RawStep::close()});
        receiver.always(
            {RawStep::read(), RawStep::write(test::RawServer::answer("queued", "202 OK")), RawStep::close()});
        openDialog();
        press("alertAdd");
        find<QCheckBox>("alertPosts")->click();
        type("alertUrl", receiver.url("/enqueue").toString());
        find<QComboBox>("alertFormat")->setCurrentText(u"PagerDuty"_s);
        QCOMPARE(find<QLineEdit>("alertUrl")->text(), receiver.url("/enqueue").toString());
        QVERIFY(problem(Fault::Webhook).contains(u"32-character"_s));
        QVERIFY(!find<QPushButton>("alertSendTest")->isEnabled());
        type("alertKey", QString(32, u'k'));
        const auto banner = [this] {
            QString text;
            for (const auto *label : find<QWidget>("alertRulesBanner")->findChildren<QLabel *>())
                text += label->text();
            return text;
        };
        press("alertSendTest");
        QTRY_VERIFY(banner().contains(u"400 (Invalid routing key)"_s));
        QTRY_COMPARE(receiver.requests().size(), size_t(2));
        QVERIFY(receiver.requests().at(1).body.contains("resolve"));
        press("alertSendTest");
        QTRY_VERIFY(banner().contains(u"202 (queued)"_s));
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        const AlertRule saved = m_fixture->rules.rules().at(0);
        QCOMPARE(saved.onOutage, OutageActions::All);
        const auto entry = test::await(m_fixture->secrets.read(saved.webhook.secretId));
        QVERIFY(entry && entry->reveal().contains(QByteArray(32, 'k')));

        openDialog(); // switching to another format and off keeps the saved target
        find<QComboBox>("alertFormat")->setCurrentText(u"Slack"_s);
        QVERIFY(!problem(Fault::Webhook).isEmpty());
        find<QCheckBox>("alertPosts")->click();
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        QCOMPARE(m_fixture->rules.rules().at(0).webhook.secretId, saved.webhook.secretId);
    }

    void saysWhenARuleCannotFire()
    {
        m_fixture->open({u"orders"_s}, 0);
        BrokerInfo info = m_fixture->broker->info();
        info.capabilities.deadLetterQueues = true;
        m_fixture->broker->setInfo(info);
        QTRY_VERIFY(!m_fixture->session->queues().empty());
        openDialog();
        m_dialog->addRuleFor(u"p1"_s, u"typo"_s, {});
        auto *warning = find<QLabel>("alertCannotFire");
        QVERIFY(warning->isVisible() && warning->text().contains(u"no queue “typo”"_s));
        find<QComboBox>("alertQueue")->setEditText(u"orders"_s);
        QVERIFY(warning->text().contains(u"Queue settings"_s));
        QVERIFY(find<QListWidget>("alertRules")->item(0)->text().contains(u"cannot fire"_s));
        m_fixture->broker->setQueues({{.name = u"orders"_s, .marked = true}});
        m_fixture->session->refresh();
        QTRY_VERIFY(!warning->isVisible());

        info.capabilities.reading = ReadEffect::Received;
        m_fixture->broker->setInfo(info);
        auto *kind = find<QComboBox>("alertKind");
        kind->setCurrentIndex(kind->findData(int(AlertKind::NewSignature)));
        QVERIFY(warning->isVisible() && warning->text().contains(u"until you load"_s));
        QVERIFY(find<QListWidget>("alertRules")->item(0)->text().contains(u"limited"_s));

        m_dialog->addRuleFor(u"p1"_s, u"orders"_s, u"billing"_s);
        press("alertTry");
        QVERIFY(warning->text().contains(u"no consumer group"_s));
        QCOMPARE(m_dialog->findChild<Banner *>()->kind(), Banner::Kind::Warning);
    }

    void aBlockedRuleStartsAtFiveMinutes()
    {
        openDialog();
        m_dialog->addRuleFor(u"p1"_s, u"orders"_s, {});
        choose(AlertKind::Blocked);
        QCOMPARE(find<QSpinBox>("alertHoldNumber")->value(), 5);
        QCOMPARE(find<QComboBox>("alertHoldUnit")->currentText(), u"minutes"_s);
    }

    void ruleForAPlace()
    {
        openDialog();
        m_dialog->addRuleFor(u"p1"_s, u"or\u200Bders"_s, u"billing"_s);
        press("alertSave");
        QTRY_VERIFY(!m_dialog);
        QCOMPARE(m_fixture->rules.rules().at(0).queue, u"or\u200Bders"_s);
        QCOMPARE(m_fixture->rules.rules().at(0).group, u"billing"_s);
        QCOMPARE(m_fixture->rules.rules().at(0).connection, u"p1"_s);
    }

    void theUsualNameFollowsTheLimit()
    {
        openDialog();
        press("alertSuggest");
        find<QListWidget>("alertRules")->setCurrentRow(0);
        find<QSpinBox>("alertLimit")->setValue(7);
        QCOMPARE(find<QLineEdit>("alertName")->text(), u"Depth over 7"_s);
        type("alertName", u"Mine"_s);
        find<QSpinBox>("alertLimit")->setValue(8);
        QCOMPARE(find<QLineEdit>("alertName")->text(), u"Mine"_s);
    }
};

QTEST_MAIN(TestAlertRulesDialog)
#include "tst_alertrulesdialog.moc"
