// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/jks.h"

#include "base/core/keystore/opensslobjects.h"

#include <QDataStream>
#include <QIODevice>
#include <QStringEncoder>

namespace dlo::keystore {

namespace {

constexpr qsizetype sha1Size = 20;
constexpr quint32 jksKeyEntry = 1;
constexpr quint32 jksCertificateEntry = 2;
constexpr quint32 jceksSecretEntry = 3; //!< a serialised Java object, without a length

//! The next big-endian number, or block with its length. Past the end, it is zero or empty.
template <typename T>
T jksField(QDataStream &in)
{
    T value{};
    in >> value;
    return value;
}

//! SHA-1 of the password in UTF-16BE, followed by \a parts. Empty if OpenSSL offers no SHA-1.
QByteArray jksDigest(const Secret &password, std::initializer_list<QByteArrayView> parts)
{
    QByteArray joined = QStringEncoder(QStringEncoder::Utf16BE).encode(QString::fromUtf8(password.reveal()));
    for (const QByteArrayView part : parts)
        joined.append(part);
    const Secret input(std::move(joined));
    QByteArray digest(sha1Size, '\0');
    const int done = EVP_Digest(input.reveal().data(), size_t(input.reveal().size()), writableOctets(digest), nullptr,
                                EVP_sha1(), nullptr);
    return done == 1 ? digest : QByteArray();
}

} // namespace

bool isJks(const QByteArray &bytes)
{
    return bytes.startsWith("\xFE\xED\xFE\xED") || bytes.startsWith("\xCE\xCE\xCE\xCE");
}

Outcome<Store> readJks(const QByteArray &bytes, const Secret &password)
{
    QDataStream in(bytes);
    in.skipRawData(4); // magic number
    const quint32 version = jksField<quint32>(in);
    if (version != 1 && version != 2)
        return std::unexpected(Fault::Damaged);
    Store store;
    const auto readCertificate = [&](Certificate::Role role) {
        if (version == 2)
            in.skipRawData(jksField<quint16>(in)); // "X.509"
        store.certificates.push_back({jksField<QByteArray>(in), role});
    };
    for (quint32 left = jksField<quint32>(in); left > 0; --left) {
        const quint32 tag = jksField<quint32>(in);
        in.skipRawData(jksField<quint16>(in)); // alias
        in.skipRawData(8); // creation time
        if (tag == jksCertificateEntry) {
            readCertificate(Certificate::Role::Trusted);
        } else if (tag == jksKeyEntry) {
            store.keys.push_back({.der = Secret(jksField<QByteArray>(in))});
            const quint32 chainLength = jksField<quint32>(in);
            for (quint32 at = 0; at < chainLength && !in.atEnd(); ++at)
                readCertificate(at == 0 ? Certificate::Role::OfKey : Certificate::Role::Other);
        } else {
            return std::unexpected(tag == jceksSecretEntry ? Fault::Unsupported : Fault::Damaged);
        }
    }
    const QByteArrayView content = QByteArrayView(bytes).first(in.device()->pos());
    const QByteArray checksum = in.device()->read(sha1Size);
    if (in.status() != QDataStream::Ok || checksum.size() < sha1Size)
        return std::unexpected(Fault::Damaged);
    constexpr QByteArrayView fixedSalt = "Mighty Aphrodite";
    if (!password.isEmpty() && jksDigest(password, {fixedSalt, content}) != checksum)
        return std::unexpected(Fault::StorePassword);
    return store;
}

// A salt, the key XORed with a chain of digests that starts at the salt, and a digest of the key.
Outcome<Secret> decryptJksKey(QByteArrayView encrypted, const Secret &password)
{
    if (encrypted.size() <= 2 * sha1Size)
        return std::unexpected(Fault::Damaged);
    QByteArray mask = encrypted.first(sha1Size).toByteArray();
    QByteArray bytes = encrypted.sliced(sha1Size).chopped(sha1Size).toByteArray();
    for (qsizetype at = 0; at < bytes.size(); ++at) {
        if (at % sha1Size == 0)
            mask = jksDigest(password, {mask});
        if (mask.isEmpty())
            return std::unexpected(Fault::Unsupported);
        bytes[at] = char(bytes.at(at) ^ mask.at(at % sha1Size));
    }
    Secret key(std::move(bytes));
    if (jksDigest(password, {key.reveal()}) != encrypted.last(sha1Size))
        return std::unexpected(Fault::KeyPassword);
    return key;
}

} // namespace dlo::keystore
