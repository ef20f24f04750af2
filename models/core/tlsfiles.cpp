// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/tlsfiles.h"

#include "core/userfile.h"
#include "core/errorcode.h"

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

std::unexpected<Error> badFile(const QString &name, const QString &reason)
{
    return badFile({.file = name, .detail = reason});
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

//! The file as PEM. DER does not say what it holds, so it gives one text for each of \a labels.
Result<QByteArrayList> readPem(const QString &name, const QByteArrayList &labels)
{
    const auto bytes = tlsFileBytes(name);
    if (!bytes)
        return badFile(bytes.error());
    // Text outside the PEM blocks is ignored, whatever its encoding.
    const auto text = userfile::decode(*bytes, {.limit = largestTlsFile, .mayBeInvalidUtf8 = true}, name);
    if (!text)
        return badFile(text.error());
    constexpr char derSequence = 0x30;
    if (!bytes->startsWith(derSequence) || text->contains("-----BEGIN ")) {
        QByteArrayList lines = QByteArray(*text).replace('\r', '\n').split('\n');
        for (QByteArray &line : lines)
            line = line.trimmed(); // as copied out of a YAML file
        return QByteArrayList{lines.join('\n') + '\n'};
    }
    const QByteArray base64 = bytes->toBase64();
    QByteArray body;
    for (qsizetype at = 0; at < base64.size(); at += 64)
        body += base64.mid(at, 64) + '\n';
    QByteArrayList texts;
    for (const QByteArray &label : labels)
        texts << "-----BEGIN " + label + "-----\n" + body + "-----END " + label + "-----\n";
    return texts;
}

Result<QList<QSslCertificate>> readCertificates(const QString &name)
{
    const auto texts = readPem(name, {"CERTIFICATE"});
    if (!texts)
        return std::unexpected(texts.error());
    auto certificates = QSslCertificate::fromData(texts->constFirst(), QSsl::Pem);
    if (certificates.isEmpty())
        return badFile(
            name,
            TlsFileText::tr(
                "No valid certificate in PEM or DER format was found. Convert a PKCS #12 or JKS store to PEM."));
    return certificates;
}

Result<QSslKey> readKey(const QString &name, const Secret &passphrase)
{
    const auto texts = readPem(name, {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "ENCRYPTED PRIVATE KEY"});
    if (!texts)
        return std::unexpected(texts.error());
    for (const QByteArray &pem : *texts) {
        for (const auto algorithm : {QSsl::Rsa, QSsl::Ec, QSsl::Dsa}) {
            QSslKey key(pem, algorithm, QSsl::Pem, QSsl::PrivateKey, passphrase.reveal().toByteArray());
            if (!key.isNull())
                return key;
        }
    }
    return badFile(
        name, TlsFileText::tr("No private key in PEM or DER format was found, or its passphrase is missing or wrong."));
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
    if (!options.caFile.isEmpty()) {
        const auto authorities = readCertificates(options.caFile);
        if (!authorities)
            return std::unexpected(authorities.error());
        // An explicit list switches off that the system's ones are loaded when needed, so they are named too.
        static const QList<QSslCertificate> system = QSslConfiguration::systemCaCertificates(); // slow to parse
        tls.setCaCertificates(system + *authorities);
    }
    if (options.clientCertificateFile.isEmpty() && options.clientKeyFile.isEmpty())
        return tls;
    if (options.clientCertificateFile.isEmpty() || options.clientKeyFile.isEmpty())
        return badFile(options.clientCertificateFile + options.clientKeyFile,
                       TlsFileText::tr("Both a client certificate and its key are required."));
    const auto chain = readCertificates(options.clientCertificateFile);
    if (!chain)
        return std::unexpected(chain.error());
    const auto key = readKey(options.clientKeyFile, options.clientKeyPassphrase);
    if (!key)
        return std::unexpected(key.error());
    const QSslKey own = chain->constFirst().publicKey();
    if (own.algorithm() != key->algorithm() || own.length() != key->length())
        return badFile(options.clientKeyFile, TlsFileText::tr("The key does not match the certificate."));
    tls.setLocalCertificateChain(*chain);
    tls.setPrivateKey(*key);
    return tls;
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
