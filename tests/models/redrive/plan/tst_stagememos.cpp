// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/memostore.h"
#include "payload/fields/decodedmessage.h"
#include "redrive/plan/changescope.h"
#include "redrive/plan/savedplan.h"

#include <QTest>

#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What counting, the preflight and the run share of their work on a message.
class TestStageMemos : public QObject
{
    Q_OBJECT

    static inline const std::vector packing{DecoderId::Base64, DecoderId::Gzip};

    static QByteArray order(int number)
    {
        return QByteArray(R"({"qty":"N","to":"bonn"})").replace('N', QByteArray::number(number + 1));
    }

    static PlannedLetters packedOrders(int count)
    {
        std::vector<LetterEntry> entries;
        for (int number = 0; number < count; ++number) {
            QByteArray payload = order(number);
            for (const DecoderId id : packing | std::views::reverse)
                payload = decoder::encode(id, payload, {}).value();
            entries.push_back(LetterEntry::of({.rowId = QString::number(number),
                                               .error = u"data/qty must be integer"_s,
                                               .payload = Slice::of(payload)}));
        }
        return PlannedLetters::found(entries, 0);
    }

    static Change conversion(const QString &place, step::Convert::To to)
    {
        return Change::of({.steps = {step::Convert{.place = place, .to = to}}, .decoders = packing}).value();
    }

    static void count(const Change &fix, const PlannedLetters &letters)
    {
        std::ignore = effectsOfFix(fix, letters.size(), [&](size_t at) { return letters.entry(at); }, {}, &letters);
    }

    static QByteArray sentPayload(const Change &fix, const PlannedLetters &letters, size_t row)
    {
        const RedrivePlan plan
            = SavedPlan{.head = {.action = RedriveAction::Republish, .change = fix}, .letters = letters}.redrivePlan();
        const MessageMemo memo(letters.memoOf(row));
        return plan.requestFor(letters[row], {}).value().payload;
    }

    static QByteArray textInStage(const PlannedLetters &letters, size_t row, const SchemaContext &schemas = {})
    {
        const MessageMemo memo(letters.memoOf(row));
        return decodedText(letters[row].payload.bytes(), schemas).value_or(QByteArray());
    }

private Q_SLOTS:
    void laterStagesGetWhatCountingHasDecoded()
    {
        const PlannedLetters letters = packedOrders(3);
        const Change fix = conversion(u"/qty"_s, step::Convert::To::Number);
        count(fix, letters);
        const auto store = letters.memoOf(0).store;
        const qsizetype counted = store->bytes();
        const PlannedLetters some = letters.only({2, 0});
        QVERIFY(textInStage(some, 0).isSharedWith(textInStage(letters, 2)));
        QCOMPARE(store->bytes(), counted);

        const QByteArray checked = sentPayload(fix, letters, 2);
        QCOMPARE(decodedText(checked), R"({"qty":3,"to":"bonn"})");
        QVERIFY(sentPayload(fix, some, 0).isSharedWith(checked));
        QCOMPARE(sentPayload(fix, packedOrders(3), 2), checked);

        for (size_t row = 0; row < letters.size(); ++row)
            letters.memoOf(row).clear();
        QCOMPARE(store->bytes(), 0);
    }

    void anotherFixGetsItsOwnResult()
    {
        const PlannedLetters letters = packedOrders(1);
        const Change first = conversion(u"/qty"_s, step::Convert::To::Number);
        count(first, letters);
        QCOMPARE(decodedText(sentPayload(first, letters, 0)), R"({"qty":1,"to":"bonn"})");
        QCOMPARE(decodedText(sentPayload(conversion(u"/to"_s, step::Convert::To::Upper), letters, 0)),
                 R"({"qty":"1","to":"BONN"})");
    }

    void aFailedLookupIsTriedAgain()
    {
        const PlannedLetters letters{{.payload = Slice::of(QByteArray(4, '\0').append("\1\4UK"))}};
        int lookups = 0;
        bool isDown = true;
        const SchemaContext schemas{.source = [&](const SchemaId &) -> SchemaLookup {
            ++lookups;
            if (isDown)
                return fail({.kind = ErrorKind::Network});
            return std::make_shared<const RegisteredSchema>(RegisteredSchema{.text = R"("string")"});
        }};
        QCOMPARE(textInStage(letters, 0, schemas), QByteArray());
        isDown = false;
        QCOMPARE(textInStage(letters, 0, schemas), R"("UK")");
        lookups = 0;
        QCOMPARE(textInStage(letters, 0, schemas), R"("UK")");
        QCOMPARE(lookups, 0);
    }

    void aPlainPayloadTakesNoRoom()
    {
        const PlannedLetters letters{{.payload = Slice::of(R"({"note":"a\nb"})")}};
        QCOMPARE(textInStage(letters, 0), R"({"note":"a\nb"})");
        QCOMPARE(letters.memoOf(0).store->bytes(), 0);
    }

    void aFullStoreGivesTheSameResults()
    {
        constexpr qsizetype capacity = 10'000;
        const auto store = std::make_shared<MemoStore>(capacity);
        const PlannedLetters letters = packedOrders(50);
        for (int stage = 0; stage < 2; ++stage) {
            for (size_t row = 0; row < letters.size(); ++row) {
                const MessageMemo memo({store, letters.memoOf(row).message});
                QCOMPARE(decodedText(letters[row].payload.bytes()), order(int(row)));
            }
        }
        QCOMPARE_GT(store->bytes(), 0);
        QCOMPARE_LE(store->bytes(), capacity);
    }
};

QTEST_GUILESS_MAIN(TestStageMemos)
#include "tst_stagememos.moc"
