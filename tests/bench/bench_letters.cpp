// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// bench_letters PROGRAM [LETTERS [PART]]: LETTERS (1,000,000) dead letters of 1 KB in the real window, from the
// practice broker that PROGRAM serves. load_ratio: until all are in the table, divided by the time that curl takes for
// the same pages, to nowhere, over one connection. growth: that time divided by ten times that of a tenth of the
// letters. first_rows_ms: from asking to the first rows. rss_per_payload_byte: growth of the resident memory divided by
// the bytes of all payloads. search_ratio: a word that is in few payloads, found in all of them, divided by grep -c -F
// over a file of the payloads. json_search_ratio: a JSON test, divided by jq counting the same. sort_ms: by another
// column, the slowest of all. group_ms: by error signature, queue or consumer group, the slowest of them. stall_ms: the
// longest time the event loop stood still meanwhile, and how much of it was work (stall_cpu_ms).
//
// That is the PART "window"; "load" ends after the load, "list" after sorting, and "plan" only loads and plans a
// replay. The other parts, each of which needs a process of its own: wan: wan_load_ratio is load_ratio for a tenth of
// the letters, with 50 ms added to every response, for curl as well. headers: headers_rss_ratio is the growth of the
// resident memory divided by the bytes of payloads and headers (names and values), for letters with ten headers each.
// limit: headers_limit_ratio is that growth divided by a memory limit of 512 bytes a letter, about a third of their
// size.

#include "messages/groups/lettergroups.h"
#include "monitoring/dlq/dlqindex.h"
#include "messages/groups/lettersnapshot.h"
#include "messages/list/letterloader.h"
#include "journal/journal.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "views/window/mainwindow.h"
#include "views/messages/list/lettertableview.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTextStream>
#include <QThreadPool>
#include <QTimer>
#include <QUuid>
#include <QAction>
#include <QAbstractButton>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <ctime>
#include <functional>
#include <limits>
#include <memory>
#include <optional>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

constexpr int payloadBytes = 1024;
constexpr qint64 pageRows = 500; //!< as the client asks for them (queen::PageSize)
constexpr qint64 pageStep = 475;
constexpr double frame = 16; //!< ms

double milliseconds(clockid_t clock)
{
    timespec time{};
    clock_gettime(clock, &time);
    return double(time.tv_sec) * 1000 + double(time.tv_nsec) / 1e6;
}

qint64 residentBytes()
{
    QFile file(u"/proc/self/statm"_s);
    if (!file.open(QIODevice::ReadOnly))
        return 0;
    return file.readAll().split(' ').value(1).toLongLong() * 4096;
}

//! The longest time between two turns of the event loop.
class Stalls
{
public:
    Stalls()
    {
        m_timer.setTimerType(Qt::PreciseTimer);
        m_timer.setInterval(1);
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { tick(); });
    }
    void begin(const char *phase)
    {
        m_phase = phase;
        m_phaseLongest = 0;
        m_wall = milliseconds(CLOCK_MONOTONIC);
        m_cpu = milliseconds(CLOCK_THREAD_CPUTIME_ID);
        m_timer.start();
    }
    void end()
    {
        tick();
        m_timer.stop();
        std::fprintf(stderr, "bench_letters: %s: longest stand-still %.1f ms, of it work %.1f ms\n", m_phase,
                     m_phaseLongest, m_phaseCpu);
    }
    [[nodiscard]] double longest() const { return m_longest; }
    [[nodiscard]] double longestCpu() const { return m_longestCpu; }

private:
    void tick()
    {
        const double wall = milliseconds(CLOCK_MONOTONIC);
        const double cpu = milliseconds(CLOCK_THREAD_CPUTIME_ID);
        const double gap = wall - m_wall;
        if (gap > frame && qEnvironmentVariableIsSet("DLO_BENCH_STALLS")) // as perf record -k mono tells the time
            std::fprintf(stderr, "stall: %s %.4f %.4f\n", m_phase, m_wall / 1000, wall / 1000);
        if (gap > m_phaseLongest) {
            m_phaseLongest = gap;
            m_phaseCpu = cpu - m_cpu;
        }
        m_longest = std::max(m_longest, gap);
        m_longestCpu = std::max(m_longestCpu, cpu - m_cpu);
        m_wall = wall;
        m_cpu = cpu;
    }

    QTimer m_timer;
    const char *m_phase = "";
    double m_wall = 0;
    double m_cpu = 0;
    double m_phaseLongest = 0;
    double m_phaseCpu = 0;
    double m_longest = 0;
    double m_longestCpu = 0;
};

bool waitUntil(const std::function<bool()> &done)
{
    QEventLoop loop;
    QTimer poll;
    poll.setInterval(1);
    QObject::connect(&poll, &QTimer::timeout, &loop, [&] {
        if (done())
            loop.quit();
    });
    QTimer::singleShot(600'000, &loop, [&loop] { loop.exit(1); });
    poll.start();
    return done() || loop.exec() == 0;
}

//! The practice broker in a process of its own.
class Practice
{
public:
    Practice(const QString &program, int letters)
    {
        m_process.start(program,
                        {u"--serve-practice"_s, u"0"_s, u"--profile"_s, u"pg-1.6"_s, u"--no-consumers"_s,
                         u"--letters"_s, QString::number(letters), u"--payload-bytes"_s,
                         QString::number(payloadBytes)});
        static const QRegularExpression address(u"http://[0-9.]+:[0-9]+"_s);
        QByteArray said;
        while (m_url.isEmpty() && m_process.waitForReadyRead(300'000)) {
            said += m_process.readAllStandardOutput();
            m_url = address.match(QString::fromUtf8(said)).captured();
        }
    }
    ~Practice()
    {
        m_process.kill();
        m_process.waitForFinished();
    }
    Practice(const Practice &) = delete;
    Practice &operator=(const Practice &) = delete;
    [[nodiscard]] const QString &url() const { return m_url; }

private:
    QProcess m_process;
    QString m_url;
};

//! Seconds a command takes, and what it printed; negative when it failed.
std::pair<double, QByteArray> timed(const QString &program, const QStringList &arguments)
{
    QProcess process;
    QElapsedTimer timer;
    timer.start();
    process.start(program, arguments);
    const bool ended = process.waitForFinished(600'000) && process.exitStatus() == QProcess::NormalExit;
    const double seconds = double(timer.nsecsElapsed()) / 1e9;
    // grep ends with 1 when there is nothing.
    return {ended && process.exitCode() <= 1 ? seconds : -1, process.readAllStandardOutput().trimmed()};
}

double curlSeconds(const QString &url, int letters, const QTemporaryDir &dir)
{
    QFile config(dir.filePath(u"pages"_s));
    if (!config.open(QIODevice::WriteOnly))
        return -1;
    QTextStream out(&config);
    for (qint64 offset = 0; offset < letters; offset += pageStep)
        out << "url = \"" << url << "/api/v1/dlq?limit=" << pageRows << "&offset=" << offset
            << "\"\noutput = /dev/null\n";
    out.flush();
    config.close();
    return timed(u"curl"_s, {u"--silent"_s, u"--config"_s, config.fileName()}).first;
}

//! The window and all beneath it, in a folder of its own.
struct Window
{
    QTemporaryDir dir;
    QSettings settings{dir.filePath(u"settings.ini"_s), QSettings::IniFormat};
    ProfileStore profiles{dir.filePath(u"connections.json"_s)};
    MemorySecretStore secrets;
    Journal journal{dir.filePath(u"journal.sqlite"_s)};
    QThreadPool pool;
    Workspace workspace{profiles, secrets, journal, &pool};
    std::unique_ptr<MainWindow> window;

    Window()
    {
        if (!profiles.load())
            std::fputs("bench_letters: no profiles\n", stderr);
        window = std::make_unique<MainWindow>(workspace, settings);
        window->resize(1400, 900);
        window->showPane(Pane::Messages);
        window->show();
    }
    Session *open(const QString &url)
    {
        ConnectionProfile profile;
        profile.id = u"bench"_s;
        profile.name = u"bench"_s;
        profile.url = QUrl(url);
        profile.samplePace = 3600;
        if (!profiles.put(profile))
            return nullptr;
        workspace.open(profile.id, Credential{}, false);
        Session *session = workspace.session(profile.id);
        return session && waitUntil([&] { return session->state() == Session::State::Ready; }) ? session : nullptr;
    }
};

struct Loaded
{
    double seconds = 0;
    double firstRows = 0; //!< ms
};

std::optional<Loaded> load(Session &session, int letters)
{
    QElapsedTimer timer;
    timer.start();
    Loaded loaded;
    const auto first = QObject::connect(&session.letters(), &QAbstractItemModel::rowsInserted, &session, [&] {
        if (loaded.firstRows <= 0)
            loaded.firstRows = double(timer.nsecsElapsed()) / 1e6;
    });
    session.loader().load({});
    const bool all = waitUntil([&] { return session.loader().state() != LetterLoader::State::Loading; });
    loaded.seconds = double(timer.nsecsElapsed()) / 1e9;
    QObject::disconnect(first);
    if (!all || session.loader().state() != LetterLoader::State::Complete || session.letters().rowCount() < letters) {
        std::fprintf(stderr, "bench_letters: only %d of %d letters came\n", session.letters().rowCount(), letters);
        return std::nullopt;
    }
    return loaded;
}

//! Until the rows of another filter or order are shown.
double until(Session &session, const std::function<void()> &change)
{
    QElapsedTimer timer;
    timer.start();
    change();
    if (!waitUntil([&] { return !session.letters().isBusy(); }))
        return -1;
    return double(timer.nsecsElapsed()) / 1e6;
}

qint64 writePayloads(Session &session, const QString &path)
{
    QFile file(path);
    qint64 bytes = 0;
    if (!file.open(QIODevice::WriteOnly))
        return 0;
    for (const auto &entry : session.letters().store().entries()) {
        if (const auto payload = entry.payload()) {
            bytes += payload->size();
            QByteArray line = payload->toByteArray();
            line.replace('\n', ' ');
            file.write(line + '\n');
        }
    }
    return bytes;
}

double bestOf(int times, const std::function<double()> &measure)
{
    double best = measure();
    for (int i = 1; i < times; ++i)
        best = std::min(best, measure());
    return best;
}

int searches(Session &session, const QString &file, Stalls &stalls)
{
    const QString word = u"zqx"_s; // in a few hundredths of the payloads, by chance
    const auto clear = [&] { session.letters().setFilter({}); };
    stalls.begin("search");
    const double ours = bestOf(3, [&] {
        until(session, clear);
        return until(session, [&] { session.letters().setFilter(u"payload:"_s + word); });
    });
    const int found = session.letters().rowCount();
    const double anywhere = bestOf(3, [&] {
        until(session, clear);
        return until(session, [&] { session.letters().setFilter(word); });
    });
    until(session, clear);
    const double json = until(session, [&] { session.letters().setFilter(u"$.customer.country = \"IT\""_s); });
    until(session, clear);
    const double some = until(session, [&] { session.letters().setFilter(u"$.customer.country = \"FR\""_s); });
    const int french = session.letters().rowCount();
    until(session, clear);
    stalls.end();
    const QByteArray counted = timed(u"grep"_s, {u"-c"_s, u"-i"_s, u"-F"_s, word, file}).second; // we find both cases
    const double grep = bestOf(3, [&] { return timed(u"grep"_s, {u"-c"_s, u"-F"_s, word, file}).first * 1000; });
    const auto [jq, jqSaid]
        = timed(u"jq"_s, {u"-n"_s, u"[inputs | select((.customer? | .country?) == \"FR\")] | length"_s, file});
    std::fprintf(stderr, "bench_letters: payload:zqx found %d (grep %s), country FR %d (jq %s)\n", found,
                 counted.constData(), french, jqSaid.constData());
    std::printf("search_ms: %.0f\nsearch_ratio: %.2f\nsearch_anywhere_ratio: %.2f\n", ours, ours / grep,
                anywhere / grep);
    std::printf("json_search_ms: %.0f\njson_search_ratio: %.3f\n", std::max(json, some),
                jq > 0 ? std::max(json, some) / (jq * 1000) : -1);
    return found == counted.toInt() && french == jqSaid.toInt() ? 0 : 1;
}

void sorts(Session &session)
{
    double slowest = 0;
    auto &model = session.letters();
    for (int column = 0; column < LetterTableModel::ColumnCount; ++column) {
        const double took = until(session, [&] { model.sort(column, Qt::AscendingOrder); });
        std::fprintf(stderr, "bench_letters: sort by %s: %.0f ms\n",
                     qPrintable(model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString()), took);
        slowest = std::max(slowest, took);
    }
    until(session, [&] { model.sort(LetterTableModel::FailedAt, Qt::DescendingOrder); });
    std::printf("sort_ms: %.0f\n", slowest);
}

void groups(Session &session)
{
    const std::atomic_bool cancelled = false;
    double slowest = 0;
    const LetterSnapshot snapshot{.letters = session.letters().store().snapshot()};
    for (const auto kind : {GroupBy::Kind::Signature, GroupBy::Kind::Queue, GroupBy::Kind::Group}) {
        const double took = bestOf(2, [&] {
            QElapsedTimer timer;
            timer.start();
            const auto found = groupLetters(snapshot, {.kind = kind}, *QThreadPool::globalInstance(), cancelled);
            return found ? double(timer.nsecsElapsed()) / 1e6 : 1e9;
        });
        std::fprintf(stderr, "bench_letters: groups of kind %d: %.0f ms\n", int(kind), took);
        slowest = std::max(slowest, took);
    }
    std::printf("group_ms: %.0f\n", slowest);
}

//! As a run takes them out: one, and some that lie apart.
void removals(LetterTableModel &model)
{
    for (const int count : {1, 1000}) {
        std::vector<LetterKey> keys;
        keys.reserve(count);
        for (int i = 0; i < count; ++i)
            keys.push_back(model.entry(i * 7 % model.rowCount()).key());
        bool removed = false;
        QTimer::singleShot(200, &model, [&] {
            model.removeLetters(keys);
            removed = true;
        });
        waitUntil([&] { return removed; });
    }
}

//! A “Send anyway” that is not ticked yet, or null.
QAbstractButton *openOverride(const QWidget &review)
{
    static const QRegularExpression name(u"^allow:"_s);
    const auto boxes = review.findChildren<QAbstractButton *>(name);
    const auto open = std::ranges::find_if_not(boxes, &QAbstractButton::isChecked);
    return open == boxes.end() ? nullptr : *open;
}

//! From selecting all until the question about them can be answered, and on until the first of them have gone.
bool plan(MainWindow &window, const LetterTableModel &model)
{
    constexpr int sent = 300;
    Stalls stalls;
    QElapsedTimer timer;
    timer.start();
    stalls.begin("plan");
    auto *table = window.findChild<LetterTableView *>();
    table->selectAll();
    const auto frozen = table->selectedLetters();
    std::printf("select_all_ms: %lld\n", timer.elapsed());
    auto *replay = window.findChild<QAction *>(u"actionReplay"_s);
    QTimer::singleShot(20, replay, &QAction::trigger);
    QPointer<QAbstractButton> button;
    const auto confirm
        = [&] { return button ? button : button = window.findChild<QAbstractButton *>(u"planConfirm"_s); };
    const auto canConfirm = [&] { return confirm() && confirm()->isEnabled(); };
    if (!waitUntil([&] { return canConfirm() || (confirm() && openOverride(*confirm()->window())); }))
        return false;
    std::printf("plan_ms: %lld\n", timer.restart());
    const bool isAllowed = waitUntil([&] { // the practice queues have several consumer groups
        QAbstractButton *sendAnyway = openOverride(*confirm()->window());
        if (sendAnyway)
            sendAnyway->click();
        return !sendAnyway && canConfirm();
    });
    stalls.end();
    if (!isAllowed)
        return false;
    timer.restart();
    stalls.begin("run");
    waitUntil([&] { // the question takes no answer before there was time to read it
        if (confirm())
            confirm()->click();
        return !confirm();
    });
    bool runs = waitUntil([&] { return model.total() < std::ssize(frozen); });
    std::printf("run_start_ms: %lld\n", timer.elapsed());
    if (auto *rest = window.findChild<QAbstractButton *>(u"runRest"_s))
        rest->click(); // no consumer runs, so pacing would wait
    runs = runs && waitUntil([&] { return model.total() < std::ssize(frozen) - sent; });
    stalls.end();
    std::printf("plan_stall_ms: %.0f\n", stalls.longest());
    return runs;
}

int wan(const QString &program, int letters)
{
    constexpr int latency = 50; // ms
    const Practice practice(program, letters);
    Window window;
    const auto fault = uR"({"fault":"slow","times":0,"delayMs":%1})"_s.arg(latency);
    const auto armed = timed(u"curl"_s, {u"--silent"_s, u"--data"_s, fault, practice.url() + u"/_practice/fault"_s});
    if (!armed.second.contains("armed"))
        return 1;
    const double curl = curlSeconds(practice.url(), letters, window.dir);
    Session *session = window.open(practice.url());
    const auto loaded = session ? load(*session, letters) : std::nullopt;
    if (!loaded || curl <= 0)
        return 1;
    std::printf("wan_load_s: %.2f\nwan_curl_s: %.2f\nwan_load_ratio: %.2f\n", loaded->seconds, curl,
                loaded->seconds / curl);
    return 0;
}

//! Makes up each page when it is asked for. No two letters share a string, as after parsing a response.
class HeaderBroker final : public Broker
{
public:
    explicit HeaderBroker(int letters)
        : m_letters(letters)
    {
        m_info.capabilities.marksDecrypted = true;
    }
    [[nodiscard]] qint64 bytes() const { return m_bytes; } //!< of the payloads and headers so far

    std::shared_ptr<LetterReader> read(LetterQuery, ReadAhead) override
    {
        return makeCursorReader(this, [this](const LetterCursor &cursor) { return page(cursor.offset); });
    }
    const BrokerInfo &info() const override { return m_info; }
    QCoro::Task<Result<BrokerInfo>> probe() override { co_return BrokerInfo(m_info); }
    QCoro::Task<Result<std::vector<Queue>>> queues() override { return missing<std::vector<Queue>>(); }
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override { return missing<std::vector<ConsumerGroup>>(); }
    QCoro::Task<Result<DeadLetter>> details(DeadLetter) override { return missing<DeadLetter>(); }
    QCoro::Task<Result<PushReceipt>> push(PushItem) override { return missing<PushReceipt>(); }
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override { return missing<std::vector<DepthReading>>(); }
    std::shared_ptr<Lease> lease() override
    {
        return makeDirectLease(this, [](const DeadLetter &) { return missing<RemoveReceipt>(); });
    }
    Permission addressable(const DeadLetter &) const override { return {}; }
    PayloadCheck payloadCheck() const override { return {}; }
    void close() override { }

private:
    template <typename T>
    static QCoro::Task<Result<T>> missing()
    {
        co_return fail(missingAbilityError());
    }

    QCoro::Task<Result<LetterPage>> page(qint64 offset)
    {
        LetterPage made{.total = m_letters};
        const auto end = std::min(offset + pageRows, m_letters);
        for (auto number = offset; number < end; ++number)
            made.letters.push_back(letter(number));
        if (end < m_letters)
            made.next = LetterCursor{.offset = end};
        co_return made;
    }

    QByteArray randomBytes(qsizetype count)
    {
        QByteArray random(count, '\0');
        std::ranges::generate(random, [this] { return char(m_random.generate()); });
        return random;
    }
    QByteArray uuid() { return QUuid::fromRfc4122(randomBytes(16)).toByteArray(QUuid::WithoutBraces); }

    DeadLetter letter(qint64 number)
    {
        const EpochMs failedAt = 1'800'000'000'000 - number * 40;
        const QByteArray start = R"({"orderId":)" + QByteArray::number(number) + R"(,"note":")";
        DeadLetter made{.rowId = QString::fromLatin1(uuid()),
                        .transactionId = u"order-%1"_s.arg(number),
                        .address = {.queue = "orders"_L1,
                                    .partition = QString::number(number % 16),
                                    .partitionId = QString::number(number % 16),
                                    .group = "billing"_L1},
                        .failedAt = failedAt,
                        .retries = 3,
                        .error = u"unknown payload version %1"_s.arg(number % 5),
                        .payload = Slice::of(start.leftJustified(payloadBytes - 2, 'x') + "\"}")};
        m_bytes += made.payload.size();
        const auto add = [&](QLatin1StringView name, QByteArray value) {
            m_bytes += name.size() + value.size();
            made.headers.push_back({.name = name, .value = std::move(value)});
        };
        add("content-type"_L1, "application/json");
        add("event-type"_L1, number % 3 ? "order.paid" : "order.cancelled");
        add("schema-version"_L1, QByteArray::number(number % 5));
        add("source-service"_L1, "checkout-" + QByteArray::number(number % 12));
        add("tenant-id"_L1, "tenant-" + QByteArray::number(m_random.bounded(2000)));
        add("x-retry-count"_L1, QByteArray::number(number % 4));
        add("correlation-id"_L1, uuid());
        add("idempotency-key"_L1, uuid());
        add("traceparent"_L1, "00-" + randomBytes(16).toHex() + '-' + randomBytes(8).toHex() + "-01");
        add("published-at"_L1, QByteArray::number(failedAt - 5000));
        return made;
    }

    BrokerInfo m_info;
    QRandomGenerator m_random{1};
    qint64 m_letters;
    qint64 m_bytes = 0;
};

int headers(int letters, std::optional<qint64> limit)
{
    HeaderBroker broker(letters);
    LetterTableModel model(QThreadPool::globalInstance());
    LetterLoader loader(model);
    loader.setBroker(&broker);
    loader.setMemoryLimit(limit.value_or(std::numeric_limits<qint64>::max()));
    const qint64 before = residentBytes();
    loader.load({});
    if (!waitUntil([&] { return loader.state() != LetterLoader::State::Loading && !model.isBusy(); }))
        return 1;
    const auto grown = double(residentBytes() - before);
    if (model.rowCount() != letters || model.entry(letters - 1).letter().headers.size() != 10)
        return 1;
    if (limit)
        std::printf("headers_limit_ratio: %.2f\n", grown / double(*limit));
    else
        std::printf("headers_rss_ratio: %.2f\n", grown / double(broker.bytes()));
    return loader.spillFailure().isEmpty() ? 0 : 1;
}

enum class Part : std::uint8_t
{
    Window,
    Load,
    List,
    Plan
};

int run(const QString &program, int letters, Part part)
{
    double tenth = 0;
    {
        const Practice practice(program, letters / 10);
        Window window;
        Session *session = window.open(practice.url());
        const auto loaded = session ? load(*session, letters / 10) : std::nullopt;
        if (!loaded)
            return 1;
        tenth = loaded->seconds;
    }
    const Practice practice(program, letters);
    Window window;
    const double curl = bestOf(2, [&] { return curlSeconds(practice.url(), letters, window.dir); });
    Session *session = window.open(practice.url());
    if (!session)
        return 1;
    Stalls stalls;
    const qint64 before = residentBytes();
    stalls.begin("load");
    const auto loaded = load(*session, letters);
    stalls.end();
    if (!loaded)
        return 1;
    const qint64 grown = residentBytes() - before;
    QElapsedTimer afterLoad;
    afterLoad.start();
    if (!waitUntil([&] {
            const auto all = session->index().history({});
            return all && all->count() >= letters;
        }))
        return 1;
    std::printf("causes_after_load_s: %.2f\n", double(afterLoad.elapsed()) / 1000);
    const QString file = window.dir.filePath(u"payloads"_s);
    const qint64 bytes = writePayloads(*session, file);
    std::printf("load_s: %.2f\nload_ratio: %.2f\ngrowth: %.2f\nfirst_rows_ms: %.0f\nrss_per_payload_byte: %.2f\n",
                loaded->seconds, loaded->seconds / curl, loaded->seconds / (10 * tenth), loaded->firstRows,
                double(grown) / double(bytes));
    std::fflush(stdout);
    if (part == Part::Load || part == Part::Plan)
        return part == Part::Load || plan(*window.window, session->letters()) ? 0 : 1;
    const int wrong = searches(*session, file, stalls);
    groups(*session);
    stalls.begin("sort");
    sorts(*session);
    stalls.end();
    if (part == Part::List)
        return wrong;
    stalls.begin("remove");
    removals(session->letters());
    stalls.end();
    std::printf("stall_ms: %.0f\nstall_cpu_ms: %.0f\n", stalls.longest(), stalls.longestCpu());
    return plan(*window.window, session->letters()) ? wrong : 1;
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    QStandardPaths::setTestModeEnabled(true);
    if (argc < 2)
        return 2;
    const auto program = QString::fromLocal8Bit(argv[1]);
    const int letters = argc > 2 ? QByteArray(argv[2]).toInt() : 1'000'000;
    const QByteArray part = argc > 3 ? argv[3] : "window";
    if (part == "load" || (part == "window" && qEnvironmentVariableIsSet("DLO_BENCH_LOAD_ONLY")))
        return run(program, letters, Part::Load);
    if (part == "window" || part == "plan")
        return run(program, letters, part == "plan" ? Part::Plan : Part::Window);
    if (part == "list")
        return run(program, letters, Part::List);
    if (part == "wan")
        return wan(program, letters / 10);
    if (part == "headers" || part == "limit")
        return headers(letters, part == "limit" ? std::optional(qint64(letters) * 512) : std::nullopt);
    std::fputs("bench_letters: the parts are window, load, list, plan, wan, headers and limit\n", stderr);
    return 2;
}
