// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqptls.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "base/core/tlsfiles.h"
#include "base/platform/sockets.h"

#include <QSslKey>
#include <QUrl>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <rabbitmq-c/ssl_socket.h>

#include <array>

namespace dlo::rabbitmq {

namespace {

using OwnedX509 = std::unique_ptr<X509, decltype(&X509_free)>;

OwnedX509 toX509(const QSslCertificate &certificate)
{
    const QByteArray der = certificate.toDer();
    const auto *bytes = reinterpret_cast<const unsigned char *>(der.constData());
    return {d2i_X509(nullptr, &bytes, der.size()), &X509_free};
}

QByteArray toDer(const X509 *certificate)
{
    unsigned char *der = nullptr;
    const int size = i2d_X509(certificate, &der);
    QByteArray bytes(reinterpret_cast<const char *>(der), std::max(size, 0));
    OPENSSL_free(der);
    return bytes;
}

AmqpTls &tlsOwnerOf(const SSL *ssl)
{
    return *static_cast<AmqpTls *>(SSL_CTX_get_ex_data(SSL_get_SSL_CTX(ssl), 0));
}

int noteVerification(int isValid, X509_STORE_CTX *store)
{
    if (isValid != 0)
        return 1;
    const int reason = X509_STORE_CTX_get_error(store);
    const bool isName = reason == X509_V_ERR_HOSTNAME_MISMATCH || reason == X509_V_ERR_IP_ADDRESS_MISMATCH;
    if (reason == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY || reason == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN)
        platform::requestRootCertificate(toDer(X509_STORE_CTX_get_current_cert(store)));
    const QSslCertificate peer(toDer(X509_STORE_CTX_get0_cert(store)), QSsl::Der);
    const auto *ssl = static_cast<const SSL *>(X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx()));
    tlsOwnerOf(ssl).failure
        = amqpError(ErrorKind::Tls, isName ? amqperror::tlsHostName : amqperror::tlsUntrusted,
                    QString::fromUtf8(X509_verify_cert_error_string(reason)) + u'\n' + describeRefusal({}, peer));
    return 0;
}

void noteTlsProgress(const SSL *ssl, int where, int value)
{
    AmqpTls &owner = tlsOwnerOf(ssl);
    // librabbitmq has set the name that it connected to, which may be a tunnel's.
    if ((where & SSL_CB_HANDSHAKE_START) != 0)
        SSL_ctrl(const_cast<SSL *>(ssl), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
                 owner.serverName.isEmpty() ? nullptr : owner.serverName.data());
    if ((where & SSL_CB_HANDSHAKE_START) != 0 && owner.onHandshake)
        owner.onHandshake(SSL_get_fd(ssl));
    // With TLS 1.3, the refusal of a client certificate arrives after the handshake has succeeded.
    if ((where & SSL_CB_READ_ALERT) == SSL_CB_READ_ALERT && (value >> 8) == SSL3_AL_FATAL)
        owner.failure
            = amqpError(ErrorKind::Tls, amqperror::tlsHandshake, QString::fromUtf8(SSL_alert_desc_string_long(value)));
}

bool useClientCertificate(SSL_CTX *context, const QSslConfiguration &files)
{
    const auto chain = files.localCertificateChain();
    if (chain.isEmpty())
        return true;
    if (SSL_CTX_use_certificate(context, toX509(chain.first()).get()) != 1)
        return false;
    for (const QSslCertificate &issuer : chain.sliced(1)) {
        if (SSL_CTX_ctrl(context, SSL_CTRL_CHAIN_CERT, 1, toX509(issuer).get()) != 1)
            return false;
    }
    const Secret der(files.privateKey().toDer());
    const auto *bytes = reinterpret_cast<const unsigned char *>(der.reveal().data());
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
        d2i_AutoPrivateKey(nullptr, &bytes, der.reveal().size()), &EVP_PKEY_free);
    return key && SSL_CTX_use_PrivateKey(context, key.get()) == 1;
}

} // namespace

Result<void> AmqpTls::configure(amqp_socket_t *socket, const AmqpSettings &settings)
{
    failure.reset();
    const auto files = loadTls(settings.tls);
    if (!files)
        return fail(files.error());
    auto *context = static_cast<SSL_CTX *>(amqp_ssl_socket_get_context(socket));
    // Qt finds the system's CAs on every distribution; the paths compiled into a bundled OpenSSL fit only one.
    const auto authorities
        = hasOwnAuthorities(settings.tls) ? files->caCertificates() : QSslConfiguration::systemCaCertificates();
    for (const QSslCertificate &authority : authorities)
        X509_STORE_add_cert(SSL_CTX_get_cert_store(context), toX509(authority).get());
    ERR_clear_error();
    if (!useClientCertificate(context, *files)) {
        std::array<char, 256> reason{};
        ERR_error_string_n(ERR_get_error(), reason.data(), reason.size());
        return fail(amqpError(ErrorKind::Tls, amqperror::tlsFiles,
                              settings.tls.clientKeyFile + u'\n' + QString::fromUtf8(reason.data())));
    }

    // librabbitmq's own check knows no IP addresses, so OpenSSL checks the name during the handshake instead.
    X509_VERIFY_PARAM *checks = SSL_CTX_get0_param(context);
    X509_VERIFY_PARAM_set_hostflags(checks, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
    if (X509_VERIFY_PARAM_set1_ip_asc(checks, settings.host.toUtf8().constData()) != 1) {
        const QByteArray name = QUrl::toAce(settings.host);
        if (name.isEmpty() || X509_VERIFY_PARAM_set1_host(checks, name.constData(), std::size_t(name.size())) != 1)
            return fail(amqpError(ErrorKind::Network, amqperror::hostNotFound, settings.host));
        serverName = name;
    }
    amqp_ssl_socket_set_verify_peer(socket, 1);
    amqp_ssl_socket_set_verify_hostname(socket, 0);
    SSL_CTX_set_ex_data(context, 0, this);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER, noteVerification);
    SSL_CTX_set_info_callback(context, noteTlsProgress);
    return {};
}

} // namespace dlo::rabbitmq
