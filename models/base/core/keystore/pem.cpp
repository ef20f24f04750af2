// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/pem.h"

#include "base/core/keystore/opensslobjects.h"

#include <openssl/pem.h>

namespace dlo::keystore {

namespace {

Key keyOfPemBody(const QByteArray &body)
{
    constexpr QByteArrayView header = "DEK-Info:";
    const qsizetype at = body.indexOf(header);
    if (at < 0)
        return {.der = Secret(QByteArray::fromBase64(body))};
    // Only its length tells where the IV ends, if the lines were joined.
    const QByteArray rest = body.sliced(at + header.size()).trimmed();
    const qsizetype comma = rest.indexOf(',');
    const EVP_CIPHER *cipher = comma > 0 ? EVP_get_cipherbyname(rest.first(comma).constData()) : nullptr;
    const qsizetype end = comma + 1 + (cipher ? qsizetype(2) * EVP_CIPHER_get_iv_length(cipher) : 0);
    return {.der = Secret(QByteArray::fromBase64(rest.mid(end))), .dekInfo = rest.left(end)};
}

} // namespace

Store readPem(const QByteArray &text)
{
    constexpr QByteArrayView begin = "-----BEGIN";
    constexpr QByteArrayView dashes = "-----";
    Store store;
    for (qsizetype at = text.indexOf(begin); at >= 0; at = text.indexOf(begin, at)) {
        at += begin.size();
        const qsizetype labelEnd = text.indexOf(dashes, at);
        if (labelEnd < 0)
            break;
        const QByteArray label = text.sliced(at, labelEnd - at).replace("\xC2\xA0", " ").simplified();
        const qsizetype start = labelEnd + dashes.size();
        at = text.indexOf(dashes, start);
        if (at < 0)
            break;
        // A line break that was escaped once too often would be read as base64.
        const QByteArray body = text.sliced(start, at - start).replace("\\n", " ").replace("\\r", " ");
        if (label == "CERTIFICATE")
            store.certificates.push_back({.der = QByteArray::fromBase64(body)});
        else if (label.endsWith("PRIVATE KEY"))
            store.keys.push_back(keyOfPemBody(body));
    }
    return store;
}

QByteArray pemCertificates(const QByteArray &text)
{
    const Store store = readPem(text);
    QByteArrayList blocks;
    for (const Certificate &each : store.certificates)
        blocks.append("-----BEGIN CERTIFICATE----- " + each.der.toBase64() + " -----END CERTIFICATE-----");
    return blocks.join(' ');
}

Outcome<Secret> decryptPemKey(const Key &key, const Secret &password)
{
    QByteArray headers = "Proc-Type: 4,ENCRYPTED\nDEK-Info: " + key.dekInfo + '\n';
    EVP_CIPHER_INFO info{};
    if (PEM_get_EVP_CIPHER_INFO(headers.data(), &info) != 1 || EVP_CIPHER_get_mode(info.cipher) != EVP_CIPH_CBC_MODE)
        return std::unexpected(Fault::Unsupported);
    const Owned<EVP_CIPHER, EVP_CIPHER_free> available(
        EVP_CIPHER_fetch(nullptr, EVP_CIPHER_get0_name(info.cipher), nullptr));
    if (!available)
        return std::unexpected(Fault::Unsupported);
    QByteArray bytes = key.der.reveal().toByteArray();
    auto size = long(bytes.size());
    QByteArray text = password.reveal().toByteArray();
    const int isDecrypted = PEM_do_header(&info, writableOctets(bytes), &size, PEM_def_callback, text.data());
    OPENSSL_cleanse(text.data(), size_t(text.size()));
    if (isDecrypted != 1)
        return std::unexpected(Fault::KeyPassword);
    bytes.truncate(size);
    return Secret(std::move(bytes));
}

} // namespace dlo::keystore
