// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"
#include "application.h"

#include "command/environmentcredential.h"
#include "practice/practicebroker.h"
#include "messages/groups/groupby.h"
#include "triage/notes/decisionstore.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "views/window/mainwindow.h"
#include "triage/watch/overviewsource.h"

#include <QFile>
#include <QSet>
#include <QStandardPaths>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestApplication : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    //! Its letters are seeded anew with the same ids: what was done to them before says nothing.
    void eachPracticeIsAnotherBroker()
    {
        const QTemporaryDir dir;
        QSet<QString> brokers;
        for (int run = 0; run < 2; ++run) {
            Application office({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(),
                               {.letters = 3});
            office.openPractice();
            QVERIFY(office.workspace().session(u"practice"_s));
            const QString broker = office.workspace().session(u"practice"_s)->broker();
            office.openPractice(); // the same one again
            QCOMPARE(office.workspace().session(u"practice"_s)->broker(), broker);
            QVERIFY(broker.section(u' ', 2).size() > 30); // not by its port alone, which may come again
            brokers.insert(broker);
        }
        QCOMPARE(brokers.size(), 2);
    }

    void practiceHasARoutineThatIsDecidedOnce()
    {
        using enum CauseShare::State;
        const QTemporaryDir dir;
        Application office({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(), {});
        auto *source = office.window().findChild<OverviewSource *>();
        const auto counts = [source](CauseShare::State state) {
            QList<qint64> found;
            for (const OverviewCause &cause : source->causes(source->overview().rows)) {
                if (cause.state() == state)
                    found += cause.count;
            }
            return found;
        };
        office.openPractice();
        QTRY_COMPARE(counts(Decided), (QList<qint64>{60, 36, 6}));
        QTRY_COMPARE(counts(Waiting), (QList<qint64>{77, 1}));
        QTRY_COMPARE(counts(Undecided), (QList<qint64>{73, 18, 14, 9, 6}));

        office.workspace().decisions().changeDecisions(
            office.workspace().decisionScope(u"practice"_s), u"orders"_s,
            [](DecisionsByCause &all) { all.remove(u"unknown payload version <*>"_s); });
        QVERIFY(office.workspace().close(u"practice"_s));
        office.openPractice();
        QTRY_COMPARE(counts(Undecided).size(), 6);
        QTRY_COMPARE(counts(Waiting), QList<qint64>{1});
        QVERIFY(!QFile::exists(dir.filePath(u"decisions.sqlite"_s)));
    }

    void savedConnectionOpensWithTheCredentialOfTheEnvironment()
    {
        practice::PracticeBroker broker({.auth = true, .letters = 3});
        QVERIFY(broker.start());
        const QTemporaryDir dir;
        ProfileStore saved(dir.filePath(u"connections.json"_s));
        QVERIFY(saved.load());
        QVERIFY(
            saved.put({.id = u"1"_s, .name = u"shop"_s, .url = broker.url(), .credentialKind = CredentialKind::Token}));
        qputenv("DLO_TOKEN", "practice-admin");
        const auto environment = EnvironmentCredential::take();

        Application office({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(), {});
        QVERIFY(office.openSaved(u"other"_s, environment).error_or(QString()).contains(u"shop"_s));
        QVERIFY(!office.workspace().current());
        QVERIFY(office.openSaved(u"shop"_s, environment));
        QVERIFY(office.workspace().current());
        QTRY_VERIFY(!office.workspace().current()->queues().empty());
    }

    void startOpensTheConnectionsOfAlertRules()
    {
        practice::PracticeBroker broker({.letters = 3});
        QVERIFY(broker.start());
        const QTemporaryDir dir;
        ProfileStore saved(dir.filePath(u"connections.json"_s));
        AlertRuleStore rules(dir.filePath(u"alerts.json"_s));
        QVERIFY(saved.load() && rules.load());
        for (const QString &id : {u"watched"_s, u"other"_s})
            QVERIFY(saved.put({.id = id, .name = id, .url = broker.url()}));
        AlertRule rule;
        rule.id = rule.name = u"depth"_s;
        rule.connection = u"watched"_s;
        rule.limit = 1000;
        QVERIFY(rules.put(rule));

        Application office({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(), {});
        office.start(Application::Opening::LastPlace);
        QTRY_VERIFY(office.workspace().session(u"watched"_s));
        QTRY_VERIFY(!office.workspace().session(u"watched"_s)->queues().empty());
        QVERIFY(!office.workspace().session(u"other"_s));

        // The last place is shown rather than a watched connection, unless the command line names something.
        for (const auto opening : {Application::Opening::AsRequested, Application::Opening::LastPlace}) {
            QSettings(dir.filePath(u"window.ini"_s), QSettings::IniFormat).setValue("start/place", u"other"_s);
            Application next({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(), {});
            next.start(opening);
            QTRY_VERIFY(next.workspace().current() && next.workspace().current()->isReady());
            QCOMPARE(next.workspace().current()->profile().id,
                     opening == Application::Opening::LastPlace ? u"other"_s : u"watched"_s);
        }
    }

    void unusableJournalIsToldAtTheStart()
    {
        const QTemporaryDir dir;
        QFile file(dir.filePath(u"journal.sqlite"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write("no database") > 0);
        file.close();
        Application office({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(), {});
        office.window().show();
        QTRY_VERIFY(office.window().findChild<QWidget *>(u"journalNotice"_s)->isVisible());
    }
};

QTEST_MAIN(TestApplication)
#include "tst_application.moc"
