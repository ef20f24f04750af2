// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/knownerrors.h"
#include "messages/diagnosis/cause.h"
#include "messages/list/entrylist.h"
#include "monitoring/dlq/failurerecords.h"
#include "support/fakebroker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestLegacySignatures : public QObject
{
    Q_OBJECT

    static std::vector<SeenError> errorsOf(const EntryList &letters)
    {
        FailureRecords records;
        for (const LetterEntry &letter : letters)
            records.add(letter, {});
        std::vector<SeenError> errors;
        errors.reserve(records.causes().size());
        for (const RecordedCause &cause : records.causes())
            errors.push_back({cause.key, cause.otherNames});
        return errors;
    }

private Q_SLOTS:
    void anErrorThatBecameARuleIsNotNew()
    {
        KnownErrors known;
        const QString error = u"json: cannot unmarshal string into Go struct field Refund.%1 of type int64"_s;
        known.know(error.arg(u"fee"), true);
        known.know(u"(no message)"_s, true);
        const auto letters = LetterEntry::ofAll(
            {{.error = error.arg(u"fee")}, {.error = error.arg(u"tax")}, {.payload = Slice::of("[1,"_ba)}});
        const auto fresh = known.take(errorsOf(letters));
        QCOMPARE(fresh.size(), 1U);
        QCOMPARE(fresh.front().signature, u"/tax: expected integer, got string"_s);
    }

    void anAlertOfThisReleaseNeedsNoSignatures()
    {
        KnownErrors known;
        known.know(u"declined"_s, false);
        QVERIFY(!areSignaturesNeeded());
        QVERIFY(known.take({{u"declined"_s}}).empty());
    }

    void whatTheFirstReleaseReportedIsNotNew()
    {
        KnownErrors known;
        known.know(u"gateway answered HTTP <n>"_s, true);
        known.know(u"<n> <n>.<n>.<n> ana@localhost: bad address"_s, true);
        EntryList letters;
        for (const QString &error : {u"gateway answered HTTP 503"_s, u"550 5.1.3 bob@example.org: bad address"_s,
                                     u"550 5.1.3 ana@localhost: bad address"_s, u"shop answered HTTP 503"_s}) {
            DeadLetter letter = test::sampleLetter(int(letters.size()));
            letter.error = error;
            letters.push_back(LetterEntry::of(letter));
        }
        const auto seen = errorsOf(letters);
        QCOMPARE(seen.size(), 3U);
        const auto fresh = known.take(seen);
        QCOMPARE(fresh.size(), 1U);
        QCOMPARE(fresh.front().signature, u"shop answered HTTP 503"_s);
        // The cause stays known when the message that linked it to the old alert is gone.
        QVERIFY(known.take({{.signature = u"550 5.1.3 <*>: bad address"_s}}).empty());
    }
};

QTEST_GUILESS_MAIN(TestLegacySignatures)
#include "tst_legacysignatures.moc"
