// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsnames.h"

#include "brokers/sqs/awspartitions.h"
#include "brokers/sqs/sqserrors.h"
#include "base/core/errorcode.h"
#include "base/core/redirectpolicy.h"

#include <QStringList>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

constexpr auto fifoEnding = ".fifo"_L1;
constexpr qsizetype longestName = 80;
constexpr qsizetype accountDigits = 12;

Result<QString> nameOfQueueUrl(const QString &text, const QueueScope &scope)
{
    const QUrl url(text, QUrl::StrictMode);
    QString name = nameOfUrl(text);
    const bool web = url.scheme() == u"http" || url.scheme() == u"https";
    if (!web || url.hasQuery() || url.hasFragment() || !isQueueName(name))
        return fail(rejected(ErrorCode::CannotBeAddressed));
    if (!sameOrigin(url, scope.endpoint) && !sameOrigin(url, scope.sampleUrl)) {
        // AWS has several host names for each region.
        const auto region = QString::fromLatin1(regionOfHost(url.host()));
        if (region.isEmpty() || regionOfHost(scope.endpoint.host()).isEmpty())
            return fail(rejected(ErrorCode::QueueUrlOtherServer, url.adjusted(QUrl::RemoveUserInfo).authority()));
        if (region != scope.region)
            return fail(rejected(u"other-region"_s, region));
    }
    const QString account = accountOfUrl(text);
    if (account.isEmpty() || account == scope.account)
        return name;
    if (!scope.account.isEmpty())
        return fail(rejected(u"queue-url-other-account"_s, account));
    return Arn{.partition = partitionOf(scope.region), .region = scope.region, .account = account, .name = name}
        .toString();
}

} // namespace

std::optional<Arn> Arn::parse(const QString &text)
{
    const auto parts = text.split(u':');
    if (parts.size() != 6 || parts.at(0) != u"arn" || parts.at(2) != u"sqs" || parts.at(5).isEmpty())
        return std::nullopt;
    return Arn{.partition = parts.at(1), .region = parts.at(3), .account = parts.at(4), .name = parts.at(5)};
}

QString Arn::toString() const
{
    return u"arn:"_s + partition + u":sqs:"_s + region + u':' + account + u':' + name;
}

bool Arn::isBeside(const Arn &other) const
{
    return partition == other.partition && region == other.region && account == other.account;
}

QString shownName(const QString &arn, const std::optional<Arn> &here)
{
    const auto parsed = Arn::parse(arn);
    return parsed && here && parsed->isBeside(*here) ? parsed->name : arn;
}

bool isFifoName(const QString &name)
{
    return name.endsWith(fifoEnding);
}

bool isQueueName(const QString &name)
{
    const auto bare = isFifoName(name) ? QStringView(name).chopped(fifoEnding.size()) : QStringView(name);
    const auto fits = [](QChar c) {
        return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9') || c == u'-'
            || c == u'_';
    };
    return !bare.isEmpty() && name.size() <= longestName && std::ranges::all_of(bare, fits);
}

bool looksLikeDeadLetters(const QString &name)
{
    static const QStringList signs{u"dlq"_s, u"dead-letter"_s, u"dead_letter"_s, u"deadletter"_s};
    return std::ranges::any_of(signs,
                               [&name](const QString &sign) { return name.contains(sign, Qt::CaseInsensitive); });
}

QString nameOfUrl(const QString &url)
{
    return QUrl(url, QUrl::StrictMode).path(QUrl::FullyDecoded).section(u'/', -1);
}

bool isAccountId(const QString &text)
{
    return text.size() == accountDigits && std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

QString accountOfUrl(const QString &url)
{
    const auto account = QUrl(url, QUrl::StrictMode).path().section(u'/', -2, -2);
    return isAccountId(account) ? account : QString();
}

Result<QString> canonicalQueueName(const QString &queue, const QueueScope &scope)
{
    if (isQueueName(queue))
        return queue;
    const auto arn = Arn::parse(queue);
    if (!arn)
        return nameOfQueueUrl(queue, scope);
    if (!isQueueName(arn->name))
        return fail(rejected(ErrorCode::CannotBeAddressed));
    if (arn->region != scope.region)
        return fail(rejected(u"other-region"_s, arn->region));
    return !scope.account.isEmpty() && arn->account == scope.account ? arn->name : queue;
}

QByteArray regionOfHost(const QString &host)
{
    auto parts = awsSubdomain(host).split(u'.');
    if (parts.size() == 4 && parts.first().startsWith("vpce-"_L1) && parts.last() == u"vpce")
        parts = parts.mid(1, 2);
    if (parts.size() != 2)
        return {};
    if (parts.first() == u"sqs" || parts.first() == u"sqs-fips")
        return parts.last().toLatin1();
    return parts.last() == u"queue" ? parts.first().toLatin1() : QByteArray();
}

QUrl callUrl(const QUrl &endpoint, const QString &queueUrl)
{
    QUrl url = endpoint;
    if (url.path().isEmpty())
        url.setPath(u"/"_s);
    const QUrl queue(queueUrl, QUrl::StrictMode);
    const QByteArray here = regionOfHost(endpoint.host());
    const QByteArray there = regionOfHost(queue.host());
    if (!here.isEmpty() && !there.isEmpty() && here != there && queue.isValid() && queue.scheme() == u"https") {
        url = queue;
        url.setPath(u"/"_s);
        url.setQuery(QString());
        url.setFragment(QString());
        url.setUserInfo({});
    }
    return url;
}

} // namespace dlo::sqs
