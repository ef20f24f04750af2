// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practiceanswers.h"
#include "windowfixture.h"

#include "payload/masking/displaymask.h"
#include "payload/masking/maskstore.h"
#include "practice/practicebroker.h"
#include "support/await.h"
#include "views/overview/causes/groupbychoice.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/list/lettertableview.h"
#include "views/editor/payload/payloadeditor.h"
#include "support/pushrequest.h"
#include "views/common/plainlabel.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTabWidget>
#include <QTest>
#include <QTextBlock>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Masking in the whole window, on the practice broker.
class TestMaskingWindow : public QObject
{
    Q_OBJECT

    std::unique_ptr<practice::PracticeBroker> m_broker;
    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;

    static constexpr QLatin1StringView name{"Quenby"};
    static constexpr QLatin1StringView token{"hunter2token"};
    static constexpr QLatin1StringView marker{"***MASKED***"};

    static QByteArray person(int id, int version = 7)
    {
        return "{\"id\":" + QByteArray::number(id)
            + ",\"name\":\"Quenby\",\"total\":1.10,\"version\":" + QByteArray::number(version) + '}';
    }
    template <typename T>
    T *find(const char *objectName) const
    {
        return m_fixture->window->findChild<T *>(QLatin1StringView(objectName));
    }
    void trigger(const char *action) const
    {
        QTRY_VERIFY2(find<QAction>(action)->isEnabled(), action);
        find<QAction>(action)->trigger();
    }
    void click(const char *button) const
    {
        QTRY_VERIFY2(find<QAbstractButton>(button) && find<QAbstractButton>(button)->isEnabled(), button);
        find<QAbstractButton>(button)->click();
    }
    [[nodiscard]] QString plainText(const char *objectName) const
    {
        const auto *field = find<QPlainTextEdit>(objectName);
        return field && field->isVisible() ? field->toPlainText() : QString();
    }
    [[nodiscard]] LetterTableView *table() const { return find<LetterTableView>("letterTable"); }

    static void readCells(const QAbstractItemModel &model, const QModelIndex &parent, QStringList &texts)
    {
        for (int row = 0; row < model.rowCount(parent); ++row) {
            for (int column = 0; model.index(row, column, parent).isValid(); ++column) {
                for (const int role : {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole})
                    texts.append(model.index(row, column, parent).data(role).toString());
            }
            readCells(model, model.index(row, 0, parent), texts);
        }
    }
    //! The class and object names of the visible widgets, in any window, that show \a text.
    static QStringList showing(QLatin1StringView text)
    {
        QStringList found;
        const auto widgets = QApplication::allWidgets();
        for (QWidget *widget : widgets) {
            if (!widget->isVisible())
                continue;
            QStringList texts{widget->toolTip(), widget->accessibleName(), widget->accessibleDescription(),
                              widget->windowTitle()};
            for (const char *property : {"text", "plainText", "currentText"})
                texts.append(widget->property(property).toString());
            if (const auto *view = qobject_cast<QAbstractItemView *>(widget);
                view && view->model() && !view->inherits("QHeaderView"))
                readCells(*view->model(), {}, texts);
            if (texts.join(u'\n').contains(text, Qt::CaseInsensitive))
                found.append(widget->objectName().isEmpty() ? QString::fromLatin1(widget->metaObject()->className())
                                                            : widget->objectName());
        }
        return found;
    }
    static QString leaks() { return (showing(name) + showing(token)).join(u' '); }
    static QString leaksInTabs(QTabWidget *tabs)
    {
        QString found;
        for (int index = tabs->count() - 1; index >= 0; --index) {
            tabs->setCurrentIndex(index);
            found += leaks();
        }
        return found;
    }

    void setRules(const QString &paths, const QString &headers = u"x-TOKEN"_s)
    {
        trigger("actionMaskingRules");
        find<QPlainTextEdit>("maskPaths")->setPlainText(paths);
        find<QPlainTextEdit>("maskHeaders")->setPlainText(headers);
        click("maskSave");
        QTRY_VERIFY(!find<QDialog>("maskRulesDialog"));
        m_fixture->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_fixture->window.get()));
    }
    void selectFirst()
    {
        QTRY_COMPARE(m_fixture->workspace.current()->loader().state(), LetterLoader::State::Complete);
        table()->selectRow(0);
        QTRY_VERIFY(find<QAction>("actionRepublish")->isEnabled());
    }
    void edit(const QString &before, const QString &after) const
    {
        auto *editor = find<PayloadEditor>("payloadEditor");
        QTRY_VERIFY(editor->isVisible() && !editor->isReadOnly() && editor->toPlainText().contains(before));
        editor->moveCursor(QTextCursor::Start);
        QVERIFY(editor->QPlainTextEdit::find(before));
        editor->insertPlainText(after);
    }
    QString ticket(const char *answer = nullptr)
    {
        QApplication::clipboard()->clear();
        trigger("actionCopyForTicket");
        if (answer)
            click(answer);
        [] { QTRY_VERIFY(!QApplication::clipboard()->text().isEmpty()); }();
        return QApplication::clipboard()->text();
    }

    void start(const practice::Options &options)
    {
        m_broker = std::make_unique<practice::PracticeBroker>(options);
        QVERIFY(m_broker->start());
        // In capitals, because a cause leaves out what repeats a payload value exactly.
        for (int id = 1; id <= 3; ++id)
            m_broker->addDeadLetter(u"people"_s, u"p"_s, u"crm"_s, u"person-%1"_s.arg(id), person(id),
                                    u"no account for QUENBY"_s, {{"x-token", "hunter2token"}});
        m_fixture = std::make_unique<test::WindowFixture>();
        ConnectionProfile profile;
        profile.id = profile.name = u"practice"_s;
        profile.url = m_broker->url();
        QVERIFY(m_fixture->profiles.put(profile));
        test::savePracticeAnswers(m_fixture->workspace, profile.id);
        m_fixture->window->resize(1366, 740);
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_fixture->window.get()));
        m_fixture->window->showPane(Pane::Messages);
        m_fixture->workspace.open(profile.id, Credential{}, false);
        m_session = m_fixture->workspace.session(profile.id);
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        m_session->loader().load({.queue = u"people"_s});
        QTRY_VERIFY(m_session->loader().state() == LetterLoader::State::Complete && m_session->letters().total() == 3);
    }

private Q_SLOTS:
    void init() { start({.profile = practice::Profile::Raft27, .letters = 0, .consumers = false}); } // has headers
    void cleanup()
    {
        m_fixture.reset();
        m_broker.reset();
        DisplayMask::instance().setRules({});
    }

    void withoutRulesNothingIsMasked()
    {
        selectFirst();
        QVERIFY(showing(name).contains("payloadEditor"_L1));
        QCOMPARE(showing("masked"_L1).join(u' '), QString());
        QVERIFY(!find<QAction>("actionReveal")->isEnabled());
        QVERIFY(find<QAction>("actionCopyPayload")->isEnabled());
    }

    void aMaskedPayloadIsHighlighted()
    {
        selectFirst();
        setRules(u"$..name"_s);
        QTRY_VERIFY(plainText("maskedPayload").contains(marker));
        const QTextDocument *text = find<QPlainTextEdit>("maskedPayload")->document();
        QTRY_VERIFY(text->findBlockByNumber(1).layout()->formats().size() > 1);
    }

    void noWidgetShowsAMaskedValue()
    {
        m_session->letters().setPayloadPaths({*FieldPath::parse(u"/name"_s), *FieldPath::parse(u"$"_s)});
        selectFirst();
        m_fixture->window->showPane(Pane::Activity);
        auto *activity = find<QTableView>("activityTable");
        for (int row = 0; row < activity->model()->rowCount(); ++row) {
            if (m_session->activity().exchange(row)->receivedPreview.contains("Quenby"))
                activity->selectRow(row);
        }
        auto *tabs = find<QTabWidget>("letterTabs");
        const auto expectAllVisible = [&] {
            m_fixture->window->showPane(Pane::Causes);
            QTRY_VERIFY(showing(name).contains("groupsTable"_L1));
            m_fixture->window->showPane(Pane::Messages);
            for (const auto place : {"payloadEditor"_L1, "letterTable"_L1, "letterError"_L1, "activityDetail"_L1})
                QTRY_VERIFY2(showing(name).contains(place), place.data());
            tabs->setCurrentIndex(1);
            QVERIFY(!showing(token).isEmpty());
            tabs->setCurrentIndex(0);
        };
        expectAllVisible();

        setRules(u"/name"_s);
        QCOMPARE(leaksInTabs(tabs), QString());
        for (const auto place : {"maskedPayload"_L1, "letterTable"_L1, "letterError"_L1})
            QTRY_VERIFY2(showing(marker).contains(place), place.data());
        m_fixture->window->showPane(Pane::Causes);
        QTRY_VERIFY(showing(marker).contains("groupsTable"_L1));
        QCOMPARE(leaks(), QString());
        m_fixture->window->showPane(Pane::Messages);
        QVERIFY(plainText("maskedPayload").contains("\"total\": 1.10"_L1));
        QCOMPARE(find<QToolButton>("bandMasking")->text(), u"Data masked"_s);
        QVERIFY(find<QToolButton>("bandMasking")->isVisible());
        for (const char *action : {"actionCopyPayload", "actionCopyAsLetters", "actionCopyAsTable"})
            QVERIFY2(!find<QAction>(action)->isEnabled(), action);

        auto *filter = find<QLineEdit>("letterFilter");
        filter->setFocus();
        QTest::keyClicks(filter, u"queue:"_s);
        QTRY_VERIFY(showing("people"_L1).contains("searchSuggestionList"_L1));
        filter->clear();
        QTest::keyClicks(filter, u"cause:"_s);
        QCOMPARE(leaks(), QString());
        filter->clear();
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        selectFirst();

        tabs->currentWidget()->findChild<QPushButton *>("maskReveal"_L1)->click();
        QVERIFY(find<QAction>("actionReveal")->isChecked());
        expectAllVisible();
        click("bandMasking");
        QCOMPARE(leaksInTabs(tabs), QString());
    }

    void aCauseNeverSpellsOutAMaskedValue_data()
    {
        QTest::addColumn<QString>("by");
        QTest::newRow("error") << QString();
        QTest::newRow("field") << u"field:/name"_s;
    }
    void aCauseNeverSpellsOutAMaskedValue()
    {
        QFETCH(QString, by);
        m_broker->addDeadLetter(u"people"_s, u"p"_s, u"crm"_s, u"other"_s, "{\"name\":\"Ravenscroft\"}",
                                u"no account for RAVENSCROFT"_s);
        m_session->refresh();
        setRules(u"/name"_s);
        m_fixture->window->showPane(Pane::Causes);
        find<GroupByChoice>("groupBy")->restore(by);
        auto *causes = find<QTableView>("groupsTable");
        const auto chooseFirst = [causes] {
            QTest::mouseClick(causes->viewport(), Qt::LeftButton, {},
                              causes->visualRect(causes->model()->index(0, 0)).center());
        };
        QTRY_VERIFY(causes->model()->rowCount() == 2 && showing(marker).contains("groupsTable"_L1));
        chooseFirst();
        QVERIFY(find<QWidget>("groupsBanner")->isVisible());
        QCOMPARE(leaks(), QString());

        trigger("actionReveal");
        QTRY_VERIFY(showing(name).contains("groupsTable"_L1));
        chooseFirst();
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        trigger("actionReveal");
        QTRY_COMPARE(table()->model()->rowCount(), 4);
        QCOMPARE(leaks(), QString());
    }

    void oneUnreadableMessageDoesNotHideItsCause()
    {
        auto letters = test::sampleLetters(3);
        letters[0].error = letters[1].error = u"out of stock"_s;
        letters[2].error = u"no account for Quenby"_s;
        letters[0].payload = letters[2].payload = Slice();
        m_fixture->openQueue(m_fixture->addProfile(u"other"_s), letters);
        m_fixture->window->showPane(Pane::Causes);
        setRules(u"/name"_s);
        QTRY_VERIFY(showing(marker).contains("groupsTable"_L1));
        QVERIFY(showing("out of stock"_L1).contains("groupsTable"_L1));
        QCOMPARE(leaks(), QString());
    }

    void republishSendsTheRealBytesAndTheTrashStaysMasked()
    {
        setRules(u"$..name"_s);
        selectFirst();
        const QByteArray original = find<LetterPane>("letterPane")->letter()->payload.bytes();
        trigger("actionRepublish");
        QTRY_VERIFY(find<QDialog>("sendDialog"));
        QCOMPARE(leaks(), QString());
        click("sendConfirm");
        QTRY_COMPARE(m_session->letters().total(), 2);
        const auto stored = m_broker->messages(u"people"_s);
        QCOMPARE(stored.size(), 1U);
        QVERIFY(original.contains("Quenby"));
        QCOMPARE(stored.front().payload, original);
        QCOMPARE(stored.front().headers.at("x-token"), "hunter2token");

        trigger("actionTrash");
        auto *trash = find<QTableView>("historyMessages");
        QTRY_COMPARE(trash->model()->rowCount(), 1);
        trash->selectRow(0);
        QTRY_VERIFY(find<PlainLabel>("trashLetterError")->fullText().contains("no account for ***MASKED***"_L1));
        QCOMPARE(leaksInTabs(find<QTabWidget>("trashLetterTabs")), QString());
        trigger("actionReveal");
        QTRY_VERIFY(showing(name).contains("historyMessages"_L1) && showing(name).contains("trashLetterError"_L1));
    }

    void aFixIsReviewedMaskedAndReportedInTheTicket()
    {
        setRules(u"/name"_s);
        selectFirst();
        trigger("actionReveal");
        edit(u"\"version\": 7"_s, u"\"version\": 3"_s);
        edit(u"Quenby"_s, u"Quenby Jr"_s);
        trigger("actionReveal");
        trigger("actionRepublish");
        QTRY_VERIFY(showing("\"version\": 3"_L1).contains("diffAfter"_L1));
        QCOMPARE(leaks(), QString());
        click("sendConfirm");
        QTRY_COMPARE(m_session->letters().total(), 2);

        QTRY_VERIFY(find<QPushButton>("fixReviewAll")->text().contains("all 2"_L1));
        click("fixReviewAll");
        QTRY_VERIFY(showing("/version from 7"_L1).contains("fixSummary"_L1) && showing(marker).contains("diffText"_L1));
        click("fixEdit");
        QCOMPARE(leaks(), QString());
        trigger("actionReveal");
        for (const auto place : {"fixSummary"_L1, "diffText"_L1, "planSamples"_L1})
            QTRY_VERIFY2(showing(name).contains(place), place.data());
        trigger("actionReveal");
        QCOMPARE(leaks(), QString());
        click("allow:fills-one-value"); // both get the same name
        click("planConfirm");
        QTRY_VERIFY(m_session->letters().total() == 0 && !m_session->isBusy());
        const auto stored = m_broker->messages(u"people"_s);
        QCOMPARE(stored.size(), 3U);
        for (const auto &message : stored)
            QVERIFY2(message.payload.endsWith("\"Quenby Jr\",\"total\":1.10,\"version\":3}"),
                     message.payload.constData());

        const auto entries = test::await(m_fixture->journal.entries());
        QVERIFY(test::await(m_fixture->journal.noteDiedAgain(entries->front().id, {.rowId = u"again"_s}, 1)));
        const QString text = ticket();
        QVERIFY2(text.contains("| 0 | Waiting: not checked yet |"_L1), qPrintable(text));
        QVERIFY2(text.contains("| 1 | Failed again: 1 message so far |"_L1), qPrintable(text));
        QVERIFY2(text.contains(QRegularExpression(u"Republish \\|[^|]*\\| 1 \\| 0 \\| 0 \\| 0 \\|"_s)),
                 qPrintable(text));
        QVERIFY2(text.contains(QRegularExpression(u"Republish \\(run 1\\) \\|[^|]*\\| 2 \\| 0 \\| 0 \\| 1 \\|"_s)),
                 qPrintable(text));
    }

    void pastedMaskedTextIsRefused()
    {
        selectFirst();
        edit(u"Quenby"_s, marker);
        trigger("actionRepublish");
        QTRY_VERIFY(!showing("contains the masked text"_L1).isEmpty());
        QVERIFY(!find<QPushButton>("sendConfirm")->isEnabled());

        const DeadLetter letter = *find<LetterPane>("letterPane")->letter();
        const QByteArray pasted = letter.payload.bytes().replace("Quenby", "***MASKED***");
        const std::vector<Header> headers{{.name = u"x-token"_s, .value = "***MASKED***"}};
        for (const auto &request :
             {RedriveRequest::republish(letter, pasted, letter.home(), true),
              test::pushRequest(letter, pasted, letter.home()),
              RedriveRequest::republish(letter, letter.payload.bytes(), letter.home(), true, false, headers)}) {
            const Verdict verdict = test::await(m_session->redriver().execute(request));
            QCOMPARE(verdict.outcome, Outcome::Refused);
            QCOMPARE(verdict.detail, u"masked-text"_s);
        }
        click("sendCancel");

        table()->selectAll();
        QTRY_VERIFY(find<QWidget>("letterEmpty")->isVisible());
        trigger("actionRepublish");
        QTRY_VERIFY(find<QPushButton>("stepAdd"));
        find<QPushButton>("stepAdd")->menu()->actions().at(8)->trigger(); // merge patch
        find<QPlainTextEdit>("changePatch")->setPlainText(u"{\"name\":\"***MASKED***\"}"_s);
        QTRY_VERIFY(!find<QDialog>("sendDialog") && !showing("contains the masked text"_L1).isEmpty());
        QVERIFY(!find<QPushButton>("planConfirm")->isEnabled());
        QVERIFY(m_broker->messages(u"people"_s).empty());
    }

    void theTicketIsMaskedEvenWhileRevealed()
    {
        QVERIFY(!find<QAction>("actionCopyForTicket")->isEnabled());
        setRules(u"/name"_s);
        trigger("actionReveal");
        table()->selectAll();
        const QString text = ticket();
        QVERIFY2(!text.contains(name) && !text.contains(token), qPrintable(text));
        for (const auto part : {"## Dead letters in people (practice)"_L1,
                                "```text\nno account for ***MASKED***\n```"_L1, "| crm | 3 | 3 |"_L1, " UTC |"_L1,
                                "\"total\": 1.10"_L1, "x-token: "_L1, "None in this computer's journal."_L1})
            QVERIFY2(text.contains(part), qPrintable(part + u'\n' + text));
    }

    void theTicketListsSideEffectsSeparately()
    {
        cleanup();
        start({.profile = practice::Profile::Pg16, .consumers = false}); // a delete reaches all consumer groups
        m_session->loader().load({.queue = u"orders"_s, .group = u"audit"_s});
        selectFirst();
        const DeadLetter letter = *m_session->letters().letter(0);
        auto request = RedriveRequest::remove(letter, u"test"_s);
        request.overrides.allowed = {u"side-effects"_s};
        QCOMPARE(test::await(m_session->redriver().execute(request)).outcome, Outcome::Done);
        const QString text = ticket();
        for (const auto &action : {u"Delete"_s, u"Deleted as a side effect"_s})
            QVERIFY2(text.contains(QRegularExpression(action + u" \\|[^|]*\\| 1 \\| 0 \\| 0 \\|"_s)), qPrintable(text));
    }

    void aDecryptedSampleNeedsConsent()
    {
        auto letters = test::decryptedLetters(1);
        letters.front().payload = Slice::of(person(1));
        m_fixture->workspace.setCurrent(m_fixture->open(m_fixture->addProfile(u"sealed"_s), letters));
        setRules(u"/name"_s);
        selectFirst();
        QVERIFY(plainText("maskedPayload").contains(marker));
        const QString without = ticket("ticketOmit");
        QVERIFY2(!without.contains("1.10"_L1) && without.contains("omitted"_L1), qPrintable(without));
        QTRY_VERIFY(!find<QDialog>("ticketDecrypted"));
        const QString with = ticket("ticketInclude");
        QVERIFY2(with.contains("1.10"_L1) && !with.contains(name), qPrintable(with));
    }

    void theDialogValidatesAndPreviews()
    {
        selectFirst();
        trigger("actionMaskingRules");
        find<QPlainTextEdit>("maskPaths")->setPlainText(u"/name\ncustomer name"_s);
        QVERIFY(!find<QPushButton>("maskSave")->isEnabled());
        QVERIFY(find<QLabel>("maskProblem")->text().contains("customer name"_L1));
        find<QPlainTextEdit>("maskPaths")->setPlainText(u"/name\n"_s);
        QTRY_VERIFY(plainText("maskPreview").contains("\"name\": \"***MASKED***\""_L1));
        click("maskSave");
        QTRY_VERIFY(!find<QDialog>("maskRulesDialog"));
        QCOMPARE(maskstore::load(m_fixture->settings).value(u"practice"_s).paths(), QStringList{u"/name"_s});

        trigger("actionMaskingRules");
        find<QPlainTextEdit>("maskPaths")->setPlainText(u"/total"_s);
        QTRY_VERIFY(plainText("maskPreview").contains("\"total\": \"***MASKED***\""_L1));
        QCOMPARE(showing(name), QStringList());
    }

    void revealingEndsWithAnotherConnectionOrARestart()
    {
        setRules(u"/name"_s);
        trigger("actionReveal");
        m_fixture->workspace.setCurrent(m_fixture->open(m_fixture->addProfile(u"other"_s), test::sampleLetters(1)));
        QVERIFY(!find<QToolButton>("bandMasking")->isVisible());
        selectFirst();
        QVERIFY(find<QWidget>("payloadEditor")->isVisible());
        m_fixture->workspace.setCurrent(m_session);
        selectFirst();
        QVERIFY(!find<QAction>("actionReveal")->isChecked());
        QCOMPARE(leaks(), QString());

        trigger("actionReveal");
        m_fixture->makeWindow();
        m_fixture->window->showPane(Pane::Messages);
        m_fixture->window->show();
        selectFirst();
        QVERIFY(find<QToolButton>("bandMasking")->isVisible());
        QCOMPARE(leaks(), QString());
    }
};

QTEST_MAIN(TestMaskingWindow)
#include "tst_maskingwindow.moc"
