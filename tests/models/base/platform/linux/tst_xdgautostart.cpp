// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/autostart.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using dlo::platform::Autostart;

class XdgAutostartTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void autostartRoundTrip()
    {
        const QTemporaryDir dir;
        const Autostart autostart(dir.filePath(u"config"_s));
        QVERIFY(!autostart.isOn());
        QVERIFY(autostart.switchOff()); // nothing to do
        const auto program = u"/opt/my \"$tools\"/100% `x`\\y/dead-letter-office"_s;
        QVERIFY(autostart.switchOn(program));
        QVERIFY(autostart.isOn());
        QFile file(dir.filePath(u"config/autostart/io.github.deadletteroffice.DeadLetterOffice.desktop"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto text = QString::fromUtf8(file.readAll());
        QVERIFY(text.startsWith(u"[Desktop Entry]\nType=Application\n"_s));
        QVERIFY2(
            text.contains(
                u"Exec=\"/opt/my \\\\\"\\\\$tools\\\\\"/100%% \\\\`x\\\\`\\\\\\\\y/dead-letter-office\" \"--tray\"\n"_s),
            qPrintable(text));
        QVERIFY(autostart.switchOff());
        QVERIFY(!autostart.isOn() && !file.exists());
    }

    void autostartSwitchedOffByTheDesktop_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("hidden") << "Hidden = true\n"_ba;
        QTest::newRow("GNOME") << "X-GNOME-Autostart-enabled=false\n"_ba;
    }
    void autostartSwitchedOffByTheDesktop()
    {
        QFETCH(const QByteArray, line);
        const QTemporaryDir dir;
        const Autostart autostart(dir.path());
        QVERIFY(autostart.switchOn(u"/usr/bin/dead-letter-office"_s));
        QFile file(autostart.path());
        QVERIFY(file.open(QIODevice::Append));
        file.write(line);
        file.close();
        QVERIFY(!autostart.isOn());
        QVERIFY(autostart.switchOn(u"/usr/bin/dead-letter-office"_s));
        QVERIFY(autostart.isOn());
    }

    void onlyAMissingProgramIsReplaced()
    {
        const QTemporaryDir dir;
        const Autostart autostart(dir.path());
        const auto isReplaced = [&autostart] {
            autostart.replaceMissingProgram(u"/new"_s);
            QFile entry(autostart.path());
            return entry.open(QIODevice::ReadOnly) && entry.readAll().contains("Exec=\"/new\"");
        };
        QVERIFY(!isReplaced());
        QFile old(dir.filePath(u"my \"$tools\" 100% \\y"_s));
        QVERIFY(old.open(QIODevice::WriteOnly) && autostart.switchOn(old.fileName()));
        QVERIFY(!isReplaced());
        QVERIFY(old.remove());
        QVERIFY(isReplaced());
    }

    void autostartRefuses()
    {
        const QTemporaryDir dir;
        for (const QString &program : {u"/a\nb"_s, u"/a=b"_s, QString()})
            QVERIFY(!Autostart(dir.path()).switchOn(program));
        QFile blocker(dir.filePath(u"autostart"_s));
        QVERIFY(blocker.open(QIODevice::WriteOnly));
        const Autostart autostart(dir.path());
        const auto done = autostart.switchOn(u"/usr/bin/dead-letter-office"_s);
        QVERIFY(!done);
        QVERIFY(!done.error().isEmpty());
    }

    void autostartEntryIsValid()
    {
        const auto validator = QStandardPaths::findExecutable(u"desktop-file-validate"_s);
        if (validator.isEmpty())
            QSKIP("desktop-file-validate is not installed");
        const QTemporaryDir dir;
        const Autostart autostart(dir.path());
        QVERIFY(autostart.switchOn(u"/opt/my tools/100%/dead-letter-office"_s));
        QProcess process;
        process.start(validator, {autostart.path()});
        QVERIFY(process.waitForFinished());
        QVERIFY2(process.exitCode() == 0, process.readAllStandardOutput().constData());
    }
};

QTEST_GUILESS_MAIN(XdgAutostartTest)
#include "tst_xdgautostart.moc"
