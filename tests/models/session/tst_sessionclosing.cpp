// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/session.h"
#include "support/fakebroker.h"
#include "support/gate.h"

#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

class HoldingBroker final : public test::FakeBroker
{
public:
    explicit HoldingBroker(test::Gate &gate)
        : m_gate(gate)
    { }

    QCoro::Task<Unreleased> giveBack() override
    {
        std::ignore = co_await m_gate.pass();
        co_return Unreleased();
    }

private:
    test::Gate &m_gate;
};

} // namespace

class TestSessionClosing : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void heldMessagesAreGivenBackBeforeTheConnectionCloses()
    {
        const QTemporaryDir folder;
        test::Gate gate;
        gate.hold();
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        auto session = std::make_unique<Session>(ConnectionProfile(), journal, QThreadPool::globalInstance());
        auto made = std::make_unique<HoldingBroker>(gate);
        const QPointer<HoldingBroker> broker = made.get();
        session->open(std::move(made));
        QTRY_VERIFY(session->isReady());

        session->close();
        QCOMPARE(session->state(), Session::State::Closed);
        session.reset();
        QCOMPARE(gate.waiting(), 1);
        QVERIFY(broker && !broker->isClosed());
        gate.open();
        QTRY_VERIFY(!broker);
    }
};

QTEST_GUILESS_MAIN(TestSessionClosing)
#include "tst_sessionclosing.moc"
