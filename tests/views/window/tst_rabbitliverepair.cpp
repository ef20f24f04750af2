// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "refreshchecks.h"
#include "support/rabbitserver.h"
#include "views/overview/causes/causelist.h"
#include "views/messages/message/letterpane.h"
#include "views/editor/payload/payloadeditor.h"
#include "windowfixture.h"

#include <QAbstractButton>
#include <QAction>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Repairs through the whole window, on the real RabbitMQ.
class TestRabbitLiveRepair : public QObject
{
    Q_OBJECT

    std::unique_ptr<RabbitServer> m_server;
    std::unique_ptr<WindowFixture> m_fixture;
    Session *m_session = nullptr;
    const QString m_source = u"orders"_s;
    const QString m_dlq = u"orders.dlq"_s;

    template <typename T>
    T *find(const char *name) const
    {
        return m_fixture->window->findChild<T *>(QLatin1StringView(name));
    }
    void openDlq(RabbitServer::QueueType type, const std::vector<RabbitMessage> &messages)
    {
        m_server->declareDlq(m_source, m_dlq, type);
        m_server->deadLetter(m_source, m_dlq, messages);
        m_server->awaitStatistics(m_dlq);
        const BrokerEndpoint endpoint = m_server->endpoint();
        QVERIFY(m_fixture->profiles.put({.id = u"rabbit"_s,
                                         .name = u"shop"_s,
                                         .kind = endpoint.kind,
                                         .url = endpoint.url,
                                         .credentialKind = endpoint.credential.kind,
                                         .user = endpoint.credential.user,
                                         .options = endpoint.options}));
        m_fixture->window->showPane(Pane::Messages);
        m_fixture->workspace.open(u"rabbit"_s, endpoint.credential, false);
        m_session = m_fixture->workspace.session(u"rabbit"_s);
        QTRY_VERIFY(!m_session->queues().empty());
        m_session->loader().load({.queue = m_dlq});
        if (m_session->loader().state() == LetterLoader::State::Held)
            m_session->loader().readAllTheSame();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QCOMPARE(m_session->policy().draftRule({.address = {.queue = m_dlq}}, Protection::Plain), DraftRule::Keep);
        QTRY_COMPARE(find<QTableView>("letterTable")->model()->rowCount(), int(messages.size()));
        QTRY_COMPARE(m_server->unacked(m_dlq), 0);
    }
    //! Returns its payload.
    QByteArray select(int row)
    {
        find<QTableView>("letterTable")->selectRow(row);
        const auto *pane = find<LetterPane>("letterPane");
        [&] { QTRY_VERIFY(pane->letter() && !find<PayloadEditor>("payloadEditor")->isReadOnly()); }();
        return pane->letter() ? pane->letter()->payload.bytes() : QByteArray();
    }
    void editVersion()
    {
        auto *editor = find<PayloadEditor>("payloadEditor");
        QTRY_VERIFY(editor->toPlainText().contains(u"\"v\": 7"_s));
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->QPlainTextEdit::find(u"\"v\": 7"_s));
        editor->insertPlainText(u"\"v\": 3"_s);
    }
    void confirm(const char *action, const char *button)
    {
        QTRY_VERIFY2(find<QAction>(action)->isEnabled(), action);
        find<QAction>(action)->trigger();
        QTRY_VERIFY2(find<QAbstractButton>(button) && find<QAbstractButton>(button)->isEnabled(), button);
        QTRY_COMPARE(m_server->unacked(m_dlq), 0); // nothing is held while the user reads the preview
        find<QAbstractButton>(button)->click();
    }
    void expectLeft(int count)
    {
        QTRY_COMPARE(find<QTableView>("letterTable")->model()->rowCount(), count);
        QTRY_VERIFY(m_server->ready(m_dlq) == count && m_server->unacked(m_dlq) == 0);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->resize(1366, 740);
        m_fixture->window->show();
    }
    void cleanup()
    {
        m_fixture.reset();
        m_server.reset();
    }

    void oneFromTheMiddleIsRepaired()
    {
        QByteArrayList bodies;
        for (int n = 0; n < 5; ++n)
            bodies += "{\"v\":7,\"price\":1.10,\"n\":" + QByteArray::number(n) + '}';
        openDlq(RabbitServer::QueueType::Quorum, RabbitServer::withBodies(bodies));
        QByteArray chosen = select(2);
        QVERIFY(bodies.removeOne(chosen));
        editVersion();
        confirm("actionRepublish", "sendConfirm");
        expectLeft(4);
        QCOMPARE(m_server->bodies(m_source), QByteArrayList{chosen.replace("\"v\":7", "\"v\":3")});
        QCOMPARE(m_server->bodies(m_dlq), bodies);
        expectRefreshToCheck(*m_session, 4);
    }

    void theNextStepRepairsOnlyItsCause()
    {
        openDlq(RabbitServer::QueueType::Classic, RabbitServer::withBodies({"{\"n\":1,}", "{\"n\":2}", "{\"n\":3,}"}));
        m_fixture->window->showPane(Pane::Causes);
        QTRY_COMPARE(find<QTableView>("groupsTable")->model()->index(0, CauseListModel::Step).data(),
                     u"Review fix: remove trailing commas"_s);
        confirm("groupsFix", "planConfirm");
        expectLeft(1);
        QCOMPARE(m_server->bodies(m_source), (QByteArrayList{"{\"n\":1}", "{\"n\":3}"}));
        QCOMPARE(m_server->bodies(m_dlq), QByteArrayList{"{\"n\":2}"});
    }

    void rowsAppearBeforeTheReadEnds()
    {
        QByteArrayList bodies{"twin"};
        for (int n = 0; n < 300; ++n)
            bodies += QByteArray::number(n);
        bodies += "twin";
        openDlq(RabbitServer::QueueType::Quorum, RabbitServer::withBodies(bodies));
        LetterLoader &loader = m_session->loader();
        const auto *rows = find<QTableView>("letterTable")->model();
        loader.load({});
        QCOMPARE(rows->rowCount(), 0);

        int firstCount = 0;
        const QObject context;
        connect(&loader, &LetterLoader::changed, &context,
                [&] { firstCount = firstCount > 0 ? firstCount : rows->rowCount(); });
        loader.load({.queue = m_dlq});
        QTRY_COMPARE(loader.state(), LetterLoader::State::Complete);
        QVERIFY(firstCount > 0 && firstCount < bodies.size());
        QCOMPARE(rows->rowCount(), bodies.size());
        const EntryList &entries = m_session->letters().store().entries();
        QByteArrayList listed;
        for (const LetterEntry &entry : entries)
            listed += entry.letter().payload.bytes();
        QCOMPARE(listed, bodies);
        QVERIFY(entries.front().rowId().endsWith(u"-1-of-2") && entries.back().rowId().endsWith(u"-2-of-2"));
        QCOMPARE(m_server->bodies(m_dlq), bodies);
    }

    void aFixAppliesToAllAndRepeatFailuresAreRecognised()
    {
        openDlq(RabbitServer::QueueType::Classic, RabbitServer::withBodies({"{\"v\":7,\"n\":1}", "{\"v\":7,\"n\":2}"}));
        select(0);
        editVersion();
        confirm("actionApplyFix", "planConfirm");
        expectLeft(0);
        auto arrived = m_server->bodies(m_source);
        std::ranges::sort(arrived);
        QCOMPARE(arrived, (QByteArrayList{"{\"v\":3,\"n\":1}", "{\"v\":3,\"n\":2}"}));

        m_server->rejectAll(m_source, m_dlq);
        m_session->loader().load({.queue = m_dlq});
        if (m_session->loader().state() == LetterLoader::State::Held)
            m_session->loader().readAllTheSame();
        expectLeft(2);
        select(0);
        QCOMPARE(find<LetterPane>("letterPane")->letter()->redrives, 1);
    }

    void aFailedTrialWarnsInTheNextReview()
    {
        openDlq(RabbitServer::QueueType::Classic, RabbitServer::withBodies({"{\"n\":1}", "{\"n\":2}", "{\"n\":3}"}));
        select(0);
        confirm("actionRepublish", "sendConfirm");
        expectLeft(2);
        m_server->rejectAll(m_source, m_dlq);
        m_session->refresh();
        expectLeft(3);
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        find<QTableView>("letterTable")->selectAll();
        QTRY_VERIFY(!find<LetterPane>("letterPane")->letter());
        QTRY_VERIFY(find<QAction>("actionRepublish")->isEnabled());
        find<QAction>("actionRepublish")->trigger();
        QTRY_VERIFY(showsLabelWith(*m_fixture->window, u"already failed again"_s));
        QVERIFY(showsLabelWith(*m_fixture->window, u"same cause as 2 unchanged"_s));
    }

    //! onebeyond/rascal#237: a leftover flag makes the consumer reject the message again.
    void aNestedHeaderKeyIsRemoved()
    {
        QJsonObject recovery{{u"immediateNack"_s, true}, {u"count"_s, 2}, {u"id"_s, u"2"_s}, {u"on"_s, false}};
        openDlq(RabbitServer::QueueType::Classic, {{.body = "{}", .headers = {{u"rascal"_s, recovery}}}});
        select(0);
        QAbstractItemModel *headers = find<QTableView>("headersTable")->model();
        const auto names = headers->match(headers->index(0, 0), Qt::DisplayRole, u"rascal"_s, 1, Qt::MatchExactly);
        QCOMPARE(names.size(), 1);
        const QModelIndex value = names.first().siblingAtColumn(2);
        QString text = value.data(Qt::EditRole).toString();
        QVERIFY(headers->setData(value, text.remove(u"\"immediateNack\":true,"_s), Qt::EditRole));
        confirm("actionRepublish", "sendConfirm");
        expectLeft(0);
        recovery.remove(u"immediateNack");
        const auto arrived = m_server->peek(m_source);
        QCOMPARE(arrived.size(), 1U);
        QCOMPARE(arrived[0].headers.value(u"rascal").toObject(), recovery);
    }
};

QTEST_MAIN(TestRabbitLiveRepair)
#include "tst_rabbitliverepair.moc"
