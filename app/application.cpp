// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "application.h"

#include "monitoring/alerts/alertrulestore.h"
#include "brokers/descriptor.h"
#include "command/connectionchoice.h"
#include "command/environmentcredential.h"
#include "triage/decisions/reviewedcauses.h"
#include "messages/groups/groupby.h"
#include "practice/practicebroker.h"
#include "practice/routine.h"
#include "journal/journal.h"
#include "triage/notes/decisionstore.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "views/connections/lastplace.h"
#include "views/window/mainwindow.h"
#include "triage/watch/alertwatch.h"
#include "triage/watch/depthrecorder.h"
#include "triage/repeats/repeatfailuremonitor.h"
#include "base/core/errorcode.h"
#include "base/platform/memory.h"
#include "base/platform/user.h"
#include "triage/decisions/conditions/conditionkey.h"
#include "messages/diagnosis/cause/causekey.h"

#include <QDir>
#include <QEvent>
#include <QSettings>
#include <QThreadPool>
#include <QTimer>
#include <QUuid>

#include <cstdio>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

const QString practiceId = practiceConnectionId;
//! The practice broker is ours and near: ask it often, so that a newcomer sees the chart move.
constexpr auto practicePace = 1s;

//! What an earlier shift has decided about the practice broker's routine. Its words are sample data, and stay in
//! English.
void decideRoutine(const Session &session, DecisionStore &notes)
{
    namespace routine = practice::routine;
    const DecisionScope scope = session.decisionScope();
    const auto decide = [&](const char *queue, const QString &key, PlanHead head, const Conditions &conditions = {},
                            const QString &eventType = {}) {
        ReviewedCause cause{QString::fromLatin1(queue), {.cause = key, .eventTypes = {eventType}}};
        cause.decision.setConditions(conditions);
        head.broker = scope.broker;
        remember(notes, scope, {cause}, head, 0);
    };
    const auto wait = [&](const QString &queue, const QString &key, const QString &until, const QString &ticket) {
        const Decision decision{
            .cause = key, .broker = scope.broker, .label = until, .decidedAt = QDateTime::currentMSecsSinceEpoch()};
        notes.changeDecisions(scope, queue, [decision](DecisionsByCause &all) { all[decision.cause] = {decision}; });
        notes.setNotes(scope, {{{GroupBy().id(), causeNoteKey(CauseKey::versioned(key)), queue}, {.ticket = ticket}}});
    };
    for (const char *queue : routine::timeoutQueues)
        decide(queue, u"timeout after <*> ms calling accounts.example"_s,
               {.action = session.policy().preferredRedrive()});
    decide(routine::pingQueue, u"no handler for pings"_s,
           {.action = RedriveAction::Remove, .reason = u"health checks"_s}, Conditions::only(u"/type"_s, {u"ping"_s}),
           u"ping"_s);
    const step::Convert upperCase{.place = u"/currency"_s, .to = step::Convert::To::Upper};
    decide(routine::currencyQueue, u"payment <*>: currency <*> is not an ISO 4217 code"_s,
           {.name = u"Write in upper case"_s,
            .action = RedriveAction::Republish,
            .change = Change::of({.steps = {upperCase}}).value_or(Change())},
           Conditions::only(u"/currency"_s, {u"eur"_s, u"usd"_s}));
    wait(u"orders"_s, u"unknown payload version <*>"_s, u"release 4.2"_s, u"OPS-412"_s);
    wait(u"emails"_s, u"cannot decrypt: the consumer lacks the key <*>"_s, u"key rotation"_s, u"SEC-77"_s);
}

void announceLine(const QByteArray &line)
{
    std::fputs(line.constData(), stdout);
    std::fflush(stdout);
}

//! Announces when the window that it filters has been painted for the first time.
class FirstPaint final : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if (event->type() == QEvent::Paint) {
            watched->removeEventFilter(this);
            // The event comes before the pixels; the next turn of the loop comes after them.
            QTimer::singleShot(0ms, this, [] { announceLine("painted\n"); });
        }
        return false;
    }
};

} // namespace

Application::Folders Application::userFolders()
{
    return {.config = platform::configFolder(), .data = platform::dataFolder()};
}

Application::Application(const Folders &folders, std::unique_ptr<SecretStore> secrets,
                         practice::Options practiceOptions, const ScanIntervals &followPace)
    : m_pool(std::make_unique<QThreadPool>())
    , m_secrets(std::move(secrets))
    , m_practiceOptions(practiceOptions)
{
    QDir().mkpath(folders.config);
    QDir().mkpath(folders.data);
    ConditionKey::setDataFolder(folders.data);
    m_pool->setMaxThreadCount(2);
    m_settings = std::make_unique<QSettings>(folders.config + u"/window.ini"_s, QSettings::IniFormat);
    m_profiles = std::make_unique<ProfileStore>(folders.config + u"/connections.json"_s);
    const auto loaded = m_profiles->load();
    m_journal = std::make_unique<Journal>(folders.data + u"/journal.sqlite"_s);
    m_workspace = std::make_unique<Workspace>(*m_profiles, *m_secrets, *m_journal, m_pool.get());
    m_alertRules = std::make_unique<AlertRuleStore>(folders.config + u"/alerts.json"_s);
    const auto rules = m_alertRules->load();
    m_alerts = std::make_unique<AlertWatch>(*m_workspace, *m_alertRules);
    m_recorder = std::make_unique<DepthRecorder>(*m_workspace, m_workspace->depths());
    m_diedAgain = std::make_unique<RepeatFailureMonitor>(*m_workspace, followPace);
    connect(m_diedAgain.get(), &RepeatFailureMonitor::diedAgain, m_alerts.get(),
            [this](Session *session, const JournalEntry &sent) { m_alerts->takeDiedAgain(session, sent.diedAs); });
    m_window = std::make_unique<MainWindow>(*m_workspace, *m_settings);
    m_window->setAlerts(*m_alerts);
    m_window->setRepeatFailureMonitor(*m_diedAgain);
    connect(&m_alerts->webhookSecrets(), &WebhookSecrets::problemChanged, m_window.get(), [this] {
        if (const auto &problem = m_alerts->webhookSecrets().problem())
            m_window->showError(*problem);
    });
    if (!rules)
        m_window->showError(rules.error());
    else if (const QStringList &unknown = m_alertRules->unknownSettings(); !unknown.isEmpty())
        m_window->showError({.kind = ErrorKind::Malformed,
                             .code = ErrorCode::UnknownSettings,
                             .serverText = unknown.join(u'\n').left(Error::maxServerText),
                             .component = Component::Settings});
    if (!loaded)
        m_window->showError(loaded.error());
    else if (!m_profiles->faults().empty())
        m_window->showError(m_profiles->faultsError());
    m_journal->ready(); // so that a journal that cannot be used is told before anybody wants to send
    auto *trimming = new QTimer(this); // so that a large list takes no memory once it is closed
    trimming->callOnTimeout(this, [] { QThreadPool::globalInstance()->start(platform::releaseFreeMemory); });
    trimming->start(20s);
    connect(m_window.get(), &MainWindow::practiceRequested, this, &Application::openPractice);
    connect(m_workspace.get(), &Workspace::sessionOpened, this, [this](Session *session) {
        if (session->profile().id != practiceId || !m_practiceOptions.hasRoutine)
            return;
        // Only a connected session knows whether the broker can replay.
        connect(session, &Session::stateChanged, this, [this, session] {
            if (session->isReady() && !std::exchange(m_hasDecidedRoutine, true))
                decideRoutine(*session, m_workspace->decisions());
        });
    });
}

Application::~Application()
{
    // The window looks at sessions, sessions use the pool and the journal: from the outside in.
    m_window.reset();
    m_diedAgain.reset();
    m_recorder.reset();
    m_alerts.reset();
    m_workspace.reset();
    m_pool->waitForDone();
}

void Application::openPractice()
{
    if (!m_practice) {
        m_practiceOptions.hasEncryptedSample = true;
        m_practiceOptions.fulfilmentLetters = m_practiceOptions.letters * 2 / 5; // the deepest queue
        m_practiceOptions.hasRoutine = m_practiceOptions.letters == practice::Options().letters;
        auto broker = std::make_unique<practice::PracticeBroker>(m_practiceOptions);
        if (!broker->start()) {
            m_window->showError(
                {.kind = ErrorKind::Unavailable, .code = u"practice-port"_s, .component = Component::PracticeBroker});
            return;
        }
        m_practice = std::move(broker);
        ConnectionProfile profile;
        profile.id = practiceId;
        profile.name = tr("Practice");
        profile.url = m_practice->url();
        profile.temporary = true;
        profile.instance = QUuid::createUuid().toString(QUuid::WithoutBraces);
        if (m_practiceOptions.auth || m_practiceOptions.proxy)
            profile.credentialKind = m_practiceOptions.proxy ? CredentialKind::ApiKey : CredentialKind::Token;
        if (const auto put = m_profiles->put(profile); !put) {
            m_window->showError(put.error());
            return;
        }
    }
    Credential credential;
    if (const auto *profile = m_profiles->find(practiceId);
        profile && profile->credentialKind != CredentialKind::None) {
        credential.kind = profile->credentialKind;
        credential.secret = Secret(m_practiceOptions.proxy ? "qk_practice_admin"_ba : "practice-admin"_ba);
    }
    m_workspace->open(practiceId, credential, false);
    if (auto *session = m_workspace->session(practiceId)) {
        session->depth().setInterval(practicePace);
        m_workspace->setCurrent(session);
        m_window->suggestFirstStep(practiceId);
    }
}

std::expected<void, QString> Application::openSaved(const QString &name, const EnvironmentCredential &environment)
{
    const auto profile = connectionchoice::choose(name, m_profiles->profiles());
    if (!profile) {
        // The connection may be missing only because the file is damaged.
        if (const auto loaded = m_profiles->load(); !loaded)
            return std::unexpected(loaded.error().serverText);
        return std::unexpected(QString(profile.error() + u'\n' + m_profiles->faultsError().serverText).trimmed());
    }
    const auto given = environment.forKind(profile->credentialKind, profile->user, descriptorFor(profile->kind));
    if (!given)
        return std::unexpected(given.error());
    if (*given)
        m_workspace->open(profile->id, **given, false);
    else
        m_workspace->open(profile->id);
    // Its keychain entry may take longer than those of the connections that alert rules open.
    const auto chosen = std::make_shared<QMetaObject::Connection>();
    if (!m_workspace->session(profile->id)) {
        *chosen = connect(m_workspace.get(), &Workspace::sessionOpened, this,
                          [this, chosen, id = profile->id](Session *session) {
                              if (session->profile().id == id && disconnect(*chosen))
                                  m_workspace->setCurrent(session);
                          });
    }
    return {};
}

void Application::start(Opening opening)
{
    if (opening == Opening::LastPlace) {
        LastPlace &place = m_window->lastPlace();
        place.take();
        // After the watched connections, because the window shows the one that was opened last.
        connect(&m_alerts->connections(), &WatchStart::opened, &place, &LastPlace::reopen, Qt::SingleShotConnection);
    }
    m_window->show();
    m_alerts->connections().begin();
}

void Application::announce()
{
    m_window->installEventFilter(new FirstPaint(this));
    connect(m_workspace.get(), &Workspace::sessionOpened, this, [this](Session *session) {
        connect(&session->loader(), &LetterLoader::changed, this, [session] {
            if (session->loader().state() == LetterLoader::State::Complete)
                announceLine("letters " + QByteArray::number(session->letters().total()) + '\n');
        });
        // Scripts also wait for that line where the list is not loaded.
        connect(&session->depth(), &DepthSampler::sampled, this, [session, isDone = false] mutable {
            if (session->depth().error() || !session->loader().isDeferred() || std::exchange(isDone, true))
                return;
            qint64 letters = 0;
            for (const DepthReading &reading : session->depth().readings())
                letters += reading.group.isEmpty() ? reading.depth.value_or(0) : 0;
            announceLine("letters " + QByteArray::number(letters) + '\n');
        });
    });
}

} // namespace dlo
