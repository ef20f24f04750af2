// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "base/core/typedvalue.h"
#include "messages/search/searchtimes.h"
#include "support/scale.h"
#include "views/connections/alerts/alerttexts.h"
#include "views/common/text/sentences.h"
#include "views/common/timefield.h"
#include "views/overview/depth/depthtexts.h"
#include "views/common/text/runtexts.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QTest>
#include <QTranslator>

using namespace Qt::StringLiterals;
using namespace dlo;
using std::chrono::milliseconds;

//! What the window prints, in each language, is read back as the same value.
class TestPastedValues : public QObject
{
    Q_OBJECT

    const QLocale m_locale;
    const int m_rounds = test::scaled(100, 5000);
    QTranslator m_translator;
    QRandomGenerator m_random{23};

    static bool isIn(qint64 time, const QString &text, const QDateTime &now)
    {
        const auto stretch = readStretch(text, now);
        return stretch && stretch->has(time);
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QLocale>("locale");
        QTest::newRow("English") << QLocale(QLocale::English, QLocale::UnitedStates);
        QTest::newRow("German") << QLocale(QLocale::German, QLocale::Germany);
    }
    void init()
    {
        QFETCH_GLOBAL(QLocale, locale);
        QLocale::setDefault(locale);
        QVERIFY(m_translator.load(locale, u"dead-letter-office"_s, u"_"_s, u":/i18n"_s));
        QCoreApplication::installTranslator(&m_translator);
    }
    void cleanup()
    {
        QCoreApplication::removeTranslator(&m_translator);
        QLocale::setDefault(m_locale);
    }

    void times()
    {
        const QList<QTimeZone> zones{DisplayTime::timeZone(), QTimeZone("Europe/Berlin"), QTimeZone("Asia/Kathmandu"),
                                     QTimeZone("America/Sao_Paulo")};
        for (int round = 0; round < m_rounds; ++round) {
            const qint64 time = m_random.bounded(qint64(1'000'000'000'000), qint64(2'100'000'000'000));
            const QDateTime at = QDateTime::fromMSecsSinceEpoch(time, zones.at(round % zones.size()));
            const QDateTime now = at.addDays(m_random.bounded(400));
            for (const QString &text : {sentences::utcTime(time), sentences::localTime(time), QString::number(time),
                                        at.toString(Qt::ISODate), at.toString(u"yyyy-MM-dd HH:mm:ss.zzz t"_s)})
                QVERIFY2(isIn(time, text, now), qPrintable(text));
            // Without a zone, the hour that occurs twice can only be read as one of the two.
            const auto plain = typedvalue::moment(DisplayTime::dateTime(time), DisplayTime::at(time));
            QCOMPARE(DisplayTime::dateTime(plain.value_or(typedvalue::Moment()).from), DisplayTime::dateTime(time));
        }
    }

    void durations()
    {
        const QDateTime now = QDateTime::fromMSecsSinceEpoch(1'800'000'000'000, QTimeZone::UTC);
        const qint64 nowMs = now.toMSecsSinceEpoch();
        for (int round = 0; round < m_rounds; ++round) {
            const qint64 seconds = m_random.bounded(1, 3000) * QList<qint64>{1, 60, 3600, 86'400}.at(round % 4);
            const qint64 length = seconds * 1000;
            QString text = alerttexts::duration(seconds); // rounded down by less than a tenth
            const qint64 read = typedvalue::duration(text).value_or(milliseconds()).count();
            QVERIFY2(read <= length && read > length / 10 * 9, qPrintable(text));
            // These are rounded more, so the value that is read must print the same.
            text = depthtexts::length(length);
            QCOMPARE(depthtexts::length(typedvalue::duration(text).value_or(milliseconds()).count()), text);
            text = sentences::ago(nowMs - length - 60'000, nowMs);
            QCOMPARE(sentences::ago(typedvalue::pastTime(text, now).value_or(0), nowMs), text);
            text = runtexts::away(milliseconds(length));
            const auto ahead = readStretch(text, now, TimeSense::Ahead).value_or(SearchStretch());
            QCOMPARE(runtexts::away(milliseconds(ahead.before.value_or(nowMs) - nowMs)), text);
        }
    }

    void sizes()
    {
        for (int round = 0; round < m_rounds; ++round) {
            const qint64 bytes = m_random.bounded(qint64(1) << (1 + round % 40));
            for (const QString &text :
                 {sentences::size(bytes), QLocale().formattedDataSize(bytes, 1, QLocale::DataSizeTraditionalFormat)}) {
                const auto size = typedvalue::size(text).value_or(typedvalue::Size{-1});
                QVERIFY2(std::abs(size.bytes - bytes) <= (size.precision + 1) / 2 && size.bytes >= 0, qPrintable(text));
            }
            QCOMPARE(typedvalue::count(QLocale().toString(bytes)), bytes);
        }
    }

    void whatScriptsWriteDoesNotDependOnTheLanguage()
    {
        QVERIFY(typedvalue::duration(u"1.500s") == milliseconds(1500));
        QCOMPARE(typedvalue::size(u"1.500 kB").value_or(typedvalue::Size()).bytes, 1536);
    }

    void anOpenRangeTakesNoFollowingWord()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        QVERIFY(!readStretch(u"2026-07-01.. 2h", now));
        QVERIFY(readStretch(u"2026-07-01 10:00 .. 2 h ago", now));
    }

    void anAmbiguousDateIsNamed()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        for (const QString &text : {u">=01/02/2026"_s, u"today..01/02/2026"_s}) {
            QVERIFY(!readStretch(text, now));
            QCOMPARE(stretchFault(text, now), typedvalue::TimeFault::AmbiguousDate);
        }
    }

    void timeFieldsTakeAPastedTime()
    {
        TimeField field;
        field.setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
        field.setTimeZone(QTimeZone::UTC);
        QGuiApplication::clipboard()->setText(u"2026-07-01T10:15:30.123+02:00"_s);
        QTest::keySequence(&field, QKeySequence::Paste);
        QCOMPARE(field.dateTime(), QDateTime(QDate(2026, 7, 1), QTime(8, 15), QTimeZone::UTC));
        auto *line = field.findChild<QLineEdit *>();
        line->selectAll();
        line->insert(u"2026-08-02 11:00:30.000 CEST"_s);
        QCOMPARE(field.dateTime(), QDateTime(QDate(2026, 8, 2), QTime(9, 0), QTimeZone::UTC));
    }
};

QTEST_MAIN(TestPastedValues)
#include "tst_pastedvalues.moc"
