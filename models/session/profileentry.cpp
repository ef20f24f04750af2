// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/profileentry.h"

#include "session/trashchoice.h"
#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "brokers/signin/namedsecrets.h"
#include "session/linktemplate.h"
#include "base/core/addressmap.h"
#include "base/core/nearestname.h"
#include "base/storage/settingsobject.h"
#include "brokers/failures/failurerules.h"

#include <algorithm>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::profileentry {

namespace {

struct EntryText
{
    Q_DECLARE_TR_FUNCTIONS(EntryText)
};

template <typename Enum, typename Names>
std::optional<Enum> valueNamed(const Names &names, const QString &name)
{
    const auto found = std::ranges::find(names, name);
    return found == names.end() ? std::nullopt : std::optional(Enum(found - names.begin()));
}

//! Also takes what the form takes, such as an address without a scheme or a list of servers.
QUrl storedAddress(const QString &kind, const QString &text)
{
    const BrokerDescriptor &broker = descriptorFor(kind);
    QUrl url(text);
    if (broker.id() != kind || broker.accepts(url.adjusted(QUrl::RemoveUserInfo)))
        return url;
    const UrlInput input = broker.parseAddress(text);
    return input.problem == UrlInput::Problem::None && input.options.isEmpty() ? input.url : url;
}

QJsonObject membersOf(const ConnectionProfile &profile)
{
    QJsonObject options;
    for (const auto &[name, value] : profile.options.asKeyValueRange())
        options[name] = value;
    QJsonObject members{{u"id"_s, profile.id},
                        {u"name"_s, profile.name},
                        {u"kind"_s, profile.kind},
                        {u"url"_s, profile.url.toString(QUrl::FullyEncoded)},
                        {u"credential"_s, credentialKinds[size_t(profile.credentialKind)]},
                        {u"user"_s, profile.user},
                        {u"caFile"_s, profile.caFile},
                        {u"clientCertificateFile"_s, profile.clientCertificateFile},
                        {u"clientKeyFile"_s, profile.clientKeyFile},
                        {u"environment"_s, environments[size_t(profile.environment)]},
                        {u"readOnly"_s, profile.readOnly},
                        {u"samplePace"_s, profile.samplePace},
                        {u"options"_s, options}};
    if (!profile.proxy.isEmpty())
        members["proxy"_L1] = profile.proxy;
    return members;
}

//! Applies to \a stored what differs between \a before, which is how it was read, and \a after.
QJsonObject withChanges(QJsonObject stored, const QJsonObject &before, const QJsonObject &after)
{
    for (const QString &name : before.keys() + after.keys()) {
        const QJsonValue value = after[name];
        if (value == before[name] && stored.contains(name))
            continue;
        // Inserting an undefined value removes the member.
        stored.insert(name,
                      value.isObject()
                          ? withChanges(stored.value(name).toObject(), before[name].toObject(), value.toObject())
                          : value);
    }
    return stored;
}

QStringList knownMembers()
{
    return membersOf({}).keys() << u"proxy"_s;
}

//! Those of its broker. Client settings have free names, so each one of \a entry that the broker accepts counts.
QStringList knownOptions(const QJsonObject &entry)
{
    QStringList keys{
        accountOption,         queuesOption, deadLetterQueuesOption, liveQueuesOption, failureMappingOption,
        keepFailureDataOption, linksOption,  addressMapOption,       retryTimesOption, readConsentOption};
    keys << namedsecrets::tlsOption << encryptTrashOption;
    const QJsonObject given = entry["options"_L1].toObject();
    for (const BrokerOption &option : descriptorFor(entry["kind"_L1].toString(ConnectionProfile().kind)).options()) {
        keys += option.key;
        for (auto each = given.begin();
             option.type == BrokerOption::Type::Settings && option.validate && each != given.end(); ++each) {
            if (option.validate(each.key() + u'=' + each.value().toString()).isEmpty())
                keys += each.key();
        }
    }
    return keys;
}

bool isLockedInDoubt(const QJsonObject &entry)
{
    return hasMisspeltGuard(entry.keys(), knownMembers())
        || hasMisspeltGuard(entry["options"_L1].toObject().keys(), knownOptions(entry));
}

} // namespace

std::optional<Environment> environmentNamed(const QString &name)
{
    return valueNamed<Environment>(environments, name);
}

std::optional<CredentialKind> credentialNamed(const QString &name)
{
    return valueNamed<CredentialKind>(credentialKinds, name);
}

ConnectionProfile withoutSecrets(ConnectionProfile profile)
{
    profile.url = profile.url.adjusted(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment);
    profile.proxy = withoutProxyPassword(profile.proxy);
    return profile;
}

ConnectionProfile read(const QJsonObject &entry)
{
    ConnectionProfile profile;
    profile.id = entry["id"_L1].toString();
    profile.name = entry["name"_L1].toString();
    profile.kind = entry["kind"_L1].toString(profile.kind);
    profile.url = storedAddress(profile.kind, entry["url"_L1].toString());
    profile.credentialKind = credentialNamed(entry["credential"_L1].toString()).value_or(CredentialKind::None);
    profile.user = entry["user"_L1].toString();
    profile.caFile = entry["caFile"_L1].toString();
    profile.clientCertificateFile = entry["clientCertificateFile"_L1].toString();
    profile.clientKeyFile = entry["clientKeyFile"_L1].toString();
    // Anything but a string is kept as an invalid setting, so that requests fail instead of bypassing the proxy.
    profile.proxy = entry["proxy"_L1].toString(entry.contains("proxy"_L1) ? u"invalid"_s : QString());
    // An unknown environment is taken for the one that is handled with the most care.
    profile.environment = environmentNamed(entry["environment"_L1].toString()).value_or(Environment::Production);
    profile.readOnly = (entry.contains("readOnly"_L1) && entry["readOnly"_L1].toBool(true)) || isLockedInDoubt(entry);
    profile.samplePace
        = std::clamp(entry["samplePace"_L1].toInt(profile.samplePace), 1, ConnectionProfile::slowestSamplePace);
    const QJsonObject options = entry["options"_L1].toObject();
    for (auto option = options.begin(); option != options.end(); ++option) {
        // An empty account would accept any account, and an empty map would lead to other servers.
        const bool isBinding
            = (option.key() == accountOption || option.key() == addressMapOption) && !option.value().isNull();
        profile.options.insert(option.key(), option.value().toString(isBinding ? u"invalid"_s : QString()));
    }
    return withoutSecrets(profile);
}

QJsonObject written(const ConnectionProfile &profile, const QJsonObject &entry)
{
    QJsonObject stored = entry;
    const QString url = entry["url"_L1].toString();
    if (!profile.url.isEmpty() && (url.contains(u'@') || url.contains(u'?') || url.contains(u'#')))
        stored.remove("url"_L1);
    if (const QString proxy = entry["proxy"_L1].toString(); withoutProxyPassword(proxy) != proxy)
        stored.remove("proxy"_L1);
    return withChanges(stored, membersOf(read(entry)), membersOf(profile));
}

QString brokerProblem(const ConnectionProfile &profile)
{
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    if (broker.id() != profile.kind) {
        QStringList kinds;
        for (const BrokerDescriptor *each : brokerDescriptors())
            kinds << each->id();
        return EntryText::tr("Its “%1” must be one of: %2.").arg("kind"_L1, kinds.join(", "_L1));
    }
    if (!broker.accepts(profile.url))
        return EntryText::tr("Its “url” must be an address such as %1.").arg(broker.addressFormat().example);
    return {};
}

bool hasMisspeltGuard(const QStringList &names, const QStringList &known)
{
    static const QRegularExpression words(
        u"read.?only|writ(e|able)|^(is.?)?(lock|prod(uction)?$|protect|safe)|^ro$|dry.?run|account|ledger"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QStringList guards{u"readOnly"_s, u"environment"_s, accountOption, u"ledgerTopic"_s, u"options"_s,
                                    u"tenant"_s,   u"cluster"_s,     u"proxy"_s,    addressMapOption};
    return std::ranges::any_of(names, [&known](const QString &name) {
        return !known.contains(name) && (name.contains(words) || !nearestName(name, guards).isEmpty());
    });
}

QString unknownSettings(const QJsonObject &entry)
{
    const QStringList sentences{
        SettingsObject::unknownMembers(entry.keys(), knownMembers()),
        SettingsObject::unknownMembers(entry["options"_L1].toObject().keys(), knownOptions(entry)),
        isLockedInDoubt(entry) ? EntryText::tr("The connection is read-only until the file is corrected.") : QString()};
    return sentences.join(u' ').simplified();
}

QString valueProblem(const QJsonObject &entry)
{
    if (entry.contains("credential"_L1) && !credentialNamed(entry["credential"_L1].toString()))
        return EntryText::tr("Its “%1” must be one of: %2.")
            .arg("credential"_L1, QStringList(credentialKinds.begin(), credentialKinds.end()).join(", "_L1));
    const QJsonObject options = entry["options"_L1].toObject();
    for (auto option = options.begin(); option != options.end(); ++option) {
        if (!option.value().isString())
            return EntryText::tr("Its option “%1” must be a string.").arg(option.key());
    }
    return {};
}

} // namespace dlo::profileentry
