// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/workspace/workspace.h"

#include "brokers/signin/signinoptions.h"
#include "triage/workspace/spellingwatch.h"
#include "brokers/brokerregistry.h"
#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "session/linktemplate.h"
#include "journal/marks/journalmarks.h"
#include "session/brokerkey.h"
#include "session/brokermatcher.h"
#include "session/healthysamples.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "session/trashchoice.h"
#include "base/core/errorcode.h"
#include "monitoring/depth/depthkeeper.h"
#include "triage/notes/decisionstore.h"
#include "payload/masking/displaymask.h"
#include "triage/history/historydecoder.h"
#include "triage/team/team.h"
#include "session/fileconnection.h"

#include <QDir>
#include <QFileInfo>
#include <QPointer>
#include <QScopedPointer>

#include <algorithm>

namespace dlo {

namespace {

//! Those that need a new broker when they change.
QMap<QString, QString> connectOptions(const ConnectionProfile &profile)
{
    auto options = profile.options;
    options.remove(deadLetterQueuesOption);
    options.remove(liveQueuesOption);
    options.remove(retryTimesOption);
    options.remove(queuesOption);
    options.remove(linksOption);
    options.remove(readConsentOption);
    options.remove(encryptTrashOption);
    options.remove(accountOption);
    return options;
}

bool sameWay(const ConnectionProfile &one, const ConnectionProfile &other)
{
    return one.kind == other.kind && one.url == other.url && connectOptions(one) == connectOptions(other)
        && one.credentialKind == other.credentialKind && one.user == other.user && one.caFile == other.caFile
        && one.clientCertificateFile == other.clientCertificateFile && one.clientKeyFile == other.clientKeyFile
        && one.proxy == other.proxy;
}

ConnectionProfile storedProfile(const ProfileStore &profiles, const QString &id)
{
    const ConnectionProfile *found = profiles.find(id);
    return found ? *found : ConnectionProfile();
}

} // namespace

Workspace::Workspace(ProfileStore &profiles, SecretStore &secrets, Journal &journal, QThreadPool *pool, QObject *parent)
    : QObject(parent)
    , m_profiles(profiles)
    , m_secrets(secrets)
    , m_journal(journal)
    , m_pool(pool)
    , m_decisions(std::make_unique<DecisionStore>(QFileInfo(journal.file()).absolutePath()))
{
    m_decisions->sync();
    setUpTrashEncryption(journal, profiles, secrets);
    const auto readingFor = [this](const QString &broker, const QString &connection) {
        const ConnectionProfile *profile = m_profiles.find(connection);
        return teamoutbox::Reading{profile ? std::optional(*profile) : std::nullopt,
                                   historyDecoder(*this, broker, connection, nullptr),
                                   DisplayMask::instance().rules(connection)};
    };
    m_team = std::make_unique<Team>(journal, *m_decisions, profiles,
                                    Team::Options{Secret(qgetenv(Team::passwordVariable)),
                                                  std::bind_front(&SecretStore::read, &secrets), readingFor,
                                                  [](const QString &id) { return DisplayMask::instance().rules(id); }});
    qunsetenv(Team::passwordVariable); // alert commands must not see it
    QTimer::singleShot(0, m_team.get(), &Team::start); // once the masks are loaded
    connect(&profiles, &ProfileStore::changed, this, &Workspace::applyQueueOptions);
    connect(&secrets, &SecretStore::failed, this, &Workspace::keychainFailed);
}

DepthKeeper &Workspace::depths()
{
    if (!m_depths)
        m_depths
            = std::make_unique<DepthKeeper>(QFileInfo(m_journal.file()).dir().filePath(QStringLiteral("depth.sqlite")));
    return *m_depths;
}

DecisionScope Workspace::decisionScope(const QString &profileId) const
{
    if (const Session *open = session(profileId))
        return open->decisionScope();
    const ConnectionProfile *profile = m_profiles.find(profileId);
    return {.connections = {profileId}, .isKept = profile && !profile->temporary};
}

Workspace::~Workspace()
{
    m_current = nullptr;
    m_sessions.clear();
}

Session *Workspace::session(const QString &profileId) const
{
    const auto found = m_sessions.find(profileId);
    return found == m_sessions.end() ? nullptr : found->second.get();
}

std::vector<Session *> Workspace::sessions() const
{
    std::vector<Session *> open;
    open.reserve(m_sessions.size());
    for (const auto &[id, session] : m_sessions)
        open.push_back(session.get());
    return open;
}

Session *Workspace::sessionFor(const ConnectionProfile &profile)
{
    if (Session *open = session(profile.id))
        return open;
    auto made = std::make_unique<Session>(profile, m_journal, m_pool);
    Session *opened = made.get();
    connect(opened, &Session::credentialNeeded, this,
            [this, opened] { Q_EMIT secretNeeded(opened->profile().id, opened->error()); });
    connect(opened, &Session::stateChanged, this, [this, opened] {
        if (opened->isReady() && !isFileConnection(opened->profile()))
            m_team->attach(opened->profile(), opened->decisionScope());
        bind(opened);
    });
    opened->setSavedConnections(m_profiles);
    opened->setAnswerStore(m_decisions.get());
    opened->setOptionWriter([this, id = profile.id](const QString &key, const QString &value) {
        return (key == readConsentOption ? Result<void>() : refuseWhileBusy(id)).and_then([&] {
            return m_profiles.changeOptions(id, [&](auto &options) { options.insert(key, value); });
        });
    });

    new SpellingWatch(*opened);
    opened->healthySamples().followList();
    m_sessions.emplace(profile.id, std::move(made));
    Q_EMIT sessionOpened(opened);
    return session(profile.id);
}

//! If the file cannot be written, the binding still holds for this session.
void Workspace::bind(Session *session)
{
    if (session->state() != Session::State::Ready
        || !ProfileStore::needsBinding(session->profile(), session->info().identity))
        return;
    ConnectionProfile profile = session->profile();
    profile.options.insert(accountOption, session->info().identity.toString());
    const auto bound = profile.temporary ? m_profiles.put(profile) : m_profiles.bind(profile.id, session->info());
    if (!bound && isIdentityError(bound.error()))
        closeNow(profile.id);
    else
        session->setBinding(profile.options.value(accountOption));
    if (!bound)
        Q_EMIT accountNotBound(bound.error());
}

//! Marks, retry times and added queues take effect without reconnecting, so lists, edits and runs stay.
void Workspace::applyQueueOptions()
{
    for (Session *open : sessions()) {
        const ConnectionProfile *stored = m_profiles.find(open->profile().id);
        const auto &current = open->profile().options;
        if (stored == nullptr
            || (deadLetterMarks(stored->options) == deadLetterMarks(current)
                && liveQueues(stored->options) == liveQueues(current)
                && retryTimes(stored->options) == retryTimes(current)
                && enteredQueues(stored->options) == enteredQueues(current)))
            continue;
        const auto options = stored->options;
        open->setQueueOptions(options);
        // A list that the live-queue guard holds back may now be readable.
        if (open->loader().state() == LetterLoader::State::Held)
            open->loader().refresh();
    }
}

void Workspace::open(const QString &profileId)
{
    const ConnectionProfile *profile = m_profiles.find(profileId);
    if (profile == nullptr)
        return;
    if (!signin::needsStoredSecret(profile->credentialKind, profile->options))
        open(profileId, {.kind = profile->credentialKind, .user = profile->user}, false);
    else
        openWithKeptSecret(profileId, profile->credentialKind, profile->user);
}

QCoro::Task<void> Workspace::openWithKeptSecret(QString profileId, CredentialKind kind, QString user)
{
    const QPointer<Workspace> self(this);
    const auto kept = co_await m_secrets.read(profileId);
    if (!self)
        co_return;
    if (kept)
        open(profileId, Credential{kind, user, *kept}, false);
    else if (kept.error().kind == ErrorKind::NotFound)
        Q_EMIT secretNeeded(profileId, std::nullopt);
    else
        Q_EMIT secretNeeded(profileId, kept.error());
}

void Workspace::open(const QString &profileId, const Credential &credential, bool remember)
{
    const ConnectionProfile *profile = m_profiles.find(profileId);
    if (profile == nullptr)
        return;
    if (remember && !credential.secret.isEmpty())
        m_secrets.keep(profileId, credential.secret);
    if (!descriptorFor(profile->kind).needsRegistryPassword(profile->options))
        return openSession(profileId, credential);
    m_registryPasswords.get(profileId, [this, profileId, complete = credential](const Secret &password) mutable {
        complete.registryPassword = password;
        openSession(profileId, complete);
    });
}

void Workspace::open(const QString &profileId, std::unique_ptr<Broker> broker)
{
    const ConnectionProfile *profile = m_profiles.find(profileId);
    const QPointer<Session> session(profile ? sessionFor(*profile) : nullptr);
    if (session)
        session->open(std::move(broker));
    if (session)
        setCurrent(session);
}

void Workspace::openSession(const QString &profileId, Credential credential)
{
    const ConnectionProfile *profile = m_profiles.find(profileId);
    if (profile == nullptr)
        return;
    if (credential.named.size() < namedsecrets::namesIn(profile->options).size()) {
        QCoro::connect(m_namedSecrets.read(*profile, credential.named), this,
                       [this, profileId, credential](const Result<NamedSecrets> &named) {
                           if (!named) {
                               Q_EMIT secretNeeded(profileId, named.error());
                               return;
                           }
                           Credential complete = credential;
                           complete.named = *named;
                           openSession(profileId, complete);
                       });
        return;
    }
    credential.proxyPassword = m_proxyPasswords.of(*profile);
    const QPointer<Session> session(sessionFor(*profile));
    if (session && m_current == nullptr)
        setCurrent(session);
    if (session)
        session->open(credential);
}

Result<void> Workspace::close(const QString &profileId, Closing how)
{
    if (auto free = refuseWhileBusy(profileId); !free && how == Closing::WhenIdle)
        return free;
    closeNow(profileId);
    return {};
}

//! The session may be on the stack below (a slot of its own signal): it is closed now and deleted later.
void Workspace::closeNow(const QString &profileId)
{
    const auto found = m_sessions.find(profileId);
    if (found == m_sessions.end())
        return;
    Session *closing = found->second.get();
    Q_EMIT sessionClosing(closing);
    auto owned = m_sessions.extract(profileId);
    if (m_current == closing)
        setCurrent(m_sessions.empty() ? nullptr : m_sessions.begin()->second.get());
    if (!owned)
        return;
    closing->disconnect(this);
    closing->close();
    owned.mapped().release()->deleteLater();
}

bool Workspace::isBusy(const QString &profileId) const
{
    return std::ranges::any_of(m_sessions, [&profileId](const auto &open) {
        return (profileId.isEmpty() || profileId == open.first) && open.second->isBusy();
    });
}

std::vector<std::pair<Session *, RedriveRunner *>> Workspace::openRuns() const
{
    std::vector<std::pair<Session *, RedriveRunner *>> open;
    for (const auto &[id, session] : m_sessions) {
        for (RedriveRunner *run : session->runs().open())
            open.emplace_back(session.get(), run);
    }
    return open;
}

QCoro::Task<Result<int>> Workspace::unfinished(QString profileId)
{
    const ConnectionProfile *profile = m_profiles.find(profileId);
    const BrokerMatcher matcher(profile ? *profile : ConnectionProfile(), m_profiles.profiles());
    const auto entries = co_await m_journal.unfinished();
    if (!entries)
        co_return fail(entries.error());
    co_return int(std::ranges::count_if(
        *entries, [&matcher](const JournalEntry &entry) { return matcher.matches(entry.broker, entry.account); }));
}

QCoro::Task<Result<QString>> Workspace::keepJournalAside()
{
    if (auto free = refuseWhileBusy({}); !free)
        co_return fail(free.error());
    co_return co_await m_journal.keepAside();
}

//! Closing cuts short what is under way: its outcome would be unknown.
Result<void> Workspace::refuseWhileBusy(const QString &profileId) const
{
    if (isBusy(profileId))
        return fail({.kind = ErrorKind::Conflict, .code = ErrorCode::Busy, .component = Component::Program});
    return {};
}

Result<void> Workspace::save(const ConnectionProfile &profile, const std::optional<Secret> &secret, bool remember)
{
    const bool newSecret = secret && !secret->isEmpty();
    const bool rebinds = profile.options.contains(accountOption) && profile.options.value(accountOption).isEmpty();
    if (const Session *open = session(profile.id);
        open != nullptr && (newSecret || rebinds || !sameWay(open->profile(), profile))) {
        if (auto free = refuseWhileBusy(profile.id); !free)
            return free;
    }
    const ConnectionProfile before = storedProfile(m_profiles, profile.id);
    if (auto saved = m_profiles.put(profile); !saved)
        return saved;
    m_namedSecrets.removeUnused(before, profile.options);
    if (newSecret && remember)
        m_secrets.keep(profile.id, *secret);
    const ConnectionProfile *kept = m_profiles.find(profile.id);
    if (Session *open = session(profile.id); open != nullptr && kept != nullptr) {
        if (newSecret || rebinds || !sameWay(open->profile(), *kept))
            closeNow(profile.id);
        else
            open->setProfile(*kept);
    }
    return {};
}

Result<void> Workspace::rebind(const QString &profileId)
{
    const auto unbind = [](QMap<QString, QString> &options) { options.remove(accountOption); };
    return close(profileId).and_then([&] { return m_profiles.changeOptions(profileId, unbind); }).transform([&] {
        open(profileId);
    });
}

Result<void> Workspace::remove(const QString &profileId)
{
    if (auto free = refuseWhileBusy(profileId); !free)
        return free;
    const ConnectionProfile before = storedProfile(m_profiles, profileId);
    if (auto removed = m_profiles.remove(profileId); !removed)
        return removed;
    m_namedSecrets.removeUnused(before, {});
    closeNow(profileId);
    m_secrets.forget(profileId);
    m_proxyPasswords.remove(profileId);
    m_registryPasswords.remove(profileId);
    return {};
}

QCoro::Task<Result<BrokerInfo>> Workspace::test(ConnectionProfile profile, Credential credential)
{
    const auto named = co_await m_namedSecrets.read(profile, credential.named);
    if (!named)
        co_return fail(named.error());
    credential.named = *named;
    BrokerEndpoint endpoint = profile.endpoint(credential);
    endpoint.marks = handledMarks(m_journal, brokerKey(profile));
    auto made = makeBroker(endpoint);
    if (!made)
        co_return fail(made.error());
    // Deleted later, because its own code is on the stack below when probe() comes back.
    const QScopedPointer<Broker, QScopedPointerDeleteLater> broker(made->release());
    auto info = co_await broker->probe();
    broker->close();
    co_return info;
}

void Workspace::setCurrent(Session *session)
{
    if (session == m_current)
        return;
    m_current = session;
    Q_EMIT currentChanged(session);
}

} // namespace dlo
