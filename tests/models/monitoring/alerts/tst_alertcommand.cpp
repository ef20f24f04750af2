// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertcommand.h"
#include "monitoring/alerts/alertwebhook.h"
#include "monitoring/alerts/webhookbody.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using Fault = alertcommand::Fault;

namespace {

AlertRecord alertOf(const QString &queue)
{
    AlertRecord alert{.id = 5, .at = 1'800'000'000'000, .broker = u"b"_s, .connectionName = u"Payments"_s};
    alert.queue = queue;
    alert.group = u"billing"_s;
    alert.ruleName = u"Too many"_s;
    alert.value = 117;
    alert.limit = 100;
    alert.detail = u"secret of a letter"_s;
    return alert;
}

const QStringList hostileNames{
    u"a b"_s, u"a\"b'c`"_s,           u"$(touch x)"_s, u"`id`;id|id&&id>x"_s,      u"two\nlines\r\n"_s,
    u"-rf"_s, u"--output=x"_s,        u"%PATH%%s%n"_s, u"{value}{queue}{limit}"_s, u"\\"_s,
    u""_s,    u"\u202Egnp.exe ☠ 😀"_s};

} // namespace

//! What names from a broker can do in a command and in a webhook: nothing but be names.
class TestAlertCommand : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void placeholders_data()
    {
        QTest::addColumn<QString>("argument");
        QTest::addColumn<QString>("wanted");
        QTest::newRow("none") << u"--now"_s << u"--now"_s;
        QTest::newRow("queue") << u"--queue={queue}"_s << u"--queue=orders"_s;
        QTest::newRow("all") << u"x{queue}|{group}|{connection}|{rule}|{value}|{limit}"_s
                             << u"xorders|billing|Payments|Too many|117|100"_s;
        QTest::newRow("twice") << u"={queue}{queue}"_s << u"=ordersorders"_s;
        QTest::newRow("numbers may stand first") << u"{value}/{limit}"_s << u"117/100"_s;
        QTest::newRow("unknown") << u"{password} {queue"_s << u"{password} {queue"_s;
        QTest::newRow("nested") << u"{{queue}}"_s << u"{orders}"_s;
        QTest::newRow("percent") << u"%1 %s"_s << u"%1 %s"_s;
    }
    void placeholders()
    {
        QFETCH(const QString, argument);
        QFETCH(const QString, wanted);
        const AlertCommand command{.enabled = true, .program = u"logger"_s, .arguments = {argument}};
        QVERIFY(!alertcommand::fault(command));
        QCOMPARE(alertcommand::arguments(command, alertOf(u"orders"_s)), QStringList{wanted});
    }

    void hostileNamesStayOneArgument()
    {
        const AlertCommand command{
            .enabled = true, .program = u"logger"_s, .arguments = {u"-t"_s, u"queue={queue}"_s, u"n={value}"_s}};
        for (const auto &name : hostileNames) {
            const auto arguments = alertcommand::arguments(command, alertOf(name));
            QCOMPARE(arguments, (QStringList{u"-t"_s, u"queue="_s + name, u"n=117"_s}));
        }
        const auto cut = alertcommand::arguments(command, alertOf(QString(u"a"_s) + QChar(u'\0') + u'b'));
        QCOMPARE(cut.at(1), u"queue=a\uFFFDb"_s);
    }

    void faults_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<int>("wanted"); // -1: none
        const auto row = [](const char *name, const QString &program, const QStringList &arguments,
                            std::optional<Fault> fault = {}) {
            QTest::newRow(name) << program << arguments << (fault ? int(*fault) : -1);
        };
        row("plain", u"logger"_s, {u"a"_s});
        row("absolute", u"/usr/bin/logger"_s, {});
        row("no program", u" "_s, {}, Fault::NoProgram);
        row("relative", u"./run"_s, {}, Fault::RelativePath);
        row("relative, folder", u"bin/run"_s, {}, Fault::RelativePath);
        row("batch file", u"C.BAT"_s, {}, Fault::BatchFile);
        row("queue first", u"logger"_s, {u"{queue}"_s}, Fault::PlaceholderFirst);
        row("rule first", u"logger"_s, {u"x"_s, u"{rule}!"_s}, Fault::PlaceholderFirst);
        row("as the program", u"run-{queue}"_s, {}, Fault::PlaceholderFirst);
        row("shell", u"/bin/sh"_s, {u"-c"_s, u"echo {queue}"_s}, Fault::PlaceholderInShell);
        row("shell with a file", u"bash"_s, {u"alert.sh"_s, u"q={queue}"_s}, Fault::PlaceholderInShell);
        row("shell behind another", u"env"_s, {u"sh"_s, u"-c"_s, u"echo {group}"_s}, Fault::PlaceholderInShell);
        row("shell without text from outside", u"sh"_s, {u"-c"_s, u"echo \"$DLO_QUEUE\" {value}"_s});
        row("another computer's shell", u"ssh"_s, {u"host"_s, u"echo {queue}"_s}, Fault::PlaceholderInShell);
        row("windows shell", u"C:\\Windows\\PowerShell.EXE"_s, {u"q={queue}"_s}, Fault::PlaceholderInShell);
        row("interpreter", u"python3.13"_s, {u"-c"_s, u"print('{queue}')"_s}, Fault::PlaceholderInShell);
        row("interpreter with a file", u"python3"_s, {u"/opt/tell.py"_s, u"q={queue}"_s});
        row("many arguments", u"logger"_s, QStringList(101, u"x"_s), Fault::TooLarge);
        row("long argument", u"logger"_s, {QString(5000, u'x')}, Fault::TooLarge);
    }
    void faults()
    {
        QFETCH(const QString, program);
        QFETCH(const QStringList, arguments);
        QFETCH(const int, wanted);
        const auto fault = alertcommand::fault({.enabled = true, .program = program, .arguments = arguments});
        QCOMPARE(fault ? int(*fault) : -1, wanted);
    }

    void environmentHoldsTheSame()
    {
        const auto environment = alertcommand::environment(alertOf(u"$(id)"_s));
        QVERIFY(std::ranges::find(environment, std::pair(u"DLO_QUEUE"_s, u"$(id)"_s)) != environment.end());
        QVERIFY(std::ranges::find(environment, std::pair(u"DLO_KIND"_s, u"depth"_s)) != environment.end());
        for (const auto &[name, value] : environment)
            QVERIFY(name.startsWith("DLO_"_L1) && !value.contains(u"secret"_s));
    }

    void addresses_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<int>("wanted"); // -1: none
        using alertwebhook::Fault;
        QTest::newRow("https") << u"https://example.org/hook/1"_s << -1;
        QTest::newRow("loopback") << u"http://127.0.0.1:8080/hook"_s << -1;
        QTest::newRow("loopback, IPv6") << u"http://[::1]:8080/"_s << -1;
        QTest::newRow("localhost") << u"http://localhost/hook"_s << -1;
        QTest::newRow("http") << u"http://example.org/"_s << int(Fault::NotSecure);
        QTest::newRow("looks like loopback") << u"http://127.0.0.1.example.org/"_s << int(Fault::NotSecure);
        QTest::newRow("user") << u"https://me@example.org/"_s << int(Fault::UserOrFragment);
        QTest::newRow("query") << u"https://example.org/?key=1"_s << -1;
        QTest::newRow("file") << u"file:///etc/passwd"_s << int(Fault::NotAnAddress);
        QTest::newRow("empty") << QString() << int(Fault::NotAnAddress);
        QTest::newRow("no host") << u"https:///x"_s << int(Fault::NotAnAddress);
    }
    void addresses()
    {
        QFETCH(const QString, url);
        QFETCH(const int, wanted);
        const auto fault = alertwebhook::fault(QUrl(url));
        QCOMPARE(fault ? int(*fault) : -1, wanted);
    }

    void bodyIsJsonWhateverTheName()
    {
        for (const auto &name : hostileNames) {
            const auto alert = alertOf(name);
            const auto body = webhookbody::json(alert, false);
            const auto object = QJsonDocument::fromJson(body).object();
            QCOMPARE(object["queue"_L1].toString(), name);
            QCOMPARE(object["value"_L1].toInteger(), 117);
            QCOMPARE(object["kind"_L1].toString(), u"depth"_s);
            QCOMPARE(object["at"_L1].toString(), u"2027-01-15T08:00:00.000Z"_s);
            QCOMPARE(object["test"_L1].toBool(true), false);
            QCOMPARE(object["alertId"_L1].toString(), webhookbody::alertId(alert));
            QVERIFY(!body.contains("secret")); // what died is in the letter, and may hold anything
        }
    }

    void idIsThatOfTheAlert()
    {
        const auto one = alertOf(u"orders"_s);
        auto other = one;
        other.id = 77; // the same alert, by another program's journal
        QCOMPARE(webhookbody::alertId(other), webhookbody::alertId(one));
        other.at += 1;
        QVERIFY(webhookbody::alertId(other) != webhookbody::alertId(one));
        QCOMPARE(webhookbody::alertId(one).size(), 32);
    }
};

QTEST_GUILESS_MAIN(TestAlertCommand)
#include "tst_alertcommand.moc"
