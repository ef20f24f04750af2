// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/workspacesearch.h"
#include "triage/repeats/repeatfailuremonitor.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/preflightwait.h"
#include "views/common/plainlabel.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/combinedredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/redrive/progresslist.h"
#include "views/redrive/runcard.h"
#include "views/redrive/runcardlist.h"
#include "views/redrive/runpane.h"
#include "views/review/send/reviewdialog.h"

#include <QCheckBox>
#include <QAbstractButton>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QVBoxLayout>

namespace dlo::test {

//! What the search page needs for a redrive, over the data in one folder.
struct CombinedWindow
{
    explicit CombinedWindow(const QTemporaryDir &folder)
        : journal(folder.filePath(QStringLiteral("journal.sqlite")))
        , profiles(folder.filePath(QStringLiteral("connections.json")))
    {
        card->setWatch(monitor);
        QObject::connect(controller, &CombinedRedriveController::runStarted, cards, &RunCardList::add);
        auto *column = new QVBoxLayout(&widget);
        column->addWidget(cards);
        column->addWidget(card);
        widget.resize(900, 200);
        widget.show();
    }

    Journal journal;
    ProfileStore profiles;
    MemorySecretStore secrets;
    Workspace workspace{profiles, secrets, journal, QThreadPool::globalInstance()};
    RepeatFailureMonitor monitor{workspace, {.reading = std::chrono::milliseconds(1)}};
    QWidget widget;
    BulkRedriveController *redrives = new BulkRedriveController(journal, &widget);
    CombinedRedriveController *controller = new CombinedRedriveController(workspace, *redrives, &widget);
    RunCard *card = new RunCard(workspace, *redrives, &widget);
    RunCardList *cards = new RunCardList(workspace, *card, &widget);
};

class CombinedFixture : public QObject
{
protected:
    void begin()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_window = std::make_unique<CombinedWindow>(*m_folder);
    }
    void end()
    {
        m_window.reset();
        m_found.clear();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QThreadPool::globalInstance()->waitForDone();
    }

    //! The one that is on the screen, or null.
    template <typename Widget = QAbstractButton>
    [[nodiscard]] Widget *shown(const char *name) const
    {
        const auto all = m_window->widget.findChildren<Widget *>(QLatin1StringView(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    [[nodiscard]] QString text(const char *name) const
    {
        const auto *label = shown<PlainLabel>(name);
        return label ? label->fullText() : QString();
    }
    void press(const char *name) const
    {
        QTRY_VERIFY2(shown(name) && shown(name)->isEnabled(), name);
        shown(name)->click();
    }
    [[nodiscard]] RunCard *card(int index = 0) const { return m_window->cards->findChildren<RunCard *>().value(index); }
    void expectCard(const char *start, int index = 0) const
    {
        QVERIFY(card(index));
        QTRY_VERIFY2(card(index)->status().text.startsWith(QString::fromUtf8(start)),
                     qPrintable(card(index)->status().text));
    }
    void ask() const { m_window->controller->ask(m_found); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<CombinedWindow> m_window;
    std::vector<FoundLetters> m_found;
};

//! For one connection to a server, whose list is never loaded on purpose.
class ServerFixture : public CombinedFixture
{
protected:
    //! The search finds the even numbers.
    static QByteArray order(int number)
    {
        return "{\"n\":" + QByteArray::number(number)
            + (number % 2 == 0 ? ",\"tag\":\"wanted\"}" : ",\"tag\":\"other\"}");
    }
    static QByteArrayList orders(const QList<int> &numbers)
    {
        QByteArrayList payloads;
        for (const int number : numbers)
            payloads += order(number);
        return payloads;
    }
    void connectTo(const BrokerEndpoint &endpoint)
    {
        m_endpoint = endpoint;
        QVERIFY(m_window->profiles.put({.id = endpoint.kind,
                                        .name = endpoint.kind,
                                        .kind = endpoint.kind,
                                        .url = endpoint.url,
                                        .credentialKind = endpoint.credential.kind,
                                        .user = endpoint.credential.user,
                                        .caFile = endpoint.tls.caFile,
                                        .options = endpoint.options}));
        m_window->workspace.open(endpoint.kind, endpoint.credential, false);
        QTRY_VERIFY(!session()->queues().empty());
    }
    [[nodiscard]] Session *session() const { return m_window->workspace.session(m_endpoint.kind); }
    void search(qsizetype expected)
    {
        const QDateTime now = QDateTime::currentDateTime();
        const auto finder
            = searchWorkspace(m_window->workspace, FindQuery::parse(QStringLiteral("wanted"), now).value());
        finder->confirmReads();
        QTRY_COMPARE(finder->results()->openMessageCount(), expected);
        QTRY_VERIFY(!finder->isRunning());
        auto letters = finder->results()->open.front().letters;
        std::ranges::reverse(letters);
        m_found = {{m_endpoint.kind, m_endpoint.kind, session()->broker(), letters, now.toMSecsSinceEpoch()}};
    }
    [[nodiscard]] PlanReview *review() const { return m_window->widget.findChild<PlanReview *>(); }
    void expectDryRun(const char *result) const
    {
        QTRY_VERIFY(!review());
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        ask();
        QTRY_VERIFY(review());
        if (auto *paced = m_window->widget.findChild<QCheckBox *>(QStringLiteral("pacePaced")))
            paced->setChecked(false); // no consumer runs
        QTRY_VERIFY(!review()->isChecking());
        const QString details = text("dryRunResult") + text("planRefusals") + review()->whyNot()
            + m_window->widget.findChild<QWidget *>(QStringLiteral("planEffects"))->accessibleName();
        QVERIFY2(text("dryRunResult") == QString::fromUtf8(result), qPrintable(details));
    }
    //! Sends \a count messages of the reviewed plan, restarts the program, and resumes from the plan file.
    void runWithRestartAfter(int count)
    {
        QVERIFY(review());
        SavedPlan plan = review()->confirmedPlan();
        plan.head.pace.canary = Canary{.letters = count, .wait = std::chrono::minutes(30)};
        m_window->redrives->beginOn(*session(), plan, std::nullopt);
        const RedriveRunner *run = m_window->redrives->progressOf(session())->run()->run();
        QTRY_COMPARE(run->state(), RedriveRunner::State::Watching);
        const qint64 id = run->run();
        m_window.reset();
        m_window = std::make_unique<CombinedWindow>(*m_folder);
        QVERIFY(m_window->profiles.load());
        connectTo(m_endpoint);
        auto rest = await(RunKeeper::take(&m_window->journal, id));
        QVERIFY(rest);
        QCOMPARE(rest->before.of(RowState::Done), count);
        rest->plan.head.pace.canary.reset();
        m_window->redrives->setSession(session());
        m_window->redrives->resume(*rest);
        m_window->cards->add(session());
    }
    void expectRepeatFailures(int count) const
    {
        QVERIFY(card());
        const auto isReported = [&] {
            if (auto *check = shown("runCardCheck"))
                check->click();
            return card()->status().text.contains(QStringLiteral("Failed again: %1 ").arg(count));
        };
        QTRY_VERIFY2(isReported(), qPrintable(card()->status().text));
    }

    BrokerEndpoint m_endpoint;
};

} // namespace dlo::test
