// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/cloudwatchwire.h"

#include "brokers/jsonread.h"

#include <QTimeZone>
#include <QXmlStreamReader>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::sqs::cloudwatch {

namespace {

QByteArray encodedTime(EpochMs time)
{
    return QUrl::toPercentEncoding(QDateTime::fromMSecsSinceEpoch(time, QTimeZone::UTC).toString(Qt::ISODate));
}

Error readError(const HttpResponse &response)
{
    Error error{.kind = ErrorKind::Rejected, .httpStatus = response.status};
    QString code;
    for (QXmlStreamReader xml(response.body); !xml.atEnd() && xml.readNext() != QXmlStreamReader::DTD;) {
        if (xml.isStartElement() && xml.name() == "Code"_L1)
            code = xml.readElementText().left(200);
        else if (xml.isStartElement() && xml.name() == "Message"_L1)
            error.serverText = xml.readElementText().left(Error::maxServerText);
    }
    error.code = code;
    if (code.startsWith("AccessDenied"_L1))
        error.kind = ErrorKind::Forbidden;
    else if (response.status == 429 || code.startsWith("Throttling"_L1))
        error.kind = ErrorKind::RateLimited;
    else if (response.status == 401 || response.status == 403 || code.contains("Expired"_L1))
        error.kind = ErrorKind::Auth;
    else if (response.status >= 500 && response.status != 501)
        error.kind = ErrorKind::Unavailable;
    return error;
}

QStringList readMembers(QXmlStreamReader &xml)
{
    QStringList members;
    while (xml.readNextStartElement())
        members += xml.readElementText().trimmed();
    return members;
}

Result<void> readMetric(QXmlStreamReader &xml, const QStringList &queues, const Range &range, PastDepths &depths)
{
    QString id;
    QString status;
    QStringList times;
    QStringList values;
    while (xml.readNextStartElement()) {
        if (xml.name() == "Id"_L1)
            id = xml.readElementText();
        else if (xml.name() == "StatusCode"_L1)
            status = xml.readElementText();
        else if (xml.name() == "Timestamps"_L1)
            times = readMembers(xml);
        else if (xml.name() == "Values"_L1)
            values = readMembers(xml);
        else
            xml.skipCurrentElement();
    }
    if (status == "Forbidden"_L1)
        return fail({.kind = ErrorKind::Forbidden, .code = status});
    if (status == "InternalError"_L1)
        return fail({.kind = ErrorKind::Unavailable, .code = status});
    const QString queue = queues.value(id.mid(1).toUShort() - 1);
    if (queue.isEmpty() || times.size() != values.size())
        return fail(jsonread::wrongMember(u"MetricDataResults"_s));
    for (qsizetype i = 0; i < times.size(); ++i) {
        constexpr double maxDepth = 1e15;
        bool isNumber = false;
        const double depth = values[i].toDouble(&isNumber);
        const auto start = jsonread::parseTime(times[i].toLatin1());
        if (start && *start >= range.from && *start < range.to && isNumber && depth >= 0 && depth < maxDepth)
            depths[queue].push_back({std::min(*start + range.period, range.to), qint64(depth), range.period});
    }
    return {};
}

} // namespace

std::vector<Range> ranges(EpochMs from, EpochMs now)
{
    constexpr EpochMs minute = 60'000;
    constexpr EpochMs hour = 60 * minute;
    constexpr EpochMs day = 24 * hour;
    constexpr std::array tiers{std::pair(3 * hour, minute), std::pair(4 * day, 15 * minute), std::pair(30 * day, hour)};
    std::vector<Range> result;
    EpochMs end = now / 1000 * 1000;
    for (const auto &[age, period] : tiers) {
        if (end <= from)
            break;
        const EpochMs start = std::max(from / period * period, (now - age) / hour * hour);
        result.insert(result.begin(), {start, end, period});
        end = start;
    }
    return result;
}

QByteArray writeRequest(const QStringList &queues, const Range &range, const QString &nextToken)
{
    QByteArray body = "Action=GetMetricData&Version=2010-08-01&ScanBy=TimestampAscending&StartTime="
        + encodedTime(range.from) + "&EndTime=" + encodedTime(range.to);
    for (qsizetype i = 0; i < queues.size(); ++i) {
        const QByteArray number = QByteArray::number(i + 1);
        const QByteArray query = "&MetricDataQueries.member." + number;
        body += query + ".Id=q" + number;
        body += query + ".MetricStat.Metric.Namespace=AWS%2FSQS";
        body += query + ".MetricStat.Metric.MetricName=ApproximateNumberOfMessagesVisible";
        body += query + ".MetricStat.Metric.Dimensions.member.1.Name=QueueName";
        body += query + ".MetricStat.Metric.Dimensions.member.1.Value=" + QUrl::toPercentEncoding(queues[i]);
        body += query + ".MetricStat.Period=" + QByteArray::number(range.period / 1000);
        body += query + ".MetricStat.Stat=Maximum";
    }
    if (!nextToken.isEmpty())
        body += "&NextToken=" + QUrl::toPercentEncoding(nextToken);
    return body;
}

Result<Page> readResponse(const HttpResponse &response, const QStringList &queues, const Range &range)
{
    if (response.status != 200)
        return fail(readError(response));
    Page page;
    bool hasResults = false;
    QXmlStreamReader xml(response.body);
    while (!xml.atEnd() && xml.readNext() != QXmlStreamReader::DTD) {
        if (xml.isStartElement() && xml.name() == "NextToken"_L1) {
            page.nextToken = xml.readElementText().trimmed();
        } else if (xml.isStartElement() && xml.name() == "MetricDataResults"_L1) {
            hasResults = true;
            while (xml.readNextStartElement()) {
                if (const auto read = readMetric(xml, queues, range, page.depths); !read)
                    return fail(read.error());
            }
        }
    }
    if (!hasResults || xml.hasError())
        return fail(jsonread::wrongMember(u"MetricDataResults"_s));
    for (auto &[queue, depths] : page.depths)
        std::ranges::sort(depths, {}, &PastDepth::at);
    return page;
}

} // namespace dlo::sqs::cloudwatch
