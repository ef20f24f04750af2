// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/error.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class ErrorIdTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void textAndEnumeratorAreOneCode()
    {
        for (int at = 0; at < int(ErrorCode::Other); ++at) {
            const ErrorId parsed(codeName(ErrorCode(at)));
            QVERIFY(parsed == ErrorId(ErrorCode(at)) && parsed.brokerCode().isEmpty());
            QCOMPARE(parsed.text(), codeName(ErrorCode(at)));
        }
    }

    void aBrokersCodeIsKept()
    {
        const ErrorId code(u"rate_limited"_s);
        QVERIFY(code == ErrorCode::Other && !code.isEmpty() && ErrorId().isEmpty());
        QCOMPARE(code.text(), u"rate_limited"_s);
    }

    void familiesFollowTheNames()
    {
        for (int at = 0; at < int(ErrorCode::Other); ++at) {
            const auto code = ErrorCode(at);
            const QString name = codeName(code);
            QCOMPARE(isProxyCode(code), name.startsWith(u"proxy"));
            QCOMPARE(isProfilesCode(code), name.startsWith(u"profiles-"));
            QCOMPARE(isFileCode(code), name.startsWith(u"file-"));
            QCOMPARE(isPlanCode(code), name.startsWith(u"plan-"));
            QCOMPARE(isPlanFileAccessCode(code), name.startsWith(u"plan-file-"));
        }
    }
};

QTEST_GUILESS_MAIN(ErrorIdTest)
#include "tst_errorid.moc"
