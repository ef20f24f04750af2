// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "chartfixture.h"
#include "base/core/displaytime.h"
#include "monitoring/depth/keptpoint.h"
#include "messages/exchange/letterswriter.h"
#include "payload/masking/displaymask.h"
#include "triage/sharing/filebroker.h"
#include "views/overview/causes/causelist.h"
#include "views/overview/depth/depthlegend.h"

#include <QDateTimeEdit>
#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The chart from end to end: dead letters in a broker, the background read, the history and the painted bands.
class TestCauseChart : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::ChartFixture> m_chart;

    DepthPane &pane() { return m_chart->pane; }
    EpochMs ago(int hours) const { return m_chart->now - hours * depthHour; }
    QString description() { return pane().view()->accessibleDescription(); }

    void openAfterAWeekend()
    {
        m_chart->record({test::madeCurve(u"orders"_s, ago(68), 100'000, 73, [](int) { return 44; })});
        m_chart->addFailures(u"<b>customer</b> is missing"_s, 44, {ago(400), ago(70)});
        m_chart->addFailures(u"Carrier timed out"_s, 260, {ago(50), ago(44)});
        m_chart->addFailures(u"Bad date"_s, 148, {ago(30), ago(1)});
        m_chart->connectBroker();
        QTRY_COMPARE(pane().shownCauses().size(), 3);
        QTRY_VERIFY2(description().contains(u"rebuilt from failure times (at least)"), qPrintable(description()));
        QTRY_COMPARE(pane().latestDepth(), 452);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_chart = std::make_unique<test::ChartFixture>(); }
    void cleanup()
    {
        m_chart.reset();
        DisplayMask::instance().setRules({});
    }

    void showsWhenEachCauseBegan()
    {
        const QSignalSpy recoloured(&pane(), &DepthPane::causeColoursChanged);
        openAfterAWeekend();
        QVERIFY(!recoloured.isEmpty());
        QCOMPARE(pane().span(), (DepthSpan{ago(72), ago(0)}));
        QVERIFY(description().contains(u"Carrier timed out: began "_s + DisplayTime::dateTime(ago(50))));
        QVERIFY(description().contains(u"Bad date: began "_s + DisplayTime::dateTime(ago(30))));
        QCOMPARE(pane().view()->layer().labels().value(0).text,
                 u"Not recorded: rebuilt from failure times (at least)"_s);

        const QImage image = pane().view()->viewport()->grab().toImage();
        const auto colourAt = [&](int hours, double depth) {
            const DepthPlot &plot = pane().view()->plot();
            return image.pixelColor(int(plot.x(ago(hours))), int(plot.y(depth)));
        };
        const auto colourOf = [this](int band) { return pane().causeBrush(pane().shownCauses().at(band)).color(); };
        QCOMPARE(colourAt(67, 20), colourOf(0));
        QCOMPARE(colourAt(60, 20), colourOf(0));
        QVERIFY(qAbs(colourAt(40, 170).hue() - colourOf(1).hue()) < 3);
        QVERIFY(qAbs(colourAt(3, 370).hue() - colourOf(2).hue()) < 3);
        QCOMPARE(colourAt(40, 370), pane().palette().color(QPalette::Base));
        QCOMPARE(image.pixelColor(image.width() - 5, int(pane().view()->plot().y(440))), colourOf(2));
        QCOMPARE(pane().causeBrush("not drawn").color(), bandColour(-1, pane().palette()));

        const QString rebuilt = m_chart->tooltipAt(ago(40));
        QVERIFY2(rebuilt.contains(u"Total: at least 304 · Carrier timed out: 260 · <b>customer</b> is missing: 44"),
                 qPrintable(rebuilt));
        QVERIFY(m_chart->tooltipAt(ago(67)).contains(u"Total: 44"));
    }

    void eachBandHasALegendEntryAndPointsAtItsRow()
    {
        openAfterAWeekend();
        CauseList list(u"list"_s, nullptr, nullptr);
        const OverviewCause timeout{.parts = {{.cause = {.key = pane().shownCauses().at(1)}}}, .count = 260};
        list.rows().setRows({{.id = "timeout", .cause = timeout}}, m_chart->now);
        pane().link(list);
        const auto isHighlighted = [&list] { return list.rows().index(0, 0).data(Qt::BackgroundRole).isValid(); };
        const auto moveTo = [](QWidget *widget, const QPointF &place) {
            QMouseEvent move(QEvent::MouseMove, place, place, Qt::NoButton, {}, {});
            QCoreApplication::sendEvent(widget, &move);
        };
        auto *legend = pane().findChild<DepthLegend *>();
        QCOMPARE(legend->accessibleDescription(), u"Bad date · Carrier timed out · <b>customer</b> is missing"_s);
        QCOMPARE(list.rows().brushAt(0), bandBrush(legend->entries().at(1).look.value_or(-1), pane().palette()));
        moveTo(legend, legend->cells().at(1).center());
        QVERIFY(isHighlighted());
        for (const auto &[depth, isTimeout] : {std::pair(20, false), {170, true}, {370, false}}) {
            moveTo(pane().view()->viewport(), {pane().view()->plot().x(ago(40)), pane().view()->plot().y(depth)});
            QCOMPARE(isHighlighted(), isTimeout);
        }
        pane().showSpan({ago(66), ago(60)});
        QTRY_COMPARE(legend->accessibleDescription(), u"<b>customer</b> is missing"_s);
    }

    void marksThatAreCountedLateDrawNoGrey_data()
    {
        QTest::addColumn<bool>("marks");
        QTest::addColumn<qint64>("grey");
        QTest::newRow("marks") << true << qint64(0);
        QTest::newRow("current counts") << false << qint64(20);
    }

    void marksThatAreCountedLateDrawNoGrey()
    {
        QFETCH(const bool, marks);
        QFETCH(const qint64, grey);
        BrokerInfo info = m_chart->broker->info();
        info.capabilities.settlement = marks ? Settlement::MarkHandled : Settlement::Delete;
        info.capabilities.readsRanges = true;
        m_chart->broker->setInfo(info);
        m_chart->now = QDateTime::currentMSecsSinceEpoch() + depthHour; // so that no read is later than the marks
        const EpochMs markedAt = m_chart->now - 80'000;
        m_chart->record({test::madeCurve(u"orders"_s, markedAt - 20'000, 5000, 12,
                                         [](int i) { return std::clamp(91 - 10 * i, 1, 41); })});
        m_chart->addFailures(u"Carrier timed out"_s, 40, {ago(2), ago(1)});
        for (DeadLetter &letter : m_chart->letters)
            letter.handling = {.state = HandledState::Redriven, .who = u"night"_s, .at = markedAt};
        m_chart->addFailures(u"Bad date"_s, 1, {ago(1), ago(1)});
        m_chart->connectBroker();
        QTRY_COMPARE(pane().shownCauses().size(), 2);
        pane().showSpan({markedAt - 20'000, markedAt + 40'000});
        QTRY_COMPARE(pane().drawing().span, pane().span());
        const DepthPoint *point = depthsums::pointAt(pane().drawing().total, markedAt + 15'000);
        QVERIFY(point);
        const auto &depths = pane().drawing().depthsOf(*point);
        QCOMPARE(point->most - std::reduce(depths.begin(), depths.end()), grey);
    }

    void theOverviewKeepsTheLastDepthOfEachConnection_data()
    {
        QTest::addColumn<bool>("isReachable");
        QTest::newRow("unreachable") << false;
        QTest::newRow("read less often") << true;
    }

    void theOverviewKeepsTheLastDepthOfEachConnection()
    {
        QFETCH(const bool, isReachable);
        const EpochMs readAt = isReachable ? m_chart->now - 50'000 : ago(2);
        QVERIFY(m_chart->profiles.put({.id = u"q"_s, .name = u"Stock"_s, .url = QUrl(u"http://127.0.0.1:2"_s)}));
        auto owned = std::make_unique<test::FakeBroker>();
        test::FakeBroker *broker = owned.get();
        broker->setQueues({{.name = u"stock"_s}});
        broker->setLetters({test::sampleLetter(1, u"stock"_s)});
        broker->probes.hold();
        m_chart->workspace.open(u"q"_s, std::move(owned));
        Session *other = m_chart->workspace.session(u"q"_s);
        other->depth().setClock([readAt] { return readAt; });
        for (EpochMs at = ago(3); at < readAt; at += 100'000)
            m_chart->workspace.depths().keep(other->addressKey(), at, {{.key = {u"stock"_s, {}}, .depth = 1}});
        m_chart->record({test::madeCurve(u"orders"_s, ago(3), 100'000, 108, [](int) { return 44; })});
        m_chart->addFailures(u"Bad date"_s, 44, {ago(5), ago(4)});
        m_chart->connectBroker();
        if (isReachable) {
            broker->openAll();
            QTRY_COMPARE(other->depth().sampledAt(), readAt);
        }
        QTRY_COMPARE(m_chart->session->depth().sampledAt(), m_chart->now);
        pane().setSessions({m_chart->session, other});
        pane().showSpan({ago(3), ago(0)});
        QTRY_COMPARE(pane().drawing().span, pane().span());
        QTRY_COMPARE(pane().latestDepth(), 45);
        const QString mark = u"Not current: includes the last depth of an unreachable connection"_s;
        QVERIFY(!m_chart->tooltipAt(ago(2) - depthHour / 2).contains(mark));
        QCOMPARE(m_chart->tooltipAt(ago(1)).contains(mark), !isReachable);
        QCOMPARE(std::ranges::contains(pane().view()->layer().labels(), mark, &DepthLayer::Label::text), !isReachable);
    }

    void noLabelHidesTheCurve()
    {
        openAfterAWeekend();
        const QList<DepthMark> marks(4, {.at = ago(1), .text = u"Run started"_s});
        pane().setMarks(marks);
        const DepthPlot &plot = pane().view()->plot();
        const auto labels = pane().view()->layer().labels();
        QVERIFY(std::ranges::contains(labels, u"Run started"_s, &DepthLayer::Label::text));
        for (const auto &label : labels)
            QCOMPARE_LE(label.rect.bottom(), plot.y(440));
    }

    void theRangeCanBeEntered()
    {
        openAfterAWeekend();
        Q_EMIT pane().view()->customContextMenuRequested({});
        QWidget *menu = QApplication::activePopupWidget();
        QVERIFY(menu && menu->actions().contains(m_chart->action("depthSpan")));
        menu->close();
        m_chart->action("depthSpan")->trigger();
        pane().findChild<QDateTimeEdit *>(u"rangeSince"_s)->setDateTime(DisplayTime::at(ago(52)));
        pane().findChild<QDateTimeEdit *>(u"rangeUntil"_s)->setDateTime(DisplayTime::at(ago(41)));
        pane().findChild<QDialog *>(u"rangeDialog"_s)->accept();
        QCOMPARE(pane().span(), (DepthSpan{ago(52), ago(41)}));
        QVERIFY(!pane().isFollowing());
    }

    void theUsersRangeWins()
    {
        m_chart->action("depthWindow60")->trigger();
        openAfterAWeekend();
        QCOMPARE(pane().span().length(), depthHour);
        m_chart->action("depthWindow0")->trigger();
        QTRY_COMPARE(pane().span().length(), 3 * depthDay);
    }

    void aPictureHasALegendAndStaysMasked()
    {
        m_chart->addFailures(u"<b>Mail</b> to zebedee bounced"_s + QChar(0x202e), 1, {ago(2), ago(1)});
        m_chart->letters.front().payload = Slice::of("{\"name\":\"zebedee\",\"type\":\"zebedee\"}"_ba);
        m_chart->connectBroker();
        QTRY_VERIFY(!pane().shownCauses().isEmpty() && !pane().drawing().isEmpty());
        QVERIFY2(description().contains(u"zebedee"), qPrintable(description()));
        QVERIFY(!description().contains(QChar(0x202e)));
        m_chart->save(u"plain.svg"_s);
        QVERIFY(m_chart->contents(u"plain.svg"_s).contains("zebedee"));
        QVERIFY(!m_chart->contents(u"plain.svg"_s).contains("<b>"));

        DisplayMask::instance().setRules({{u"p"_s, MaskRules({u"/name"_s}, {})}});
        DisplayMask::instance().setConnection(u"p"_s);
        QVERIFY(!description().contains(u"zebedee") && !m_chart->tooltipAt(ago(1)).contains(u"zebedee"));
        DisplayMask::instance().setRevealed(true);
        QVERIFY(description().contains(u"zebedee"));
        m_chart->save(u"masked.svg"_s);
        QVERIFY(m_chart->contents(u"masked.svg"_s).contains("MASKED"));
        QVERIFY(!m_chart->contents(u"masked.svg"_s).contains("zebedee"));
    }

    void anUnreadQueueShowsTheBrokersHistory()
    {
        m_chart->record({test::madeCurve(u"orders"_s, ago(0), 1, 1, [](int) { return 90; })});
        PastDepths past;
        for (int hours = 200; hours > 0; --hours)
            past[u"orders"_s].push_back({ago(hours), hours > 40 ? 2 : 90, depthHour});
        m_chart->workspace.depths().addArchive(m_chart->session->addressKey(), past);
        QTRY_COMPARE(pane().span().length(), 2 * depthDay);
        QVERIFY(pane().shownCauses().isEmpty());
        QVERIFY(description().contains(u"from the broker’s history") && !description().contains(u"at least"));
        QVERIFY(m_chart->tooltipAt(ago(20)).contains(u"Total: 90"));
    }

    void notesMoveNothing()
    {
        openAfterAWeekend();
        const QRect geometry = pane().view()->geometry();
        const QRectF area = pane().view()->plot().area;
        m_chart->workspace.depths().setArchiveNote(m_chart->session->addressKey(), u"No permission."_s);
        QTRY_VERIFY(m_chart->label("depthStatus").contains(u"No permission."));
        pane().setMarks({{ago(3), u"Run"_s}});
        pane().view()->setBrush(DepthSpan{ago(9), ago(5)});
        m_chart->now += depthMinute;
        m_chart->broker->depths.failNext({.kind = ErrorKind::Network});
        m_chart->session->depth().sampleNow();
        QTRY_VERIFY(m_chart->label("depthStatus").contains(u"Polling failed"));
        QTRY_VERIFY(!pane().latestDepth());
        QCOMPARE(pane().view()->geometry(), geometry);
        QCOMPARE(pane().view()->plot().area, area);
    }

    void anOldFileShowsItsFailureTimes()
    {
        m_chart->connectBroker();
        m_chart->addFailures(u"Carrier timed out"_s, 30, {ago(5004), ago(5000)});
        QFile file(m_chart->dir.filePath(u"old.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        LettersWriter writer(file);
        QVERIFY(writer.begin({}));
        for (const DeadLetter &letter : m_chart->letters)
            QVERIFY(writer.add(letter));
        QVERIFY(writer.end());
        file.close();
        const auto summary = FileSummary::read(file.fileName(), std::atomic_bool(false));
        QVERIFY(summary);
        auto broker = std::make_unique<FileBroker>(*summary);
        const ConnectionProfile profile = broker->profile();
        QVERIFY(m_chart->profiles.put(profile));
        m_chart->workspace.open(profile.id, std::move(broker));
        Session *session = m_chart->workspace.session(profile.id);
        pane().setSession(session);
        QTRY_VERIFY(session->isReady());
        session->loader().load({});
        QTRY_COMPARE(pane().span().length(), 6 * depthHour);
        QVERIFY(pane().span().contains(ago(5004)));
        QTRY_COMPARE(pane().latestDepth(), 30);
    }
};

QTEST_MAIN(TestCauseChart)
#include "tst_causechart.moc"
