// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/queenworld.h"
#include "support/fakebroker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

using Effects = QStringList;

class EffectsTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void effects_data();
    void effects();
};

namespace {

DeadLetter letterOf(const QString &group)
{
    DeadLetter letter;
    letter.rowId = u"row-"_s + group;
    letter.transactionId = u"tx"_s;
    letter.payload = Slice::of("{}"_ba);
    letter.address = {u"orders"_s, u"8812"_s, u"pid"_s, group};
    return letter;
}

enum Generation
{
    Cpp015,
    Pg14,
    Pg16,
    Raft2
};

Effects effectsOf(const RedriveRequest &request, Generation generation)
{
    test::FakeBroker broker;
    BrokerInfo info = broker.info();
    info.capabilities.removal = generation == Cpp015 ? RemovalReach::LiveMessage : RemovalReach::AllGroupsRows;
    info.capabilities.replay = generation == Pg14 ? ReplayKind::PushThenDelete : ReplayKind::AtomicMove;
    info.capabilities.replayed = info.capabilities.pushed = {};
    broker.setInfo(info);
    broker.setLetters({request.letter});
    broker.setQueues({{.name = u"orders"_s}, {.name = u"typo"_s}});
    test::Operator who;
    const PreflightReport report = who.preflight(RedrivePlan::of(request), broker)->report();
    const Effects ofActions
        = u"all-groups default-destination live-message live-queue mixed-encryption moves-envelope "
          "new-queue other-messages overtakes plain-text removal-deferred sent-decrypted side-effects "
          "source-not-kept strips-headers unwrapped"_s.split(u' ');
    Effects effects;
    for (const Finding &found : report.findings) {
        if (ofActions.contains(found.code()))
            effects.append(found.code());
    }
    effects.sort();
    return effects;
}

constexpr auto replay = RedriveAction::Replay;
constexpr auto republish = RedriveAction::Republish;
constexpr auto removal = RedriveAction::Remove;
const auto copy = Effects{u"all-groups"_s};

} // namespace

void EffectsTest::effects_data()
{
    QTest::addColumn<Generation>("generation");
    QTest::addColumn<RedriveAction>("action");
    QTest::addColumn<bool>("removes");
    QTest::addColumn<Destination>("to");
    QTest::addColumn<Protection>("protection");
    QTest::addColumn<Effects>("expected");
    const Destination home{};
    const Destination elsewhere{u"orders"_s, u"1"_s};
    const Destination other{u"typo"_s, u"8812"_s};
    const auto plain = Protection::Plain;
    const auto opened = Protection::DecryptedByBroker;

    QTest::newRow("1.4 replay") << Pg14 << replay << true << home << plain << copy;
    QTest::newRow("1.6 replay") << Pg16 << replay << true << home << plain << copy;
    QTest::newRow("2.x replay") << Raft2 << replay << true << home << plain << copy;
    QTest::newRow("1.6 replay of an encrypted one") << Pg16 << replay << true << home << opened << copy;
    QTest::newRow("1.6 replay elsewhere") << Pg16 << replay << true << elsewhere << plain << copy;
    QTest::newRow("1.6 replay of an encrypted one elsewhere")
        << Pg16 << replay << true << elsewhere << opened << copy + Effects{u"plain-text"_s};
    QTest::newRow("1.6 replay to a new queue") << Pg16 << replay << true << other << plain << copy;
    QTest::newRow("1.6 republish") << Pg16 << republish << true << home << plain << copy;
    QTest::newRow("1.6 republish of an encrypted one")
        << Pg16 << republish << true << home << opened << copy + Effects{u"plain-text"_s};
    QTest::newRow("1.6 republish of an envelope") << Pg16 << republish << true << home << Protection::Envelope << copy;
    QTest::newRow("0.15 push of what was opened here")
        << Cpp015 << republish << false << home << Protection::DecryptedHere << copy + Effects{u"plain-text"_s};
    QTest::newRow("1.6 replay of what was opened here")
        << Pg16 << replay << true << home << Protection::DecryptedHere << copy + Effects{u"moves-envelope"_s};
    QTest::newRow("1.6 replay of an envelope")
        << Pg16 << replay << true << home << Protection::Envelope << copy + Effects{u"moves-envelope"_s};
    QTest::newRow("1.6 push a copy") << Pg16 << republish << false << home << plain << copy;
    QTest::newRow("1.6 put back") << Pg16 << RedriveAction::Push << true << home << plain << copy;
    QTest::newRow("0.15 republish") << Cpp015 << republish << true << home << plain
                                    << copy + Effects{u"live-message"_s};
    QTest::newRow("0.15 push a copy") << Cpp015 << republish << false << home << plain << copy;
    QTest::newRow("0.15 delete") << Cpp015 << removal << true << home << plain << Effects{u"live-message"_s};
    QTest::newRow("1.6 delete") << Pg16 << removal << true << home << plain << Effects{};
    QTest::newRow("1.6 delete of an encrypted one") << Pg16 << removal << true << home << opened << Effects{};
}

void EffectsTest::effects()
{
    QFETCH(Generation, generation);
    QFETCH(RedriveAction, action);
    QFETCH(bool, removes);
    QFETCH(Destination, to);
    QFETCH(Protection, protection);
    QFETCH(Effects, expected);
    DeadLetter letter = letterOf(u"billing"_s);
    letter.protection = protection;
    RedriveRequest request{.action = action, .letter = letter, .removeOriginal = removes, .reason = u"test"_s};
    if (to != Destination{})
        request.to = to;
    request.payload = protection == Protection::Envelope ? R"({"encrypted":"","iv":"","authTag":""})" : "{}";
    expected.sort();
    QCOMPARE(effectsOf(request, generation), expected);

    request.payload = "{}"; // something readable typed in the place of an envelope
    if (action == republish)
        QCOMPARE(effectsOf(request, generation).contains(u"plain-text"_s), protection != Protection::Plain);
}

QTEST_GUILESS_MAIN(EffectsTest)
#include "tst_effects.moc"
