// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchmemory.h"

#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestSearchMemory : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<QSettings> m_settings;

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_settings = std::make_unique<QSettings>(m_dir->filePath(u"settings.ini"_s), QSettings::IniFormat);
    }

    void keepsTheLastLinesOnce()
    {
        SearchMemory memory(*m_settings);
        QSignalSpy changed(&memory, &SearchMemory::changed);
        memory.use(u" queue:orders "_s);
        memory.use(u"b"_s);
        memory.use(u"queue:orders"_s);
        memory.use(u"queue:orders"_s);
        memory.use(u"   "_s);
        QCOMPARE(memory.lines(), QStringList({u"queue:orders"_s, u"b"_s}));
        QCOMPARE(changed.size(), 3);
        for (int i = 0; i < 100; ++i)
            memory.use(QString::number(i));
        QCOMPARE(memory.lines().size(), SearchMemory::mostLines);
        QCOMPARE(memory.lines().first(), u"99"_s);
        QCOMPARE(SearchMemory(*m_settings).lines(), memory.lines()); // and finds them again
    }

    void forgets()
    {
        SearchMemory memory(*m_settings);
        memory.use(u"/customer/name = \"someone in particular\""_s);
        QVERIFY(memory.save(u"mine"_s, u"b"_s));
        memory.forget();
        QVERIFY(memory.lines().isEmpty());
        QCOMPARE(memory.named().size(), 1);
        QFile file(m_settings->fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(!file.readAll().contains("particular"));
    }

    void namesFilters()
    {
        SearchMemory memory(*m_settings);
        QVERIFY(memory.save(u"versions"_s, u"error:version"_s));
        QVERIFY(memory.save(u"Big"_s, u"size:>1MB"_s));
        QVERIFY(memory.save(u"VERSIONS"_s, u"error:\"version 7\""_s)); // in its place
        using Named = SearchMemory::Named;
        QCOMPARE(memory.named(),
                 std::vector<Named>({{u"Big"_s, u"size:>1MB"_s}, {u"VERSIONS"_s, u"error:\"version 7\""_s}}));
        QVERIFY(!memory.save(u"  "_s, u"a"_s));
        QVERIFY(!memory.save(QString(101, u'x'), u"a"_s));
        QVERIFY(!memory.save(u"two\nlines"_s, u"a"_s));
        QVERIFY(!memory.rename(u"big"_s, u"versions"_s)); // another one has it
        QVERIFY(!memory.rename(u"nobody"_s, u"x"_s));
        QVERIFY(memory.rename(u"big"_s, u"BIG"_s));
        QVERIFY(memory.rename(u"versions"_s, u"a version"_s));
        QCOMPARE(memory.named().front(), (Named{u"a version"_s, u"error:\"version 7\""_s}));
        QCOMPARE(SearchMemory(*m_settings).named(), memory.named());
        memory.remove(u"big"_s);
        memory.remove(u"nobody"_s);
        QCOMPARE(SearchMemory(*m_settings).named().size(), 1);
        memory.remove(u"a version"_s);
        QVERIFY(SearchMemory(*m_settings).named().empty());
    }

    void settingsOfAnythingAreNoHarm()
    {
        m_settings->setValue(u"search/lines"_s, QStringList({u""_s, u"a"_s}) + QStringList(200, u"b"_s));
        m_settings->beginWriteArray(u"search/named"_s, 2);
        m_settings->setArrayIndex(0);
        m_settings->setValue(u"name"_s, QString(500, u'x'));
        m_settings->setArrayIndex(1);
        m_settings->setValue(u"name"_s, u"fine"_s);
        m_settings->endArray();
        SearchMemory memory(*m_settings);
        QCOMPARE(memory.lines().size(), SearchMemory::mostLines);
        QCOMPARE(memory.named().size(), 1);
    }
};

QTEST_GUILESS_MAIN(TestSearchMemory)
#include "tst_searchmemory.moc"
