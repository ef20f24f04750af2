// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "chartfixture.h"
#include "journal/journal.h"
#include "redrive/preflight/journalqueries.h"
#include "session/session.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthpane.h"
#include "views/overview/depth/runmarks.h"
#include "support/journalsteps.h"

#include <QImage>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What leaves the chart, and what comes into it from the journal.
class TestDepthSaving : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::ChartFixture> m_chart;
    DepthPane *m_pane = nullptr;

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_chart = std::make_unique<test::ChartFixture>();
        m_pane = &m_chart->pane;
        m_pane->setKeys({{u"<b>orders</b>"_s, {}}});
        m_chart->record(
            {test::madeCurve(u"<b>orders</b>"_s, m_chart->now - 80'000, 10'000, 8, [](int i) { return i; })});
    }
    void cleanup() { m_chart.reset(); }

    void asData()
    {
        QVERIFY(m_chart->save(u"depth.csv"_s).contains(u"rows saved to"_s));
        QCOMPARE(m_chart->contents(u"depth.csv"_s).count("<b>orders</b>"), 8);
    }

    void asAPicture()
    {
        QVERIFY(m_chart->save(u"chart.png"_s).contains(u"chart.png"_s));
        const QImage image(m_chart->dir.filePath(u"chart.png"_s));
        QCOMPARE(image.width() / m_pane->view()->viewport()->width(), 2);
        QVERIFY(image.height() > 2 * m_pane->view()->viewport()->height()); // with the names
    }

    void asADrawing()
    {
        QVERIFY(m_chart->save(u"chart.svg"_s).contains(u"chart.svg"_s));
        QFile file(m_chart->dir.filePath(u"chart.svg"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        QVERIFY(text.contains("<svg") && text.trimmed().endsWith("</svg>"));
        QVERIFY(text.contains("orders"));
        QVERIFY(!text.contains("<b>")); // a name is no markup
        QVERIFY(text.contains("<polyline") || text.contains("<path"));
    }

    void whatCannotBeWritten()
    {
        QVERIFY(m_chart->save(u"no/such/folder/chart.png"_s).contains(u"Could not save the image"_s));
        QVERIFY(m_chart->save(u"chart.txt"_s).contains(u"unknown file format"_s));
        QVERIFY(!QFile::exists(m_chart->dir.filePath(u"chart.txt"_s)));
    }

    void runsAreMarked()
    {
        QThreadPool pool;
        Journal journal(m_chart->dir.filePath(u"runs.sqlite"_s));
        Session session({.id = u"p"_s, .name = u"pay"_s, .url = QUrl(u"http://127.0.0.1:1"_s)}, journal, &pool);
        RunMarks marks(journal, *m_pane);
        marks.setSession(&session);
        RedriveCounts counts;
        counts.add(31);
        for (const QString &broker : {session.broker(), u"elsewhere"_s}) {
            const auto run = test::await(journal.beginRun({.broker = broker, .name = u"repair"_s, .counts = counts}));
            QVERIFY(run);
        }
        QTRY_COMPARE(marks.marks().size(), 1);
        QVERIFY2(marks.marks().first().text.contains(u"“repair”"_s) && marks.marks().first().text.contains(u"31"_s),
                 qPrintable(marks.marks().first().text));
        marks.setAlerts({{1, u"deep"_s, DepthMark::Kind::Alert}});
        QCOMPARE(marks.marks().size(), 2);
        marks.setSession(nullptr);
        QVERIFY(marks.marks().isEmpty());
    }

    void aRunMarkHasItsQueuesAndRepeatFailures()
    {
        QThreadPool pool;
        Journal journal(m_chart->dir.filePath(u"scope.sqlite"_s));
        Session session({.id = u"p"_s, .name = u"pay"_s, .url = QUrl(u"http://127.0.0.1:1"_s)}, journal, &pool);
        const auto run = test::await(journal.beginRun({.broker = session.broker()}));
        QVERIFY(run);
        const QSet<DepthKey> keys{{u"orders/eu ü"_s, u"billing"_s}, {u"mail"_s, u"100%"_s}};
        qint64 entry = 0;
        DeadLetter letter;
        for (const auto &[queue, group] : keys) {
            letter = test::sampleLetter(int(entry) + 1, queue, group);
            const auto claimed = test::await(
                test::claimEntry(&journal, {.broker = session.broker(), .letter = letter.key(), .run = *run}, letter));
            QVERIFY(claimed);
            entry = *claimed;
            QVERIFY(test::await(test::releaseEntry(&journal, entry, Step::Done)));
        }
        QCOMPARE(test::await(journalqueries::queuesOfRun(&journal, *run + 1)).value().size(), 0);

        m_pane->setKeys({});
        m_pane->hide();
        RunMarks marks(journal, *m_pane);
        marks.setSession(&session);
        m_pane->show();
        QTRY_COMPARE(marks.marks().size(), 1);
        QCOMPARE(marks.marks().first().keys, keys);
        QCOMPARE(marks.marks().first().kind, DepthMark::Kind::Run);
        QVERIFY(test::await(journal.noteDiedAgain(entry, letter.key(), 1)).value_or(false));
        QTRY_COMPARE(marks.marks().first().kind, DepthMark::Kind::RunFailedAgain);
        QVERIFY(marks.marks().first().text.endsWith(u"1 failed again"_s));

        m_chart->record({test::madeCurve(u"mail"_s, m_chart->now - 1000, 1, 1, [](int) { return 1; })});
        m_pane->setKeys({{u"mail"_s, {}}});
        QTRY_VERIFY2(marks.marks().first().text.startsWith(u"Run started: 1 message"),
                     qPrintable(marks.marks().first().text));
        QCOMPARE(marks.marks().first().kind == DepthMark::Kind::RunFailedAgain, letter.address.queue == u"mail");
    }
};

QTEST_MAIN(TestDepthSaving)
#include "tst_depthsaving.moc"
