// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/passwordcipher.h"

#include "base/core/keystore/opensslobjects.h"

#include <openssl/pkcs12.h>
#include <openssl/rc2.h>

#include <limits>

namespace dlo::keystore {

namespace {

QByteArrayView parametersOf(const X509_ALGOR &algorithm)
{
    const ASN1_TYPE *value = algorithm.parameter;
    return value && value->type == V_ASN1_SEQUENCE ? viewOf(value->value.sequence) : QByteArrayView();
}

/*! Old keytool and OpenSSL 1 encrypt certificates with RC2. EVP has it only in the legacy provider, a module that
    the portable and Windows packages lack, so this calls libcrypto's own functions. Empty: bad padding. */
Outcome<Secret> decryptRc2(const X509_ALGOR &algorithm, int keySize, QByteArrayView encrypted, QByteArrayView password)
{
    const Owned<PBEPARAM, PBEPARAM_free> parameters(fromDer(d2i_PBEPARAM, parametersOf(algorithm)));
    if (!parameters || encrypted.isEmpty() || encrypted.size() % RC2_BLOCK != 0)
        return std::unexpected(Fault::Damaged);
    QByteArray salt = viewOf(parameters->salt).toByteArray();
    const auto derive = [&](int purpose, QByteArray &out) {
        return PKCS12_key_gen_utf8(password.data(), int(password.size()), writableOctets(salt), int(salt.size()),
                                   purpose, int(iterationsOf(parameters->iter)), int(out.size()), writableOctets(out),
                                   EVP_sha1())
            == 1;
    };
    QByteArray key(keySize, '\0');
    QByteArray iv(RC2_BLOCK, '\0');
    if (!derive(PKCS12_KEY_ID, key) || !derive(PKCS12_IV_ID, iv))
        return std::unexpected(Fault::Unsupported);
    QByteArray plain(encrypted.size(), '\0');
    RC2_KEY schedule{};
    QT_WARNING_PUSH
    QT_WARNING_DISABLE_DEPRECATED
    RC2_set_key(&schedule, keySize, octets(key), keySize * 8);
    RC2_cbc_encrypt(octets(encrypted), writableOctets(plain), long(plain.size()), &schedule, writableOctets(iv),
                    RC2_DECRYPT);
    QT_WARNING_POP
    OPENSSL_cleanse(&schedule, sizeof schedule);
    OPENSSL_cleanse(key.data(), size_t(key.size()));
    const auto padding = quint8(plain.back());
    if (padding < 1 || padding > RC2_BLOCK)
        return Secret();
    plain.chop(padding);
    return Secret(std::move(plain));
}

//! Empty: bad padding.
Outcome<Secret> decryptOnce(const X509_ALGOR &algorithm, QByteArrayView encrypted, QByteArrayView password)
{
    const int nid = OBJ_obj2nid(algorithm.algorithm);
    if (nid == NID_pbe_WithSHA1And40BitRC2_CBC || nid == NID_pbe_WithSHA1And128BitRC2_CBC)
        return decryptRc2(algorithm, nid == NID_pbe_WithSHA1And40BitRC2_CBC ? 5 : 16, encrypted, password);
    const Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> cipher(EVP_CIPHER_CTX_new());
    if (!cipher
        || EVP_PBE_CipherInit(algorithm.algorithm, password.data(), int(password.size()), algorithm.parameter,
                              cipher.get(), 0)
            != 1)
        return std::unexpected(Fault::Unsupported);
    QByteArray plain(encrypted.size() + EVP_MAX_BLOCK_LENGTH, '\0');
    int size = 0;
    int last = 0;
    if (EVP_DecryptUpdate(cipher.get(), writableOctets(plain), &size, octets(encrypted), int(encrypted.size())) != 1
        || EVP_DecryptFinal_ex(cipher.get(), writableOctets(plain) + size, &last) != 1)
        return Secret();
    plain.truncate(size + last);
    return Secret(std::move(plain));
}

//! One wrong password in 256 gives valid padding.
bool isOneSequence(QByteArrayView bytes)
{
    const Owned<ASN1_TYPE, ASN1_TYPE_free> value(fromDer(d2i_ASN1_TYPE, bytes));
    return value && value->type == V_ASN1_SEQUENCE && viewOf(value->value.sequence).size() == bytes.size();
}

} // namespace

qint64 iterationsOf(const ASN1_INTEGER *count)
{
    const long value = ASN1_INTEGER_get(count);
    return value < 0 ? std::numeric_limits<qint64>::max() : value;
}

qint64 iterationsOf(const X509_ALGOR &algorithm)
{
    QByteArrayView parameters = parametersOf(algorithm);
    // PBES2 and PBMAC1 name their key derivation first. The older schemes' salt and count also parse as PBKDF2's.
    const Owned<PBE2PARAM, PBE2PARAM_free> scheme(fromDer(d2i_PBE2PARAM, parameters));
    if (scheme)
        parameters = parametersOf(*scheme->keyfunc);
    const Owned<PBKDF2PARAM, PBKDF2PARAM_free> derivation(fromDer(d2i_PBKDF2PARAM, parameters));
    return derivation ? iterationsOf(derivation->iter) : 0;
}

Outcome<Secret> decrypt(const X509_ALGOR &algorithm, QByteArrayView encrypted, const Password &password,
                        Fault wrongPassword)
{
    if (iterationsOf(algorithm) > password.maxIterations)
        return std::unexpected(Fault::TooManyIterations);
    // PKCS #12 derives different keys from an empty password and from none.
    const auto spellings = password.text.isEmpty() ? std::vector{QByteArrayView(""), QByteArrayView()}
                                                   : std::vector{password.text.reveal()};
    for (const QByteArrayView spelling : spellings) {
        auto plain = decryptOnce(algorithm, encrypted, spelling);
        if (!plain || isOneSequence(plain->reveal()))
            return plain;
    }
    return std::unexpected(wrongPassword);
}

} // namespace dlo::keystore
