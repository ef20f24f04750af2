// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/errorformats.h"
#include "messages/diagnosis/validation/errorreader.h"
#include "messages/diagnosis/validation/phrases.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/diagnosis/violationplace.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

//! What a real library said about a payload.
struct RecordedError
{
    QString name;
    QString error;
    QString reading;
    QString payload;
    QStringList places;
};

QStringList validatorLines(const QString &name)
{
    QFile file(QStringLiteral(DLO_TEST_DATA "/validators/") + name);
    return file.open(QFile::ReadOnly | QFile::Text) ? QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)
                                                    : QStringList();
}

//! In the notation of the data files.
QString readingText(const ErrorReading &reading, bool withValues = false)
{
    static const QStringList kinds = u"Silent Unrelated Validation Other"_s.split(u' ');
    static const QStringList rules
        = u"Invalid Syntax Type Missing Unknown NotAllowed Format Pattern TooLong TooShort TooLarge TooSmall Empty Nul WhiteSpace"_s
              .split(u' ');
    static const QStringList types = u" null boolean integer number string array object"_s.split(u' ');
    static const QStringList formats = u" datetime local date time seconds milliseconds uuid email uri"_s.split(u' ');
    QStringList texts;
    for (const Violation &each : reading.violations) {
        const QString path = each.path ? each.path->join(u'/').prepend(each.isPathPartial ? u'~' : u'/') : u"?"_s;
        QStringList parts{rules[int(each.rule)],
                          path,
                          types[int(each.expected)],
                          formats[int(each.format)],
                          each.allowed.join(u'|'),
                          each.limit,
                          each.detail};
        if (withValues && each.value)
            parts += u'=' + *each.value;
        parts.removeAll(QString());
        texts += parts.join(u' ');
    }
    return reading.kind == ErrorReading::Kind::Validation ? texts.join(u"; "_s) : kinds[int(reading.kind)];
}

QStringList placesNamedBy(const ErrorReading &reading, const QString &payload)
{
    QStringList places;
    if (const auto document = JsonIndex::of(payload.toUtf8())) {
        for (const Violation &violation : reading.violations)
            places += placesOf(violation, *document);
    }
    return places;
}

} // namespace

class ErrorReaderTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        // Each payload is followed by rows of library, error and model-labelled reading.
        QJsonObject fault;
        for (const QString &line : validatorLines(u"recorded.jsonl"_s)) {
            const auto row = QJsonDocument::fromJson(line.toUtf8());
            if (row.isObject()) {
                fault = row.object();
                continue;
            }
            m_recorded.push_back({row[0].toString() + u' ' + fault[u"kind"].toString(), row[1].toString(),
                                  row[2].toString(), fault[u"payload"].toString(),
                                  fault[u"places"].toVariant().toStringList()});
        }
        QVERIFY(m_recorded.size() > 800);
    }

    void everyPatternCompiles()
    {
        using namespace validation;
        for (const PatternTable *table : {&errorFormats(), &subjectFormats(), &unrelatedErrors(), &silentErrors(),
                                          &distinctivePhrases(), &commonPhrases()})
            QCOMPARE(table->invalidPatterns(), QStringList());
    }

    void realErrorsGiveRuleAndPlace()
    {
        for (const RecordedError &each : m_recorded) {
            const ErrorReading reading = readError(each.error);
            QVERIFY2(readingText(reading) == each.reading, qPrintable(each.name + u": "_s + readingText(reading)));
            const QStringList places = placesNamedBy(reading, each.payload);
            QVERIFY2(places.isEmpty() == each.places.isEmpty(), qPrintable(each.name));
            for (const QString &place : places)
                QVERIFY2(each.places.contains(place), qPrintable(each.name + u": "_s + place));
        }
    }

    void theRejectedPayloadIsBlamed()
    {
        QStringList missed;
        for (const RecordedError &each : m_recorded) {
            const ErrorReading reading = readError(each.error);
            const Diagnosis checked = diagnoseChecked(reading, each.error, each.payload.toUtf8(), {});
            if (checked.verdict != Diagnosis::Verdict::Blamed
                || checked.pointers() != diagnose(reading, each.error, each.payload.toUtf8(), {}).pointers())
                missed += each.name;
        }
        QVERIFY2(missed.isEmpty(), qPrintable(missed.join(u", ")));
    }

    void aValidPayloadOfTheSameBatchIsNotMarked()
    {
        const QByteArray valid
            = m_recorded.front().payload.toUtf8().replace("2026/10/13 23:39:07 UTC", "2026-10-13T23:39:07Z");
        const Expectations healthy = Expectations::of(Expectations::Source::File, QByteArrayList(10, valid));
        QStringList marked;
        for (const RecordedError &each : m_recorded) {
            if (!diagnoseChecked(readError(each.error), each.error, valid, healthy).faults.empty())
                marked += each.name;
        }
        // One calls the payload "value", and the other states no rule.
        QCOMPARE(marked, (QStringList{u"joi double-encoded"_s, u"everit version"_s}));
    }

    void wrappersDoNotChangeTheReading()
    {
        const QRegularExpression lineBreak(u"\\s*\\n\\s*"_s);
        for (const RecordedError &each : m_recorded) {
            const QStringList wrapped{
                QString(each.error).replace(lineBreak, u" "_s),
                QString(each.error).replace(u'\n', u"\r\n"_s),
                QString(each.error).replace(u'\n', u"\\n"_s),
                u"handle booking event: "_s + each.error,
                u"a.ListenerException: Listener failed\n\tat a.B.c(B.java:1)\nCaused by: a.BadException: "_s
                    + each.error + u"\n\tat a.Timeout.run(Timeout.java:1)\n\t... 3 more"_s,
                u"Traceback (most recent call last):\n  File \"a.py\", line 1\n    f(timeout)\nValueError: "_s
                    + each.error,
                QString::fromUtf8(QJsonDocument(QJsonObject{{u"errorMessage"_s, each.error}}).toJson()),
            };
            for (const QString &error : wrapped)
                QVERIFY2(readingText(readError(error)) == each.reading, qPrintable(error));
        }
    }

    void aCutErrorGivesNoWrongPlace()
    {
        for (const RecordedError &each : m_recorded) {
            const ErrorReading reading = readError(each.error.left(200));
            QVERIFY2(reading.kind != ErrorReading::Kind::Unrelated, qPrintable(each.name));
            for (const QString &place : placesNamedBy(reading, each.payload))
                QVERIFY2(each.places.contains(place), qPrintable(each.name + u": "_s + place));
        }
    }

    void writtenErrors_data()
    {
        QTest::addColumn<QStringList>("cells");
        for (int number = 0; QString line : validatorLines(u"written.tsv"_s)) {
            ++number;
            if (line.contains(u'\t'))
                QTest::addRow("line %d", number) << line.replace(QChar(0x23ce), u'\n').split(u'\t');
        }
    }

    void writtenErrors()
    {
        QFETCH(QStringList, cells);
        const ErrorReading reading = readError(cells[0]);
        QCOMPARE(readingText(reading, true), cells[1]);
        QCOMPARE(placesNamedBy(reading, cells.value(2)).join(u' '), cells.value(3));
    }

    void theCacheIgnoresOnlyFrames()
    {
        using enum ErrorReading::Kind;
        for (const int count : {1, 2000}) {
            const QString frames = u"\n\tat a.SocketTimeoutException.c(B.java:1)"_s.repeated(count);
            QCOMPARE(readErrorCached(u"It is closed"_s + frames).kind, Other);
            QCOMPARE(readErrorCached(u"It is closed"_s + frames + u"\nCaused by: Connection refused"_s).kind,
                     Unrelated);
            QCOMPARE(readErrorCached(u"It is closed"_s + frames + u"\nKeyError: 'id'"_s).kind, Validation);
        }
    }

    void oddTextsAreBounded()
    {
        QCOMPARE(readError({}).kind, ErrorReading::Kind::Silent);
        QCOMPARE(readError(u"{["_s.repeated(100'000)).kind, ErrorReading::Kind::Other);
        const QString frames = u"\n\tat a.B.c(B.java:1)"_s.repeated(20'000);
        QCOMPARE(readingText(readError(u"Failed"_s + frames + u"\nKeyError: 'id' "_s + QChar(0xd800))),
                 u"Missing ~id"_s);
        QString many;
        for (int index = 0; index < 500; ++index)
            many += u"data/%1 must be string, "_s.arg(index);
        QCOMPARE(readError(many).violations.size(), validation::mostViolations);
    }

private:
    std::vector<RecordedError> m_recorded;
};

QTEST_GUILESS_MAIN(ErrorReaderTest)
#include "tst_errorreader.moc"
