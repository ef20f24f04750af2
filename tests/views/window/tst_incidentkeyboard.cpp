// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practiceanswers.h"
#include "messages/list/lettertablemodel.h"
#include "practice/practicebroker.h"
#include "redrive/redriveplan.h"
#include "views/common/plainlabel.h"
#include "views/review/send/confirmationdialog.h"
#include "views/review/send/readingtime.h"
#include "triage/repeats/repeatfailuremonitor.h"
#include "windowfixture.h"

#include <QApplication>
#include <QJsonDocument>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <QTextBlock>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;

//! The tour's incident without a mouse. No step chooses the widget that receives a key.
class TestIncidentKeyboard : public QObject
{
    Q_OBJECT

    struct World : test::WindowFixture
    {
        World() { window->setRepeatFailureMonitor(watch); }
        ~World() { window.reset(); }
        Q_DISABLE_COPY_MOVE(World)

        RepeatFailureMonitor watch{workspace, {.betweenScans = 1s, .settling = 500ms, .reading = 100ms}};
    };
    std::unique_ptr<practice::PracticeBroker> m_broker;
    std::unique_ptr<World> m_world;

    static void press(QKeyCombination keys)
    {
        QVERIFY(QApplication::focusWidget());
        QTest::keyClick(QApplication::focusWidget(), keys.key(), keys.keyboardModifiers());
    }
    static QString focusName()
    {
        return QApplication::focusWidget() ? QApplication::focusWidget()->objectName() : QString();
    }
    template <typename T>
    T *child(const char *name) const
    {
        return m_world->window->findChild<T *>(QLatin1StringView(name));
    }
    QString text(const char *name) const
    {
        const auto *label = child<PlainLabel>(name);
        return label && label->isVisible() ? label->fullText() : QString();
    }
    QString offer() const
    {
        const auto *button = child<QPushButton>("fixReviewAll");
        return button->isVisible() ? button->text() : QString();
    }
    //! The window manager's part. Within the window, the program decides where the focus is.
    static void activate(QWidget *window)
    {
        window->activateWindow();
        QTRY_COMPARE(QApplication::activeWindow(), window);
    }
    void confirm(const char *dialogName, const char *buttonName) const
    {
        QTRY_VERIFY(child<ConfirmationDialog>(dialogName));
        auto *dialog = child<ConfirmationDialog>(dialogName);
        activate(dialog);
        QTRY_VERIFY(dialog->readingTime()->isOver() && child<QPushButton>(buttonName)->isEnabled());
        press(Qt::CTRL | Qt::Key_Return);
        QTRY_VERIFY(!child<ConfirmationDialog>(dialogName));
        activate(m_world->window.get());
    }
    QByteArrayList deadPayloads(bool broken) const
    {
        QByteArrayList payloads;
        for (const QByteArray &payload : m_broker->deadPayloads(u"orders"_s)) {
            if (payload.contains("\"version\":7}") == broken)
                payloads.append(payload);
        }
        std::ranges::sort(payloads);
        return payloads;
    }
    //! The broker lists a reprint, but a payload with decimals is sent as it was stored.
    static QByteArrayList byValue(QByteArrayList payloads)
    {
        for (QByteArray &payload : payloads)
            payload = QJsonDocument::fromJson(payload).toJson(QJsonDocument::Compact);
        std::ranges::sort(payloads);
        return payloads;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_broker = std::make_unique<practice::PracticeBroker>(practice::Options{.letters = 75});
        QVERIFY(m_broker->start());
        m_world = std::make_unique<World>();
        ConnectionProfile profile;
        profile.id = profile.name = u"practice"_s;
        profile.url = m_broker->url();
        QVERIFY(m_world->profiles.put(profile));
        test::savePracticeAnswers(m_world->workspace, profile.id);
        m_world->window->resize(1366, 768);
        m_world->window->show();
        activate(m_world->window.get());
        m_world->workspace.open(profile.id, Credential{}, false);
        Session *session = m_world->workspace.session(profile.id);
        m_world->workspace.setCurrent(session);
        QTRY_VERIFY(!session->catalogue().groups().empty() && session->catalogue().readAt() > 0);
    }
    void cleanup()
    {
        m_world.reset();
        QThreadPool::globalInstance()->waitForDone();
        m_broker.reset();
    }

    void theWholeIncident_data()
    {
        QTest::addColumn<bool>("sendsOneFirst");
        QTest::newRow("republish one, then the rest") << true;
        QTest::newRow("all at once") << false;
    }
    void theWholeIncident()
    {
        QFETCH(bool, sendsOneFirst);
        const QByteArrayList others = deadPayloads(false);
        QByteArrayList expected = deadPayloads(true);
        expected.erase(std::unique(expected.begin(), expected.end()), expected.end());
        for (QByteArray &payload : expected)
            payload.replace("\"version\":7}", "\"version\":3}");
        const int broken = int(expected.size());
        const int listed = m_broker->deadLetters(u"orders"_s, u"billing"_s);
        QCOMPARE_GT(broken, RunOptions().concurrency + 1);
        const QString offered = u"Review for all %1…"_s;

        press(Qt::CTRL | Qt::Key_K);
        QCOMPARE(focusName(), u"paletteSearch"_s);
        QTest::keyClicks(QApplication::focusWidget(), u"billing"_s);
        press(Qt::Key_Return);
        QTRY_COMPARE(text("groupsAmount"), u"4 causes, %1 messages"_s.arg(listed));

        press(Qt::CTRL | Qt::Key_2);
        QCOMPARE(focusName(), u"groupsTable"_s);
        press(Qt::Key_Return); // the largest cause
        QTRY_COMPARE(m_world->workspace.current()->letters().rowCount(), broken);
        QTRY_COMPARE(focusName(), u"letterTable"_s);
        const auto *editor = child<QPlainTextEdit>("payloadEditor");
        QTRY_VERIFY(editor->toPlainText().contains("\"version\": 7"_L1) && !editor->isReadOnly());

        press(Qt::Key_Return);
        QTRY_COMPARE(focusName(), u"payloadEditor"_s);
        const QString error = m_world->workspace.current()->letters().entry(0).error();
        for (int i = 0; i < editor->blockCount() && !editor->textCursor().block().text().contains("version"_L1); ++i)
            press(Qt::Key_Down);
        for (const Qt::Key key : {Qt::Key_End, Qt::Key_Backspace, Qt::Key_3})
            press(key);
        QTRY_COMPARE(offer(), offered.arg(broken));

        if (sendsOneFirst) {
            press(Qt::CTRL | Qt::Key_Return);
            confirm("sendDialog", "sendConfirm");
            QTRY_COMPARE(m_world->workspace.current()->letters().total(), listed - 1);
            QCOMPARE(m_broker->messages(u"orders"_s).size(), 1U);
            QTRY_VERIFY(child<QWidget>("verdictBanner")->isVisible());
            QTRY_COMPARE(offer(), offered.arg(broken - 1));
        }
        const int rest = sendsOneFirst ? broken - 1 : broken;
        press(Qt::CTRL | Qt::SHIFT | Qt::Key_Return);
        QTRY_VERIFY(text("dryRunResult").contains(u": %1 ready"_s.arg(rest)));
        confirm("planDialog", "planConfirm");
        QTRY_VERIFY2(text("runCardText").startsWith(u"%1 republished · Held (observed) · checked"_s.arg(rest)),
                     qPrintable(text("runCardText")));
        QVERIFY(QApplication::focusWidget() && QApplication::focusWidget()->isVisible());

        QByteArrayList arrived;
        for (const auto &message : m_broker->messages(u"orders"_s))
            arrived.append(message.payload);
        QCOMPARE(byValue(arrived), byValue(expected));
        QCOMPARE(deadPayloads(true), QByteArrayList());
        QCOMPARE(deadPayloads(false), others);

        // The cause returns.
        m_broker->addDeadLetter(u"orders"_s, u"p"_s, u"billing"_s, u"again"_s, "{\"version\":7}"_ba, error);
        Session *session = m_world->workspace.current();
        session->loader().refresh();
        const auto select = [&] {
            for (int row = 0; row < session->letters().rowCount(); ++row) {
                if (session->letters().entry(row).transactionId() == u"again")
                    child<QTableView>("letterTable")->selectRow(row);
            }
            return text("fixEvidence");
        };
        QTRY_COMPARE(select(), u"This fix has held for the same cause before."_s);
        QCOMPARE(text("fixTitle"), u"Suggested fix: Change /version from 7 to 3"_s);
    }
};

QTEST_MAIN(TestIncidentKeyboard)
#include "tst_incidentkeyboard.moc"
