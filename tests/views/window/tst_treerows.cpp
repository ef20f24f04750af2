// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/queuetreemodel.h"
#include "brokers/descriptor.h"
#include "views/common/icons.h"
#include "views/connections/connectiontreepane.h"
#include "monitoring/depth/depthkeeper.h"
#include "support/fakeblockages.h"
#include "views/common/pill.h"
#include "windowfixture.h"

#include <QAbstractItemModelTester>
#include <QAccessible>
#include <QDateTime>
#include <QImage>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr EpochMs pace = 10'000;

std::vector<DepthReading> readings(qint64 orders, qint64 mail)
{
    return {{u"orders"_s, {}, orders}, {u"orders"_s, u"billing"_s, orders}, {u"mail"_s, {}, mail}};
}

} // namespace

//! The counts, marks and order of the rows in the sidebar.
class TestTreeRows : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    std::unique_ptr<QueueTreeModel> m_model;
    Session *m_session = nullptr;
    QString m_id;
    EpochMs m_now = 0;

    //! Takes the next sample, 10 s later.
    void sample(std::vector<DepthReading> depths)
    {
        m_fixture->broker->depths.answer(std::move(depths));
        QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_now += pace;
        m_session->depth().sampleNow();
        QTRY_COMPARE(sampled.size(), 1);
    }

    QTreeView *sidebar() { return m_fixture->find<QTreeView>("connectionTree"); }

    QModelIndex row(const QString &queue = {}, const QString &group = {})
    {
        const auto *proxy = qobject_cast<ConnectionTreeProxy *>(sidebar()->model());
        return proxy->mapFromSource(qobject_cast<QueueTreeModel *>(proxy->sourceModel())->find(m_id, queue, group));
    }

    QString trend(const QString &queue)
    {
        return row(queue).siblingAtColumn(QueueTreeModel::DeadLetters).data(Qt::AccessibleDescriptionRole).toString();
    }

    bool hasProblemPill(const QModelIndex &index)
    {
        const QImage image = sidebar()->viewport()->grab(sidebar()->visualRect(index)).toImage();
        const QColor background = pill::colours(pill::Tone::Problem, sidebar()->palette()).background;
        for (int x = 0; x < image.width(); ++x) {
            if (image.pixelColor(x, image.height() / 2) == background)
                return true;
        }
        return false;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_id = m_fixture->addProfile(u"payments"_s);
        m_model = std::make_unique<QueueTreeModel>(m_fixture->workspace);
        auto letters = test::sampleLetters(3);
        letters.push_back(test::sampleLetter(1, u"mail"_s, u"postman"_s));
        m_session = m_fixture->open(m_id, letters);
        QTRY_VERIFY(m_session->depth().series(u"orders"_s));
        m_session->depth().setInterval(std::chrono::hours(1)); // only when the test says so
        m_now = QDateTime::currentMSecsSinceEpoch() - EpochMs(7) * 60 * 1000;
        m_session->depth().setClock([this] { return m_now; });
        m_fixture->broker->depths.answer(readings(0, 0));
        m_session->depth().setBroker(m_fixture->broker); // forgets what was sampled by the other clock
        QTRY_VERIFY(m_session->depth().series(u"orders"_s));
        m_session->depth().setInterval(std::chrono::seconds(10));
    }

    void cleanup()
    {
        m_model.reset();
        m_fixture.reset();
    }

    void theTrendComesFromTheDepthHistory()
    {
        for (int i = 0; i < 36; ++i) {
            m_now += pace;
            m_fixture->workspace.depths().keep(
                m_session->addressKey(), m_now,
                {{.key = {u"orders"_s, {}}, .depth = 100 + 2 * i}, {.key = {u"mail"_s, {}}, .depth = 7}});
        }
        QTRY_VERIFY2(trend(u"orders"_s).contains(u"growing by about 720/h, doubles in about"_s),
                     qPrintable(trend(u"orders"_s)));
        QTRY_VERIFY(trend(u"mail"_s).contains(u"steady"_s));
        QTRY_VERIFY(trend({}).contains(u"growing"_s));
        QVERIFY(m_fixture->workspace.close(m_id));
        QCOMPARE(trend({}), QString());
    }

    void rowsKeepTheirOrderUnderThePointer()
    {
        const QAbstractItemModelTester tester(sidebar()->model());
        sample(readings(9, 7));
        QMouseEvent move(QEvent::MouseMove, QPointF(), QPointF(), Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(sidebar()->viewport(), &move);
        sample(readings(9, 70));
        QCOMPARE(row(u"mail"_s).data(QueueTreeModel::DepthRole).toInt(), 70);
        QCOMPARE(row(u"mail"_s).row(), 1);
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(sidebar()->viewport(), &leave);
        QCOMPARE(row(u"mail"_s).row(), 0);
    }

    void aBlockedGroupIsMarked()
    {
        m_fixture->window->show();
        sidebar()->expandAll();
        QVERIFY(!hasProblemPill(row(u"orders"_s)));
        test::showBlockages(
            *m_session,
            {{.queue = u"orders"_s, .group = u"billing"_s, .partition = u"berlin"_s, .since = m_now - 840'000}});
        for (const auto direction : {Qt::LeftToRight, Qt::RightToLeft}) {
            sidebar()->setLayoutDirection(direction);
            QTRY_VERIFY(hasProblemPill(row(u"orders"_s)));
            QVERIFY(hasProblemPill(row(u"orders"_s, u"billing"_s)));
            QVERIFY(!hasProblemPill(row(u"mail"_s)));
        }
        QCOMPARE(row(u"orders"_s).data(Qt::AccessibleTextRole).toString(),
                 u"orders\nbilling: Blocked for 14 min in partition berlin"_s);
    }

    void aBlockedQueueComesFirstOnceThePointerLeaves()
    {
        BrokerInfo info = m_fixture->broker->info();
        info.capabilities.deadLetterQueues = true;
        m_fixture->broker->setInfo(info);
        m_fixture->broker->setQueues({{.name = u"orders"_s, .sources = {u"work"_s}}, {.name = u"work"_s}});
        m_session->catalogue().refresh();
        sample(readings(9, 0));
        const auto isFolded = [this] { return ConnectionTreeProxy::isOtherQueues(row(u"work"_s).parent()); };
        QTRY_VERIFY(isFolded());
        const QAbstractItemModelTester tester(sidebar()->model());
        QMouseEvent move(QEvent::MouseMove, QPointF(), QPointF(), Qt::NoButton, {}, {});
        QEvent leave(QEvent::Leave);

        QCoreApplication::sendEvent(sidebar()->viewport(), &move);
        test::showBlockages(*m_session, {{.queue = u"work"_s, .group = u"billing"_s, .since = m_now - 840'000}});
        QVERIFY(isFolded());
        QCOMPARE(m_model->find(m_id, u"work"_s).parent(), m_model->find(m_id)); // This model is not held.
        QCoreApplication::sendEvent(sidebar()->viewport(), &leave);
        QCOMPARE(row(u"work"_s), sidebar()->model()->index(0, 0, row()));
        auto *pane = m_fixture->window->findChild<ConnectionTreePane *>();
        pane->selectDeepestQueue(m_id);
        QCOMPARE(pane->currentQueue(), u"orders"_s);

        QCoreApplication::sendEvent(sidebar()->viewport(), &move);
        test::showBlockages(*m_session, {});
        QCOMPARE(row(u"work"_s), sidebar()->model()->index(0, 0, row()));
        QCoreApplication::sendEvent(sidebar()->viewport(), &leave);
        QVERIFY(isFolded());
    }

    void onlyACollapsedConnectionShowsItsTotal()
    {
        sample(readings(5, 7));
        QTRY_VERIFY(sidebar()->isFirstColumnSpanned(0, {}));
        sidebar()->collapse(row());
        QTRY_VERIFY(!sidebar()->isFirstColumnSpanned(0, {}));
        QCOMPARE(row().siblingAtColumn(QueueTreeModel::DeadLetters).data().toString(), u"12"_s);
    }

    void otherQueuesAreFolded()
    {
        BrokerInfo info = m_fixture->broker->info();
        info.capabilities.deadLetterQueues = true;
        m_fixture->broker->setInfo(info);
        std::vector<Queue> queues{{.name = u"dead"_s, .sources = {u"work"_s}},
                                  {.name = u"lossy"_s, .deadLetterFault = DeadLetterFault::RouteMissing},
                                  {.name = u"spare"_s},
                                  {.name = u"work"_s, .pending = 4, .consumers = 1}};
        const auto list = [&] {
            m_fixture->broker->setQueues(queues);
            m_session->catalogue().refresh();
        };
        auto *pane = m_fixture->window->findChild<ConnectionTreePane *>();
        auto *tree = m_fixture->find<QTreeView>("connectionTree");
        const QAbstractItemModel *shown = tree->model();
        const QAbstractItemModelTester sourceTester(m_model.get());
        const QAbstractItemModelTester tester(tree->model());
        const auto names = [shown](const QModelIndex &parent) {
            QStringList found;
            for (int i = 0; i < shown->rowCount(parent); ++i)
                found.append(shown->index(i, 0, parent).data().toString());
            return found.join(u',');
        };
        const auto folder = [shown] { return shown->index(2, 0, shown->index(0, 0)); };
        list();
        QTRY_COMPARE(names(shown->index(0, 0)), u"dead,lossy,Other queues"_s);
        QCOMPARE(names(folder()), u"spare,work"_s);
        QVERIFY(!tree->isExpanded(folder()));
        const QModelIndex waiting = shown->index(1, QueueTreeModel::DeadLetters, folder());
        QCOMPARE(waiting.data().toString(), u"4"_s);
        QCOMPARE(waiting.data(QueueTreeModel::UnitRole).toString(), u"waiting"_s);
        QVERIFY(waiting.data(Qt::AccessibleDescriptionRole).toString().contains(u"not dead letters"_s));

        auto *find = m_fixture->find<QLineEdit>("findConnection");
        find->setText(u"other"_s); // not the name of a queue
        QCOMPARE(names(shown->index(0, 0)), QString());
        find->setText(u"spare"_s);
        QTest::keyClick(find, Qt::Key_Return);
        QCOMPARE(pane->currentQueue(), u"spare"_s);

        queues[2].marked = true;
        list();
        QTRY_COMPARE(names(shown->index(0, 0)), u"dead,lossy,spare,Other queues"_s);
        QCOMPARE(pane->currentQueue(), u"spare"_s);
        queues = {{.name = u"spare"_s}, {.name = u"work"_s}}; // without a DLQ, there is nothing else to show
        list();
        QTRY_COMPARE(names(shown->index(0, 0)), u"spare,work"_s);
        QCOMPARE(pane->currentQueue(), u"spare"_s);
    }

    void everyBrokerHasAnIcon()
    {
        for (const BrokerDescriptor *broker : brokerDescriptors())
            QVERIFY2(!lineIcon(u"broker-"_s + broker->id()).isNull(), qPrintable(broker->id()));
        QVERIFY(!brokerIcon(u"unknown"_s).isNull());
    }

    void aReopenedQueueIsScrolledIntoView()
    {
        auto *pane = m_fixture->window->findChild<ConnectionTreePane *>();
        std::vector<DepthReading> many;
        std::vector<Queue> queues;
        for (int i = 0; i < 500; ++i) {
            many.push_back({u"queue-%1"_s.arg(i), {}, i});
            queues.push_back({.name = u"queue-%1"_s.arg(i)});
        }
        m_fixture->broker->setQueues(queues);
        m_session->refresh();
        sample(many);
        QTRY_COMPARE(m_model->rowCount(m_model->find(m_id)), 500);
        pane->selectWhenListed(m_id, u"queue-3"_s, {});
        m_fixture->window->show();
        QTRY_COMPARE(pane->currentQueue(), u"queue-3"_s);
        QTRY_VERIFY(sidebar()->viewport()->rect().contains(sidebar()->visualRect(row(u"queue-3"_s))));
    }
};

QTEST_MAIN(TestTreeRows)
#include "tst_treerows.moc"
