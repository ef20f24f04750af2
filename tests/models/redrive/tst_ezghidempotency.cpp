// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// An idempotency key resolves a lost response without a second copy, and never swallows a deliberate copy.

#include "redrive/redriver.h"
#include "redrive/transactionid.h"

#include "models/brokers/ezgh/ezghpractice.h"

#include "models/redrive/journalpeek.h"
#include "support/pushrequest.h"

#include <QTemporaryDir>

#include <chrono>
#include <memory>
#include <tuple>

using namespace dlo;
using namespace dlo::test;
using namespace std::chrono_literals;
using practice::Fault;
namespace names = dlo::practice::ezghnames;

namespace {

constexpr int allAttempts = 4;

//! One user's journal and redriver.
struct EzghDesk
{
    explicit EzghDesk(Broker *broker) { redriver.setBroker(broker); }

    //! The only open entry.
    JournalEntry openEntry()
    {
        const auto open = await(journal.unfinished());
        return open && open->size() == 1 ? open->front() : JournalEntry();
    }

    QTemporaryDir dir;
    QString file = dir.filePath(u"journal.sqlite"_s);
    Journal journal{file};
    Redriver redriver{{.broker = u"practice"_s}, journal};
};

} // namespace

class EzghIdempotencyTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("fifo");
        QTest::newRow("standard") << false;
        QTest::newRow("FIFO") << true;
    }

    void init()
    {
        QFETCH_GLOBAL(const bool, fifo);
        m_source = fifo ? names::payments : names::orders;
        m_dlq = fifo ? names::paymentsDead : names::dead;
        m_ezgh = std::make_unique<EzghPractice>(EzghPractice::Wish{.letters = 0, .options = everythingConfirmed});
        m_ezgh->broker.with([&](practice::EzghWorld &world) {
            world.addDeadLetter(*world.named(m_dlq), world.named(m_source)->id,
                                {.body = "{}", .attributes = {{"kind", "order"}}, .group = fifo ? "customer-1" : ""});
        });
        m_letter = m_ezgh->all(QString::fromLatin1(m_dlq)).at(0);
        m_desk = std::make_unique<EzghDesk>(m_ezgh->client.get());
    }

    void cleanup()
    {
        m_desk.reset();
        m_ezgh.reset();
    }

    void aLostResponseIsAskedForAgain()
    {
        QCOMPARE(republishDespite(Fault::CommitThenDrop, allAttempts - 1), Outcome::Done);
        QCOMPARE(depths(), (Depths{1, 0}));
    }

    void anUnknownOutcomeIsResolved_data()
    {
        QTest::addColumn<Fault>("fault");
        QTest::newRow("stored") << Fault::CommitThenDrop;
        QTest::newRow("stored, with an error") << Fault::OutcomeUnknown;
        QTest::newRow("not stored") << Fault::DropBefore;
    }

    void anUnknownOutcomeIsResolved()
    {
        QFETCH(const Fault, fault);
        QCOMPARE(republishDespite(fault, allAttempts), Outcome::Unknown);
        QCOMPARE(depths(), (Depths{fault == Fault::DropBefore ? 0 : 1, 1}));
        const Verdict resolved = resolveAfter(47h);
        QCOMPARE(resolved.outcome, Outcome::Done);
        QCOMPARE(resolved.code, VerdictCode::SameId);
        QCOMPARE(depths(), (Depths{1, 0}));
    }

    void anExpiredKeyIsNotUsed()
    {
        QCOMPARE(republishDespite(Fault::CommitThenDrop, allAttempts), Outcome::Unknown);
        const Verdict resolved = resolveAfter(48h);
        QCOMPARE(resolved.outcome, Outcome::Unknown);
        QCOMPARE(resolved.code, VerdictCode::TooLate);
        QCOMPARE(depths(), (Depths{1, 1}));
    }

    void aDeliberateSecondCopyArrives()
    {
        QCOMPARE(await(m_desk->redriver.execute(republish(false))).outcome, Outcome::Done);
        QCOMPARE(await(m_desk->redriver.execute(republish(false))).code, VerdictCode::SentBefore);
        RedriveRequest again = republish(false);
        again.overrides = Overrides::sendingAgain();
        QCOMPARE(await(m_desk->redriver.execute(again)).outcome, Outcome::Done);
        QCOMPARE(depths(), (Depths{2, 1}));

        m_ezgh->broker.arm(Fault::DropBefore, allAttempts, 0, "POST");
        QCOMPARE(await(m_desk->redriver.execute(again)).outcome, Outcome::Unknown);
        QCOMPARE(resolveAfter(0s).outcome, Outcome::Done);
        QCOMPARE(depths(), (Depths{3, 1}));
    }

    void aDeliberateSecondRestoreArrives()
    {
        RedriveRequest restore = test::pushRequest(m_letter, "{}", {m_letter.address.queue, m_letter.home().partition});
        restore.overrides = Overrides::sendingAgain();
        for (int restores = 1; restores <= 2; ++restores) {
            QCOMPARE(await(m_desk->redriver.execute(restore)).outcome, Outcome::Done);
            QCOMPARE(depths(), (Depths{0, 1 + restores}));
        }
    }

    void aColleagueSendsNoSecondCopy()
    {
        EzghDesk colleague(m_ezgh->client.get());
        QCOMPARE(await(colleague.redriver.execute(republish(false))).outcome, Outcome::Done);
        QCOMPARE(await(m_desk->redriver.execute(republish(true))).outcome, Outcome::Done);
        QCOMPARE(depths(), (Depths{1, 0}));
    }

    void theLargestMessagesCanBeReceived()
    {
        m_ezgh->broker.with([&](practice::EzghWorld &world) {
            for (int n = 0; n < 9; ++n) {
                world.addDeadLetter(*world.named(m_dlq), world.named(m_source)->id,
                                    {.body = QByteArray(250'000, '"'), .group = m_letter.home().partition.toUtf8()});
            }
        });
        QCOMPARE(await(m_desk->redriver.execute(republish(true))).outcome, Outcome::Done);
        QCOMPARE(depths(), (Depths{1, 9}));
    }

    void aDroppedCopyKeepsTheOriginal_data()
    {
        QTest::addColumn<int>("lostResponses");
        QTest::newRow("at once") << 0;
        QTest::newRow("when resolved") << allAttempts;
    }

    //! Only a FIFO queue drops the copy, because another action has sent one with its ID.
    void aDroppedCopyKeepsTheOriginal()
    {
        QFETCH_GLOBAL(const bool, fifo);
        QFETCH(const int, lostResponses);
        QVERIFY(await(m_ezgh->client->push({.to = m_letter.home(),
                                            .transactionId = sharedTransactionId(m_letter, "{}", std::nullopt),
                                            .payload = "{}"})));
        Outcome outcome = republishDespite(Fault::CommitThenDrop, lostResponses);
        if (lostResponses > 0)
            outcome = resolveAfter(0s).outcome;
        QCOMPARE(outcome, fifo ? Outcome::Duplicate : Outcome::Done);
        QCOMPARE(depths(), (fifo ? Depths{1, 1} : Depths{2, 0}));
        QCOMPARE(await(m_desk->journal.unfinished())->size(), 0U);
    }

private:
    using Depths = QList<qsizetype>; //!< of the source and the DLQ

    [[nodiscard]] Depths depths() const
    {
        return {std::ssize(m_ezgh->lying(m_source)), std::ssize(m_ezgh->lying(m_dlq))};
    }

    [[nodiscard]] RedriveRequest republish(bool removesOriginal) const
    {
        return RedriveRequest::republish(m_letter, m_letter.payload.bytes(), m_letter.home(), removesOriginal);
    }

    Outcome republishDespite(Fault fault, int times)
    {
        std::ignore = await(m_ezgh->client->lease()->reserve(m_letter)); // so that the next POST is the send
        if (times > 0)
            m_ezgh->broker.arm(fault, times, 0, "POST");
        return await(m_desk->redriver.execute(republish(true))).outcome;
    }

    Verdict resolveAfter(std::chrono::milliseconds age)
    {
        std::ignore = test::peek(m_desk->file, u"UPDATE entries SET at=at-%1"_s.arg(age.count()));
        m_ezgh->pass(age);
        return await(m_desk->redriver.resolve(m_desk->openEntry()));
    }

    const char *m_source = nullptr;
    const char *m_dlq = nullptr;
    std::unique_ptr<EzghPractice> m_ezgh;
    std::unique_ptr<EzghDesk> m_desk;
    DeadLetter m_letter;
};

QTEST_GUILESS_MAIN(EzghIdempotencyTest)
#include "tst_ezghidempotency.moc"
