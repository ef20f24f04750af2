// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The window's search of 100,000 messages of 1 KB through the example codec, beside piping them through it.

#include "benchtools.h"
#include "brokers/broker.h"
#include "brokers/brokerregistry.h"
#include "payload/chain/queuedecoders.h"
#include "messages/list/lettertablemodel.h"
#include "redrive/republishrules.h"

#include <QTemporaryDir>

#include <cstdio>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::bench;

namespace {

constexpr int messages = 100'000;

void writeFile(const QString &name, const QByteArray &bytes)
{
    QFile file(name);
    require(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size(), "writing");
}

//! Also writes the requests that decode them to \a requestFile.
std::vector<DeadLetter> encryptedLetters(const CodecCommand &command, const QString &requestFile)
{
    CodecProcess codec(command);
    std::vector<DeadLetter> letters;
    QByteArray requests;
    for (int i = 0; i < messages; ++i) {
        const QByteArray json = R"({"id":)" + QByteArray::number(i) + R"(,"note":")" + QByteArray(1000, 'x') + R"("})";
        const auto answer = codec.ask({json, {}, QByteArrayView()});
        require(answer && !answer->error, "the example codec, which needs Python's cryptography,");
        requests += CodecRequest{answer->payload}.toLine(i);
        letters.push_back(
            {.rowId = QString::number(i), .address = {.queue = u"orders"_s}, .payload = Slice::of(answer->payload)});
    }
    writeFile(requestFile, requests);
    return letters;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QTemporaryDir folder;
    const QString requestFile = folder.filePath(u"requests"_s);
    writeFile(folder.filePath(u"key"_s), QByteArray(32, 'k').toBase64());
    const CodecCommand command{{u"python3"_s, QCoreApplication::arguments().value(1), folder.filePath(u"key"_s)}};
    const auto broker = makeBroker({.kind = u"queen"_s, .url = QUrl(u"http://localhost"_s)}); // never connects
    require(broker.has_value(), "making a broker");
    (*broker)->setDecoders(std::make_shared<QueueDecoders>(folder.filePath(u"journal"_s), QString(), nullptr));
    require((*broker)->decoders()->save(u"orders"_s, {{DecoderId::Codec}, command}).has_value(), "saving");
    LetterTableModel model(nullptr);
    model.setDecoder(MessageDecoder::of(broker->get()));
    model.append(encryptedLetters(command, requestFile));
    waitUntil([&model] { return !model.isBusy(); });

    const double piped = secondsOf([&] {
        QProcess codec;
        codec.setStandardInputFile(requestFile);
        codec.setStandardOutputFile(QProcess::nullDevice());
        codec.start(command.words.first(), command.words.mid(1));
        require(codec.waitForFinished(-1) && codec.exitCode() == 0, "piping");
    });
    qint64 stall = 0;
    const double searched = secondsOf([&] {
        QElapsedTimer turn;
        turn.start();
        model.setFilter(u"/id = 99999"_s);
        waitUntil([&] {
            stall = std::max(stall, turn.restart());
            return !model.isBusy();
        });
    });
    require(model.rowCount() == 1, "searching");
    std::printf("codec_pipe_ms: %.0f\ncodec_search_ms: %.0f\ncodec_search_ratio: %.2f\ncodec_stall_ms: %lld\n",
                piped * 1000, searched * 1000, searched / piped, stall);
}
