// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/cloudwatcharchive.h"

#include "base/core/job.h"
#include "brokers/sqs/cloudwatchwire.h"
#include "brokers/sqs/sqslink.h"

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

QCoro::Task<Result<void>> appendMetricPages(std::shared_ptr<SqsLink> link, QUrl url, QStringList queues,
                                            cloudwatch::Range range, PastDepths *depths)
{
    constexpr int maxPages = 10; // each page is billed
    QString token;
    for (int number = 0; number < maxPages; ++number) {
        const auto keys = co_await link->checkedKeys();
        if (!keys)
            co_return fail(keys.error());
        HttpRequest request = link->credentials().queryRequest(url, cloudwatch::writeRequest(queues, range, token),
                                                               *keys, SigV4(link->region(), "monitoring"));
        request.maxBody = qint64(32) * 1024 * 1024;
        const auto response = co_await link->http().send(std::move(request));
        if (!response)
            co_return fail(response.error());
        const auto page = co_await onWorker(cloudwatch::readResponse, *response, queues, range);
        if (!page)
            co_return fail(page.error());
        for (const auto &[queue, samples] : page->depths) {
            auto &all = (*depths)[queue];
            for (PastDepth sample : samples) {
                sample.at -= link->clock().offset();
                if (all.empty() || sample.at > all.back().at)
                    all.push_back(sample);
            }
        }
        token = page->nextToken;
        if (token.isEmpty())
            break;
    }
    co_return {};
}

} // namespace

CloudWatchArchive::CloudWatchArchive(std::shared_ptr<SqsLink> link)
    : m_link(std::move(link))
{ }

QUrl CloudWatchArchive::endpoint() const
{
    const QUrl sqs = m_link->urlFor({});
    const EndpointVariant variant{.fips = sqs.host().contains("sqs-fips."_L1),
                                  .dualStack = sqs.host().contains(".api."_L1)};
    const QUrl url = m_link->credentials().settings().endpoint(AwsService::CloudWatch,
                                                               QString::fromLatin1(m_link->region()), variant);
    return m_link->isAws() || (!url.host().isEmpty() && awsSubdomain(url.host()).isEmpty()) ? url : sqs;
}

QCoro::Task<Result<PastDepths>> CloudWatchArchive::pastDepths(QStringList queues, EpochMs from, EpochMs to)
{
    constexpr qsizetype batchSize = 100; // keeps a response below CloudWatch's limit of 100,800 points
    const auto link = m_link;
    PastDepths depths;
    if (link->credentials().isAnonymous())
        co_return depths;
    // A queue of another account is named by its ARN, and its metrics are in that account.
    queues.removeIf([](const QString &queue) { return !isQueueName(queue); });
    const QUrl url = endpoint();
    const auto ranges = cloudwatch::ranges(from + link->clock().offset(), to + link->clock().offset());
    for (const cloudwatch::Range &range : ranges) {
        for (qsizetype first = 0; first < queues.size(); first += batchSize) {
            const auto read = co_await appendMetricPages(link, url, queues.mid(first, batchSize), range, &depths);
            if (!read)
                co_return fail(link->credentials().hidden()->redacted(read.error()));
        }
    }
    co_return depths;
}

QString CloudWatchArchive::explain(const Error &error) const
{
    if (error.kind == ErrorKind::Forbidden)
        return tr("Earlier depths need the permission cloudwatch:GetMetricData.");
    // A compatible server is not expected to have CloudWatch.
    return m_link->isAws() ? tr("Earlier depths could not be read from CloudWatch. See Activity for details.")
                           : QString();
}

} // namespace dlo::sqs
