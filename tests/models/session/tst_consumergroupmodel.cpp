// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/consumergroupmodel.h"

#include "sessionfixture.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::sampleLetter;

class ConsumerGroupModelTest : public QObject, public test::sessions::SessionFixture
{
    Q_OBJECT
    using Model = ConsumerGroupModel;

    std::unique_ptr<Model> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;
    test::FakeBroker *m_broker = nullptr;
    std::vector<ConsumerGroup> m_groups;

    QString order() const
    {
        QStringList names;
        for (int row = 0; row < m_model->rowCount(); ++row)
            names.append(m_model->index(row, Model::Group).data().toString());
        return names.join(u' ');
    }
    QModelIndex cell(const QString &group, int column) const
    {
        return m_model->index(m_model->rowOf(group == u"mailer" ? u"emails"_s : u"orders"_s, group), column);
    }
    QString shown(const QString &group, int column) const { return cell(group, column).data().toString(); }
    static std::vector<DeadLetter> letters(int billing, int audit)
    {
        std::vector<DeadLetter> made;
        for (int number = billing + audit; number > 0; --number)
            made.push_back(sampleLetter(number, u"orders"_s, number > audit ? u"billing"_s : u"audit"_s));
        return made;
    }
    void sample()
    {
        QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_session->depth().sampleNow();
        QTRY_VERIFY(!sampled.isEmpty());
    }
    void start(bool groupDepths = true)
    {
        auto broker = made();
        m_broker = broker.get();
        broker->setGroups(m_groups);
        broker->setLetters(letters(10, 9));
        if (!groupDepths) {
            m_session->loader().load({.queue = u"orders"_s});
            BrokerInfo info = broker->info();
            info.capabilities.set(Ability::GroupDepth, Reason::NotInThisVersion);
            broker->setInfo(info);
            broker->depths.always(
                [this] { return std::vector<DepthReading>{{u"orders"_s, {}, std::ssize(m_broker->lettersThere())}}; });
        }
        m_model->setScope(m_session.get(), {});
        m_session->open(std::unique_ptr<Broker>(std::move(broker)));
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_COMPARE(shown(u"billing"_s, Model::Members), u"12"_s);
        QTRY_COMPARE(shown(u"billing"_s, Model::DeadLetters), u"10"_s);
    }

private Q_SLOTS:
    void init()
    {
        setUp();
        m_groups
            = {{.name = u"billing"_s,
                .queue = u"orders"_s,
                .members = 12,
                .lag = 40,
                .lagMs = 9000,
                .state = GroupState::Stable},
               {.name = u"audit"_s, .queue = u"orders"_s, .members = 3, .lagMs = 600'000, .state = GroupState::Lagging},
               {.name = u"mailer"_s, .queue = u"emails"_s}};
        m_model = std::make_unique<Model>();
        m_tester = std::make_unique<QAbstractItemModelTester>(m_model.get());
    }
    void cleanup()
    {
        m_tester.reset();
        m_model.reset();
        tearDown();
    }

    void showsWhatTheBrokerReports()
    {
        start(false);
        QCOMPARE(shown(u"billing"_s, Model::State), u"Stable"_s);
        QCOMPARE(shown(u"billing"_s, Model::Lag), u"9 s · 40 msg"_s);
        QCOMPARE(shown(u"audit"_s, Model::Lag), u"10 min"_s);
        for (int column = Model::State; column < Model::ColumnCount; ++column)
            QCOMPARE(shown(u"mailer"_s, column), u"Not reported"_s);
    }

    void sortsNumbersAndKeepsUnknownLast()
    {
        start(false);
        QCOMPARE(order(), u"billing audit mailer"_s); // 10 before 9
        for (const int column : {Model::Members, Model::DeadLetters}) {
            m_model->sort(column, Qt::AscendingOrder);
            QCOMPARE(order(), u"audit billing mailer"_s);
            m_model->sort(column, Qt::DescendingOrder);
            QCOMPARE(order(), u"billing audit mailer"_s);
        }
        m_model->sort(Model::Lag, Qt::DescendingOrder);
        QCOMPARE(order(), u"audit billing mailer"_s);
        m_model->sort(Model::Group, Qt::DescendingOrder);
        QCOMPARE(order(), u"mailer billing audit"_s);
    }

    void followsTheScope()
    {
        start();
        const QPersistentModelIndex audit = cell(u"audit"_s, Model::Group);
        m_model->setScope(m_session.get(), u"orders"_s);
        QCOMPARE(order(), u"billing audit"_s);
        QCOMPARE(audit.data().toString(), u"audit"_s);
        m_model->setScope(nullptr, {});
        QCOMPARE(m_model->rowCount(), 0);
    }

    void pollsOnlyWhenAsked()
    {
        start();
        m_model->sort(Model::Members, Qt::DescendingOrder);
        const QPersistentModelIndex audit = cell(u"audit"_s, Model::Members);
        const int before = m_broker->groupLists.count();
        sample();
        QCOMPARE(m_broker->groupLists.count(), before);
        m_model->setPolling(true);
        QTRY_VERIFY(!m_session->catalogue().isReadingGroups());
        m_groups[1].members = 100;
        m_broker->setGroups(m_groups);
        sample();
        QTRY_COMPARE(order(), u"audit billing mailer"_s);
        QCOMPARE(audit.row(), 0);
        QCOMPARE(audit.data().toString(), u"100"_s);
    }

    void aSlowAnswerIsNotOvertaken()
    {
        start();
        m_broker->groupLists.hold();
        m_model->setPolling(true);
        sample();
        sample();
        QCOMPARE(m_broker->groupLists.waiting(), 1);
    }

    void trendSortsByChange_data()
    {
        QTest::addColumn<bool>("groupDepths");
        QTest::newRow("reported by the broker") << true;
        QTest::newRow("counted here") << false;
    }
    void trendSortsByChange()
    {
        QFETCH(bool, groupDepths);
        start(groupDepths);
        QCOMPARE(shown(u"audit"_s, Model::Trend), u"–"_s);
        m_model->setScope(m_session.get(), u"orders"_s);
        m_model->setPolling(true);
        m_broker->setLetters(letters(8, 21));
        m_session->depth().setClock([later = m_session->depth().now() + 301'000] { return later; });
        sample();
        QTRY_COMPARE(shown(u"audit"_s, Model::DeadLetters), u"21"_s);
        QCOMPARE(shown(u"audit"_s, Model::Trend), u"+12"_s);
        QCOMPARE(shown(u"billing"_s, Model::Trend), u"-2"_s);
        m_model->sort(Model::Trend, Qt::AscendingOrder);
        QCOMPARE(order(), u"billing audit"_s);
        QVERIFY(m_model->history(0)->size() >= 2);
    }

    void offlineKeepsValuesAndOrder()
    {
        start();
        const QString before = order();
        m_broker->depths.failNext(test::sessions::failure);
        sample();
        QVERIFY(m_session->isUnreachable());
        QCOMPARE(order(), before);
        QCOMPARE(shown(u"billing"_s, Model::DeadLetters), u"10"_s);
        QVERIFY(cell(u"billing"_s, Model::Lag).data(Model::StaleRole).toBool());
        sample();
        QVERIFY(!cell(u"billing"_s, Model::DeadLetters).data(Model::StaleRole).toBool());
    }
};

QTEST_GUILESS_MAIN(ConsumerGroupModelTest)
#include "tst_consumergroupmodel.moc"
