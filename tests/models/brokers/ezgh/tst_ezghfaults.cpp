// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"
#include "base/core/requestthrottle.h"

using namespace dlo;
using namespace dlo::test;
using practice::Fault;
namespace names = dlo::practice::ezghnames;

namespace {

enum class Call
{
    Letters,
    Start,
    Policy,
    Push,
    Remove,
    Purge
};

const auto dead = QString::fromLatin1(names::dead);

QString told(const Error &error)
{
    static constexpr const char *kinds[]
        = {"Network",  "Timeout",     "Tls",         "Auth",     "Forbidden", "NotFound", "RouteMissing",
           "Conflict", "RateLimited", "Unavailable", "Rejected", "Malformed", "TooLarge", "Cancelled"};
    return QString::fromLatin1(kinds[int(error.kind)]) + (error.mayHaveHappened ? u"?"_s : QString());
}

template <typename T>
QString word(const Result<T> &result)
{
    return result ? u"done"_s : told(result.error());
}

QString carryOut(EzghPractice &practice, Call call, const DeadLetter &letter)
{
    auto &client = *practice.client;
    switch (call) {
    case Call::Letters:
        return word(await(client.letters({.queue = dead}, {})));
    case Call::Start:
        return word(await(client.mover()->startMove({.queue = dead, .destination = u"emails"_s})));
    case Call::Policy:
        return word(await(client.setPolicy(u"orders"_s, std::nullopt)));
    case Call::Push:
        return word(await(client.push({.to = {u"orders"_s, {}}, .payload = "1"})));
    case Call::Remove:
        return word(await(client.lease()->settle(letter)));
    case Call::Purge:
        return word(await(client.purge(dead, std::nullopt)));
    }
    return {};
}

//! What a change would have left behind, in figures.
QList<qint64> traces(EzghPractice &practice)
{
    QList<qint64> figures;
    practice.broker.with([&figures](practice::EzghWorld &world) {
        figures += std::ssize(world.named(names::dead)->messages);
        figures += std::ssize(world.named(names::orders)->messages);
        figures += std::ssize(world.redrives(world.named(names::dead)->id));
        figures += world.named(names::orders)->policy ? 1 : 0;
    });
    return figures;
}

} // namespace

//! Every fault of the practice broker, as the client tells it.
class TestEzghFaults : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void faults_data();
    void faults();
};

void TestEzghFaults::faults_data()
{
    QTest::addColumn<Fault>("fault");
    QTest::addColumn<Call>("call");
    QTest::addColumn<QString>("expected");
    static constexpr std::pair<const char *, Call> calls[]
        = {{"letters", Call::Letters}, {"start", Call::Start},   {"policy", Call::Policy},
           {"push", Call::Push},       {"remove", Call::Remove}, {"purge", Call::Purge}};
    static constexpr std::tuple<const char *, Fault, const char *, const char *> everywhere[] = {
        {"rate limited", Fault::RateLimited, "done", "done"},
        {"unavailable", Fault::Unavailable, "Unavailable", "Unavailable?"},
        {"unauthorized", Fault::Unauthorized, "Auth", "Auth"},
        {"forbidden", Fault::Forbidden, "Forbidden", "Forbidden"},
        {"no such route", Fault::NoSuchRoute, "RouteMissing", "RouteMissing"},
        {"web page", Fault::HtmlPage, "Malformed", "Malformed?"},
        {"drop before", Fault::DropBefore, nullptr, "Network?"}, // Qt repeats a read
        {"commit then drop", Fault::CommitThenDrop, "done", "Network?"},
        {"unknown", Fault::OutcomeUnknown, "done", "Unavailable?"},
        {"cut short", Fault::Truncated, "Network", nullptr},
        {"stale", Fault::StaleConnection, "done", "done"},
        {"slow", Fault::Slow, "done", "done"},
    };
    for (const auto &[name, fault, ofRead, ofChange] : everywhere) {
        for (const auto &[callName, call] : calls) {
            const auto *expected = call == Call::Letters ? ofRead : ofChange;
            if (expected)
                QTest::addRow("%s, %s", name, callName) << fault << call << QString::fromLatin1(expected);
        }
    }
}

//! What is told as not done was not done: that is held against the broker for every fault.
void TestEzghFaults::faults()
{
    QFETCH(const Fault, fault);
    QFETCH(const Call, call);
    QFETCH(const QString, expected);
    EzghPractice practice({.letters = 8, .options = everythingConfirmed});
    const auto letters = practice.all(dead);
    const auto letter = *std::ranges::find(letters, LetterState::Visible, &DeadLetter::state);
    const auto before = traces(practice);
    // The request that matters is the change itself; of a removal the first one is the receive.
    const QByteArray verb = call == Call::Letters ? "GET"
        : call == Call::Policy                    ? "PATCH"
        : call == Call::Remove                    ? "DELETE"
                                                  : "POST";
    practice.client->throttle()->setSpeed(50);
    practice.broker.arm(fault, 1, 20, verb);
    QCOMPARE(carryOut(practice, call, letter), expected);
    practice.broker.clearFaults();
    if (!expected.endsWith(u'?') && expected != u"done")
        QCOMPARE(traces(practice), before);
    const bool committed = fault == Fault::CommitThenDrop || fault == Fault::OutcomeUnknown;
    if (committed && call != Call::Letters)
        QVERIFY(traces(practice) != before);
}

QTEST_GUILESS_MAIN(TestEzghFaults)
#include "tst_ezghfaults.moc"
