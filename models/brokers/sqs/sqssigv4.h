// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QByteArray>
#include <QDateTime>
#include <QUrl>

#include <utility>
#include <vector>

namespace dlo::sqs {

//! Who signs. A session token is there with credentials that last for a while only.
struct AwsKeys
{
    QByteArray accessKeyId = {};
    Secret secretKey = {};
    Secret sessionToken = {};

    [[nodiscard]] bool isEmpty() const { return accessKeyId.isEmpty() || secretKey.isEmpty(); }
};

//! What of a request is signed.
struct SignedParts
{
    QByteArray verb = "POST";
    //! As on the wire. Each segment is encoded once more, as for every service but S3.
    QByteArray path = "/";
    //! As on the wire: "a=b&c=d", encoded. Sorted here.
    QByteArray query = {};
    //! Names in any case and order; "host" and "x-amz-date" must be among them. Nothing that somebody on the way
    //! changes, or that HttpClient adds, but Host.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
    QByteArray body = {};
};

/*! Signature Version 4 (docs.aws.amazon.com, "Create a signed AWS API request"; brokers-http.md section 2.8). Keeps the
   key derived for a day, a region and a service, which four of the six HMACs go into. One thread at a time. */
class SigV4
{
public:
    SigV4(QByteArray region, QByteArray service);

    //! The value of the header Authorization. It is no secret, but it lets whoever has it repeat the request for some
    //! minutes. \a amzDate as of amzDate(), the same as in the header x-amz-date.
    [[nodiscard]] QByteArray authorization(const SignedParts &parts, const AwsKeys &keys, QByteArrayView amzDate);

    //! The steps on the way, for tests against published vectors.
    [[nodiscard]] static QByteArray canonicalRequest(const SignedParts &parts);
    [[nodiscard]] QByteArray signingKey(const AwsKeys &keys, QByteArrayView day);

    //! "20150830T123600Z".
    [[nodiscard]] static QByteArray amzDate(const QDateTime &time);
    //! What stands in the header Host: with the port unless it is the scheme's own.
    [[nodiscard]] static QByteArray hostOf(const QUrl &url);

private:
    QByteArray m_region;
    QByteArray m_service;
    QByteArray m_day;
    Secret m_signer; //!< whose key \c m_key was derived from
    Secret m_key;
};

} // namespace dlo::sqs
