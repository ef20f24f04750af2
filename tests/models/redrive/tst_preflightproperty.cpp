// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Random queues, groups, selections and actions on every broker profile: the broker's state changes exactly as the
// preflight said, and every row that was removed is in the trash.

#include "models/brokers/ezgh/ezghpractice.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "models/redrive/queenworld.h"
#include "redrive/plan/savedplan.h"
#include "support/queentenant.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>

using namespace dlo;
using namespace dlo::test;
using practice::Profile;

namespace {
constexpr int seeds = test::scaled(5, 64);

//! Every fifth cannot be patched.
QByteArray payloadOf(int number, int version = 7)
{
    const QByteArray digits = QByteArray::number(number);
    return number % 5 == 4 ? '[' + digits + ']' : R"({"n":)" + digits + R"(,"v":)" + QByteArray::number(version) + '}';
}

int numberOf(const QByteArray &payload)
{
    const auto json = QJsonDocument::fromJson(payload);
    return json.isArray() ? json.array().first().toInt(-1) : json.object()["n"_L1].toInt(-1);
}

int numberOf(const DeadLetter &letter)
{
    return letter.protection == Protection::Envelope ? letter.error.toInt() : numberOf(letter.payload.bytes());
}

struct Arrival
{
    QString queue;
    QString partition;
    QByteArray payload;
};

//! A broker with random dead letters. Its state is read from the server, not from what an action reports.
class World
{
public:
    virtual ~World() = default;
    virtual Broker &broker() = 0;
    virtual std::vector<DeadLetter> dead() = 0;
    virtual std::vector<Arrival> arrivals() = 0; //!< oldest first within a queue
    virtual QStringList destinations() = 0; //!< other than home
    bool replaysJsonb = false; //!< a replayed payload has a space after each colon and comma
};

//! Calls \a add(transaction id, payload, groups, partition, error) for each message.
template <typename Add>
void addRandomLetters(QRandomGenerator &dice, bool reusesIds, Add add)
{
    const QStringList groups{u"billing"_s, u"audit"_s, u"search"_s};
    for (int number = 0, count = dice.bounded(4, 14); number < count; ++number) {
        QStringList some = groups;
        std::shuffle(some.begin(), some.end(), dice);
        const int id = reusesIds && number > 0 && dice.bounded(4) == 0 ? dice.bounded(number) : number;
        const auto dead = some.first(dice.bounded(1, 4));
        // 1.x lists no message ids, so that a reused id is told by the payload.
        add(u"t%1"_s.arg(id), payloadOf(number), dead, u"p%1"_s.arg(id % 3), QString::number(number));
    }
}

class RandomLiveQueen : public World
{
public:
    explicit RandomLiveQueen(QRandomGenerator &dice)
        : m_client(std::move(*makeBroker(m_tenant.endpoint())))
    {
        m_tenant.configure(u"refunds"_s,
                           {{u"encryptionEnabled"_s, dice.bounded(4) == 0}, {u"dedupWindowSeconds"_s, 0}});
        addRandomLetters(
            dice, true,
            [this](const auto &id, const auto &payload, const auto &groups, const auto &partition, const auto &error) {
                m_tenant.addDeadLetter(u"refunds"_s, partition, id, payload, groups, error);
            });
        m_tenant.addDeadLetter(u"other"_s, u"p0"_s, u"t0"_s, payloadOf(100), {u"billing"_s}, u"100"_s);
        if (!await(m_client->probe()))
            qFatal("the broker is not recognised");
    }
    Broker &broker() override { return *m_client; }
    std::vector<DeadLetter> dead() override
    {
        auto all = listAll(broker(), u"refunds"_s);
        std::ranges::copy(listAll(broker(), u"other"_s), std::back_inserter(all));
        return all;
    }
    std::vector<Arrival> arrivals() override
    {
        std::vector<Arrival> all;
        for (const QString &queue : {u"refunds"_s, u"other"_s, u"new"_s}) {
            for (const auto &message : m_tenant.arrived(queue))
                all.push_back({queue, message.partition, message.payload});
        }
        return all;
    }
    QStringList destinations() override { return {u"other"_s, u"new"_s, u"other "_s}; }

private:
    QueenTenant m_tenant;
    std::unique_ptr<Broker> m_client;
};

class RandomQueen : public World
{
public:
    RandomQueen(Profile profile, QRandomGenerator &dice)
        : m_world(profile, dice.bounded(4) == 0)
    {
        replaysJsonb = profile == Profile::Pg16;
        // C++ 0.15 never takes an id a second time.
        addRandomLetters(dice, profile != Profile::Cpp015, [this](const auto &...letter) { m_world.bury(letter...); });
        m_world.server.addDeadLetter(u"other"_s, u"p0"_s, u"billing"_s, u"t0"_s, payloadOf(100), u"100"_s);
    }
    Broker &broker() override { return *m_world.client; }
    std::vector<DeadLetter> dead() override
    {
        auto all = m_world.letters();
        std::ranges::copy(listAll(broker(), u"other"_s), std::back_inserter(all));
        return all;
    }
    std::vector<Arrival> arrivals() override
    {
        std::vector<Arrival> all;
        for (const QString &queue : {m_world.queue, u"other"_s, u"new"_s}) {
            for (const auto &message : m_world.server.messages(queue))
                all.push_back({queue, message.partition, message.payload});
        }
        return all;
    }
    QStringList destinations() override { return {u"other"_s, u"new"_s, u"other "_s}; }

private:
    QueenWorld m_world;
};

class RandomSqs : public World
{
public:
    explicit RandomSqs(QRandomGenerator &dice)
    {
        m_sqs.stub.add(u"other"_s);
        for (int number = 0, count = dice.bounded(3, 12); number < count; ++number) {
            m_sqs.stub.put(u"orders-dlq"_s, u"m%1"_s.arg(number), QString::fromUtf8(payloadOf(number)));
            m_sqs.stub.queue(u"orders-dlq"_s).messages.back().source
                = dice.bounded(5) == 0 ? QString() : SqsStub::arn(u"orders"_s);
        }
        if (!await(m_sqs.client->probe()))
            qFatal("the stub is not recognised");
    }
    Broker &broker() override { return *m_sqs.client; }
    std::vector<DeadLetter> dead() override
    {
        await(m_sqs.client->giveBack().then([] { return true; }));
        auto all = listAll(broker(), u"orders-dlq"_s);
        if (all.size() != m_sqs.stub.queue(u"orders-dlq"_s).messages.size())
            qFatal("messages were left hidden");
        return all;
    }
    std::vector<Arrival> arrivals() override
    {
        std::vector<Arrival> all;
        for (const QString &queue : {u"orders"_s, u"other"_s}) {
            for (const auto &message : m_sqs.stub.queue(queue).messages)
                all.push_back({queue, {}, message.body.toUtf8()});
        }
        return all;
    }
    QStringList destinations() override { return {u"other"_s, u"missing"_s}; }

private:
    StubbedSqs m_sqs;
};

class RandomEzgh : public World
{
public:
    RandomEzgh(practice::Service service, QRandomGenerator &dice)
        : m_ezgh({.service = service, .letters = 0, .options = everythingConfirmed})
    {
        m_ezgh.broker.with([&dice](practice::EzghWorld &world) {
            for (const char *name :
                 {practice::ezghnames::dead, practice::ezghnames::orders, practice::ezghnames::emails})
                world.purge(*world.named(name));
            for (int number = 0, count = dice.bounded(3, 12); number < count; ++number) {
                const auto *source
                    = world.named(dice.bounded(2) == 0 ? practice::ezghnames::orders : practice::ezghnames::emails);
                world.addDeadLetter(*world.named(practice::ezghnames::dead), source->id, {.body = payloadOf(number)});
            }
        });
    }
    Broker &broker() override { return *m_ezgh.client; }
    std::vector<DeadLetter> dead() override { return m_ezgh.all(QString::fromLatin1(practice::ezghnames::dead)); }
    std::vector<Arrival> arrivals() override
    {
        std::vector<Arrival> all;
        for (const char *name : {practice::ezghnames::orders, practice::ezghnames::emails}) {
            for (const auto &message : m_ezgh.lying(name))
                all.push_back({QString::fromLatin1(name), {}, message.body});
        }
        return all;
    }
    QStringList destinations() override { return {QString::fromLatin1(practice::ezghnames::emails), u"missing"_s}; }

private:
    EzghPractice m_ezgh;
};

using MakeWorld = std::function<std::unique_ptr<World>(QRandomGenerator &)>;

RedrivePlan randomPlan(World &world, const std::vector<DeadLetter> &dead, QRandomGenerator &dice)
{
    const Capabilities &can = world.broker().info().capabilities;
    std::vector<DeadLetter> chosen;
    const QString group = dice.bounded(2) == 0 ? dead.front().address.group : QString();
    const int share = dice.bounded(2, 5); // quarters
    for (const DeadLetter &letter : dead) {
        if (chosen.empty() || ((group.isEmpty() || letter.address.group == group) && dice.bounded(4) < share))
            chosen.push_back(letter);
    }
    constexpr std::array actions{RedriveAction::Replay,    RedriveAction::Republish, RedriveAction::Republish,
                                 RedriveAction::Republish, RedriveAction::Remove,    RedriveAction::Remove};
    RedrivePlan plan{.action = actions.at(dice.bounded(quint32(actions.size()))), .letters = std::move(chosen)};
    if (plan.action == RedriveAction::Republish && !can.deadLetterQueues && dice.bounded(8) == 0)
        plan.action = RedriveAction::Push;
    plan.removeOriginal = dice.bounded(5) > 0;
    plan.reason = u"test"_s;
    plan.overrides = Overrides::ofSideEffects(std::array{u"skip", u"allow", u"force"}[std::size_t(dice.bounded(3))])
                         .value_or(Overrides());
    plan.pace = defaultPace(plan.action, can, plan.letters);
    if (plan.pushes() && dice.bounded(2) == 0)
        plan.payload = payloadByChange(Change::of({.steps = {step::Merge{R"({"v":3})"}}}).value());
    if (const QStringList others = world.destinations(); plan.action != RedriveAction::Remove && dice.bounded(3) == 0)
        plan.to = Destination{others.at(dice.bounded(int(others.size()))), {}};
    return plan;
}
} // namespace

class PreflightPropertyTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void brokerChangesAsPredicted_data();
    void brokerChangesAsPredicted();
    void cleanupTestCase();

private:
    void compareRemovals(World &world, const std::vector<DeadLetter> &before, const Preflight &preflight,
                         Operator &who);
    static void compareArrivals(World &world, const Preflight &preflight);

    QSet<QString> m_seen; //!< codes and effects that occurred
    int m_rounds = 0;
    int m_rows = 0;
};

void PreflightPropertyTest::brokerChangesAsPredicted_data()
{
    QTest::addColumn<MakeWorld>("make");
    QTest::addColumn<int>("seed");
    const auto queen = [](Profile profile) -> MakeWorld {
        return [profile](QRandomGenerator &dice) { return std::make_unique<RandomQueen>(profile, dice); };
    };
    const auto ezgh = [](practice::Service service) -> MakeWorld {
        return [service](QRandomGenerator &dice) { return std::make_unique<RandomEzgh>(service, dice); };
    };
    std::vector<std::pair<const char *, MakeWorld>> worlds{
        {"cpp-0.15", queen(Profile::Cpp015)},
        {"pg-1.4", queen(Profile::Pg14)},
        {"pg-1.6", queen(Profile::Pg16)},
        {"raft-2", queen(Profile::Raft2)},
        {"raft-2.7", queen(Profile::Raft27)},
        {"ezgh", ezgh(practice::Service::EzghNested)},
        {"sqs", [](QRandomGenerator &dice) { return std::make_unique<RandomSqs>(dice); }}};
    if (qEnvironmentVariableIsSet("DLO_TEST_QUEEN")) // the seeds of the five Queen profiles
        worlds.assign(5,
                      {"real Queen", [](QRandomGenerator &dice) { return std::make_unique<RandomLiveQueen>(dice); }});
    const int first = qEnvironmentVariableIntValue("DLO_PROPERTY_SEED");
    for (const auto &[name, make] : worlds) {
        for (int round = 0; round < seeds; ++round, ++m_rows)
            QTest::addRow("%s seed %d", name, first + m_rows) << make << first + m_rows;
    }
}

void PreflightPropertyTest::brokerChangesAsPredicted()
{
    QFETCH(const MakeWorld, make);
    QFETCH(const int, seed);
    QRandomGenerator dice(static_cast<quint32>(seed));
    const auto world = make(dice);
    const auto before = world->dead();
    const RedrivePlan plan = randomPlan(*world, before, dice);
    Operator who;

    const auto preflight = who.preflight(plan, world->broker());
    const auto preview = who.preflight(plan, world->broker(), Preflight::Mode::Preview);
    QCOMPARE(preflight->state(), Preflight::State::Finished);
    QCOMPARE(world->dead().size(), before.size());
    QVERIFY(world->arrivals().empty());

    const auto run = who.run(plan, world->broker());
    QCOMPARE(run->state(), RedriveRunner::State::Finished);
    for (qsizetype row = 0; row < qsizetype(plan.letters.size()); ++row) {
        for (const Preflight *said : {preflight.get(), preview.get()}) {
            QCOMPARE(codeName(run->row(row)), codeName(said->row(row)));
            QCOMPARE(run->row(row).state, said->row(row).state);
        }
        m_seen.insert(codeName(run->row(row)));
    }
    const PreflightReport &report = preflight->report();
    QCOMPARE(run->alsoRemoved(), report.alsoRemoved);
    QCOMPARE(preview->report().alsoRemoved, report.alsoRemoved);
    QCOMPARE(await(who.journal.runs()).value().front().counts.alsoRemoved, report.counts.alsoRemoved);
    for (const Finding &found : report.findings)
        m_seen.insert(u"effect "_s + found.code());
    compareRemovals(*world, before, *preflight, who);
    compareArrivals(*world, *preflight);
    ++m_rounds;
}

void PreflightPropertyTest::compareRemovals(World &world, const std::vector<DeadLetter> &before,
                                            const Preflight &preflight, Operator &who)
{
    const RedrivePlan &plan = preflight.plan();
    const PreflightReport &report = preflight.report();
    const auto after = world.dead();
    const auto trash = who.trash();
    QSet<int> sent;
    for (const Arrival &arrival : world.arrivals())
        sent.insert(numberOf(arrival.payload));

    for (std::size_t row = 0; row < plan.letters.size(); ++row) {
        if (const RedriveRow &said = preflight.row(qsizetype(row)); said.code == VerdictCode::RemovalDeferred)
            QCOMPARE(trash.contains(plan.letters.key(row)), said.state == RowState::Done);
    }

    QMap<QString, qsizetype> unselected;
    qsizetype selected = 0;
    qsizetype unrecoverable = 0;
    for (const DeadLetter &letter : before) {
        const bool isGone = !std::ranges::contains(after, letter.key(), &DeadLetter::key);
        QCOMPARE(trash.contains(letter.key()), isGone);
        if (!isGone)
            continue;
        if (std::ranges::contains(plan.letters, letter.key(), &DeadLetter::key))
            ++selected;
        else
            ++unselected[letter.address.group];
        const Slice kept = trash.value(letter.key()).payload;
        if (letter.protection == Protection::DecryptedByBroker)
            QVERIFY(!kept.isPresent());
        else
            QCOMPARE(kept.bytes(), letter.payload.bytes());
        const bool wasSent = sent.contains(numberOf(letter));
        unrecoverable += !kept.isPresent() && !wasSent ? 1 : 0;
        // A message leaves unsent only by a delete, or by force.
        QVERIFY(wasSent || plan.action == RedriveAction::Remove || report.findings.countOf(finding::otherMessages) > 0);
    }
    QCOMPARE(qsizetype(after.size()) + selected + report.counts.alsoRemoved, qsizetype(before.size()));
    QCOMPARE(selected, report.removed);
    QCOMPARE(unselected, report.alsoRemoved);
    QCOMPARE_LE(unrecoverable, report.irreversible);
    QVERIFY(report.findings.countOf(finding::otherMessages) <= report.refusals.value({VerdictCode::SharedId})
            || plan.overrides.allows(u"other-messages"_s));
    QVERIFY(unselected.isEmpty() || plan.overrides.skipped.isEmpty());
}

void PreflightPropertyTest::compareArrivals(World &world, const Preflight &preflight)
{
    const RedrivePlan &plan = preflight.plan();
    QByteArrayList expected;
    for (std::size_t row = 0; row < plan.letters.size() && plan.action != RedriveAction::Remove; ++row) {
        const RowState state = preflight.row(qsizetype(row)).state;
        if (state != RowState::Done && state != RowState::SentNotRemoved)
            continue;
        const DeadLetter &letter = plan.letters[row];
        QByteArray payload = payloadOf(numberOf(letter), plan.payload ? 3 : 7);
        if (world.replaysJsonb && plan.action == RedriveAction::Replay
            && letter.protection != Protection::DecryptedByBroker)
            payload.replace(":", ": ").replace(",", ", ");
        expected.append(plan.destinationOf(letter).queue.toUtf8() + payload);
    }
    QByteArrayList arrived;
    QMap<std::pair<QString, QString>, qsizetype> destinations;
    QHash<std::pair<QString, QString>, int> last;
    for (const Arrival &arrival : world.arrivals()) {
        arrived.append(arrival.queue.toUtf8() + arrival.payload);
        ++destinations[{arrival.queue, {}}];
        // 100 comes from another queue, and has no place in this order.
        if (const int number = numberOf(arrival.payload); plan.pace.keepOrder && number < 100)
            QCOMPARE_LE(std::exchange(last[{arrival.queue, arrival.partition}], number), number);
    }
    std::ranges::sort(expected);
    std::ranges::sort(arrived);
    QCOMPARE(arrived, expected);
    QCOMPARE(destinations, preflight.report().destinations);
    QCOMPARE(preflight.report().newQueues,
             destinations.contains({u"new"_s, {}}) ? QStringList{u"new"_s} : QStringList());
}

//! The generator reaches the cases that this test exists for.
void PreflightPropertyTest::cleanupTestCase()
{
    if (m_rounds < m_rows || qEnvironmentVariableIsSet("DLO_PROPERTY_SEED"))
        return;
    for (const auto code : {"taken-along"_L1, "side-effects"_L1, "shared-id"_L1, "removal-deferred"_L1,
                            "does-not-apply"_L1, "invalid-destination"_L1, "effect side-effects"_L1,
                            "effect other-messages"_L1, "effect irreversible"_L1, "effect new-queue"_L1})
        QVERIFY2(m_seen.contains(code), code.data());
}

QTEST_GUILESS_MAIN(PreflightPropertyTest)
#include "tst_preflightproperty.moc"
#include "support/scale.h"
