// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "sessionfixture.h"

#include "brokers/processedsampler.h"
#include "journal/journalworker.h"
#include "journal/trash/trashemptying.h"
#include "session/healthysamples.h"
#include "session/heldfixes.h"
#include "session/schemastore.h"
#include "support/journalsteps.h"
#include "redrive/verification/verificationstore.h"

#include <QFile>
#include <QSignalSpy>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

class SamplingBroker : public FakeBroker, public ProcessedSampler
{
public:
    ProcessedSampler *processedSampler() override { return this; }
    QCoro::Task<std::vector<DeadLetter>> sample(std::vector<DeadLetter> /*failed*/) override
    {
        ++asked;
        std::vector<DeadLetter> samples;
        for (int number = 100; number < 110; ++number)
            samples.emplace_back(sampleLetter(number)).address.group.clear();
        co_return samples;
    }
    int asked = 0;
};

} // namespace

//! The healthy messages and the held fixes of a session.
class HealthySamplesTest : public QObject, protected sessions::SessionFixture
{
    Q_OBJECT
    using Source = Expectations::Source;

    const QString orders = u"orders"_s;

    HealthySamples &samples() { return m_session->healthySamples(); }
    std::vector<SavedFix> held() { return await(readHeldFixes(m_journal.get(), m_session->broker())); }
    void openOrders()
    {
        samples().followList();
        m_session->loader().load({.queue = orders});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_VERIFY(!samples().isLoading(orders));
    }
    QString fileWith(const QByteArray &text)
    {
        QFile file(m_dir->filePath(u"healthy.json"_s));
        return file.open(QFile::WriteOnly) && file.write(text) >= 0 ? file.fileName() : QString();
    }
    static Change setting(const QByteArray &value, bool isDecrypted = false)
    {
        return Change::of({.steps = {step::Set{u"/version"_s, value}}, .decrypted = isDecrypted}).value();
    }
    qint64 send(int number, const Change &change, const QString &to = u"orders"_s)
    {
        const DeadLetter letter = sampleLetter(number);
        const JournalEntry entry{.broker = m_session->broker(),
                                 .action = RedriveAction::Republish,
                                 .to = {to},
                                 .payload = "{\"orderId\":1,\"version\":3}"};
        const qint64 id = await(claimEntry(m_journal.get(), entry, letter)).value();
        await(releaseEntry(m_journal.get(), id, Step::Done)).value();
        m_session->heldFixes().noteSent({.queue = orders, .cause = u"bad version"_s, .change = change}, letter.key());
        return id;
    }
    void verify(qint64 entry)
    {
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        const verificationstore::Record record{
            .redrive = {.entry = entry}, .result = {.reason = Verification::Reason::None, .at = now}, .covers = now};
        QVERIFY(await(callJournal<JournalAccess::Write>(m_journal.get(), verificationstore::write, record)));
    }
    void restart()
    {
        tearDown();
        m_journal = std::make_unique<Journal>(m_file);
        makeSession();
        open();
    }

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void asksTheBrokerOnceAndLeavesOutFormerDeadLetters()
    {
        auto broker = std::make_unique<SamplingBroker>();
        broker->setQueues({{.name = u"emails"_s}, {.name = orders}});
        broker->setGroups({{.name = u"billing"_s, .queue = orders}});
        broker->setLetters({sampleLetter(2), sampleLetter(1)});
        const int &asked = broker->asked;
        open(std::move(broker));
        send(103, setting("3"));
        QCOMPARE(asked, 0);
        openOrders();
        QTRY_COMPARE(samples().of(orders).source(), Source::Processed);
        QCOMPARE(samples().of(orders).sampleCount(), 9);
        QSignalSpy changed(&samples(), &HealthySamples::changed);
        m_session->refresh();
        m_session->reloadDecoders();
        QTRY_COMPARE(changed.count(), 1);
        QCOMPARE(asked, 1);
        QVERIFY(m_session->letters().decoder().settings().expectations == samples().expectations());
    }

    void sourcesTakePrecedenceInOrder()
    {
        auto broker = made();
        DeadLetter silent = sampleLetter(2);
        silent.error.clear();
        broker->setLetters({silent, sampleLetter(1)});
        open(std::move(broker));
        openOrders();
        QTRY_COMPARE(samples().of(orders).source(), Source::DeadLetters);
        QVERIFY(samples().of(orders).forSource({}).isEmpty());
        QVERIFY(SchemaStore(SchemaStore::folderBeside(m_file)).attach(m_profile.id, orders, "{\"required\":[\"a\"]}"));
        samples().reload(orders);
        QTRY_COMPARE(samples().of(orders).source(), Source::Schema);
        verify(send(7, setting("3")));
        QTRY_COMPARE(samples().of(orders).source(), Source::HeldCopies);
        QVERIFY(await(samples().takeFile(orders, {}, fileWith("{\n  \"a\": 1\n}\n{\n  \"a\": 2\n}\n"))));
        QCOMPARE(samples().of(orders).source(), Source::File);
        QCOMPARE(await(samples().takeFile(orders, {}, fileWith("{\"a\":1}\n{\"a\":}\n"))).error().line, 2);
        QCOMPARE(samples().of(orders).sampleCount(), 2);
    }

    void unchangedCopiesThatHeldAreHealthy()
    {
        open();
        openOrders();
        const JournalEntry entry{.broker = m_session->broker(), .action = RedriveAction::Replay, .to = {orders}};
        const qint64 id = await(claimEntry(m_journal.get(), entry, sampleLetter(7))).value();
        await(releaseEntry(m_journal.get(), id, Step::Done)).value();
        verify(id);
        QTRY_COMPARE(samples().of(orders).forSource({}).source(), Source::HeldCopies);
    }

    void eachSourceOfASharedDlqHasItsOwn()
    {
        auto broker = made();
        std::vector letters{sampleLetter(2), sampleLetter(1)};
        letters[0].sourceQueue = u"stock"_s;
        letters[1].sourceQueue = u"billing"_s;
        broker->setLetters(letters);
        open(std::move(broker));
        openOrders();
        QVERIFY(await(samples().takeFile(orders, u"stock"_s, fileWith("{\"a\":1}"))));
        QCOMPARE(samples().of(orders).forSource(u"stock"_s).sampleCount(), 1);
        QVERIFY(samples().of(orders).forSource(u"billing"_s).isEmpty());
        QVERIFY(await(samples().takeFile(orders, u"billing"_s, fileWith("{\"b\":1}\n{\"b\":2}"))));
        QCOMPARE(samples().of(orders).forSource(u"stock"_s).sampleCount(), 1);
        QCOMPARE(samples().of(orders).forSource(u"billing"_s).sampleCount(), 2);
        QVERIFY(samples().of(orders).forSource(u"mail"_s).isEmpty());
    }

    void theSessionMayCloseWhileAFileIsRead()
    {
        open();
        samples().request(orders);
        auto taking = samples().takeFile(orders, {}, fileWith("{\"a\":1}"));
        m_session.reset();
        QVERIFY(await(std::move(taking)));
    }

    void aFixIsOfferedFromHeldUntilItFailsAgain()
    {
        open();
        const qint64 first = send(1, setting("3"));
        QVERIFY(held().empty());
        verify(first);
        restart();
        QTRY_COMPARE(m_session->heldFixes().fixes().size(), size_t(1));
        QVERIFY(m_session->heldFixes().fixes().front().heldAt > 0);
        QVERIFY(held().front()
                == (SavedFix{.queue = orders,
                             .cause = u"bad version"_s,
                             .change = setting("3"),
                             .heldAt = m_session->heldFixes().fixes().front().heldAt}));
        const qint64 second = send(2, setting("3"));
        QCOMPARE(held().size(), size_t(1));
        QVERIFY(await(m_journal->noteDiedAgain(second, sampleLetter(9).key(), 7)));
        QTRY_VERIFY(m_session->heldFixes().fixes().empty());
    }

    void wholePayloadsAndOtherDestinationsAreNotOffered()
    {
        open();
        verify(send(1, Change::of({.steps = {step::Payload{"{}"}}}).value()));
        verify(send(2, setting("3"), u"parking"_s));
        QVERIFY(held().empty());
    }

    void decryptedValuesStayInMemory()
    {
        open();
        verify(send(1, setting("\"top-secret\"", true)));
        QCOMPARE(held().size(), size_t(1));
        for (const QString &name : {m_file, QString(m_file + "-wal"_L1)}) {
            QFile file(name);
            QVERIFY(file.open(QFile::ReadOnly));
            QVERIFY(!file.readAll().contains("top-secret"));
        }
        restart();
        QVERIFY(held().empty());
    }

    void emptyingTheTrashErasesOnlyFixesWithValues()
    {
        open();
        const Change conversion = Change::of({.steps = {step::Convert{u"/version"_s}}}).value();
        const std::vector entries{send(1, setting("3")), send(2, conversion)};
        for (const qint64 entry : entries)
            verify(entry);
        QCOMPARE(held().size(), size_t(2));
        QVERIFY(await(callJournal<JournalAccess::WriteAlone>(m_journal.get(), trashemptying::empty, entries)));
        QCOMPARE(held().size(), size_t(1));
        QVERIFY(held().front().change == conversion);
    }
};

QTEST_GUILESS_MAIN(HealthySamplesTest)
#include "tst_healthysamples.moc"
