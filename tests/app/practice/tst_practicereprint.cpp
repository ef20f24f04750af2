// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practicerust.h"

#include "practice/profiles.h"
#include "practice/reprint.h"

using namespace dlo::practice;
using namespace Qt::StringLiterals;

// The values for 1.3 are those of Queen 1.3.0; tst_queenlive_differential.py sends it the same payloads.
class TestPracticeReprint : public QObject, private dlo::test::PracticeRust
{
    Q_OBJECT
private Q_SLOTS:
    void reprints_data()
    {
        QTest::addColumn<QByteArray>("pushed");
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<QByteArray>("deadLetter");
        const auto add = [](const char *pushed, const char *message, const char *deadLetter = nullptr) {
            QTest::newRow(pushed) << QByteArray(pushed) << QByteArray(message)
                                  << QByteArray(deadLetter != nullptr ? deadLetter : message);
        };
        add("94.95886283158103", "94.95886283158104");
        add("12345678901234567890123", "1.2345678901234568e+22");
        add("1234567890.123456789012", "1234567890.1234567");
        add("18446744073709551615", "18446744073709551615");
        add("-9223372036854775808", "-9223372036854775808");
        add("-9223372036854775809", "-9.223372036854776e+18");
        add("[1E2,1e15,1e16]", "[100.0,1000000000000000.0,1e+16]", "[100,1000000000000000,10000000000000000]");
        add("[1e-5,1e-6,5e-324,1e-400]", "[0.00001,1e-6,5e-324,0.0]");
        add("[-0,-0.0,0e9]", "[-0.0,-0.0,0.0]", "[0,0.0,0]");
        add(R"({ "zeta": 1.10, "b": [], "aa": {}, "zeta": 2.50 })", R"({"aa":{},"b":[],"zeta":2.5})");
        add(R"("\u00e9\/\ud83d\udce8\u001F\\u0000")", R"("é/📨\u001f\\u0000")");
        add("1e400", "refused");
        add(R"("\ud800")", "refused");
        add(R"("\u0000")", R"("\u0000")", "refused");
    }

    void reprints()
    {
        QFETCH(const QByteArray, pushed);
        QTEST(reprinted(pushed).value_or("refused"), "message");
        QTEST(reprintedFromJsonb(pushed).value_or("refused"), "deadLetter");
    }

    void listsAndReplays_data()
    {
        QTest::addColumn<Profile>("profile");
        QTest::addColumn<QByteArray>("pushed");
        QTest::addColumn<QByteArray>("listed"); // empty: the whole page is null
        QTest::addColumn<QByteArray>("replayed");
        const auto add
            = [](Profile profile, const QByteArray &pushed, const QByteArray &listed, const QByteArray &replayed) {
                  QTest::addRow("%s, %d bytes", qPrintable(nameOf(profile)), int(pushed.size()))
                      << profile << pushed << listed << replayed;
              };
        const auto nested = [](int levels) { return QByteArray(levels, '[').append(levels, ']'); };
        const QByteArray order = R"({"z":1.10, "aa":94.95886283158103})";
        const QByteArray rounded = R"({"aa":94.95886283158104,"z":1.1})";
        for (const Profile profile : {Profile::Pg13, Profile::Pg14}) {
            add(profile, order, rounded, rounded);
            add(profile, "1e400", {}, "null");
            add(profile, nested(124), nested(124), nested(124));
            add(profile, nested(125), {}, nested(125));
            add(profile, nested(128), {}, "null");
        }
        add(Profile::Pg16, order, rounded, R"({"z": 1.10, "aa": 94.95886283158103})");
        add(Profile::Pg16, "1e400", {}, "1"_ba.append(400, '0'));
        add(Profile::Raft2, order, rounded, order);
        add(Profile::Raft2, "1e400", R"("1e400")", "1e400");
        add(Profile::Raft27, order, order, order);
        add(Profile::Raft27, "1e400", R"("1e400")", "1e400");
    }

    void listsAndReplays()
    {
        QFETCH(const Profile, profile);
        QFETCH(const QByteArray, pushed);
        QFETCH(const QByteArray, listed);
        begin(profile);
        kill(u"billing"_s, "0", u"readable"_s);
        const QByteArray partition = text(row(), "partitionId"_L1);
        kill(u"billing"_s, pushed);
        const auto page = get("/api/v1/dlq");
        QCOMPARE(page.status(), 200);
        QVERIFY2(listed.isEmpty() ? page.body == "null" : page.body.contains(QByteArray("\"data\":" + listed + ',')),
                 page.body.constData());
        QVERIFY(get("/api/v1/dlq?offset=1").body.contains("readable"));
        QCOMPARE(post("/api/v1/messages/" + partition + "/t-1/retry").status(), 200);
        QTEST(m_broker->messages(u"orders"_s).at(0).payload, "replayed");
    }
};

QTEST_GUILESS_MAIN(TestPracticeReprint)
#include "tst_practicereprint.moc"
