// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/profilestore.h"

#include "brokers/endpointoptions.h"
#include "session/profileentry.h"
#include "base/storage/lockedfile.h"
#include "base/core/errorcode.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int formatVersion = 1;
constexpr auto profilesName = "profiles"_L1;
constexpr auto connectionsMember = "connections"_L1;

Error storeError(ErrorKind kind, const ErrorId &code, const QString &text)
{
    return {.kind = kind, .code = code, .serverText = text, .component = Component::Settings};
}

} // namespace

ProfileStore::ProfileStore(QString file, QObject *parent)
    : QObject(parent)
    , m_file(std::move(file))
{ }

Result<void> ProfileStore::load()
{
    auto read = this->read();
    if (read)
        Q_EMIT changed();
    return read;
}

//! Takes over what is in the file; the temporary ones stay. If it fails, everything stays.
Result<void> ProfileStore::read()
{
    const LockedFile file(m_file, profilesName);
    const auto stored = file.readObject();
    if (!stored)
        return fail(stored.error());
    const auto entries = *stored ? (*stored)->list(connectionsMember) : QJsonArray();
    if (!entries)
        return file.unreadable(entries.error());
    m_document = *stored ? (*stored)->object() : QJsonObject();
    m_faults.clear();
    const QStringList known{u"version"_s, connectionsMember};
    const auto duplicate = stored->and_then(&SettingsObject::duplicateMember);
    if (duplicate)
        m_faults.push_back({.sentence = duplicate->sentence() + u' '
                                + tr("All connections are read-only until the file is corrected."),
                            .hidesProtection = true});
    const bool locksAll = duplicate || profileentry::hasMisspeltGuard(m_document.keys(), known);
    if (QString why = SettingsObject::unknownMembers(m_document.keys(), known); !why.isEmpty() && *stored) {
        if (locksAll)
            why += u' ' + tr("All connections are read-only until the file is corrected.");
        m_faults.push_back({.sentence = (*stored)->fault(why, {}).sentence(), .hidesProtection = locksAll});
    }
    std::erase_if(m_profiles, [](const ConnectionProfile &profile) { return !profile.temporary; });
    for (qsizetype i = 0; i < entries->size(); ++i) {
        const QJsonObject entry = entries->at(i).toObject();
        ConnectionProfile profile = profileentry::read(entry);
        profile.readOnly = profile.readOnly || locksAll;
        QString why;
        if (profile.id.isEmpty()) {
            why = tr("It needs an “id”, which can be any unique string.");
        } else if (find(profile.id) != nullptr) {
            why = tr("An earlier connection has the same “id”.");
        } else {
            m_profiles.push_back(profile);
            why = profileentry::brokerProblem(profile);
        }
        const bool unusable = !why.isEmpty();
        if (!unusable)
            why = profileentry::valueProblem(entry);
        why = QString(why + u' ' + profileentry::unknownSettings(entry)).trimmed();
        if (why.isEmpty() || !*stored)
            continue;
        const QString name = profile.name.isEmpty() ? u"#%1"_s.arg(i + 1) : profile.name;
        const QString what = unusable ? tr("Connection “%1” cannot be used. %2") : tr("Connection “%1”: %2");
        m_faults.push_back({.sentence = (*stored)->fault(what.arg(name, why), connectionsMember, i).sentence(),
                            .hidesProtection = unusable && isProtected(profile)});
    }
    return {};
}

Error ProfileStore::faultsError() const
{
    QStringList sentences;
    for (const Fault &fault : m_faults)
        sentences << fault.sentence;
    return storeError(ErrorKind::Malformed, ErrorCode::ProfilesFaulty,
                      sentences.join(u'\n').left(Error::maxServerText));
}

const ConnectionProfile *ProfileStore::find(const QString &id) const
{
    const auto found = std::ranges::find(m_profiles, id, &ConnectionProfile::id);
    return found == m_profiles.end() ? nullptr : &*found;
}

Result<void> ProfileStore::put(const ConnectionProfile &profile)
{
    if (profile.id.isEmpty())
        return fail(storeError(ErrorKind::Rejected, u"no-id"_s, {}));
    ConnectionProfile clean = profileentry::withoutSecrets(profile);
    const auto change = [this, &clean] {
        const auto found = std::ranges::find(m_profiles, clean.id, &ConnectionProfile::id);
        // A command may have bound the connection while it was being edited.
        if (found != m_profiles.end() && found->kind == clean.kind && !clean.options.contains(accountOption))
            clean.options.insert(accountOption, found->options.value(accountOption));
        if (clean.options.value(accountOption).isEmpty())
            clean.options.remove(accountOption);
        // The connection dialog does not edit marks, retry times or answers.
        if (found != m_profiles.end() && found->kind == clean.kind && !clean.options.contains(deadLetterQueuesOption))
            setDeadLetterMarks(clean.options, deadLetterMarks(found->options));
        if (found != m_profiles.end() && found->kind == clean.kind && !clean.options.contains(liveQueuesOption))
            setLiveQueues(clean.options, liveQueues(found->options));
        if (found != m_profiles.end() && found->kind == clean.kind && !clean.options.contains(retryTimesOption))
            setRetryTimes(clean.options, retryTimes(found->options));
        if (found == m_profiles.end())
            m_profiles.push_back(clean);
        else
            *found = clean;
    };
    if (profile.temporary)
        change();
    else if (auto saved = update(change); !saved)
        return saved;
    Q_EMIT changed();
    return {};
}

Result<void> ProfileStore::add(const ConnectionProfile &profile)
{
    bool taken = false;
    const auto change = [&] {
        taken = find(profile.name) != nullptr
            || std::ranges::contains(m_profiles, profile.name, &ConnectionProfile::name);
        if (!taken)
            m_profiles.push_back(profileentry::withoutSecrets(profile));
    };
    // A script may add many at once.
    if (auto saved = update(change, 10 * lockWait); !saved)
        return saved;
    if (taken)
        return fail(storeError(ErrorKind::Conflict, u"name-taken"_s, profile.name));
    Q_EMIT changed();
    return {};
}

bool ProfileStore::needsBinding(const ConnectionProfile &profile, const BrokerIdentity &found)
{
    const QString bound = profile.options.value(accountOption);
    const auto known = BrokerIdentity::fromString(bound);
    // A user who may read less must not weaken the binding.
    const bool saysLess
        = (found.id.isEmpty() && !known.id.isEmpty()) || (found.members.isEmpty() && !known.members.isEmpty());
    return !saysLess && !found.toString().isEmpty() && found.toString() != bound;
}

Result<void> ProfileStore::bind(const QString &id, const BrokerInfo &broker)
{
    const BrokerIdentity &identity = broker.identity;
    QString bound;
    auto saved = update([&] {
        const auto found = std::ranges::find(m_profiles, id, &ConnectionProfile::id);
        if (found == m_profiles.end())
            return;
        bound = found->options.value(accountOption);
        if (!identity.contradicts(bound))
            found->options.insert(accountOption, identity.toString());
    });
    if (saved)
        Q_EMIT changed();
    if (identity.contradicts(bound))
        return fail(broker.isAccount ? otherAccountError(bound, identity.id)
                                     : otherClusterError(BrokerIdentity::fromString(bound), identity));
    return saved;
}

Result<void> ProfileStore::changeOptions(const QString &id, const std::function<void(QMap<QString, QString> &)> &edit)
{
    bool exists = false;
    const auto change = [&] {
        const auto found = std::ranges::find(m_profiles, id, &ConnectionProfile::id);
        exists = found != m_profiles.end();
        if (exists)
            edit(found->options);
    };
    if (const ConnectionProfile *profile = find(id); profile != nullptr && profile->temporary)
        change();
    else if (auto saved = update(change); !saved)
        return saved;
    if (!exists)
        return fail(storeError(ErrorKind::NotFound, u"no-profile"_s, {}));
    Q_EMIT changed();
    return {};
}

Result<void> ProfileStore::remove(const QString &id)
{
    const ConnectionProfile *found = find(id);
    if (found == nullptr)
        return fail(storeError(ErrorKind::NotFound, u"no-profile"_s, {}));
    const auto change = [this, removed = id] {
        std::erase_if(m_profiles, [&removed](const ConnectionProfile &profile) { return profile.id == removed; });
    };
    if (found->temporary)
        change();
    else if (auto saved = update(change); !saved)
        return saved;
    Q_EMIT changed();
    return {};
}

//! Another window may have written since the file was read: its changes stay.
Result<void> ProfileStore::update(const std::function<void()> &change, std::chrono::seconds wait)
{
    LockedFile file(m_file, profilesName);
    if (auto locked = file.lock(wait); !locked)
        return locked;
    const auto profiles = m_profiles;
    const bool exists = mayExist(m_file);
    if (auto current = exists ? read() : Result<void>(); !current)
        return current;
    const auto stored = m_profiles;
    change();
    auto saved = exists && m_profiles == stored ? Result<void>() : save();
    if (!saved)
        m_profiles = profiles;
    return saved;
}

//! Entries and members that are not understood here stay as they were.
Result<void> ProfileStore::save()
{
    QJsonArray connections;
    QSet<QString> seen;
    const QJsonArray entries = m_document.value(connectionsMember).toArray();
    for (const auto &entry : entries) {
        const QString id = entry["id"_L1].toString();
        const ConnectionProfile *profile = find(id);
        if (id.isEmpty() || seen.contains(id) || (profile != nullptr && profile->temporary))
            connections.append(entry);
        else if (profile != nullptr)
            connections.append(profileentry::written(*profile, entry.toObject()));
        seen.insert(id);
    }
    for (const ConnectionProfile &profile : m_profiles) {
        if (!profile.temporary && !seen.contains(profile.id))
            connections.append(profileentry::written(profile, {}));
    }
    QJsonObject document = m_document;
    if (!document.contains("version"_L1))
        document["version"_L1] = formatVersion;
    document[connectionsMember] = connections;
    auto saved = LockedFile(m_file, profilesName).write(QJsonDocument(document).toJson());
    if (saved)
        m_document = document;
    return saved;
}

} // namespace dlo
