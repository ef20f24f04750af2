// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqssigv4.h"

#include "brokers/sha256.h"

#include <QByteArrayList>
#include <QTimeZone>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr QByteArrayView algorithm = "AWS4-HMAC-SHA256";
constexpr qsizetype dayLength = 8; //!< of "20150830"

using Fields = std::vector<std::pair<QByteArray, QByteArray>>;

Fields sortedFields(const SignedParts &parts)
{
    Fields fields;
    fields.reserve(parts.headers.size());
    for (const auto &[name, value] : parts.headers)
        fields.emplace_back(name.toLower(), value.simplified()); // one blank for each run of white space
    std::ranges::stable_sort(fields, {}, &Fields::value_type::first);
    return fields;
}

QByteArray namesOf(const Fields &fields)
{
    QByteArrayList names;
    for (const auto &[name, value] : fields)
        names += name;
    return names.join(';');
}

QByteArray canonicalQuery(const QByteArray &query)
{
    if (query.isEmpty())
        return {};
    std::vector<std::pair<QByteArray, QByteArray>> items;
    for (const auto &item : query.split('&')) {
        const auto equals = item.indexOf('=');
        const auto name = QByteArray::fromPercentEncoding(equals < 0 ? item : item.left(equals));
        const auto value = equals < 0 ? QByteArray() : QByteArray::fromPercentEncoding(item.mid(equals + 1));
        items.emplace_back(name.toPercentEncoding(), value.toPercentEncoding());
    }
    std::ranges::sort(items);
    QByteArrayList out;
    for (const auto &[name, value] : items)
        out.append(name + '=' + value);
    return out.join('&');
}

//! The path is encoded already; the signature wants it encoded twice.
QByteArray canonicalPath(const QByteArray &path)
{
    return path.isEmpty() ? QByteArray("/") : path.toPercentEncoding("/");
}

QByteArray canonical(const SignedParts &parts, const Fields &fields, const QByteArray &names)
{
    QByteArray text;
    text.reserve(512);
    text += parts.verb + '\n' + canonicalPath(parts.path) + '\n' + canonicalQuery(parts.query) + '\n';
    for (const auto &[name, value] : fields)
        text += name + ':' + value + '\n';
    text += '\n' + names + '\n' + Sha256::hexOf(parts.body);
    return text;
}

} // namespace

SigV4::SigV4(QByteArray region, QByteArray service)
    : m_region(std::move(region))
    , m_service(std::move(service))
{ }

QByteArray SigV4::canonicalRequest(const SignedParts &parts)
{
    const auto fields = sortedFields(parts);
    return canonical(parts, fields, namesOf(fields));
}

QByteArray SigV4::signingKey(const AwsKeys &keys, QByteArrayView day)
{
    if (m_day == day && m_signer.reveal() == keys.secretKey.reveal() && !m_key.isEmpty())
        return m_key.reveal().toByteArray();
    const Secret seed("AWS4" + keys.secretKey.reveal().toByteArray());
    const auto ofDay = Sha256::hmac(seed.reveal(), {day});
    const auto key = Sha256::hmac(Sha256::hmac(Sha256::hmac(ofDay, {m_region}), {m_service}), {"aws4_request"});
    m_day = day.toByteArray();
    m_signer = keys.secretKey;
    m_key = Secret(key);
    return key;
}

QByteArray SigV4::authorization(const SignedParts &parts, const AwsKeys &keys, QByteArrayView amzDate)
{
    const auto fields = sortedFields(parts);
    const auto names = namesOf(fields);
    const auto day = amzDate.first(std::min(dayLength, amzDate.size()));
    QByteArray scope;
    scope.append(day).append('/').append(m_region).append('/').append(m_service).append("/aws4_request");
    QByteArray toSign;
    toSign.append(algorithm).append('\n').append(amzDate).append('\n').append(scope).append('\n');
    toSign.append(Sha256::hexOf(canonical(parts, fields, names)));
    const auto signature = Sha256::hmac(signingKey(keys, day), {toSign}).toHex();
    QByteArray value;
    value.append(algorithm).append(" Credential=").append(keys.accessKeyId).append('/').append(scope);
    return value.append(", SignedHeaders=").append(names).append(", Signature=").append(signature);
}

QByteArray SigV4::amzDate(const QDateTime &time)
{
    return time.toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'").toLatin1();
}

QByteArray SigV4::hostOf(const QUrl &url)
{
    const QString host = url.host(QUrl::FullyEncoded);
    const bool bare6 = host.contains(u':') && !host.startsWith(u'[');
    QByteArray value = bare6 ? '[' + host.toLatin1() + ']' : host.toLatin1();
    const int own = url.scheme() == u"https" ? 443 : 80;
    if (const int port = url.port(own); port != own)
        value += ':' + QByteArray::number(port);
    return value;
}

} // namespace dlo::sqs
