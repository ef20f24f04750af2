// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/sharedconnections.h"

#include "session/profileentry.h"

using namespace Qt::StringLiterals;

namespace dlo::sharedconnections {

namespace {

//! Also applied to what is received, so that a record cannot make us run a command or read a file.
ConnectionProfile shareable(const ConnectionProfile &profile)
{
    static const QStringList options
        = u"account cluster deadLetterQueues dlqMaxAgeSeconds encryptTrash failureMapping "
          "keepFailureData keepTimestamps ledgerTopic liveQueues managementUrl partitioner queuePrefix queues region "
          "registryUrl retryTimes saslMechanism tenant"_s.split(u' ');
    constexpr auto secretParts = QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment;
    ConnectionProfile shared{.name = profile.name,
                             .kind = profile.kind,
                             .url = profile.url.adjusted(secretParts),
                             .credentialKind = profile.credentialKind,
                             .environment = profile.environment,
                             .readOnly = profile.readOnly,
                             .samplePace = profile.samplePace};
    for (const auto &[name, value] : profile.options.asKeyValueRange()) {
        if (options.contains(name))
            shared.options.insert(name, name.endsWith("Url"_L1) ? QUrl(value).toString(secretParts) : value);
    }
    return shared;
}

bool isConnectionTo(const teamjournal::Record &record, const TeamBroker &broker)
{
    return record.topic == topic && broker.isSameAs(TeamBroker::fromString(record.broker));
}

} // namespace

std::optional<QJsonObject> proposal(const TeamAttachment &attachment, const std::vector<teamjournal::Record> &records)
{
    const auto isKnown = [&attachment](const auto &record) { return isConnectionTo(record, attachment.broker); };
    if (attachment.profile.temporary || std::ranges::any_of(records, isKnown))
        return std::nullopt;
    return profileentry::written(shareable(attachment.profile), {});
}

std::vector<ConnectionOffer> offers(const std::vector<TeamAttachment> &attachments,
                                    const std::vector<teamjournal::Record> &records)
{
    std::vector<TeamBroker> known;
    for (const TeamAttachment &attachment : attachments) {
        if (!attachment.profile.temporary)
            known.push_back(attachment.broker);
    }
    std::vector<ConnectionOffer> found;
    for (const teamjournal::Record &record : records) {
        if (record.topic != topic || std::ranges::any_of(known, std::bind_front(isConnectionTo, record)))
            continue;
        known.push_back(TeamBroker::fromString(record.broker));
        if (const auto profile = shareable(profileentry::read(record.body));
            profileentry::brokerProblem(profile).isEmpty())
            found.push_back({profile, record.who});
    }
    return found;
}

} // namespace dlo::sharedconnections
