// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "base/core/requestscheduler.h"
#include "monitoring/depth/depthsampler.h"
#include "messages/list/letterloader.h"
#include "messages/list/lettertablemodel.h"
#include "redrive/redriver.h"
#include "session/actionpolicy.h"
#include "session/activitymodel.h"
#include "session/answerstore.h"
#include "session/autorefresh.h"
#include "session/connectionhealth.h"
#include "session/deadlettercounts.h"
#include "session/listupdater.h"
#include "session/movewatch.h"
#include "session/queuecatalogue.h"
#include "session/runregistry.h"
#include "session/writelock.h"

#include <memory>

class QThreadPool;

namespace dlo {

class BlockageWatch;
class BrokerMatcher;
class DlqIndex;
class HealthySamples;
class HeldFixes;
class KeyRing;
class NameCache;
class ProfileStore;
struct IndexedConnection;

/*! One open connection: its broker, its state, and the parts that work on them. Each part uses only those that are
   declared before it, and the session forwards their signals. Views use the parts and never the broker. GUI thread. */
class Session : public QObject
{
    Q_OBJECT
public:
    enum class State : std::uint8_t
    {
        Closed,
        Connecting,
        Ready,
        Failed
    };

    //! \a unlockFor: another time, for tests.
    Session(ConnectionProfile profile, Journal &journal, QThreadPool *pool, QObject *parent = nullptr,
            std::chrono::milliseconds unlockFor = WriteLock::unlockTime);
    ~Session() override;

    [[nodiscard]] const ConnectionProfile &profile() const { return m_profile; }
    //! Another name, environment or read-only mark; locks. The way to the broker stays: open() again when that changed.
    void setProfile(const ConnectionProfile &profile);
    void setBinding(const QString &identity) { m_profile.options.insert(accountOption, identity); }
    //! For the locks and the journal that connections to one broker share.
    void setSavedConnections(const ProfileStore &saved);
    using OptionWriter = std::function<Result<void>(const QString &key, const QString &value)>;
    void setOptionWriter(OptionWriter writer) { m_writeOption = std::move(writer); }
    [[nodiscard]] Result<void> rememberReadConsent(); //!< saves readConsentOption with the connection
    void setAnswerStore(AnswerStore *store) { m_answerStore = store; } //!< must outlive it
    [[nodiscard]] AnswerStore *answerStore() const { return m_answerStore; } //!< null: none
    [[nodiscard]] DecisionScope decisionScope() const;
    //! Saves \a mapping with the connection, and reads the list again with it. Refused during an action.
    [[nodiscard]] Result<void> setFailureMapping(const QString &mapping);
    //! Takes the DLQ marks and added queues of \a options, without reconnecting or locking.
    void setQueueOptions(const QMap<QString, QString> &options);
    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isReady() const { return m_state == State::Ready && m_broker; }
    //! True while the broker gives no answer at all, although it was reached before: what is shown is old.
    [[nodiscard]] bool isUnreachable() const { return isReady() && m_health.isUnreachable(); }
    //! An action is under way, or a run that is not paused.
    [[nodiscard]] bool isBusy() const { return m_redriver.busyCount() > 0 || m_runs.isAnyActive(); }
    //! Actions that a depth may show already, although their results are not here yet.
    [[nodiscard]] qint64 actionsInFlight() const;
    [[nodiscard]] const std::optional<Error> &error() const { return m_health.error(); }
    [[nodiscard]] const BrokerInfo &info() const { return m_info; }
    [[nodiscard]] bool can(Ability ability) const { return bool(m_info.capabilities.can(ability)); }
    //! Letters may be listed without asking the user, because that has no side effects.
    [[nodiscard]] bool canReadFreely() const;
    [[nodiscard]] bool hasReadConsent() const; //!< readConsentOption
    [[nodiscard]] const std::vector<Queue> &queues() const { return m_catalogue.queues(); }
    [[nodiscard]] Redriver::Origin origin() const; //!< where the journal says that an action was begun
    //! As the journal knows it, see BrokerMatcher::journalKey(). It may change when the broker has identified itself.
    [[nodiscard]] QString broker() const { return *m_brokerKey; }
    [[nodiscard]] QString addressKey() const; //!< brokerKey()
    //! Whether a plan or run with this \a key and \a identity is for this broker.
    [[nodiscard]] bool isBrokerOf(const QString &key, const QString &identity) const;
    [[nodiscard]] BrokerClock brokerClock() const { return clockOf(m_broker.get()); }
    [[nodiscard]] Broker *client() const { return m_broker.get(); } //!< for models; null: none

    void setKeyRing(const std::shared_ptr<KeyRing> &keys);
    void reloadDecoders(); //!< after a queue's decoders or the keys have changed

    //! Makes the broker and probes. \a credential is kept in memory until the session closes. A second call reconnects;
    //! what was shown stays shown. While actions are under way the new broker waits for their answers: cut short, each
    //! would be of unknown outcome. Until then nothing new can begin (state Connecting).
    void open(const Credential &credential);
    void open(std::unique_ptr<Broker> broker) { replaceBroker(std::move(broker)); } //!< one that was made elsewhere
    void close();
    //! Reads queues, groups and the shown letters again; keeps what is there when it fails. After a rejected
    //! login, it tries that again first.
    void refresh();
    void select(const LetterQuery &query); //!< LetterLoader::select(), with the consent that the user has saved
    //! PolicyEditor::setPolicy(), after which the session is refreshed.
    QCoro::Task<Result<void>> setRedrivePolicy(QString queue, std::optional<RedrivePolicy> policy);
    QCoro::Task<void> probeAgain(); //!< while BrokerInfo::outage(); a failure changes nothing
    void refreshAfterRun(); //!< like refresh(), but see QueueCatalogue::refreshChanged()
    void disconnectFrom(const QObject *receiver); //!< the signals of the session, letters(), loader() and depth()

    [[nodiscard]] Journal &journal() { return m_journal; }
    [[nodiscard]] ActivityModel &activity() { return m_activity; }
    [[nodiscard]] auto &letters(this auto &self) { return self.m_letters; }
    [[nodiscard]] LetterLoader &loader() { return m_loader; }
    [[nodiscard]] DepthSampler &depth() { return m_depth; }
    [[nodiscard]] Redriver &redriver() { return m_redriver; }
    [[nodiscard]] MoveWatch &moves() { return m_moves; }
    [[nodiscard]] AutoRefresh &autoRefresh() { return m_autoRefresh; }
    [[nodiscard]] auto &writeLock(this auto &self) { return self.m_writeLock; }
    [[nodiscard]] auto &policy(this auto &self) { return self.m_policy; }
    [[nodiscard]] auto &health(this auto &self) { return self.m_health; }
    [[nodiscard]] auto &catalogue(this auto &self) { return self.m_catalogue; }
    [[nodiscard]] auto &counts(this auto &self) { return self.m_counts; }
    [[nodiscard]] const std::shared_ptr<RequestScheduler> &scheduler() const { return m_scheduler; }
    [[nodiscard]] auto &listUpdater(this auto &self) { return self.m_listUpdater; }
    [[nodiscard]] auto &runs(this auto &self) { return self.m_runs; }
    [[nodiscard]] DlqIndex &index() const { return *m_index; }
    [[nodiscard]] BlockageWatch &blockages() const { return *m_blockages; }
    [[nodiscard]] NameCache &names() const { return *m_names; }
    [[nodiscard]] HeldFixes &heldFixes() const { return *m_heldFixes; }
    [[nodiscard]] HealthySamples &healthySamples() const { return *m_healthySamples; }

    //! Broker::payloadCheck(); without a broker it refuses nothing.
    [[nodiscard]] Broker::PayloadCheck payloadCheck() const;
    [[nodiscard]] Broker::Normaliser normaliser() const { return m_broker ? m_broker->normaliser() : nullptr; }
    [[nodiscard]] const CurlExporter *curlExporter() const { return m_broker ? m_broker->curlExporter() : nullptr; }
    //! The letter with all that can be known of it (Broker::details).
    QCoro::Task<Result<DeadLetter>> details(DeadLetter letter);
    //! Empty where the broker records none. Its errors do not affect health().
    QCoro::Task<Result<MessageTraces>> traces(DeadLetter letter);
    //! Payloads that were republished to \a queue of this broker and accepted, newest first, from the journal; at most
    //! \a most. Of what was encrypted the journal keeps none.
    QCoro::Task<Result<std::vector<QByteArray>>> acceptedPayloads(QString queue, int most = 200);

Q_SIGNALS:
    void stateChanged();
    void brokerChanged(); //!< broker() is another key
    void dataChanged(); //!< of catalogue(), counts(), index() or listUpdater()
    void permissionsChanged();
    void decodersChanged();
    void acted(const dlo::Verdict &verdict); //!< an action ended, of the session's own redriver or of a run
    void credentialNeeded(); //!< 401: the credential is missing or has expired; open() again with another

private:
    void setState(State state, std::optional<Error> error);
    void replaceBroker(Result<std::unique_ptr<Broker>> made);
    void releaseBroker();
    void attach(Broker *broker);
    void attachDecoders(Broker &broker);
    void openWaiting();
    [[nodiscard]] BrokerMatcher matcher() const;
    void setBrokerKey(const QString &key);
    void inheritLock();
    void connectParts();
    [[nodiscard]] IndexedConnection indexedConnection() const;
    QCoro::Task<void> probe();
    QCoro::Task<void> retryLogin();
    void onFinished(const Verdict &verdict);

    ConnectionProfile m_profile;
    std::shared_ptr<QString> m_brokerKey; //!< shared with the handled marks
    QPointer<const ProfileStore> m_saved;
    AnswerStore *m_answerStore = nullptr;
    OptionWriter m_writeOption;
    Journal &m_journal;
    State m_state = State::Closed;
    BrokerInfo m_info;
    std::shared_ptr<KeyRing> m_keys;
    quint64 m_generation = 0; //!< of the broker: the late probe of an earlier one is dropped
    // A part's constructor connects to those above it.
    std::shared_ptr<RequestScheduler> m_scheduler = std::make_shared<RequestScheduler>();
    ActivityModel m_activity;
    LetterTableModel m_letters;
    LetterLoader m_loader{m_letters};
    DepthSampler m_depth;
    WriteLock m_writeLock;
    Redriver m_redriver{origin(), m_journal};
    MoveWatch m_moves;
    std::unique_ptr<NameCache> m_names;
    std::unique_ptr<HeldFixes> m_heldFixes;
    std::unique_ptr<HealthySamples> m_healthySamples;
    std::unique_ptr<DlqIndex> m_index;
    QueueCatalogue m_catalogue{*this};
    ConnectionHealth m_health{*this};
    DeadLetterCounts m_counts{*this};
    ListUpdater m_listUpdater{*this};
    AutoRefresh m_autoRefresh{*this};
    std::unique_ptr<BlockageWatch> m_blockages;
    RunRegistry m_runs{*this};
    ActionPolicy m_policy{*this};
    std::unique_ptr<Broker> m_broker;
    bool m_isRetryingLogin = false;
    std::optional<Result<std::unique_ptr<Broker>>> m_waiting; //!< to be opened when nothing is under way
};

} // namespace dlo
