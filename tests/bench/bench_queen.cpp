// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// bench_queen URL QUEUE ROWS: loads a queue of the real Queen into the table, and has curl fetch the same pages.

#include "benchtools.h"
#include "brokers/broker.h"
#include "brokers/brokerregistry.h"
#include "messages/list/letterloader.h"
#include "messages/list/lettertablemodel.h"

#include <QCoreApplication>
#include <QProcess>
#include <QThreadPool>

#include <cstdio>

using namespace dlo;
using namespace dlo::bench;
using namespace Qt::StringLiterals;

namespace {

double secondsWithCurl(const QList<QUrl> &pages, int connections)
{
    QStringList arguments{u"--silent"_s,
                          u"--no-progress-meter"_s,
                          u"--fail"_s,
                          u"--noproxy"_s,
                          u"*"_s,
                          u"--parallel"_s,
                          u"--parallel-immediate"_s,
                          u"--parallel-max"_s,
                          QString::number(connections)};
    for (const QUrl &page : pages)
        arguments << u"--output"_s << QProcess::nullDevice() << page.toString(QUrl::FullyEncoded);
    return secondsOf([&] { require(QProcess::execute(u"curl"_s, arguments) == 0, "curl"); });
}

} // namespace

int main(int argc, char **argv)
{
    constexpr int turns = 3;
    constexpr int connections = 4; // as many as the program uses
    const QCoreApplication app(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const auto made = makeBroker({.kind = u"queen"_s, .url = QUrl(arguments.value(1))});
    require(made && await((*made)->probe()), "connecting");
    QList<QUrl> pages;
    QObject::connect(made->get(), &Broker::exchanged, [&pages](const HttpExchange &exchange) {
        if (exchange.receivedPreview.contains("transactionId")) // not a request beyond the end
            pages.append(exchange.url);
    });

    double ours = 0;
    double peer = 0;
    for (int turn = 0; turn < turns; ++turn) {
        pages.clear();
        LetterTableModel model(QThreadPool::globalInstance());
        LetterLoader loader(model);
        loader.setBroker(made->get());
        ours += secondsOf([&] {
            loader.load({.queue = arguments.value(2)});
            waitUntil([&] { return loader.state() != LetterLoader::State::Loading && !model.isBusy(); });
        });
        require(model.rowCount() == arguments.value(3).toInt(), "listing every dead letter");
        peer += secondsWithCurl(pages, connections);
    }
    std::printf("queen_load_pages: %d\nqueen_load_s: %.2f\nqueen_load_peer_s: %.2f\nqueen_load_ratio: %.2f\n",
                int(pages.size()), ours / turns, peer / turns, ours / peer);
    return 0;
}
