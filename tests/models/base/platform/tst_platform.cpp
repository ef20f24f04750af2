// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/savefile.h"
#include "base/platform/fileretry.h"
#include "base/platform/files.h"
#include "base/platform/privatefiles.h"
#include "base/platform/processes.h"
#include "base/platform/sockets.h"
#include "support/system.h"

#include <QDir>
#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <thread>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

//! What every system must do alike.
class PlatformTest : public QObject
{
    Q_OBJECT

    const QTemporaryDir m_dir{QDir::tempPath() + u"/Zoë 日本 %-XXXXXX"_s};
    const QString m_helper = QStringLiteral(PLATFORM_HELPER);

private Q_SLOTS:
    void argumentsVariablesAndPipesAreExact()
    {
        const QStringList words{u"żółć 😀"_s, u"*"_s, {}, uR"(a "b\" c\)"_s, u"%PATH%"_s};
        QByteArray input = "\r\n";
        for (int i = 0; i < 300'000; ++i)
            input += char(i);
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"DLO_VALUE"_s, u"pä日"_s);
        QProcess process;
        process.setProcessEnvironment(environment);
        process.start(m_helper, QStringList{u"echo"_s} + words);
        process.write(input);
        process.closeWriteChannel();
        QVERIFY(process.waitForFinished(test::tryTimeout()));
        QCOMPARE(process.readAll(), words.join(u'|').toUtf8() + "pä日" + input);
    }

    void theFirstInterruptionEndsAReadAndTheSecondTheProcess()
    {
        for (const auto &[times, exitCode] : {std::pair(u"1"_s, 2), std::pair(u"2"_s, 130)}) {
            QProcess process;
            platform::detachFromTerminal(process);
            process.start(m_helper, {u"interrupt"_s, times});
            QVERIFY(process.waitForFinished(test::tryTimeout()));
            QCOMPARE(process.exitCode(), exitCode);
        }
    }

    void aKilledGrandchildLeavesNoLockAndNoScratchFile()
    {
        const QString lock = m_dir.filePath(u"lock"_s);
        const QTemporaryDir scratch;
        QVERIFY(!platform::isLocked(lock));
        QProcess process;
        platform::detachFromTerminal(process);
        process.start(m_helper, {u"parent"_s, u"hold"_s, lock, scratch.path()});
        QVERIFY(process.waitForReadyRead(test::tryTimeout()));
        QVERIFY(platform::isLocked(lock));
        QVERIFY(test::isPrivate(lock));
        QVERIFY(!platform::createLocked(lock));
        platform::killDetached(process);
        QVERIFY(process.waitForFinished(test::tryTimeout()));
        QTRY_VERIFY(!platform::isLocked(lock));
        QTRY_VERIFY(QDir(scratch.path()).isEmpty());
    }

    void aSavedFileIsPrivateAndHasANewIdentity()
    {
        const QString path = m_dir.filePath(u"saved"_s);
        QVERIFY(platform::fileIdentity(path).isEmpty());
        for (int round = 0; round < 2; ++round) {
            const QByteArray before = platform::fileIdentity(path);
            SaveFile file(path);
            QVERIFY(file.open(QIODevice::WriteOnly));
            QCOMPARE(file.write("a\n"), 2);
            QVERIFY(platform::syncFile(file));
            QVERIFY(file.commit());
            QCOMPARE(QFileInfo(path).size(), 2);
            QVERIFY(test::isPrivate(path));
            QCOMPARE_NE(platform::fileIdentity(path), before);
        }
    }

    void aBlockedRenameIsRepeated()
    {
        const QString path = m_dir.filePath(u"blocked"_s);
        QFile staged(m_dir.filePath(u"staged"_s));
        QVERIFY(QFile(path).open(QIODevice::WriteOnly));
        int attempts = 0;
        platform::retryWhileBlocked(1h, [&] {
            if (++attempts == 3 && staged.open(QIODevice::WriteOnly) && staged.write("new") == 3)
                staged.close();
            return !platform::replaceFile(staged.fileName(), path);
        });
        QCOMPARE(attempts, 3);
        QCOMPARE(QFileInfo(path).size(), 3);
        QVERIFY(!staged.exists());

        platform::retryWhileBlocked(0ms, [&] { return ++attempts > 0; });
        QCOMPARE(attempts, 4);
    }

    void viewsOfAGrowingFileOutliveIt()
    {
        constexpr qint64 size = 70'001;
        auto file = platform::createScratchFile(m_dir.path()).value();
        std::vector<std::shared_ptr<const char>> views;
        for (char i = 0; i < 3; ++i) {
            QVERIFY(file->write(QByteArray(size, i)) == size && file->flush());
            views.push_back(platform::mapFile(*file, i * size, size).value());
        }
        file.reset();
        for (char i = 0; const auto &view : views)
            QCOMPARE(QByteArray(view.get(), size), QByteArray(size, i++));
    }

    void aSocketWaitEndsOnWakeDataAndCut()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QTcpSocket client;
        client.connectToHost(server.serverAddress(), server.serverPort());
        QVERIFY(client.waitForConnected() && server.waitForNewConnection(test::tryTimeout()));
        QTcpSocket *peer = server.nextPendingConnection();
        platform::SocketWatch watch;
        watch.watch(int(client.socketDescriptor()));
        watch.wake();
        watch.wait(-1ms);
        QVERIFY(peer->write("x") == 1 && peer->flush());
        watch.wait(-1ms);
        QTRY_COMPARE(client.bytesAvailable(), 1);
        const std::jthread cutter([&watch] { watch.cut(); });
        watch.wait(-1ms);
        QTRY_COMPARE(peer->state(), QAbstractSocket::UnconnectedState);
    }

    void anExistingFolderBecomesPrivate()
    {
        QVERIFY(QDir(m_dir.path()).mkdir(u"data"_s));
        platform::keepFolderPrivate(m_dir.filePath(u"data"_s));
        QVERIFY(test::isPrivate(m_dir.filePath(u"data"_s)));
    }
};

QTEST_GUILESS_MAIN(PlatformTest)
#include "tst_platform.moc"
