// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "depth/depthkeeper.h"
#include "overviewfixture.h"
#include "views/depth/depthchartview.h"
#include "views/depth/depthlayer.h"
#include "views/depth/depthpane.h"
#include "views/depth/depthstrip.h"
#include "views/depth/depthstripfeed.h"
#include "views/depth/seriesstyle.h"

using namespace Qt::StringLiterals;
using namespace dlo;

//! The strip beside a chart that is never shown.
class TestDepthStrip : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::OverviewFixture> m_fixture;
    std::unique_ptr<DepthPane> m_pane;
    std::unique_ptr<DepthStrip> m_strip;
    Session *m_session = nullptr;

    static std::vector<DepthReading> depths(qint64 billing)
    {
        return {{u"orders"_s, {}, billing + 4},
                {u"orders"_s, u"billing"_s, billing},
                {u"orders"_s, u"audit"_s, 4},
                {u"mail"_s, {}, 7}};
    }
    [[nodiscard]] qint64 depth() const { return m_strip->summary().depth.value_or(-1); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::OverviewFixture>();
        m_session = m_fixture->open(m_fixture->addProfile(u"shop"_s), depths(10));
        m_pane = std::make_unique<DepthPane>();
        m_strip = std::make_unique<DepthStrip>();
        new DepthStripFeed(*m_pane, *m_strip);
        m_pane->setSession(m_session);
        m_strip->resize(m_strip->sizeHint());
        m_strip->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_strip.get()));
    }
    void cleanup()
    {
        m_strip.reset();
        m_pane.reset();
        m_fixture.reset();
    }

    void sparklineHasNoQueuesColour()
    {
        m_strip->setSummary({.depth = 9, .runs = {{QPointF(0, 1), QPointF(500, 9), QPointF(1000, 2)}}, .now = 1000});
        const QImage drawn = m_strip->grab().toImage();
        const QRgb first = seriesPen(0, m_strip->palette()).color().rgb();
        for (int y = 0; y < drawn.height(); ++y) {
            for (int x = 0; x < drawn.width(); ++x)
                QVERIFY(drawn.pixel(x, y) != first);
        }
    }

    void asksToExpandAndCollapse()
    {
        QSignalSpy asked(m_strip.get(), &DepthStrip::expandRequested);
        QTest::mouseClick(m_strip.get(), Qt::LeftButton);
        QTest::keyClick(m_strip.get(), Qt::Key_Space);
        QTest::keyClick(m_strip.get(), Qt::Key_Return);
        QVERIFY(!m_strip->isExpanded());
        m_strip->setExpanded(true);
        QTest::keyClick(m_strip.get(), Qt::Key_Enter);
        QCOMPARE(QList<QVariantList>(asked), (QList<QVariantList>{{true}, {true}, {true}, {false}}));
    }

    void isOneShortLine()
    {
        QVERIFY(m_strip->height() <= 28 && m_strip->width() <= 480);
        m_strip->setSummary({.depth = 5, .trend = {QString(200, u'x'), u"steady"_s, u"s"_s}});
        QCOMPARE(m_strip->shownTrend(), u"steady"_s);
        QCOMPARE(m_strip->sizeHint(), m_strip->size());
    }

    void showsTheSelection_data()
    {
        QTest::addColumn<QList<DepthKey>>("keys");
        QTest::addColumn<QString>("scope");
        QTest::addColumn<qint64>("expected");
        const DepthKey orders(u"orders"_s, QString());
        const DepthKey billing(u"orders"_s, u"billing"_s);
        QTest::newRow("connection") << QList<DepthKey>() << u"All queues"_s << 21LL;
        QTest::newRow("group") << QList{billing} << u"orders › billing"_s << 10LL;
        QTest::newRow("queue and its group") << QList{billing, orders} << u"orders"_s << 14LL;
        QTest::newRow("group that is not polled") << QList{DepthKey(u"mail"_s, u"x"_s)} << u"mail"_s << 7LL;
        QTest::newRow("several") << QList{billing, DepthKey(u"mail"_s, QString())} << u"Selected queues"_s << 17LL;
    }

    void showsTheSelection()
    {
        QFETCH(const QList<DepthKey>, keys);
        QFETCH(const QString, scope);
        QFETCH(const qint64, expected);
        m_pane->setKeys(keys);
        QTRY_COMPARE(depth(), expected);
        QTRY_COMPARE(m_strip->sparkline().largest, expected);
        QCOMPARE(m_strip->accessibleName().section(u" · "_s, 1, 1), u"%1: %2"_s.arg(scope).arg(expected));
        QCOMPARE(m_strip->shownTrend(), scope == u"mail" ? u"in mail"_s : QString());
    }

    void staysCurrentWhileTheChartRests()
    {
        for (int i = 1; i <= 30; ++i)
            m_fixture->sample(m_session, depths(10 + i));
        QTRY_COMPARE(depth(), 51);
        QTRY_COMPARE(m_strip->sparkline().largest, 51);
        QVERIFY2(m_strip->shownTrend().startsWith(u"growing"_s), qPrintable(m_strip->shownTrend()));
        QVERIFY(m_pane->shownKeys().isEmpty());
        QCOMPARE(m_pane->view()->layer().tiles().painted(), 0);
    }

    void coversADayOfHistory()
    {
        DepthKeeper keeper(m_fixture->dir.filePath(u"depth.sqlite"_s));
        for (const auto &[hours, then] : {std::pair(30, 900), std::pair(20, 500)})
            keeper.keep(m_session->broker(), m_fixture->now - EpochMs(hours) * 3'600'000,
                        {{.key = {u"orders"_s, {}}, .depth = then}});
        m_pane->setKeeper(&keeper);
        QTRY_COMPARE(m_strip->sparkline().largest, 500);
        QCOMPARE(m_strip->sparkline().lines.size(), 2); // nothing is drawn across the gap
    }

    void unknownIsNotZero()
    {
        m_fixture->sample(m_session, {{u"orders"_s, {}, 3}, {u"mail"_s, {}, std::nullopt}});
        QTRY_COMPARE(depth(), -1);
        m_fixture->sample(m_session, {});
        QTRY_COMPARE(m_strip->shownTrend(), u"polling failed"_s);
        QCOMPARE(depth(), -1);
        m_fixture->sample(m_session, depths(1));
        QTRY_COMPARE(depth(), 12);
        m_pane->setSession(nullptr);
        QCOMPARE(depth(), -1);
        QVERIFY(m_strip->sparkline().lines.isEmpty());
    }
};

QTEST_MAIN(TestDepthStrip)
#include "tst_depthstrip.moc"
