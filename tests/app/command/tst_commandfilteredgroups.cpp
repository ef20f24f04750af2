// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Queen's filtered groups have partitions of their own. A message that several groups failed is still one message.

#include "app/command/redrivefixture.h"

#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;

class CommandFilteredGroupsTest : public QObject, public test::CommandRedriveFixture
{
    Q_OBJECT

    //! Dead letters of the message \a number, which the filters of \a kind pass.
    void fail(int number, const QString &kind, const QStringList &groups)
    {
        for (const QString &group : groups) {
            m_broker->addDeadLetter(u"refunds"_s, u"p"_s, group, u"t-%1"_s.arg(number),
                                    uR"({"kind":"%1","n":%2})"_s.arg(kind).arg(number).toUtf8(), u"unavailable"_s);
        }
    }
    void filter(const QString &group, const QString &kind)
    {
        m_broker->filterGroup(u"refunds"_s, group, u"kind"_s, kind);
    }

    [[nodiscard]] int redriveQueue(const QString &options) const
    {
        return run(u"redrive --queue refunds --run %1"_s.arg(options).split(u' ', Qt::SkipEmptyParts)).code;
    }
    [[nodiscard]] QList<int> copies() const
    {
        QList<int> numbers;
        for (const auto &message : messages())
            numbers += object(message.payload)["n"_L1].toInt();
        return numbers;
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("action");
        QTest::newRow("replay") << u"--action replay"_s;
        QTest::newRow("republish") << u"--action republish"_s;
    }
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { serve({.profile = practice::Profile::Raft210}); }

    void aMessageIsSentOnce_data()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("all") << QString();
        QTest::newRow("one group") << u" --group billing"_s;
        QTest::newRow("repeats allowed") << u" --allow all-groups"_s;
    }
    void aMessageIsSentOnce()
    {
        QFETCH_GLOBAL(const QString, action);
        QFETCH(const QString, options);
        filter(u"billing"_s, u"paid"_s);
        filter(u"tax"_s, u"paid"_s);
        for (int number = 0; number < 3; ++number)
            fail(number, u"paid"_s, {u"audit"_s, u"billing"_s, u"tax"_s});
        QCOMPARE(redriveQueue(action + options), 0);
        QCOMPARE(copies(), (QList{0, 1, 2}));
        QCOMPARE(redriveQueue(action + u" --allow all-groups"_s), 5);
        QVERIFY(!run(u"redrive --queue refunds --run"_s.split(u' ')).error.contains("did not fail"));
        QCOMPARE(copies(), (QList{0, 1, 2}));
    }

    void aSentMessageIsNotOvertakenInAnotherGroup()
    {
        QFETCH_GLOBAL(const QString, action);
        filter(u"billing"_s, u"paid"_s);
        filter(u"tax"_s, u"paid"_s);
        for (int number = 0; number < 6; ++number)
            fail(number, u"paid"_s,
                 number % 2 == 0 ? QStringList{u"billing"_s, u"tax"_s} : QStringList{u"tax"_s, u"billing"_s});
        QCOMPARE(redriveQueue(action), 0);
        QCOMPARE(copies(), (QList{0, 1, 2, 3, 4, 5}));
    }

    void theOrderOfTheSourceIsKept()
    {
        QFETCH_GLOBAL(const QString, action);
        filter(u"billing"_s, u"paid"_s);
        filter(u"shipping"_s, u"sent"_s);
        for (int number = 0; number < 8; ++number)
            number % 4 == 3 ? fail(number, u"sent"_s, {u"shipping"_s}) : fail(number, u"paid"_s, {u"billing"_s});
        QCOMPARE(redriveQueue(action), 0);
        QCOMPARE(copies(), (QList{0, 1, 2, 3, 4, 5, 6, 7}));
    }
};

QTEST_GUILESS_MAIN(CommandFilteredGroupsTest)
#include "tst_commandfilteredgroups.moc"
