// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskedmessage.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class MaskedRecordTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rulesReachTheValueOfARecordEnvelope();
    void encodedFormsOfAValueAreMasked();
};

void MaskedRecordTest::rulesReachTheValueOfARecordEnvelope()
{
    const QByteArray value = R"({"email":"eve@example.org","city":"Rome"})"_ba.toBase64();
    const DeadLetter letter{.error = u"no mailbox eve@example.org"_s,
                            .payload = Slice::of(R"({"k":null,"v":"VALUE"})"_ba.replace("VALUE", value))};
    const MaskedMessage inside = maskMessage(MaskRules({u"/email"_s}, {}), letter);
    QVERIFY(inside.payload.bytes.contains("Rome"));
    QVERIFY(!inside.payload.bytes.contains("eve@") && !inside.error.contains(u"eve@"));

    const QByteArray whole = maskMessage(MaskRules({u"/v"_s}, {}), letter).payload.bytes;
    QVERIFY(!whole.contains("Rome") && !whole.contains(value));
}

void MaskedRecordTest::encodedFormsOfAValueAreMasked()
{
    for (const QString &form : {u"eve%2540example.org"_s, u"eve%40example%2Eorg"_s, uR"(Jonas \\u00d6berg)"_s,
                                uR"(Jonas \xc3\x96berg)"_s, u"Jonas &#214;berg"_s, u"eve%40example.org"_s,
                                u"Jonas%20%C3%96berg"_s, u"Jonas+%c3%96berg"_s, u"Jonas \\u00D6berg"_s}) {
        const DeadLetter letter{.error = u"404 for ?q=%1&page=2"_s.arg(form),
                                .payload = Slice::of("{\"email\":\"eve@example.org\",\"name\":\"Jonas Öberg\"}"_ba)};
        QCOMPARE(maskMessage(MaskRules({u"/email"_s, u"/name"_s}, {}), letter).error,
                 u"404 for ?q=***MASKED***&page=2"_s);
    }
}

QTEST_GUILESS_MAIN(MaskedRecordTest)
#include "tst_maskedrecord.moc"
