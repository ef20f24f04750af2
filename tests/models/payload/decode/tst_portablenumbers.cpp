// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/decode/binaryjson.h"
#include "payload/decode/decimal128.h"

#include <QTest>

#include <bit>

//! The number conversions that avoid compiler extensions and from_chars for double.
class TestPortableNumbers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void doublesKeepEveryBit_data()
    {
        QTest::addColumn<quint64>("bits");
        QTest::newRow("0.1") << Q_UINT64_C(0x3fb999999999999a);
        QTest::newRow("-0.0") << Q_UINT64_C(0x8000000000000000);
        QTest::newRow("5e-324") << Q_UINT64_C(1);
        QTest::newRow("1.7976931348623157e308") << Q_UINT64_C(0x7fefffffffffffff);
        QTest::newRow("Infinity") << Q_UINT64_C(0x7ff0000000000000);
        QTest::newRow("-Infinity") << Q_UINT64_C(0xfff0000000000000);
        QTest::newRow("nan") << Q_UINT64_C(0x7ff8000000000000);
    }

    void doublesKeepEveryBit()
    {
        QFETCH(quint64, bits);
        const auto value = dlo::codec::toDouble(QTest::currentDataTag());
        QVERIFY(value);
        QCOMPARE(std::bit_cast<quint64>(*value), bits);
    }

    void otherTextIsNoDouble()
    {
        for (const char *text : {"", "-", "+1", " 1", "1 ", "1,5", "1e", "0x10", "1e309", "1e-400", "infinite"})
            QVERIFY2(!dlo::codec::toDouble(text), text);
    }

    void decimalsCarryAcrossAllParts_data()
    {
        QTest::addColumn<quint64>("high");
        QTest::addColumn<quint64>("low");
        QTest::newRow("4294967296") << Q_UINT64_C(0x3040000000000000) << Q_UINT64_C(0x100000000);
        QTest::newRow("18446744073709551616") << Q_UINT64_C(0x3040000000000001) << Q_UINT64_C(0);
        QTest::newRow("79228162514264337593543950336") << Q_UINT64_C(0x3040000100000000) << Q_UINT64_C(0);
        QTest::newRow("9999999999999999999999999999999999")
            << Q_UINT64_C(0x3041ed09bead87c0) << Q_UINT64_C(0x378d8e63ffffffff);
    }

    void decimalsCarryAcrossAllParts()
    {
        QFETCH(quint64, high);
        QFETCH(quint64, low);
        const QByteArray text = QTest::currentDataTag();
        const auto value = dlo::codec::decimalFromText(text);
        QVERIFY(value);
        QCOMPARE(value->high, high);
        QCOMPARE(value->low, low);
        QCOMPARE(dlo::codec::decimalText(*value).value_or(QByteArray()), text);
    }
};

QTEST_GUILESS_MAIN(TestPortableNumbers)
#include "tst_portablenumbers.moc"
