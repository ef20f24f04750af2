// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"

#include "support/loopwatch.h"

#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>

using namespace dlo;
using namespace dlo::test::watch;
using test::await;
using test::sampleLetter;

//! Many sendings and as many letters, and the window does not stand still.
class DiedAgainManyTest : public QObject, protected WatchFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }
    void doesNotStall();

private:
    static constexpr int many = test::scaled(5'000, 100'000);
    //! Entries as the journal would have them, with the transaction ids "dlq:1" and so on.
    void fill();
};

void DiedAgainManyTest::fill()
{
    QVERIFY(sent(0, {.transactionId = u"dlq:0"_s}) > 0);
    {
        auto db = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"fill"_s);
        db.setDatabaseName(m_journal->file());
        QVERIFY(db.open());
        QSqlQuery query(db);
        const auto columns = u"at, changed_at, broker, connection, connection_name, action, step, run, "
                             "to_queue, to_partition, note, removes_original, letter, payload_kept, sent_payload_kept, "
                             "letter_hash"_s;
        QVERIFY2(query.exec(u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<%2) "
                            "INSERT INTO entries (%1, new_transaction_id, letter_key) "
                            "SELECT %1, 'dlq:'||i, replace(letter_key, 'tx-0', 'tx-'||i) FROM entries, n"_s.arg(
                                columns, QString::number(many - 1))),
                 qPrintable(query.lastError().text()));
        query.finish();
        query.clear();
        db.close();
    }
    QSqlDatabase::removeDatabase(u"fill"_s);
}

void DiedAgainManyTest::doesNotStall()
{
    fill();
    std::vector<LetterPage> pages(many / 1000); // as they come: the fake's own way takes its time
    for (int i = 0; i < many; ++i)
        pages[size_t(i / 1000)].letters.push_back(dead(i, i % 100 == 0 ? u"dlq:%1"_s.arg(i) : u"other-%1"_s.arg(i)));
    for (size_t i = 0; i + 1 < pages.size(); ++i)
        pages[i].next = LetterCursor{.offset = qint64(i) + 1};
    test::LoopWatch watch;
    begin();
    QTRY_COMPARE(follower().followed(), many);
    watch.report();
    m_session->loader().load({.queue = u"emails"_s});
    auto broker = std::make_unique<test::FakeBroker>();
    broker->pages.always([&pages](const LetterQuery &query, const LetterCursor &cursor) {
        return query.queue == u"orders"_s ? pages[size_t(cursor.offset)] : LetterPage();
    });
    m_session->open(std::unique_ptr<Broker>(std::move(broker)));
    test::LoopWatch following;
    QTRY_COMPARE(m_told.size(), size_t(many / 100));
    QCOMPARE(follower().followed(), many - many / 100);
    following.report("following");
}

QTEST_GUILESS_MAIN(DiedAgainManyTest)
#include "tst_repeatfailuresmany.moc"
#include "support/scale.h"
