// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/awspartitions.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo::sqs {

namespace {

struct AwsPartition
{
    QLatin1StringView regionPrefix;
    QLatin1StringView id;
    QLatin1StringView domain;
    QLatin1StringView dualStackDomain;
};

//! As in botocore's partitions.json. The last one matches every region.
constexpr std::array awsPartitions{
    AwsPartition{"cn-"_L1, "aws-cn"_L1, "amazonaws.com.cn"_L1, "api.amazonwebservices.com.cn"_L1},
    AwsPartition{"eusc-"_L1, "aws-eusc"_L1, "amazonaws.eu"_L1, "api.amazonwebservices.eu"_L1},
    AwsPartition{"us-iso-"_L1, "aws-iso"_L1, "c2s.ic.gov"_L1, "api.aws.ic.gov"_L1},
    AwsPartition{"us-isob-"_L1, "aws-iso-b"_L1, "sc2s.sgov.gov"_L1, "api.aws.scloud"_L1},
    AwsPartition{"eu-isoe-"_L1, "aws-iso-e"_L1, "cloud.adc-e.uk"_L1, "api.cloud-aws.adc-e.uk"_L1},
    AwsPartition{"us-isof-"_L1, "aws-iso-f"_L1, "csp.hci.ic.gov"_L1, "api.aws.hci.ic.gov"_L1},
    AwsPartition{"us-gov-"_L1, "aws-us-gov"_L1, "amazonaws.com"_L1, "api.aws"_L1},
    AwsPartition{""_L1, "aws"_L1, "amazonaws.com"_L1, "api.aws"_L1},
};

const AwsPartition &partitionFor(const QString &region)
{
    return *std::ranges::find_if(awsPartitions, [&region](const AwsPartition &each) {
        return each.regionPrefix.isEmpty() || region.startsWith(each.regionPrefix);
    });
}

} // namespace

bool isRegionName(const QString &region)
{
    static const QRegularExpression form(uR"(\A[a-z0-9-]{1,63}\z)"_s);
    return form.match(region).hasMatch();
}

QString partitionOf(const QString &region)
{
    return partitionFor(region).id;
}

QUrl serviceUrl(AwsService service, const QString &region, EndpointVariant variant)
{
    if (!isRegionName(region))
        return {};
    constexpr std::array prefixes{"sqs"_L1, "sts"_L1, "monitoring"_L1};
    const AwsPartition &partition = partitionFor(region);
    // GovCloud's ordinary endpoints are its FIPS endpoints.
    const bool fipsHost = variant.fips && (variant.dualStack || partition.id != "aws-us-gov"_L1);
    return QUrl(u"https://%1%2.%3.%4"_s.arg(prefixes.at(std::size_t(service)), fipsHost ? "-fips"_L1 : ""_L1, region,
                                            variant.dualStack ? partition.dualStackDomain : partition.domain));
}

QString awsSubdomain(const QString &host)
{
    const QString name = host.toLower();
    for (const AwsPartition &partition : awsPartitions) {
        for (const auto domain : {partition.domain, partition.dualStackDomain}) {
            if (name.endsWith(u'.' + QString(domain)))
                return name.chopped(domain.size() + 1);
        }
    }
    return {};
}

} // namespace dlo::sqs
