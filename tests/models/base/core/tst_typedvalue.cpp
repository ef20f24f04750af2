// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/proxysettings.h"
#include "base/core/typedtime.h"
#include "base/core/typedvalue.h"
#include "support/system.h"
#include "base/core/displaytime.h"

#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

class TestTypedValue : public QObject
{
    Q_OBJECT

    const QDateTime m_now{QDate(2026, 7, 2), QTime(12, 0), QTimeZone("Europe/Berlin")};
    const QLocale m_locale;

    static qint64 utc(const QString &iso)
    {
        return QDateTime::fromString(iso + u'Z', Qt::ISODateWithMs).toMSecsSinceEpoch();
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }
    void cleanupTestCase() { QLocale::setDefault(m_locale); }

    void tokens()
    {
        for (const QString &text : {u"a.B-1="_s, u" a.B-1=\r\n"_s, u"\uFEFFa.B\u200B-1=\u00A0"_s, u"\"a.B-1=\""_s,
                                    u"“a.B-1=”"_s, u"<a.B-1=>"_s, u"Bearer a.B-1="_s,
                                    u"'authorization:bearer  \"a.B-1=\"'"_s, u"Authorization: Bearer\u00A0a.B-1=\n"_s})
            QCOMPARE(typedvalue::token(text).value_or(Secret()).reveal(), "a.B-1=");
        for (const QString &text : {u"Bearer123"_s, u"two words"_s, u"it's"_s, u"\"half"_s})
            QCOMPARE(typedvalue::token(text).value_or(Secret()).reveal(), text.toUtf8());
    }

    void tokensThatCannotBeSent()
    {
        for (const auto &[text, name] :
             {std::pair{u"Bearer abc…"_s, u"U+2026"_s}, {u"abc\r\nX: y"_s, u"U+000D"_s}, {u"abc🔑"_s, u"U+1F511"_s}}) {
            const auto token = typedvalue::token(text);
            QVERIFY(!token);
            QCOMPARE(token.error().codePoint(), name);
            QCOMPARE(token.error().position, 4);
        }
    }

    void passwordsKeepSpacesAndQuotes() { QCOMPARE(typedvalue::password(" \"a b\" \r\n").reveal(), " \"a b\" "); }

    void keys()
    {
        const QByteArray bytes = QByteArray::fromHex("fbff00e1").repeated(8);
        const QByteArray hex = bytes.toHex();
        const auto read = [](const QByteArray &text) {
            return typedvalue::key(QString::fromUtf8(text), 32).value_or(Secret()).reveal().toByteArray().toLower();
        };
        for (const QByteArray &text : QByteArrayList{
                 hex.toUpper(), "0x" + hex + "\r\n", bytes.toHex(':'), "0x" + bytes.toHex(' ').replace(" ", ", 0x"),
                 hex.first(32) + '\n' + hex.sliced(32), '"' + bytes.toBase64() + '"',
                 bytes.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals), hex.toBase64()})
            QCOMPARE(read(text), hex);
        // 43 hex digits are also base64 for 32 bytes.
        for (const QByteArray &text :
             QByteArrayList{"", hex.first(43), hex + "00", hex.chopped(1) + 'g', bytes.first(16).toBase64()})
            QCOMPARE(read(text), "");
    }

    void numbers()
    {
        for (const auto &[text, value] : {std::pair{u".5"_s, 0.5},
                                          {u"100,50"_s, 100.5},
                                          {u"0,125"_s, 0.125},
                                          {u"-1,200.50"_s, -1200.5},
                                          {u"1.200,50"_s, 1200.5},
                                          {u"1.000"_s, 1.0},
                                          {u"1,000,000"_s, 1e6},
                                          {u" 1e3\u200B"_s, 1e3}})
            QCOMPARE(typedvalue::number(text), value);
        for (const QString &text : {QString(), u"1,000"_s, u"1,2,3"_s, u"1,000,5"_s, u"nan"_s, u"inf"_s, u"1 2"_s})
            QVERIFY2(!typedvalue::number(text), qPrintable(text));
        for (const QString &text : {u"5000\r"_s, u"5,000"_s, u"5.000"_s, u"5\u202F000"_s})
            QCOMPARE(typedvalue::count(text), 5000);
        for (const QString &text : {u"-1"_s, u"5,00"_s, u"0.500"_s, u"99999999999999999999"_s})
            QVERIFY2(!typedvalue::count(text), qPrintable(text));
        QCOMPARE(typedvalue::serial(u" #12\u200B"), 12);
        QVERIFY(!typedvalue::serial(u"12,345") && !typedvalue::serial(u"#") && !typedvalue::serial(u""));
    }

    void sizes()
    {
        using typedvalue::Size;
        QCOMPARE(typedvalue::size(u"1,023 bytes"), (Size{1023, 1}));
        QCOMPARE(typedvalue::size(u"1,5\u00A0KiB"), (Size{1536, 103}));
        QCOMPARE(typedvalue::size(u"2m"), (Size{2'097'152, 1'048'576}));
        for (const QString &text :
             {QString(), u"kB"_s, u"1.5"_s, u"-1k"_s, u"1 kg"_s, u"100 404"_s, u"1,000 kB"_s, u"99999999999 TB"_s})
            QVERIFY2(!typedvalue::size(text), qPrintable(text));
    }

    void namesNeverSelectTheWrongOne()
    {
        const QStringList known{u"orders"_s, u"audit"_s, u"audit "_s};
        QCOMPARE(typedvalue::nameAmong(u"“orders”\u200B\r"_s, known), u"orders"_s);
        for (const QString &text : {u"audit"_s, u"audit "_s, u" audit"_s, u"Orders"_s})
            QCOMPARE(typedvalue::nameAmong(text, known), text);
    }

    void proxies()
    {
        for (const QString &text : {u"proxy:3128"_s, u" <HTTP://Proxy:3128/>\n"_s})
            QCOMPARE(ProxySettings::parse(text).transform(&ProxySettings::toString), u"http://proxy:3128"_s);
        QVERIFY(!ProxySettings::parse(u" "_s) && !ProxySettings::parse(u"ann:secret@proxy:3128"_s));
    }

    void aPathKeepsItsInvisibleCharacters() { QCOMPARE(typedvalue::unquoted(u" \"/x\u200cy/z\" "), u"/x\u200cy/z"_s); }

    void aLongZoneNameIsShownAsAnOffset()
    {
        const auto shown = [this](const QString &name) {
            return DisplayTime::zoneName(m_now.toTimeZone(QTimeZone("Test/Zone", 3600, name, name)));
        };
        QCOMPARE(shown(u"CET"_s), u"CET"_s);
        const QString offset = shown(u"W. Europe Standard Time"_s);
        QCOMPARE(offset, u"UTC+01:00"_s);
        QCOMPARE(typedvalue::moment(u"2026-01-05 10:00 "_s + offset, m_now).value().from,
                 typedvalue::moment(u"2026-01-05 09:00 UTC"_s, m_now).value().from);
    }

    void moments_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<int>("length");
        const auto rows = [](const char *from, int length, std::initializer_list<const char *> texts) {
            for (const char *text : texts)
                QTest::newRow(text) << QString::fromLatin1(from) << length;
        };
        rows("2026-07-01T08:15:30.123", 1,
             {"2026-07-01T08:15:30.123Z", "2026-07-01 10:15:30.123 CEST", "2026-07-01t08:15:30,123456z",
              "2026-07-01T10:15:30.123+02:00", "1782893730123"});
        rows("2026-07-01T08:15:30", 1000,
             {"\"2026-07-01 10:15:30\"", "2026-07-01 08:15:30 UTC", "2026-07-01 13:45:30 +0530", "1782893730",
              "2026-07-01 05:15:30 -03", "2026-07-01 10:15:30 GMT+2", "2026-07-01 04:15:30 America/New_York",
              "2026-07-01 04:15:30 EDT", "01.07.2026, 10:15:30"});
        rows("2026-07-02T07:05:00", 60'000, {"9:05", "07:05 UTC", "today 09:05"});
        rows("2026-06-30T22:00:00", 86'400'000, {"2026-07-01", "2026/7/1", "1.7.2026", "Yesterday"});
        rows("2026-07-01T22:00:00", 60'000, {"2026-07-01T24:00"});
        rows("2026-07-01T08:00:00", 3'600'000, {"2026-07-01T10"});
        rows("2026-10-25T00:30:00", 60'000, {"2026-10-25 02:30 CEST"}); // the hour that occurs twice
        rows("2026-10-25T01:30:00", 60'000, {"2026-10-25 02:30 CET"});
        if (!test::isWindows) // which has no abbreviations
            rows("2026-01-05T09:00:00", 60'000, {"2026-01-05 10:00 CEST"}); // labelled with today's zone
    }
    void theShownZoneNameCanBeTyped()
    {
        const qint64 expected = QDateTime(QDate(2026, 1, 5), QTime(10, 0)).toMSecsSinceEpoch();
        for (const QString &name : {u"local"_s, u"lokal"_s, DisplayTime::zoneName()})
            QCOMPARE(typedvalue::moment(u"2026-01-05 10:00 "_s + name, QDateTime::currentDateTimeUtc()).value().from,
                     expected);
    }
    void moments()
    {
        QFETCH(QString, from);
        QFETCH(int, length);
        const auto named = typedvalue::moment(QString::fromUtf8(QTest::currentDataTag()), m_now);
        QVERIFY(named);
        QCOMPARE(named->from, utc(from));
        QCOMPARE(named->before - named->from, length);
    }

    void whatIsNoTime()
    {
        using enum typedvalue::TimeFault;
        for (const auto &[text, fault] : {std::pair{u"01/02/2026"_s, AmbiguousDate},
                                          {u"01-02-26 10:00"_s, AmbiguousDate},
                                          {u"2026-07-01 10:00 XYZT"_s, UnknownZone},
                                          {u"10:00 Europe/Atlantis"_s, UnknownZone},
                                          {u"2026-02-30"_s, NotATime},
                                          {u"2026-07-01 10"_s, NotATime},
                                          {u"2026-07-01 24:01"_s, NotATime},
                                          {u"10:60"_s, NotATime},
                                          {u"8812"_s, NotATime},
                                          {u"in 2 h"_s, NotATime},
                                          {QString(), NotATime}}) {
            const auto at = typedvalue::pastTime(text, m_now);
            QVERIFY2(!at && at.error() == fault, qPrintable(text));
        }
    }

    void durations()
    {
        for (const QString &text : {u"90min"_s, u"1h30m"_s, u"1 h 30 min"_s, u"1.5H"_s, u"1,5 Std."_s, u"PT1H30M"_s,
                                    u"1 hour, 30 minutes"_s, u"5,400 s"_s, u"5400000ms"_s, u"'90\u00A0Minuten'"_s}) {
            QVERIFY2(typedvalue::duration(text) == 90min, qPrintable(text));
            QCOMPARE(typedvalue::pastTime(text, m_now).value_or(0), utc(u"2026-07-02T08:30:00"_s));
        }
        QVERIFY(typedvalue::duration(u"1.500", 1s) == 1500ms);
        QVERIFY(typedvalue::duration(u"2 days", 1s) == 48h);
        for (const QString &text : {QString(), u"90"_s, u"h"_s, u"-1h"_s, u"1h30"_s, u"30m1h"_s, u"1h1h"_s, u"P1M"_s,
                                    u"PT"_s, u"1 month"_s, u"1 2 h"_s, u"9999999h"_s})
            QVERIFY2(!typedvalue::duration(text), qPrintable(text));
    }
};

QTEST_GUILESS_MAIN(TestTypedValue)
#include "tst_typedvalue.moc"
