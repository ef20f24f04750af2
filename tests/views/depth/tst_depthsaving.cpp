// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "madesource.h"
#include "journal/journal.h"
#include "redrive/preflight/journalqueries.h"
#include "session/session.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "views/depth/depthchartview.h"
#include "views/depth/depthpane.h"
#include "views/depth/runmarks.h"
#include "support/journalsteps.h"

#include <QAction>
#include <QDateTime>
#include <QFileDialog>
#include <QImage>
#include <QLabel>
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

    QTemporaryDir m_dir;
    std::unique_ptr<DepthPane> m_pane;

    //! What the pane says when the chart was saved as \a name.
    QString save(const QString &name)
    {
        m_pane->findChild<QAction *>(u"depthSave"_s)->trigger();
        auto *dialog = m_pane->findChild<QFileDialog *>(u"depthFileDialog"_s);
        [&] { QVERIFY(dialog); }();
        Q_EMIT dialog->fileSelected(m_dir.filePath(name));
        dialog->close();
        auto *notice = m_pane->findChild<QWidget *>(u"depthNotice"_s);
        [&] { QTRY_VERIFY(notice->isVisible()); }();
        QString said;
        for (const auto *label : notice->findChildren<QLabel *>())
            said += label->text() + u' ';
        notice->hide();
        return said;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        const auto made = std::make_shared<test::MadeCurves>();
        for (const QString &name : {u"orders"_s, u"<b>payments</b>"_s})
            made->curves.push_back(test::madeCurve(name, now - 800'000, 10'000, 80, [](int i) { return i; }));
        m_pane = std::make_unique<DepthPane>();
        m_pane->resize(900, 400);
        m_pane->setSource(std::make_unique<test::MadeSource>(made));
        m_pane->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_pane.get()));
        QTRY_VERIFY(m_pane->findChild<QAction *>(u"depthSave"_s)->isEnabled());
    }
    void cleanup() { m_pane.reset(); }

    void asAPicture()
    {
        QVERIFY(save(u"chart.png"_s).contains(u"chart.png"_s));
        const QImage image(m_dir.filePath(u"chart.png"_s));
        QCOMPARE(image.width(), 2 * m_pane->view()->viewport()->width());
        QVERIFY(image.height() > 2 * m_pane->view()->viewport()->height()); // with the names
    }

    void asADrawing()
    {
        QVERIFY(save(u"chart.svg"_s).contains(u"chart.svg"_s));
        QFile file(m_dir.filePath(u"chart.svg"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray text = file.readAll();
        QVERIFY(text.contains("<svg") && text.trimmed().endsWith("</svg>"));
        QVERIFY(text.contains("orders"));
        QVERIFY(!text.contains("<b>")); // a name is no markup
        QVERIFY(text.contains("<polyline") || text.contains("<path"));
    }

    void whatCannotBeWritten()
    {
        QVERIFY(save(u"no/such/folder/chart.png"_s).contains(u"Could not save the chart"_s));
        QVERIFY(save(u"chart.txt"_s).contains(u"unknown file format"_s));
        QVERIFY(!QFile::exists(m_dir.filePath(u"chart.txt"_s)));
    }

    void runsAreMarked()
    {
        QThreadPool pool;
        Journal journal(m_dir.filePath(u"journal.sqlite"_s));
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
        Journal journal(m_dir.filePath(u"scope.sqlite"_s));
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
    }
};

QTEST_MAIN(TestDepthSaving)
#include "tst_depthsaving.moc"
