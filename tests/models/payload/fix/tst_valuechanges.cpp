// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/change.h"
#include "payload/fix/values/lookuptable.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class ValueChangesTest : public QObject
{
    Q_OBJECT

    using Code = Refusal::Code;
    using To = step::Convert::To;
    using Applied = std::expected<QByteArray, Code>;

    static Applied refused(Code code) { return std::unexpected(code); }
    static std::expected<Change, ChangeError> lookup(const QByteArray &csv, const QString &set = u"v"_s)
    {
        return Change::of({.steps = {step::Lookup{u"id"_s, {set}, csv}}});
    }
    //! After saving and reading it again.
    static Applied apply(const std::expected<Change, ChangeError> &change, const QByteArray &payload)
    {
        const auto changed = Change::fromJson(change.value().toJson()).value().apply(payload);
        return changed ? Applied(changed->bytes) : refused(changed.error().code);
    }
    static Applied convert(const QByteArray &payload, To to, const QString &from = {}, const QString &format = {})
    {
        return apply(
            Change::of({.steps = {step::Convert{u"$[*]"_s, to, from, format, to == To::Date ? u"UTC"_s : QString()}}}),
            payload);
    }

private Q_SLOTS:
    void readsWhatSpreadsheetsSave()
    {
        for (const char *csv :
             {"id,v\n7,\"a\"\"b\"", "sep=;\nReport, May\n\nNote;ID;V\nx; 7 ;a\"b\n;;\n", "v\tid\ra\"b\t'7\r"})
            QCOMPARE(apply(lookup(csv), R"({"id":7,"v":"","n":1.10})"),
                     Applied("{\"id\":7,\"v\":\"a\\\"b\",\"n\":1.10}"));
        QVERIFY(!lookup("id,v,note\n7,a,private").value().toJson().contains("private"));
    }

    void refusesBrokenFiles()
    {
        using enum ChangeError::Code;
        const std::map<QByteArray, ChangeError::Code> cases{{"id,w\n1,2", MissingColumn},
                                                            {"id,v,v\n1,2,3", DuplicateColumn},
                                                            {"id,v\n1,\"2", BadQuotes},
                                                            {"id,v\n1,12,50", TooManyCells},
                                                            {"id,v,\n1,12,50", TooManyCells},
                                                            {"id,name,v,note\n1,Smith, J,c1,", TooManyCells},
                                                            {"id,v\n", NoRows}};
        for (const auto &[csv, code] : cases)
            QCOMPARE(lookup(csv).error_or(ChangeError()).code, code);
    }

    void refusesDoubtfulRows()
    {
        const auto change = lookup("id;v\n1;5\n1;5\n2;\n3;1,2E+15\n4;1.234\n5;x\n6;1234567890123450000\n1,2E+15;5");
        const std::map<QByteArray, Code> cases{{"0", Code::KeyNotInTable},   {"1", Code::DuplicateKey},
                                               {"2", Code::EmptyCell},       {"3", Code::DamagedNumber},
                                               {"4", Code::AmbiguousNumber}, {"5", Code::NotConvertible},
                                               {"6", Code::DamagedNumber},   {"1200000000000001", Code::DamagedNumber},
                                               {"null", Code::NoLookupKey}};
        for (const auto &[id, code] : cases)
            QCOMPARE(apply(change, "{\"v\":0,\"id\":" + id + '}'), refused(code));
        for (const char *table : {"id;v\n1;NULL", "id;v\n1;(null)"})
            QCOMPARE(apply(lookup(table), R"({"v":"a","id":1})"), refused(Code::EmptyCell));
        for (const char *table : {"id;v\n1;#N/D", "id;v\n1;#¡VALOR!"})
            QCOMPARE(apply(lookup(table), R"({"v":"a","id":1})"), refused(Code::DamagedNumber));
    }

    void typesFollowTheValue()
    {
        QCOMPARE(apply(lookup("id;v\n1;12,50"), R"({"id":1,"v":0})"), Applied(R"({"id":1,"v":12.50})"));
        QCOMPARE(apply(lookup("id,v\n1,TRUE"), R"({"id":1,"v":false})"), Applied(R"({"id":1,"v":true})"));
        QCOMPARE(apply(lookup("id,v\n1,5"), R"({"id":1,"v":null})"), refused(Code::AmbiguousType));
        QCOMPARE(apply(lookup("id,v\n1,5", u"c.n:text=v"_s), R"({"id":1,"c":null})"),
                 Applied(R"({"id":1,"c":{"n":"5"}})"));
    }

    void protectedKeysComeBack()
    {
        for (const QByteArray key : {"=A1", "007", "1234567890123456", "1-2", "'x", "-5", "1E+15"}) {
            const QByteArray cell = LookupTable::protectedKey(QString::fromUtf8(key)).toUtf8();
            QVERIFY(cell == '\'' + key);
            QVERIFY(apply(lookup("id,v\n" + cell + ",x"), "{\"id\":\"" + key + "\"}"));
        }
    }

    void converts()
    {
        QCOMPARE(convert(R"([" 1.10", 2, "12345678901234567890"])", To::Number),
                 Applied("[1.10, 2, 12345678901234567890]"));
        QCOMPARE(convert(R"(["007"])", To::Number), refused(Code::NotConvertible));
        QCOMPARE(convert("[1.10]", To::Text), Applied(R"(["1.10"])"));
        QCOMPARE(convert("[\"ä\",\"\\u0041\"]", To::Upper), Applied("[\"Ä\",\"\\u0041\"]"));
        QCOMPARE(convert(R"([" a "])", To::Trim), Applied(R"(["a"])"));
        QCOMPARE(convert(R"(["29.03.2026 02:30"])", To::Date, u"dd.MM.yyyy HH:mm"_s, u"iso"_s),
                 Applied(R"(["2026-03-29T02:30:00Z"])"));
        QCOMPARE(convert(R"(["2001-09-09T03:46:40+02:00"])", To::Date, u"iso"_s, u"seconds"_s),
                 Applied("[1000000000]"));
        QCOMPARE(convert(R"(["2026-03-01T00:00:00+01:00","2026-12-31T23:59:59.9999Z"])", To::Date, u"iso"_s,
                         u"yyyy-MM-dd"_s),
                 Applied(R"(["2026-03-01","2026-12-31"])"));
        for (const QString &format : {u"yyyy-MM-dd HH:MM"_s, u"yyyy-MM-dd HH:mm AP"_s, u"YYYY-MM-DD"_s})
            QVERIFY(!Change::of({.steps = {step::Convert{u"a"_s, To::Date, u"iso"_s, format}}}));
        QCOMPARE(convert("[1000000000]", To::Date, u"milliseconds"_s, u"iso"_s), refused(Code::NotConvertible));
    }
};

QTEST_GUILESS_MAIN(ValueChangesTest)
#include "tst_valuechanges.moc"
