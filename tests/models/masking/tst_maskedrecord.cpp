// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "masking/maskedmessage.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class MaskedRecordTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rulesReachTheValueOfARecordEnvelope();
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

QTEST_GUILESS_MAIN(MaskedRecordTest)
#include "tst_maskedrecord.moc"
