// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "redrive/redriverunner.h"
#include "session/session.h"
#include "support/fakebroker.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/redrive/runpane.h"
#include "views/review/send/reviewdialog.h"
#include "support/preflightwait.h"
#include "triage/notes/decisionstore.h"

#include <QCheckBox>
#include <QLabel>
#include <QMenu>
#include <QToolButton>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

namespace dlo::test {

//! A window with what is done to many letters, over a session with a fake broker.
class ManyFixture : public QObject
{
protected:
    void begin(int letters, const ConnectionProfile &profile = {})
    {
        using namespace Qt::StringLiterals;
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        auto own = profile;
        own.id = u"one"_s;
        own.name = u"payments"_s;
        m_session = std::make_unique<Session>(own, *m_journal, QThreadPool::globalInstance());
        m_store = std::make_unique<DecisionStore>(m_dir->path());
        m_session->setAnswerStore(m_store.get());
        m_letters.clear();
        for (int number = 1; number <= letters; ++number)
            m_letters.push_back(sampleLetter(number));
        auto broker = std::make_unique<FakeBroker>();
        m_broker = broker.get();
        m_broker->setLetters(m_letters);
        m_broker->setQueues({{.name = u"orders"_s}, {.name = u"emails"_s}});
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}});
        m_window = std::make_unique<QWidget>();
        m_window->resize(900, 600);
        m_window->show();
        m_flow = new BulkRedriveController(*m_journal, m_window.get());
        connect(m_flow, &BulkRedriveController::progressRequested, this, [](ProgressPane *pane) {
            pane->resize(900, 200);
            pane->show();
        });
        m_session->open(std::move(broker));
        QTRY_COMPARE(m_session->letters().store().size(), qsizetype(letters));
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        m_flow->setSession(m_session.get());
    }
    void end()
    {
        m_window.reset();
        m_session.reset();
        m_store.reset();
        m_journal.reset();
        m_dir.reset();
        m_broker = nullptr;
        QThreadPool::globalInstance()->waitForDone();
    }
    std::vector<LetterStore::Entry> entries() const
    {
        const EntryList &all = m_session->letters().store().entries();
        return {all.begin(), all.end()};
    }
    template <typename T>
    T *find(const char *name)
    {
        dlo::test::waitForPreflights(m_window.get());
        return m_window->findChild<T *>(QLatin1StringView(name));
    }
    ReviewDialog *question() { return find<ReviewDialog>("planDialog"); }
    PlanReview *review() { return question()->findChild<PlanReview *>(); }
    RunPane *shownRun() { return find<RunPane>("runPane"); }
    QString text(const char *name) { return find<QLabel>(name)->text(); }
    void addStep(QStringView title)
    {
        const auto actions = find<QPushButton>("stepAdd")->menu()->actions();
        const auto action = std::ranges::find(actions, title.toString(), &QAction::text);
        QVERIFY(action != actions.end());
        (*action)->trigger();
    }
    void removeFirstStep()
    {
        find<QToolButton>("stepRemove")->click();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    //! Ticks or clears "Send anyway" for a harm, and waits for the new check.
    void allow(const char *code)
    {
        auto *box = find<QCheckBox>((QByteArray("allow:") + code).constData());
        QVERIFY2(box, code);
        box->click();
        dlo::test::waitForPreflights(m_window.get());
    }
    void confirm()
    {
        auto *button = find<QPushButton>("planConfirm");
        QTRY_VERIFY(button->isEnabled());
        button->click();
    }

    std::vector<DeadLetter> m_letters;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<DecisionStore> m_store;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<QWidget> m_window;
    BulkRedriveController *m_flow = nullptr;
    FakeBroker *m_broker = nullptr;
};

} // namespace dlo::test
