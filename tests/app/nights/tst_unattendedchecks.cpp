// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "brokers/findingtypes.h"
#include "payload/chain/keyring.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fields/decodedmessage.h"
#include "journal/journalworker.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "models/redrive/queenworld.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! What the preflight keeps remembered decisions from doing to copies, restored messages and their own results.
class UnattendedChecksTest : public QObject
{
    Q_OBJECT

    const QString m_dlq = u"orders-dlq"_s;
    std::unique_ptr<StubbedSqs> m_sqs;
    std::unique_ptr<Operator> m_who;
    int m_failures = 0;

    static RedrivePlan::ChangeFor changeBy(const RedrivePlan::PayloadFor &payload)
    {
        return [payload](const DeadLetter &letter, const RepublishRules &, const QString &) {
            return payload(letter).transform([](const QByteArray &bytes) { return RedrivePlan::Content{bytes}; });
        };
    }
    //! A fix that replaces \a from with \a to in a payload.
    static RedrivePlan fix(std::vector<DeadLetter> letters, const QByteArray &from, const QByteArray &to)
    {
        RedrivePlan plan{.action = RedriveAction::Republish, .letters = std::move(letters)};
        plan.payload = [from, to](const DeadLetter &letter) { return letter.payload.bytes().replace(from, to); };
        plan.change = changeBy(plan.payload);
        return plan;
    }
    [[nodiscard]] std::vector<DeadLetter> letters() const { return listAll(*m_sqs->client, m_dlq); }
    //! It alters its own result: 5 becomes 15, and then 115.
    [[nodiscard]] RedrivePlan raise() const { return fix(letters(), R"("amount":)", R"("amount":1)"); }
    [[nodiscard]] RedrivePlan unchanged() const { return {.action = RedriveAction::Republish, .letters = letters()}; }
    static RedrivePlan atNight(RedrivePlan plan)
    {
        plan.followsDecisions = true;
        return plan;
    }
    static QString harms(Operator &who, Broker &broker, const RedrivePlan &plan)
    {
        const auto checked = std::make_unique<Preflight>(plan, who.origin, who.journal);
        checked->setBroker(&broker);
        QCoro::waitFor(checked->runToEnd());
        QStringList codes;
        for (const auto *type :
             {&finding::changedTwice, &finding::mayChangeTwice, &finding::repeatFailure, &finding::deleteUndone}) {
            if (checked->report().findings.hasHarm(*type))
                codes += QLatin1StringView(type->code);
        }
        return checked->report().ready() == std::ssize(plan.letters) ? codes.join(u' ') : u"not ready"_s;
    }
    [[nodiscard]] QString harms(const RedrivePlan &plan) const { return harms(*m_who, *m_sqs->client, plan); }
    void send(const RedrivePlan &plan) { QCOMPARE(m_who->run(plan, *m_sqs->client)->counts().of(RowState::Done), 1); }

    void putInDlq(SqsStub::Message message)
    {
        message.source = SqsStub::arn(u"orders"_s);
        message.sentAt = QDateTime::currentMSecsSinceEpoch() + 1;
        m_sqs->stub.queue(m_dlq).messages.push_back(message);
    }
    void fail(const QString &body) { putInDlq({.id = u"failure-%1"_s.arg(++m_failures), .body = body}); }
    SqsStub::Message takeCopy() { return std::exchange(m_sqs->stub.queue(u"orders"_s).messages, {}).at(0); }
    //! The consumer publishes the copy anew for a retry, without its ID and attributes.
    void failRewritten()
    {
        QString body = takeCopy().body;
        fail(body.replace(R"("retries":0)"_L1, R"("retries":2)"_L1).replace(u'{', "{\"try\":2,"_L1));
    }
    static QString job(const QString &id, const QString &amount)
    {
        return uR"({"queue_name":"orders","actor_name":"charge","message_id":"%1","message_timestamp":1,)"
               R"("kwargs":{"amount":%2},"options":{"retries":1}})"_s.arg(id, amount);
    }
    static QString base64(const QString &text) { return QString::fromLatin1(text.toUtf8().toBase64()); }
    //! The body of the task or event \a id, in the envelopes of \a form.
    static QString enveloped(const QString &form, const QString &id, int amount, int retries)
    {
        const auto envelope = [](const QString &headers, const QString &body) {
            return uR"({"body":"%1","headers":{%2},"properties":{"body_encoding":"base64"}})"_s.arg(base64(body),
                                                                                                    headers);
        };
        const QString arguments = uR"({"amount":%1})"_s.arg(amount);
        const QString task = uR"("task":"charge","id":"%1","retries":%2)"_s.arg(id).arg(retries);
        const QString celery = envelope(uR"("lang":"py",)"_s + task, u"[[],%1,{}]"_s.arg(arguments));
        const QString oldCelery = uR"({%1,"args":[],"kwargs":%2})"_s.arg(task, arguments);
        const QString dramatiq = job(id, QString::number(amount)).replace(u":1}"_s, u":%1}"_s.arg(retries));
        return QHash<QString, QString>{
            {u"Celery"_s, base64(celery)},
            {u"Celery without Base64"_s, celery},
            {u"Celery 1"_s, base64(envelope({}, oldCelery))},
            {u"Celery 1 without an envelope"_s, oldCelery},
            {u"Dramatiq in Base64"_s, base64(dramatiq)},
            {u"Dramatiq in SNS"_s,
             uR"({"Type":"Notification","TopicArn":"t","MessageId":"m%1","Message":"%2"})"_s.arg(retries).arg(
                 base64(dramatiq))},
            {u"Rebus"_s, envelope(uR"("rbs2-msg-id":"%1","try":"%2")"_s.arg(id).arg(retries), arguments)},
            {u"event"_s, base64(envelope(uR"("eventId":"%1","try":%2)"_s.arg(id).arg(retries), arguments))}}
            .value(form);
    }
    //! raise() within the encodings and envelopes.
    [[nodiscard]] RedrivePlan raiseDecoded() const
    {
        RedrivePlan plan = unchanged();
        plan.payload = [](const DeadLetter &letter) {
            const auto decoded = DecodedMessage::of(letter.payload.bytes()).value();
            return decoded.encode(QByteArray(decoded.text()).replace(R"("amount":)", R"("amount":1)")).value();
        };
        plan.change = changeBy(plan.payload);
        return plan;
    }
    void changeJournal(const QString &assignments)
    {
        const auto update
            = [assignments](JournalFile &file) { return file.query(u"UPDATE entries SET "_s + assignments).result(); };
        QVERIFY(await(callJournal<JournalAccess::Write>(&m_who->journal, update)));
    }

private Q_SLOTS:
    void init()
    {
        m_who = std::make_unique<Operator>();
        m_sqs = std::make_unique<StubbedSqs>();
        QVERIFY(await(m_sqs->client->probe()));
    }
    void cleanup()
    {
        m_sqs.reset();
        m_who.reset();
    }

    void theCopyTellsEveryDataFolderWhatWasChanged()
    {
        fail(uR"({"amount":5,"n":1})"_s);
        QCOMPARE(harms(atNight(raise())), u""_s);
        send(raise());
        putInDlq(takeCopy());
        QCOMPARE(harms(raise()), u"changed-twice"_s);
        m_who = std::make_unique<Operator>();
        QCOMPARE(harms(raise()), u"may-change-twice"_s);
        QCOMPARE(harms(atNight(raise())), u"may-change-twice"_s);

        const RedrivePlan other = fix(letters(), R"("n":)", R"("n":1)");
        QCOMPARE(harms(other), u""_s);
        send(other);
        putInDlq(takeCopy());
        m_who = std::make_unique<Operator>();
        QCOMPARE(harms(raise()), u"may-change-twice"_s);
    }

    void aHeaderReplacementNeverMeetsItsResult_data()
    {
        QTest::addColumn<int>("attributes");
        QTest::addColumn<QString>("elsewhere");
        QTest::newRow("with room for the record") << 1 << u"may-change-twice"_s;
        QTest::newRow("without") << 10 << QString();
    }
    void aHeaderReplacementNeverMeetsItsResult()
    {
        QFETCH(const int, attributes);
        QJsonObject all;
        for (int i = 0; i < attributes; ++i)
            all.insert(u"a%1"_s.arg(i), QJsonObject{{u"DataType"_s, u"String.x"_s}, {u"StringValue"_s, u"Order"_s}});
        putInDlq({.id = u"first"_s, .body = u"text"_s, .attributes = all});
        const auto planOf = [this](const FixStep &step) {
            const PlanHead head{.action = RedriveAction::Republish, .change = Change::of({.steps = {step}}).value()};
            return SavedPlan{.head = head, .letters = letters()}.redrivePlan();
        };
        const step::Replace prefix{
            .place = u"header:a0"_s, .find = step::Replace::Find::Text, .what = u"Order"_s, .with = u"shop.Order"_s};
        QCOMPARE(harms(planOf(step::Set{u"header:more"_s, "1"})), attributes == 10 ? u"not ready"_s : QString());
        QCOMPARE(harms(planOf(prefix)), u""_s);
        send(planOf(prefix));
        const SqsStub::Message copy = takeCopy();
        QCOMPARE(copy.attributes[u"a0"].toObject(),
                 (QJsonObject{{u"DataType"_s, u"String.x"_s}, {u"StringValue"_s, u"shop.Order"_s}}));
        putInDlq(copy);
        QCOMPARE(harms(planOf(prefix)), u"changed-twice"_s);
        m_who = std::make_unique<Operator>();
        QTEST(harms(planOf(prefix)), "elsewhere");
        QCOMPARE(harms(atNight(planOf(prefix))), u"may-change-twice"_s);
    }

    void aFixThatLeavesItsResultAloneAddsNoHeader()
    {
        fail(uR"({"currency":"eur"})"_s);
        send(fix(letters(), "eur", "EUR"));
        QCOMPARE(takeCopy().attributes, QJsonObject());
    }

    void aRewrittenCopyIsKnownByItsId_data()
    {
        QTest::addColumn<QString>("body");
        QTest::newRow("task") << job(u"a"_s, u"5"_s);
        QTest::newRow("event") << uR"({"eventId":"e-1","amount":5})"_s;
    }
    void aRewrittenCopyIsKnownByItsId()
    {
        QFETCH(const QString, body);
        fail(body);
        send(raise());
        failRewritten();
        QCOMPARE(harms(raise()), u"changed-twice"_s);
        QCOMPARE(harms(atNight(unchanged())), u"repeat-failure"_s);
        RedrivePlan waiting = atNight(unchanged());
        waiting.pace.retryFor = std::chrono::minutes(1);
        QCOMPARE(harms(waiting), u""_s);
        QCOMPARE(harms(unchanged()), u""_s);
    }

    void aCopyInAnEnvelopeIsNotChangedTwice_data()
    {
        QTest::addColumn<QString>("form");
        for (const char *form : {"Celery", "Celery without Base64", "Celery 1", "Celery 1 without an envelope",
                                 "Dramatiq in Base64", "Dramatiq in SNS", "Rebus", "event"})
            QTest::newRow(form) << QString::fromLatin1(form);
    }
    void aCopyInAnEnvelopeIsNotChangedTwice()
    {
        QFETCH(const QString, form);
        fail(enveloped(form, u"a"_s, 5, 0));
        send(raiseDecoded());
        QCOMPARE(decodedText(takeCopy().body.toUtf8()), decodedText(enveloped(form, u"a"_s, 15, 0).toUtf8()));
        fail(enveloped(form, u"b"_s, 15, 1));
        QCOMPARE(harms(raiseDecoded()), u""_s);
        QCOMPARE(harms(atNight(unchanged())), u""_s);

        m_sqs->stub.queue(m_dlq).messages.clear();
        fail(enveloped(form, u"a"_s, 15, 1));
        QCOMPARE(harms(raiseDecoded()), u"changed-twice"_s);
        QCOMPARE(harms(atNight(unchanged())), u"repeat-failure"_s);
        m_who = std::make_unique<Operator>();
        QCOMPARE(harms(atNight(raiseDecoded())), u"may-change-twice"_s);
    }

    void anEncodedOriginalThatIsSentAgainHasNoChange()
    {
        const QString original = base64(uR"({"eventId":"e-1","amount":5})"_s);
        fail(original);
        send(raiseDecoded());
        std::ignore = takeCopy();
        fail(original);
        QCOMPARE(harms(raiseDecoded()), u""_s);
    }

    void aCopyThatIsEncodedAnewIsNotChangedTwice()
    {
        const auto packed = [](DecoderId compression, const QByteArray &json) {
            return QString::fromLatin1(decoder::encode(compression, json, {}).value().toBase64());
        };
        fail(packed(DecoderId::Gzip, R"({"to":"bonn","amount":5})"));
        send(raiseDecoded());
        std::ignore = takeCopy();
        fail(packed(DecoderId::Zlib, R"({"to": "bonn", "amount":15})"));
        QCOMPARE(harms(raiseDecoded()), u"changed-twice"_s);
    }

    void aCopyThatIsEncryptedAnewIsNotChangedTwice()
    {
        const QTemporaryDir dir;
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({Secret("61616161616161616161616161616161")});
        m_sqs->client->setDecoders(std::make_shared<QueueDecoders>(dir.filePath(u"decoders"_s), QString(), keys));
        fail(uR"({"iv":"bm5ubm5ubm5ubm5u","ciphertext":"D8Dy7/FOMFTh11PapXqZt38eydetuE8="})"_s);
        const MessageDecoder decoder = MessageDecoder::of(&*m_sqs->client);
        const auto raiseEncrypted = [&] {
            RedrivePlan plan = unchanged();
            plan.payload = [decoder](const DeadLetter &letter) {
                const auto decoded = decoder.decode(letter).value();
                return decoded.encode(QByteArray(decoded.text()).replace(R"("v":)", R"("v":1)")).value();
            };
            plan.change = changeBy(plan.payload);
            return plan;
        };
        DeadLetter copy = letters().at(0);
        send(raiseEncrypted());
        copy.payload = Slice::of(takeCopy().body.toUtf8());
        const auto received = decoder.decode(copy).value();
        fail(QString::fromUtf8(received.encode(QByteArray(received.text()).replace(":", ": ")).value()));
        QCOMPARE(harms(raiseEncrypted()), u"changed-twice"_s);
    }

    void anEncodingAloneKeepsTheEvidence()
    {
        fail(base64(uR"({"eventId":"e-1","amount":5})"_s));
        QCOMPARE(harms(atNight(raiseDecoded())), u""_s);
    }

    void theJournalIsSearchedWithoutALimitOfTime()
    {
        fail(uR"({"eventId":"e-1","amount":5,"n":1})"_s);
        send(raise());
        failRewritten();
        send(fix(letters(), R"("n":)", R"("n":1)"));
        fail(takeCopy().body);
        changeJournal(u"at=1, changed_at=1"_s);
        QCOMPARE(harms(atNight(raise())), u"changed-twice"_s);
    }

    void anotherEventOfTheSameEntityIsNoCopy()
    {
        fail(uR"({"id":"0123456789abcdef0123","amount":5})"_s);
        send(raise());
        fail(uR"({"id":"0123456789abcdef0123","amount":7})"_s);
        QCOMPARE(harms(atNight(raise())), u""_s);
    }

    void withoutHeadersOnlyTheFormIsEvidence_data()
    {
        QTest::addColumn<QString>("amount");
        QTest::addColumn<QString>("expected");
        QTest::newRow("results have no fraction") << u"5.25"_s << u""_s;
        QTest::newRow("it may be a result") << u"525"_s << u"may-change-twice"_s;
        QTest::newRow("also as a float") << u"525.0"_s << u"may-change-twice"_s;
    }
    void withoutHeadersOnlyTheFormIsEvidence()
    {
        QFETCH(const QString, amount);
        fail(job(u"a"_s, amount));
        RedrivePlan plan = raise();
        plan.change
            = changeBy([change = plan.payload](const DeadLetter &letter) { return change(letter)->replace('.', ""); });
        QTEST(harms(atNight(plan)), "expected");
        QCOMPARE(harms(plan), u""_s);
    }

    void aFixThatSetsAVersionShowsWhereItWasApplied()
    {
        fail(job(u"a"_s, uR"(5,"version":1)"_s));
        RedrivePlan plan = raise();
        plan.change = changeBy([change = plan.payload](const DeadLetter &letter) {
            return change(letter)->replace(R"("version":1)", R"("version":2)");
        });
        QCOMPARE(harms(atNight(plan)), u""_s);
        send(plan);
        failRewritten();
        plan.letters = letters();
        m_who = std::make_unique<Operator>();
        QCOMPARE(harms(atNight(plan)), u"may-change-twice"_s);
    }

    void aMessageWithoutRoomForTheHeaderGivesNoEvidence()
    {
        SqsStub::Message full{.id = u"full"_s, .body = uR"({"amount":5})"_s};
        for (int number = 0; number < 10; ++number)
            full.attributes[u"a%1"_s.arg(number)]
                = QJsonObject{{"DataType"_L1, "String"_L1}, {"StringValue"_L1, "x"_L1}};
        putInDlq(full);
        QCOMPARE(harms(atNight(raise())), u"may-change-twice"_s);
    }

    void anIdenticalJobIsNoCopy()
    {
        for (int night = 0; night < 5; ++night) {
            fail(uR"({"type":"index.rebuild"})"_s);
            QCOMPARE(harms(atNight(unchanged())), u""_s);
            send(unchanged());
        }
        putInDlq(takeCopy());
        QCOMPARE(harms(atNight(unchanged())), u"repeat-failure"_s);
    }

    void aParkedMessageIsNoCopy()
    {
        FakeBroker broker;
        const auto harmsOf = [&](const DeadLetter &letter) {
            broker.setLetters({letter});
            return harms(*m_who, broker, atNight({.letters = {letter}}));
        };
        DeadLetter letter = sampleLetter(1);
        letter.transactionId = u"fix-1"_s;
        QCOMPARE(harmsOf(letter), u"repeat-failure"_s);
        for (const QString &header : {u"x-dlo-source-queue"_s, u"x-dlo-redrive-id"_s}) {
            letter.headers = {{header, {}, "x"_ba}};
            QCOMPARE(harmsOf(letter), u""_s);
        }
    }

    void aRestoredMessageIsNotDeletedAgain()
    {
        fail(uR"({"type":"ping"})"_s);
        const std::vector<DeadLetter> junk = letters();
        RedrivePlan remove = atNight({.action = RedriveAction::Remove, .letters = junk, .reason = u"junk"_s});
        QCOMPARE(harms(remove), u""_s);
        send(remove);
        send({.action = RedriveAction::Push, .letters = junk, .copy = {.restores = true}});
        remove.letters = letters();
        QCOMPARE(harms(remove), u"delete-undone"_s);
        remove.followsDecisions = false;
        QCOMPARE(harms(remove), u""_s);
    }

    void aTransactionIdShowsTheCopyOfAColleague()
    {
        QueenWorld world(practice::Profile::Pg16);
        const auto plan = [&world] { return fix(world.letters(), R"("amount":)", R"("amount":1)"); };
        world.bury(u"first"_s, R"({"amount":5})", {u"g"_s});
        QCOMPARE(harms(*m_who, *world.client, atNight(plan())), u""_s);
        QCOMPARE(m_who->run(plan(), *world.client)->counts().of(RowState::Done), 1);
        const auto copy = world.server.messages(world.queue).at(0);
        world.server.addDeadLetter(world.queue, copy.partition, u"g"_s, copy.transactionId, copy.payload, u"broken"_s);
        QCOMPARE(harms(*m_who, *world.client, plan()), u"changed-twice"_s);
        Operator colleague;
        QCOMPARE(harms(colleague, *world.client, plan()), u"may-change-twice"_s);
        changeJournal(u"payload=NULL, sent_payload=NULL"_s);
        QCOMPARE(harms(*m_who, *world.client, plan()), u"may-change-twice"_s);
    }
};

QTEST_GUILESS_MAIN(UnattendedChecksTest)
#include "redrive/plan/savedplan.h"
#include "tst_unattendedchecks.moc"
#include "support/fakebroker.h"
