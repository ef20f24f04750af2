// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"
#include "support/system.h"

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace std::chrono_literals;

namespace {

//! Written with ' for ".
QByteArray json(const char *text)
{
    return QByteArray(text).replace('\'', '"');
}

AlertRule wholeRule()
{
    AlertRule rule;
    rule.id = u"r1"_s;
    rule.name = u"Zu viele \"tote\" Briefe ☠\n"_s;
    rule.enabled = false;
    rule.connection = u"p1"_s;
    rule.queue = u"orders"_s;
    rule.group = u"billing"_s;
    rule.kind = AlertKind::Oldest;
    rule.limit = 7200;
    rule.clearBelow = 60;
    rule.holdFor = 90s;
    rule.quietFor = 0s;
    rule.quietHours = {.from = QTime(22, 30), .to = QTime(6, 0)};
    rule.notify = false;
    rule.command
        = {.enabled = true, .program = u"/usr/bin/logger"_s, .arguments = {u"queue={queue}"_s, QString(), u"a b"_s}};
    rule.webhook = {.enabled = true, .url = QUrl(u"https://example.org/hook/ä"_s)};
    return rule;
}

} // namespace

class TestAlertRuleStore : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;
    QString m_file;

    void write(const QByteArray &bytes)
    {
        QFile file(m_file);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(bytes), bytes.size());
    }
    QByteArray contents(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void init()
    {
        static int number = 0;
        m_file = m_dir.filePath(u"%1/alerts.json"_s.arg(++number));
        QVERIFY(QDir().mkpath(QFileInfo(m_file).path()));
    }

    void noFileIsNoRule()
    {
        AlertRuleStore store(m_file);
        QVERIFY(store.load());
        QVERIFY(store.rules().empty());
        QVERIFY(!QFile::exists(m_file));
    }

    void roundTrip()
    {
        AlertRuleStore store(m_file);
        QVERIFY(store.load());
        QSignalSpy changed(&store, &AlertRuleStore::changed);
        QVERIFY(store.put(wholeRule()));
        AlertRule plain;
        plain.id = u"r2"_s;
        plain.name = u"Plain"_s;
        QVERIFY(store.put(plain));
        QCOMPARE(changed.size(), 2);
        AlertRuleStore other(m_file);
        QVERIFY(other.load());
        QCOMPARE(other.rules(), (std::vector{wholeRule(), plain}));
        plain.limit = 5;
        QVERIFY(other.put(plain));
        QVERIFY(other.remove(u"r1"_s));
        QVERIFY(store.load());
        QCOMPARE(store.rules(), std::vector{plain});
    }

    void twoWindowsWrite()
    {
        AlertRuleStore one(m_file);
        AlertRuleStore two(m_file);
        QVERIFY(one.load());
        QVERIFY(two.load());
        auto rule = wholeRule();
        QVERIFY(one.put(rule));
        rule.id = u"r2"_s;
        QVERIFY(two.put(rule));
        QCOMPARE(two.rules().size(), size_t(2));
    }

    void unusableFilesAreLeftAlone_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("code");
        const auto damaged = u"alert-rules-unreadable"_s;
        QTest::newRow("empty") << ""_ba << damaged;
        QTest::newRow("cut short") << json("{'version':1,'rules':[{'id'") << damaged;
        QTest::newRow("a list") << "[]"_ba << damaged;
        QTest::newRow("no version") << json("{'rules':[]}") << damaged;
        QTest::newRow("no rules") << json("{'version':1}") << damaged;
        QTest::newRow("newer") << json("{'version':3,'rules':{}}") << u"alert-rules-newer"_s;
        QTest::newRow("huge") << QByteArray(AlertRuleStore::largestFile + 1, ' ') << damaged;
        QTest::newRow("binary") << QByteArray("\0\xff\xfe\x80", 4) << damaged;
    }
    void unusableFilesAreLeftAlone()
    {
        QFETCH(const QByteArray, bytes);
        QFETCH(const QString, code);
        write(bytes);
        AlertRuleStore store(m_file);
        const auto loaded = store.load();
        QVERIFY(!loaded);
        QCOMPARE(loaded.error().kind, ErrorKind::Malformed);
        QCOMPARE(loaded.error().code, code);
        QVERIFY(loaded.error().serverText.contains(m_file));
        QVERIFY(!store.put(wholeRule()));
        QCOMPARE(contents(m_file), bytes);
    }

    void rulesThatCannotBeUsed_data()
    {
        QTest::addColumn<QByteArray>("rule");
        QTest::newRow("no object") << "7"_ba;
        QTest::newRow("unknown kind") << json("{'id':'x','name':'n','kind':'weather'}");
        QTest::newRow("no id") << json("{'name':'n','kind':'depth'}");
        QTest::newRow("no name") << json("{'id':'x','kind':'depth'}");
        QTest::newRow("negative limit") << json("{'id':'x','name':'n','kind':'depth','limit':-1}");
        QTest::newRow("no whole number") << json("{'id':'x','name':'n','kind':'depth','limit':1.5}");
        QTest::newRow("endless hold") << json("{'id':'x','name':'n','kind':'depth','holdSeconds':9e18}");
        QTest::newRow("limit as text") << json("{'id':'x','name':'n','kind':'depth','limit':'5'}");
        QTest::newRow("quiet hours") << json("{'id':'x','name':'n','kind':'depth','quietHours':{'from':'25:00'}}");
        QTest::newRow("arguments as text")
            << json("{'id':'x','name':'n','kind':'depth','command':{'program':'a','arguments':'b c'}}");
        QTest::newRow("an option from outside") << json(
            "{'id':'x','name':'n','kind':'depth','command':{'enabled':true,'program':'a','arguments':['{queue}']}}");
        QTest::newRow("webhook without TLS")
            << json("{'id':'x','name':'n','kind':'depth','webhook':{'enabled':true,'url':'http://example.org/'}}");
        QTest::newRow("unknown format") << json("{'id':'x','name':'n','kind':'depth','webhook':{'format':'irc'}}");
        QTest::newRow("a connection's password")
            << json("{'id':'x','name':'n','kind':'depth','webhook':{'secret':'5c2c3e45'}}");
        QTest::newRow("not a kind of rule") << json("{'id':'x','name':'n','kind':'unreachable'}");
        QTest::newRow("long name") << json("{'id':'x','name':'") + QByteArray(100'000, 'n') + json("','kind':'depth'}");
    }
    void rulesThatCannotBeUsed()
    {
        QFETCH(const QByteArray, rule);
        const auto bytes
            = json("{'version':1,'rules':[") + rule + json(",{'id':'fine','name':'fine','kind':'depth'}]}");
        write(bytes);
        AlertRuleStore store(m_file);
        const auto loaded = store.load();
        QVERIFY(!loaded);
        QCOMPARE(loaded.error().code, u"alert-rules-left-out"_s);
        QCOMPARE(contents(loaded.error().serverText.section(u'\n', 0, 0)), bytes);
        QVERIFY(loaded.error().serverText.contains("line 1, column 23"_L1));
        QCOMPARE(store.load().error().serverText, loaded.error().serverText); // no second backup
        QCOMPARE(store.rules().size(), size_t(1));
        QCOMPARE(store.rules().at(0).id, u"fine"_s);
        QVERIFY(store.put(wholeRule()));
        QCOMPARE(store.rules().size(), size_t(2));
        QVERIFY(store.load());
    }

    void tooManyRules()
    {
        AlertRuleStore store(m_file);
        QVERIFY(store.load());
        auto rule = wholeRule();
        QByteArray bytes = json("{'version':1,'rules':[");
        for (int i = 0; i < alertrules::mostRules; ++i)
            bytes += (i ? "," : "") + json("{'id':'x%','name':'n','kind':'depth'}").replace("%", QByteArray::number(i));
        write(bytes + "]}");
        QVERIFY(store.load());
        const auto put = store.put(rule);
        QVERIFY(!put);
        QCOMPARE(put.error().code, u"too-many-rules"_s);
        rule.id = u"x7"_s;
        QVERIFY(store.put(rule));
    }

    void refusesFaults()
    {
        AlertRuleStore store(m_file);
        QVERIFY(store.load());
        auto rule = wholeRule();
        rule.clearBelow = rule.limit + 1;
        const auto put = store.put(rule);
        QVERIFY(!put);
        QCOMPARE(put.error().code, u"alert-rule"_s);
        QVERIFY(store.rules().empty());
    }

    void folderThatCannotBeWritten()
    {
        AlertRuleStore store(test::isWindows ? u"C:/no|folder/alerts.json"_s : u"/proc/no-such-folder/alerts.json"_s);
        QVERIFY(store.load());
        QVERIFY(!store.put(wholeRule()));
        QVERIFY(store.rules().empty());
    }

    void suggestionsAreFine()
    {
        auto rules = alertrules::suggested();
        QVERIFY(!rules.empty());
        for (auto &rule : rules) {
            QCOMPARE(alertrules::faults(rule), std::vector{alertrules::Fault::Name});
            QVERIFY(!rule.command.enabled && !rule.webhook.enabled);
        }
    }
};

QTEST_GUILESS_MAIN(TestAlertRuleStore)
#include "tst_alertrulestore.moc"
