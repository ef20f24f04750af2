// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/autostart.h"
#include "base/platform/desktop.h"
#include "base/platform/processes.h"
#include "base/platform/user.h"
#include "session/secretstore.h"
#include "support/await.h"
#include "base/core/savefile.h"

#include <QDir>
#include <QProcess>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace dlo;

class WindowsConventionsTest : public QObject
{
    Q_OBJECT

    const QString m_name = u"dlo-test-"_s + QUuid::createUuid().toString(QUuid::Id128);
    QSettings m_classes{u"HKEY_CURRENT_USER\\Software\\Classes"_s, QSettings::NativeFormat};

private Q_SLOTS:
    void cleanup() { m_classes.remove(m_name); }

    void autostartIsAValueOfTheRunKey()
    {
        const platform::Autostart autostart(u"Software\\Classes\\"_s + m_name);
        QVERIFY(!autostart.isOn());
        QVERIFY(autostart.switchOff());
        QVERIFY(!autostart.switchOn(QString(300, u'a')));
        QVERIFY(autostart.switchOn(u"C:/Zoë 日/a.exe"_s));
        QVERIFY(autostart.isOn());
        QCOMPARE(m_classes.value(m_name + u"/Run/Dead Letter Office"_s), u"\"C:\\Zoë 日\\a.exe\" --tray"_s);
        QVERIFY(autostart.switchOff());
        QVERIFY(!autostart.isOn());
    }

    void autostartReplacesOnlyAMissingProgram()
    {
        const platform::Autostart autostart(u"Software\\Classes\\"_s + m_name);
        const QString program = QCoreApplication::applicationFilePath();
        autostart.replaceMissingProgram(program);
        QVERIFY(!autostart.isOn());
        QVERIFY(autostart.switchOn(u"C:/moved.exe"_s));
        autostart.replaceMissingProgram(program);
        autostart.replaceMissingProgram(platform::programInPath(u"cmd"_s));
        QCOMPARE(m_classes.value(m_name + u"/Run/Dead Letter Office"_s).toString(),
                 u'"' + QDir::toNativeSeparators(program) + u"\" --tray"_s);
    }

    void linksAreClaimedOnlyFromAMissingProgram()
    {
        const QString command = m_name + u"/shell/open/command/."_s;
        const QString program = QCoreApplication::applicationFilePath();
        m_classes.setValue(command, u"\"C:\\moved.exe\" -- \"%1\""_s);
        platform::claimLinks(m_name, program);
        platform::claimLinks(m_name, platform::programInPath(u"cmd"_s));
        QCOMPARE(m_classes.value(command).toString(), u'"' + QDir::toNativeSeparators(program) + u"\" -- \"%1\""_s);
        QVERIFY(m_classes.contains(m_name + u"/URL Protocol"_s));
    }

    void credentialManagerKeepsExactBytes()
    {
        KeychainSecretStore store;
        const QByteArray bytes("a\0\xff\n!", 5);
        QVERIFY(test::await(store.write(m_name, Secret(bytes))));
        const auto read = test::await(store.read(m_name));
        QVERIFY(test::await(store.remove(m_name)));
        QCOMPARE(read.value().reveal(), bytes);
        QCOMPARE(test::await(store.read(m_name)).error().kind, ErrorKind::NotFound);
    }

    void foldersFollowTheVariables()
    {
        qputenv("APPDATA", "C:\\a b");
        qputenv("LOCALAPPDATA", "D:\\c");
        QCOMPARE(platform::configFolder(), u"C:/a b/"_s + QCoreApplication::applicationName());
        QCOMPARE(platform::dataFolder(), u"D:/c/"_s + QCoreApplication::applicationName());
    }

    void aFailedSaveNamesItsCause()
    {
        const QTemporaryDir folder;
        const auto errorOf = [&folder](const QString &name) {
            SaveFile file(folder.filePath(name));
            return file.open(QIODevice::WriteOnly) && file.commit() ? QString() : file.errorString();
        };
        QCOMPARE(errorOf(u"orders 10:15.csv"_s), u"A file name cannot contain \":\""_s);
        QCOMPARE(errorOf(u"why?.csv"_s), u"A file name cannot contain \"?\""_s);
        QVERIFY(errorOf(u"missing/a.csv"_s).back().isLetter());

        QFile spreadsheet(folder.filePath(u"a.csv"_s));
        QVERIFY(spreadsheet.open(QIODevice::WriteOnly));
        QCOMPARE(spreadsheet.write("kept"), 4);
        QCOMPARE(errorOf(u"a.csv"_s), u"The file is open in another program"_s);
        spreadsheet.close();
        QCOMPARE(spreadsheet.size(), 4);
        QCOMPARE(errorOf(u"a.csv"_s), QString());
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList{u"a.csv"_s});
    }

    void aProgramIsNeverACommandLineOrBatchFile()
    {
        const QString shell = platform::programInPath(u"cmd"_s);
        QCOMPARE(QProcess::execute(shell, {u"/c"_s, u"exit 3"_s}), 3);
        constexpr int notStarted = -2;
        QCOMPARE(QProcess::execute(platform::programInPath(shell + u" /c \"exit 3\""_s)), notStarted);
        QCOMPARE(platform::programInPath(u"C:\\a.bat."_s), u"C:\\a.bat..exe"_s);
    }

    void commandsKeepBackslashes()
    {
        QCOMPARE(platform::splitNativeCommand(u"C:\\bin\\a.cmd \"b c\\d\" it's"_s),
                 QStringList({u"C:\\bin\\a.cmd"_s, u"b c\\d"_s, u"it's"_s}));
    }
};

QTEST_GUILESS_MAIN(WindowsConventionsTest)
#include "tst_windowsconventions.moc"
