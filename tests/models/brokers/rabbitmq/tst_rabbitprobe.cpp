// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitaddress.h"
#include "brokers/rabbitmq/rabbitdescriptor.h"
#include "brokers/rabbitmq/rabbiterrortext.h"
#include "brokers/rabbitmq/rabbitprobe.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::rabbitmq;

//! Nothing here connects.
class TestRabbitProbe : public QObject
{
    Q_OBJECT

    BrokerEndpoint m_endpoint;
    ProbeResponses m_responses;

    [[nodiscard]] Result<ProbeOutcome> judged() const { return judgeProbe(m_endpoint, m_responses); }
    [[nodiscard]] QString failure() const { return judged().error_or(Error{.code = u"none"_s}).code; }
    [[nodiscard]] Reason reason(Ability ability) const
    {
        return judged().value().info.capabilities.can(ability).reason;
    }
    static BrokerDescriptor::Explanation explained(const Error &error)
    {
        const auto escape = [](const QString &text) { return u"<%1>"_s.arg(text); };
        return descriptor().explain(error, escape).value_or(BrokerDescriptor::Explanation());
    }

private Q_SLOTS:
    void init()
    {
        m_endpoint = {.url = QUrl(u"amqp://h/shop"_s)};
        m_responses = {.amqp = ServerFacts{u"4.0.5"_s, u"rabbit@a"_s},
                       .overview = Overview{u"4.0.5"_s, u"rabbit@a"_s},
                       .vhosts = QStringList{u"shop"_s, u"/"_s}};
    }

    void bothPorts()
    {
        const BrokerInfo info = judged().value().info;
        QCOMPARE(info.generation, u"4.0"_s);
        QVERIFY(info.limitations.empty());
        for (const auto ability : {Ability::ListQueues, Ability::Push, Ability::Remove, Ability::Purge})
            QCOMPARE(reason(ability), Reason::None);
        for (const auto ability : {Ability::Replay, Ability::MoveAll, Ability::ListGroups, Ability::SetPolicy})
            QCOMPARE(reason(ability), Reason::NotOfThisBroker);
    }

    void neitherPortReportsTheMoreTellingError()
    {
        m_responses.amqp = fail(amqpError(ErrorKind::Network, amqperror::unreachable));
        m_responses.overview = fail({.code = u"connection-refused"_s});
        QCOMPARE(failure(), amqperror::unreachable);
        m_responses.overview = fail({.kind = ErrorKind::Auth, .httpStatus = 401, .code = u"login"_s});
        QCOMPARE(failure(), u"login"_s);
    }

    void aRefusedLoginIsNotWorkedAround()
    {
        m_responses.amqp = fail(amqpError(ErrorKind::Auth, amqperror::loginRefused));
        QCOMPARE(failure(), amqperror::loginRefused);
    }

    void theVhostIsCheckedWithoutAmqpToo()
    {
        m_responses.amqp = fail(amqpError(ErrorKind::Network, amqperror::unreachable));
        QCOMPARE(failure(), u"none"_s);
        m_responses.vhosts = QStringList{u"b"_s, u"a"_s};
        QCOMPARE(failure(), clienterror::unknownVhost);
        QVERIFY(explained(judged().error()).what.endsWith(u"<a, b>"_s));
    }

    //! A tunnel to production on another port, next to a local broker on the default ports.
    void anotherBrokersManagementApiIsNotUsed()
    {
        m_responses.overview->clusterName = u"rabbit@b"_s;
        QCOMPARE(reason(Ability::Purge), Reason::None); // two nodes behind a load balancer
        m_endpoint.url.setPort(5673);
        QCOMPARE(reason(Ability::Purge), Reason::NoManagementApi);
        m_endpoint.options.insert(managementUrlOption, u"http://h:15673"_s);
        QCOMPARE(reason(Ability::Purge), Reason::None);
        m_responses.amqp->clusterName = u"production"_s;
        QCOMPARE(judged().value().managementError.value_or(Error()).code, clienterror::otherCluster);
        m_endpoint.options.clear();
        m_responses.amqp = fail(amqpError(ErrorKind::Network, amqperror::unreachable));
        QCOMPARE(failure(), amqperror::unreachable);
    }

    void aManualProxyIsNoLimitation()
    {
        m_endpoint.tls.proxy.setting = u"socks5://proxy:1080"_s;
        const BrokerInfo info = judged().value().info;
        QVERIFY(info.limitations.empty());
    }

    void everyCodeHasAnExplanation()
    {
        static const QRegularExpression constant(u"QLatin1StringView \\w+\\(\"([a-z-]+)\"\\)"_s);
        int count = 0;
        for (const auto &header : {u"amqperrors.h"_s, u"rabbiterrortext.h"_s, u"rabbitmanagement.h"_s}) {
            QFile file(QFINDTESTDATA(u"../../../../models/brokers/rabbitmq/"_s + header));
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto &match : constant.globalMatch(QString::fromUtf8(file.readAll()))) {
                const auto text = explained({.code = match.captured(1)});
                QVERIFY2(!text.what.isEmpty(), qPrintable(match.captured(1)));
                QVERIFY2(!text.next.isEmpty(), qPrintable(text.what));
                ++count;
            }
        }
        QCOMPARE_GE(count, 45);
    }

    void aDenialNamesThePermissionAndTheResource()
    {
        const auto text = explained(
            errorOfReply(403, "ACCESS_REFUSED - read access to queue 'it's' in vhost 'shop' refused for user 'ann'"));
        QCOMPARE(text.what, u"The user lacks “read” permission on queue <it's>."_s);
    }

    void anUnknownOutcomeIsNeverCalledAFailure()
    {
        for (const auto code : {amqperror::blocked, amqperror::connectionLost, amqperror::interrupted})
            QVERIFY(explained({.code = code, .mayHaveHappened = true}).what.contains(u"unknown"_s));
    }
};

QTEST_GUILESS_MAIN(TestRabbitProbe)
#include "tst_rabbitprobe.moc"
