// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/lettersimport.h"
#include "triage/sharing/filebroker.h"
#include "triage/sharing/fixprivacy.h"
#include "triage/sharing/incidentwriter.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/queuenotes.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestIncidentFile : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;
    const QString m_cause = u"no user <*>"_s;
    const CauseNote m_note{u"Ask the shop"_s, u"Ana"_s, u"https://t.example/7"_s};

    [[nodiscard]] QString path() const { return m_dir.filePath(u"incident.jsonl"_s); }
    [[nodiscard]] QByteArray content() const
    {
        QFile file(path());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void overwrite(const QByteArray &bytes) const
    {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(bytes);
    }
    [[nodiscard]] std::expected<FileSummary, FileFault> summary() const { return FileSummary::read(path(), false); }
    [[nodiscard]] std::vector<DeadLetter> messages() const
    {
        FileBroker broker(summary().value());
        std::vector<DeadLetter> all;
        for (const auto reader = broker.read({}, ReadAhead::None); !reader->atEnd();)
            std::ranges::copy(test::await(reader->next()).value().letters, std::back_inserter(all));
        return all;
    }

    static DeadLetter message(int number)
    {
        DeadLetter letter = test::sampleLetter(number, u"orders"_s, u"billing"_s);
        letter.error = u"no user ana%1@example.org"_s.arg(number);
        letter.payload = Slice::of(R"({"email":"ana)" + QByteArray::number(number) + R"(@example.org", "total":1.10})");
        letter.messageId = u"welcome:ana%1@example.org"_s.arg(number);
        letter.traceId = u"trace-secret"_s;
        letter.headers = {{u"traceparent"_s, u"text"_s, "trace-secret"_ba}};
        return letter;
    }
    static LetterList messageList(int count)
    {
        std::vector<DeadLetter> letters;
        for (int number = 1; number <= count; ++number)
            letters.push_back(message(number));
        return LetterEntry::ofAll(letters);
    }
    [[nodiscard]] SavedFix fix(const QString &name, const FixStep &step) const
    {
        return {name, u"orders"_s, m_cause, Change::of({.steps = {step}}).value()};
    }
    [[nodiscard]] IncidentSources sources(const MaskRules &rules = {}) const
    {
        return {.base = {.link = {.kind = u"queen"_s, .address = u"http://q:1"_s, .queue = u"orders"_s}},
                .notes = test::notesOn(u"orders"_s,
                                       {{causeNoteKey(m_cause), m_note}, {causeNoteKey(u"other"_s), {u"unrelated"_s}}}),
                .fixes = {fix(u"total"_s, step::Set{u"/total"_s, "2.20", "1.10"}),
                          fix(u"email"_s, step::Set{u"/email"_s, "\"x\"", "\"ana1@example.org\""})},
                .runs = {{.action = RedriveAction::Republish,
                          .run = 3,
                          .done = 2,
                          .queue = u"orders"_s,
                          .cause = m_cause,
                          .verdict = u"Held (observed)"_s},
                         {.run = 4, .queue = u"payments"_s, .cause = m_cause}},
                .rules = rules};
    }
    [[nodiscard]] IncidentOutcome write(const LetterList &letters, const IncidentSources &from) const
    {
        return writeIncident({.file = path(), .replace = true, .letters = letters}, from);
    }

private Q_SLOTS:
    void carriesMessagesNotesFixesAndRuns()
    {
        QVERIFY(!write(messageList(2100), sources()).file.error);
        const FileSummary read = summary().value();
        QVERIFY(read.isIncident && read.ending.isWhole() && !read.incident.isMasked);
        QCOMPARE(read.incident.link, sources().base.link);
        QCOMPARE(read.incident.causes.size(), 1);
        const IncidentCause &cause = read.incident.causes.front();
        QCOMPARE(cause.messages, 2100);
        QCOMPARE(cause.note, m_note);
        QCOMPARE(cause.fixes.size(), 2);
        QCOMPARE(cause.fixes.front().change, sources().fixes.front().change);
        QCOMPARE(cause.runs.size(), 1);
        QCOMPARE(std::tuple(cause.runs.front().action, cause.runs.front().run, cause.runs.front().done),
                 std::tuple(RedriveAction::Republish, qint64(3), qint64(2)));
        QCOMPARE(cause.runs.front().verdict, u"Held (observed)"_s);
        QVERIFY(!content().contains("unrelated"));
        const auto listed = messages();
        QCOMPARE(listed.size(), 2100);
        QCOMPARE(listed.back().key(), message(2100).key());
        QCOMPARE(listed.back().payload.bytes(), message(2100).payload.bytes());
    }

    void maskedValuesAreNowhereInTheFile()
    {
        const IncidentOutcome outcome = write(messageList(3), sources({{u"/email"_s}, {u"traceparent"_s}}));
        QCOMPARE(outcome.fixesLeftOut, 1);
        QVERIFY(!content().contains("example.org") && !content().contains("trace-secret"));
        QCOMPARE(messages().front().payload.bytes(), R"({"email":"***MASKED***", "total":1.10})");
        const IncidentCause cause = summary()->incident.causes.at(0);
        QCOMPARE(cause.cause, u"no user ***MASKED***"_s);
        QCOMPARE(cause.sourceCause, m_cause);
        QCOMPARE(cause.fixes.size(), 1);
    }

    void aReplyKeepsWhatTheSenderWrote()
    {
        QVERIFY(!write(messageList(3), sources({{u"/email"_s}, {}})).file.error);
        IncidentSources reply{.base = summary()->incident};
        reply.fixes = {
            fix(u"new"_s, step::Add{u"/a"_s, "1"}),
            {u"blind"_s, u"orders"_s, {}, Change::of({.steps = {step::Merge{R"({"login":"***MASKED***"})"}}}).value()}};
        for (SavedFix &each : reply.fixes)
            each.cause = reply.base.causes.at(0).cause;
        QCOMPARE(write(LetterEntry::ofAll(messages()), reply).fixesLeftOut, 1);
        const Incident back = summary()->incident;
        QVERIFY(back.isMasked);
        QCOMPARE(back.causes.at(0).sourceCause, m_cause);
        QCOMPARE(back.causes.at(0).fixes.size(), 2);
        QCOMPARE(back.causes.at(0).runs.size(), 1);
    }

    void stepsWithPrivateValuesAreRecognised()
    {
        const MaskRules rules = MaskRules({u"/people/0/name"_s}, {}) + MaskRules::builtIn();
        const auto reveals = [&rules](const FixStep &step) {
            return mayRevealMaskedValue(Change::of({.steps = {step::Mend(), step}}).value(), rules, {}, {});
        };
        for (const QString &place : {u"/people/*/name"_s, u"/people/*/state"_s}) {
            for (const FixStep &step :
                 FixSteps{step::Set{place, "\"Anna\""}, step::Set{place, "null", "\"Anna\""},
                          step::Add{place, "\"Anna\""}, step::Remove{place, "\"Anna\""},
                          step::Convert{.place = place, .to = step::Convert::To::Allowed, .values = {u"Anna"_s}}})
                QCOMPARE(reveals(step), place.endsWith(u"name"));
            QVERIFY(!reveals(step::Remove{place}));
        }
        QVERIFY(reveals(step::Move{u"/a"_s, u"/anna@example.com"_s}));
    }

    void decryptedValuesAreWrittenOnlyOnRequest()
    {
        DeadLetter letter = message(1);
        letter.protection = Protection::DecryptedHere;
        IncidentSources from = sources();
        for (SavedFix &each : from.fixes)
            each.change = each.change.marked(true, false);
        QCOMPARE(write({LetterEntry::of(letter)}, from).fixesLeftOut, 2);
        QVERIFY(!content().contains("1.10"));
        QVERIFY(!writeIncident(
                     {.file = path(), .replace = true, .decrypted = true, .letters = {LetterEntry::of(letter)}}, from)
                     .file.error);
        QCOMPARE(messages().front().payload.bytes(), letter.payload.bytes());
    }

    void isNeverImported()
    {
        QVERIFY(!write(messageList(2), sources()).file.error);
        const auto imported = importLetters({.file = path()});
        QVERIFY(!imported && imported.error().where.detail.contains(u"incident file"_s));
    }

    void damageIsReported()
    {
        QVERIFY(!write(messageList(3), sources()).file.error);
        const QByteArray whole = content();
        overwrite(whole.left(whole.lastIndexOf("total")));
        QVERIFY(summary()->ending.cut);
        QCOMPARE(summary()->firstProblem.value_or(FileFault()).line, 4);
        QCOMPARE(messages().size(), 2);
        overwrite(QByteArray(whole).replace("Ask the shop", "Ask nobody"));
        QVERIFY(summary()->ending.changed);
        overwrite("\xEF\xBB\xBF" + QByteArray(whole).replace("\n", "\r\n"));
        QVERIFY(summary()->ending.isWhole());
        overwrite(QByteArray(whole).replace(R"(incident","version":1)", R"(incident","version":2)"));
        QVERIFY(summary().error().detail.contains(u"newer version"_s));
        overwrite(QByteArray(whole).replace(R"("kind":"set")", R"("kind":"set","command":"x")"));
        QVERIFY(summary().error().detail.contains(u"“change”"_s));
    }

    void exportsAndBarePayloadsOpenToo()
    {
        const LettersHead head{.source = {.address = u"amqp://mq.example/shop"_s, .product = u"RabbitMQ"_s}};
        QVERIFY(!exportLetters({.file = path(), .replace = true, .head = head, .letters = messageList(2)}).error);
        QVERIFY(!summary()->isIncident);
        QCOMPARE(summary()->incident.link.address, u"amqp://mq.example:5672/shop"_s);
        QCOMPARE(FileBroker(*summary()).profile().kind, u"rabbitmq"_s);
        overwrite("{\"a\":1}\n{\"a\":1}\n");
        const auto listed = messages();
        QCOMPARE(listed.size(), 2);
        QVERIFY(listed.front().key() != listed.back().key());
    }

    void mergingNotesLosesNoText()
    {
        const CauseNote merged = m_note.mergedWith({u"Fixed"_s});
        QCOMPARE(merged, CauseNote(u"Ask the shop · Fixed"_s, m_note.owner, m_note.ticket));
        QCOMPARE(merged.mergedWith({u"Fixed"_s}), merged);
        QCOMPARE(merged.mergedWith({.text = u"Fixed"_s, .isUntied = true}), merged);
        QVERIFY(merged.mergedWith({.text = u"Safe to delete"_s, .isUntied = true}).isUntied);
    }
};

QTEST_GUILESS_MAIN(TestIncidentFile)
#include "tst_incidentfile.moc"
