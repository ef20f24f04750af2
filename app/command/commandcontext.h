// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/clientconfig.h"
#include "command/commandarguments.h"
#include "command/commandoutput.h"
#include "command/environmentcredential.h"
#include "redrive/redriver.h"
#include "session/brokermatcher.h"
#include "session/connectionprofile.h"
#include "redrive/redriveplan.h"

#include <QCoroTask>
#include <QObject>

#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

class QSettings;
class QTemporaryDir;

namespace dlo {

class DecisionStore;
class DecryptionKeys;
class Journal;
class KeyRing;
class MaskRules;
class ProfileStore;
class SecretStore;
class CommandTeam;
class Verifier;
struct DecisionScope;
struct LoadedList;

//! Where a command finds what the window keeps; each folder is made when it is needed.
struct CommandFolders
{
    QString config = {}; //!< connections
    QString data = {}; //!< the journal
};

//! One broker that a command talks to.
struct CommandConnection
{
    ConnectionProfile profile = {};
    std::unique_ptr<Broker> broker = nullptr;
    std::shared_ptr<QString> key = nullptr; //!< BrokerMatcher::journalKey(); null for a file
    std::optional<QString> lock = std::nullopt; //!< why nothing may be sent, see connectionchoice::lockOf()
    std::shared_ptr<const LoadedList> listed = nullptr; //!< the DLQ, if the command has just read it for its plan
};

//! Under which names the journal knows what is done through this connection.
[[nodiscard]] inline Redriver::Origin originOf(const CommandConnection &connection)
{
    return {.broker = *connection.key, .connection = connection.profile.id, .connectionName = connection.profile.name};
}

/*! What a command works with: its arguments, what it says, the saved connections, their secrets, the journal and the
   brokers. No display is needed. Main thread; lives until the event loop has ended. What goes wrong here is said here:
   the caller gets the exit code. */
class CommandContext : public QObject
{
    Q_OBJECT
public:
    CommandContext(CommandArguments arguments, const CommandFolders &folders, EnvironmentCredential environment,
                   std::unique_ptr<SecretStore> secrets, CommandOutput &out);
    ~CommandContext() override;

    [[nodiscard]] const CommandArguments &arguments() const { return m_arguments; }
    [[nodiscard]] CommandOutput &out() { return m_out; }
    [[nodiscard]] const CommandFolders &folders() const { return m_folders; }
    [[nodiscard]] const EnvironmentCredential &environment() const { return m_environment; }
    //! Of --client-config, once chosen() has read it.
    [[nodiscard]] const std::optional<ClientConfig> &clientConfig() const { return m_clientConfig; }
    //! Made at the first call.
    [[nodiscard]] Journal &journal();
    //! The same, but while there is no journal file, an empty one that is discarded. Nothing may be recorded in it.
    [[nodiscard]] Journal &journalForReading();
    [[nodiscard]] QString journalFile() const;
    //! The journal, if it has content, and the key of \a broker in it. Null for a file.
    [[nodiscard]] std::pair<Journal *, QString> historyOf(const Broker &broker);
    //! For one read of \a broker, which open() returned. Null while there is no journal.
    [[nodiscard]] std::unique_ptr<Verifier> verifier(Broker &broker);
    //! Among the saved connections. \a found: as for BrokerMatcher.
    [[nodiscard]] BrokerMatcher matcher(const ConnectionProfile &profile,
                                        const std::optional<BrokerIdentity> &found = std::nullopt);
    //! BrokerMatcher::journalKey(). It neither creates nor changes the journal.
    QCoro::Task<QString> journalKey(BrokerMatcher matcher);
    //! The ID of \a profile. For one that is not saved, those of the saved connections to its broker.
    [[nodiscard]] QStringList savedIdsOf(const ConnectionProfile &profile);
    //! Made at the first call, and empty until it is synchronised.
    [[nodiscard]] DecisionStore &decisions();
    //! Brings decisions() and the disk up to date with each other, or reports why that failed.
    QCoro::Task<ExitCode> syncDecisions();
    //! The same for a command that goes on without them: it warns, once.
    QCoro::Task<> loadDecisions();
    [[nodiscard]] DecisionScope decisionScope(const CommandConnection &connection);
    [[nodiscard]] CommandTeam &team(); //!< made at the first call
    //! \a plan with the decryption keys that were entered in the window.
    [[nodiscard]] RedrivePlan withKeys(RedrivePlan plan);
    //! Those keys, or the ones in the environment. The keychain is asked when a payload needs them.
    [[nodiscard]] std::expected<std::shared_ptr<KeyRing>, ExitCode> keyRing();
    //! Where plans are kept while they are carried out, to be gone on with after a crash; made when missing.
    [[nodiscard]] QString plansFolder() const;

    //! The saved connections, read once. Their faults have been reported.
    [[nodiscard]] std::expected<ProfileStore *, ExitCode> profileStore();
    [[nodiscard]] ProfileStore &loadedProfiles(); //!< empty if they cannot be read
    [[nodiscard]] MaskRules savedMasks(const QString &connection) const; //!< as set in the window
    [[nodiscard]] std::expected<std::vector<ConnectionProfile>, ExitCode> profiles();
    //! For an error of the ProfileStore.
    ExitCode failProfiles(const Error &error);
    //! Null if there is none, or if the saved connections cannot be read.
    [[nodiscard]] const ConnectionProfile *savedProfile(const QString &id);
    //! Which connection the arguments mean.
    [[nodiscard]] std::expected<ConnectionProfile, ExitCode> chosen();
    //! ProfileStore::changeOptions(). Brokers that are already open keep their options.
    [[nodiscard]] Result<void> changeOptions(const QString &profileId,
                                             const std::function<void(QMap<QString, QString> &)> &edit);

    //! Keychain calls that end after keychainLimit, or at a signal.
    QCoro::Task<Result<Secret>> keptSecret(QString entry);
    QCoro::Task<Result<void>> keepSecret(QString entry, Secret secret);
    QCoro::Task<Result<void>> removeSecret(QString entry);

    //! Before open(): binds no account, and neither creates nor changes the journal.
    void leaveStoredFilesAlone() { m_leavesFilesAlone = true; }

    using Opened = std::expected<CommandConnection *, ExitCode>;
    enum class Credentials : std::uint8_t
    {
        OfEnvironment, //!< first, then those of the keychain
        Kept //!< of the keychain only: what the environment has is meant for another broker
    };
    //! Finds the credential and asks the broker what it is.
    QCoro::Task<Opened> open(ConnectionProfile profile, Credentials which = Credentials::OfEnvironment);
    //! The one that the arguments mean.
    QCoro::Task<Opened> open();
    //! An incident file, an export or a dump, in place of a broker.
    QCoro::Task<Opened> openFile(QString path);
    QCoro::Task<> giveBack(); //!< Broker::giveBack() of all that were opened

    //! Keeps \a job until the event loop has ended. It is destroyed before the brokers and the journal.
    template <typename Job>
    Job &keep(std::unique_ptr<Job> job)
    {
        Job &kept = *job;
        m_jobs.push_back(std::move(job));
        return kept;
    }

    //! A signal came. While something is sent (setSending()) the command sees to it by itself; otherwise its brokers
    //! are closed, so that what it waits for ends.
    void interrupt();
    void setSending(bool sending) { m_senders += sending ? 1 : -1; } //!< in pairs
    [[nodiscard]] bool isInterrupted() const { return m_interrupted; }

    //! How long a keychain may take, which may ask somebody who is not there.
    static constexpr std::chrono::seconds keychainLimit{30};

Q_SIGNALS:
    void interrupted();

private:
    QCoro::Task<std::expected<Credential, ExitCode>> credentialFor(ConnectionProfile profile, Credentials which);
    QCoro::Task<std::expected<Secret, ExitCode>> proxyPasswordFor(ConnectionProfile profile, Credentials which);
    QCoro::Task<Secret> registryPasswordFor(ConnectionProfile profile, Credentials which);
    [[nodiscard]] std::expected<void, ExitCode> readClientConfig();
    [[nodiscard]] std::expected<void, ExitCode> loadKeys(); //!< their names; the keychain is not asked yet
    [[nodiscard]] Result<void> bind(ConnectionProfile &profile, const BrokerInfo &info);
    [[nodiscard]] const Result<void> &loadProfiles();
    [[nodiscard]] std::optional<QString> lockOf(const ConnectionProfile &profile,
                                                const std::optional<BrokerIdentity> &found = std::nullopt);

    CommandArguments m_arguments;
    CommandFolders m_folders;
    EnvironmentCredential m_environment;
    std::unique_ptr<SecretStore> m_secrets;
    CommandOutput &m_out;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<QTemporaryDir> m_scratchFolder;
    std::unique_ptr<Journal> m_scratchJournal;
    std::unique_ptr<DecisionStore> m_decisions;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<DecryptionKeys> m_keys;
    std::unique_ptr<ProfileStore> m_profiles;
    Result<void> m_profilesLoaded;
    std::optional<ClientConfig> m_clientConfig; //!< read once, because the file may be a pipe
    std::vector<std::unique_ptr<CommandConnection>> m_connections;
    std::unique_ptr<CommandTeam> m_team;
    std::vector<std::unique_ptr<QObject>> m_jobs;
    int m_senders = 0;
    bool m_leavesFilesAlone = false;
    bool m_hasLoadedDecisions = false;
    bool m_claimedCaFile = false;
    bool m_interrupted = false;
};

} // namespace dlo
