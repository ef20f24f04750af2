// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/base/core/loopbackproxy.h"
#include "practice/practicebroker.h"
#include "program.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestCommandProxy : public QObject
{
    Q_OBJECT

    std::unique_ptr<practice::PracticeBroker> m_broker;
    std::unique_ptr<test::LoopbackProxy> m_proxy;
    std::unique_ptr<test::Program> m_program;

    //! The proxy needs this thread's event loop.
    test::Ended queues(const QStringList &arguments)
    {
        const auto process = m_program->start(QStringList{u"queues"_s} + arguments);
        [&] { QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 60'000); }();
        return test::Program::ended(*process);
    }

private Q_SLOTS:
    void init()
    {
        practice::Options options;
        options.consumers = false;
        m_broker = std::make_unique<practice::PracticeBroker>(options);
        QVERIFY(m_broker->start());
        m_proxy = std::make_unique<test::LoopbackProxy>("ann:hunter2");
        m_program = std::make_unique<test::Program>();
        m_program->save(
            {{.id = u"a"_s, .name = u"a"_s, .url = m_broker->url(), .proxy = m_proxy->setting("socks5://ann@")}});
    }

    void savedProxyIsUsed()
    {
        const auto without = queues({});
        QVERIFY2(without.code > 0 && without.error.contains("DLO_PROXY_PASSWORD"), without.error.constData());
        m_program->set(u"DLO_PROXY_PASSWORD"_s, u"hunter2"_s);
        const auto with = queues({});
        QVERIFY2(with.code == 0 && with.out.contains("orders"), with.error.constData());
        QCOMPARE_GT(m_proxy->passed, 0);
    }

    void optionOverridesTheConnection()
    {
        QCOMPARE(queues({u"--proxy=none"_s}).code, 0);
        m_program->set(u"DLO_PROXY_PASSWORD"_s, u"outdated"_s);
        const auto ended = queues({u"--proxy"_s, m_proxy->setting("http://ann@")});
        QVERIFY2(ended.code > 0 && ended.error.contains("The proxy requires a login"), ended.error.constData());
        QVERIFY(!ended.error.contains("outdated"));
        QCOMPARE(m_proxy->passed, 0);
    }

    void badOptionIsAUsageError()
    {
        for (const char *prefix : {"http://ann:hunter2@", "ftp://"}) {
            const auto ended = queues({u"--proxy"_s, m_proxy->setting(prefix)});
            QCOMPARE(ended.code, 2);
            QVERIFY2(ended.error.contains("--proxy must") && !ended.error.contains("hunter2"), ended.error.constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestCommandProxy)
#include "tst_commandproxy.moc"
