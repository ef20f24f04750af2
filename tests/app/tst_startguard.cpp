// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "startguard.h"

#include <QDir>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>
#include <QWidget>

#include <sys/stat.h>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestStartGuard : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;

    [[nodiscard]] QString file(const QString &suffix = {}) const
    {
        return m_folder->filePath(u"window.ini"_s + suffix);
    }
    [[nodiscard]] QStringList keys(const QString &suffix = {}) const
    {
        return QSettings(file(suffix), QSettings::IniFormat).allKeys();
    }
    [[nodiscard]] QStringList markers(const QString &pattern = u"starting-*"_s) const
    {
        return QDir(m_folder->path()).entryList({pattern});
    }

    //! Leaves the marker of a start behind, as a process that died before its first paint does.
    void failToStart() const
    {
        QFile marker;
        QByteArray content;
        {
            const StartGuard guard(file());
            marker.setFileName(m_folder->filePath(markers(u"starting-*.lock"_s).value(0)));
            QVERIFY(marker.open(QIODevice::ReadOnly));
            marker.readLine(); // the process ID
            content = "2147483000\n" + marker.readAll();
            marker.close();
        }
        QVERIFY(marker.open(QIODevice::WriteOnly));
        QCOMPARE(marker.write(content), content.size());
    }

    //! What the user is told.
    [[nodiscard]] QString start() const
    {
        StartGuard guard(file());
        QWidget window;
        guard.watch(window);
        window.show();
        [this] { QTRY_COMPARE(markers(), QStringList()); }();
        const auto warning = guard.warning().value_or(sentences::Message());
        return warning.what + warning.next;
    }

    const QStringList m_others{u"appearance/theme"_s, u"masking/0/paths"_s};
    const QStringList m_all = m_others + QStringList{u"window/geometry"_s, u"window/layout"_s, u"window/zoom"_s};

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        QSettings settings(file(), QSettings::IniFormat);
        for (const QString &key : m_all)
            settings.setValue(key, u"stored"_s);
    }

    void aNormalStartChangesNothing()
    {
        QCOMPARE(start(), QString());
        QCOMPARE(start(), QString());
        QCOMPARE(keys(), m_all);
    }

    void aFailedStartResetsOnlyTheLayoutAndKeepsTheFile()
    {
        failToStart();
        const QString told = start();
        QVERIFY2(told.contains("default layout"_L1) && told.contains(file(u".failed-start"_s)), qPrintable(told));
        QCOMPARE(keys(), m_others);
        QCOMPARE(keys(u".failed-start"_s), m_all);
        QCOMPARE(start(), QString());

        failToStart();
        QVERIFY(start().contains(file(u".failed-start-2"_s)));
        QCOMPARE(keys(), m_others);
        QCOMPARE(keys(u".failed-start"_s), m_all);
    }

    void twoFailedStartsKeepOnlyTheMaskingRules()
    {
        failToStart();
        failToStart();
        const QString told = start();
        QVERIFY2(told.contains("Two starts"_L1) && told.contains(file(u".failed-start-2"_s)), qPrintable(told));
        QCOMPARE(keys(), QStringList{u"masking/0/paths"_s});
    }

    void threeFailedStartsResetEverything()
    {
        failToStart();
        failToStart();
        failToStart();
        const QString told = start();
        QVERIFY2(told.contains("Masking rules"_L1) && told.contains(file(u".failed-start-3"_s)), qPrintable(told));
        QCOMPARE(keys(), QStringList());
        QCOMPARE(keys(u".failed-start"_s), m_all);
        QCOMPARE(keys(u".failed-start-2"_s), m_others);
    }

    void aPipeOrFolderIsMovedAside()
    {
        QVERIFY(QFile::remove(file()));
        QCOMPARE(::mkfifo(qPrintable(file()), 0600), 0);
        QVERIFY(start().contains(file(u".failed-start"_s)));
        QVERIFY(QDir().mkdir(file()));
        QVERIFY(start().contains(file(u".failed-start-2"_s)));
        QVERIFY(QFileInfo(file(u".failed-start-2"_s)).isDir());
        QCOMPARE(start(), QString());
    }

    void anotherInstanceThatIsStartingHasNotFailed()
    {
        const StartGuard first(file());
        const StartGuard second(file());
        QVERIFY(!second.warning());
        QCOMPARE(markers().size(), 2);
        QCOMPARE(keys(), m_all);
    }

    void aWindowInTheTrayStartsWhenItIsShown()
    {
        StartGuard guard(file());
        QWidget window;
        guard.watch(window);
        QCOMPARE(markers().size(), 1);
        QTRY_COMPARE(markers(), QStringList());
        window.show();
        QCOMPARE(markers().size(), 1);
        QTRY_COMPARE(markers(), QStringList());
    }
};

QTEST_MAIN(TestStartGuard)
#include "tst_startguard.moc"
