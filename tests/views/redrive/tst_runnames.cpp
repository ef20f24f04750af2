// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "masking/displaymask.h"
#include "views/redrive/runexportbutton.h"
#include "views/redrive/runsdialog.h"

#include <QAbstractItemModelTester>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The sample messages have their number as orderId.
class TestRunNames : public test::ManyFixture
{
    Q_OBJECT

    QString firstName(const char *table)
    {
        return find<QAbstractItemView>(table)->model()->index(0, 0).data().toString();
    }
    void replayAll()
    {
        m_flow->ask(RedriveAction::Replay, entries());
        QTRY_COMPARE(firstName("planSamples"), u"1"_s);
        confirm();
        QTRY_VERIFY(shownRun() && !shownRun()->isOpen());
        QTRY_COMPARE(firstName("runTable"), u"1"_s);
    }
    QByteArray exported()
    {
        QFile file(m_dir->filePath(u"run.csv"_s));
        QCoro::waitFor(find<RunExportButton>("runExport")->save(file.fileName()));
        return file.open(QFile::ReadOnly) ? file.readAll().replace("\"", "") : QByteArray();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup()
    {
        DisplayMask::instance().setRules({});
        end();
    }

    void resultsAreNamedAndExportedAlsoWithoutTheConnection()
    {
        constexpr int count = RunResults::pageSize + 2;
        begin(count);
        replayAll();
        QCOMPARE(exported().count(",Done,"), count);
        QVERIFY(exported().contains("\n66,/orderId,tx-66,orders,billing,Done,"));

        m_window = std::make_unique<QWidget>();
        m_session.reset();
        auto *runs = new RunsDialog(*m_journal, nullptr, m_window.get());
        runs->show();
        QTRY_VERIFY(runs->current());
        find<QPushButton>("runsMessages")->click();
        const QAbstractItemModelTester tester(find<QTableView>("pastRunTable")->model());
        QTRY_COMPARE(firstName("pastRunTable"), u"1"_s);
        QCOMPARE(exported().count(",Done,"), count);
        QVERIFY(exported().contains("\n66,/orderId,tx-66,orders,billing,Done,"));

        DisplayMask::instance().setRules({{u"one"_s, MaskRules({u"/orderId"_s}, {})}});
        QTRY_COMPARE(firstName("pastRunTable"), u"tx-1"_s);
        QVERIFY(exported().contains("\ntx-66,,tx-66,"));
    }

    void aDecryptedNameIsShownButNotExported()
    {
        begin(2);
        for (DeadLetter &letter : m_letters)
            letter.protection = Protection::DecryptedByBroker;
        m_broker->setLetters(m_letters);
        m_session->loader().refresh();
        QTRY_COMPARE(entries().front().protection(), Protection::DecryptedByBroker);
        replayAll();
        QVERIFY(exported().contains("\ntx-1,,tx-1,orders,billing,Done,"));
    }

    void aFailedExportIsReported()
    {
        begin(2);
        replayAll();
        auto *button = find<RunExportButton>("runExport");
        const QSignalSpy finished(button, &RunExportButton::finished);
        button->save(m_dir->filePath(u"missing/run.csv"_s));
        QTRY_COMPARE(finished.size(), 1);
        QVERIFY(finished.front().front().toString().startsWith(u"Could not export"));
    }
};

QTEST_MAIN(TestRunNames)
#include "tst_runnames.moc"
