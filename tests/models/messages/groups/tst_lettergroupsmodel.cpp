// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "groupfixture.h"
#include "messages/groups/lettergroupsmodel.h"
#include "messages/list/lettertablemodel.h"
#include "support/fakebroker.h"

#include <QSemaphore>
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
        for (const LetterGroup &group : m_model->groups().groups)
            result << u"%1 %2"_s.arg(group.value.text).arg(group.count);
        return result;
    }

private Q_SLOTS:
    void init()
    {
        m_pool = std::make_unique<QThreadPool>();
        m_letters = std::make_unique<LetterTableModel>(m_pool.get());
        m_model = std::make_unique<LetterGroupsModel>(m_pool.get());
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
        QCOMPARE(rows().size(), 0);
        m_model->setActive(true);
        QTRY_COMPARE(rows(), (QStringList{u"b 5"_s, u"a 3"_s}));
        QTRY_VERIFY(!m_model->isBusy());
        m_letters->append(lettersOf({{u"a"_s, 4}, {u"c"_s, 1}}, 100));
        QTRY_COMPARE(rows(), (QStringList{u"a 7"_s, u"b 5"_s, u"c 1"_s}));
        m_letters->clear();
        QTRY_COMPARE(rows(), QStringList());
    }

    void groupsWhatIsShown()
    {
        m_letters->append(lettersOf({{u"a"_s, 3}, {u"b"_s, 5}}));
        m_model->setLetters(m_letters.get());
        m_model->setActive(true);
        QTRY_COMPARE(rows().size(), 2);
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
        QTRY_COMPARE(rows().size(), 1);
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
        QTRY_COMPARE(rows().size(), 2);
        QSemaphore held;
        m_pool->setMaxThreadCount(1);
        m_pool->start([&held] { held.acquire(); });
        m_model->setGroupBy({.kind = GroupBy::Kind::Partition});
        QCOMPARE(rows().size(), 0);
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
        m_model->setOrder(LetterGroupsModel::SortKey::Value, Qt::DescendingOrder);
        QTRY_COMPARE(rows(), (QStringList{u"c 3"_s, u"b 3"_s, u"a 1"_s}));
        m_model->setOrder(LetterGroupsModel::SortKey::First, Qt::AscendingOrder);
        QTRY_COMPARE(rows(), (QStringList{u"a 1"_s, u"c 3"_s, u"b 3"_s}));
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
        QTRY_COMPARE(rows().size(), 1);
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
        QTRY_COMPARE(rows().size(), 2);
        m_model->setActive(false);
        m_letters->clear();
        QCOMPARE(rows().size(), 0);
    }
};

QTEST_GUILESS_MAIN(TestLetterGroupsModel)
#include "tst_lettergroupsmodel.moc"
#include "payload/chain/queuedecoders.h"
