// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sha256.h"

#include <QCryptographicHash>
#include <QMessageAuthenticationCode>
#include <QTest>

using namespace dlo;

class TestSha256 : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachCallStartsAfresh()
    {
        const QByteArrayList texts{"first", QByteArray(), QByteArray(200, 'k'), "", "last"};
        for (const QByteArray &key : texts) {
            QCOMPARE(Sha256::hexOf(key), QCryptographicHash::hash(key, QCryptographicHash::Sha256).toHex());
            for (const QByteArray &text : texts)
                QCOMPARE(Sha256::hmac(key, {text}),
                         QMessageAuthenticationCode::hash(text, key, QCryptographicHash::Sha256));
        }
    }
};

QTEST_GUILESS_MAIN(TestSha256)
#include "tst_sha256.moc"
