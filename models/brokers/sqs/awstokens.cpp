// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awstokens.h"

#include "brokers/jsonread.h"
#include "brokers/sqs/sqsnames.h"
#include "base/core/httpstatus.h"

#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace dlo::sqs::tokens {

namespace {

//! Text of the elements that are wanted, wherever they stand.
QMap<QString, QByteArray> textsIn(const QByteArray &xml, const QStringList &names)
{
    QMap<QString, QByteArray> texts;
    QXmlStreamReader reader(xml);
    while (!reader.atEnd()) {
        if (reader.readNext() == QXmlStreamReader::DTD) // none of these answers has one, and entities can grow
            return {};
        if (!reader.isStartElement() || !names.contains(reader.name()))
            continue;
        const auto name = reader.name().toString();
        texts.insert(name, reader.readElementText(QXmlStreamReader::SkipChildElements).trimmed().toUtf8());
    }
    return reader.hasError() ? QMap<QString, QByteArray>() : texts;
}

//! A refusal by its code and words; an answer of this status says nothing else that may be shown.
Error refusal(const HttpResponse &response, const QString &code, const QString &words)
{
    Error error{.kind = ErrorKind::Auth,
                .httpStatus = response.status,
                .code = code.isEmpty() ? u"role-refused"_s : code,
                .serverText = words.left(Error::maxServerText)};
    if (response.status >= 500)
        error.kind = ErrorKind::Unavailable;
    if (response.status == 429 || code.startsWith("Throttling"_L1))
        error.kind = ErrorKind::RateLimited;
    error.retryAfter = response.retryAfter();
    return error;
}

} // namespace

QByteArray writeAssumeRole(const AwsRole &role)
{
    QByteArray body = "Action=AssumeRole&Version=2011-06-15&RoleArn=" + role.arn.toPercentEncoding()
        + "&RoleSessionName=" + role.sessionName.toPercentEncoding()
        + "&DurationSeconds=" + QByteArray::number(role.seconds);
    if (!role.externalId.isEmpty())
        body += "&ExternalId=" + role.externalId.toPercentEncoding();
    return body;
}

Result<ExpiringKeys> readAssumeRole(const HttpResponse &response)
{
    if (response.status != 200) {
        const auto texts = textsIn(response.body, {u"Code"_s, u"Message"_s});
        return fail(
            refusal(response, QString::fromUtf8(texts.value(u"Code"_s)), QString::fromUtf8(texts.value(u"Message"_s))));
    }
    const auto texts
        = textsIn(response.body, {u"AccessKeyId"_s, u"SecretAccessKey"_s, u"SessionToken"_s, u"Expiration"_s});
    ExpiringKeys out{.keys = {.accessKeyId = texts.value(u"AccessKeyId"_s),
                              .secretKey = Secret(texts.value(u"SecretAccessKey"_s)),
                              .sessionToken = Secret(texts.value(u"SessionToken"_s))},
                     .expiresAt = jsonread::parseTime(texts.value(u"Expiration"_s))};
    if (out.keys.isEmpty() || out.keys.sessionToken.isEmpty())
        return fail({.kind = ErrorKind::Malformed, .code = u"role-answer"_s});
    return out;
}

QString readCallerAccount(const HttpResponse &response)
{
    const auto account = QString::fromUtf8(textsIn(response.body, {u"Account"_s}).value(u"Account"_s));
    return response.status == 200 && isAccountId(account) ? account : QString();
}

std::optional<ExpiringKeys> readProcessOutput(const Secret &output)
{
    const auto answer = jsonread::JsonAnswer::read(output.reveal().toByteArray());
    if (!answer || !answer->root().isObject())
        return std::nullopt;
    jsonread::JsonMembers members(answer->root());
    const auto bytes = [&members](QByteArrayView name) { return members.text(name).value_or(QString()).toUtf8(); };
    ExpiringKeys out{.keys = {.accessKeyId = bytes("AccessKeyId"),
                              .secretKey = Secret(bytes("SecretAccessKey")),
                              .sessionToken = Secret(bytes("SessionToken"))}};
    const QByteArray expiration = bytes("Expiration");
    out.expiresAt = jsonread::parseTime(expiration);
    if (members.integer("Version") != 1 || out.keys.isEmpty() || !members.wrong().isEmpty()
        || (!expiration.isEmpty() && !out.expiresAt))
        return std::nullopt;
    return out;
}

} // namespace dlo::sqs::tokens
