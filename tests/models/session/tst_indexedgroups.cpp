// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/dlqindex.h"

#include "sessionfixture.h"

#include <QSignalSpy>
#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::FakeBroker;
using test::sampleLetter;
using namespace dlo::test::sessions;

namespace {

//! Letter \a number of billing and its sibling of audit.
std::vector<DeadLetter> pairOf(int number)
{
    DeadLetter audit = sampleLetter(number, u"orders"_s, u"audit"_s);
    audit.rowId += u"-audit"_s;
    return {sampleLetter(number), audit};
}

const LetterQuery wholeQueue{.queue = u"orders"_s};
const LetterQuery oneGroup{.queue = u"orders"_s, .group = u"billing"_s};

} // namespace

class IndexedGroupsTest : public QObject, protected SessionFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }
    void siblingsAreKnownBesideAListOfOneGroup();
    void countsComeBackAfterARepair();
    void anArrivalIsCounted();
    void thePaneAndTheReviewAgree();
    void newLettersAreTold();

private:
    [[nodiscard]] SiblingGroups siblingsOf(int number) const
    {
        return m_session->index().siblings(sampleLetter(number).key(), m_session->counts().of(u"orders"_s));
    }
    //! A list of one group, on a broker without depths per group.
    FakeBroker *openOneGroup()
    {
        auto broker = made();
        std::vector<DeadLetter> letters = pairOf(2);
        std::ranges::move(pairOf(1), std::back_inserter(letters));
        broker->setLetters(letters);
        auto info = broker->info();
        info.capabilities.set(Ability::GroupDepth, Reason::NotInThisVersion);
        broker->setInfo(info);
        FakeBroker *there = broker.get();
        there->depths.always([there] {
            return std::vector<DepthReading>{{.queue = u"emails"_s, .depth = 0},
                                             {.queue = u"orders"_s, .depth = qint64(there->lettersThere().size())}};
        });
        m_session->index().setPace({.ofAQueue = {}, .longestPause = {}});
        m_session->loader().load(oneGroup);
        open(std::move(broker));
        return there;
    }
};

void IndexedGroupsTest::siblingsAreKnownBesideAListOfOneGroup()
{
    openOneGroup();
    QCOMPARE(m_session->letters().total(), 2);
    QTRY_VERIFY(siblingsOf(1).complete);
    QCOMPARE(siblingsOf(1).groups, QStringList{u"audit"_s});
    // In Activity, as every call is: by Broker::exchanged(), which a fake has no part in.
    RedriveRequest request = RedriveRequest::remove(sampleLetter(1), {});
    request.overrides.allowed += u"side-effects"_s;
    const Verdict verdict = await(m_session->redriver().execute(request));
    QCOMPARE(verdict.outcome, Outcome::Done);
    QVERIFY(verdict.removed && verdict.takesOthers && !verdict.otherGroupsMayBeMore);
    QCOMPARE(verdict.otherGroups, QStringList{u"audit"_s});
}

void IndexedGroupsTest::countsComeBackAfterARepair()
{
    FakeBroker *broker = openOneGroup();
    QTRY_COMPARE(m_session->counts().of(u"orders"_s, u"billing"_s), 2);
    QTRY_COMPARE(m_session->counts().of(u"orders"_s, u"audit"_s), 2);
    broker->removes.answerWith([broker](const DeadLetter &) {
        broker->setLetters(pairOf(2)); // the sibling went too
        return RemoveReceipt{.status = RemoveStatus::Removed};
    });
    QCOMPARE(await(m_session->redriver().execute(
                       RedriveRequest::republish(sampleLetter(1), "{}", {u"orders"_s, u"1"_s}, true)))
                 .outcome,
             Outcome::Done);
    QTRY_COMPARE(m_session->counts().of(u"orders"_s), 2);
    QTRY_COMPARE(m_session->counts().of(u"orders"_s, u"billing"_s), 1);
    QTRY_COMPARE(m_session->counts().of(u"orders"_s, u"audit"_s), 1);
}

void IndexedGroupsTest::anArrivalIsCounted()
{
    FakeBroker *broker = openOneGroup();
    QTRY_COMPARE(m_session->counts().of(u"orders"_s, u"audit"_s), 2);
    QCOMPARE(m_session->index().groupCount({u"orders"_s, u"other"_s}, 4), 0);
    QCOMPARE(m_session->index().groupCount({u"unread"_s, u"audit"_s}, 0), 0);
    QCOMPARE(m_session->index().groupCount({u"unread"_s, u"audit"_s}, 4), std::nullopt);

    std::vector<DeadLetter> letters = broker->lettersThere();
    letters.insert(letters.begin(), sampleLetter(9, u"orders"_s, u"audit"_s));
    broker->setLetters(letters);
    broker->pages.hold();
    m_session->depth().sampleNow();
    QTRY_COMPARE(m_session->counts().of(u"orders"_s), 5);
    QCOMPARE(m_session->counts().of(u"orders"_s, u"audit"_s), std::nullopt);
    QVERIFY(!siblingsOf(1).complete);
    broker->openAll();
    QTRY_COMPARE(m_session->counts().of(u"orders"_s, u"audit"_s), 3);
    QVERIFY(siblingsOf(1).complete);
}

void IndexedGroupsTest::thePaneAndTheReviewAgree()
{
    openOneGroup();
    QTRY_VERIFY(siblingsOf(2).complete);
    const auto forTheReview = m_session->index().unlistedSiblings();
    QVERIFY(forTheReview);
    QCOMPARE(forTheReview(sampleLetter(2).key()), QStringList{u"audit"_s});
    QCOMPARE(siblingsOf(2).groups, QStringList{u"audit"_s});
    QCOMPARE(forTheReview(sampleLetter(7).key()), QStringList());
}

void IndexedGroupsTest::newLettersAreTold()
{
    auto made = SessionFixture::made();
    FakeBroker *broker = open(std::move(made));
    m_session->loader().load(wholeQueue);
    QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    const auto sample = [this] {
        QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_session->depth().sampleNow();
        QTRY_VERIFY(sampled.count() > 0);
    };
    sample();
    broker->setLetters({sampleLetter(3), sampleLetter(2), sampleLetter(1)});
    sample();
    QCOMPARE(m_session->listUpdater().newLetters(),
             0); // nobody did anything: what grows is in the tree and in the chart
    m_session->refresh();
    QTRY_COMPARE(m_session->letters().total(), 3);
    QCOMPARE(await(m_session->redriver().execute(RedriveRequest::replay(sampleLetter(1), std::nullopt))).outcome,
             Outcome::Done);
    QTRY_COMPARE(m_session->letters().total(), 2);
    sample();
    QCOMPARE(m_session->listUpdater().newLetters(), 0);
    broker->setLetters({sampleLetter(4), sampleLetter(3), sampleLetter(2)}); // died again
    QSignalSpy changed(m_session.get(), &Session::dataChanged);
    sample();
    QCOMPARE(m_session->listUpdater().newLetters(), 1);
    QVERIFY(changed.count() > 0);
    m_session->refresh();
    QTRY_COMPARE(m_session->letters().total(), 3);
    QCOMPARE(m_session->listUpdater().newLetters(), 0);
}

QTEST_GUILESS_MAIN(IndexedGroupsTest)
#include "tst_indexedgroups.moc"
