// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "groupfixture.h"
#include "letters/groups/groupreader.h"
#include "letters/groups/lettergroupsmodel.h"
#include "letters/lettertablemodel.h"
#include "support/fakebroker.h"

#include <QAbstractItemModelTester>
#include <QItemSelectionModel>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestLetterGroupsModel : public QObject
{
    Q_OBJECT

    std::unique_ptr<QThreadPool> m_pool;
    std::unique_ptr<LetterTableModel> m_letters;
    std::unique_ptr<LetterGroupsModel> m_model;

    static std::vector<DeadLetter> lettersOf(std::initializer_list<std::pair<QString, int>> errors, int from = 0)
    {
        std::vector<DeadLetter> result;
        int number = from;
        for (const auto &[error, count] : errors) {
            for (int i = 0; i < count; ++i) {
                result.push_back(test::sampleLetter(++number));
                result.back().error = error;
            }
        }
        return result;
    }
    QStringList rows() const
    {
        QStringList result;
        for (int row = 0; row < m_model->rowCount(); ++row)
            result << u"%1 %2"_s.arg(m_model->group(row)->value.text).arg(m_model->group(row)->count);
        return result;
    }

private Q_SLOTS:
    void init()
    {
        m_pool = std::make_unique<QThreadPool>();
        m_letters = std::make_unique<LetterTableModel>(m_pool.get());
        m_model = std::make_unique<LetterGroupsModel>(m_pool.get());
        new QAbstractItemModelTester(m_model.get(), QAbstractItemModelTester::FailureReportingMode::QtTest,
                                     m_model.get());
    }
    void cleanup()
    {
        m_model.reset();
        m_letters.reset();
        m_pool.reset();
        QCoreApplication::sendPostedEvents();
    }

    void followsTheLetters()
    {
        m_letters->append(lettersOf({{u"a"_s, 3}, {u"b"_s, 5}}));
        m_model->setLetters(m_letters.get());
        QVERIFY(m_model->isBusy());
        QCOMPARE(m_model->rowCount(), 0);
        m_model->setActive(true);
        QTRY_COMPARE(rows(), (QStringList{u"b 5"_s, u"a 3"_s}));
        QTRY_VERIFY(!m_model->isBusy());
        m_letters->append(lettersOf({{u"a"_s, 4}, {u"c"_s, 1}}, 100));
        QTRY_COMPARE(rows(), (QStringList{u"a 7"_s, u"b 5"_s, u"c 1"_s}));
        m_letters->clear();
        QTRY_COMPARE(rows(), QStringList());
    }

    void aRefreshKeepsSelectionAndPlaces()
    {
        m_letters->append(lettersOf({{u"a"_s, 1}, {u"b"_s, 2}, {u"c"_s, 3}, {u"d"_s, 4}, {u"e"_s, 5}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(m_model->rowCount(), 5);
        QItemSelectionModel selection(m_model.get());
        selection.select(m_model->index(m_model->rowOf(GroupReader::valueOfCause(u"b"_s).key), 0),
                         QItemSelectionModel::Select | QItemSelectionModel::Rows);
        const QPersistentModelIndex kept(m_model->index(m_model->rowOf(GroupReader::valueOfCause(u"d"_s).key), 2));
        const QPersistentModelIndex gone(m_model->index(m_model->rowOf(GroupReader::valueOfCause(u"e"_s).key), 0));
        QSignalSpy resets(m_model.get(), &QAbstractItemModel::modelReset);
        m_letters->update(lettersOf({{u"b"_s, 9}, {u"f"_s, 8}, {u"a"_s, 7}, {u"d"_s, 6}}, 500));
        QTRY_COMPARE(rows(), (QStringList{u"b 9"_s, u"f 8"_s, u"a 7"_s, u"d 6"_s}));
        QCOMPARE(selection.selectedRows().size(), 1);
        QCOMPARE(selection.selectedRows().first().row(), 0);
        QVERIFY(kept.isValid());
        QCOMPARE(kept.row(), 3);
        QCOMPARE(kept.column(), 2);
        QVERIFY(!gone.isValid());
        QVERIFY(resets.isEmpty());
    }

    void randomRefreshesKeepEveryGroup()
    {
        QRandomGenerator random(31);
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        for (int round = 0; round < 30; ++round) {
            QHash<QByteArray, QPersistentModelIndex> before;
            for (int row = 0; row < m_model->rowCount(); ++row)
                before.insert(m_model->group(row)->value.key, m_model->index(row, 1));
            std::vector<DeadLetter> letters;
            for (int i = 0; i < 200; ++i) {
                letters.push_back(test::sampleLetter(round * 1000 + i));
                letters.back().error = QString(QChar(u'a' + random.bounded(26))) + u"!"_s;
            }
            QSignalSpy computed(m_model.get(), &LetterGroupsModel::computed);
            m_letters->update(letters);
            QTRY_VERIFY(!computed.isEmpty());
            for (const auto &[key, index] : before.asKeyValueRange()) {
                const int row = m_model->rowOf(key);
                QCOMPARE(index.isValid(), row >= 0);
                if (row >= 0)
                    QCOMPARE(index.row(), row);
            }
        }
    }

    void groupsWhatIsShown()
    {
        m_letters->append(lettersOf({{u"a"_s, 3}, {u"b"_s, 5}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(m_model->rowCount(), 2);
        m_letters->setFilter(u"error:a"_s);
        m_model->setOf(LetterSnapshot::Of::Shown);
        QTRY_COMPARE(rows(), QStringList{u"a 3"_s});
        m_letters->setFilter(u"error:("_s); // cannot be read: the list stays as it is, and so do the groups
        m_letters->append(lettersOf({{u"a"_s, 1}, {u"b"_s, 1}}, 50));
        QTRY_COMPARE(rows(), QStringList{u"a 4"_s});
        m_letters->setFilter({});
        QTRY_COMPARE(rows(), (QStringList{u"b 6"_s, u"a 4"_s}));
        const EpochMs first = *test::sampleLetter(1).failedAt;
        m_letters->setFailedBetween(std::pair(first, first + 1000));
        QTRY_COMPARE(rows(), QStringList{u"a 2"_s});
        m_model->setOf(LetterSnapshot::Of::All);
        QTRY_COMPARE(rows(), (QStringList{u"b 6"_s, u"a 4"_s}));
    }

    void aSortIsNoChange()
    {
        m_letters->append(lettersOf({{u"a"_s, 3}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(m_model->rowCount(), 1);
        m_letters->sort(LetterTableModel::Queue, Qt::AscendingOrder);
        QVERIFY(!m_model->isBusy());
        m_letters->setFilter(u"x"_s);
        QVERIFY(!m_model->isBusy()); // all letters are grouped
    }

    void anotherGroupingDropsTheEarlier()
    {
        m_letters->append(lettersOf({{u"a"_s, 3}, {u"b"_s, 5}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(m_model->rowCount(), 2);
        QSemaphore held;
        m_pool->setMaxThreadCount(1);
        m_pool->start([&held] { held.acquire(); });
        m_model->setGroupBy({.kind = GroupBy::Kind::Partition});
        QCOMPARE(m_model->rowCount(), 0);
        m_model->setGroupBy({.kind = GroupBy::Kind::Queue});
        held.release();
        QTRY_COMPARE(rows(), QStringList{u"orders 8"_s});
        QCOMPARE(m_model->groups().by.kind, GroupBy::Kind::Queue);
    }

    void sortsByColumns()
    {
        m_letters->append(lettersOf({{u"a"_s, 1}, {u"c"_s, 3}, {u"b"_s, 3}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(rows(), (QStringList{u"b 3"_s, u"c 3"_s, u"a 1"_s}));
        m_model->sort(LetterGroupsModel::Value, Qt::DescendingOrder);
        QCOMPARE(rows(), (QStringList{u"c 3"_s, u"b 3"_s, u"a 1"_s}));
        m_model->sort(LetterGroupsModel::FirstSeen, Qt::AscendingOrder);
        QCOMPARE(rows(), (QStringList{u"a 1"_s, u"c 3"_s, u"b 3"_s}));
        m_letters->append(lettersOf({{u"b"_s, 1}}, 90));
        QTRY_COMPARE(rows(), (QStringList{u"a 1"_s, u"c 3"_s, u"b 4"_s}));
    }

    void takesNoNoteOnAValueThatMayBeDecrypted()
    {
        const QTemporaryDir folder;
        const auto decoders = std::make_shared<QueueDecoders>(folder.filePath(u"journal"_s), QString(), nullptr);
        m_letters->setDecoder(MessageDecoder({.decoders = decoders}));
        m_letters->append(lettersOf({{u"a"_s, 1}}));
        m_model->setLetters(m_letters.get());
        m_model->setGroupBy({.kind = GroupBy::Kind::Field});
        m_model->setActive(true);
        QTRY_COMPARE(m_model->rowCount(), 1);
        QVERIFY(m_model->acceptsNotes());
        QVERIFY(decoders->save(u"other"_s, {.steps = {DecoderId::Decrypt}}));
        QVERIFY(decoders->chainOf(u"other"_s));
        QVERIFY(!m_model->acceptsNotes());
    }

    void aClearedListLosesItsGroupsAtOnce()
    {
        m_letters->append(lettersOf({{u"a"_s, 3}, {u"b"_s, 5}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(m_model->rowCount(), 2);
        m_model->setActive(false);
        m_letters->clear();
        QCOMPARE(m_model->rowCount(), 0);
    }
};

QTEST_GUILESS_MAIN(TestLetterGroupsModel)
#include "tst_lettergroupsmodel.moc"
#include "content/chain/queuedecoders.h"
