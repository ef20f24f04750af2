// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/journalfixture.h"

#include "journal/marks/journalmarks.h"

#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

//! What `check` reads of the journal.
class TestReadOnlyMarks : public QObject, protected test::JournalFixture
{
    Q_OBJECT

    const LetterKey m_letter{.rowId = u"7"_s, .queue = u"orders"_s, .partitionId = u"0"_s};
    const LogMark m_mark{.log = u"log"_s, .offset = 7, .handling = {.state = HandledState::Redriven}};

    void mark(Journal &journal) const
    {
        const auto marks = handledMarks(journal, u"broker"_s);
        QCOMPARE(await(marks->mark(m_letter)), true);
        QCOMPARE(await(marks->logMarks(u"cluster"_s)->mark(m_mark)), true);
    }
    void verifyMarks(int count) const
    {
        const auto marks = readOnlyMarks(m_file, std::make_shared<QString>(u"broker"_s));
        const auto logs = marks->logMarks(u"cluster"_s);
        QCOMPARE(await(marks->count(u"orders"_s)), count);
        QCOMPARE(await(marks->markedAmong({m_letter})).value().size(), count);
        QCOMPARE(std::ssize(await(logs->changes(0)).value().marks), count);
        QVERIFY(!await(marks->mark(m_letter)));
        QVERIFY(!await(logs->prune(m_mark.log, 0, 100)));
    }
    [[nodiscard]] QMap<QString, QByteArray> files() const
    {
        QMap<QString, QByteArray> contents;
        for (const QFileInfo &entry : QDir(m_dir->path()).entryInfoList(QDir::AllEntries | QDir::Hidden)) {
            QFile file(entry.filePath());
            contents.insert(entry.fileName(), file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray());
        }
        return contents;
    }

private Q_SLOTS:
    void init()
    {
        setUp();
        m_file = m_dir->filePath(u"journal #1.sqlite"_s);
    }
    void cleanup() { tearDown(); }

    void aMissingJournalIsNotCreated()
    {
        const auto before = files();
        verifyMarks(0);
        QCOMPARE(files(), before);
    }

    void anOlderJournalIsNotMigrated()
    {
        QVERIFY(QFile::copy(
            QStringLiteral(DLO_TEST_DATA "/stored-0.1.0/data/dead-letter-office/dead-letter-office/journal.sqlite"),
            m_file));
        const auto before = files();
        verifyMarks(0);
        QVERIFY(files() == before);
    }

    void marksAreReadFromAnOpenAndFromAClosedJournal()
    {
        {
            Journal journal(m_file);
            mark(journal);
            verifyMarks(1);
        }
        const auto before = files();
        verifyMarks(1);
        QVERIFY(files() == before);
    }

    void anUnusableJournalIsAnError()
    {
        std::ignore = test::peek(m_file, u"CREATE TABLE other (x)"_s);
        QCOMPARE(await(readOnlyMarks(m_file, std::make_shared<QString>(u"broker"_s))->count(u"orders"_s)).error().code,
                 u"journal-foreign"_s);
        QVERIFY(QFile::resize(m_file, 10));
        QCOMPARE(await(readOnlyMarks(m_file, std::make_shared<QString>(u"broker"_s))->count(u"orders"_s)).error().code,
                 u"journal-corrupt"_s);
    }
};

QTEST_GUILESS_MAIN(TestReadOnlyMarks)
#include "tst_readonlymarks.moc"
