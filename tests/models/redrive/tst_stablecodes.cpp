// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/enumcodes.h"
#include "redrive/preflight/preflightreport.h"

#include <QTest>

using namespace dlo;

//! Journals and scripts depend on these codes, which come from the names of enumerators.
class TestStableCodes : public QObject
{
    Q_OBJECT

    template <typename Enum>
    static void compareCodes(const char *words)
    {
        QStringList codes;
        for (qsizetype at = 0; at < enumCodes<Enum>().size(); ++at)
            codes += codeName(Enum(at));
        codes.removeAll(QString());
        codes.sort();
        QCOMPARE(codes, QString::fromLatin1(words).split(u' '));
    }

private Q_SLOTS:
    void verdictCodes()
    {
        compareCodes<VerdictCode>(
            "already-handled already-there ambiguous-identity body-not-kept buffered busy cancelled claimed "
            "claimed-by-colleague "
            "copy-hidden copy-unprovable destination-is-dlq does-not-apply gone-by-us gone-meanwhile "
            "gone-unproven invalid-destination journal journal-behind known-sent move-found move-joined "
            "no-destination no-entry no-move no-original no-payload no-source not-addressable not-connected "
            "not-decryptable not-permitted not-stored other-account other-broker other-move other-transaction "
            "partition-stopped payload-left-out payload-not-kept plan-file-changed plan-file-not-read "
            "plan-outdated purge-unproven read-only receiving-moves-letters removal-deferred replay-found "
            "rescue-doubled rescue-failed rescue-unknown row-gone same-id saved-copy scan-failed sent-before "
            "sent-now sent-with-other settled settled-by-hand shared-id side-effects side-effects-unknown "
            "still-there taken-along team-unreachable too-early too-late unresolved was-gone");
    }

    void haltReasons()
    {
        compareCodes<HaltReason>(
            "auth buffering canary-died canary-failed canary-unchecked cannot-remove claimed-by-colleague "
            "consumer-stalled destination-full "
            "failed-again failure-limit held-by-another journal lease-lost network not-connected order-in-doubt "
            "other-account pacing-unchecked plan-file-changed plan-file-not-read rate-limited read-only retry-unsafe "
            "second-operator server-redrive-running team-unreachable tls unavailable");
    }

    void findingCodes()
    {
        QByteArrayList codes;
        for (const FindingType *type : finding::all)
            codes += type->code;
        const QByteArray released(
            "account-unchecked all-groups already-consumed default-destination destination-is-other-dlq "
            "destination-unchecked "
            "fills-one-value irreversible keeps-retry-state live-message live-queue "
            "mapping-finds-nothing may-overtake mixed-encryption moves-envelope new-queue "
            "numbers-may-be-rounded order-after-redrive order-unchecked "
            "other-messages overtakes plain-text presence-unchecked "
            "removal-deferred resets-retry-state schema-unchecked sent-decrypted server-redrive-unchecked side-effects "
            "side-effects-unchecked source-not-kept strips-headers unknown-fields unordered unwrapped "
            "violates-schema");
        for (const QByteArray &code : released.split(' '))
            QVERIFY2(codes.contains(code), code.constData());
    }
};

QTEST_GUILESS_MAIN(TestStableCodes)
#include "tst_stablecodes.moc"
