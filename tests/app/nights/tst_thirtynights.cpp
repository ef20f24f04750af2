// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/command/redrivefixture.h"
#include "app/nights/shop.h"
#include "support/seed.h"

#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::Ended;
using test::Shop;

//! A month of `redrive --decided --run`, judged by what the consumer gets and the DLQ holds.
class ThirtyNightsTest : public QObject, test::CommandRedriveFixture
{
    Q_OBJECT
    using Kind = Shop::Kind;

    QRandomGenerator m_random{test::seed()};
    std::unique_ptr<Shop> m_shop;
    std::optional<QJsonObject> m_junk; //!< what all reviewed junk has shared
    QSet<QString> m_deleted;
    QSet<QString> m_blocked; //!< accounts with a poison message
    int m_kills = 0;

    [[nodiscard]] bool oneIn(int times) { return m_random.bounded(times) == 0; }

    void failRoutine()
    {
        for (const QString &tenant : {u"north"_s, u"south"_s}) {
            const QString account = m_shop->newAccount();
            m_shop->fail(Kind::Opened, account, tenant);
            m_shop->fail(Kind::Euros, m_shop->newAccount(), tenant);
            m_shop->fail(Kind::Closed, account, tenant);
            m_shop->fail(Kind::Sandbox, m_shop->newAccount(), u"sandbox"_s);
        }
    }

    void failOthers(int day)
    {
        if (day % 5 == 2 || oneIn(6))
            m_shop->fail(Kind::Cents, m_shop->newAccount(), u"north"_s);
        if (day % 5 == 3 || oneIn(6))
            m_shop->fail(Kind::Paying, m_shop->newAccount(), u"north"_s);
        if (day % 4 == 2) {
            const QString account = m_shop->newAccount();
            m_shop->fail(day % 16 < 8 ? Kind::Opened : Kind::Euros, account, u"south"_s, account).isPoison = true;
            m_blocked.insert(account);
        } else if (day % 4 == 3) {
            for (const QString &account : std::as_const(m_blocked))
                m_shop->fail(Kind::Closed, account, u"south"_s, account);
        }
    }

    //! The process is killed once the consumer has a random number of copies, and cron starts it again.
    void killedNight()
    {
        const size_t fatal = messages().size() + size_t(m_random.bounded(1, 5));
        m_broker->arm(practice::Fault::Slow, 1000, 3);
        const auto process = m_program->start(QStringList{u"redrive"_s, u"--decided"_s, u"--run"_s} + m_url);
        while (messages().size() < fatal && !process->waitForFinished(1)) { }
        process->kill();
        m_kills += test::Program::ended(*process).code == -1 ? 1 : 0;
        m_broker->clearFaults();
        std::ignore = run({u"resolve"_s, u"--all"_s});
    }

    void redrive(const QStringList &options)
    {
        const Ended ended = run(QStringList{u"redrive"_s, u"--queue=refunds"_s, u"--run"_s} + options);
        QVERIFY2(ended.code == 0, (options.join(u' ').toUtf8() + '\n' + ended.error + ended.out).constData());
        m_shop->consume();
    }

    [[nodiscard]] std::vector<Shop::Event *> left() const
    {
        std::vector<Shop::Event *> events;
        for (const auto ids = m_shop->inDlq(); const QString &id : ids)
            events.push_back(&m_shop->events.at(id));
        return events;
    }

    [[nodiscard]] bool isRoutine(const Shop::Event *event) const
    {
        return event->kind != Kind::Cents && event->kind != Kind::Paying && !m_blocked.contains(event->account());
    }

    //! The values of \a one that \a other has too, without IDs.
    static QJsonObject shared(QJsonObject one, const QJsonObject &other)
    {
        for (const QStringList names = one.keys(); const QString &name : names) {
            if (one[name] != other[name] || name.endsWith("Id"_L1))
                one.remove(name);
        }
        return one;
    }

    void reviewRoutine()
    {
        QSet<Kind> kinds;
        for (const Shop::Event *event : left()) {
            kinds.insert(event->kind);
            if (event->kind == Kind::Sandbox)
                m_junk = shared(m_junk.value_or(event->fields), event->fields);
        }
        if (kinds.contains(Kind::Sandbox))
            redrive({u"--remember"_s, u"--filter=error:tenant"_s, u"--action=delete"_s, u"--reason=tests"_s});
        if (kinds.contains(Kind::Euros))
            redrive({u"--remember"_s, u"--filter=error:schema"_s, u"--convert=amount:scale=2"_s});
        if (kinds.contains(Kind::Opened) || kinds.contains(Kind::Closed))
            redrive({u"--remember"_s, u"--filter=error:unavailable"_s});
    }

    //! Once the consumer is repaired, all that is left goes back as it is.
    void clearUp()
    {
        for (Shop::Event *event : left())
            event->isPoison = false;
        m_blocked.clear();
        redrive({u"--yes-sent-before"_s});
    }

    void checkDeletes()
    {
        const QSet<QString> there = m_shop->inDlq();
        for (const Shop::Event &event : m_shop->events | std::views::values) {
            if (event.isProcessed || there.contains(event.id()) || m_deleted.contains(event.id()))
                continue;
            m_deleted.insert(event.id());
            if (!m_junk || shared(*m_junk, event.fields) != *m_junk)
                m_shop->faults
                    += u"deleted outside the review: "_s + QString::fromUtf8(QJsonDocument(event.fields).toJson());
        }
    }

    void passNight(int day)
    {
        if (day > 1 && (day % 7 == 4 || oneIn(10)))
            killedNight();
        const Ended ended = run({u"redrive"_s, u"--decided"_s, u"--run"_s});
        QVERIFY2(ended.code == 0 || ended.code == 6, (ended.error + ended.out).constData());
        m_shop->consume();
        checkDeletes();
        const auto routine = std::ranges::count_if(left(), [this](const auto *event) { return isRoutine(event); });
        if (day > 1 && routine > 0)
            m_shop->faults
                += u"%1 of the routine need a review: "_s.arg(routine) + QString::fromUtf8(ended.error + ended.out);
    }

private Q_SLOTS:
    void decisionsDoNoHarmAndNeedNoReview()
    {
        serve();
        m_shop = std::make_unique<Shop>(*m_broker, m_random);
        for (int day = 0; day < 30 && !QTest::currentTestFailed(); ++day) {
            failRoutine();
            if (day > 1)
                failOthers(day);
            passNight(day);
            if (day <= 1)
                reviewRoutine();
            else if (day % 4 == 1 && m_shop->faults.isEmpty())
                clearUp();
            QVERIFY2(m_shop->faults.isEmpty(), qPrintable(u"day %1: "_s.arg(day) + m_shop->faults.join(u'\n')));
        }
        checkDeletes();
        QCOMPARE(m_shop->faults, QStringList());
        QCOMPARE(m_shop->inDlq().size(), 0);
        QCOMPARE(m_deleted.size(), 60);
        QVERIFY(m_kills > 0);
    }
};

QTEST_GUILESS_MAIN(ThirtyNightsTest)
#include "tst_thirtynights.moc"
