// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/tlsfiles.h"

#include "base/core/userfile.h"
#include "base/core/errorcode.h"
#include "base/core/keystore/keypair.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFileInfo>
#include <QSslSocket>

#include <map>
#include <mutex>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct TlsFileText
{
    Q_DECLARE_TR_FUNCTIONS(TlsFileText)
};

constexpr qint64 largestTlsFile = qint64(4) * 1024 * 1024; // a CA bundle has some 200 KiB

std::unexpected<Error> badFile(const FileFault &fault)
{
    return fail({.kind = ErrorKind::Tls,
                 .code = ErrorCode::TlsFile,
                 .serverText = fault.sentence().left(Error::maxServerText),
                 .component = Component::File});
}

//! A pipe's bytes are remembered, because each socket of a connection loads the files again.
std::expected<QByteArray, FileFault> tlsFileBytes(const QString &name)
{
    if (name != userfile::standardInput && QFileInfo(name).isFile())
        return userfile::readBytes(name, {.limit = largestTlsFile});
    static std::mutex mutex;
    static std::map<QString, Secret> piped;
    const std::scoped_lock lock(mutex);
    if (const auto found = piped.find(name); found != piped.end())
        return found->second.reveal().toByteArray();
    auto bytes = userfile::readBytes(name, {.limit = largestTlsFile, .source = userfile::Source::Any});
    if (bytes)
        piped.emplace(name, Secret(*bytes));
    return bytes;
}

enum class TlsPart : std::uint8_t
{
    Authorities,
    Certificate,
    Key
};

//! A file, or else inline PEM text.
struct TlsSource
{
    TlsPart part = TlsPart::Authorities;
    QString file = {};
    QByteArrayView pem = {};

    bool isEmpty() const { return file.isEmpty() && pem.isEmpty(); }
};

QString storeFaultText(keystore::Fault fault, TlsPart part, bool hasPassword)
{
    using keystore::Fault;
    switch (fault) {
    case Fault::Damaged:
        return TlsFileText::tr("The store is damaged or incomplete.");
    case Fault::Unsupported:
        return TlsFileText::tr("The encryption or key type is not supported. Use an RSA or EC key, and AES or 3DES.");
    case Fault::TooManyIterations:
        return TlsFileText::tr("The password's iteration count is above the limit of %L1.")
            .arg(keystore::Password().maxIterations);
    case Fault::StorePassword:
        if (part == TlsPart::Authorities)
            return hasPassword ? TlsFileText::tr("The trust store password is wrong, or the store is damaged.")
                               : TlsFileText::tr("The trust store password is missing.");
        return hasPassword ? TlsFileText::tr("The key store password is wrong, or the store is damaged.")
                           : TlsFileText::tr("The key store password is missing.");
    case Fault::KeyPassword:
        return hasPassword ? TlsFileText::tr("The key password is wrong.")
                           : TlsFileText::tr("The private key is encrypted, and the key password is missing.");
    case Fault::NoCertificate:
        return TlsFileText::tr("No valid certificate in PEM, DER, PKCS #12 or JKS format was found.");
    case Fault::NoKey:
        return TlsFileText::tr("No private key was found. Both a client certificate and its key are required.");
    case Fault::KeyMismatch:
        break;
    }
    return TlsFileText::tr("The key does not match the certificate.");
}

std::unexpected<Error> badStore(const TlsSource &source, keystore::Fault fault, const Secret &password = {})
{
    QString reason = storeFaultText(fault, source.part, !password.isEmpty());
    if (source.file.isEmpty())
        reason = (source.part == TlsPart::Authorities ? TlsFileText::tr("Inline CA certificate: %1")
                      : source.part == TlsPart::Key   ? TlsFileText::tr("Inline client key: %1")
                                                      : TlsFileText::tr("Inline client certificate: %1"))
                     .arg(reason);
    return badFile({.file = source.file, .detail = reason});
}

Result<keystore::Store> readStore(const TlsSource &source, const Secret &password)
{
    auto bytes = source.file.isEmpty() ? source.pem.toByteArray() : tlsFileBytes(source.file);
    // Text outside the PEM blocks is ignored, whatever its encoding.
    if (bytes && !keystore::isBinary(*bytes))
        bytes = userfile::decode(*bytes, {.limit = largestTlsFile, .mayBeInvalidUtf8 = true}, source.file);
    if (!bytes)
        return badFile(bytes.error());
    auto store = keystore::read(*bytes, {password});
    if (!store)
        return badStore(source, store.error(), password);
    return *std::move(store);
}

Secret passwordOr(const Secret &own, const Secret &fallback)
{
    return own.isEmpty() ? fallback : own;
}

Result<QList<QSslCertificate>> readAuthorities(const TlsOptions &options)
{
    const TlsSource source{TlsPart::Authorities, options.caFile, options.caPem};
    const bool isKeyStore = options.caFile == options.clientCertificateFile;
    const auto store = readStore(source,
                                 isKeyStore ? passwordOr(options.trustStorePassword, options.keyStorePassword)
                                            : options.trustStorePassword);
    if (!store)
        return fail(store.error());
    QList<QSslCertificate> certificates;
    for (const QByteArray &der : store->authorities())
        certificates += QSslCertificate::fromData(der, QSsl::Der);
    if (certificates.isEmpty())
        return badStore(source, keystore::Fault::NoCertificate);
    return certificates;
}

Result<keystore::KeyPair> readKeyPair(const TlsOptions &options)
{
    TlsSource certificate{TlsPart::Certificate, options.clientCertificateFile, options.clientCertificatePem};
    TlsSource key{TlsPart::Key, options.clientKeyFile, options.clientKeyPem.reveal()};
    if (certificate.isEmpty())
        certificate = key;
    // A store and its key usually share one password, so either stands in for the other.
    const Secret keyPassword = passwordOr(options.clientKeyPassphrase, options.keyStorePassword);
    auto store = readStore(certificate, options.keyStorePassword);
    if (!store && options.keyStorePassword.isEmpty()) {
        if (auto opened = readStore(certificate, keyPassword))
            store = std::move(opened);
    }
    if (!store)
        return fail(store.error());
    if (key.isEmpty() || (key.file.isEmpty() ? !store->keys.empty() : key.file == certificate.file)) {
        key = certificate;
    } else {
        const auto other = readStore(key, passwordOr(options.keyStorePassword, keyPassword));
        if (!other)
            return fail(other.error());
        store->keys = other->keys;
    }
    auto pair = keystore::clientKeyPair(*store, {keyPassword});
    if (!pair)
        return badStore(pair.error() == keystore::Fault::NoCertificate ? certificate : key, pair.error(),
                        options.clientKeyPassphrase);
    return *std::move(pair);
}

QString nameOf(const QStringList &parts)
{
    return parts.isEmpty() ? u"-"_s : parts.join(u", "_s);
}

} // namespace

Result<QSslConfiguration> loadTls(const TlsOptions &options)
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
    if (hasOwnAuthorities(options)) {
        const auto authorities = readAuthorities(options);
        if (!authorities)
            return std::unexpected(authorities.error());
        // An explicit list switches off that the system's ones are loaded when needed, so they are named too.
        static const QList<QSslCertificate> system = QSslConfiguration::systemCaCertificates(); // slow to parse
        tls.setCaCertificates(system + *authorities);
    }
    if (hasClientCertificate(options)) {
        const auto pair = readKeyPair(options);
        if (!pair)
            return std::unexpected(pair.error());
        tls.setLocalCertificateChain(pair->chain);
        tls.setPrivateKey(pair->key);
    }
    return tls;
}

bool hasOwnAuthorities(const TlsOptions &options)
{
    return !options.caFile.isEmpty() || !options.caPem.isEmpty();
}

bool hasClientCertificate(const TlsOptions &options)
{
    // An inline key alone does not count: it stays in the keychain when its certificate is removed.
    return !options.clientCertificateFile.isEmpty() || !options.clientCertificatePem.isEmpty()
        || !options.clientKeyFile.isEmpty();
}

QString describeRefusal(const QList<QSslError> &errors, const QSslCertificate &peer)
{
    QStringList lines;
    for (const QSslError &error : errors) {
        if (const QString reason = error.errorString(); !lines.contains(reason))
            lines << reason;
    }
    if (!peer.isNull()) {
        lines << u"subject: "_s + peer.subjectDisplayName() << u"issuer: "_s + peer.issuerDisplayName()
              << u"names: "_s + nameOf(peer.subjectAlternativeNames().values())
              << u"valid: %1 to %2"_s.arg(peer.effectiveDate().toUTC().toString(Qt::ISODate),
                                          peer.expiryDate().toUTC().toString(Qt::ISODate))
              << u"SHA-256: "_s + QString::fromLatin1(peer.digest(QCryptographicHash::Sha256).toHex(':').toUpper());
    }
    return lines.join(u'\n').left(Error::maxServerText);
}

} // namespace dlo
