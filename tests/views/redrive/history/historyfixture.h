// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/trash/journalarchive.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/journalsteps.h"
#include "support/preflightwait.h"
#include "views/common/plainlabel.h"
#include "views/redrive/history/actionmodel.h"
#include "views/redrive/history/actionpane.h"
#include "views/redrive/history/historycontroller.h"
#include "views/redrive/history/historypage.h"
#include "views/redrive/history/maintenancebar.h"
#include "views/redrive/history/runscontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/restorecontroller.h"
#include "views/redrive/runpane.h"

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QPushButton>
#include <QSettings>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>
#include <QVBoxLayout>

#include <memory>
#include <ranges>

namespace dlo::test {

//! The History page of a workspace with one connection to a fake broker.
class HistoryFixture : public QObject
{
protected:
    using Column = HistoryMessageModel::Column;

    void begin(int letters = 0, ConnectionProfile profile = {})
    {
        using namespace Qt::StringLiterals;
        m_dir = std::make_unique<QTemporaryDir>();
        m_settings = std::make_unique<QSettings>(m_dir->filePath(u"settings.ini"_s), QSettings::IniFormat);
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
        profile.id = u"one"_s;
        profile.name = u"payments"_s;
        profile.url = QUrl(u"http://127.0.0.1:1"_s); // nobody listens there
        QVERIFY(m_profiles->put(profile));
        m_workspace = std::make_unique<Workspace>(*m_profiles, m_secrets, *m_journal, QThreadPool::globalInstance());
        m_letters.clear();
        for (int number = 1; number <= letters; ++number)
            m_letters.push_back(sampleLetter(number));
        auto broker = std::make_unique<FakeBroker>();
        m_broker = broker.get();
        m_broker->setLetters(m_letters);
        m_broker->setQueues({{.name = u"orders"_s}});
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}});
        m_workspace->open(profile.id, std::move(broker));
        QTRY_COMPARE(session()->state(), Session::State::Ready);
        QTRY_COMPARE(session()->letters().store().size(), qsizetype(letters));
        QTRY_COMPARE(session()->loader().state(), LetterLoader::State::Complete);
        openWindow();
    }
    //! Like a restart, a new window knows only the journal.
    void openWindow()
    {
        m_window = std::make_unique<QWidget>();
        m_flow = new BulkRedriveController(*m_journal, m_window.get());
        m_runs = new RunsController(*m_journal, m_window.get());
        m_history = new HistoryController(*m_workspace, *m_settings, *m_flow, *m_runs, m_window.get());
        auto *restores = new RestoreController(*m_workspace, *m_flow, m_window.get());
        connect(m_history, &HistoryController::redriveRequested, restores, &RestoreController::redrive);
        connect(restores, &RestoreController::notified, &m_history->page(), &HistoryPage::notify);
        m_flow->setSession(session());
        m_runs->setSession(session());
        (new QVBoxLayout(m_window.get()))->addWidget(&m_history->page());
        m_window->resize(1130, 680);
        m_window->show();
    }
    void end()
    {
        m_window.reset();
        m_workspace.reset();
        m_profiles.reset();
        m_journal.reset();
        m_settings.reset();
        m_dir.reset();
        m_broker = nullptr;
        QThreadPool::globalInstance()->waitForDone();
    }
    [[nodiscard]] Session *session() const { return m_workspace->session(QStringLiteral("one")); }

    //! A single action on \a letter that ended as \a step; its entry.
    qint64 act(const DeadLetter &letter, RedriveAction action, Step step, const QString &reason = {},
               const QString &broker = {})
    {
        const JournalEntry wanted{.broker = broker.isEmpty() ? session()->broker() : broker,
                                  .connection = QStringLiteral("one"),
                                  .connectionName = QStringLiteral("payments"),
                                  .action = action,
                                  .note = reason,
                                  .removesOriginal = action != RedriveAction::Push};
        const auto id = await(claimEntry(m_journal.get(), wanted, letter));
        return id && await(releaseEntry(m_journal.get(), *id, step)) ? *id : 0;
    }
    qint64 removed(const DeadLetter &letter, const QString &reason = QStringLiteral("a test"))
    {
        return act(letter, RedriveAction::Remove, Step::Done, reason);
    }

    template <typename T>
    T *find(const char *name) const
    {
        waitForPreflights(m_window.get());
        return m_window->findChild<T *>(QLatin1StringView(name));
    }
    [[nodiscard]] QString text(const char *name) const
    {
        const auto *plain = find<PlainLabel>(name);
        return plain ? plain->fullText() : find<QLabel>(name)->text();
    }
    [[nodiscard]] QString bannerText(const char *name = "historyBanner") const
    {
        return find<QWidget>(name)->findChild<QLabel *>(QStringLiteral("bannerText"))->text();
    }
    [[nodiscard]] bool isOffered(const char *name) const
    {
        const auto *button = find<QPushButton>(name);
        return button && button->isVisible() && button->isEnabled();
    }
    void click(const char *name) const
    {
        QTRY_VERIFY2(isOffered(name), name);
        find<QPushButton>(name)->click();
    }
    void choose(const char *name, auto choice) const { find<QComboBox>(name)->setCurrentIndex(int(choice)); }
    [[nodiscard]] QTableView *actions() const { return find<QTableView>("historyActions"); }
    [[nodiscard]] QTableView *messages() const { return find<QTableView>("historyMessages"); }
    [[nodiscard]] static QStringList cells(const QTableView *table, int column)
    {
        QStringList texts;
        for (int row = 0; row < table->model()->rowCount(); ++row)
            texts += table->model()->index(row, column).data().toString();
        return texts;
    }
    [[nodiscard]] QString action(int row, ActionModel::Column column) const
    {
        return cells(actions(), column).value(row);
    }
    [[nodiscard]] int messageCount() const { return messages()->model()->rowCount(); }
    //! The rows of the page's CSV export. No cell may have a quote or a line break.
    [[nodiscard]] QList<QMap<QString, QString>> exported() const
    {
        QFile file(m_dir->filePath(QStringLiteral("history.csv")));
        file.remove();
        HistoryPage &page = m_history->page();
        QCoro::waitFor(page.maintenanceBar().exportCsv(page.shownForExport(), file.fileName()));
        const QString text = file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        const QStringList lines = QString(text).remove(u'\uFEFF').split(QStringLiteral("\r\n"), Qt::SkipEmptyParts);
        static const QRegularExpression comma(QStringLiteral(R"(,(?=(?:[^"]*"[^"]*")*[^"]*$))")); // outside quotes
        QList<QMap<QString, QString>> rows;
        for (const QString &line : lines.mid(1)) {
            auto &row = rows.emplace_back();
            for (const auto &[name, cell] : std::views::zip(lines.first().split(u','), line.split(comma)))
                row.insert(name, QString(cell).remove(u'"'));
        }
        return rows;
    }
    [[nodiscard]] QStringList exported(const char *column) const
    {
        QStringList texts;
        for (const auto &row : exported())
            texts += row.value(QString::fromLatin1(column));
        return texts;
    }
    [[nodiscard]] RunPane *shownRun() const { return find<RunPane>("runPane"); }
    [[nodiscard]] std::vector<LetterStore::Entry> entries() const
    {
        const EntryList &all = session()->letters().store().entries();
        return {all.begin(), all.end()};
    }

    MemorySecretStore m_secrets;
    std::vector<DeadLetter> m_letters;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<QWidget> m_window;
    BulkRedriveController *m_flow = nullptr;
    RunsController *m_runs = nullptr;
    HistoryController *m_history = nullptr;
    FakeBroker *m_broker = nullptr; //!< owned by the session
};

} // namespace dlo::test
