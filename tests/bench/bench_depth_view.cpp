// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// bench_depth_view [FILE URL NOW] measures the depth chart at 1600 by 500 pixels.
//
// With 90 days of 50 queues, from the history FILE up to NOW (in ms), or else generated:
//   chart_open_ms          from choosing 90 days until they are painted
//   chart_frame_ms         from a request to pan by 8 pixels until it is painted
// With a week of 100,000 dead letters that have five causes:
//   rebuilt_chart_ms       from the end of loading them, at 50,000 a second, until the stacked chart is painted
//   rebuilt_at_once_ms     the same without a delay between pages, so that little work can overlap the load
//   stacked_frame_ms       panning that chart
//   rebuilt_chart_peer_ms  plain Qt Charts with 1,000 points in each band, from messages that are already grouped

#include "monitoring/depth/depthkeeper.h"
#include "journal/journal.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/fakebroker.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthpane.h"
#include "triage/watch/depthrecorder.h"

#include <QAction>
#include <QApplication>
#include <QAreaSeries>
#include <QDateTime>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QLineSeries>
#include <QSettings>
#include <QTemporaryDir>
#include <QThreadPool>
#include <QTimer>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <functional>

using namespace Qt::StringLiterals;

namespace {

constexpr dlo::EpochMs hour = 3'600'000;
constexpr int queues = 50;
constexpr int steps = 400;
constexpr int openings = 9;
constexpr int rebuilds = 5;
constexpr int messages = 100'000;
constexpr int causes = 5;
constexpr QSize chartSize(1600, 500);

//! Waves with a little noise, as queues have that fill and are emptied.
dlo::PastDepths waves(dlo::EpochMs now)
{
    dlo::PastDepths result;
    for (int i = 0; i < queues; ++i) {
        auto &samples = result[u"queue-%1"_s.arg(i)];
        for (auto at = now - dlo::DepthSpan::most; at < now; at += hour) {
            const double wave = 1 + std::sin(double(at) / hour / (7 + i));
            samples.push_back({at, qint64(wave * 40 * (i + 1)) + at / hour * 7919 % 23, hour});
        }
    }
    return result;
}

//! Another cause joins after each fifth of the messages.
int causeOf(int message)
{
    return message % (1 + message * causes / messages);
}

std::vector<dlo::DeadLetter> weekOfFailures(dlo::EpochMs now)
{
    const QStringList errors{u"Carrier timed out"_s, u"Customer is missing"_s, u"Bad date"_s, u"Unknown currency"_s,
                             u"Stock is locked"_s};
    std::vector<dlo::DeadLetter> letters;
    for (int i = messages - 1; i >= 0; --i) {
        dlo::DeadLetter &letter = letters.emplace_back(dlo::test::sampleLetter(i));
        letter.error = u"%1 for order %2"_s.arg(errors[causeOf(i)]).arg(i);
        letter.failedAt = now - 168 * hour * (messages - i) / messages;
    }
    return letters;
}

class Screen : public QObject
{
public:
    explicit Screen(dlo::DepthPane &pane)
        : m_pane(pane)
    {
        m_pane.view()->viewport()->installEventFilter(this);
    }

    //! From \a wish until it is on the screen.
    double painted(const std::function<void()> &wish)
    {
        QElapsedTimer timer;
        QEventLoop loop;
        timer.start();
        m_loop = &loop;
        QTimer::singleShot(60'000, &loop, [] { qFatal("bench_depth_view: the chart was not painted"); });
        wish();
        loop.exec();
        m_loop = nullptr;
        return double(timer.nsecsElapsed()) / 1e6;
    }
    static void rest(int ms)
    {
        QEventLoop loop;
        QTimer::singleShot(ms, &loop, &QEventLoop::quit);
        loop.exec();
    }
    //! What is painted counts only when this is true.
    std::function<bool()> isIt = [] { return true; };

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && m_loop && isIt())
            QTimer::singleShot(0, m_loop, &QEventLoop::quit); // when it is on the screen
        return false;
    }

private:
    dlo::DepthPane &m_pane;
    QEventLoop *m_loop = nullptr;
};

void print(const char *name, std::vector<double> values)
{
    std::ranges::sort(values);
    std::printf("%s: %.2f\n", name, values[values.size() / 2]);
    std::printf("%.*s_95_ms: %.2f\n", int(std::string_view(name).size() - 3), name, values[values.size() * 95 / 100]);
    std::printf("%.*s_max_ms: %.2f\n", int(std::string_view(name).size() - 3), name, values.back());
}

std::vector<double> panningFrames(dlo::DepthPane &pane)
{
    Screen screen(pane);
    Screen::rest(1000);
    const auto by = dlo::EpochMs(8 / pane.view()->plot().pixelsPerMs());
    std::vector<double> frames;
    for (int i = 0; i < steps; ++i) {
        const int way = i < steps / 4 || i >= steps * 3 / 4 ? -1 : 1; // back, forth and back
        frames.push_back(screen.painted([&] { Q_EMIT pane.view()->moveRequested(way * by); }));
    }
    return frames;
}

bool measureHistory(const QStringList &arguments)
{
    const bool hasFile = arguments.size() > 3;
    const auto now = hasFile ? arguments[3].toLongLong() : QDateTime::currentMSecsSinceEpoch();
    const QTemporaryDir dir;
    QSettings settings(dir.filePath(u"settings.ini"_s), QSettings::IniFormat);
    dlo::Journal journal(dir.filePath(u"journal.sqlite"_s));
    // The session is never opened. It supplies the broker's key and the clock.
    dlo::Session session({.url = QUrl(arguments.value(2, u"http://broker.example"_s))}, journal,
                         QThreadPool::globalInstance());
    session.depth().setClock([now] { return now; });
    dlo::DepthKeeper keeper(hasFile ? arguments[1] : dir.filePath(u"depths.sqlite"_s));
    if (!hasFile)
        keeper.addArchive(session.addressKey(), waves(now));
    dlo::DepthPane pane(keeper, settings);
    pane.setSession(&session);
    pane.resize(chartSize);
    pane.show();
    Screen screen(pane);
    screen.isIt = [&pane] { return pane.drawing().span.length() == dlo::DepthSpan::most; };
    Screen::rest(2000);

    std::vector<double> opened;
    for (int i = 0; i < openings; ++i) {
        pane.findChild<QAction *>("depthWindow10080")->trigger();
        do
            Screen::rest(1000);
        while (screen.isIt());
        opened.push_back(screen.painted([&pane] { pane.findChild<QAction *>("depthWindow129600")->trigger(); }));
    }
    if (pane.drawing().isEmpty())
        return false;
    print("chart_open_ms", opened);
    print("chart_frame_ms", panningFrames(pane));
    return true;
}

double measureRebuild(int msPerPage, bool alsoPanning)
{
    const auto now = QDateTime::currentMSecsSinceEpoch();
    const QTemporaryDir dir;
    QSettings settings(dir.filePath(u"settings.ini"_s), QSettings::IniFormat);
    dlo::ProfileStore profiles(dir.filePath(u"connections.json"_s));
    dlo::MemorySecretStore secrets;
    dlo::Journal journal(dir.filePath(u"journal.sqlite"_s));
    dlo::Workspace workspace(profiles, secrets, journal, QThreadPool::globalInstance());
    const dlo::DepthRecorder recorder(workspace, workspace.depths());
    const dlo::ConnectionProfile profile{.id = u"bench"_s, .name = u"Bench"_s, .url = QUrl(u"http://broker.example"_s)};
    if (!profiles.load() || !profiles.put(profile))
        qFatal("bench_depth_view: cannot save the connection");
    auto owned = std::make_unique<dlo::test::FakeBroker>();
    dlo::test::FakeBroker &broker = *owned;
    broker.setQueues({{.name = u"orders"_s}});
    broker.setLetters(weekOfFailures(now));
    broker.setPageSize(1000);
    broker.pages.hold(); // No background read may get ahead of the list.
    workspace.open(profile.id, std::move(owned));
    dlo::Session &session = *workspace.session(profile.id);
    dlo::DepthPane pane(workspace.depths(), settings);
    pane.setSession(&session);
    pane.setKeys({{u"orders"_s, {}}});
    pane.resize(chartSize);
    pane.show();
    Screen::rest(1000);

    QElapsedTimer sinceLoad;
    Screen screen(pane);
    QObject::connect(&session.loader(), &dlo::LetterLoader::changed, &screen, [&] {
        if (session.loader().state() == dlo::LetterLoader::State::Complete && !sinceLoad.isValid())
            sinceLoad.start();
    });
    screen.isIt = [&] {
        qint64 stacked = 0;
        for (const auto &cause : pane.drawing().stack.causes())
            stacked += cause.history.count;
        const dlo::DepthPoint *firstDay = dlo::depthsums::pointAt(pane.drawing().total, now - 160 * hour);
        return sinceLoad.isValid() && stacked == messages && firstDay && firstDay->last > 0;
    };
    QTimer pages;
    QObject::connect(&pages, &QTimer::timeout, &broker, [&broker] { broker.pages.release(); });
    screen.painted([&] {
        session.loader().load({.queue = u"orders"_s});
        pages.start(msPerPage);
    });
    const double elapsed = double(sinceLoad.nsecsElapsed()) / 1e6;
    if (alsoPanning)
        print("stacked_frame_ms", panningFrames(pane));
    return elapsed;
}

double measurePeer()
{
    QChartView view;
    view.resize(chartSize);
    view.setRenderHint(QPainter::Antialiasing);
    view.chart()->legend()->hide();
    std::vector<QLineSeries *> edges;
    for (int band = 0; band < causes; ++band) {
        auto *area = new QAreaSeries(view.chart());
        area->setUpperSeries(edges.emplace_back(new QLineSeries(area)));
        view.chart()->addSeries(area);
        area->setPen(Qt::NoPen);
    }
    view.chart()->createDefaultAxes();
    for (QAbstractAxis *axis : view.chart()->axes())
        axis->setRange(0, messages);
    view.show();
    Screen::rest(200);
    QElapsedTimer timer;
    timer.start();
    for (int band = 0; band < causes; ++band) {
        QList<QPointF> points;
        for (int i = 0, depth = 0; i < messages; ++i) {
            depth += causeOf(i) < causes - band ? 1 : 0;
            if (i % 100 == 0)
                points.emplace_back(i, depth);
        }
        edges[size_t(band)]->replace(points);
    }
    view.viewport()->repaint();
    return double(timer.nsecsElapsed()) / 1e6;
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication app(argc, argv);
    if (!measureHistory(QApplication::arguments())) {
        std::fputs("bench_depth_view: there is no history of this broker\n", stderr);
        return 1;
    }
    std::vector<double> rebuilt;
    std::vector<double> atOnce;
    std::vector<double> peer;
    for (int i = 0; i < rebuilds; ++i) {
        rebuilt.push_back(measureRebuild(20, i == 0));
        atOnce.push_back(measureRebuild(0, false));
        peer.push_back(measurePeer());
    }
    print("rebuilt_chart_ms", rebuilt);
    print("rebuilt_at_once_ms", atOnce);
    print("rebuilt_chart_peer_ms", peer);
    return 0;
}
