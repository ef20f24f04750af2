// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <openssl/x509.h>

#include <algorithm>
#include <array>
#include <memory>

// Ownership and DER conversion of OpenSSL's objects.
namespace dlo::keystore {

template <auto release>
struct Releaser
{
    template <typename T>
    void operator()(T *object) const
    {
        release(object);
    }
};
template <typename T, auto release>
using Owned = std::unique_ptr<T, Releaser<release>>;
using OwnedKey = Owned<EVP_PKEY, EVP_PKEY_free>;
using OwnedCertificate = Owned<X509, X509_free>;

inline const unsigned char *octets(QByteArrayView bytes)
{
    return reinterpret_cast<const unsigned char *>(bytes.data());
}

inline unsigned char *writableOctets(QByteArray &bytes)
{
    return reinterpret_cast<unsigned char *>(bytes.data());
}

inline QByteArrayView viewOf(const ASN1_STRING *string)
{
    return string ? QByteArrayView(ASN1_STRING_get0_data(string), ASN1_STRING_length(string)) : QByteArrayView();
}

//! In dotted form.
inline QByteArray oidOf(const ASN1_OBJECT *object)
{
    std::array<char, 80> text{};
    OBJ_obj2txt(text.data(), int(text.size()), object, 1);
    return text.data();
}

//! Null if \a der is not what the d2i function \a decode reads. The caller owns the result.
template <typename T>
T *fromDer(T *(*decode)(T **, const unsigned char **, long), QByteArrayView der)
{
    const unsigned char *bytes = octets(der);
    return der.isEmpty() ? nullptr : decode(nullptr, &bytes, long(der.size()));
}

template <typename T>
QByteArray toDer(int (*encode)(const T *, unsigned char **), const T *object)
{
    QByteArray der(object ? std::max(encode(object, nullptr), 0) : 0, '\0');
    unsigned char *bytes = writableOctets(der);
    if (!der.isEmpty())
        encode(object, &bytes);
    return der;
}

} // namespace dlo::keystore
