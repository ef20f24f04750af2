// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/brokeroptions.h"
#include "views/connections/connectionform.h"
#include "views/connections/credentialtexts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The fields of a connection that only one kind of broker has.
class BrokerOptionsTest : public QObject
{
    Q_OBJECT

    ConnectionForm *m_form = nullptr;

    template <typename T>
    T *part(const char *name)
    {
        T *found = m_form->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    void choose(const QString &kind)
    {
        auto *box = part<QComboBox>("connectionKind");
        QVERIFY2(box->findData(kind) >= 0, qPrintable(kind));
        box->setCurrentIndex(box->findData(kind));
    }

private Q_SLOTS:
    void init()
    {
        m_form = new ConnectionForm;
        m_form->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_form));
    }
    void cleanup() { delete m_form; }

    void aRegionIsEnoughForSqs()
    {
        choose(u"sqs"_s);
        QVERIFY(part<QLineEdit>("connectionRegion")->isVisible());
        QVERIFY(part<QLineEdit>("connectionAwsProfile")->isVisible());
        QVERIFY(!m_form->problem().isEmpty());
        part<QLineEdit>("connectionRegion")->setText(u"eu-central-1"_s);
        QVERIFY2(m_form->problem().isEmpty(), qPrintable(m_form->problem()));
        const auto profile = m_form->profile();
        QCOMPARE(profile.kind, u"sqs"_s);
        QCOMPARE(profile.url, QUrl(u"https://sqs.eu-central-1.amazonaws.com"_s));
        QCOMPARE(profile.credentialKind, CredentialKind::Ambient);
        QCOMPARE(profile.options, (QMap<QString, QString>{{u"region"_s, u"eu-central-1"_s}}));
        QVERIFY(m_form->credential().secret.isEmpty());
        part<QLineEdit>("connectionUrl")->setText(u"http://127.0.0.1:5000"_s); // a compatible server
        QCOMPARE(m_form->profile().url, QUrl(u"http://127.0.0.1:5000"_s));
        part<QLineEdit>("connectionRegion")->setText(u"no region/"_s);
        QVERIFY(m_form->problem().contains(u"region"_s));
    }

    void anAccessKeyHasTwoParts()
    {
        choose(u"sqs"_s);
        part<QLineEdit>("connectionRegion")->setText(u"cn-north-1"_s);
        auto *credential = part<QComboBox>("connectionCredential");
        credential->setCurrentIndex(credential->findData(int(CredentialKind::AccessKey)));
        QVERIFY(!part<QLineEdit>("connectionAwsProfile")->isVisible());
        QVERIFY(m_form->problem().contains(u"access key"_s));
        part<QLineEdit>("connectionUser")->setText(u"AKIDEXAMPLE"_s);
        part<QLineEdit>("connectionSecret")->setText(u"hunter2"_s);
        QVERIFY2(m_form->problem().isEmpty(), qPrintable(m_form->problem()));
        QCOMPARE(m_form->profile().url.host(), u"sqs.cn-north-1.amazonaws.com.cn"_s);
        QCOMPARE(m_form->profile().user, u"AKIDEXAMPLE"_s);
        QCOMPARE(m_form->credential().secret.reveal(), "hunter2");
        QVERIFY(!m_form->profile().options.values().contains(u"hunter2"_s));
    }

    void whatIsNotDocumentedIsSwitchedOn()
    {
        choose(u"ezgh"_s);
        part<QLineEdit>("connectionUrl")->setText(u"https://queues.example/v1"_s);
        QCOMPARE(m_form->profile().credentialKind, CredentialKind::ApiKey);
        QVERIFY(m_form->profile().options.isEmpty());
        part<QCheckBox>("confirmed.delete")->setChecked(true);
        part<QPlainTextEdit>("connectionRoutes")
            ->setPlainText(u"route.purge = queues/{queue}/empty\n\nfield.retention=ttl\n"_s);
        QVERIFY2(m_form->problem().isEmpty(), qPrintable(m_form->problem()));
        const QMap<QString, QString> expected{{u"confirmed.delete"_s, u"yes"_s},
                                              {u"field.retention"_s, u"ttl"_s},
                                              {u"route.purge"_s, u"queues/{queue}/empty"_s}};
        QCOMPARE(m_form->profile().options, expected);
        part<QPlainTextEdit>("connectionRoutes")->appendPlainText(u"nonsense"_s);
        QVERIFY(m_form->problem().contains(u"nonsense"_s));
    }

    void comesBack()
    {
        ConnectionProfile profile;
        profile.id = u"one"_s;
        profile.kind = u"ezgh"_s;
        profile.url = QUrl(u"https://queues.example/v1"_s);
        profile.name = u"cloud"_s;
        profile.credentialKind = CredentialKind::ApiKey;
        profile.options = {{u"confirmed.purge"_s, u"yes"_s}, {u"route.purge"_s, u"x"_s}};
        m_form->setProfile(profile);
        QCOMPARE(m_form->profile(), profile);
        profile.kind = u"sqs"_s;
        profile.credentialKind = CredentialKind::AccessKey;
        profile.user = u"AKID"_s;
        profile.options = {{u"region"_s, u"eu-west-1"_s}};
        m_form->setProfile(profile);
        QCOMPARE(m_form->profile(), profile);
    }

    //! Of a kind that has none, none is kept.
    void theOtherKindsHaveNone()
    {
        choose(u"ezgh"_s);
        part<QCheckBox>("confirmed.purge")->setChecked(true);
        choose(u"queen"_s);
        QVERIFY(m_form->profile().options.isEmpty());
        QVERIFY(!part<QCheckBox>("confirmed.purge")->isVisible());
        QVERIFY(!part<QLineEdit>("connectionRegion")->isVisible());
    }
};

QTEST_MAIN(BrokerOptionsTest)
#include "tst_brokeroptions.moc"
