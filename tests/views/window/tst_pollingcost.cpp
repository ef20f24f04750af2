// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/largeaccount.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "windowfixture.h"

#include "views/common/plainlabel.h"
#include "views/connections/connectiontreepane.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! The window says what polling costs, and the selection in the tree decides what is polled first.
class PollingCostTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void theCostFollowsTheSelection()
    {
        StubbedSqs sqs(3);
        growAccount(sqs.stub, 30);
        WindowFixture fixture;
        fixture.window->show();
        const QString id = u"cloud"_s;
        const Credential key{CredentialKind::AccessKey, u"OWN"_s, Secret("hush-hush-hush")};
        ConnectionProfile profile{.id = id,
                                  .name = id,
                                  .kind = u"sqs"_s,
                                  .url = sqs.stub.url(),
                                  .credentialKind = key.kind,
                                  .user = key.user};
        profile.samplePace = 60;
        QVERIFY(fixture.workspace.save(profile, key.secret, true));
        fixture.workspace.open(id, key, false);
        fixture.window->showPane(Pane::Depth);
        const auto *label = fixture.find<PlainLabel>("depthStatus");
        const auto states = [label](int perPoll) {
            return label->fullText().startsWith(
                u"About %1 requests per day"_s.arg(QLocale().toString(perPoll * 1440 + 4 * 288)));
        };
        QTRY_VERIFY2(states(10), qPrintable(label->fullText()));
        QVERIFY(label->fullText().endsWith(u"at least every 600 s"_s));
        QCOMPARE(sqs.stub.count(u"GetQueueAttributes"_s), 60);

        Session &session = *fixture.workspace.session(id);
        sqs.stub.put(u"q-029-dlq"_s, u"m"_s, u"{}"_s);
        QTRY_VERIFY(fixture.window->findChild<ConnectionTreePane *>()->selectPlace(id, u"q-029"_s, {}));
        session.depth().sampleNow();
        QTRY_COMPARE(session.counts().of(u"q-029-dlq"_s), 1);
        QVERIFY2(states(11), qPrintable(label->fullText()));
    }
};

QTEST_MAIN(PollingCostTest)
#include "tst_pollingcost.moc"
