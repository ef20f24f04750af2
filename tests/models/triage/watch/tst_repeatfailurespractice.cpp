// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The practice broker's consumers let what is sent back still broken die again: with each generation that is noticed
// once, and by what the generation makes possible.

#include "brokers/brokerregistry.h"
#include "practice/practicebroker.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "triage/repeats/repeatfailuretracker.h"
#include "triage/history/redrivesummary.h"
#include "triage/repeats/repeatfailuremonitor.h"

#include "support/await.h"
#include "support/journalsteps.h"

#include <QStandardPaths>
#include <QTemporaryDir>
#include <QThreadPool>

#include <map>

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::Profile;
using test::await;

namespace {

enum class Way
{
    Replay,
    Republish, //!< edited, and still broken
    ReplayUntold, //!< the answer that told the copy's ids was lost
};

const std::map<Profile, const char *> profiles{
    {Profile::Cpp015, "0.15"}, {Profile::Pg14, "1.4"}, {Profile::Pg16, "1.6"}, {Profile::Raft2, "2.x"}};

} // namespace

class DiedAgainPracticeTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void isNoticed_data();
    void isNoticed();
    void repairedIsNot_data();
    void repairedIsNot();

private:
    void begin(Profile profile);
    void connectTo();
    void close();
    //! One that billing and audit give up on.
    DeadLetter letter();
    void act(Way way, const DeadLetter &letter, const QByteArray &payload);

    std::unique_ptr<QTemporaryDir> m_dir;
    QThreadPool m_pool;
    MemorySecretStore m_secrets;
    std::unique_ptr<practice::PracticeBroker> m_practice;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<RepeatFailureMonitor> m_watch;
    Session *m_session = nullptr;
    std::vector<JournalEntry> m_told;
};

void DiedAgainPracticeTest::begin(Profile profile)
{
    m_told.clear();
    m_journal.reset();
    m_dir = std::make_unique<QTemporaryDir>();
    m_practice = std::make_unique<practice::PracticeBroker>(practice::Options{.profile = profile, .letters = 0});
    QVERIFY(m_practice->start());
    m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
    m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
    ConnectionProfile connection;
    connection.id = u"practice"_s;
    connection.name = u"Practice"_s;
    connection.kind = u"queen"_s;
    connection.url = m_practice->url();
    connection.credentialKind = CredentialKind::None;
    QVERIFY(m_profiles->put(connection));
    connectTo();
}

void DiedAgainPracticeTest::connectTo()
{
    m_workspace = std::make_unique<Workspace>(*m_profiles, m_secrets, *m_journal, &m_pool);
    m_watch = std::make_unique<RepeatFailureMonitor>(*m_workspace,
                                                     ScanIntervals{.betweenScans = std::chrono::milliseconds(200),
                                                                   .settling = std::chrono::milliseconds(300),
                                                                   .reading = std::chrono::milliseconds(10)});
    connect(m_watch.get(), &RepeatFailureMonitor::diedAgain, m_watch.get(),
            [this](Session *, const JournalEntry &what) { m_told.push_back(what); });
    m_workspace->open(u"practice"_s);
    m_session = m_workspace->session(u"practice"_s);
    QVERIFY(m_session);
    m_session->depth().setInterval(std::chrono::milliseconds(200));
    m_session->loader().load({.queue = u"emails"_s}); // another list is shown
    QTRY_COMPARE(m_session->state(), Session::State::Ready);
}

void DiedAgainPracticeTest::close()
{
    m_watch.reset();
    m_workspace.reset();
    m_session = nullptr;
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

DeadLetter DiedAgainPracticeTest::letter()
{
    m_practice->addDeadLetter(u"orders"_s, u"p1"_s, u"billing"_s, u"order-1"_s, R"({"orderId":1,"version":9})",
                              u"unknown payload version 9"_s);
    const auto page = await(m_session->client()->read({.queue = u"orders"_s}, ReadAhead::None)->next());
    return page && !page->letters.empty() ? page->letters.front() : DeadLetter();
}

void DiedAgainPracticeTest::act(Way way, const DeadLetter &letter, const QByteArray &payload)
{
    if (way == Way::ReplayUntold) {
        // As the journal has it when the program was ended, or by an earlier version: it was sent, and as what is not
        // known.
        const auto id = await(test::claimEntry(m_journal.get(), {.broker = m_session->broker()}, letter));
        QVERIFY(id);
        auto broker = makeBroker({.kind = u"queen"_s, .url = m_practice->url()});
        QVERIFY(broker);
        QVERIFY(await((*broker)->probe()));
        QVERIFY(await((*broker)->replayer()->replay(letter, std::nullopt)));
        QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
        return;
    }
    Redriver &redriver = m_session->redriver();
    const Destination home{letter.address.queue, letter.address.partition.value_or(QString())};
    const Verdict verdict = way == Way::Replay
        ? await(redriver.execute(RedriveRequest::replay(letter, std::nullopt)))
        : await(redriver.execute(RedriveRequest::republish(letter, payload, home, true)));
    QCOMPARE(verdict.outcome, Outcome::Done);
    QVERIFY(!verdict.newTransactionId.isEmpty());
}

void DiedAgainPracticeTest::isNoticed_data()
{
    QTest::addColumn<Profile>("profile");
    QTest::addColumn<Way>("way");
    QTest::addColumn<MatchedBy>("by");
    for (const auto &[profile, name] : profiles) {
        QTest::addRow("%s, republished", name) << profile << Way::Republish << MatchedBy::TransactionId;
        if (profile == Profile::Cpp015) // has no replay
            continue;
        QTest::addRow("%s, replayed", name) << profile << Way::Replay << MatchedBy::TransactionId;
        QTest::addRow("%s, replayed, and not told as what", name) << profile << Way::ReplayUntold << MatchedBy::Content;
    }
}

void DiedAgainPracticeTest::isNoticed()
{
    QFETCH(Profile, profile);
    QFETCH(Way, way);
    QFETCH(MatchedBy, by);
    begin(profile);
    const DeadLetter dead = letter();
    QCOMPARE(dead.transactionId, u"order-1"_s);
    act(way, dead, R"({"orderId":1,"version":8})");
    QVERIFY(!QTest::currentTestFailed());
    QTRY_COMPARE(m_told.size(), size_t(1));
    const JournalEntry what = m_told[0];
    QCOMPARE(what.letter, dead.key());
    QCOMPARE(what.diedBy, by);
    QCOMPARE(what.diedAs.queue, u"orders"_s);
    QVERIFY(what.diedAs.transactionId != dead.transactionId);
    QVERIFY(m_watch->follower(m_session)->newErrorsOf(redriveOf(what)).value(0).contains(u"unknown payload version"_s));
    QVERIFY(repeatmatch::failedAfter(what.diedAs.failedAt, what.at));
    // Both groups give up on it: it is one sending, and stays so over a restart.
    QTRY_VERIFY(m_practice->deadLetters(u"orders"_s) >= 2);
    QTRY_VERIFY(m_watch->follower(m_session)->isIdle());
    close();
    connectTo();
    m_session->loader().load({.queue = u"orders"_s});
    QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    QTRY_VERIFY(m_watch->follower(m_session)->isIdle());
    QCOMPARE(m_told.size(), size_t(1));
    QCOMPARE(await(m_journal->entry(what.id))->diedAs, what.diedAs);
    close();
}

void DiedAgainPracticeTest::repairedIsNot_data()
{
    QTest::addColumn<Profile>("profile");
    for (const auto &[profile, name] : profiles)
        QTest::newRow(name) << profile;
}

void DiedAgainPracticeTest::repairedIsNot()
{
    QFETCH(Profile, profile);
    begin(profile);
    const DeadLetter dead = letter();
    act(Way::Republish, dead,
        R"({"orderId":1,"version":2,"customer":{"country":"DE"},"currency":"EUR","items":[{"sku":"a","count":1}]})");
    QVERIFY(!QTest::currentTestFailed());
    QTRY_COMPARE(m_watch->follower(m_session)->followed(), 1);
    const int before = m_practice->requests();
    QTRY_VERIFY(m_practice->requests() > before + 10); // it was looked for several times
    QVERIFY(m_told.empty());
    QCOMPARE(m_watch->follower(m_session)->followed(), 1);
    close();
}

QTEST_GUILESS_MAIN(DiedAgainPracticeTest)
#include "tst_repeatfailurespractice.moc"
