// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/keystore.h"
#include "base/core/tlsfiles.h"

#include <QFile>
#include <QSslKey>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! Made by make.sh in the same folder.
QString storePath(const char *name)
{
    return QStringLiteral(DLO_TEST_DATA "/stores/") + QLatin1StringView(name);
}

QByteArray storeBytes(const char *name)
{
    QFile file(storePath(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

//! The subjects of the client's chain or the added CAs, or else the error without the file's name.
QString loaded(const TlsOptions &options)
{
    const auto tls = loadTls(options);
    if (!tls)
        return tls.error().serverText.section(u"\": "_s, -1);
    static const qsizetype system = QSslConfiguration::systemCaCertificates().size();
    QStringList names;
    for (const auto &each :
         hasOwnAuthorities(options) ? tls->caCertificates().mid(system) : tls->localCertificateChain())
        names += each.subjectDisplayName();
    if (hasOwnAuthorities(options))
        names.sort();
    return names.join(u' ');
}

QString trusted(const char *file, const char *password = "store-secret")
{
    return loaded({.caFile = storePath(file), .trustStorePassword = Secret(password)});
}

QString chain(const char *file, const char *password = "store-secret", const char *keyPassword = "")
{
    return loaded({.clientCertificateFile = storePath(file),
                   .clientKeyPassphrase = Secret(keyPassword),
                   .keyStorePassword = Secret(password)});
}

QString chainOfKey(const char *file, const char *password)
{
    return loaded({.clientCertificateFile = storePath("unordered.pem"),
                   .clientKeyFile = storePath(file),
                   .clientKeyPassphrase = Secret(password)});
}

} // namespace

class TestTlsStores : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void trustStores()
    {
        QCOMPARE(trusted("trust.jks"), u"other");
        QCOMPARE(trusted("trust.jks", ""), u"other");
        QCOMPARE(trusted("trust.p12"), u"other");
        QCOMPARE(trusted("trust-open.p12"), u"other");
        QCOMPARE(trusted("trust-open.p12", ""), u"other");
        QCOMPARE(trusted("ec.p12"), u"ec issuer other root");
    }

    void oneStoreForBothDoesNotTrustTheClientsIssuers()
    {
        for (const char *name : {"both.jks", "both.p12"})
            QCOMPARE(loaded({.caFile = storePath(name),
                             .clientCertificateFile = storePath(name),
                             .keyStorePassword = Secret("store-secret")}),
                     u"ec other");
    }

    void keyStores()
    {
        for (const char *name : {"ec.p12", "no-mac.p12", "both.jks", "both.p12", "several.p12"})
            QCOMPARE(chain(name), u"ec issuer root");
        QCOMPARE(chain("java8.p12"), u"rsa issuer root");
        QCOMPARE(chain("rc2.p12", "pässwörd"), u"ec issuer root");
        QCOMPARE(chain("empty-password.p12", ""), u"ec issuer root");
        QCOMPARE(chain("ec.p12", "", "store-secret"), u"ec issuer root");
        QCOMPARE(chain("key-password.jks", "store-secret", "kéy-secret"), u"rsa issuer root");
    }

    //! Why the stores have readers of their own.
    void qtAloneFailsDocumentedStores()
    {
        const auto imported = [](const char *name) {
            QFile file(storePath(name));
            QSslKey key;
            QSslCertificate certificate;
            QList<QSslCertificate> others;
            const bool isRead = file.open(QIODevice::ReadOnly)
                && QSslCertificate::importPkcs12(&file, &key, &certificate, &others, "store-secret");
            return isRead ? certificate.subjectDisplayName() : QString();
        };
        QCOMPARE(imported("ec.p12"), u"ec");
        QTest::ignoreMessage(QtWarningMsg, "Unable to convert private key");
        QCOMPARE(imported("trust.p12"), QString());
        QCOMPARE(imported("several.p12"), u"expired");

        const auto keyOf
            = [](const QByteArray &pem) { return QSslKey(pem, QSsl::Ec, QSsl::Pem, QSsl::PrivateKey, "key-secret"); };
        QVERIFY(!keyOf(storeBytes("traditional.key")).isNull());
        QVERIFY(keyOf(storeBytes("traditional.key").replace('\n', ' ')).isNull()); // as in a properties file
    }

    void encryptedKeys()
    {
        for (const char *name : {"pkcs8.key", "pkcs8.der", "traditional.key"}) {
            QCOMPARE(chainOfKey(name, "key-secret"), u"ec issuer root");
            QCOMPARE(chainOfKey(name, "wrong"), u"The key password is wrong.");
            QCOMPARE(chainOfKey(name, ""), u"The private key is encrypted, and the key password is missing.");
        }
    }

    void inlinePemInAnyLayout()
    {
        for (const char *lineEnd : {"\n", "", " ", "\\n", "\r\n  "}) {
            const QByteArray certificates = storeBytes("unordered.pem").replace("\n", lineEnd);
            QCOMPARE(loaded({.caPem = certificates}), u"ec issuer other root");
            for (const char *key : {"pkcs8.key", "traditional.key"})
                QCOMPARE(loaded({.clientKeyPassphrase = Secret("key-secret"),
                                 .clientCertificatePem = certificates,
                                 .clientKeyPem = Secret(storeBytes(key).replace("\n", lineEnd))}),
                         u"ec issuer root");
        }
        QVERIFY(loaded({.caPem = "x"}).startsWith(u"Inline CA certificate: No valid certificate"));
    }

    void errorsNameTheirCause()
    {
        for (const char *name : {"both.jks", "both.p12", "no-mac.p12", "rc2.p12"}) {
            QCOMPARE(trusted(name, "wrong"), u"The trust store password is wrong, or the store is damaged.");
            QCOMPARE(chain(name, "wrong"), u"The key store password is wrong, or the store is damaged.");
            QCOMPARE(keystore::read(storeBytes(name).chopped(30), {}).error(), keystore::Fault::Damaged);
        }
        QCOMPARE(trusted("trust.p12", ""), u"The trust store password is missing.");
        QCOMPARE(chain("rc2.p12", ""), u"The key store password is missing.");
        QVERIFY(chain("key-password.jks").endsWith(u"the key password is missing."));
        QCOMPARE(chain("key-password.jks", "store-secret", "wrong"), u"The key password is wrong.");
        QVERIFY(chain("trust.jks").startsWith(u"No private key"));
        QVERIFY(chain("rc4.p12").contains(u"not supported"));
        QCOMPARE(chainOfKey("expired.key", ""), u"The key does not match the certificate.");
    }

    void iterationsAreLimited()
    {
        for (const char *name : {"ec.p12", "no-mac.p12", "rc2.p12"}) {
            for (const char *password : {"", "store-secret"})
                QCOMPARE(keystore::read(storeBytes(name), {Secret(password), 100}).error(),
                         keystore::Fault::TooManyIterations);
        }
    }
};

QTEST_GUILESS_MAIN(TestTlsStores)
#include "tst_tlsstores.moc"
