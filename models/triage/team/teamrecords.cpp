// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/teamrecords.h"

#include "session/brokermatcher.h"
#include "session/profilestore.h"
#include "triage/notes/decisionstore.h"

#include <QJsonDocument>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace dlo {

TeamRecords::TeamRecords(DecisionStore &decisions, ProfileStore &profiles, MaskSource masksFor)
    : m_decisions(decisions)
    , m_profiles(profiles)
    , m_masksFor(std::move(masksFor))
{ }

const TeamAttachment *TeamRecords::attachmentAt(const QString &key) const
{
    const auto rank = [&key](const TeamAttachment &each) { return std::pair(each.key == key, each.isProbed); };
    const auto best = std::ranges::max_element(m_attachments, {}, rank);
    return best != m_attachments.end() && best->key == key ? &*best : nullptr;
}

bool TeamRecords::attach(const ConnectionProfile &profile, const DecisionScope &scope, bool isProbed)
{
    if (profile.id == practiceConnectionId || scope.broker.isEmpty())
        return false;
    const TeamAttachment attachment{.profile = profile,
                                    .broker = TeamBroker::of(scope.broker, scope.identity.toString(), &profile),
                                    .key = scope.broker,
                                    .owner = scope.isKept ? scope.connections.value(0, scope.broker) : QString(),
                                    .connections = scope.connections,
                                    .isProbed = isProbed};
    const auto known
        = std::ranges::find(m_attachments, profile.id, [](const TeamAttachment &each) { return each.profile.id; });
    if (known == m_attachments.end()) {
        m_attachments.push_back(attachment);
        return true;
    }
    const TeamAttachment before = std::exchange(*known, attachment);
    return before.key != attachment.key || before.broker.toString() != attachment.broker.toString()
        || before.isProbed != isProbed;
}

void TeamRecords::attachSaved(const std::vector<KnownBroker> &known)
{
    std::erase_if(m_attachments, [this](const TeamAttachment &each) {
        return !each.isProbed || (!each.profile.temporary && !m_profiles.find(each.profile.id));
    });
    for (const ConnectionProfile &profile : m_profiles.profiles()) {
        if (profile.temporary
            || std::ranges::contains(m_attachments, profile.id, [](const auto &each) { return each.profile.id; }))
            continue;
        attach(profile,
               {.connections = {profile.id},
                .broker = BrokerMatcher(profile, m_profiles.profiles()).journalKey(known),
                .identity = BrokerIdentity::fromString(profile.options.value(accountOption))},
               false);
    }
}

void TeamRecords::setMember(const SharedDecisions::Member &member)
{
    if (std::exchange(m_member, member).epoch != member.epoch)
        m_records.clear();
}

void TeamRecords::add(const std::vector<teamjournal::Record> &records)
{
    std::ranges::copy(records, std::back_inserter(m_records));
}

QJsonArray TeamRecords::reconcile()
{
    QJsonArray proposals;
    QSet<std::pair<QString, QString>> proposed; // two connections to one broker take turns
    for (const TeamAttachment &attachment : m_attachments) {
        if (attachment.owner.isEmpty() || (!attachment.isProbed && attachment.broker.identity.isEmpty()))
            continue;
        const auto propose = [&](const QString &topic, const QJsonObject &body) {
            if (const std::pair key(attachment.broker.address, topic); !proposed.contains(key)) {
                proposed += key;
                proposals
                    += QJsonObject{{"broker"_L1, attachment.broker.toString()},
                                   {"key"_L1, topic},
                                   {"body"_L1, QString::fromUtf8(QJsonDocument(body).toJson(QJsonDocument::Compact))}};
            }
        };
        const SharedDecisions shared(m_member, attachment, m_records,
                                     m_masksFor ? m_masksFor(attachment.profile.id) : MaskRules());
        DecisionRows merged = m_decisions.rows();
        shared.merge(merged);
        if (merged != m_decisions.rows())
            m_decisions.changeRows([shared](DecisionRows &rows) { shared.merge(rows); });
        for (const auto &[topic, body] : shared.proposals(merged))
            propose(topic, body);
        if (const auto connection = sharedconnections::proposal(attachment, m_records))
            propose(sharedconnections::topic, *connection);
    }
    return proposals;
}

std::vector<TeamConflict> TeamRecords::conflicts() const
{
    std::vector<TeamConflict> found;
    QSet<std::pair<QString, QString>> listed;
    for (const TeamAttachment &attachment : m_attachments) {
        for (const TeamConflict &conflict : SharedDecisions(m_member, attachment, {}).conflicts(m_decisions.rows())) {
            if (const std::pair key(attachment.key, conflict.topic); !listed.contains(key)) {
                listed += key;
                found.push_back(conflict);
            }
        }
    }
    return found;
}

void TeamRecords::resolve(const TeamConflict &conflict, bool keepsOurs)
{
    for (const TeamAttachment &attachment : m_attachments) {
        if (attachment.profile.id == conflict.connection) {
            m_decisions.changeRows([shared = SharedDecisions(m_member, attachment, {}), topic = conflict.topic,
                                    keepsOurs](DecisionRows &rows) { shared.resolve(rows, topic, keepsOurs); });
        }
    }
}

QString TeamRecords::authorOf(const QString &connection, const NoteId &note) const
{
    for (const TeamAttachment &attachment : m_attachments) {
        if (attachment.profile.id == connection)
            return SharedDecisions(m_member, attachment, {}).authorOf(m_decisions.rows(), note);
    }
    return {};
}

std::vector<ConnectionOffer> TeamRecords::offers() const
{
    return sharedconnections::offers(m_attachments, m_records);
}

Result<ConnectionProfile> TeamRecords::accept(const ConnectionOffer &offer)
{
    ConnectionProfile profile = offer.profile;
    profile.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    for (int number = 2; std::ranges::contains(m_profiles.profiles(), profile.name, &ConnectionProfile::name); ++number)
        profile.name = u"%1 (%2)"_s.arg(offer.profile.name, QString::number(number));
    return m_profiles.add(profile).transform([&profile] { return profile; });
}

} // namespace dlo
