// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/unfinishedbatch.h"
#include "session/session.h"
#include "support/await.h"
#include "support/forgetfulbroker.h"

#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

class ReturnWatchTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void returnedOriginalBecomesUnfinished_data()
    {
        QTest::addColumn<bool>("hasConsent");
        QTest::newRow("on connecting") << true;
        QTest::newRow("after the user has read the DLQ") << false;
    }
    void returnedOriginalBecomesUnfinished()
    {
        QFETCH(const bool, hasConsent);
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        ConnectionProfile profile{.id = u"one"_s, .url = QUrl(u"http://shop.invalid"_s)};
        if (hasConsent)
            profile.options.insert(readConsentOption, u"yes"_s);
        Session session(profile, journal, QThreadPool::globalInstance());
        auto broker = std::make_unique<test::ForgetfulBroker>();
        test::ForgetfulBroker &dlq = *broker;
        const QStringList both{u"dated1"_s, u"dated2"_s};
        dlq.queue = both;
        Redriver earlier(session.origin(), journal);
        earlier.setBroker(&dlq);
        QCOMPARE(await(earlier.execute(RedriveRequest::remove(dlq.list().front(), u"junk"_s))).outcome, Outcome::Done);
        dlq.queue = both;
        dlq.started = QDateTime::currentMSecsSinceEpoch();

        session.open(std::move(broker));
        QTRY_VERIFY(session.isReady());
        if (!hasConsent) {
            QCOMPARE(dlq.pages.count(), 0);
            session.loader().allowReading();
            session.select({.queue = u"orders.dlq"_s});
        }
        QTRY_COMPARE(session.policy().unfinished().size(), 1);
        QCOMPARE(dlq.queue, both);
        UnfinishedBatch batch(session.redriver(), journal);
        QCOMPARE(await(batch.resolve({session.policy().unfinished().front()})).returned, 1);
        QCOMPARE(dlq.queue, QStringList{u"dated2"_s});
    }
};

QTEST_GUILESS_MAIN(ReturnWatchTest)
#include "tst_returnwatch.moc"
