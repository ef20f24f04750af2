// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/keystore/jks.h"

#include "core/keystore/opensslobjects.h"

#include <QStringEncoder>

namespace dlo::keystore {

namespace {

constexpr qsizetype sha1Size = 20;
constexpr quint32 jksKeyEntry = 1;
constexpr quint32 jksCertificateEntry = 2;
constexpr quint32 jceksSecretEntry = 3; //!< a serialised Java object, without a length

//! Big-endian fields. Past the end, they are empty or zero.
class JksCursor
{
public:
    explicit JksCursor(QByteArrayView bytes)
        : m_bytes(bytes)
    { }

    QByteArrayView take(qint64 size)
    {
        m_overrun = m_overrun || size > m_bytes.size() - m_at;
        if (m_overrun)
            return {};
        m_at += size;
        return m_bytes.sliced(m_at - size, size);
    }

    quint32 number(int size)
    {
        quint32 value = 0;
        for (const char byte : take(size))
            value = value << 8 | quint8(byte);
        return value;
    }

    void skipText() { take(number(2)); }
    QByteArray block() { return take(number(4)).toByteArray(); }
    QByteArrayView consumed() const { return m_bytes.first(m_at); }
    bool overrun() const { return m_overrun; }

private:
    QByteArrayView m_bytes;
    qsizetype m_at = 0;
    bool m_overrun = false;
};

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

Outcome<Store> readJks(QByteArrayView bytes, const Secret &password)
{
    JksCursor in(bytes);
    in.take(4); // magic number
    const quint32 version = in.number(4);
    if (version != 1 && version != 2)
        return std::unexpected(Fault::Damaged);
    Store store;
    const auto readCertificate = [&](Certificate::Role role) {
        if (version == 2)
            in.skipText(); // "X.509"
        store.certificates.push_back({in.block(), role});
    };
    for (quint32 left = in.number(4); left > 0; --left) {
        const quint32 tag = in.number(4);
        in.skipText(); // alias
        in.take(8); // creation time
        if (tag == jksCertificateEntry) {
            readCertificate(Certificate::Role::Trusted);
        } else if (tag == jksKeyEntry) {
            store.keys.push_back({.der = Secret(in.block())});
            const quint32 chainLength = in.number(4);
            for (quint32 at = 0; at < chainLength && !in.overrun(); ++at)
                readCertificate(at == 0 ? Certificate::Role::OfKey : Certificate::Role::Other);
        } else {
            return std::unexpected(tag == jceksSecretEntry ? Fault::Unsupported : Fault::Damaged);
        }
    }
    const QByteArrayView content = in.consumed();
    const QByteArrayView checksum = in.take(sha1Size);
    if (in.overrun())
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
