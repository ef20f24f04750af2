// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/errorcode.h"

#include <QTest>

using namespace dlo;

class ErrorCodeTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsThePublishedNames()
    {
        QStringList missing
            = QString::fromLatin1(
                  "account-unknown alert-rule alert-rules-left-out alert-rules-newer alert-rules-not-saved "
                  "alert-rules-unreadable bad-option bad-proxy bad-token being-purged blank-partition busy "
                  "cannot-be-addressed change-decrypted character-not-allowed claimed command-crash command-exit "
                  "command-many command-refused command-start command-time decompression delayed "
                  "depth-history-corrupt depth-history-foreign depth-history-locked depth-history-newer "
                  "depth-history-waits draft-too-large drafts-corrupt drafts-foreign drafts-full drafts-in-use "
                  "drafts-newer empty-name empty-payload endless-pages fifo-needs-group file-content file-empty "
                  "file-encoding file-exists file-is-folder file-not-read file-not-written file-too-large "
                  "fix-not-found "
                  "head-too-large header-name-empty header-name-invalid "
                  "header-name-not-of-type header-name-repeated header-name-reserved header-name-too-long "
                  "header-type-unknown header-value-empty header-value-not-boolean header-value-not-integer "
                  "header-value-not-json header-value-not-number header-value-not-of-type header-value-not-text "
                  "header-value-null header-value-too-long headers-not-carried headers-too-large headers-too-many "
                  "held-by-another html in-flight-limit in-retry-queue invalid-json invalid-utf8 journal "
                  "journal-corrupt journal-foreign journal-gone journal-in-use journal-newer journal-older "
                  "journal-works kafka-destination-partition key-empty key-known key-length key-name-empty "
                  "key-name-long key-name-taken key-not-hex keychain-denied lease-lost letter-too-large list-too-long "
                  "live-queue lone-surrogate no-dead-letter-queue no-draft no-keychain no-queue not-attributed "
                  "not-consumed not-reached not-received not-seen notes-unreadable nul-character number-overflow "
                  "order-in-doubt other-account own-dead-letter-queue payloads-not-read plan-change plan-damaged "
                  "plan-empty plan-file plan-file-changed plan-file-in-use plan-file-not-read plan-foreign "
                  "plan-incomplete plan-letters-file plan-line-too-long plan-missing-member plan-newer plan-too-large "
                  "plan-too-many-letters plan-unknown-member plan-wrong-member profiles-faulty profiles-not-saved "
                  "profiles-unreadable proxy proxy-authentication proxy-not-found proxy-refused proxy-timeout "
                  "proxy-tunnel queue-role-unknown queue-type-mismatch queue-url-other-server reading-moves-letters "
                  "receive-count receive-response-lost redirect-refused run-not-kept settled tls-file too-deep "
                  "too-large too-many-keys too-many-redirects too-many-references too-many-rules unknown-queue "
                  "unknown-settings webhook-keychain webhook-many webhook-not-migrated webhook-not-saved "
                  "webhook-refused webhook-status webhook-unreadable wrong-member "
                  "kafka-other-cluster other-cluster secret-command sign-in-required withdrawn")
                  .split(u' ');
        for (int code = 0; code < int(ErrorCode::Other); ++code) {
            QVERIFY2(missing.removeOne(codeName(ErrorCode(code))), qPrintable(codeName(ErrorCode(code))));
            QCOMPARE(errorCodeOf(codeName(ErrorCode(code))), ErrorCode(code));
        }
        QCOMPARE(errorCodeOf(QStringLiteral("AccessDenied")), ErrorCode::Other);
        QCOMPARE(missing, QStringList());
    }
};

QTEST_GUILESS_MAIN(ErrorCodeTest)
#include "tst_errorcode.moc"
