// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/boundedlines.h"

#include <QBuffer>
#include <QTest>

using namespace dlo;

class TestBoundedLines : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theFirstLineEndDecides_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArrayList>("expected");
        const auto row = [](const char *name, const QByteArray &text, const QByteArrayList &lines) {
            QTest::newRow(name) << text << lines;
        };
        row("CR", "a\rb\r\rc", {"a", "b", "", "c"});
        row("one line with CR", "a\r", {"a"});
        row("CRLF converted twice", "a\r\r\nb\r\r\n", {"a", "b"});
        row("CR inside a later line", "a\nb\rc\n", {"a", "b\rc"});
        const QByteArray first(qsizetype(256) * 1024 - 1, 'a'); // its CR is the last byte of the first read
        row("CR at the end of a read", first + "\rb\r", {first, "b"});
        row("CRLF across two reads", first + "\r\nb\r\n", {first, "b"});
        row("CR in the second read", first + "aa\rb", {first + "aa", "b"});
    }
    void theFirstLineEndDecides()
    {
        QFETCH(QByteArray, text);
        QBuffer device(&text);
        QVERIFY(device.open(QIODevice::ReadOnly));
        BoundedLines lines(device);
        QByteArrayList read;
        while (const auto line = lines.next(text.size())) {
            read << line->bytes.toByteArray();
            QCOMPARE(text.mid(line->offset, line->size), read.constLast());
        }
        QTEST(read, "expected");
    }
};

QTEST_GUILESS_MAIN(TestBoundedLines)
#include "tst_boundedlines.moc"
