// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/copycontents.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class CopyContentsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void tellsAnotherMessage_data();
    void tellsAnotherMessage();
};

void CopyContentsTest::tellsAnotherMessage_data()
{
    QTest::addColumn<QByteArray>("copyKey");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("payload");
    QTest::addColumn<bool>("isOther");
    const auto other = R"({"id":2,"qty":1,"name":"Müller"})"_ba;
    const auto same = R"({"id":1,"qty":2,"name":"Müller"})"_ba;
    const QByteArray none;
    QTest::newRow("another key and payload") << "k1"_ba << "k2"_ba << other << true;
    QTest::newRow("another key and kind") << "k1"_ba << "k2"_ba << "\x01\x02"_ba << true;
    QTest::newRow("the same key") << "k1"_ba << "k1"_ba << other << false;
    QTest::newRow("the same payload") << "k1"_ba << "k2"_ba << same << false;
    QTest::newRow("wrapped as text") << "k1"_ba << "k2"_ba
                                     << R"({"error":"x","value":"{\"id\":1,\"qty\":2,\"name\":\"M\\u00fcller\"}"})"_ba
                                     << false;
    QTest::newRow("wrapped and reordered")
        << "k1"_ba << "k2"_ba << R"({"error": "x", "value": {"name": "M\u00fcller", "qty": 2, "id": 1}})"_ba << false;
    QTest::newRow("wrapped in base64") << "k1"_ba << "k2"_ba << QByteArray(R"({"value":")" + same.toBase64() + "\"}")
                                       << false;
    QTest::newRow("no keys, the same kind") << none << none << other << true;
    QTest::newRow("no keys, another kind") << none << none << "failed"_ba << false;
    QTest::newRow("no keys, reprinted") << none << none << R"({"qty": 2, "id": 1, "name": "Müller"})"_ba << false;
    QTest::newRow("no keys, a counter") << none << none << R"({"id":1,"qty":3,"attempts":2})"_ba << false;
}

void CopyContentsTest::tellsAnotherMessage()
{
    QFETCH(const QByteArray, copyKey);
    QFETCH(const QByteArray, key);
    QFETCH(const QByteArray, payload);
    const auto sent = R"({"id":1,"qty":2,"name":"Müller"})"_ba;
    CopyContents contents;
    contents.add({.key = copyKey}, sent, sent);
    QTEST(contents.isOtherMessage({.key = key}, payload, payload), "isOther");
}

QTEST_GUILESS_MAIN(CopyContentsTest)
#include "tst_copycontents.moc"
