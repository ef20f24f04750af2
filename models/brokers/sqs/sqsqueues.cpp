// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsqueues.h"

#include "brokers/jsonread.h"
#include "base/json/jsonwrite.h"

#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

using jsonread::JsonAnswer;
using jsonread::JsonMembers;
using jsonread::textIn;

//! Attributes are texts, also those that are numbers; some servers send numbers all the same.
std::optional<qint64> countOf(const JsonMembers &attributes, QByteArrayView name)
{
    const auto text = attributes.value(name).toText();
    if (!text)
        return attributes.count(name);
    bool ok = false;
    const auto number = text->trimmed().toLongLong(&ok);
    return ok && number >= 0 ? std::optional(number) : std::nullopt;
}

bool flagOf(const JsonMembers &attributes, QByteArrayView name)
{
    return textIn(attributes, name).compare("true"_L1, Qt::CaseInsensitive) == 0;
}

//! A JSON text inside a text. One that cannot be read is no policy that we could speak of.
void readPolicy(const QString &text, QueueFacts &facts)
{
    const auto policy = text.isEmpty() ? fail(Error{}) : JsonAnswer::read(text.toUtf8());
    if (!policy || !policy->root().isObject())
        return;
    const JsonMembers members(policy->root());
    facts.deadLetterArn = textIn(members, "deadLetterTargetArn");
    if (const auto count = countOf(members, "maxReceiveCount"); count && *count <= std::numeric_limits<int>::max())
        facts.maxReceiveCount = int(*count);
}

} // namespace

std::optional<qint64> QueueFacts::lying() const
{
    return visible ? std::optional(*visible + inFlight.value_or(0) + delayed.value_or(0)) : std::nullopt;
}

QByteArray writeListQueues(int most, const QString &token, const QString &prefix)
{
    QByteArray body = R"({"MaxResults":)" + QByteArray::number(most);
    if (!prefix.isEmpty())
        jsonwrite::appendMember(body, "QueueNamePrefix", prefix);
    if (!token.isEmpty())
        jsonwrite::appendMember(body, "NextToken", token);
    return body + '}';
}

Result<UrlPage> readUrls(const QByteArray &body)
{
    // Without any queue some servers send no body at all.
    if (body.trimmed().isEmpty())
        return UrlPage();
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    if (!answer->root().isObject())
        return fail(jsonread::wrongMember(u"QueueUrls"_s));
    JsonMembers members(answer->root());
    UrlPage page;
    // ListDeadLetterSourceQueues writes it with a small letter (brokers-http.md section 2.2).
    for (const QByteArrayView name : {QByteArrayView("QueueUrls"), QByteArrayView("queueUrls")}) {
        const auto *urls = members.find(name);
        if (!urls || urls->isNull())
            continue;
        if (!urls->isArray())
            return fail(jsonread::wrongMember(QString::fromLatin1(name)));
        for (const auto &element : urls->elements()) {
            const auto url = element.toText();
            if (!url || nameOfUrl(*url).isEmpty())
                return fail(jsonread::wrongMember(QString::fromLatin1(name)));
            page.urls += *url;
        }
    }
    page.nextToken = members.text("NextToken").value_or(QString());
    if (!members.wrong().isEmpty())
        return fail(jsonread::wrongMember(members.wrong()));
    return page;
}

QByteArray writeGetQueueUrl(const QString &name, const QString &account)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "QueueName", name);
    if (!account.isEmpty())
        jsonwrite::appendMember(body, "QueueOwnerAWSAccountId", account);
    return body + '}';
}

Result<QString> readQueueUrl(const QByteArray &body)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    JsonMembers members(answer->root());
    const auto url = members.text("QueueUrl");
    if (!url || nameOfUrl(*url).isEmpty())
        return fail(jsonread::wrongMember(u"QueueUrl"_s));
    return *url;
}

QByteArray writeQueueUrl(const QString &url)
{
    QByteArray body = "{";
    jsonwrite::appendMember(body, "QueueUrl", url);
    return body + '}';
}

QByteArray writeSources(const QString &url, const QString &token)
{
    QByteArray body = R"({"MaxResults":1000)";
    jsonwrite::appendMember(body, "QueueUrl", url);
    if (!token.isEmpty())
        jsonwrite::appendMember(body, "NextToken", token);
    return body + '}';
}

QByteArray writeGetAttributes(const QString &url)
{
    QByteArray body = R"({"AttributeNames":["All"])";
    jsonwrite::appendMember(body, "QueueUrl", url);
    return body + '}';
}

Result<QueueFacts> readAttributes(const QByteArray &body, const QString &url)
{
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    if (!answer->root().isObject())
        return fail(jsonread::wrongMember(u"Attributes"_s));
    JsonMembers members(answer->root());
    const JsonMembers attributes = members.object("Attributes");
    if (!members.wrong().isEmpty())
        return fail(jsonread::wrongMember(members.wrong()));
    QueueFacts facts{.name = nameOfUrl(url), .url = url, .arn = textIn(attributes, "QueueArn")};
    facts.visible = countOf(attributes, "ApproximateNumberOfMessages");
    facts.inFlight = countOf(attributes, "ApproximateNumberOfMessagesNotVisible");
    facts.delayed = countOf(attributes, "ApproximateNumberOfMessagesDelayed");
    facts.retentionSeconds = countOf(attributes, "MessageRetentionPeriod");
    facts.visibilitySeconds = countOf(attributes, "VisibilityTimeout");
    facts.delaySeconds = countOf(attributes, "DelaySeconds");
    facts.longestMessage = countOf(attributes, "MaximumMessageSize");
    facts.fifo = isFifoName(facts.name) || flagOf(attributes, "FifoQueue");
    facts.encrypted = !textIn(attributes, "KmsMasterKeyId").isEmpty();
    facts.hasAllowPolicy = !textIn(attributes, "RedriveAllowPolicy").isEmpty();
    readPolicy(textIn(attributes, "RedrivePolicy"), facts);
    return facts;
}

Result<void> readNothing(const QByteArray &body)
{
    if (body.trimmed().isEmpty())
        return {};
    const auto answer = JsonAnswer::read(body);
    if (!answer)
        return fail(answer.error());
    return answer->root().isObject() ? Result<void>() : fail(jsonread::malformed(u"not-sqs"_s));
}

QByteArray writePolicy(const QString &url, const QString &deadLetterArn, int maxReceiveCount)
{
    QByteArray policy;
    if (!deadLetterArn.isEmpty()) {
        policy = "{";
        jsonwrite::appendMember(policy, "deadLetterTargetArn", deadLetterArn);
        policy += R"(,"maxReceiveCount":")" + QByteArray::number(maxReceiveCount) + R"("})";
    }
    QByteArray body = "{";
    jsonwrite::appendMember(body, "QueueUrl", url);
    body += R"(,"Attributes":{"RedrivePolicy":)";
    jsonwrite::appendString(body, QByteArrayView(policy));
    return body + "}}";
}

} // namespace dlo::sqs
