// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/brokerregistry.h"

#include "brokers/adaptererrors.h"
#include "brokers/broker.h"
#include "brokers/dumpformat.h"
#include "brokers/findingtypes.h"
#include "brokers/queen/queendump.h"
#include "brokers/ezgh/ezghdescriptor.h"
#include "brokers/kafka/kafkadescriptor.h"
#include "brokers/kafka/kafkadump.h"
#include "brokers/queen/queendescriptor.h"
#include "brokers/rabbitmq/rabbitdescriptor.h"
#include "brokers/rabbitmq/rabbitdump.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/sqs/sqsdescriptor.h"
#include "brokers/sqs/sqsdump.h"
#include "base/core/proxyrules.h"
#include "brokers/tlssettings.h"
#include "base/core/typedvalue.h"

#include <algorithm>

using namespace Qt::StringLiterals;

#include <QCoreApplication>

namespace dlo {

const BrokerDescriptors &brokerDescriptors()
{
    // The first is the default, on which stored connections and --url rely.
    static const BrokerDescriptors all{
        &queen::descriptor(), &ezgh::descriptor(), &sqs::descriptor(), &rabbitmq::descriptor(), &kafka::descriptor(),
    };
    return all;
}

std::vector<const FindingType *> findingTypes()
{
    std::vector<const FindingType *> types(finding::all.begin(), finding::all.end());
    for (const BrokerDescriptor *broker : brokerDescriptors())
        std::ranges::copy(broker->findingTypes(), std::back_inserter(types));
    return types;
}

QString groupDisplayName(const QString &group)
{
    for (const BrokerDescriptor *broker : brokerDescriptors()) {
        if (QString name = broker->reservedGroupName(group); !name.isEmpty())
            return name;
    }
    return group.isEmpty() ? QCoreApplication::translate("Finding", "no consumer group") : group;
}

const std::vector<DumpFormat> &dumpFormats()
{
    static const std::vector<DumpFormat> all{sqs::dumpFormat(), rabbitmq::dumpFormat(), kafka::dumpFormat(),
                                             queen::dumpFormat()};
    return all;
}

const BrokerDescriptor &defaultDescriptor()
{
    return *brokerDescriptors().constFirst();
}

QString defaultBrokerKind()
{
    return defaultDescriptor().id();
}

const BrokerDescriptor &descriptorFor(const QString &kind)
{
    const auto found = std::ranges::find(brokerDescriptors(), kind, &BrokerDescriptor::id);
    return found == brokerDescriptors().end() ? defaultDescriptor() : **found;
}

const BrokerDescriptor &descriptorForAddress(const QString &typed)
{
    const int port = typed.contains("://"_L1) ? 0 : typedvalue::unwrapped(typed).section(u':', -1).toInt();
    BrokerDescriptors fitting = brokerDescriptors();
    fitting.removeIf([&typed](const auto *broker) { return broker->sharesAddress() || !broker->recognises(typed); });
    for (const BrokerDescriptor *broker : std::as_const(fitting)) {
        if (std::ranges::contains(broker->addressFormat().schemes, port, &UrlScheme::defaultPort))
            return *broker;
    }
    // Words without a port are no list of servers.
    return fitting.isEmpty() || !typed.contains(u':') ? defaultDescriptor() : *fitting.constFirst();
}

Result<std::unique_ptr<Broker>> makeBroker(const BrokerEndpoint &endpoint)
{
    const BrokerDescriptor &descriptor = descriptorFor(endpoint.kind);
    if (descriptor.id() != endpoint.kind)
        return fail(adapter::rejected(u"unknown-kind"_s));
    if (const QString why = signin::problem(descriptor, endpoint.credential.kind, endpoint.options); !why.isEmpty())
        return fail(adapter::rejected(ErrorCode::BadOption, why));
    if (!descriptor.accepts(endpoint.url))
        return fail(adapter::rejected(u"bad-url"_s));
    BrokerEndpoint routed = endpoint;
    routed.tls.proxy.addressMap = endpoint.options.value(addressMapOption, endpoint.tls.proxy.addressMap);
    if (const auto rules = ProxyRules::parse(routed.tls.proxy); !rules)
        return fail(rules.error());
    routed.tls = tlssettings::ofBroker(routed);
    auto broker = descriptor.create(routed);
    if (broker) {
        (*broker)->setFailureRules(FailureRules::fromOptions(endpoint.options));
        (*broker)->setDeadLetterMarks(deadLetterMarks(endpoint.options));
        (*broker)->setAddedQueues(enteredQueues(endpoint.options));
        (*broker)->setLiveQueues(liveQueues(endpoint.options));
        (*broker)->setRetryTimes(retryTimes(endpoint.options));
        (*broker)->setRescueLog(endpoint.rescues);
    }
    return broker;
}

} // namespace dlo
