// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <memory>

struct evp_md_ctx_st;

namespace dlo {

//! SHA-256 by OpenSSL, which uses the processor's SHA instructions; QCryptographicHash does not. One thread at a time.
class Sha256
{
public:
    Sha256();
    [[nodiscard]] static QByteArray hexOf(QByteArrayView bytes);
    [[nodiscard]] static QByteArray hmac(QByteArrayView key,
                                         std::initializer_list<QByteArrayView> message); //!< 32 bytes

    void add(QByteArrayView bytes);
    [[nodiscard]] QByteArray hex() const; //!< of what was added so far

private:
    std::unique_ptr<evp_md_ctx_st, void (*)(evp_md_ctx_st *)> m_context;
};

} // namespace dlo
