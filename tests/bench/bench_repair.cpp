// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// bench_repair PROGRAM [MESSAGES]: fix_ratio, diagnose_growth, cause_ratio and suggestion_ms for MESSAGES (100,000) of
// 1 KB. docs/development/performance.md has the method.

#include "benchtools.h"

#include "application.h"
#include "payload/fix/change.h"
#include "base/core/language.h"
#include "practice/fulfilmentorders.h"
#include "practice/jsondoc.h"
#include "practice/jsonout.h"
#include "practice/practicebroker.h"
#include "practice/rules.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "tour/driver.h"
#include "views/window/mainwindow.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QThreadPool>
#include <QTimeZone>

#include <array>
#include <cstdio>
#include <numeric>

using namespace dlo;
using namespace dlo::bench;
using namespace Qt::StringLiterals;

namespace {

constexpr int payloadBytes = 1024;

enum class Faults : std::uint8_t
{
    None,
    Date,
    Three
};

//! About 1 KB in 55 values.
QByteArray order(int number, Faults faults)
{
    QByteArray time
        = QDateTime::fromSecsSinceEpoch(1'790'000'000 + number, QTimeZone::UTC).toString(Qt::ISODate).toLatin1();
    if (faults != Faults::None)
        time.replace('T', ' ').replace('Z', " UTC");
    practice::ArrayWriter items;
    for (int line = 0; line < 5; ++line) {
        const QByteArray quantity = QByteArray::number((number + line) % 9 + 1);
        const int article = 1000 + (number * 7 + line) % 9000;
        practice::ObjectWriter item(false);
        item.number("line", line).text("sku", "SKU-" + QByteArray::number(article));
        item.raw("quantity", faults == Faults::Three ? practice::quoted(quantity) : quantity);
        item.text("name", "Oak shelf, 80 cm, two brackets").number("priceCents", article).number("taxPercent", 19);
        items.add(item.number("grams", article / 2).text("depot", "north").flag("fragile", line == 2).null("note"));
    }
    practice::ObjectWriter out(false);
    out.text("orderId", "ORD-" + QByteArray::number(number));
    out.text("customerId", "CUS-" + QByteArray::number(100'000 + number * 13 % 900'000));
    if (faults == Faults::Three)
        out.text("traceId", QByteArray::number(number, 16));
    out.text("status", "PAID").text("placedAt", time).number("totalCents", 1000 + number % 90'000);
    return out.raw("items", items.take()).take();
}

void writeLines(const QString &path, int count, const std::function<QByteArray(int)> &line)
{
    QFile file(path);
    require(file.open(QIODevice::WriteOnly), "creating a file");
    for (int number = 0; number < count; ++number)
        require(file.write(line(number) + '\n') > 0, "writing a file");
}

//! Each line must give the healthy order, byte for byte.
void requireRepaired(const QString &path, int count,
                     const std::function<QByteArray(const QByteArray &)> &payloadOf = std::identity())
{
    QFile file(path);
    require(file.open(QIODevice::ReadOnly), "opening the results");
    for (int number = 0; number < count; ++number) {
        const QByteArray line = file.readLine().trimmed();
        if (payloadOf(line) != order(number, Faults::None))
            qFatal("bench: wrong result in line %d of %s: %s", number + 1, qPrintable(path), line.constData());
    }
    require(file.atEnd(), "counting the results");
}

double medianSeconds(const std::function<void()> &work)
{
    std::array seconds{secondsOf(work), secondsOf(work), secondsOf(work)};
    std::ranges::sort(seconds);
    return seconds[1];
}

void execute(const QString &program, const QStringList &arguments, const QString &output)
{
    QProcess process;
    QProcessEnvironment environment; // without the user's settings and journal
    environment.insert(u"HOME"_s, QFileInfo(output).path());
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s);
    process.setProcessEnvironment(environment);
    process.setStandardOutputFile(output);
    process.start(program, arguments);
    if (!process.waitForFinished(600'000) || process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        qFatal("bench: %s failed: %s", qPrintable(program), process.readAllStandardError().constData());
}

void measureFix(int count)
{
    const QTemporaryDir dir;
    const QString input = dir.filePath(u"input"_s);
    writeLines(input, count, [](int number) { return order(number, Faults::Three); });
    using To = step::Convert::To;
    const auto change = Change::of({.steps = {step::Convert{.place = u"/placedAt"_s,
                                                            .to = To::Date,
                                                            .fromFormat = u"yyyy-MM-dd HH:mm:ss 'UTC'"_s,
                                                            .toFormat = u"iso"_s,
                                                            .zone = u"UTC"_s},
                                              step::Convert{.place = u"/items/*/quantity"_s, .to = To::Number},
                                              step::Remove{.place = u"/traceId"_s}}});
    require(change.has_value(), "making the fix");
    const double ours = medianSeconds([&] {
        QFile file(input);
        require(file.open(QIODevice::ReadOnly), "opening the messages");
        writeLines(dir.filePath(u"ours"_s), count,
                   [&](int) { return change->apply(file.readLine().trimmed()).value_or(Changed()).bytes; });
    });
    requireRepaired(dir.filePath(u"ours"_s), count);
    const auto filter
        = u".placedAt |= (strptime(\"%Y-%m-%d %H:%M:%S UTC\") | todate) | .items[].quantity |= tonumber | del(.traceId)"_s;
    const double jq = medianSeconds([&] { execute(u"jq"_s, {u"-c"_s, filter, input}, dir.filePath(u"jq"_s)); });
    requireRepaired(dir.filePath(u"jq"_s), count);
    std::printf("fix_message_bytes: %lld\nfix_s: %.2f\nfix_jq_s: %.2f\nfix_ratio: %.2f\n",
                QFileInfo(input).size() / count, ours, jq, ours / jq);
}

//! A line of kcat -J.
QByteArray deadRecord(int number)
{
    const QByteArray payload = order(number, Faults::Date);
    const QByteArray error = practice::problemOf(practice::fulfilment::queue, practice::fulfilment::group, payload);
    practice::ObjectWriter record(false);
    record.text("topic", "orders-dlt").number("partition", 0).number("offset", number).text("tstype", "create");
    record.number("ts", 1'790'000'000'000 + number).number("broker", 1);
    record.raw("headers",
               R"(["kafka_dlt-original-topic","orders","kafka_dlt-exception-message",)" + practice::quoted(error)
                   + ']');
    return record.text("key", QByteArray::number(number)).text("payload", payload).take();
}

double diagnoseSeconds(const QString &program, int count)
{
    const QTemporaryDir dir;
    const QString dump = dir.filePath(u"dump.json"_s);
    const QString healthy = dir.filePath(u"healthy.json"_s);
    const QString output = dir.filePath(u"diagnosis"_s);
    writeLines(dump, count, deadRecord);
    writeLines(healthy, 50, [](int number) { return order(number * 1999, Faults::None); });
    const double seconds = secondsOf([&] {
        execute(program, {u"diagnose"_s, u"--json"_s, u"--from-file"_s, dump, u"--healthy"_s, healthy}, output);
    });
    requireRepaired(output, count, [](const QByteArray &line) {
        const auto row = practice::JsonDoc::parse(line, practice::JsonDoc::Rules::Verbatim);
        return row ? row->root()["repaired"].text() : QByteArray();
    });
    return seconds;
}

void measureDiagnose(const QString &program, int count)
{
    const double tenth = diagnoseSeconds(program, count / 10);
    const double all = diagnoseSeconds(program, count);
    std::printf("diagnose_tenth_s: %.2f\ndiagnose_s: %.2f\ndiagnose_growth: %.2f\n", tenth, all, all / tenth / 10);
}

//! A line of kcat -J as Spring Kafka leaves it, with one of four causes. No two stack traces are equal.
QByteArray tracedRecord(int number)
{
    constexpr qsizetype traceBytes = 4096;
    const QByteArray id = "ORD-" + QByteArray::number(number);
    const std::array<QByteArray, 4> roots{
        "java.net.SocketTimeoutException: Read timed out after " + QByteArray::number(30'000 + number) + "ms",
        "org.springframework.web.client.HttpClientErrorException$Gone: 410 Gone on GET /orders/" + id,
        "java.util.NoSuchElementException: No value present",
        "org.postgresql.util.PSQLException: ERROR: duplicate key value violates unique constraint \"orders_pkey\"\n  "
        "Detail: Key (id)=("
            + id + ") already exists."};
    const QByteArray message = "Listener failed; Failed to process order " + id;
    const QByteArray end = "Caused by: com.shop.OrderException: Failed to process order " + id
        + "\n\tat com.shop.OrderListener.handle(OrderListener.java:31)\n\t... 40 more\nCaused by: "
        + roots[size_t(number) % roots.size()]
        + "\n\tat java.base/java.util.Optional.get(Optional.java:143)\n\tat "
          "com.shop.Labels.print(Labels.java:58)\n\t... 41 more\n";
    QByteArray trace = "org.springframework.kafka.listener.ListenerExecutionFailedException: " + message + '\n';
    for (int line = 100; trace.size() + end.size() < traceBytes; ++line)
        trace += "\tat "
                 "org.springframework.kafka.listener.KafkaMessageListenerContainer.invoke("
                 "KafkaMessageListenerContainer.java:"
            + QByteArray::number(line) + ")\n";
    practice::ObjectWriter record(false);
    record.text("topic", "orders-dlt").number("partition", 0).number("offset", number).text("tstype", "create");
    record.number("ts", 1'790'000'000'000 + number).number("broker", 1);
    record.raw("headers",
               R"(["kafka_dlt-original-topic","orders","kafka_dlt-exception-message",)" + practice::quoted(message)
                   + R"(,"kafka_dlt-exception-stacktrace",)" + practice::quoted(trace + end) + ']');
    return record.text("key", QByteArray::number(number)).text("payload", order(number, Faults::None)).take();
}

void measureCauses(const QString &program, int count)
{
    const QTemporaryDir dir;
    const QString dump = dir.filePath(u"dump.json"_s);
    QFile output(dir.filePath(u"output"_s));
    writeLines(dump, count, tracedRecord);
    const double jq = medianSeconds([&] { execute(u"jq"_s, {u"-c"_s, u"."_s, dump}, output.fileName()); });
    const double ours = medianSeconds(
        [&] { execute(program, {u"diagnose"_s, u"--json"_s, u"--from-file"_s, dump}, output.fileName()); });
    require(output.open(QIODevice::ReadOnly), "opening the results");
    QHash<QByteArray, int> causes;
    while (const auto row = practice::JsonDoc::parse(output.readLine().trimmed(), practice::JsonDoc::Rules::Verbatim))
        ++causes[row->root()["cause"].text()];
    require(causes.size() == 4 && std::reduce(causes.cbegin(), causes.cend()) == count, "finding the four causes");
    std::printf("cause_s: %.2f\ncause_jq_s: %.2f\ncause_ratio: %.2f\n", ours, jq, ours / jq);
}

void measureSuggestion(int count)
{
    using tour::Driver;
    practice::PracticeBroker broker(
        {.letters = count, .payloadBytes = payloadBytes, .consumers = false, .fulfilmentLetters = count});
    require(broker.start(), "starting the practice broker");
    const QTemporaryDir dir;
    Application office({.config = dir.path(), .data = dir.path()}, std::make_unique<MemorySecretStore>(), {});
    office.window().resize(1366, 768);
    office.window().show();
    const Driver driver(office.window(), dir.path());
    const QString id = u"bench"_s;
    require(office.workspace().profiles().put({.id = id, .name = id, .url = broker.url()}).has_value(), "connecting");
    office.workspace().open(id, {}, false);

    const QLatin1StringView queue(practice::fulfilment::queue);
    auto *tree = office.window().findChild<QAbstractItemView *>("connectionTree"_L1);
    const auto row = [&] { return Driver::rowWith(tree, queue, tree->model()->index(0, 0)); };
    waitUntil([&] { return tree->isVisible() && row().isValid(); });
    tree->setCurrentIndex(row());
    const LetterLoader &loader = office.workspace().session(id)->loader();
    waitUntil([&] {
        return loader.query().queue == queue && loader.state() == LetterLoader::State::Complete
            && driver.text("groupsAmount").contains(u" %L1 messages"_s.arg(count))
            && QThreadPool::globalInstance()->activeThreadCount() == 0;
    });

    auto *causes = driver.shown<QAbstractItemView>("groupsTable");
    double slowest = 0;
    double slowestCount = 0;
    for (const QString &field : {u"/placedAt"_s, u"/quantity"_s}) {
        office.window().showPane(Pane::Causes);
        const QModelIndex cause = Driver::rowWith(causes, field, {});
        require(cause.isValid(), "finding the cause");
        const double shown = secondsOf([&] {
            Driver::click(*causes, cause);
            waitUntil([&] { return driver.text("fixTitle").contains(field); });
            driver.shown("fixCard")->repaint();
        });
        const auto all = [&] { return u" %L1…"_s.arg(office.workspace().session(id)->letters().rowCount()); };
        const double counted
            = secondsOf([&] { waitUntil([&] { return driver.text("fixReviewAll").endsWith(all()); }); });
        slowest = std::max(slowest, shown);
        slowestCount = std::max(slowestCount, shown + counted);
    }
    std::printf("suggestion_ms: %.0f\nsuggestion_count_ms: %.0f\n", slowest * 1000, slowestCount * 1000);
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    language::installEnglishPlurals();
    QStandardPaths::setTestModeEnabled(true);
    const int count = argc > 2 ? QByteArray(argv[2]).toInt() : 100'000;
    if (argc < 2 || count < 100 || count > 10'000'000) {
        std::fputs("usage: bench_repair PROGRAM [MESSAGES, from 100 to 10000000]\n", stderr);
        return 2;
    }
    std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ);
    measureFix(count);
    measureDiagnose(QString::fromLocal8Bit(argv[1]), count);
    measureCauses(QString::fromLocal8Bit(argv[1]), count);
    measureSuggestion(count);
    return 0;
}
