// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"

#include "monitoring/alerts/alertrulestore.h"
#include "triage/notes/decisionstore.h"
#include "session/profilestore.h"
#include "triage/watch/commandrunner.h"
#include "base/platform/privatefiles.h"

#include <QLockFile>
#include <QSettings>
#include <QSignalSpy>

#include <sys/stat.h>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Under umask 022, stored files are 0600 and folders 0700.
class TestPrivateFiles : public QObject, test::CommandRedriveFixture
{
    Q_OBJECT

    static mode_t modeOf(const QString &path)
    {
        struct stat status = {};
        return ::stat(QFile::encodeName(path).constData(), &status) == 0 ? status.st_mode & 07777 : 0;
    }
    //! What lies in the configuration and data folders.
    [[nodiscard]] QStringList stored() const
    {
        QStringList paths;
        for (const QString &top : {u"config"_s, u"data"_s}) {
            QDirIterator it(m_program->path(top),
                            QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot | QDir::NoSymLinks,
                            QDirIterator::Subdirectories);
            while (it.hasNext())
                paths.append(it.next());
        }
        return paths;
    }
    [[nodiscard]] QStringList notPrivate() const
    {
        auto paths = stored();
        paths.removeIf([](const QString &path) { return modeOf(path) == (QFileInfo(path).isDir() ? 0700U : 0600U); });
        return paths;
    }
    [[nodiscard]] QString own(const QString &top, const QString &name) const
    {
        return m_program->path(top + u"/dead-letter-office/dead-letter-office/"_s + name);
    }
    static void write(const QString &path, const QByteArray &text)
    {
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }

private Q_SLOTS:
    void init()
    {
        ::umask(022);
        serve();
        m_program->set(u"XDG_CACHE_HOME"_s, m_program->path(u"cache"_s));
    }

    void commands()
    {
        bury(2);
        QCOMPARE(plan(u"replay"_s).code, 0);
        QCOMPARE(redrive().code, 0);
        QVERIFY(stored().contains(own(u"data"_s, u"plans"_s)));
        QCOMPARE(notPrivate(), QStringList());
    }

    void onlyATeamFolderSharesSavedFiles()
    {
        bury(2);
        const QString folder = m_program->path(u"team"_s);
        const QString file = folder + u"/saved"_s;
        QVERIFY(QDir().mkdir(folder));
        for (const QStringList &words : {QStringList{u"export"_s, u"refunds"_s, file},
                                         QStringList{u"plan"_s, u"refunds"_s, file, u"--action=replay"_s}}) {
            for (const auto &[ofFolder, ofFile] : {std::pair(0775U, 0600U), std::pair(02770U, 0640U)}) {
                QFile::remove(file);
                QCOMPARE(::chmod(QFile::encodeName(folder).constData(), ofFolder), 0);
                QCOMPARE(run(words).code, 0);
                QCOMPARE(modeOf(file), ofFile);
            }
            QCOMPARE(run(words + QStringList{u"--decrypted"_s, u"--overwrite"_s}).code, 0);
            QCOMPARE(modeOf(file), 0600U);
        }
    }

    void window()
    {
        m_program->set(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
        const auto process = m_program->start({u"--practice"_s});
        QTRY_VERIFY_WITH_TIMEOUT(
            !stored().filter(u"/alerts-"_s).isEmpty() && !stored().filter(u"/depth.sqlite"_s).isEmpty(), 60'000);
        process->kill(); // so that lock files stay
        QVERIFY(process->waitForFinished());
        QCOMPARE(notPrivate(), QStringList());
    }

    void filesOfAnEarlierReleaseAreTightened()
    {
        m_program->save({{.id = u"id"_s, .name = u"shop"_s, .url = m_broker->url()}});
        QCOMPARE(::chmod(QFile::encodeName(own(u"config"_s, u"connections.json"_s)).constData(), 0644), 0);
        for (const QString &name : {u"alerts.json"_s, u"window.ini"_s, u"connections.json.unreadable-1"_s})
            write(own(u"config"_s, name), "{}");
        for (const QString &name : {u"group-notes.json"_s, u"plans/a.plan.jsonl"_s, u".hidden"_s})
            write(own(u"data"_s, name), "{}");
        const QString foreign = m_program->path(u"shared/file"_s);
        write(foreign, "x");
        QVERIFY(QFile::link(foreign, own(u"data"_s, u"file-link"_s)));
        QVERIFY(QFile::link(m_program->path(u"shared"_s), own(u"data"_s, u"folder-link"_s)));
        QCOMPARE(notPrivate(), stored());

        QCOMPARE(m_program->run({u"connections"_s}).code, 0);
        QCOMPARE(notPrivate(), QStringList());
        QCOMPARE(modeOf(foreign), 0644U);
        QCOMPARE(modeOf(m_program->path(u"shared"_s)), 0755U);
        QCOMPARE(modeOf(m_program->path(u"data"_s)), 0755U); // XDG_DATA_HOME is not ours
    }

    //! Those that only the window writes.
    void stores()
    {
        platform::keepFolderPrivate(m_program->path(u"private"_s));
        QVERIFY(ProfileStore(own(u"config"_s, u"connections.json"_s))
                    .put({.id = u"id"_s, .name = u"shop"_s, .url = m_broker->url()}));
        QVERIFY(AlertRuleStore(own(u"config"_s, u"alerts.json"_s)).put({.id = u"id"_s, .name = u"rule"_s}));
        test::loadedStore(QFileInfo(own(u"data"_s, u"decisions.sqlite"_s)).path())
            ->setNotes({{u"id"_s}}, {{{}, {.text = u"note"_s}}});
        QSettings(own(u"config"_s, u"window.ini"_s), QSettings::IniFormat).setValue("window/zoom", 100);
        QLockFile lock(own(u"config"_s, u"connections.json.lock"_s));
        QVERIFY(lock.tryLock());
        QCOMPARE(stored().size(), 9); // five files, four folders
        QCOMPARE(notPrivate(), QStringList());
    }

    void anAlertCommandKeepsTheUsersUmask()
    {
        platform::keepFolderPrivate(m_program->path(u"private"_s));
        const QString file = m_program->path(u"touched"_s);
        CommandRunner runner;
        const QSignalSpy ended(&runner, &CommandRunner::ended);
        runner.start({.enabled = true, .program = u"touch"_s, .arguments = {file}}, {});
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(modeOf(file), 0644U);
    }
};

QTEST_GUILESS_MAIN(TestPrivateFiles)
#include "tst_privatefiles.moc"
#include "support/loadedstore.h"
