// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>
#include <QUrl>

#include <cstdint>

// AWS's partitions and the host names of the services in them. Pure; any thread.
namespace dlo::sqs {

enum class AwsService : std::uint8_t
{
    Sqs,
    Sts,
    CloudWatch
};

struct EndpointVariant
{
    bool fips = false;
    bool dualStack = false;
};

//! Lower-case letters, digits and hyphens, so it can be part of a host name.
[[nodiscard]] bool isRegionName(const QString &region);
//! As in an ARN: "aws", "aws-cn". An unknown region is in "aws".
[[nodiscard]] QString partitionOf(const QString &region);
//! Empty unless isRegionName().
[[nodiscard]] QUrl serviceUrl(AwsService service, const QString &region, EndpointVariant variant = {});
//! What precedes the partition's domain in \a host, in lower case: "sqs.eu-west-1". Empty: the host is not AWS's.
[[nodiscard]] QString awsSubdomain(const QString &host);

} // namespace dlo::sqs
