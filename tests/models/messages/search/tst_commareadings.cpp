// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/commareadings.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class CommaReadingsTest : public QObject
{
    Q_OBJECT

    //! Their indexes name them in the table.
    static std::vector<LetterEntry> messages()
    {
        std::vector<LetterEntry> all;
        for (const char *value : {"A-1,B-2", "A-1", "B-2", "A-1, B-2"})
            all.push_back(LetterEntry::of({.payload = Slice::of(QByteArray("{\"r\":\""_ba + value + "\"}"))}));
        return all;
    }
    static QString selectedBy(const QString &line)
    {
        const auto search = LetterSearch::read(line, {});
        QString indexes;
        for (int index = 0; const LetterEntry &message : messages()) {
            if (search && search->matches(message))
                indexes += QString::number(index);
            ++index;
        }
        return indexes;
    }

private Q_SLOTS:
    void eachSpellingHasOneReading_data()
    {
        QTest::addColumn<QString>("asList");
        QTest::addColumn<QString>("asText");
        for (const char *line : {"/r = A-1,B-2", "/r=A-1,B-2 size:>1", "($.r == A-1,B-2)", "payload:A-1,B-2", "A-1,B-2",
                                 "size:>1 A-1,B-2", "/x = c,d or /r = A-1,B-2"})
            QTest::newRow(line) << "12" << "0";
        QTest::newRow("/r = A-1, B-2") << "12" << "3";
        QTest::newRow("/r != A-1,B-2") << "03" << "123";
        QTest::newRow("not /r = A-1,B-2") << "03" << "123";
    }
    void eachSpellingHasOneReading()
    {
        const QString line = QString::fromUtf8(QTest::currentDataTag());
        auto readings = CommaReadings::of(line, {}).value_or(CommaReadings());
        QTEST(selectedBy(readings.asList()), "asList");
        QTEST(selectedBy(readings.asText()), "asText");
        QVERIFY(!CommaReadings::of(readings.asList(), {}) && !CommaReadings::of(readings.asText(), {}));

        const auto typed = LetterSearch::read(line, {}).value();
        const auto all = messages();
        auto onlyTexts = readings;
        onlyTexts.add(all[0], typed.matches(all[0]));
        onlyTexts.add(all[3], typed.matches(all[3]));
        QVERIFY(onlyTexts.hasWholeText() && !onlyTexts.differ());
        readings.add(all[1], typed.matches(all[1]));
        QVERIFY(!readings.hasWholeText() && readings.differ());
    }

    void otherFiltersHaveOneReading()
    {
        for (const char *line : {"/r = a", "/r = (a,b)", "/r in a,b", "/r = 'a','b'", "/r = [1,2]", "r in (a, b)",
                                 "queue:a,b", "A-1\nB-2"})
            QVERIFY2(!CommaReadings::of(QString::fromUtf8(line), {}), line);
    }
};

QTEST_GUILESS_MAIN(CommaReadingsTest)
#include "tst_commareadings.moc"
