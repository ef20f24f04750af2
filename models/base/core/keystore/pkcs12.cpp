// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/keystore/pkcs12.h"

#include "base/core/keystore/opensslobjects.h"
#include "base/core/keystore/passwordcipher.h"

#include <openssl/pkcs12.h>

namespace dlo::keystore {

namespace {

using SafeBags = STACK_OF(PKCS12_SAFEBAG);
using Safes = STACK_OF(PKCS7);

void freeSafeBags(SafeBags *bags)
{
    sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free);
}

void freeSafes(Safes *safes)
{
    sk_PKCS7_pop_free(safes, PKCS7_free);
}

Certificate::Role roleOfBag(const PKCS12_SAFEBAG *bag)
{
    constexpr QByteArrayView javaTrustedKeyUsage = "2.16.840.1.113894.746875.1.1";
    const auto *attributes = PKCS12_SAFEBAG_get0_attrs(bag);
    for (int at = 0; at < X509at_get_attr_count(attributes); ++at) {
        if (oidOf(X509_ATTRIBUTE_get0_object(X509at_get_attr(attributes, at))) == javaTrustedKeyUsage)
            return Certificate::Role::Trusted;
    }
    return PKCS12_SAFEBAG_get0_attr(bag, NID_localKeyID) ? Certificate::Role::OfKey : Certificate::Role::Other;
}

void collectBags(const SafeBags *bags, Store &store)
{
    for (int at = 0; at < sk_PKCS12_SAFEBAG_num(bags); ++at) {
        const PKCS12_SAFEBAG *bag = sk_PKCS12_SAFEBAG_value(bags, at);
        switch (PKCS12_SAFEBAG_get_nid(bag)) {
        case NID_certBag:
            if (const OwnedCertificate certificate(PKCS12_SAFEBAG_get1_cert(bag)); certificate)
                store.certificates.push_back({toDer(i2d_X509, certificate.get()), roleOfBag(bag)});
            break;
        case NID_keyBag:
            store.keys.push_back({.der = Secret(toDer(i2d_PKCS8_PRIV_KEY_INFO, PKCS12_SAFEBAG_get0_p8inf(bag)))});
            break;
        case NID_pkcs8ShroudedKeyBag:
            store.keys.push_back({.der = Secret(toDer(i2d_X509_SIG, PKCS12_SAFEBAG_get0_pkcs8(bag)))});
            break;
        case NID_safeContentsBag: // OpenSSL's parser limits the nesting
            collectBags(PKCS12_SAFEBAG_get0_safes(bag), store);
            break;
        default:
            break;
        }
    }
}

Outcome<Secret> contentOfSafe(const PKCS7 &safe, const Password &password)
{
    const int type = OBJ_obj2nid(safe.type);
    if (type == NID_pkcs7_data)
        return Secret(viewOf(safe.d.data).toByteArray());
    if (type != NID_pkcs7_encrypted)
        return std::unexpected(Fault::Unsupported);
    if (!safe.d.encrypted)
        return std::unexpected(Fault::Damaged);
    const PKCS7_ENC_CONTENT &content = *safe.d.encrypted->enc_data;
    return decrypt(*content.algorithm, viewOf(content.enc_data), password, Fault::StorePassword);
}

Outcome<void> verifyStoreMac(PKCS12 *file, const Password &password)
{
    if (password.text.isEmpty() || PKCS12_mac_present(file) == 0)
        return {};
    const X509_ALGOR *algorithm = nullptr;
    const ASN1_INTEGER *count = nullptr;
    PKCS12_get0_mac(nullptr, &algorithm, nullptr, &count, file);
    if (std::max(iterationsOf(count), iterationsOf(*algorithm)) > password.maxIterations)
        return std::unexpected(Fault::TooManyIterations);
    const QByteArrayView text = password.text.reveal();
    if (PKCS12_verify_mac(file, text.data(), int(text.size())) != 1)
        return std::unexpected(Fault::StorePassword);
    return {};
}

} // namespace

bool isPkcs12(const QByteArray &bytes)
{
    // A sequence, its length, version 3 and another sequence.
    return bytes.startsWith('\x30') && bytes.left(10).contains("\x02\x01\x03\x30");
}

Outcome<Store> readPkcs12(QByteArrayView bytes, const Password &password)
{
    const Owned<PKCS12, PKCS12_free> file(fromDer(d2i_PKCS12, bytes));
    const Owned<Safes, freeSafes> safes(file ? PKCS12_unpack_authsafes(file.get()) : nullptr);
    if (!safes)
        return std::unexpected(Fault::Damaged);
    if (const auto verified = verifyStoreMac(file.get(), password); !verified)
        return std::unexpected(verified.error());
    Store store;
    for (int at = 0; at < sk_PKCS7_num(safes.get()); ++at) {
        const auto content = contentOfSafe(*sk_PKCS7_value(safes.get(), at), password);
        if (!content)
            return std::unexpected(content.error());
        const unsigned char *der = octets(content->reveal());
        const Owned<SafeBags, freeSafeBags> bags(reinterpret_cast<SafeBags *>(
            ASN1_item_d2i(nullptr, &der, long(content->reveal().size()), ASN1_ITEM_rptr(PKCS12_SAFEBAGS))));
        if (!bags)
            return std::unexpected(Fault::Damaged);
        collectBags(bags.get(), store);
    }
    return store;
}

} // namespace dlo::keystore
