// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/queuetreemodel.h"
#include "brokers/descriptor.h"
#include "views/common/icons.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/treerowdelegate.h"
#include "views/connections/treerowdepths.h"
#include "windowfixture.h"

#include <QAbstractItemModelTester>
#include <QAccessible>
#include <QDateTime>
#include <QImage>
#include <QLineEdit>
#include <QPainter>
#include <QSignalSpy>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr EpochMs pace = 10'000;
constexpr QSizeF area(30, 12);

std::vector<DepthReading> readings(qint64 orders, qint64 mail)
{
    return {{u"orders"_s, {}, orders}, {u"orders"_s, u"billing"_s, orders}, {u"mail"_s, {}, mail}};
}

} // namespace

//! What rows of the connection tree tell of depth over time.
class TestTreeRows : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    std::unique_ptr<QueueTreeModel> m_model;
    std::unique_ptr<TreeRowDepths> m_depths;
    Session *m_session = nullptr;
    QString m_id;
    EpochMs m_now = 0;

    //! One sampling, 10 s later; without readings it fails.
    void sample(std::vector<DepthReading> told)
    {
        if (told.empty())
            m_fixture->broker->depths.failNext({.kind = ErrorKind::Network});
        else
            m_fixture->broker->depths.answer(std::move(told));
        QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_now += pace;
        m_session->depth().sampleNow();
        QTRY_COMPARE(sampled.size(), 1);
    }

    QModelIndex row(const QString &queue = {}, const QString &group = {})
    {
        return m_model->find(m_id, queue, group).siblingAtColumn(QueueTreeModel::Growth);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_id = m_fixture->addProfile(u"payments"_s);
        m_model = std::make_unique<QueueTreeModel>(m_fixture->workspace);
        m_depths = std::make_unique<TreeRowDepths>(m_fixture->workspace);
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
        m_depths.reset();
        m_model.reset();
        m_fixture.reset();
    }

    void everyRowHasALine()
    {
        sample(readings(5, 7));
        sample(readings(6, 7));
        QCOMPARE(m_depths->sparkline(row(u"orders"_s), area).largest, 6);
        QCOMPARE(m_depths->sparkline(row(u"orders"_s, u"billing"_s), area).largest, 6);
        QCOMPARE(m_depths->sparkline(row(u"mail"_s), area).largest, 7);
        QCOMPARE(m_depths->sparkline(row(), area).largest, 13); // the connection: all of them together
        QCOMPARE(m_depths->sparkline(row(), area).lines.size(), 1);
        for (const QPointF &point : m_depths->sparkline(row(), area).lines.first())
            QVERIFY(QRectF(QPointF(), area).adjusted(0, 0, 1, 1).contains(point));
        QVERIFY(m_depths->sparkline({}, area).lines.isEmpty());
    }

    void aGapIsAGap()
    {
        sample(readings(5, 7));
        sample({});
        sample(readings(6, 7));
        for (const QModelIndex &index : {row(u"orders"_s), row(u"orders"_s, u"billing"_s), row()})
            QCOMPARE(m_depths->sparkline(index, area).lines.size(), 2);
    }

    void eachLineIsMadeOnce()
    {
        sample(readings(5, 7));
        const int before = m_depths->made();
        for (int i = 0; i < 3; ++i) {
            QCOMPARE(m_depths->sparkline(row(u"orders"_s), area).largest, 5);
            QCOMPARE(m_depths->sparkline(row(u"mail"_s), area).largest, 7);
        }
        QCOMPARE(m_depths->made(), before + 2);
        QCOMPARE(m_depths->sparkline(row(u"mail"_s), area * 2).largest, 7); // larger letters
        QCOMPARE(m_depths->made(), before + 3);
        sample(readings(6, 7));
        QCOMPARE(m_depths->sparkline(row(u"orders"_s), area).largest, 6);
        QCOMPARE(m_depths->made(), before + 4);
    }

    void tellsWhereItIsGoing()
    {
        for (int i = 0; i < 36; ++i)
            sample(readings(100 + 2 * i, 7));
        m_session->depth().setClock(&QDateTime::currentMSecsSinceEpoch);
        const QString orders = m_depths->words(row(u"orders"_s));
        QVERIFY2(orders.contains(u"growing by about 720/h, doubles in about"_s), qPrintable(orders));
        QCOMPARE(m_depths->forecast(row(u"mail"_s)).kind, Forecast::Kind::Steady);
        QVERIFY(m_depths->words(row(u"mail"_s)).contains(u"steady"_s));
        QCOMPARE(m_depths->forecast(row()).kind, Forecast::Kind::Growing); // the connection
        // In the tree, for those who do not see it.
        auto *tree = m_fixture->find<QTreeView>("connectionTree");
        const QAbstractItemModelTester tester(tree->model());
        bool found = false;
        const QModelIndex connection = tree->model()->index(0, 0);
        for (int i = 0; i < tree->model()->rowCount(connection); ++i) {
            const QModelIndex growth = tree->model()->index(i, QueueTreeModel::Growth, connection);
            if (growth.data(QueueTreeModel::QueueRole) == u"orders"_s) {
                found = true;
                QVERIFY(growth.data(Qt::AccessibleTextRole).toString().contains(u"doubles in about"_s));
            }
        }
        QVERIFY(found);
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
        QCOMPARE(waiting.siblingAtColumn(QueueTreeModel::Growth).data().toString(), u"waiting"_s);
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

    void forgetsWithTheConnection()
    {
        sample(readings(5, 7));
        QCOMPARE(m_depths->sparkline(row(u"orders"_s), area).largest, 5);
        QVERIFY(m_fixture->workspace.close(m_id));
        QVERIFY(m_depths->sparkline(row(), area).lines.isEmpty());
        QCOMPARE(m_depths->words(row()), QString());
    }

    void hundredsOfRowsCostWhatIsSeen()
    {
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
        QTreeView tree;
        tree.setModel(m_model.get());
        tree.setItemDelegate(new TreeRowDelegate(*m_depths, &tree));
        tree.setUniformRowHeights(true);
        tree.resize(400, 600);
        tree.expandAll();
        const int before = m_depths->made();
        QVERIFY(!tree.grab().isNull());
        const int once = m_depths->made() - before;
        QVERIFY2(once > 10 && once < 60, qPrintable(QString::number(once)));
        QVERIFY(!tree.grab().isNull());
        QCOMPARE(m_depths->made() - before, once);
    }

    //! Which columns of the cell are painted on, as those that differ from a cell without a line.
    void isMirroredAndGrows_data()
    {
        QTest::addColumn<Qt::LayoutDirection>("direction");
        QTest::addColumn<int>("pixels");
        QTest::newRow("left to right") << Qt::LeftToRight << 13;
        QTest::newRow("right to left") << Qt::RightToLeft << 13;
        QTest::newRow("200 %") << Qt::LeftToRight << 26;
        QTest::newRow("200 %, right to left") << Qt::RightToLeft << 26;
    }

    void isMirroredAndGrows()
    {
        QFETCH(Qt::LayoutDirection, direction);
        QFETCH(int, pixels);
        for (int i = 0; i < 36; ++i)
            sample(readings(100, 7));
        QFont font;
        font.setPixelSize(pixels);
        const QFontMetrics metrics(font);
        QStyleOptionViewItem option;
        option.font = font;
        option.fontMetrics = metrics;
        option.direction = direction;
        option.rect = QRect(0, 0, TreeRowDelegate::growthWidth(metrics), metrics.height() + 8);
        option.state = QStyle::State_Enabled | QStyle::State_Active;
        TreeRowDelegate delegate(*m_depths);
        QImage image(option.rect.size(), QImage::Format_RGB32);
        image.fill(option.palette.color(QPalette::Base));
        QPainter painter(&image);
        delegate.paint(&painter, option, row(u"orders"_s));
        painter.end();
        int first = -1;
        int last = -1;
        for (int x = 0; x < image.width(); ++x) {
            if (image.pixelColor(x, 4) != option.palette.color(QPalette::Base)
                || image.pixelColor(x, 5) != option.palette.color(QPalette::Base)) {
                first = first < 0 ? x : first;
                last = x;
            }
        }
        QVERIFY(first >= 0);
        QVERIFY2(last - first > metrics.height() / 2, qPrintable(QString::number(last - first)));
        // Of the 15 minutes the last six are known, and they fill the width.
        const int lineLeft = direction == Qt::LeftToRight ? 4 : metrics.horizontalAdvance(u'↗') + 4;
        QVERIFY2(first <= lineLeft + metrics.height() * 2 / 5, qPrintable(QString::number(first)));
    }
};

QTEST_MAIN(TestTreeRows)
#include "tst_treerows.moc"
