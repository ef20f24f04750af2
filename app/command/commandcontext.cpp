// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/commandcontext.h"

#include "base/core/job.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/storedpayloads.h"
#include "command/acceptedmapping.h"
#include "brokers/deliverystore.h"
#include "brokers/descriptor.h"
#include "brokers/endpointoptions.h"
#include "brokers/retrytime.h"
#include "command/commandfiles.h"
#include "command/connectionchoice.h"
#include "command/namedsecretsources.h"
#include "command/queuecheck.h"
#include "command/readwarnings.h"
#include "command/repeatedoptions.h"
#include "command/stoponinterrupt.h"
#include "base/core/wakeup.h"
#include "journal/journal.h"
#include "journal/marks/journalmarks.h"
#include "journal/entries/journalrescues.h"
#include "journal/trash/trashencryption.h"
#include "session/brokerkey.h"
#include "session/profilestore.h"
#include "session/proxypasswords.h"
#include "session/secretstore.h"
#include "session/decryptionkeys.h"
#include "session/trashchoice.h"
#include "triage/sharing/filebroker.h"
#include "base/storage/lockedfile.h"
#include "views/common/text/sentences.h"
#include "redrive/verification/verifier.h"
#include "payload/chain/queuedecoders.h"
#include "session/schemastore.h"
#include "base/core/errorcode.h"
#include "triage/decisions/conditions/conditionkey.h"
#include "triage/notes/decisionstore.h"
#include "command/commandteam.h"
#include "payload/masking/maskstore.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTimer>

#include <utility>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

template <typename T>
QCoro::Task<Result<T>> withinKeychainLimit(CommandContext *context, QCoro::Task<Result<T>> call)
{
    struct Wait
    {
        Wakeup wakeup = {};
        std::optional<Result<T>> result = std::nullopt;
    };
    const auto wait = std::make_shared<Wait>();
    const auto end = [wait](const Result<T> &with) {
        if (wait->result)
            return;
        wait->result = with;
        wait->wakeup.open();
    };
    QCoro::connect(std::move(call), context, end);
    QTimer::singleShot(CommandContext::keychainLimit, context, [end] { end(fail(noKeychainError(u"no response"_s))); });
    QObject::connect(context, &CommandContext::interrupted, context,
                     [end] { end(fail({.kind = ErrorKind::Cancelled, .code = u"stopped"_s})); });
    co_await wait->wakeup;
    co_return Result<T>(*wait->result);
}

//! Closing aborts the receives in flight, whose messages would stay hidden. So they get a few seconds to end.
QCoro::Task<> releaseAndClose(CommandContext *context, Broker *broker)
{
    const QPointer<CommandContext> alive(context);
    if (const Capabilities can = broker->info().capabilities;
        can.removesByReceipt && can.settlement == Settlement::Delete) {
        QTimer::singleShot(std::chrono::seconds(5), context, [broker] { broker->close(); });
        const Unreleased unreleased = co_await broker->giveBack();
        if (!alive)
            co_return;
        warnOfUnreleased(*context, unreleased);
    }
    broker->close();
}

//! A sentence and a space if the keychain failed. Empty if it only has no such entry.
QString keychainFailure(const Result<Secret> &read)
{
    if (read || read.error().kind != ErrorKind::Unavailable)
        return {};
    return sentences::ofError(read.error()).what + u' ';
}

//! A secret command gives a password if there is a username, and otherwise a token where the broker takes one.
void chooseLoginForCommand(ConnectionProfile &profile, const EnvironmentCredential &environment)
{
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    const QList<CredentialKind> kinds = broker.credentialKinds();
    const QString user = environment.user(broker.credentialType(CredentialKind::UserLogin).userVariable);
    if (!user.isEmpty() && kinds.contains(CredentialKind::UserLogin))
        profile.user = user;
    const auto token = std::ranges::find_if(kinds, [](auto kind) { return needsSecret(kind) && !hasUser(kind); });
    profile.credentialKind = profile.user.isEmpty() && token != kinds.end() ? *token : CredentialKind::UserLogin;
}

//! Opening a missing or empty journal would write to it.
bool hasJournalContent(const QString &path)
{
    const QFileInfo file(path);
    return (mayExist(path) && (!file.isFile() || file.size() > 0)) || mayExist(path + "-wal"_L1);
}

//! A scratch journal creates no key, which would outlast it in the keychain.
std::unique_ptr<Journal> makeCommandJournal(CommandContext *context, const QString &file, bool isScratch = false)
{
    const auto encrypts = [context](const QString &id) {
        const QStringList given = context->arguments().values(u"option"_s); // not saved
        return given.contains(encryptTrashOption + "=yes"_L1)
            || (!given.contains(encryptTrashOption + "=no"_L1) && encryptsTrash(context->savedProfile(id)));
    };
    auto journal = std::make_unique<Journal>(file);
    TrashEncryption::Backend backend{.encrypts = encrypts,
                                     .readSecret = std::bind_front(&CommandContext::keptSecret, context)};
    if (!isScratch)
        backend.writeSecret = std::bind_front(&CommandContext::keepSecret, context);
    TrashEncryption::of(*journal).setBackend(std::move(backend));
    return journal;
}

//! Where accounts share an address, the journal's guards against sending twice hold within one connection only.
void warnOfSeparateJournal(CommandOutput &out, const ConnectionProfile &profile,
                           const std::vector<ConnectionProfile> &saved)
{
    if (!profile.temporary || !descriptorFor(profile.kind).sharesAddress())
        return;
    const auto twin = std::ranges::find_if(saved, [&profile](const ConnectionProfile &each) {
        return BrokerMatcher(profile, {}).mayShareBroker(each)
            && brokerKey(each.kind, each.url) == brokerKey(profile.kind, profile.url);
    });
    if (twin != saved.end())
        out.warn(u"separate-journal"_s,
                 u"Connection \"%1\" may lead to the same queues. What it has sent or left unfinished is not "
                 "checked here; use --connection for that."_s.arg(twin->name));
}

} // namespace

CommandContext::CommandContext(CommandArguments arguments, const CommandFolders &folders,
                               EnvironmentCredential environment, std::unique_ptr<SecretStore> secrets,
                               CommandOutput &out)
    : m_arguments(std::move(arguments))
    , m_folders(folders)
    , m_environment(std::move(environment))
    , m_secrets(std::move(secrets))
    , m_out(out)
{
    ConditionKey::setDataFolder(folders.data);
    for (const Secret &secret : m_environment.secrets())
        m_out.guard(secret);
}

CommandContext::~CommandContext()
{
    m_jobs.clear();
    for (const auto &connection : m_connections) {
        if (connection->broker)
            connection->broker->close();
    }
}

QString CommandContext::journalFile() const
{
    return m_folders.data + u"/journal.sqlite"_s;
}

QString CommandContext::plansFolder() const
{
    const QString folder = m_folders.data + u"/plans"_s;
    QDir().mkpath(folder);
    return folder;
}

RedrivePlan CommandContext::withKeys(RedrivePlan plan)
{
    plan.keys = [this] { return DecryptionKeys::values(m_keys.get()); };
    return plan;
}

std::expected<std::shared_ptr<KeyRing>, ExitCode> CommandContext::keyRing()
{
    return loadKeys().transform([this] { return m_keys->ring(); });
}

std::expected<void, ExitCode> CommandContext::loadKeys()
{
    if (m_keys)
        return {};
    m_settings = std::make_unique<QSettings>(m_folders.config + u"/window.ini"_s, QSettings::IniFormat);
    m_keys = std::make_unique<DecryptionKeys>(*m_settings, *m_secrets);
    const Secret given = m_environment.secret(EnvironmentCredential::decryptionKeysVariable);
    std::vector<Secret> keys;
    for (const QString &text : QString::fromUtf8(given.reveal()).split(u',', Qt::SkipEmptyParts)) {
        if (!DecryptionKeys::problemOf(keys.emplace_back(DecryptionKeys::typed(text)).reveal()).isNull())
            return std::unexpected(m_out.failUsage(
                u"Key %1 in DLO_DECRYPTION_KEYS is not 16, 24 or 32 bytes in hex or base64."_s.arg(keys.size())));
    }
    if (!keys.empty())
        m_keys->useOnly(keys);
    return {};
}

Journal &CommandContext::journal()
{
    if (!m_journal) {
        QDir().mkpath(m_folders.data);
        m_journal = makeCommandJournal(this, journalFile());
    }
    return *m_journal;
}

Journal &CommandContext::journalForReading()
{
    if (hasJournalContent(journalFile()))
        return journal();
    if (!m_scratchFolder) {
        m_scratchFolder = std::make_unique<QTemporaryDir>();
        if (m_scratchFolder->isValid())
            m_scratchJournal = makeCommandJournal(this, m_scratchFolder->filePath(u"journal.sqlite"_s), true);
    }
    return m_scratchJournal ? *m_scratchJournal : journal();
}

std::pair<Journal *, QString> CommandContext::historyOf(const Broker &broker)
{
    for (const auto &connection : m_connections) {
        if (connection->broker.get() == &broker && connection->key && hasJournalContent(journalFile()))
            return {&journal(), *connection->key};
    }
    return {};
}

std::unique_ptr<Verifier> CommandContext::verifier(Broker &broker)
{
    const auto [history, key] = historyOf(broker);
    return history ? std::make_unique<Verifier>(*history, key) : nullptr;
}

BrokerMatcher CommandContext::matcher(const ConnectionProfile &profile, const std::optional<BrokerIdentity> &found)
{
    return {profile, loadProfiles() ? m_profiles->profiles() : std::vector<ConnectionProfile>(), found};
}

QCoro::Task<QString> CommandContext::journalKey(BrokerMatcher matcher)
{
    if (!matcher.followsIdentity() || !hasJournalContent(journalFile()))
        co_return matcher.journalKey({});
    auto reading = m_journal ? knownBrokers(m_journal.get()) : knownBrokers(journalFile());
    // A journal that cannot be read is too old to hold identities, or lets nothing be sent.
    co_return matcher.journalKey((co_await reading).value_or(std::vector<KnownBroker>()));
}

const ConnectionProfile *CommandContext::savedProfile(const QString &id)
{
    return loadProfiles() ? m_profiles->find(id) : nullptr;
}

QStringList CommandContext::savedIdsOf(const ConnectionProfile &profile)
{
    QStringList ids{profile.id};
    if (!profile.temporary || !loadProfiles())
        return ids;
    for (const ConnectionProfile &saved : m_profiles->profiles()) {
        if (BrokerMatcher(profile, {}).mayShareBroker(saved))
            ids += saved.id;
    }
    return ids;
}

CommandTeam &CommandContext::team()
{
    if (!m_team)
        m_team = std::make_unique<CommandTeam>(*this);
    return *m_team;
}

DecisionStore &CommandContext::decisions()
{
    if (!m_decisions)
        m_decisions = std::make_unique<DecisionStore>(m_folders.data);
    return *m_decisions;
}

QCoro::Task<ExitCode> CommandContext::syncDecisions()
{
    m_hasLoadedDecisions = true;
    const auto synced = co_await decisions().sync();
    if (synced)
        co_return ExitCode::Done;
    const Error &error = synced.error();
    const auto verb = error.code == ErrorCode::NotesUnreadable ? "load"_L1 : "save"_L1;
    co_return m_out.fail(ExitCode::File, u"Could not %1 the decisions. %2"_s.arg(verb, error.serverText), error);
}

QCoro::Task<> CommandContext::loadDecisions()
{
    if (std::exchange(m_hasLoadedDecisions, true))
        co_return;
    if (const auto synced = co_await decisions().sync(); !synced)
        m_out.warn(u"notes-unreadable"_s,
                   u"Could not load the decisions and notes. %1"_s.arg(synced.error().serverText));
}

DecisionScope CommandContext::decisionScope(const CommandConnection &connection)
{
    QStringList saved = savedIdsOf(connection.profile);
    if (connection.profile.temporary)
        saved.removeFirst();
    return {.connections = saved,
            .broker = connection.key ? *connection.key : QString(),
            .identity = connection.broker->info().identity};
}

const Result<void> &CommandContext::loadProfiles()
{
    if (!m_profiles) {
        m_profiles = std::make_unique<ProfileStore>(m_folders.config + u"/connections.json"_s);
        m_profilesLoaded = m_profiles->load();
        for (const ProfileStore::Fault &fault : m_profiles->faults())
            m_out.warn(u"connection-faulty"_s, fault.sentence);
    }
    return m_profilesLoaded;
}

ProfileStore &CommandContext::loadedProfiles()
{
    std::ignore = loadProfiles();
    return *m_profiles;
}

MaskRules CommandContext::savedMasks(const QString &connection) const
{
    QSettings settings(m_folders.config + u"/window.ini"_s, QSettings::IniFormat);
    return maskstore::load(settings).value(connection);
}

ExitCode CommandContext::failProfiles(const Error &error)
{
    if (error.code != ErrorCode::ProfilesUnreadable)
        return m_out.fail(error);
    return m_out.fail(ExitCode::File,
                      u"Cannot read the saved connections. %1 The file was left unchanged."_s.arg(error.serverText),
                      error);
}

std::expected<ProfileStore *, ExitCode> CommandContext::profileStore()
{
    if (const auto &loaded = loadProfiles(); !loaded)
        return std::unexpected(failProfiles(loaded.error()));
    return m_profiles.get();
}

std::expected<std::vector<ConnectionProfile>, ExitCode> CommandContext::profiles()
{
    return profileStore().transform([](const ProfileStore *store) { return store->profiles(); });
}

//! A saved connection that cannot be read may be the one that protects this broker.
std::optional<QString> CommandContext::lockOf(const ConnectionProfile &profile,
                                              const std::optional<BrokerIdentity> &found)
{
    // A warning has named the fault. A JSON error repeats it, since it is read on its own.
    const auto unknown = [this](const QString &why) -> QString {
        return u"Cannot check whether a saved connection makes this broker read-only or production. Nothing was sent. "_s
            + (m_out.isJson() ? u"Correct this first: %1"_s.arg(why) : u"Correct the error reported above first."_s);
    };
    if (const auto &loaded = loadProfiles(); !loaded)
        return unknown(loaded.error().serverText);
    for (const ProfileStore::Fault &fault : m_profiles->faults()) {
        if (profile.temporary && fault.hidesProtection)
            return unknown(fault.sentence);
    }
    return connectionchoice::lockOf(profile, m_profiles->profiles(), m_arguments.values(u"unlock"_s), found);
}

std::expected<void, ExitCode> CommandContext::readClientConfig()
{
    if (m_clientConfig || !m_arguments.has(u"client-config"_s))
        return {};
    const auto broker = connectionchoice::unsavedBroker(m_arguments);
    if (!broker)
        return std::unexpected(m_out.fail(ExitCode::Usage, broker.error(), {.code = u"client-config"_s}));
    const QString file = m_arguments.value(u"client-config"_s);
    if (const auto claimed = commandfiles::claim(*this, file); !claimed)
        return claimed;
    const auto config = loadClientConfig(**broker, file);
    if (!config)
        return std::unexpected(m_out.fail(ExitCode::File, config.error(), {.code = u"client-config"_s}));
    m_clientConfig = *config;
    for (const Secret &secret : {config->credential.secret, config->credential.registryPassword}) {
        if (!secret.isEmpty())
            m_out.guard(secret);
    }
    for (const QString &note : config->notes)
        m_out.warn(u"client-config"_s, note);
    return {};
}

std::expected<ConnectionProfile, ExitCode> CommandContext::chosen()
{
    // A broker that is named by its address can be read without the saved connections.
    const auto saved = connectionchoice::isUnsaved(m_arguments) ? std::vector<ConnectionProfile>() : profiles();
    if (!saved)
        return std::unexpected(saved.error());
    if (const auto read = readClientConfig(); !read)
        return std::unexpected(read.error());
    if (!std::exchange(m_claimedCaFile, true)) {
        if (const auto claimed = commandfiles::claim(*this, m_arguments.value(u"ca-file"_s)); !claimed)
            return std::unexpected(claimed.error());
    }
    auto profile = connectionchoice::choose(m_arguments, *saved, m_clientConfig.value_or(ClientConfig()));
    if (!profile)
        return std::unexpected(m_out.fail(ExitCode::Usage, profile.error(), {.code = u"connection"_s}));
    if (profile->temporary && signin::commandGivesCredential(profile->options))
        chooseLoginForCommand(*profile, m_environment);
    return connectionchoice::withKeyIdentity(*std::move(profile), m_environment);
}

Result<void> CommandContext::changeOptions(const QString &profileId,
                                           const std::function<void(QMap<QString, QString> &)> &edit)
{
    return loadProfiles().and_then([&] { return m_profiles->changeOptions(profileId, edit); });
}

void CommandContext::interrupt()
{
    m_interrupted = true;
    Q_EMIT interrupted();
    if (m_senders > 0)
        return;
    for (const auto &connection : m_connections) {
        if (connection->broker)
            releaseAndClose(this, connection->broker.get());
    }
}

QCoro::Task<Result<Secret>> CommandContext::keptSecret(QString entry)
{
    return withinKeychainLimit(this, m_secrets->read(std::move(entry)));
}

QCoro::Task<Result<void>> CommandContext::keepSecret(QString entry, Secret secret)
{
    return withinKeychainLimit(this, m_secrets->write(std::move(entry), std::move(secret)));
}

QCoro::Task<Result<void>> CommandContext::removeSecret(QString entry)
{
    return withinKeychainLimit(this, m_secrets->remove(std::move(entry)));
}

QCoro::Task<std::expected<Credential, ExitCode>> CommandContext::credentialFor(ConnectionProfile profile,
                                                                               Credentials which)
{
    const BrokerDescriptor &broker = descriptorFor(profile.kind);
    if (signin::commandGivesCredential(profile.options)) {
        if (hasUser(profile.credentialKind) && profile.user.isEmpty())
            co_return std::unexpected(m_out.failUsage(u"The secret command gives the password. Set DLO_USER too."_s));
        co_return Credential{.kind = profile.credentialKind, .user = profile.user};
    }
    if (which == Credentials::OfEnvironment) {
        const auto given = m_environment.forKind(profile.credentialKind, profile.user, broker);
        if (!given)
            co_return std::unexpected(m_out.fail(ExitCode::Usage, given.error(), {.code = u"credential"_s}));
        if (*given)
            co_return **given;
    }
    if (!needsSecret(profile.credentialKind))
        co_return Credential{.kind = profile.credentialKind};
    if (profile.temporary && m_clientConfig) {
        if (!m_clientConfig->credential.secret.isEmpty())
            co_return Credential(m_clientConfig->credential);
        co_return std::unexpected(m_out.fail(
            ExitCode::Credential, u"The client configuration has no password. Set DLO_PASSWORD in the environment."_s,
            {.code = u"no-secret"_s}));
    }
    const auto kept = co_await keptSecret(profile.id);
    if (kept) {
        m_out.guard(*kept);
        co_return Credential{.kind = profile.credentialKind, .user = profile.user, .secret = *kept};
    }
    const Error &error = kept.error();
    const QString variable = QString::fromLatin1(broker.credentialType(profile.credentialKind).secretVariable);
    const QString why = error.kind == ErrorKind::NotFound
        ? u"The keychain has no credentials for connection \"%1\", or it is locked."_s.arg(profile.name)
        : u"Cannot read the credentials for connection \"%1\" from the keychain (%2)."_s.arg(profile.name,
                                                                                             error.serverText);
    co_return std::unexpected(
        m_out.fail(ExitCode::Credential, u"%1 Set %2 in the environment."_s.arg(why, variable), error));
}

QCoro::Task<std::expected<Secret, ExitCode>> CommandContext::proxyPasswordFor(ConnectionProfile profile,
                                                                              Credentials which)
{
    const auto saved = ProxySettings::parse(profile.proxy);
    const auto used = m_arguments.has(u"proxy"_s) ? ProxySettings::parse(m_arguments.value(u"proxy"_s)) : saved;
    const bool hasLogin = used && !used->user.isEmpty();
    const bool inKeychain = hasLogin && used == saved && !profile.temporary; // never for another proxy
    const Secret given = m_environment.proxyPassword();
    if (!hasLogin || (!given.isEmpty() && (which == Credentials::OfEnvironment || !inKeychain)))
        co_return given;
    Result<Secret> kept
        = dlo::fail({.kind = ErrorKind::NotFound, .code = u"no-secret"_s, .component = Component::Keychain});
    if (inKeychain)
        kept = co_await keptSecret(ProxyPasswords::keychainEntry(profile.id));
    if (kept) {
        m_out.guard(*kept);
        co_return *kept;
    }
    if (!given.isEmpty())
        co_return given;
    co_return std::unexpected(m_out.fail(
        ExitCode::Credential,
        u"No password is available for proxy user \"%1\". %2Set DLO_PROXY_PASSWORD in the environment."_s.arg(
            used->user, keychainFailure(kept)),
        kept.error()));
}

//! A missing one is only a warning, because records can be read and redriven without their schemas.
QCoro::Task<Secret> CommandContext::registryPasswordFor(ConnectionProfile profile, Credentials which)
{
    if (!descriptorFor(profile.kind).needsRegistryPassword(profile.options))
        co_return Secret();
    Secret password = which == Credentials::OfEnvironment ? m_environment.registryPassword() : Secret();
    if (password.isEmpty() && profile.temporary && m_clientConfig)
        password = m_clientConfig->credential.registryPassword;
    QString failure;
    if (password.isEmpty() && !profile.temporary) {
        const auto kept
            = co_await keptSecret(ProxyPasswords::keychainEntry(profile.id, ProxyPasswords::Service::Registry));
        password = kept.value_or(Secret());
        failure = keychainFailure(kept);
    }
    if (password.isEmpty())
        m_out.warn(u"no-registry-password"_s,
                   u"No Schema Registry password is available. %1Set DLO_REGISTRY_PASSWORD in the environment."_s.arg(
                       failure));
    else
        m_out.guard(password);
    co_return password;
}

QCoro::Task<CommandContext::Opened> CommandContext::open(ConnectionProfile profile, Credentials which)
{
    if (const auto keys = loadKeys(); !keys)
        co_return std::unexpected(keys.error());
    auto credential = co_await credentialFor(profile, which);
    if (!credential)
        co_return std::unexpected(credential.error());
    const auto named = co_await namedSecretsFor(this, profile, which);
    if (!named)
        co_return std::unexpected(named.error());
    credential->named = *named;
    if (const auto &loaded = loadProfiles(); !loaded)
        m_out.warn(loaded.error().code,
                   u"Cannot read the saved connections, so nothing can be sent. %1"_s.arg(loaded.error().serverText));
    BrokerEndpoint endpoint = profile.endpoint(*credential);
    if (profile.temporary && !endpoint.options.contains(failureMappingOption)) {
        if (const QString mapping = acceptedmapping::read(journalFile(), profile); !mapping.isEmpty())
            endpoint.options.insert(failureMappingOption, mapping);
    }
    const auto proxyPassword = co_await proxyPasswordFor(profile, which);
    if (!proxyPassword)
        co_return std::unexpected(proxyPassword.error());
    endpoint.tls.proxy.password = fixedProxyPassword(*proxyPassword);
    endpoint.credential.registryPassword = co_await registryPasswordFor(profile, which);
    if (const QString warning = descriptorFor(profile.kind).exposure(endpoint); profile.temporary && !warning.isEmpty())
        m_out.warn(u"unencrypted-credentials"_s, warning.section(": "_L1, 1)); // without its own "Warning"
    if (m_arguments.has(u"proxy"_s))
        endpoint.tls.proxy.setting = m_arguments.value(u"proxy"_s);
    const auto key = std::make_shared<QString>(brokerKey(profile));
    if (descriptorFor(profile.kind).needsHandledMarks())
        endpoint.marks = m_leavesFilesAlone ? readOnlyMarks(journalFile(), key) : handledMarks(journal(), key);
    if (const QString note = connectionchoice::addressNote(m_arguments, profile); !note.isEmpty())
        m_out.warn(u"url-note"_s, note);
    if (const auto time = retrytime::parse(m_arguments.value(u"retry-time"_s)))
        setRetryTimes(endpoint.options, {{retrytime::otherQueues, *time}});
    auto made = makeBroker(endpoint);
    if (!made)
        co_return std::unexpected(m_out.fail(made.error()));
    auto *connection = m_connections
                           .emplace_back(std::make_unique<CommandConnection>(
                               CommandConnection{.profile = profile, .broker = std::move(*made), .key = key}))
                           .get();
    connection->broker->setDecoders(std::make_shared<QueueDecoders>(
        journalFile(), brokerKey(profile), m_keys->ring(), SchemaStore::filesOf(journalFile(), savedIdsOf(profile))));
    connection->broker->setAcceptsReadRisks(m_arguments.has(u"read-anyway"_s));
    const auto info = co_await connection->broker->probe();
    if (!info) {
        if (const QString note = connectionchoice::kindNote(m_arguments, profile); !note.isEmpty() && !m_interrupted)
            m_out.warn(u"url-note"_s, note);
        const ExitCode code = m_out.fail(info.error());
        if (isIdentityError(info.error()) && !profile.temporary && profile.options.contains(accountOption))
            m_out.note(u"Only if the broker was rebuilt or renamed: dead-letter-office connections rebind"_s
                       + nameAndOptions(profile.name, {}));
        co_return std::unexpected(code);
    }
    // An unsaved connection is free of another account's lock only if it names its own account.
    connection->lock = lockOf(profile, info->isAccount ? std::nullopt : std::optional(info->identity));
    *key = co_await journalKey(matcher(profile, info->identity));
    connection->broker->setDeliveryStore(std::make_shared<DeliveryStore>(journalFile(), key));
    co_await warnOfLosses(this, connection->broker.get());
    if (descriptorFor(profile.kind).needsRescueLog() && !m_leavesFilesAlone) {
        connection->broker->setRescueLog(journalRescues(
            journal(), [origin = originOf(*connection)] { return origin.stamp({}); },
            [mayWrite = !connection->lock] { return mayWrite; }));
        co_await warnOfDropped(this, connection->broker.get());
    }
    if (!connection->lock)
        warnOfSeparateJournal(m_out, profile, m_profiles->profiles());
    if (const Limitation *outage = info->outage()) {
        const auto message = sentences::ofLimitation(*outage);
        m_out.warn(outage->effect.code, message.what + u' ' + message.next);
    }
    if (const auto bound = bind(connection->profile, *info); !bound)
        co_return std::unexpected(m_out.fail(bound.error()));
    co_await team().attach(connection);
    co_return connection;
}

//! Fails only if the connection is bound to another broker by now.
Result<void> CommandContext::bind(ConnectionProfile &profile, const BrokerInfo &info)
{
    if (m_leavesFilesAlone || profile.temporary || !ProfileStore::needsBinding(profile, info.identity))
        return {};
    const bool wasBound = !std::exchange(profile.options[accountOption], info.identity.toString()).isEmpty();
    auto bound = loadProfiles().and_then([&] { return m_profiles->bind(profile.id, info); });
    if (bound || isIdentityError(bound.error()))
        return bound;
    if (!wasBound)
        m_out.warn(u"account-not-saved"_s,
                   u"Could not bind connection \"%1\" to %2, so a change of cluster or account will not be detected. "
                   "Cannot write the connections file: %3"_s.arg(profile.name, info.identity.label(),
                                                                 bound.error().serverText));
    return {};
}

QCoro::Task<CommandContext::Opened> CommandContext::open()
{
    const auto profile = chosen();
    if (!profile)
        co_return std::unexpected(profile.error());
    const auto opened = co_await open(*profile);
    if (opened && m_arguments.startsWithQueue) {
        const QString queue = co_await meantQueue((*opened)->broker.get(), m_arguments.words.constFirst());
        m_arguments.words.first() = queue;
    }
    co_return opened;
}

QCoro::Task<CommandContext::Opened> CommandContext::openFile(QString path)
{
    if (const auto keys = loadKeys(); !keys)
        co_return std::unexpected(keys.error());
    const auto summary
        = co_await onWorker([path, cancelled = flagOnInterrupt(this)] { return FileSummary::read(path, *cancelled); });
    if (!summary)
        co_return std::unexpected(commandfiles::fail(*this, summary.error()));
    auto broker = std::make_unique<FileBroker>(*summary);
    const ConnectionProfile profile = broker->profile();
    broker->setDecoders(std::make_shared<QueueDecoders>(journalFile(), brokerKey(profile), m_keys->ring()));
    m_connections.push_back(std::make_unique<CommandConnection>(profile, std::move(broker)));
    co_return m_connections.back().get();
}

QCoro::Task<> CommandContext::giveBack()
{
    for (const auto &connection : m_connections) {
        if (!connection->lock)
            co_await StoredPayloads::removeLeftovers(connection->broker.get());
        if (connection->broker)
            warnOfUnreleased(*this, co_await connection->broker->giveBack());
    }
}

} // namespace dlo
