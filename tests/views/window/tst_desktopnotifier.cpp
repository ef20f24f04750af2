// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/tray/alerttray.h"
#include "views/window/tray/closingcontroller.h"
#include "base/platform/linux/dbusnotifier.h"
#include "triage/watch/alertwatch.h"
#include "windowfixture.h"
#include "base/platform/notifier.h"

#include <QDBusMessage>
#include <QDBusServer>
#include <QDBusVirtualObject>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <mutex>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! A notification service on a private socket. It numbers the notifications from 1.
class NotificationService final : public QDBusVirtualObject
{
public:
    NotificationService()
    {
        connect(&m_server, &QDBusServer::newConnection, this, [this](const QDBusConnection &peer) {
            m_peer = peer;
            m_peer->registerVirtualObject(u"/org/freedesktop/Notifications"_s, this);
        });
    }
    ~NotificationService() override
    {
        if (m_peer)
            m_peer->unregisterObject(u"/org/freedesktop/Notifications"_s);
        QDBusConnection::disconnectFromPeer(u"notifications"_s);
    }

    QDBusConnection client() { return QDBusConnection::connectToPeer(m_server.address(), u"notifications"_s); }
    [[nodiscard]] bool isConnected() const { return m_peer.has_value(); }
    QList<QDBusMessage> calls()
    {
        const std::scoped_lock lock(m_mutex);
        return m_calls;
    }
    void click(uint id)
    {
        m_peer->send(QDBusMessage::createSignal(u"/org/freedesktop/Notifications"_s, u"org.freedesktop.Notifications"_s,
                                                u"ActionInvoked"_s)
                     << id << u"default"_s);
    }

private:
    [[nodiscard]] QString introspect(const QString &) const override { return {}; }
    bool handleMessage(const QDBusMessage &message, const QDBusConnection &connection) override
    {
        const std::scoped_lock lock(m_mutex);
        m_calls.append(message);
        return connection.send(message.createReply(uint(m_calls.size())));
    }

    QTemporaryDir m_dir;
    QDBusServer m_server{u"unix:path="_s + m_dir.filePath(u"bus"_s)};
    std::optional<QDBusConnection> m_peer;
    std::mutex m_mutex;
    QList<QDBusMessage> m_calls;
};

} // namespace

class TestDesktopNotifier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void alertArrivesWithoutATray()
    {
        NotificationService service;
        QDBusConnection bus = service.client();
        QTRY_VERIFY(service.isConnected());

        test::WindowFixture fixture;
        AlertRuleStore rules(fixture.dir.filePath(u"alerts.json"_s));
        QVERIFY(rules.load());
        AlertWatch watch(fixture.workspace, rules);
        AlertTray tray(watch, *fixture.window->findChild<ClosingController *>(), fixture.window.get());
        tray.setSurroundings({.hasTray = [] { return false; },
                              .quit = {},
                              .createNotifier = [&bus] { return std::make_unique<platform::DBusNotifier>(bus); }});
        QTRY_VERIFY(watch.isReady());
        AlertRule rule;
        rule.id = u"r"_s;
        rule.name = u"Depth"_s;
        rule.limit = 2;
        QVERIFY(rules.put(rule));
        Session *session = fixture.open(fixture.addProfile(u"pay<b>ments"_s), test::sampleLetters(3, u"orders"_s));
        session->depth().sampleNow();

        QTRY_COMPARE(service.calls().size(), 1);
        const QDBusMessage call = service.calls().constFirst();
        QCOMPARE(call.interface() + u'.' + call.member(), u"org.freedesktop.Notifications.Notify"_s);
        QCOMPARE(call.signature(), u"susssasa{sv}i"_s);
        QCOMPARE(call.arguments().at(3).toString(), u"Depth: orders on pay‹b›ments"_s);
        QCOMPARE(call.arguments().at(4).toString(), u"DLQ depth 3 exceeds 2"_s);

        QSignalSpy opened(&tray, &AlertTray::lettersRequested);
        service.click(2); // another program's notification
        service.click(1);
        QTRY_VERIFY(!opened.isEmpty());
        QCOMPARE(opened.size(), 1);
        QCOMPARE(opened.at(0).at(1).toString(), u"orders"_s);
    }

    void reportsAMissingBus()
    {
        platform::DBusNotifier notifier(QDBusConnection(u"not connected"_s));
        const QSignalSpy failed(&notifier, &platform::Notifier::failed);
        notifier.show({.title = u"title"_s, .text = u"text"_s});
        QTRY_COMPARE(failed.size(), 1);
    }
};

QTEST_MAIN(TestDesktopNotifier)
#include "tst_desktopnotifier.moc"
