// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "depth/depthkeeper.h"
#include "journal/journal.h"
#include "session/session.h"
#include "views/common/plainlabel.h"
#include "views/depth/depthchartview.h"
#include "views/depth/depthpane.h"

#include <QAction>
#include <QDateTime>
#include <QFileDialog>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The pane over a kept history.
class TestDepthKept : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    QThreadPool m_pool;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<DepthKeeper> m_keeper;
    std::unique_ptr<DepthPane> m_pane;

    QString historyFile() const { return m_dir->filePath(u"depths.sqlite"_s); }
    void show()
    {
        m_keeper = std::make_unique<DepthKeeper>(historyFile());
        m_pane = std::make_unique<DepthPane>();
        m_pane->resize(900, 400);
        m_pane->setKeeper(m_keeper.get());
        m_pane->setSession(m_session.get());
        m_pane->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_pane.get()));
    }
    QString noticed()
    {
        QString said;
        for (const auto *label : m_pane->findChild<QWidget *>(u"depthNotice"_s)->findChildren<PlainLabel *>())
            said += label->fullText() + u' ';
        return said;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        m_session = std::make_unique<Session>(
            ConnectionProfile{.id = u"p"_s, .name = u"pay"_s, .url = QUrl(u"http://127.0.0.1:1"_s)}, *m_journal,
            &m_pool);
    }
    void cleanup()
    {
        m_pane.reset();
        m_keeper.reset();
        m_session.reset();
        m_journal.reset();
    }

    void showsWhatWasKept()
    {
        show();
        QSignalSpy kept(m_keeper.get(), &DepthKeeper::kept);
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        for (int i = 60; i > 0; --i)
            m_keeper->keep(
                m_session->broker(), now - i * 10'000,
                {{.key = {u"orders"_s, {}}, .depth = 60 - i}, {.key = {u"orders"_s, u"billing"_s}, .depth = 7}});
        m_keeper->keep(u"elsewhere"_s, now, {{.key = {u"other"_s, {}}, .depth = 1}});
        QTRY_COMPARE(kept.size(), 61);
        QTRY_COMPARE(m_pane->shownKeys(), (QList<DepthKey>{{u"orders"_s, QString()}}));
        QTRY_VERIFY(m_pane->view()->plot().axis.largest >= 59);
        m_pane->setKeys({{u"orders"_s, u"billing"_s}});
        QTRY_COMPARE(m_pane->shownKeys(), (QList<DepthKey>{{u"orders"_s, u"billing"_s}}));

        QTRY_VERIFY(m_pane->findChild<QAction *>(u"depthSave"_s)->isEnabled());
        m_pane->findChild<QAction *>(u"depthSave"_s)->trigger();
        auto *dialog = m_pane->findChild<QFileDialog *>(u"depthFileDialog"_s);
        QVERIFY(dialog);
        QVERIFY(dialog->nameFilters().last().contains(u"*.csv"_s));
        Q_EMIT dialog->fileSelected(m_dir->filePath(u"depth.csv"_s));
        dialog->close();
        QTRY_VERIFY2(noticed().contains(u"rows saved to"_s), qPrintable(noticed()));
        QFile file(m_dir->filePath(u"depth.csv"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains("billing"));
    }

    void saysWhatHappenedToTheHistory()
    {
        QFile file(historyFile());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(100'000, 'x'));
        file.close();
        show();
        QTRY_VERIFY(m_keeper->trouble());
        QTRY_VERIFY2(noticed().contains(u"depth history file is damaged"_s), qPrintable(noticed()));
        QVERIFY2(noticed().contains(u"It was renamed to "_s), qPrintable(noticed()));
        QVERIFY(m_pane->findChild<QWidget *>(u"depthNotice"_s)->isVisible());
    }

    void theKeeperMayGoFirst()
    {
        show();
        m_keeper.reset();
        m_pane->setKeys({{u"orders"_s, QString()}});
        QTRY_VERIFY(m_pane->findChild<QLabel *>(u"depthEmpty"_s)->isVisible());
    }
};

QTEST_MAIN(TestDepthKept)
#include "tst_depthkept.moc"
