// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/keyring.h"
#include "payload/chain/queuedecoders.h"
#include "messages/diagnosis/cause.h"
#include "payload/masking/omittedpayload.h"
#include "redrive/plan/planreader.h"
#include "redrive/plan/planwriter.h"

#include "models/redrive/runnerfixture.h"
#include "support/journalsteps.h"

#include <QDirIterator>
#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::redrive;

//! What the journal and plans keep of an error that quotes an encrypted payload.
class MaskedErrorsTest : public QObject, protected RunnerFixture
{
    Q_OBJECT

    static DeadLetter quoting(int number, Protection protection)
    {
        DeadLetter letter = sampleLetter(number);
        letter.payload = Slice::of(R"({"holder":"Ana Qwzxholder"})"_ba);
        letter.protection = protection;
        letter.error = u"Ledger has no account of Qwzxholder"_s;
        letter.headers = {{.name = u"x-stack"_s, .value = "in lookUp for QWZXHOLDER"}};
        return letter;
    }
    //! Only the user's key opens it.
    DeadLetter encryptedByProducer()
    {
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({Secret("61616161616161616161616161616161")});
        m_broker->setDecoders(std::make_shared<QueueDecoders>(m_file, QString(), keys));
        DeadLetter letter = quoting(1, Protection::Plain);
        letter.payload = Slice::of(
            R"({"iv":"bm5ubm5ubm5ubm5u","ciphertext":"D8DsoqcdKEopltcLbi8E3iCqf+Ul0rmRm/AfXODckfgLRqpmmB7hSkCYug=="})"_ba);
        return letter;
    }
    [[nodiscard]] QStringList filesWith(const QByteArray &text) const
    {
        QStringList found;
        for (QDirIterator files(m_dir->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            if (!file.open(QIODevice::ReadOnly) || file.readAll().replace('\0', "").toLower().contains(text))
                found += files.fileName();
        }
        return found;
    }
    //! Returns the name of its plan.
    QString copyVersion11()
    {
        m_journal.reset();
        const QDir stored(QStringLiteral(DLO_TEST_DATA "/journal/version-11"));
        const QString plan = u"plans/"_s + QDir(stored.filePath(u"plans"_s)).entryList(QDir::Files).value(0);
        QDir(m_dir->path()).mkdir(u"plans"_s);
        for (const QString &name : {u"journal.sqlite"_s, plan}) {
            QFile::copy(stored.filePath(name), m_dir->filePath(name));
            QFile::setPermissions(m_dir->filePath(name), QFile::ReadOwner | QFile::WriteOwner);
        }
        return m_dir->filePath(plan);
    }

private Q_SLOTS:
    void init() { setUp(0); }
    void cleanup() { tearDown(); }

    void planAndJournalHaveNoValues_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<bool>("isByProducer");
        for (const bool isByProducer : {false, true}) {
            const char *by = isByProducer ? "producer" : "broker";
            QTest::addRow("replay, %s", by) << RedriveAction::Replay << isByProducer;
            QTest::addRow("republish, %s", by) << RedriveAction::Republish << isByProducer;
            QTest::addRow("remove, %s", by) << RedriveAction::Remove << isByProducer;
        }
    }
    void planAndJournalHaveNoValues()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const bool, isByProducer);
        BrokerInfo info = m_broker->info();
        info.capabilities.headers.carried = true;
        m_broker->setInfo(info);
        const DeadLetter letter = isByProducer ? encryptedByProducer() : quoting(1, Protection::DecryptedByBroker);
        m_broker->setLetters({letter});
        const MessageDecoder decoder = MessageDecoder::of(m_broker.get());
        const QString file = m_dir->filePath(u"plan.jsonl"_s);
        const SavedPlan plan{.head = {.action = action, .reason = u"seen to"_s}, .letters = {letter}};
        QVERIFY(!writePlan({.file = file, .plan = plan, .decoder = decoder}).error);
        m_plan = openPlan({.file = file})->redrivePlan();
        make();
        QVERIFY(runs());
        QVERIFY2(count(RowState::Done) == 1, qPrintable(codeOf(0)));

        QCOMPARE(filesWith("qwzxholder"), QStringList());
        const DeadLetter kept = await(m_journal->kept(1)).value();
        QCOMPARE(kept.error, u"Ledger has no account of ***MASKED***"_s);
        const LetterEntry listed = LetterEntry::of(letter);
        QCOMPARE(causeOf(listed, decoder), u"Ledger has no account of <*>"_s);
        QVERIFY(mayHaveCause(failureCauseOf(listed, decoder), causeOf(kept, decoder)));
        QVERIFY(!mayHaveCause(causeOfError(u"Ledger has no entry of today"_s), causeOf(kept, decoder)));
        QCOMPARE(std::ssize(m_broker->pushes.calls()), action == RedriveAction::Republish ? 1 : 0);
        for (const auto &[item] : m_broker->pushes.calls()) {
            QCOMPARE(item.payload, letter.payload.bytes());
            QVERIFY(std::ranges::contains(item.headers, letter.headers.front()));
        }
    }

    void otherErrorsStayWhole()
    {
        const DeadLetter plain = quoting(1, Protection::Plain);
        const auto id = await(claimEntry(m_journal.get(), {.broker = u"broker"_s}, plain));
        QCOMPARE(await(m_journal->kept(*id))->error, plain.error);
        const QString file = m_dir->filePath(u"plan.jsonl"_s);
        const SavedPlan plan{.letters = {quoting(2, Protection::DecryptedByBroker)}};
        QVERIFY(!writePlan({.file = file, .decrypted = true, .plan = plan}).error);
        QCOMPARE(openPlan({.file = file})->letters[0].error, plain.error);
    }

    void envelopesAndSideEffectsAreMasked()
    {
        DeadLetter envelope = quoting(1, Protection::Envelope);
        envelope.payload = Slice::of("{}"_ba);
        const auto id = await(claimEntry(m_journal.get(), {.broker = u"broker"_s}, envelope));
        QVERIFY(await(m_journal->prepareRemoval(*id, {{.letter = quoting(2, Protection::DecryptedByBroker)}})));
        QCOMPARE(filesWith("qwzxholder"), QStringList());
    }

    void withoutThePayload_data()
    {
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("masked");
        QTest::newRow("name") << "Smith is not a customer." << "# is not a customer.";
        QTest::newRow("quoted") << R"(can't parse "ana maria" or 'x')" << R"(can't parse "#" or '#')";
        QTest::newRow("assigned") << "Key (email)=(ana) exists, unknown user: ana"
                                  << "Key (#)=(#) exists, unknown user: #";
        QTest::newRow("numbers") << "HTTP 503 for +49 170 456, 12.50, ana@shop.example" << "HTTP 503 for # # #, #, #";
        QTest::newRow("other scripts") << u"no Müller, 王伟"_s << "no #, #";
        QTest::newRow("trace") << "shop.PayException: Invalid payee Ana\n\tat shop.Pay.run(Pay.java:42)"
                               << "shop.PayException: Invalid payee #\n\tat shop.Pay.run(Pay.java:42)";
    }
    void withoutThePayload()
    {
        QFETCH(const QString, error);
        QFETCH(QString, masked);
        masked.replace(u'#', u"***MASKED***"_s);
        QCOMPARE(OmittedPayload::unknown().removedFrom(error), masked);
        QCOMPARE(OmittedPayload::unknown().removedFrom(masked), masked);
    }

    void upgradesAJournalOfVersion11()
    {
        const QString plan = copyVersion11();
        std::ignore = peek(m_file,
                           u"INSERT INTO alerts (at, broker, connection, connection_name, queue, consumer_group, rule, "
                           "rule_name, kind, value, bound, detail) SELECT 1, broker, '', '', 'orders', '', '', '', "
                           "'new-signature', 1, 0, 'account <*> of Qwzxholder' FROM entries WHERE id=2"_s);
        QCOMPARE(peek(m_file, u"PRAGMA user_version"_s), QStringList{u"11"_s});
        QCOMPARE(filesWith("qwzxholder").size(), 2);

        m_journal = std::make_unique<Journal>(m_file);
        QCOMPARE(await(m_journal->entries())->size(), size_t(3));
        QCOMPARE(filesWith("qwzxholder") + filesWith("de89370400440532013000"), QStringList());
        const QString masked = u"account ***MASKED*** does not belong to ***MASKED***"_s;
        QCOMPARE(await(m_journal->kept(1))->error, u"account GB33BUKB20201555555555 does not belong to Plainholder"_s);
        QCOMPARE(await(m_journal->kept(2))->error, masked);
        QCOMPARE(await(m_journal->alerts())->front().detail, u"account <*> of ***MASKED***"_s);
        const auto kept = openPlan({.file = plan});
        QVERIFY(kept);
        QCOMPARE(kept->letters.size(), size_t(4));
        QCOMPARE(kept->letters[3].error, masked);
        QVERIFY(await(m_journal->stepsOfRun(2))->contains(kept->letters.key(3).toString()));
        QCOMPARE(peek(m_file, u"SELECT count(*) FROM unmasked_errors"_s), QStringList{u"0"_s});
    }
};

QTEST_GUILESS_MAIN(MaskedErrorsTest)
#include "tst_maskederrors.moc"
