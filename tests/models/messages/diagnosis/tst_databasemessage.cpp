// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

//! SQL that an error quotes neither splits nor hides its cause.
class DatabaseMessageTest : public QObject
{
    Q_OBJECT

    static LetterEntry failedWith(const QString &error)
    {
        return LetterEntry::of({.error = error, .payload = Slice::of(R"({"id":7})"_ba)});
    }

    static QString keyOf(const QString &error) { return causeOf(failedWith(error), {}); }

private Q_SLOTS:
    void oneCauseForEachConstraint_data()
    {
        QTest::addColumn<QString>("form");
        const QString pg
            = u"ERROR: insert or update on table \"customers\" violates foreign key constraint \"{name}\""_s;
        const QString detail = u"\n  Detail: Key (region_id)=(7) is not present in table \"regions\"."_s;
        const QString mysql
            = u"Cannot add or update a child row: a foreign key constraint fails (`shop`.`customers`, CONSTRAINT "
              u"`{name}` "
              "FOREIGN KEY (`region_id`) REFERENCES `regions` (`id`) ON DELETE CASCADE ON UPDATE CASCADE)"_s;
        const QString duplicate = u"Duplicate entry '{value}' for key '{name}'"_s;
        const auto row = [&](const char *name, QString form) {
            QTest::newRow(name) << form.replace("{pg}"_L1, pg)
                                       .replace("{detail}"_L1, detail)
                                       .replace("{mysql}"_L1, mysql)
                                       .replace("{duplicate}"_L1, duplicate);
        };
        row("pgjdbc",
            u"Batch entry 0 {sql} was aborted: {pg}{detail}  Call getNextException to see other errors in the batch."_s);
        row("Kafka Connect",
            u"java.sql.SQLException: Exception chain:\njava.sql.BatchUpdateException: Batch entry 3 {sql} was aborted: "
            u"{pg}{detail}  "
            "Call getNextException to see other errors in the batch.\norg.postgresql.util.PSQLException: {pg}{detail}\n\n\tat shop.Sink.put(Sink.java:40)\n"_s);
        row("old pgjdbc",
            u"Batch entry 0 {sql} was aborted.  Call getNextException to see the cause.\norg.postgresql.util.PSQLException: {pg}"_s);
        row("Hibernate", u"could not execute statement [{pg}{detail}] [{sql}]; SQL [{sql}]; constraint [{name}]"_s);
        row("Hibernate on MySQL", u"could not execute statement [{duplicate}] [{sql}]"_s);
        row("Hibernate batch", u"could not execute batch [Batch entry 1 {sql} was aborted: {pg}{detail}] [{sql}]"_s);
        row("Spring",
            u"org.springframework.dao.DataIntegrityViolationException: PreparedStatementCallback; SQL [{sql}]; {pg}{detail}"_s);
        row("Spring on Oracle",
            u"StatementCallback; uncategorized SQLException for SQL [{sql}]; SQL state [23000]; error code [1]; "
            "ORA-00001: unique constraint (SHOP.{name}) violated\n; nested exception is java.sql.SQLException"_s);
        row("jOOQ on SQL Server",
            u"SQL [{sql}]; Violation of UNIQUE KEY constraint '{name}'. Cannot insert duplicate key in object "
            "'dbo.customers'. The duplicate key value is ({value})."_s);
        row("MyBatis",
            u"org.springframework.dao.DuplicateKeyException: \n### Error updating database.  Cause: "
            u"java.sql.SQLException: {duplicate}\n"
            "### The error occurred while setting parameters\n### SQL: {sql}\n### Cause: java.sql.SQLException: {duplicate}"_s);
        row("ojdbc",
            u"Error : 1, Position : 0, Sql = {sql}, OriginalSql = {sql}, Error Msg = ORA-00001: unique constraint (SHOP.{name}) violated"_s);
        row("SQLAlchemy",
            u"(psycopg.errors.ForeignKeyViolation) {pg}\n[SQL: {sql}]\n[parameters: {'name': '{value}'}]"_s);
        row("SQLAlchemy on one line",
            u"(sqlite3.IntegrityError) UNIQUE constraint failed: {name} [SQL: {sql}] [parameters: ('{value}',)]"_s);
        row("psycopg",
            u"new row for relation \"customers\" violates check constraint \"{name}\" DETAIL:  Failing row contains (7, {value})."_s);
        row("psycopg's line", u"column \"{name}\" does not exist LINE 1: ...name) VALUES ('{value}')   ^"_s);
        row("Laravel",
            u"SQLSTATE[23000]: Integrity constraint violation: 1452 {mysql} (Connection: mysql, SQL: insert into `customers` (`name`) values ({value}))"_s);
        row("Doctrine",
            u"An exception occurred while executing '{sql}' with params [\"{value}\"]:\n\nSQLSTATE[23000]: {duplicate}"_s);
        row("Knex", u"{sql} - {duplicate}"_s);
        row("Knex on PostgreSQL", u"{sql} - "_s + pg.sliced(7));
        row("Knex deletes",
            u"error: {sql} - update or delete on table \"regions\" violates foreign key constraint \"{name}\" on table \"customers\""_s);
        row("Knex on Oracle",
            u"{sql} - ORA-02291: integrity constraint (SHOP.{name}) violated - parent key not found"_s);
        row("Knex with an apostrophe", u"{sql} - Can't write; constraint '{name}' failed"_s);
        row("MySQL without SQL", duplicate);
        row("SQL Server without SQL",
            u"Violation of UNIQUE KEY constraint '{name}'. The duplicate key value is ({value})."_s);
        row("PostgreSQL on one line", pg + u" Detail: Key (name)=({value}) is not present in table \"regions\"."_s);
        row("Knex on SQLite", u"Error: {sql} - SQLITE_CONSTRAINT: UNIQUE constraint failed: {name}"_s);
        row("Sequelize", u"SequelizeDatabaseError: {pg} sql: \"{sql}\", parameters: [ '{value}' ]"_s);
        row("ActiveRecord", u"Mysql2::Error: {duplicate}: {sql}"_s);
        row("Go", u"save customer: {sql}: pq: {pg}"_s);
        row("Prisma",
            u"\nInvalid `prisma.customer.create()` invocation in\n/app/save.ts:9:5\n\n  8 // {value}\n→ 9 await "
            u"prisma.customer.create(\n"
            "Foreign key constraint violated on the constraint: `{name}`"_s);
        row("no SQL", mysql);
    }

    void oneCauseForEachConstraint()
    {
        QFETCH(const QString, form);
        const std::array<std::pair<QString, QString>, 5> statements{{
            {u"INSERT INTO \"customers\" (\"id\",\"name\") VALUES (('1'::int4),('Alder'))"_s, u"Alder"_s},
            {u"INSERT INTO [dbo].[customers] ([id],[name]) VALUES (2,NULL),(3,'O''Hara :-] - timed out: 503')"_s,
             u"O'Hara"_s},
            {u"insert into customers\n  (id, name)\nvalues (4, 'a\\'b')"_s + u", (5, 'x')"_s.repeated(2000),
             u"Birch-DE"_s},
            {u"UPDATE customers SET n = n - 1 WHERE name IN ('a', 'b', 'c')"_s, u"é"_s},
            {u"delete from customers where name in (?, ?)"_s, u"x, y"_s},
        }};
        QSet<QString> keys;
        for (const QString &name : form.contains(u"constraint failed") || form.contains(u"LINE")
                 ? QStringList{u"customers.name"_s, u"customers.mail"_s}
                 : QStringList{u"customers_ibfk_1"_s, u"SYS_C008214"_s, u"SYS_C008215"_s}) {
            QSet<QString> own;
            for (const auto &[sql, value] : statements)
                own += keyOf(
                    QString(form).replace("{name}"_L1, name).replace("{sql}"_L1, sql).replace("{value}"_L1, value));
            QVERIFY2(own.size() == 1, qPrintable(own.values().join(u'\n')));
            const QString title = CauseKey::parse(*own.cbegin()).title();
            QVERIFY2(title.contains(name) && title.size() <= 160, qPrintable(title));
            QVERIFY(!keys.intersects(own));
            keys += own;
        }
    }

    void aMinusSignDoesNotEndTheSql()
    {
        const QString said = u"name or mail is required"_s;
        for (const QString &rest :
             {u"n - used where id = 1"_s, u"n - used, m = 2"_s, u"n - abs(m)"_s, u"\"n\" - \"used\""_s,
              u"1 where a = b - c or d is null"_s, u"t - interval '1 day'"_s, u"n - o.qty from o where id = 1"_s})
            QCOMPARE(keyOf(u"update stock set n = %1 - %2"_s.arg(rest, said)), QString(said + u" <SQL>"_s));
    }

    void aConstraintIsKeptAfterAnUnknownSeparator()
    {
        for (const QString &name : {u"fk_1"_s, u"orders-v2_fk"_s})
            QCOMPARE(keyOf(u"insert into orders values (7) => violates constraint \"%1\""_s.arg(name)),
                     u"insert into orders constraint \"%1\" <SQL>"_s.arg(name));
    }

    void otherErrorsKeepTheirKeys()
    {
        for (const QString &error :
             {u"ERROR: duplicate key value violates unique constraint \"orders_pkey\""_s,
              u"could not select a warehouse from the list"_s, u"failed to insert into orders (disk full)"_s,
              u"cannot delete from cache: closed"_s, u"could not execute statement; SQL [n/a]; constraint [uk_mail]"_s})
            QCOMPARE(keyOf(error), error);
        QCOMPARE(keyOf(u"deadlock detected\n[SQL: UPDATE stock SET n = 1]\n[parameters: {'n': 2}]"_s),
                 u"deadlock detected"_s);
    }

    void notesFollowTheCauseAndDecisionsDoNot()
    {
        const QString said = u"ERROR: violates unique constraint \"orders_pkey\""_s;
        const LetterEntry letter = failedWith(u"SQL [insert into orders values (7)]; "_s + said);
        QVERIFY(otherNamesOf(letter, {}).contains(u"v2|SQL [insert into orders values (<*>)]; "_s + said));
        QCOMPARE_NE(causeOf(letter, {}), keyOf(said));
    }

    void anErrorThatEndsInsideItsSqlNamesTheTable()
    {
        QCOMPARE(keyOf(u"Batch entry 0 INSERT INTO orders (id, name) VALUES (1, 'Ald"_s),
                 u"Batch entry <*> INSERT INTO orders <SQL>"_s);
    }

    void valuesDoNotDecideTheClass()
    {
        QCOMPARE(causeOfError(
                     u"SQL [insert into log values (?, 'deadlock', 503)]; violates unique constraint \"log_pkey\""_s)
                     .failureClass,
                 FailureClass::Permanent);
    }
};

QTEST_GUILESS_MAIN(DatabaseMessageTest)
#include "tst_databasemessage.moc"
