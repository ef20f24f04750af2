// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practiceanswers.h"
#include "messages/list/headersmodel.h"
#include "practice/practicebroker.h"
#include "journal/journal.h"
#include "payload/masking/displaymask.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "showntext.h"
#include "triage/workspace/workspace.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/message/letterpane.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/send/reviewdialog.h"
#include "views/redrive/runpane.h"
#include "views/review/send/effectsview.h"
#include "views/review/send/readingtime.h"
#include "views/redrive/fixes/fixcard.h"
#include "views/redrive/fixes/fixcontroller.h"
#include "triage/notes/decisionstore.h"

#include <QAction>
#include <QCheckBox>
#include <QDirIterator>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QStandardPaths>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;
using namespace dlo;

//! From the edit of one message to a run over similar ones, on the practice broker.
class TestFixFlow : public QObject
{
    Q_OBJECT

    struct World
    {
        explicit World(const practice::Options &options)
            : broker(options)
        { }
        practice::PracticeBroker broker;
        QTemporaryDir dir;
        ProfileStore profiles{dir.filePath(u"connections.json"_s)};
        MemorySecretStore secrets;
        Journal journal{dir.filePath(u"journal.sqlite"_s)};
        Workspace workspace{profiles, secrets, journal, QThreadPool::globalInstance()};
        std::unique_ptr<QWidget> window;
    };
    std::unique_ptr<World> m_world;
    Session *m_session = nullptr;
    LetterPane *m_pane = nullptr;
    FixController *m_flow = nullptr;

    practice::PracticeBroker &broker() { return m_world->broker; }

    void start(const practice::Options &options = {.consumers = false},
               Environment environment = Environment::Development)
    {
        m_world = std::make_unique<World>(options);
        QVERIFY(broker().start() && m_world->profiles.load());
        ConnectionProfile profile;
        profile.id = profile.name = u"practice"_s;
        profile.url = broker().url();
        profile.environment = environment;
        QVERIFY(m_world->profiles.put(profile));
        test::savePracticeAnswers(m_world->workspace, profile.id);
        m_world->workspace.open(profile.id, Credential{}, false);
        m_session = m_world->workspace.session(profile.id);
        m_world->workspace.setCurrent(m_session);
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        openWindow();
    }
    //! Anew, as after a restart.
    void openWindow()
    {
        m_world->window.reset();
        m_world->window = std::make_unique<QWidget>();
        QWidget *window = m_world->window.get();
        m_pane = new LetterPane(window);
        (new QVBoxLayout(window))->addWidget(m_pane);
        auto *many = new BulkRedriveController(m_world->journal, window);
        m_pane->setSession(m_session);
        many->setSession(m_session);
        auto *notes = &m_world->workspace.decisions();
        many->setNotes(notes);
        m_flow = new FixController(FixActions(window), m_world->workspace, *m_pane, *many, *notes, window);
        window->addAction(find<QAction>("actionApplyFix"));
        window->resize(520, 620);
        window->show();
        QVERIFY(QTest::qWaitForWindowActive(window));
    }
    void list(const QString &queue, const std::optional<QString> &group = std::nullopt)
    {
        m_session->loader().load({.queue = queue, .group = group});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_COMPARE(m_session->letters().total(), broker().deadLetters(queue, group.value_or(QString())));
    }
    //! Adds a dead letter job-1, job-2, … for each payload and lists them.
    void addJobs(const QList<QByteArray> &payloads, const QString &queue = u"jobs"_s, int first = 1)
    {
        const QString group = queue == u"customers" ? u"crm"_s : u"worker"_s; // the only one that reads it
        for (const QByteArray &payload : payloads) {
            broker().addDeadLetter(queue, u"p"_s, group, u"job-%1"_s.arg(first), payload,
                                   u"job %1 is not supported"_s.arg(first));
            ++first;
        }
        list(queue);
    }
    static QByteArray job(int id, int version)
    {
        return "{\"id\":" + QByteArray::number(id) + ",\"total\":1.10,\"version\":" + QByteArray::number(version) + '}';
    }
    void show(const QString &transactionId)
    {
        const EntryList &all = m_session->letters().store().entries();
        const auto found = std::ranges::find(all, transactionId, &LetterEntry::transactionId);
        QVERIFY(found != all.end());
        m_pane->showLetter((*found).key());
    }
    void replaceText(const QString &before, const QString &after)
    {
        auto *editor = find<PayloadEditor>("payloadEditor");
        QTRY_VERIFY2(editor->toPlainText().contains(before) && !editor->isReadOnly(),
                     qPrintable(editor->toPlainText()));
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->QPlainTextEdit::find(before));
        editor->insertPlainText(after);
    }
    void editVersion() { replaceText(u"\"version\": 7"_s, u"\"version\": 3"_s); }
    void editFirstHeader(const QString &value)
    {
        QAbstractItemModel *headers = find<QTableView>("headersTable")->model();
        QTRY_VERIFY(headers->index(0, HeadersModel::Value).flags().testFlag(Qt::ItemIsEditable));
        QVERIFY(headers->setData(headers->index(0, HeadersModel::Value), value, Qt::EditRole));
    }
    void sendEdit()
    {
        QTRY_VERIFY(m_pane->actions()->republish()->isEnabled());
        m_pane->actions()->republish()->trigger();
        click("sendConfirm");
    }
    template <typename T>
    T *find(const char *name) const
    {
        return m_world->window->findChild<T *>(QLatin1StringView(name));
    }
    QString text(const char *name) const { return find<QLabel>(name) ? find<QLabel>(name)->text() : QString(); }
    void click(const char *name) const
    {
        QTRY_VERIFY2(find<QAbstractButton>(name) && find<QAbstractButton>(name)->isEnabled(), name);
        find<QAbstractButton>(name)->click();
    }
    QString offer() const
    {
        const auto *button = find<QPushButton>("fixReviewAll");
        return button->isVisible() ? button->text() : QString();
    }
    QString card() const { return test::shownText(find<FixCard>("fixCard")); }
    QString note() const { return find<QLabel>("fixEvidence")->isVisible() ? text("fixEvidence") : QString(); }
    ReviewDialog *sheet() const { return find<ReviewDialog>("planDialog"); }
    QList<QByteArray> published(const QString &queue)
    {
        QList<QByteArray> payloads;
        for (const auto &message : broker().messages(queue))
            payloads.append(message.payload);
        std::ranges::sort(payloads);
        return payloads;
    }
    void remember()
    {
        QTRY_VERIFY(sheet());
        find<QCheckBox>("planRemember")->click();
        QTRY_VERIFY(text("planRememberScope").startsWith(u"For 1 cause"_s));
    }
    bool isOnDisk(const QByteArray &value) const
    {
        QDirIterator files(m_world->dir.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            if (QFile file(files.next()); file.open(QIODevice::ReadOnly) && file.readAll().contains(value))
                return true;
        }
        return false;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup()
    {
        m_world.reset();
        QThreadPool::globalInstance()->waitForDone();
    }

    void theIncident()
    {
        start();
        list(u"orders"_s, u"billing"_s);
        const int before = broker().deadLetters(u"orders"_s, u"billing"_s);
        show(u"order-8268-v7"_s);
        QVERIFY(!find<QAction>("actionApplyFix")->isEnabled());
        editVersion();
        QTRY_COMPARE(offer(), u"Review for all 68…"_s);
        sendEdit();
        QTRY_COMPARE(m_session->letters().total(), before - 1);
        m_pane->showLetter(m_session->letters().entry(0).key()); // the list moves on
        const int audit = broker().deadLetters(u"orders"_s, u"audit"_s);
        QVERIFY(audit >= 23);

        QTRY_VERIFY(!m_pane->edit() && !find<QDialog>("sendDialog"));
        QTRY_COMPARE(offer(), u"Review for all 67…"_s);
        click("fixReviewAll");
        QTRY_VERIFY(text("dryRunResult").contains(u": 67 ready"_s));
        QTRY_COMPARE(text("fixSummary"), u"Change /version from 7 to 3"_s);
        QVERIFY(find<EffectsView>("planEffects")->lines().join(u' ').contains(u"audit (%1)"_s.arg(audit)));
        QVERIFY(find<QWidget>("planSampleDiff")->isVisible());
        QCOMPARE(text("planNotice"), QString());
        QVERIFY(!find<QWidget>("stepForm"));
        QVERIFY(find<QPushButton>("planConfirm")->isEnabled()); // nothing to acknowledge
        QCOMPARE(published(u"orders"_s).size(), 1);
        QCoreApplication::sendPostedEvents();
        QCOMPARE_LE(sheet()->height(), 700);
        QTRY_COMPARE(find<QScrollArea>("planBody")->verticalScrollBar()->maximum(), 0);

        find<QCheckBox>("pacePaced")->click(); // no consumer runs
        QTRY_VERIFY(find<QPushButton>("planConfirm")->isEnabled());
        click("planConfirm");
        QTRY_COMPARE(broker().deadLetters(u"orders"_s, u"billing"_s), before - 68);
        QCOMPARE(broker().deadLetters(u"orders"_s, u"audit"_s), 0);
        const auto sent = published(u"orders"_s);
        QCOMPARE(sent.size(), 68);
        for (const QByteArray &payload : sent)
            QVERIFY2(QByteArray(payload).replace(' ', "").contains("\"version\":3"), payload.constData());
        QCOMPARE(offer(), QString());
    }

    void aHeaderEditIsOfferedForTheRest()
    {
        start({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false});
        for (int id = 1; id <= 4; ++id) {
            broker().addDeadLetter(u"jobs"_s, u"p"_s, u"worker"_s, u"job-%1"_s.arg(id), job(id, 7), u"no such class"_s,
                                   {{"class", id < 4 ? "legacy.Job" : "other.Job"}});
        }
        list(u"jobs"_s);
        show(u"job-1"_s);
        editFirstHeader(u"shop.Job"_s);
        QTRY_COMPARE(offer(), u"Review for all 3…"_s);
        click("fixReviewAll");
        QTRY_VERIFY2(text("dryRunResult").contains(u": 3 ready"_s), qPrintable(text("dryRunResult")));
        QTRY_COMPARE(text("fixSummary"), uR"(Change header:class from "legacy.Job" to "shop.Job")"_s);
        QTRY_VERIFY(text("planSampleWords").contains(u"“legacy.Job” → “shop.Job”"_s));
        click("planConfirm");
        QTRY_COMPARE(broker().deadLetters(u"jobs"_s), 1);
        QCOMPARE(published(u"jobs"_s), (QList{job(1, 7), job(2, 7), job(3, 7)}));
        for (const auto &message : broker().messages(u"jobs"_s))
            QCOMPARE(message.headers.at("class"), "shop.Job");
        QTRY_VERIFY(!m_pane->hasUnsentEdits());
    }

    void aSentHeaderEditIsAppliedHere()
    {
        start({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false});
        for (int id = 1; id <= 3; ++id) {
            broker().addDeadLetter(u"jobs"_s, u"p"_s, u"worker"_s, u"job-%1"_s.arg(id), job(id, 7), u"no such class"_s,
                                   {{"class", "legacy.Job"}});
        }
        list(u"jobs"_s);
        show(u"job-1"_s);
        editFirstHeader(u"shop.Job"_s);
        QTRY_COMPARE(offer(), u"Review for all 3…"_s);
        sendEdit();
        QTRY_COMPARE(m_session->letters().total(), 2);
        show(u"job-2"_s);
        QTRY_VERIFY(card().startsWith(u"The edit you sent"_s) && find<QPushButton>("fixApplyHere")->isVisible());
        click("fixApplyHere");
        QTRY_VERIFY(m_pane->edit());
        QCOMPARE(m_pane->edit()->headers.value().front().value, "shop.Job");
        QCOMPARE(m_pane->edit()->payload.edited, job(2, 7));
    }

    //! By keyboard, without waiting for the offer to follow the last keystroke.
    void beforeSendingTheEditedMessageIsIncluded()
    {
        start({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false});
        addJobs({job(1, 7), job(2, 7), job(3, 8), job(4, 7)});
        show(u"job-1"_s);
        replaceText(u"\"version\": 7"_s, u"\"version\": 5"_s);
        QTRY_COMPARE(offer(), u"Review for all 3…"_s);
        replaceText(u"\"version\": 5"_s, u"\"version\": 3"_s);
        auto *editor = find<PayloadEditor>("payloadEditor");
        editor->setFocus();
        QTest::keyClick(editor, Qt::Key_Return, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(text("dryRunResult").contains(u": 3 ready"_s));
        QCOMPARE(text("planNotice"), u"Includes your edited message."_s);
        QCOMPARE(text("planRefusals"), u"1 similar message left alone: the fix does not match, or is not enough."_s);
        const auto *leftOut = find<QTreeView>("dryRunTable")->model();
        QCOMPARE(leftOut->rowCount(), 1);
        QTRY_COMPARE(leftOut->index(0, 0).data().toString(), u"3"_s);
        QCOMPARE(leftOut->index(0, 1).data().toString(), u"Left alone"_s);

        QVERIFY(QTest::qWaitForWindowActive(sheet()));
        QTRY_VERIFY(sheet()->readingTime()->isOver());
        QTest::keyClick(sheet(), Qt::Key_Return, Qt::ControlModifier);
        QTRY_COMPARE(broker().deadLetters(u"jobs"_s), 1);
        QCOMPARE(published(u"jobs"_s), (QList{job(1, 3), job(2, 3), job(4, 3)}));
        QTRY_VERIFY(!m_pane->hasUnsentEdits());
    }

    void anEditedStepChoosesItsMessagesAgain()
    {
        start({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false});
        addJobs({job(1, 7), job(2, 7), job(3, 8)});
        show(u"job-1"_s);
        editVersion();
        QTRY_VERIFY(!offer().isEmpty());
        click("fixReviewAll");
        click("fixEdit");
        auto *only = find<QLineEdit>("changeOnly");
        QTRY_VERIFY(only->isVisible());
        only->setText(u"9"_s);
        QTRY_COMPARE(text("planWhyNot"), u"None of the messages can be processed."_s);
        QVERIFY(!find<QPushButton>("planConfirm")->isEnabled());
        only->setText(u"8"_s);
        QTRY_VERIFY(text("dryRunResult").contains(u": 1 ready"_s));
        QTRY_COMPARE(text("fixSummary"), u"Change /version from 8 to 3"_s);
        click("planConfirm");
        QTRY_COMPARE(broker().deadLetters(u"jobs"_s), 2);
        QCOMPARE(published(u"jobs"_s), QList{job(3, 3)});
        QVERIFY(m_pane->hasUnsentEdits());
    }

    void aDraftThatNoRunSentIsKept_data()
    {
        QTest::addColumn<bool>("stopped");
        QTest::newRow("another run sends the original") << true;
        QTest::newRow("the edit went on and is invalid") << false;
    }
    void aDraftThatNoRunSentIsKept()
    {
        QFETCH(const bool, stopped);
        start({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false});
        addJobs({job(1, 7), job(2, 7)});
        show(u"job-1"_s);
        editVersion();
        QTRY_VERIFY(!offer().isEmpty());
        click("fixReviewAll");
        click("startLater");
        click("planConfirm");
        auto *many = m_world->window->findChild<BulkRedriveController *>();
        QTRY_VERIFY(!sheet() && many->current() && many->current()->run()->startsAt());
        if (stopped) {
            many->current()->stop();
            QTRY_VERIFY(!many->current()->isOpen());
            many->ask(RedriveAction::Republish, {m_session->letters().store().entries(), {0, 1}});
            click("planConfirm");
        } else {
            replaceText(u"\"version\": 3"_s, u"\"version\": 3, unfinished"_s);
            many->current()->toggle();
        }
        QTRY_COMPARE(m_session->letters().total(), 0);
        QTRY_VERIFY(!many->current()->isOpen());
        QCOMPARE(published(u"jobs"_s).first(), job(1, stopped ? 7 : 3));
        QVERIFY(m_pane->hasUnsentEdits());
    }

    void throughADecoder()
    {
        const auto encoded
            = [](int id, int version) { return QByteArray('"' + job(id, version).replace('"', "\\\"") + '"'); };
        start({.letters = 0, .consumers = false});
        addJobs({encoded(1, 7), encoded(2, 7), encoded(3, 7), job(4, 7)});
        show(u"job-1"_s);
        QTRY_VERIFY(find<PayloadEditor>("payloadEditor")->toPlainText().contains(u"version"_s));
        m_pane->findChild<QAction *>(u"decode_%1"_s.arg(int(DecoderId::JsonInString)))->trigger();
        editVersion();
        QTRY_COMPARE(offer(), u"Review for all 3…"_s);
        click("fixReviewAll");
        QTRY_VERIFY(text("dryRunResult").contains(u": 3 ready"_s));
        QTRY_VERIFY(text("fixSummary").contains(u"/version from 7 to 3"_s)
                    && text("stepNote").contains(u"Decoded as"_s));
        QTRY_VERIFY(sheet()->findChild<QPlainTextEdit *>(u"diffText"_s)->toPlainText().contains(u"\"version\": 3"_s));
        click("planConfirm");
        QTRY_COMPARE(broker().deadLetters(u"jobs"_s), 1);
        QCOMPARE(published(u"jobs"_s), (QList{encoded(1, 3), encoded(2, 3), encoded(3, 3)}));
    }

    void aRememberedFixIsSuggestedAfterARestart()
    {
        start({.letters = 0, .consumers = false});
        addJobs({job(1, 7), job(2, 7)});
        show(u"job-1"_s);
        editVersion();
        QTRY_VERIFY(!offer().isEmpty());
        click("fixReviewAll");
        remember();
        click("planConfirm");
        QTRY_COMPARE(m_session->letters().total(), 0);
        QTRY_VERIFY(!m_session->isBusy());

        openWindow();
        addJobs({job(3, 7), job(4, 7), job(5, 8)}, u"jobs"_s, 3);
        show(u"job-3"_s);
        QTRY_COMPARE(offer(), u"Review for all 2…"_s);
        QTRY_VERIFY2(card().startsWith(u"Saved fix “Fix and redrive”"_s), qPrintable(card()));
        click("fixReviewAll");
        click("planConfirm");
        QTRY_COMPARE(broker().deadLetters(u"jobs"_s), 1);
        QCOMPARE(published(u"jobs"_s), (QList{job(1, 3), job(2, 3), job(3, 3), job(4, 3)}));
    }

    void theOfferEndsWhenDismissedOrWithTheQueue()
    {
        start({.letters = 0, .consumers = false});
        addJobs({job(9, 7)}, u"other"_s);
        addJobs({job(1, 7), job(2, 7), job(3, 7), job(4, 7)});
        show(u"job-1"_s);
        editVersion();
        QTRY_VERIFY(!offer().isEmpty());
        click("fixDismiss");
        QVERIFY(offer().isEmpty() && !find<QAction>("actionApplyFix")->isEnabled());
        sendEdit();
        QTRY_COMPARE(m_session->letters().total(), 3);
        show(u"job-2"_s);
        QTRY_COMPARE(offer(), u"Review for all 3…"_s);
        click("fixReviewAll");
        QTRY_VERIFY(sheet());
        sheet()->reject();
        QCOMPARE(offer(), u"Review for all 3…"_s);

        list(u"other"_s);
        QCOMPARE(offer(), QString());
        list(u"jobs"_s);
        show(u"job-2"_s);
        replaceText(u"\"id\": 2"_s, u"\"id\": 29"_s);
        QTRY_VERIFY(!note().isEmpty());
        QCOMPARE(offer(), QString());
        m_pane->actions()->revert()->trigger();
        QTRY_VERIFY(!find<QWidget>("fixCard")->isVisible()); // the sent fix has not come back
    }

    void anEditWithoutAFixSaysSo()
    {
        start({.letters = 0, .consumers = false});
        addJobs({"7"_ba, "7"_ba});
        show(u"job-1"_s);
        replaceText(u"7"_s, u"3"_s);
        QTRY_VERIFY2(card().startsWith(u"No fix for similar messages"_s), qPrintable(card()));
        QVERIFY(offer().isEmpty() && !find<QAction>("actionApplyFix")->isEnabled());
    }

    void anIncompleteListIsMentioned()
    {
        start({.letters = 0, .consumers = false});
        addJobs({job(1, 7), job(2, 7)});
        broker().arm(practice::Fault::HtmlPage, 1000);
        m_session->loader().refresh();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Failed);
        broker().clearFaults();
        show(u"job-1"_s);
        editVersion();
        QTRY_COMPARE(note(), u"Loaded messages only."_s);
        click("fixReviewAll");
        QTRY_VERIFY(text("planNotice").contains(u"Only loaded messages are included."_s));
    }

    void aLockedConnectionIsUnlockedBeforeTheReview()
    {
        start({.letters = 0, .consumers = false}, Environment::Production);
        addJobs({job(1, 7), job(2, 7)});
        QVERIFY(m_session->writeLock().unlock(u"practice"_s));
        show(u"job-1"_s);
        editVersion();
        QTRY_VERIFY(find<QAction>("actionApplyFix")->isEnabled());
        m_session->writeLock().lock();
        QCOMPARE(offer(), u"Unlock and review…"_s);
        click("fixReviewAll");
        QTRY_VERIFY(find<QLineEdit>("unlockName"));
        QVERIFY(!sheet());
        find<QLineEdit>("unlockName")->setText(u"practice"_s);
        click("unlockConfirm");
        QTRY_VERIFY(text("dryRunResult").contains(u": 2 ready"_s));
    }

    void aSuggestionIsAppliedToADecryptedPayload()
    {
        start();
        broker().addDeadLetter(u"customers"_s, u"p"_s, u"crm"_s, u"job-1"_s, "{\"pin\":\"9081726\"}"_ba,
                               u"json: cannot unmarshal string into Go struct field Card.pin of type int"_s);
        list(u"customers"_s);
        show(u"job-1"_s);
        click("fixApplyHere");
        QTRY_VERIFY(m_pane->edit());
        QVERIFY(m_pane->edit()->payload.decrypted);
        sendEdit();
        QTRY_COMPARE(published(u"customers"_s), QList{"{\"pin\":9081726}"_ba});
        QVERIFY(!isOnDisk("9081726"));
    }

    void decryptedValuesReachTheDiskOnlyOnRequest()
    {
        start();
        addJobs({"{\"card\":\"whispered\"}"_ba, "{\"card\":\"whispered\",\"n\":2}"_ba}, u"customers"_s);
        show(u"job-1"_s);
        QTRY_VERIFY(m_pane->letter().value_or(DeadLetter()).protection != Protection::Plain);
        replaceText(u"whispered"_s, u"murmured"_s);
        QTRY_COMPARE(offer(), u"Review for all 2…"_s);
        click("fixReviewAll");
        QTRY_VERIFY(text("dryRunResult").contains(u": 2 ready"_s));
        QVERIFY(find<QLabel>("planDecrypted")->isVisible());
        QVERIFY(find<QCheckBox>("planRemember")->text().endsWith(u"write its decrypted values to disk"_s));
        QVERIFY(!find<QCheckBox>("planRemember")->isChecked());

        bool wasOnDisk = false;
        const QObject context;
        connect(m_session, &Session::acted, &context,
                [&] { wasOnDisk = wasOnDisk || isOnDisk("whispered") || isOnDisk("murmured"); });
        const int before = m_session->letters().total();
        click("planConfirm");
        QTRY_COMPARE(m_session->letters().total(), before - 2);
        QCOMPARE(published(u"customers"_s),
                 (QList{"{\"card\":\"murmured\",\"n\":2}"_ba, "{\"card\":\"murmured\"}"_ba}));
        QVERIFY(!wasOnDisk);
    }
};

QTEST_MAIN(TestFixFlow)
#include "tst_fixflow.moc"
