// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "windowfixture.h"

#include "brokers/deliverystore.h"
#include "views/common/banner.h"

#include <QAction>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class LossNoticeTest : public QObject
{
    Q_OBJECT

    static void finish(const QCoro::Task<> &task) { QTRY_VERIFY(task.isReady()); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void aLossIsReportedUntilItIsDismissed()
    {
        const QString id = u"cloud"_s;
        StubbedSqs sqs;
        WindowFixture fixture;
        const Secret secret("hush-hush-hush");
        QVERIFY(fixture.workspace.save({.id = id,
                                        .name = id,
                                        .kind = u"sqs"_s,
                                        .url = sqs.stub.url(),
                                        .credentialKind = CredentialKind::AccessKey,
                                        .user = u"OWN"_s},
                                       secret, true));
        const auto open = [&] {
            fixture.workspace.open(id, {CredentialKind::AccessKey, u"OWN"_s, secret}, false);
            QTRY_VERIFY(fixture.workspace.session(id) && fixture.workspace.session(id)->isReady());
        };
        const auto log = [&] { return &fixture.workspace.session(id)->client()->deliveryStore()->lossLog(); };
        open();
        const auto *notice = fixture.find<Banner>("lettersLoss");
        QVERIFY(notice->isHidden());
        finish(log()->add({.kind = Loss::Kind::Moved, .queue = u"orders-dlq"_s, .count = 2}));
        QVERIFY(!notice->isHidden());

        QVERIFY(fixture.workspace.close(id));
        QTRY_VERIFY(notice->isHidden());
        open();
        QTRY_VERIFY(!notice->isHidden());
        QCOMPARE(log()->losses().first().count, 2);
        const QString file = log()->losses().firstKey();
        fixture.find<QAction>("lettersDismissLoss")->trigger();
        QTRY_VERIFY(notice->isHidden());
        QVERIFY(!QFile::exists(file));
    }

    void unwrittenAndDamagedReportsAreKept()
    {
        const QTemporaryDir folder;
        QFile obstacle(folder.filePath(u"losses"_s));
        QVERIFY(obstacle.open(QIODevice::WriteOnly));
        LossLog log(folder.filePath(u"journal"_s), std::make_shared<QString>(u"broker"_s));
        finish(log.add({.kind = Loss::Kind::Dropped, .queue = u"q"_s, .count = 1}));
        QCOMPARE(log.losses().size(), 1);

        QVERIFY(obstacle.remove());
        finish(log.load());
        QCOMPARE(log.losses().first().kind, Loss::Kind::Dropped);
        QVERIFY(QFile::resize(log.losses().firstKey(), 5));
        finish(log.load());
        QCOMPARE(log.losses().first().kind, Loss::Kind::Unknown);
    }
};

QTEST_MAIN(LossNoticeTest)
#include "tst_lossnotice.moc"
