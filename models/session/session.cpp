// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/session.h"

#include "brokers/queueanswers.h"
#include "brokers/storedpayloads.h"
#include "journal/entries/entryreader.h"
#include "journal/journalworker.h"
#include "brokers/deliverystore.h"
#include "brokers/brokerregistry.h"
#include "brokers/signin/signinoptions.h"
#include "journal/marks/journalmarks.h"
#include "journal/entries/journalrescues.h"
#include "messages/names/namecache.h"
#include "redrive/redriverunner.h"
#include "session/brokerkey.h"
#include "payload/chain/queuedecoders.h"
#include "session/brokermatcher.h"
#include "session/blockagewatch.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/fileconnection.h"
#include "session/healthysamples.h"
#include "session/heldfixes.h"
#include "session/profilestore.h"
#include "session/schemastore.h"
#include "session/returnwatch.h"

#include <QTimer>

#include <utility>

namespace dlo {

namespace {

//! Closing alone would leave held SQS messages hidden, and put those of a quorum queue out of order.
void closeAfterGivingBack(Broker *broker)
{
    const auto close = [broker] {
        broker->close();
        broker->deleteLater();
    };
    auto givingBack = broker->giveBack();
    if (givingBack.isReady())
        return close();
    QCoro::connect(std::move(givingBack), broker, close);
    QTimer::singleShot(std::chrono::seconds(10), broker, close);
}

} // namespace

Session::Session(ConnectionProfile profile, Journal &journal, QThreadPool *pool, QObject *parent,
                 std::chrono::milliseconds unlockFor)
    : QObject(parent)
    , m_profile(std::move(profile))
    , m_brokerKey(std::make_shared<QString>(brokerKey(m_profile)))
    , m_journal(journal)
    , m_letters(pool)
    , m_writeLock(m_profile, unlockFor)
    , m_names(std::make_unique<NameCache>(m_profile.id))
    , m_heldFixes(std::make_unique<HeldFixes>(*this))
    , m_healthySamples(std::make_unique<HealthySamples>(*this))
    , m_index(std::make_unique<DlqIndex>(IndexSources{.info = m_info,
                                                      .depth = m_depth,
                                                      .list = m_loader,
                                                      .letters = m_letters,
                                                      .journal = journal,
                                                      .samples = *m_healthySamples,
                                                      .scheduler = m_scheduler,
                                                      .isActing = [this] { return isBusy(); }}))
    , m_blockages(std::make_unique<BlockageWatch>(*this))
{
    connectParts();
    new ReturnWatch(*this);
    m_writeLock.guard(m_redriver);
    m_index->setBroker(nullptr, indexedConnection());
    m_moves.setScheduler(m_scheduler);
    m_depth.setScheduler(m_scheduler);
    m_depth.setInterval(std::chrono::seconds(m_profile.samplePace));
    m_scheduler->setForeground([self = QPointer(this)] {
        using enum RequestScheduler::Foreground;
        return !self                                                 ? Idle
            : self->m_loader.state() == LetterLoader::State::Loading ? List
            : self->isBusy()                                         ? Action
                                                                     : Idle;
    });
}

void Session::connectParts()
{
    connect(m_scheduler.get(), &RequestScheduler::rejectionChanged, this,
            [this] { m_loader.setRefusal(m_scheduler->rejection()); });
    connect(m_healthySamples.get(), &HealthySamples::loaded, m_index.get(), &DlqIndex::proceed);
    connect(&m_catalogue, &QueueCatalogue::changed, m_index.get(), &DlqIndex::proceed);
    connect(m_healthySamples.get(), &HealthySamples::changed, m_index.get(), &DlqIndex::noteSamplesChanged);
    connect(this, &Session::decodersChanged, m_index.get(), &DlqIndex::reclassify);
    connect(this, &Session::acted, this, [this](const Verdict &verdict) {
        m_index->noteAction(verdict);
        m_loader.cache().remove(verdict.letter.queue);
        m_loader.cache().remove(verdict.to.queue);
    });
    connect(&m_catalogue, &QueueCatalogue::changed, this, &Session::dataChanged);
    connect(&m_catalogue, &QueueCatalogue::changed, this, [this] {
        if (isReady() && !writeLock().isLocked())
            StoredPayloads::removeLeftovers(m_broker.get());
    });
    connect(&m_counts, &DeadLetterCounts::changed, this, &Session::dataChanged);
    connect(&m_listUpdater, &ListUpdater::changed, this, &Session::dataChanged);
    connect(&m_health, &ConnectionHealth::changed, this, &Session::stateChanged);
    connect(&m_health, &ConnectionHealth::credentialNeeded, this, &Session::credentialNeeded);
    connect(&m_runs, &RunRegistry::acted, this, &Session::acted);
    connect(&m_runs, &RunRegistry::changed, this, &Session::permissionsChanged);
    connect(&m_policy, &ActionPolicy::changed, this, &Session::permissionsChanged);
    connect(&m_writeLock, &WriteLock::changed, this, &Session::permissionsChanged);
    connect(&m_moves, &MoveWatch::changed, this, &Session::permissionsChanged);
    connect(&m_redriver, &Redriver::finished, this, &Session::onFinished);
    connect(&m_redriver, &Redriver::finished, this, &Session::acted);
    connect(&m_redriver, &Redriver::busyChanged, this, &Session::permissionsChanged);
    // Later, when its verdict has been told: what that says of the old credential is not said of the new one.
    connect(&m_redriver, &Redriver::busyChanged, this, &Session::openWaiting, Qt::QueuedConnection);
    connect(&m_runs, &RunRegistry::stopped, this, &Session::openWaiting, Qt::QueuedConnection);
}

IndexedConnection Session::indexedConnection() const
{
    return {.id = m_profile.id,
            .brokerKey = broker(),
            .addressKey = addressKey(),
            .failureMapping = m_profile.options.value(failureMappingOption),
            .isTemporary = m_profile.temporary,
            .isFile = isFileConnection(m_profile)};
}

qint64 Session::actionsInFlight() const
{
    qint64 actions = m_redriver.busyCount();
    m_runs.forEach([&actions](RedriveRunner &run) { actions += run.redriver().busyCount(); });
    return actions;
}

bool Session::hasReadConsent() const
{
    return dlo::hasReadConsent(m_profile);
}

Result<void> Session::rememberReadConsent()
{
    const QString yes = QStringLiteral("yes");
    return (m_writeOption ? m_writeOption(readConsentOption, yes) : Result<void>()).transform([&] {
        m_profile.options.insert(readConsentOption, yes);
    });
}

DecisionScope Session::decisionScope() const
{
    return {
        .connections = {m_profile.id}, .broker = broker(), .identity = m_info.identity, .isKept = !m_profile.temporary};
}

void Session::select(const LetterQuery &query)
{
    if (hasReadConsent())
        m_loader.allowReading();
    m_loader.select(query);
}

Session::~Session()
{
    ++m_generation;
    m_runs.forEach([this](RedriveRunner &run) { run.disconnect(&m_runs); }); // nothing is begun because it halts
    attach(nullptr);
    if (m_broker)
        m_broker->close();
    m_broker.reset();
}

void Session::setProfile(const ConnectionProfile &profile)
{
    const bool hasMoved = brokerKey(profile) != addressKey();
    m_profile = profile;
    if (hasMoved)
        setBrokerKey(addressKey());
    inheritLock();
    m_redriver.setOrigin(origin());
    m_depth.setInterval(std::chrono::seconds(m_profile.samplePace));
    m_writeLock.lock();
    Q_EMIT stateChanged();
}

Result<void> Session::setFailureMapping(const QString &mapping)
{
    if (const auto saved = m_writeOption ? m_writeOption(failureMappingOption, mapping) : Result<void>(); !saved)
        return saved;
    m_profile.options.insert(failureMappingOption, mapping);
    if (!m_broker)
        return {};
    m_broker->setFailureRules(FailureRules::fromOptions(m_profile.options));
    m_letters.setDecoder(MessageDecoder::of(m_broker.get()));
    m_names->setDecoder(m_letters.decoder());
    m_letters.clear();
    m_loader.cache().clear();
    m_loader.refresh();
    m_index->setBroker(isReady() ? m_broker.get() : nullptr, indexedConnection());
    m_index->reclassify();
    return {};
}

void Session::setQueueOptions(const QMap<QString, QString> &options)
{
    const auto marks = deadLetterMarks(options);
    const auto added = enteredQueues(options);
    setDeadLetterMarks(m_profile.options, marks);
    setEnteredQueues(m_profile.options, added);
    setLiveQueues(m_profile.options, liveQueues(options));
    setRetryTimes(m_profile.options, retryTimes(options));
    for (Broker *broker : {m_broker.get(), m_waiting && *m_waiting ? (*m_waiting)->get() : nullptr}) {
        if (broker) {
            broker->setDeadLetterMarks(marks);
            broker->setAddedQueues(added);
            broker->setLiveQueues(liveQueues(options));
            broker->setRetryTimes(retryTimes(options));
        }
    }
    const QPointer<Session> self(this);
    m_catalogue.applyQueueOptions();
    if (self)
        Q_EMIT permissionsChanged();
}

void Session::setSavedConnections(const ProfileStore &saved)
{
    m_saved = &saved;
    connect(&saved, &ProfileStore::changed, this, &Session::inheritLock);
    inheritLock();
}

QString Session::addressKey() const
{
    return brokerKey(m_profile);
}

BrokerMatcher Session::matcher() const
{
    return {m_profile, m_saved ? m_saved->profiles() : std::vector<ConnectionProfile>(),
            m_info.product.isEmpty() ? std::nullopt : std::optional(m_info.identity)};
}

bool Session::isBrokerOf(const QString &key, const QString &identity) const
{
    return key == broker() || matcher().isAtAddress(key) || matcher().matches(key, identity);
}

void Session::setBrokerKey(const QString &key)
{
    if (std::exchange(*m_brokerKey, key) == key)
        return;
    m_redriver.setOrigin(origin());
    m_policy.readUnresolved();
    Q_EMIT brokerChanged();
}

void Session::inheritLock()
{
    const auto locks = isProtected(m_profile) ? std::vector<ConnectionProfile>() : matcher().inheritedLocks();
    m_writeLock.setInheritedFrom(locks.empty() ? QString() : locks.front().name);
}

void Session::open(const Credential &credential)
{
    BrokerEndpoint endpoint = m_profile.endpoint(credential);
    endpoint.marks = handledMarks(m_journal, m_brokerKey);
    replaceBroker(makeBroker(endpoint));
}

Redriver::Origin Session::origin() const
{
    return {.broker = broker(), .connection = m_profile.id, .connectionName = m_profile.name};
}

void Session::setState(State state, std::optional<Error> error)
{
    const QPointer<Session> self(this);
    m_state = state;
    m_health.setError(std::move(error));
    Q_EMIT stateChanged();
    if (self)
        Q_EMIT permissionsChanged();
}

bool Session::canReadFreely() const
{
    return can(Ability::ListLetters) && m_info.capabilities.reading == ReadEffect::None;
}

void Session::openWaiting()
{
    if (m_waiting && !isBusy())
        replaceBroker(*std::exchange(m_waiting, std::nullopt));
}

void Session::replaceBroker(Result<std::unique_ptr<Broker>> made)
{
    if (m_broker && isBusy()) {
        m_waiting = std::move(made);
        m_runs.forEach([](RedriveRunner &run) { run.pause(); });
        return setState(State::Connecting, std::nullopt);
    }
    const auto deliveries
        = m_broker ? m_broker->deliveryStore() : std::make_shared<DeliveryStore>(m_journal.file(), m_brokerKey);
    releaseBroker();
    if (!made)
        return setState(State::Failed, made.error());
    m_redriver.setOrigin(origin());
    m_broker = std::move(*made);
    m_broker->setRescueLog(journalRescues(
        m_journal,
        [origin = origin(), key = m_brokerKey] mutable {
            origin.broker = *key;
            return origin.stamp({});
        },
        [lock = QPointer(&m_writeLock)] { return lock && lock->mayRenew(); }));
    m_broker->setDeliveryStore(deliveries);
    connect(m_broker.get(), &Broker::exchanged, &m_activity, &ActivityModel::add);
    connect(m_broker.get(), &Broker::infoChanged, this, [this] {
        m_info = m_broker->info();
        Q_EMIT stateChanged();
        Q_EMIT permissionsChanged();
    });
    setState(State::Connecting, std::nullopt);
    m_policy.readUnresolved();
    probe();
}

void Session::close()
{
    if (m_broker && !isBusy()) {
        attach(nullptr);
        m_broker->disconnect(this);
        m_broker->disconnect(&m_activity);
        m_broker->setParent(&m_journal); // it outlives this session, and may still save rescued messages there
        closeAfterGivingBack(m_broker.release());
    }
    releaseBroker();
    m_info = {};
    setState(State::Closed, std::nullopt);
}

//! The old broker may be on the stack below (a 401 that led here), so it is closed now and deleted later.
void Session::releaseBroker()
{
    ++m_generation;
    m_waiting.reset();
    m_isRetryingLogin = false;
    m_health.reset();
    attach(nullptr);
    m_scheduler->resume();
    if (!m_broker)
        return;
    m_broker->disconnect(this);
    m_broker->close();
    m_broker->disconnect(&m_activity);
    m_broker.release()->deleteLater();
}

void Session::attachDecoders(Broker &broker)
{
    broker.setDecoders(std::make_shared<QueueDecoders>(m_journal.file(), brokerKey(m_profile), m_keys,
                                                       SchemaStore::filesOf(m_journal.file(), {m_profile.id})));
    broker.setExpectations(m_healthySamples->expectations());
    m_letters.setDecoder(MessageDecoder::of(&broker));
    m_names->setDecoder(m_letters.decoder());
}

void Session::setKeyRing(const std::shared_ptr<KeyRing> &keys)
{
    if (std::exchange(m_keys, keys) != keys && m_broker)
        attachDecoders(*m_broker);
}

void Session::reloadDecoders()
{
    m_letters.setDecoder(m_letters.decoder());
    m_names->setDecoder(m_letters.decoder());
    Q_EMIT decodersChanged();
}

void Session::attach(Broker *broker)
{
    m_catalogue.setBroker(broker);
    m_counts.reset();
    if (broker)
        attachDecoders(*broker);
    m_index->setBroker(broker, indexedConnection());
    m_loader.setBroker(broker);
    m_depth.setBroker(broker);
    m_moves.setBroker(broker);
    m_redriver.setBroker(broker);
    m_runs.forEach([broker](RedriveRunner &run) { run.redriver().setBroker(broker); });
}

QCoro::Task<void> Session::probe()
{
    const QPointer<Session> self(this);
    const quint64 generation = m_generation;
    // A password is the same at each attempt, also if a command supplies it.
    const CredentialKind kind = m_profile.credentialKind;
    m_scheduler->setLoginRenewable(kind != CredentialKind::None && kind != CredentialKind::UserLogin
                                   && !signin::needsStoredSecret(kind, m_profile.options));
    m_scheduler->resume();
    const auto found = co_await m_broker->probe();
    if (!self || generation != m_generation)
        co_return;
    if (!found) {
        setState(State::Failed, found.error());
        if (self)
            m_health.noteError(found.error());
        co_return;
    }
    m_info = *found;
    if (matcher().followsIdentity()) {
        const auto known = co_await knownBrokers(&m_journal);
        if (!self || generation != m_generation)
            co_return;
        if (known) // otherwise the journal is unusable, and nothing can be sent
            setBrokerKey(matcher().journalKey(*known));
    }
    inheritLock();
    attach(m_broker.get());
    setState(State::Ready, std::nullopt);
    if (!self || generation != m_generation)
        co_return;
    m_loader.load(m_loader.query());
    m_catalogue.refresh();
}

QCoro::Task<void> Session::probeAgain()
{
    if (!isReady() || !m_info.outage() || m_scheduler->rejection())
        co_return;
    const QPointer<Session> self(this);
    const quint64 generation = m_generation;
    const auto found = co_await m_broker->probe(); // emits infoChanged()
    if (self && generation == m_generation && found && !found->outage())
        m_catalogue.refresh();
}

//! One login comes first, so that a secret that is still wrong is not sent with every request of a refresh.
QCoro::Task<void> Session::retryLogin()
{
    if (std::exchange(m_isRetryingLogin, true))
        co_return;
    const QPointer<Session> self(this);
    const quint64 generation = m_generation;
    const auto found = co_await m_broker->probe();
    if (!self || generation != m_generation)
        co_return;
    m_isRetryingLogin = false;
    if (!found && found.error().kind == ErrorKind::Auth) {
        m_health.reset(); // so that the user is asked again
        co_return m_health.noteError(found.error());
    }
    m_scheduler->resume();
    refresh();
}

QCoro::Task<Result<void>> Session::setRedrivePolicy(QString queue, std::optional<RedrivePolicy> policy)
{
    const QPointer self(this);
    if (!m_policy.maySetPolicy())
        co_return fail({.kind = ErrorKind::Forbidden, .code = QStringLiteral("not-permitted")});
    if (!m_broker->policyEditor())
        co_return fail(missingAbilityError());
    auto set = co_await m_broker->policyEditor()->setPolicy(std::move(queue), std::move(policy));
    if (self && set)
        refresh();
    co_return set;
}

void Session::refresh()
{
    if (isReady() && m_scheduler->rejection()) {
        retryLogin();
    } else if (isReady()) {
        if (hasReadConsent() && m_loader.query().queue)
            m_loader.allowReading();
        probeAgain();
        m_index->checkNewest();
        m_loader.refresh();
        m_catalogue.refresh();
        m_policy.readUnresolved();
    } else if (m_broker && m_state == State::Failed) {
        setState(State::Connecting, error());
        probe();
    }
}

void Session::refreshAfterRun()
{
    if (!isReady())
        return;
    m_loader.refreshAfterAction();
    m_catalogue.refreshChanged();
    m_policy.readUnresolved();
}

void Session::disconnectFrom(const QObject *receiver)
{
    for (const QObject *sender : QObjectList{this, &m_letters, &m_loader, &m_depth})
        sender->disconnect(receiver);
}

void Session::onFinished(const Verdict &verdict)
{
    if (verdict.error)
        m_health.noteError(*verdict.error);
    m_listUpdater.apply(verdict);
    if (verdict.action == RedriveAction::MoveAll && verdict.move) {
        MoveTask task = *verdict.move;
        if (!task.toMove && !task.joined) // not every broker reports a total
            task.toMove = m_counts.of(task.queue);
        m_moves.watch(task);
    }
    m_policy.readUnresolved();
}

Broker::PayloadCheck Session::payloadCheck() const
{
    if (m_broker)
        return m_broker->payloadCheck();
    return [](QByteArrayView) { return std::nullopt; };
}

QCoro::Task<Result<MessageTraces>> Session::traces(DeadLetter letter)
{
    if (!m_broker || !m_broker->traceSource() || m_scheduler->rejection())
        co_return MessageTraces();
    co_return co_await m_broker->traceSource()->traces(std::move(letter));
}

QCoro::Task<Result<DeadLetter>> Session::details(DeadLetter letter)
{
    const QPointer<Session> self(this);
    if (!m_broker)
        co_return fail({.kind = ErrorKind::Cancelled, .code = QStringLiteral("not-connected")});
    if (const auto &rejection = m_scheduler->rejection())
        co_return fail(*rejection);
    auto read = co_await m_broker->details(std::move(letter));
    if (self && !read)
        m_health.noteError(read.error());
    else if (self)
        m_health.noteSuccess();
    co_return read;
}

QCoro::Task<Result<std::vector<QByteArray>>> Session::acceptedPayloads(QString queue, int most)
{
    constexpr int looked = 5000; // newest entries
    const QPointer<Session> self(this);
    const auto entries = co_await m_journal.entries(looked);
    if (!entries)
        co_return fail(entries.error());
    std::vector<QByteArray> payloads;
    for (const auto &entry : *entries) {
        if (!self || int(payloads.size()) >= most)
            break;
        if ((entry.action != RedriveAction::Republish && entry.action != RedriveAction::Push)
            || entry.step != Step::Done || entry.to.queue != queue || entry.broker != broker())
            continue;
        TrashKeyring none; // a schema inferred from decrypted payloads could quote them on disk
        auto reading = callJournal(&m_journal, entryreader::sentPayload, std::ref(none), entry.id);
        auto payload = co_await reading;
        if (payload && *payload)
            payloads.push_back(std::move(**payload));
    }
    co_return payloads;
}

} // namespace dlo
