// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/groupreader.h"
#include "monitoring/dlq/indexfile.h"
#include "models/session/sessionfixture.h"
#include "monitoring/dlq/arrivalcount.h"
#include "monitoring/dlq/dlqreader.h"
#include "monitoring/dlq/dlqindex.h"
#include "payload/masking/displaymask.h"
#include "session/brokerkey.h"
#include "session/healthysamples.h"
#include "session/schemastore.h"
#include "support/journalsteps.h"

#include <QScopeGuard>
#include <QSignalSpy>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

class TestDlqIndex : public QObject, sessions::SessionFixture
{
    Q_OBJECT

    using State = DlqIndex::State;
    static inline const QString orders = u"orders"_s;

    static EpochMs timeOf(int number) { return *sampleLetter(number).failedAt; }
    static std::vector<DeadLetter> letters(int last, int first = 1)
    {
        std::vector<DeadLetter> all;
        for (int number = last; number >= first; --number)
            all.emplace_back(sampleLetter(number)).error = u"order %1 is late"_s.arg(number);
        return all;
    }

    [[nodiscard]] DlqIndex &index() const { return m_session->index(); }
    [[nodiscard]] FailureHistory history(const QString &group = {}) const
    {
        const auto found = index().history({orders, group});
        return found ? *found : FailureHistory();
    }
    [[nodiscard]] qint64 arrivals() const { return history().arrivedAfter(0); }
    [[nodiscard]] qint64 pagesRead() const
    {
        return std::ranges::count(m_broker->pages.calls(), orders,
                                  [](const auto &call) { return std::get<0>(call).queue.value_or(orders); });
    }
    [[nodiscard]] ArrivalCount countSince(int number) const
    {
        return await(countArrivals(m_broker, {{.name = orders}}, timeOf(number), m_journal.get(), m_session->broker()))
            .value(orders);
    }

    //! Connects, with another queue in the list.
    void connectTo(std::vector<DeadLetter> there, ReadEffect reading = ReadEffect::None)
    {
        m_session.reset();
        makeSession();
        auto broker = made();
        m_broker = broker.get();
        BrokerInfo info = broker->info();
        info.capabilities.newestFirst = reading == ReadEffect::None;
        info.capabilities.reading = reading;
        broker->setInfo(info);
        broker->setLetters(std::move(there));
        broker->setPageSize(10);
        index().setPace({.ofAQueue = 0ms, .longestPause = 0ms});
        m_session->healthySamples().followList();
        m_session->loader().load({.queue = u"emails"_s});
        m_session->open(std::unique_ptr<Broker>(std::move(broker)));
        QTRY_VERIFY(m_session->depth().sampledAt() > 0 && !m_session->queues().empty());
        settle();
    }
    void settle() { QTRY_VERIFY(m_session->loader().state() != LetterLoader::State::Loading && index().isIdle()); }
    void start()
    {
        index().start();
        settle();
    }
    void poll()
    {
        QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_session->depth().sampleNow();
        QVERIFY(sampled.wait());
        settle();
    }
    void list(const LetterQuery &query)
    {
        m_session->loader().load(query);
        m_session->loader().readAllTheSame();
        settle();
    }

    FakeBroker *m_broker = nullptr;

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void theListSuppliesQueuesAndGroups()
    {
        auto there = letters(4);
        there[0].address.queue = u"emails"_s;
        there[3].address.group = u"audit"_s;
        there[3].error = u"no such customer"_s;
        there[3].expiresAt = timeOf(99);
        connectTo(there);
        QCOMPARE(pagesRead(), 0);
        list({});
        QVERIFY(history().isComplete);
        QCOMPARE(std::ssize(history().causes), 2);
        QCOMPARE(history().causes[0].arrivals, (std::vector{timeOf(2), timeOf(3)}));
        QCOMPARE(history().depthAt(timeOf(2)), 2);
        QCOMPARE(history().expiries, std::vector{timeOf(99)});
        QCOMPARE(history().oldest, timeOf(1));
        QCOMPARE(history(u"billing"_s).oldest, timeOf(2));
        QCOMPARE(index().keys(orders).size(), 3);
        QCOMPARE(index().history({})->causes.at(0).count, 3);
        start();
        QCOMPARE(pagesRead(), 1);
    }

    void aPartOfTheListIsNotTheQueue()
    {
        auto there = letters(25);
        there[0].address.group = u"audit"_s;
        connectTo(there);
        list({.queue = orders, .range = {.since = timeOf(20)}});
        QVERIFY(!index().history({orders, {}}));
        m_broker->pages.answer(LetterPage{.letters = letters(3), .unseen = 22});
        list({.queue = orders});
        QVERIFY(history().count() > 0 && !history().isComplete);
        start();
        QVERIFY(history().isComplete);
        QCOMPARE(history().count(), 25);
        list({.queue = orders, .group = u"audit"_s});
        QCOMPARE(history().count(), 25);
        QCOMPARE(history(u"audit"_s).count(), 1);
    }

    void aSendTimeIsNotAFailureTime()
    {
        auto there = letters(2);
        there[0].statedFailedAt = std::exchange(there[0].failedAt, std::nullopt);
        there[1].failedAt.reset();
        connectTo(there);
        start();
        QCOMPARE(arrivals(), 2); // the chart has no better time
        QCOMPARE(history().untimed, 1);
        QCOMPARE(history().oldest, there[1].enqueuedAt);
        QCOMPARE(countSince(0).gap, ArrivalCount::Gap::NoFailureTime);

        there.push_back(
            {.rowId = u"x"_s, .address = there[0].address, .statedFailedAt = 500, .error = u"wrong clock"_s});
        m_broker->setLetters(there);
        poll();
        QVERIFY(history().causes.at(1).discoveredAt);
    }

    void onlyChangesAreRead()
    {
        connectTo(letters(50));
        start();
        poll();
        QCOMPARE(pagesRead(), 5);
        m_broker->setLetters(letters(53));
        poll();
        poll();
        QCOMPARE(pagesRead(), 6);
        QCOMPARE(history().count(), 53);
        QVERIFY(history().isComplete);
        QCOMPARE(m_broker->readersOpen(), 0);

        m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = orders, .depth = 0}});
        poll();
        QCOMPARE(pagesRead(), 6);
        QCOMPARE(history().count(), 0);
        QCOMPARE(history().depthAt(timeOf(53)), 53);
    }

    void arrivalsDoNotHideRemovalsByOthers()
    {
        connectTo(letters(50));
        start();
        m_broker->setLetters(letters(55, 3));
        poll();
        poll();
        QCOMPARE(history().count(), 53);
        QCOMPARE(history().oldest, timeOf(3));
        QCOMPARE(arrivals(), 55);
    }

    void anOldListDoesNotUndoALaterRead()
    {
        connectTo(letters(5));
        list({.queue = orders});
        start();
        m_broker->setLetters(letters(8, 2));
        poll();
        m_session->reloadDecoders();
        settle();
        QCOMPARE(history().count(), 7);
        QCOMPARE(history().oldest, timeOf(2));
    }

    void removalsCountOnceAndSurviveARestart()
    {
        connectTo(letters(3));
        start();
        QVERIFY(await(m_session->redriver().execute(RedriveRequest::remove(letters(1).front(), u"test"_s))).removed);
        const EpochMs removedAt = await(m_journal->entries())->at(0).changedAt;
        for (int i = 0; i < 2; ++i) {
            start();
            QCOMPARE(std::ssize(history().causes), 1);
            QCOMPARE(history().count(), 2);
            QCOMPARE(arrivals(), 3);
            QCOMPARE(history().causes[0].departures, std::vector{removedAt});
            QCOMPARE(countSince(1).count, 3);
            QCOMPARE(countSince(2).count, 2);
            connectTo(letters(3, 2));
        }
    }

    void aLongJournalAndALateOutcomeAreRead()
    {
        const auto gone = letters(601);
        const JournalEntry entry{.broker = m_session->broker(), .action = RedriveAction::Remove};
        std::vector<EntryClaim> claims;
        std::vector<EntryUpdate> updates;
        for (const DeadLetter &letter : gone) {
            claims.push_back({&entry, &letter});
            updates.push_back({.id = std::ssize(claims), .step = Step::Done, .releases = true});
        }
        updates.erase(updates.begin());
        QVERIFY(await(m_journal->claimAll(claims)) && await(m_journal->updateAll(updates)));
        connectTo({});
        list({.queue = orders});
        QCOMPARE(arrivals(), 600);
        QCOMPARE(countSince(1).count, 601);
        QVERIFY(await(releaseEntry(m_journal.get(), 1, Step::Done)));
        list({.queue = orders});
        QCOMPARE(arrivals(), 601);
    }

    void theCountStopsAtOlderMessagesAndAfterAPurgeIsUnknown()
    {
        connectTo(letters(50));
        QCOMPARE(countSince(38).count, 13);
        QCOMPARE(pagesRead(), 2);
        QCOMPARE(await(m_session->redriver().purge(orders)).outcome, Outcome::Done);
        QCOMPARE(countSince(38).gap, ArrivalCount::Gap::Cleared);
    }

    void nothingIsReadWhereThatIsADelivery()
    {
        connectTo(letters(3), ReadEffect::Received);
        index().setMonitored([](const QString &) { return true; });
        start();
        QCOMPARE(index().state(orders), State::NeedsConsent);
        QCOMPARE(countSince(0).gap, ArrivalCount::Gap::ReadingDelivers);
        QCOMPARE(pagesRead(), 0);
        list({.queue = orders});
        QCOMPARE(index().state(orders), State::Current);
        m_broker->setLetters(letters(4));
        poll();
        QCOMPARE(index().state(orders), State::NeedsConsent);
        QCOMPARE(arrivals(), 3);
        QCOMPARE(pagesRead(), 1);
    }

    void auditedReadsHaveASmallBudget()
    {
        connectTo(letters(1200), ReadEffect::Audited);
        m_broker->setPageSize(100);
        start();
        poll();
        QCOMPARE(history().count(), DlqReader::maxAuditedMessages);
        QVERIFY(!history().isComplete);
        QCOMPARE(pagesRead(), 5);
        QCOMPARE(countSince(0).gap, ArrivalCount::Gap::TooMany);
    }

    void largeMessagesEndAReadEarly()
    {
        auto there = letters(30);
        const Slice payload = Slice::of(QByteArray(DlqReader::maxBytes / 10 + 1, '1'));
        for (DeadLetter &letter : there)
            letter.payload = payload;
        connectTo(there);
        start();
        QCOMPARE(history().count(), 10);
        QVERIFY(!history().isComplete);
    }

    void theUsersListComesFirst()
    {
        connectTo(letters(3));
        m_broker->pages.hold();
        m_session->loader().refresh();
        index().start();
        m_broker->depths.answer(
            std::vector<DepthReading>{{.queue = orders, .depth = 3}, {.queue = u"idle"_s, .depth = 0}});
        m_session->depth().sampleNow();
        QTRY_VERIFY(index().history({u"idle"_s, {}}));
        QCOMPARE(pagesRead(), 0);
        m_broker->openAll();
        QTRY_COMPARE(history().count(), 3);
    }

    void aFailedReadIsReportedAndRepeated()
    {
        connectTo(letters(3));
        m_broker->pages.failNext({.kind = ErrorKind::Unavailable});
        start();
        QCOMPARE(index().state(orders), State::Unreadable);
        QVERIFY(!index().history({orders, {}}));
        poll();
        QCOMPARE(index().state(orders), State::Current);
        QCOMPARE(history().count(), 3);
    }

    void closingDuringARead()
    {
        connectTo(letters(3));
        m_broker->pages.hold();
        index().start();
        QTRY_COMPARE(m_broker->pages.waiting(), 1);
        const QPointer watched(&index());
        m_session.reset();
        QCoreApplication::processEvents();
        QVERIFY(!watched);
    }

    void causesThatDependOnSamplesMatchTheTable_data()
    {
        QTest::addColumn<bool>("listsAllQueues");
        QTest::newRow("background") << false;
        QTest::newRow("list of all queues") << true;
    }
    void causesThatDependOnSamplesMatchTheTable()
    {
        QFETCH(const bool, listsAllQueues);
        auto there = letters(40);
        for (DeadLetter &letter : there)
            letter.error.clear();
        there[0].payload = Slice::of("{\"orderId\":\"x\",\"version\":7}"_ba);
        connectTo(there);
        const QByteArray schema = R"({"type":"object","properties":{"orderId":{"type":"integer"}}})";
        QVERIFY(SchemaStore(SchemaStore::folderBeside(m_file)).attach(m_profile.id, orders, schema));
        m_broker->setPageSize(100);
        if (listsAllQueues)
            m_session->loader().load({});
        start();
        QMap<QByteArray, qint64> surveyed;
        const FailureHistory found = history();
        for (const CauseHistory &cause : found.causes) {
            surveyed[cause.key] = cause.count;
            QVERIFY(!cause.discoveredAt);
        }
        QCOMPARE(pagesRead(), 1);
        list({.queue = orders});
        QMap<QByteArray, qint64> listed;
        for (const LetterEntry &letter : m_session->letters().store().entries())
            ++listed[GroupReader::valueOf({}, letter, m_session->letters().decoder()).key];
        QCOMPARE(listed.size(), 2);
        QCOMPARE(surveyed, listed);
    }

    void aRestartReadsOnlyWhatHasArrived()
    {
        connectTo(letters(50));
        start();
        connectTo(letters(53));
        QCOMPARE(history().count(), 50);
        QCOMPARE(pagesRead(), 0);
        start();
        QCOMPARE(history().count(), 53);
        QVERIFY(history().isComplete);
        QCOMPARE(pagesRead(), 1);
    }

    void aLostFileIsRebuilt_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("deleted") << QByteArray();
        QTest::newRow("overwritten") << QByteArray(20'000, 'x');
    }

    void aLostFileIsRebuilt()
    {
        QFETCH(const QByteArray, content);
        connectTo(letters(50));
        start();
        m_session.reset();
        QFile file(IndexFile::beside(m_file));
        QVERIFY(file.remove());
        QVERIFY(content.isEmpty() || (file.open(QIODevice::WriteOnly) && file.write(content) > 0));
        file.close();
        for (const int pages : {5, 1}) {
            connectTo(letters(50));
            start();
            QCOMPARE(history().count(), 50);
            QCOMPARE(pagesRead(), pages);
        }
    }

    void aRecreatedQueueIsReadAgain()
    {
        connectTo(letters(300));
        start();
        connectTo(letters(1300, 1001));
        start();
        QCOMPARE(history().count(), 300);
        QCOMPARE(history().oldest, timeOf(1001));
    }

    void anotherBrokerHasItsOwnIndex()
    {
        connectTo(letters(5));
        start();
        m_profile.url = QUrl(u"http://other.example:6632"_s);
        connectTo(letters(5));
        QVERIFY(!index().history({orders, {}}));
    }

    void noPayloadIsStored()
    {
        auto there = letters(3);
        for (DeadLetter &letter : there)
            letter.payload = Slice::of(R"({"customer":"Rumpelstiltskin"})"_ba);
        connectTo(there);
        start();
        m_session.reset();
        const auto rows = IndexFile(IndexFile::beside(m_file), brokerKey(m_profile)).load();
        QCOMPARE(rows.size(), 1U);
        const QByteArray stored = qUncompress(rows[0].data).replace('\0', QByteArrayView());
        QVERIFY(stored.contains("is late"));
        QVERIFY(!stored.contains("Rumpelstiltskin"));
    }

    void aCauseFromADecryptedPayloadIsNotStored()
    {
        auto there = letters(3);
        for (DeadLetter &letter : there) {
            letter.error.clear();
            letter.payload = Slice::of(R"({"type":"Rumpelstiltskin"})"_ba);
            letter.protection = Protection::DecryptedByBroker;
        }
        connectTo(there);
        start();
        QCOMPARE(history().count(), 3);
        m_session.reset();
        for (const IndexFile::Row &row : IndexFile(IndexFile::beside(m_file), brokerKey(m_profile)).load())
            QVERIFY(!qUncompress(row.data).replace('\0', QByteArrayView()).contains("Rumpelstiltskin"));
    }

    void aRestartMasksCausesByThePresentRules_data()
    {
        QTest::addColumn<QString>("firstRule");
        QTest::addColumn<bool>("leaves");
        QTest::newRow("its message left before the rule") << u"/other"_s << true;
        QTest::newRow("its message is read under the rule") << u"/other"_s << false;
        QTest::newRow("its message was read under the rule") << u"/name"_s << true;
    }

    void aRestartMasksCausesByThePresentRules()
    {
        QFETCH(const QString, firstRule);
        QFETCH(const bool, leaves);
        DisplayMask &mask = DisplayMask::instance();
        const auto unmask = qScopeGuard([&mask] { mask.setRules({}); });
        const auto setRule
            = [&](const QString &path) { mask.setRules({{m_profile.id, MaskRules(QStringList{path}, {})}}); };
        auto there = letters(3);
        there.back().error = u"no account for QUENBY"_s;
        there.back().payload = Slice::of(R"({"name":"Quenby"})"_ba);
        setRule(firstRule);
        connectTo(there);
        start();
        if (leaves) {
            there.pop_back();
            m_broker->setLetters(there);
            poll();
            poll();
        }
        setRule(u"/name"_s);
        poll();
        m_session.reset();
        setRule(u"/none"_s); // a new process knows no cause
        mask.addCauses(m_profile.id, orders, {.rules = mask.rules(m_profile.id), .texts = {{u"-"_s, u"-"_s}}});
        setRule(u"/name"_s);
        connectTo(there);
        QStringList real;
        QStringList shown;
        for (const CauseHistory &cause : history().causes) {
            real += cause.text;
            shown += mask.maskedCause(m_profile.id, orders, cause.text);
        }
        QCOMPARE(real.filter(u"QUENBY"_s).size(), 1);
        QCOMPARE(shown.filter(u"is late"_s).size(), 1);
        QCOMPARE(shown.filter(u"QUENBY"_s), QStringList());
    }

    void aMaskedCauseStaysMaskedWhenReadsAreMerged()
    {
        const auto read = [](int number, const QString &shown) {
            FailureRecords records;
            DeadLetter letter = test::sampleLetter(number);
            letter.error = u"no account for QUENBY"_s;
            records.add(LetterEntry::ofAll({letter}).front(), {});
            const QString key = records.causes().front().key;
            records.setMaskedTexts({{key, shown.isNull() ? key : shown}});
            return records;
        };
        const QString masked = u"no account for ***"_s;
        const QString notRead = u""_s;
        const QString readInClear; // its payload lacks the masked value
        for (const QString &other : {notRead, readInClear}) {
            for (const auto &[first, second] : {std::pair(masked, other), {other, masked}}) {
                FailureRecords all = read(1, first);
                all.append(read(2, second));
                QCOMPARE(all.causes().size(), 1U);
                QCOMPARE(all.causes().front().maskedText, masked);
            }
        }
    }

    void aFewRemovalsDoNotReadALongQueueAgain()
    {
        connectTo(letters(300));
        start();
        m_broker->setLetters(letters(300, 2));
        poll();
        poll();
        QCOMPARE_LE(pagesRead(), 31);
        QVERIFY(index().mayHaveShrunk(orders));
        m_broker->setLetters(letters(300, 41));
        poll();
        QCOMPARE(history().count(), 260);
        QVERIFY(!index().mayHaveShrunk(orders));
    }

    void anArrivalThatARemovalHidesIsFound_data()
    {
        QTest::addColumn<bool>("isRequested");
        QTest::newRow("by a refresh") << true;
        QTest::newRow("after a while") << false;
    }

    void anArrivalThatARemovalHidesIsFound()
    {
        QFETCH(const bool, isRequested);
        connectTo(letters(30));
        start();
        m_broker->setLetters(letters(31, 2));
        if (isRequested)
            m_session->refresh();
        else
            m_session->depth().setClock(
                [] { return QDateTime::currentDateTimeUtc().addSecs(601).toMSecsSinceEpoch(); });
        poll();
        poll();
        QCOMPARE(arrivals(), 31);
        QCOMPARE(history().oldest, timeOf(2));
    }

    void aDepthThatIsBackIsStillAChange()
    {
        connectTo(letters(10), ReadEffect::Received);
        start();
        list({.queue = orders});
        m_broker->setLetters(letters(10, 6));
        poll();
        m_broker->setLetters(letters(15, 6));
        poll();
        QCOMPARE(index().changedQueues(), QStringList{orders});
    }

    void aDlqThatRefillsToYesterdaysDepthHasChanged()
    {
        connectTo(letters(1), ReadEffect::Received);
        start();
        index().readChanged();
        settle();
        QTRY_VERIFY(index().wholeReadAt(orders) + 1 < QDateTime::currentMSecsSinceEpoch());
        QVERIFY(await(m_session->redriver().execute(RedriveRequest::remove(letters(1).front(), u"test"_s))).removed);

        connectTo(letters(2, 2), ReadEffect::Received);
        start();
        poll();
        QCOMPARE(index().changedQueues(), QStringList{orders});
    }

    void changedQueuesAreReadOnRequestAndSurviveARestart()
    {
        connectTo(letters(3), ReadEffect::Received);
        start();
        QCOMPARE(index().changedQueues(), QStringList{orders});
        index().readChanged();
        settle();
        QCOMPARE(history().count(), 3);
        QCOMPARE(index().changedQueues(), QStringList());

        connectTo(letters(3), ReadEffect::Received);
        start();
        QCOMPARE(history().count(), 3);
        QCOMPARE(index().state(orders), State::Current);
        m_broker->setLetters(letters(4));
        poll();
        QCOMPARE(index().changedQueues(), QStringList{orders});
        QCOMPARE(pagesRead(), 0);
    }

    void savedConsentCoversOnlyWhatTheUserSelects()
    {
        m_profile.options.insert(readConsentOption, u"yes"_s);
        connectTo(letters(3), ReadEffect::Received);
        start();
        poll();
        QCOMPARE(m_broker->pages.count(), 0);
        m_session->select({.queue = orders});
        QTRY_COMPARE(m_session->letters().total(), 3);
    }

    void returningToAQueueShowsItsLastRead_data()
    {
        QTest::addColumn<ReadEffect>("reading");
        QTest::newRow("free") << ReadEffect::None;
        QTest::newRow("a delivery") << ReadEffect::Received;
    }

    void returningToAQueueShowsItsLastRead()
    {
        QFETCH(const ReadEffect, reading);
        connectTo(letters(3), reading);
        list({.queue = orders});
        const EpochMs readAt = m_session->loader().readAt();
        list({.queue = u"emails"_s});
        m_session->select({.queue = orders});
        settle();
        QVERIFY(m_session->loader().isCached());
        QCOMPARE(m_session->loader().readAt(), readAt);
        QCOMPARE(m_session->letters().total(), 3);
        QCOMPARE(pagesRead(), 1);

        list({.queue = u"emails"_s});
        QVERIFY(await(m_session->redriver().execute(RedriveRequest::remove(letters(1).front(), u"test"_s))).removed);
        m_session->select({.queue = orders});
        settle();
        QVERIFY(!m_session->loader().isCached());
        QCOMPARE(m_session->letters().total(), 2);
    }

    void aRejectedLoginStopsAllRequestsUntilTheUserRetries()
    {
        connectTo(letters(3));
        start();
        m_broker->depths.failNext(sessions::unauthorized);
        poll();
        QVERIFY(m_session->scheduler()->rejection());
        const auto requests
            = [this] { return m_broker->depths.count() + m_broker->pages.count() + m_broker->queueLists.count(); };
        const int before = requests();
        m_session->depth().sampleNow();
        m_session->catalogue().refresh();
        list({.queue = orders});
        QCOMPARE(m_session->loader().error().kind, ErrorKind::Auth);

        const int probes = m_broker->probes.count();
        m_broker->probes.failNext(sessions::unauthorized);
        m_session->refresh();
        QTRY_COMPARE(m_broker->probes.count() - m_broker->probes.waiting(), probes + 1);
        QCoreApplication::processEvents();
        QCOMPARE(requests(), before);

        m_session->refresh();
        QTRY_COMPARE(m_session->letters().total(), 3);
        QTRY_VERIFY(!m_session->scheduler()->rejection() && !m_session->error());
    }

    void rareCausesAreCombined()
    {
        FailureHistory many;
        for (int i = 1; i <= 1010; ++i)
            many.causes.push_back({.key = QByteArray::number(i), .count = 1, .arrivals = {i}});
        many.rankCauses();
        QCOMPARE(many.causes.size(), FailureHistory::maxCauses + 1);
        QCOMPARE(many.causes.back().count, 10);
        QCOMPARE(many.depthAt(995), 995);
    }
};

QTEST_GUILESS_MAIN(TestDlqIndex)
#include "tst_dlqindex.moc"
