// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/changedpaths.h"
#include "payload/fields/exactstring.h"
#include "messages/diagnosis/editdamage.h"
#include "support/fakebroker.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

//! What tells a script's accidents from an edit, and where an edit is reported.
class TestEditDamage : public QObject
{
    Q_OBJECT

    static QByteArray order(const QByteArray &qty, const QByteArray &value)
    {
        return R"({"id":"A-1","qty":)" + qty + R"(,"lines":[{"v":)" + value + "}]}";
    }

    static void add(const char *name, const QByteArray &before, const QByteArray &after, const char *damage,
                    const char *error = "qty: must be a number")
    {
        QTest::newRow(name) << before << after << QString::fromUtf8(damage) << QString::fromUtf8(error);
    }

    //! Beside the repair of /qty.
    static void addValue(const char *name, const QByteArray &before, const QByteArray &after, const char *damage,
                         const char *error = "qty: must be a number")
    {
        add(name, order(R"("2")", before), order("2", after), damage, error);
    }

    static void addNumbers();
    static void addTexts();
    static void addShapes();

private Q_SLOTS:
    void damage_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::addColumn<QString>("damage");
        QTest::addColumn<QString>("error");
        addNumbers();
        addTexts();
        addShapes();
    }

    void damage()
    {
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        QFETCH(const QString, error);
        DeadLetter letter = test::sampleLetter(1);
        letter.payload = Slice::of(before);
        letter.error = error;
        const auto found = damageOfEdit(before, after, letter, {});
        const QStringList kinds{u"shape "_s, u"number "_s, u"text "_s};
        QTEST(found ? QString(kinds.at(int(found->kind)) + found->field) : QString(), "damage");
    }

    void paths()
    {
        const auto between = [](const QByteArray &before, const QByteArray &after) {
            QByteArrayList all = changedPaths(before, after);
            std::ranges::sort(all);
            return QByteArray('<' + all.join("><") + '>');
        };
        QCOMPARE(between(R"({"a":[{"q":1},{"q":2}],"b":1})", R"({"a":[{"q":3},{"q":4}],"b":1})"), "</a/*/q>");
        QCOMPARE(between(R"({"a":1,"x/y":2,"l":[1]})", R"({"n":0,"l":[1,2],"a":1.0})"), "</a></l></n></x~1y>");
        QCOMPARE(between(order("1", "1").toBase64(), order("2", "1").toBase64()), "</qty>");
        QCOMPARE(changedPaths("plain text", "other text"), QByteArrayList{""});
        QVERIFY(changedPaths(R"({"a":"o","b":[1]})", "{ \"b\": [ 1 ], \"\\u0061\": \"\\u006f\" }").isEmpty());
    }
};

void TestEditDamage::addNumbers()
{
    const char *rounded = "number /lines/*/v";
    addValue("long ID", "1234567890123456789", "1234567890123456800", rounded);
    addValue("long ID, all digits of the double", "1234567890123456789", "1234567890123456768", rounded);
    addValue("long ID with an exponent", "-1234567890123456789", "-1.2345678901234568e+18", rounded);
    addValue("long ID with 15 digits", "1234567890123456789", "1.23456789012346e+18", rounded);
    addValue("first odd integer", "9007199254740993", "9007199254740992", rounded);
    addValue("long fraction", "1.000000000000000001", "1", rounded);
    addValue("17 digits", "19.99", "19.989999999999998", rounded);
    addValue("overflow", "1e400", "1.7976931348623157e+308", rounded);
    addValue("converted from text", R"("1234567890123456789")", "1234567890123456800", rounded);
    addValue("JSON in a string", R"("{\"a\":25000000000000000001}")", R"("{\"a\":2.5e19}")", rounded);
    add("renamed", R"({"a_b":9007199254740993})", R"({"aB":9007199254740992})", "number /a_b");
    addValue("next ID", "1234567890123456789", "1234567890123456790", "");
    addValue("same number", "1.50", "1.5", "");
    addValue("rounded on purpose", "0.30000000000000004", "0.3", "");
    addValue("exact conversion", R"("1234567890123456789")", "1234567890123456789", "");
}

void TestEditDamage::addTexts()
{
    const char *garbled = "text /lines/*/v";
    addValue("Windows-1252", R"("Köln – 5 €")", R"("KÃ¶ln â€“ 5 â‚¬")", garbled);
    addValue("Latin-1, escaped", R"("Łódź")", "\"\\u00c5\\u0081\\u00c3\\u00b3d\\u00c5\\u00ba\"", garbled);
    addValue("misread twice", R"("Köln")", R"("KÃƒÂ¶ln")", garbled);
    addValue("code page 437", R"("Köln")", R"("K├╢ln")", garbled);
    addValue("question marks", R"("東京 📦")", R"("?? ?")", garbled);
    addValue("some question marks", R"("Łódź")", R"("?ód?")", garbled);
    addValue("replacement characters", R"("Köln")", "\"K\\ufffd\\ufffdln\"", garbled);
    addValue("dropped", R"("Köln")", R"("Kln")", garbled);
    addValue("all dropped", R"("東京")", R"("")", garbled);
    addValue("beside an edit", R"("Köln 1")", R"("KÃ¶ln 2")", garbled);
    add("name", R"({"größe":"1"})", R"({"gr??e":1})", "text /größe");
    add("XML", "<o qty='x'>Köln</o>", "<o qty='2'>KÃ¶ln</o>", "text ");
    addValue("another city", R"("Köln")", R"("Bonn")", "");
    addValue("a longer name", R"("Иван")", R"("Светлана")", "");
    addValue("a shorter name", R"("東京都")", R"("東京")", "");
    addValue("transliterated", R"("Köln")", R"("Koln")", "");
    addValue("repaired", R"("KÃ¶ln Â£5")", R"("Köln £5")", "");
    addValue("invisible characters", "\"a\\u200b\\u00a0\"", R"("a")", "");
    addValue("currency sign", R"("€12.50")", "12.50", "");
    addValue("a question", R"("Köln")", R"("Köln?")", "");
    addValue("ASCII wanted", R"("Köln")", R"("Kln")", "", "'ascii' codec can't encode character");
}

void TestEditDamage::addShapes()
{
    const QByteArray before = order(R"("2")", "1");
    const QByteArray after = order("2", "1");
    for (const char *rest : {"null", "", "{}", "[]", R"("")", "2", "true", R"({"qty":2})", R"({"v":1})"})
        add(QByteArray("only "_ba + rest).constData(), before, rest, "shape ");
    add("in an array", before, '[' + after + ']', "shape ");
    add("encoded twice", before, exactstring::quoted(after), "shape ");
    add("encoded twice in Base64", before.toBase64(), exactstring::quoted(after).toBase64(), "shape ");
    add("rounded in Base64", order("1", "9007199254740993").toBase64(), order("2", "9007199254740992").toBase64(),
        "number /lines/*/v");
    add("unwrapped by accident", exactstring::quoted(before), after, "shape ");
    add("unwrapped", exactstring::quoted(after), after, "",
        "json: cannot unmarshal string into Go value of type main.Order");
    add("unwrapped after a crash", exactstring::quoted(after), after, "", "string indices must be integers");
    add("array wanted", after, '[' + after + ']', "",
        "json: cannot unmarshal object into Go value of type []main.Order");
    add("wrapper removed", R"({"data":{"id":1}})", R"({"id":1})", "", "id is required");
    add("mended", "{'qty':2}", R"({"qty":2})", "", "invalid JSON");
}

QTEST_GUILESS_MAIN(TestEditDamage)
#include "tst_editdamage.moc"
