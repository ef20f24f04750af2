// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/keypair.h"

#include "base/core/keystore/jks.h"
#include "base/core/keystore/opensslobjects.h"
#include "base/core/keystore/passwordcipher.h"
#include "base/core/keystore/pem.h"

#include <QScopeGuard>

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <tuple>

namespace dlo::keystore {

namespace {

Outcome<OwnedKey> parsedKey(const Outcome<Secret> &der, Fault otherwise)
{
    if (!der)
        return std::unexpected(der.error());
    OwnedKey key(fromDer(d2i_AutoPrivateKey, der->reveal()));
    if (!key)
        return std::unexpected(otherwise);
    return key;
}

Outcome<OwnedKey> openedKey(const Key &key, const Password &password)
{
    if (!key.dekInfo.isEmpty())
        return parsedKey(decryptPemKey(key, password.text), Fault::KeyPassword);
    const Owned<X509_SIG, X509_SIG_free> encrypted(fromDer(d2i_X509_SIG, key.der.reveal()));
    if (!encrypted)
        return parsedKey(key.der, Fault::NoKey);
    const X509_ALGOR *algorithm = nullptr;
    const ASN1_OCTET_STRING *bytes = nullptr;
    X509_SIG_get0(encrypted.get(), &algorithm, &bytes);
    return parsedKey(oidOf(algorithm->algorithm) == jksKeyAlgorithm
                         ? decryptJksKey(viewOf(bytes), password.text)
                         : decrypt(*algorithm, viewOf(bytes), password, Fault::KeyPassword),
                     Fault::Unsupported);
}

bool isValidNow(const OwnedCertificate &certificate)
{
    return X509_cmp_current_time(X509_get0_notBefore(certificate.get())) < 0
        && X509_cmp_current_time(X509_get0_notAfter(certificate.get())) > 0;
}

auto clientRank(const OwnedCertificate &certificate)
{
    return std::tuple(X509_check_purpose(certificate.get(), X509_PURPOSE_SSL_CLIENT, 0) == 1, isValidNow(certificate),
                      X509_self_signed(certificate.get(), 0) == 0);
}

QList<QSslCertificate> chainOf(X509 *certificate, const std::vector<OwnedCertificate> &all)
{
    QList<QSslCertificate> chain;
    while (certificate) {
        const QSslCertificate link(toDer(i2d_X509, certificate), QSsl::Der);
        if (chain.contains(link))
            break;
        chain += link;
        const auto issuer = std::ranges::find_if(all, [certificate](const OwnedCertificate &each) {
            return X509_check_issued(each.get(), certificate) == X509_V_OK
                && X509_verify(certificate, X509_get0_pubkey(each.get())) == 1;
        });
        certificate = issuer == all.end() ? nullptr : issuer->get();
    }
    return chain;
}

//! Null for an algorithm that Qt lacks.
QSslKey qtKeyOf(const EVP_PKEY *key)
{
    for (const auto &[name, algorithm] : {std::pair{"RSA", QSsl::Rsa}, {"EC", QSsl::Ec}, {"DSA", QSsl::Dsa}}) {
        if (EVP_PKEY_is_a(key, name) == 1)
            return {toDer(i2d_PrivateKey, key), algorithm, QSsl::Der};
    }
    return {};
}

} // namespace

Outcome<KeyPair> clientKeyPair(const Store &store, const Password &password)
{
    const auto clear = qScopeGuard([] { ERR_clear_error(); }); // as in read()
    std::vector<OwnedCertificate> certificates;
    certificates.reserve(store.certificates.size());
    for (const Certificate &each : store.certificates)
        certificates.emplace_back(fromDer(d2i_X509, each.der));
    std::erase(certificates, nullptr);
    if (certificates.empty())
        return std::unexpected(Fault::NoCertificate);
    std::ranges::stable_partition(certificates, isValidNow); // a renewed issuer before its expired twin

    Fault fault = store.keys.empty() ? Fault::NoKey : Fault::KeyMismatch;
    const OwnedCertificate *best = nullptr;
    QSslKey bestKey;
    for (const Key &stored : store.keys) {
        const auto key = openedKey(stored, password);
        const QSslKey usable = key ? qtKeyOf(key->get()) : QSslKey();
        if (usable.isNull()) {
            fault = key.error_or(Fault::Unsupported);
            continue;
        }
        for (const OwnedCertificate &each : certificates) {
            if (X509_check_private_key(each.get(), key->get()) == 1
                && (!best || clientRank(each) > clientRank(*best))) {
                best = &each;
                bestKey = usable;
            }
        }
    }
    if (!best)
        return std::unexpected(fault);
    return KeyPair{bestKey, chainOf(best->get(), certificates)};
}

} // namespace dlo::keystore
