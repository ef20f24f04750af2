// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Random dead letters, overrides and answers on two equal practice brokers: the review and the commands leave both in
// the same state.

#include "app/command/program.h"
#include "practice/practicebroker.h"
#include "support/await.h"
#include "views/redrive/manyfixture.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QRandomGenerator>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

const QString refunds = u"refunds"_s;
const QString selectedError = u"unavailable"_s;

struct Scenario
{
    enum class Job : std::uint8_t
    {
        Redrive,
        SendElsewhere,
        Delete
    };
    struct Event
    {
        QString partition;
        QByteArray payload;
        QString group; //!< that gave up on it; empty: it was not dead-lettered
        QString error;
    };

    Job job = Job::Redrive;
    bool usesPlanFile = false;
    std::vector<Event> events = {};
    QStringList allowed = {};
    bool toleratesRepeats = false;
    bool hasIndependentEvents = false;

    static Scenario of(quint32 seed)
    {
        QRandomGenerator dice(seed);
        const auto chance = [&dice](int percent) { return dice.bounded(100) < percent; };
        constexpr std::array jobs{Job::Redrive, Job::Redrive, Job::SendElsewhere, Job::Redrive, Job::Delete};
        Scenario made{.job = jobs[seed % jobs.size()], .usesPlanFile = seed % 2 == 1};
        const bool hasOtherGroup = chance(60);
        for (int number = 0, count = dice.bounded(6, 12); number < count; ++number) {
            const int order = dice.bounded(8);
            Event event{u"p%1"_s.arg(order % 4),
                        uR"({"eventId":"e%1","orderId":"ORD-%2"})"_s.arg(number).arg(order).toUtf8(), u"billing"_s,
                        selectedError};
            if (number > 0 && chance(15)) // a repeat
                event = made.events[size_t(dice.bounded(number))];
            else if (number > 0 && chance(15)) // it stays in the DLQ, and can be overtaken
                event.error = u"invalid"_s;
            else if (number > 0 && chance(15)) // it makes older events out of date
                event.group.clear();
            made.events.push_back(event);
            if (hasOtherGroup && !event.group.isEmpty() && chance(30))
                made.events.push_back({event.partition, {}, u"audit"_s, u"invalid"_s}); // of the same message
        }
        for (const auto *type : {&finding::allGroups, &finding::sideEffects, &finding::overtakes, &finding::newerRecord,
                                 &finding::olderRecord, &finding::originalAndCopy, &finding::groupMissing}) {
            if (chance(35))
                made.allowed += QString::fromLatin1(type->code);
        }
        made.toleratesRepeats = chance(60);
        made.hasIndependentEvents = chance(25);
        return made;
    }
};

struct Server
{
    practice::PracticeBroker broker{{.letters = 0, .consumers = false}};
    ConnectionProfile profile;

    void fill(const Scenario &scenario)
    {
        QVERIFY(broker.start());
        profile = {.id = u"one"_s, .name = u"payments"_s, .url = broker.url()};
        const auto client = makeBroker({.kind = profile.kind, .url = broker.url()});
        QVERIFY(client && test::await((*client)->probe()));
        broker.addDeadLetter(u"other"_s, u"p0"_s, u"billing"_s, u"other"_s, "{}", u"invalid"_s);
        QString id;
        QByteArray payload;
        for (int number = 0; const Scenario::Event &event : scenario.events) {
            if (!event.payload.isEmpty()) {
                id = u"t%1"_s.arg(number++);
                payload = event.payload;
            }
            if (event.group.isEmpty())
                QVERIFY(test::await((*client)->push({{refunds, event.partition}, id, payload})));
            else
                broker.addDeadLetter(refunds, event.partition, event.group, id, payload, event.error);
        }
    }

    [[nodiscard]] QByteArrayList state() const
    {
        QByteArrayList lines;
        for (const QString &queue : {refunds, u"other"_s}) {
            for (const auto &message : broker.messages(queue))
                lines += "in " + queue.toUtf8() + ' ' + message.partition.toUtf8() + ' ' + message.payload;
        }
        for (const QByteArray &payload : broker.deadPayloads(refunds))
            lines += "dead " + payload;
        lines += "of audit " + QByteArray::number(broker.deadLetters(refunds, u"audit"_s));
        std::ranges::sort(lines);
        return lines;
    }
};

} // namespace

class SameAsCommandsTest : public test::ManyFixture
{
    Q_OBJECT

    QSet<QString> m_leftOutFor; //!< codes, over all scenarios
    int m_partlySent = 0;
    int m_ticks = 0;

    void openReview(const Scenario &scenario, const Server &server)
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        m_session = std::make_unique<Session>(server.profile, *m_journal, QThreadPool::globalInstance());
        m_window = std::make_unique<QWidget>();
        m_flow = new BulkRedriveController(*m_journal, m_window.get());
        m_session->open(Credential());
        QTRY_VERIFY(m_session->isReady() && !m_session->queues().empty());
        m_session->select({.queue = refunds});
        QTRY_VERIFY(m_session->loader().state() == LetterLoader::State::Complete
                    && m_session->letters().store().size() == server.broker.deadLetters(refunds));
        m_flow->setSession(m_session.get());
        auto selected = entries();
        std::erase_if(selected, [](const LetterEntry &entry) { return entry.letter().error != selectedError; });
        using enum Scenario::Job;
        m_flow->ask(scenario.job == Redrive      ? m_session->policy().preferredRedrive()
                        : scenario.job == Delete ? RedriveAction::Remove
                                                 : RedriveAction::Republish,
                    selected);
        if (scenario.job == Delete)
            find<QLineEdit>("planReason")->setText(u"test"_s);
        else if (scenario.job == SendElsewhere)
            find<QComboBox>("planQueue")->setEditText(u"other"_s);
    }

    //! Null if the review offers nothing more that \a scenario agrees to.
    QCheckBox *nextTick(const Scenario &scenario)
    {
        for (const ReviewConsent::Harm &harm : question()->preflight().consent().harms()) {
            const bool answers = (harm.question == Question::ToleratesRepeats && scenario.toleratesRepeats)
                || (harm.question == Question::IndependentEvents && scenario.hasIndependentEvents);
            auto *box = find<QCheckBox>(qPrintable((answers ? u"answer:"_s : u"allow:"_s) + harm.code));
            if (!box->isChecked() && (answers || scenario.allowed.contains(harm.code)))
                return box;
        }
        return nullptr;
    }

    void useWindow(const Scenario &scenario, const Server &server)
    {
        openReview(scenario, server);
        QTRY_VERIFY(!review()->isChecking() && question()->preflight().report());
        for (int ticks = 0; QCheckBox *box = nextTick(scenario); ++m_ticks) {
            QVERIFY2(++ticks < 20, "a tick does not hold");
            box->click();
        }
        const PlanCheck &check = *question()->preflight().planCheck();
        for (const Finding &harm : check.leftOut())
            m_leftOutFor += harm.code();
        const bool sends = check.report().ready() > 0;
        m_partlySent += sends && check.leftOutCount() > 0 ? 1 : 0;
        QCOMPARE(find<QPushButton>("planConfirm")->isEnabled(), sends);
        if (sends) {
            confirm();
            QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        }
    }

    static void useCommands(const Scenario &scenario, const Server &server)
    {
        const test::Program program;
        program.save({server.profile});
        const auto run = [&program](const QStringList &words) {
            const test::Ended ended = program.run(words + QStringList{u"--connection"_s, u"payments"_s});
            QVERIFY2(ended.code == 0 || ended.code == 5 || ended.code == 6, ended.error.constData());
        };
        QStringList answers;
        if (scenario.toleratesRepeats)
            answers = u"--tolerates-repeats billing --tolerates-repeats audit"_s.split(u' ');
        if (scenario.hasIndependentEvents)
            answers += u"--independent-events"_s;
        using enum Scenario::Job;
        if (!answers.isEmpty())
            run(QStringList{u"mark"_s, scenario.job == SendElsewhere ? u"other"_s : refunds} + answers);
        QStringList job{u"--filter"_s, selectedError};
        if (scenario.job != Redrive)
            job += (scenario.job == Delete ? u"--action delete --reason test"_s
                                           : u"--action republish --to-queue other"_s)
                       .split(u' ');
        QStringList sending{u"--run"_s};
        for (const QString &code : scenario.allowed)
            sending << u"--allow"_s << code;
        if (!scenario.usesPlanFile)
            return run(QStringList{u"redrive"_s, u"--queue"_s, refunds} + job + sending);
        const QString file = program.path(u"plan.jsonl"_s);
        run(QStringList{u"plan"_s, refunds, file} + job);
        run(QStringList{u"redrive"_s, file} + sending);
    }

private Q_SLOTS:
    void cleanup() { end(); }

    void sendsTheSame_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 0; seed < 20; ++seed)
            QTest::addRow("%u", seed) << seed;
    }
    void sendsTheSame()
    {
        QFETCH(const quint32, seed);
        const Scenario scenario = Scenario::of(seed);
        Server ofWindow;
        Server ofCommands;
        ofWindow.fill(scenario);
        ofCommands.fill(scenario);
        useWindow(scenario, ofWindow);
        useCommands(scenario, ofCommands);
        QCOMPARE(ofWindow.state(), ofCommands.state());
    }

    //! Or else both could agree by sending everything, or nothing.
    void theScenariosHadHarms()
    {
        for (const auto *type : {&finding::allGroups, &finding::sideEffects, &finding::overtakes, &finding::newerRecord,
                                 &finding::originalAndCopy})
            QVERIFY2(m_leftOutFor.contains(QString::fromLatin1(type->code)), type->code);
        QCOMPARE_GE(m_partlySent, 5);
        QCOMPARE_GE(m_ticks, 5);
    }
};

QTEST_MAIN(SameAsCommandsTest)
#include "tst_sameascommands.moc"
