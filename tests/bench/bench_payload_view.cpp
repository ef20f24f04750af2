// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Of the payload panel as it is in the window. open_5mb_line_ms: from the wish to show a JSON text of 5 MB in a single
// line until it is painted. open_100mb_ratio: the same of 100 MB divided by the time to read the file.
// rss_per_payload_byte: resident memory while that is open, the answer of the broker that it is a part of included.
// completion_*_ms: from the request at the end of a payload until the suggestions are painted, beside the time in which
// QJsonDocument parses that payload. Medians.

#include "views/editor/text/largetextview.h"
#include "views/editor/payload/completionlist.h"
#include "views/editor/payload/editorassistant.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFile>
#include <QJsonDocument>
#include <QTemporaryDir>
#include <QThreadPool>
#include <QTimer>

#include <algorithm>
#include <cstdio>
#include <functional>
#include <unistd.h>
#include <vector>

#include <malloc.h>

using namespace Qt::StringLiterals;

namespace {

constexpr int rounds = 9;

double median(std::vector<double> values)
{
    std::ranges::sort(values);
    return values[values.size() / 2];
}

QByteArray orders(qsizetype atLeast)
{
    QByteArray text("[");
    for (int i = 0; text.size() < atLeast; ++i) {
        const auto number = QByteArray::number(i);
        text += (i == 0 ? "" : ",") + QByteArray("{\"orderId\":") + number + R"(,"customer":{"id":"C-)" + number
            + R"(","name":"Zoë Kowalski"},"total":1234.50,"lines":[{"sku":"SKU-1","quantity":3,"price":0.1000},)"
              R"({"sku":"SKU-2","quantity":1,"price":12e3}],"note":null,"paid":false})";
    }
    return text + ']';
}

double residentBytes()
{
    QFile file(u"/proc/self/statm"_s);
    if (!file.open(QIODevice::ReadOnly))
        return 0;
    return file.readAll().split(' ').value(1).toDouble() * double(sysconf(_SC_PAGESIZE));
}

//! A letter whose payload is a part of the broker's answer, as it is read.
dlo::DeadLetter letterWith(const QByteArray &payload)
{
    dlo::DeadLetter letter;
    const QByteArray before("{\"payload\":");
    const auto page = std::make_shared<const QByteArray>(before + payload + '}');
    letter.payload = dlo::Slice(page, before.size(), payload.size());
    return letter;
}

class Screen : public QObject
{
public:
    Screen()
    {
        m_panel.resize(900, 700);
        m_panel.show();
        qApp->installEventFilter(this);
        turn(200);
    }

    [[nodiscard]] double openMs(const dlo::DeadLetter &letter)
    {
        m_panel.clear();
        settle();
        QElapsedTimer timer;
        timer.start();
        m_panel.showPayload(letter, false);
        return painted(timer);
    }
    [[nodiscard]] double completionMs(const dlo::FieldAdvisor &advisor)
    {
        dlo::PayloadEditor *editor = m_panel.editor();
        editor->goTo(editor->toPlainText().lastIndexOf(u"false"));
        settle();
        m_assistant.setAdvisor(advisor);
        m_awaitsList = true;
        QElapsedTimer timer;
        timer.start();
        Q_EMIT editor->completionRequested();
        const double ms = painted(timer);
        m_awaitsList = false;
        editor->goTo(0); // closes the list
        return ms;
    }
    void settle()
    {
        do {
            QThreadPool::globalInstance()->waitForDone();
            turn(50);
        } while (m_panel.isLoading() || !m_panel.views()->isComposedCurrent());
        turn(400);
        QThreadPool::globalInstance()->waitForDone();
        turn(20);
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && m_loop
            && (m_awaitsList ? qobject_cast<dlo::CompletionList *>(watched->parent()) != nullptr
                             : hasText(watched->parent())))
            QTimer::singleShot(0, m_loop, &QEventLoop::quit); // when it is on the screen
        return false;
    }

private:
    [[nodiscard]] static bool hasText(QObject *view)
    {
        if (const auto *large = qobject_cast<dlo::LargeTextView *>(view))
            return large->bytes().size() > 0;
        if (const auto *editor = qobject_cast<dlo::PayloadEditor *>(view))
            return editor->document()->characterCount() > 1;
        return false;
    }
    [[nodiscard]] double painted(const QElapsedTimer &timer)
    {
        QEventLoop loop;
        m_loop = &loop;
        loop.exec();
        m_loop = nullptr;
        return double(timer.nsecsElapsed()) / 1e6;
    }
    static void turn(int ms)
    {
        QEventLoop loop;
        QTimer::singleShot(ms, &loop, &QEventLoop::quit);
        loop.exec();
    }

    dlo::PayloadPanel m_panel;
    dlo::EditorAssistant m_assistant{*m_panel.editor()};
    QEventLoop *m_loop = nullptr;
    bool m_awaitsList = false;
};

void measureLine(Screen &screen)
{
    const auto letter = letterWith(orders(5'000'000));
    std::vector<double> opened;
    for (int i = 0; i < rounds; ++i)
        opened.push_back(screen.openMs(letter));
    std::printf("open_5mb_line_ms: %.1f\n", median(opened));
    screen.settle();
}

void measureCompletion(Screen &screen, int kilobytes)
{
    const QByteArray payload = QJsonDocument::fromJson(orders(qsizetype(kilobytes) * 1000)).toJson();
    const auto healthy
        = dlo::Expectations::of(dlo::Expectations::Source::Processed, QByteArrayList(20, orders(1000)), {});
    const dlo::FieldAdvisor advisor({}, healthy, payload, {});
    std::ignore = screen.openMs(letterWith(payload));
    screen.settle();
    std::vector<double> completed;
    std::vector<double> parsed;
    for (int i = 0; i < rounds; ++i) {
        completed.push_back(screen.completionMs(advisor));
        QElapsedTimer timer;
        timer.start();
        std::ignore = QJsonDocument::fromJson(payload);
        parsed.push_back(double(timer.nsecsElapsed()) / 1e6);
    }
    std::printf("completion_%dkb_ms: %.1f\n", kilobytes, median(completed));
    std::printf("completion_%dkb_peer_ms: %.2f\n", kilobytes, median(parsed));
}

bool measureLarge(Screen &screen)
{
    const QTemporaryDir folder;
    const auto path = folder.filePath(u"payload.json"_s);
    {
        QFile file(path);
        const auto payload = orders(100'000'000);
        if (!file.open(QIODevice::WriteOnly) || file.write(payload) != payload.size())
            return false;
    }
    malloc_trim(0);
    const auto before = residentBytes();
    std::vector<double> read;
    std::vector<double> opened;
    dlo::DeadLetter letter;
    for (int i = 0; i < rounds; ++i) {
        letter = {};
        QElapsedTimer timer;
        timer.start();
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly))
            return false;
        const auto payload = file.readAll();
        read.push_back(double(timer.nsecsElapsed()) / 1e6);
        letter = letterWith(payload);
        opened.push_back(screen.openMs(letter));
    }
    screen.settle();
    const auto size = double(letter.payload.size());
    const auto open = residentBytes() - before;
    std::printf("open_100mb_ms: %.0f\nread_100mb_ms: %.0f\n", median(opened), median(read));
    std::printf("open_100mb_ratio: %.2f\n", median(opened) / median(read));
    std::printf("rss_per_payload_byte: %.2f\n", open / size);
    return true;
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication app(argc, argv);
    Screen screen;
    measureLine(screen);
    measureCompletion(screen, 1);
    measureCompletion(screen, 1000);
    if (!measureLarge(screen)) {
        std::fputs("bench_payload_view: 100 MB could not be written and read\n", stderr);
        return 1;
    }
    return 0;
}
