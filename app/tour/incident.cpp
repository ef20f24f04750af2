// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tour/incident.h"

#include "application.h"
#include "letters/lettertablemodel.h"
#include "practice/practicebroker.h"
#include "session/workspace.h"
#include "tour/driver.h"
#include "tour/effortcounter.h"
#include "views/send/effectsview.h"
#include "views/window/mainwindow.h"

#include <QAbstractTextDocumentLayout>
#include <QCheckBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTableView>
#include <QTextBlock>
#include <QTreeView>
#include <QMenuBar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::tour {

namespace {

constexpr int mostClicks = 8;
constexpr int mostDialogs = 2;
constexpr int fewestRows = 15;
constexpr int fewestLines = 25;

constexpr auto incidentQueue = "orders"_L1;
constexpr auto incidentGroup = "billing"_L1;
constexpr auto incidentCause = "unknown payload version"_L1;
constexpr auto brokenLine = "\"version\": 7"_L1;

//! With that one byte changed. Brokers that store JSONB put a space after the colon.
QByteArray repaired(QByteArray payload)
{
    return payload.replace("\"version\":7", "\"version\":3").replace("\"version\": 7", "\"version\": 3");
}

//! Of labels and buttons, without the samples. Numbers and symbols are not words.
qsizetype wordsIn(const QWidget &widget)
{
    static const QRegularExpression word(uR"(\S*\p{L}\S*)"_s);
    if (!widget.isVisible() || widget.inherits("dlo::SamplesView"))
        return 0;
    qsizetype words = 0;
    for (auto found = word.globalMatch(widget.property("text").toString()); found.hasNext(); found.next())
        ++words;
    for (const QWidget *child : widget.findChildren<QWidget *>(Qt::FindDirectChildrenOnly))
        words += wordsIn(*child);
    return words;
}

int wholeRows(const QTableView &table)
{
    const int height = table.rowHeight(0);
    return height > 0 ? table.viewport()->height() / height : 0;
}

//! Including the room below the end of the text.
int wholeLines(const QPlainTextEdit &editor)
{
    const QTextDocument *text = editor.document();
    const qreal height = text->documentLayout()->blockBoundingRect(text->firstBlock()).height();
    return height > 0 ? int((editor.viewport()->height() - text->documentMargin()) / height) : 0;
}

} // namespace

Incident::Incident(Application &office, Driver &driver)
    : m_office(office)
    , m_driver(driver)
{ }

QCoro::Task<bool> Incident::run()
{
    if (!co_await openPractice())
        co_return false;
    const EffortCounter effort;
    for (const auto step : {&Incident::selectGroup, &Incident::selectCause, &Incident::edit, &Incident::republish,
                            &Incident::applyToSimilar, &Incident::verify}) {
        if (!co_await (this->*step)())
            co_return false;
    }
    const bool isCorrect = checkBroker();
    co_return report(effort.clicks(), effort.dialogs()) && isCorrect;
}

QCoro::Task<bool> Incident::openPractice()
{
    Driver::say(u"Open the practice broker"_s);
    if (!co_await m_driver.activate(&m_driver.window()))
        co_return false;
    co_await m_driver.screenshot(u"start"_s);
    if (!co_await m_driver.clickButton("startPractice"))
        co_return false;
    const auto isListed = [this] {
        Session *session = m_office.workspace().current();
        return session && session->loader().state() == LetterLoader::State::Complete;
    };
    if (!co_await m_driver.until(isListed, u"its dead letters are listed"_s))
        co_return false;
    m_before = deadLetters();
    std::ranges::transform(m_before.broken, std::back_inserter(m_expected), repaired);
    m_expected.erase(std::unique(m_expected.begin(), m_expected.end()), m_expected.end());
    co_return m_driver.check(similar() > 0, u"%1 orders have version 7"_s.arg(m_expected.size()));
}

QCoro::Task<bool> Incident::selectGroup()
{
    Driver::say(u"Find the cause"_s);
    auto *tree = m_driver.shown<QTreeView>("connectionTree");
    const auto group = [tree] {
        const QModelIndex queue = Driver::rowWith(tree, incidentQueue, tree->model()->index(0, 0));
        return tree->isExpanded(queue) ? Driver::rowWith(tree, incidentGroup, queue) : QModelIndex();
    };
    if (!co_await m_driver.until([group] { return group().isValid(); }, u"the tree shows orders › billing"_s))
        co_return false;
    Driver::click(*tree, group());
    const auto isListed = [this] {
        Session *session = m_office.workspace().current();
        return session->loader().query().group == incidentGroup
            && session->loader().state() == LetterLoader::State::Complete
            && session->letters().total() == m_before.billing
            && m_driver.text("groupsAmount").contains(u" %L1 messages"_s.arg(m_before.billing));
    };
    co_return co_await m_driver.until(isListed, u"its %1 dead letters are grouped by cause"_s.arg(m_before.billing));
}

QCoro::Task<bool> Incident::selectCause()
{
    const auto namesCause = [this] {
        const QWidget *bar = m_driver.shown("summaryCause0");
        return bar && bar->accessibleName().contains(incidentCause);
    };
    if (!co_await m_driver.until(namesCause, u"the queue summary names its top causes"_s))
        co_return false;
    co_await m_driver.screenshot(u"queue"_s);
    auto *causes = m_driver.shown<QTableView>("groupsTable");
    const QModelIndex cause = Driver::rowWith(causes, incidentCause, {});
    if (!m_driver.check(cause.isValid(), u"one cause is “%1”"_s.arg(incidentCause)))
        co_return false;
    Driver::click(*causes, cause);
    const auto isShown = [this] {
        const auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
        return m_office.workspace().current()->letters().rowCount() == m_expected.size()
            && m_driver.text("letterError").contains(incidentCause) && editor && !editor->isReadOnly()
            && editor->toPlainText().contains(brokenLine);
    };
    if (!co_await m_driver.until(isShown, u"the list is filtered, and its first message is in the editor"_s))
        co_return false;
    co_await m_driver.screenshot(u"cause"_s);
    measureRoom();
    co_return true;
}

QCoro::Task<bool> Incident::edit()
{
    Driver::say(u"Fix one message"_s);
    if (!co_await m_driver.activate(&m_driver.window()))
        co_return false;
    auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
    QTextCursor afterSeven = editor->document()->find(brokenLine);
    afterSeven.clearSelection();
    if (!editor->viewport()->rect().contains(editor->cursorRect(afterSeven)))
        editor->verticalScrollBar()->setValue(afterSeven.block().firstLineNumber());
    Driver::click(*editor->viewport(), editor->cursorRect(afterSeven).center());
    Driver::press(Qt::Key_Backspace);
    Driver::type("3"_L1);
    const auto isEdited = [this] {
        return m_driver.text("payloadStatus").contains("1 byte changed"_L1) && m_driver.shown("fixOfferApply");
    };
    if (!co_await m_driver.until(isEdited, u"one byte is changed, and the fix is offered for similar messages"_s))
        co_return false;
    co_await m_driver.screenshot(u"fix"_s);
    co_return true;
}

QCoro::Task<bool> Incident::republish()
{
    if (!co_await m_driver.clickButton("buttonRedrive"))
        co_return false;
    const auto isChecked = [this] {
        const QWidget *confirm = m_driver.shown("sendConfirm");
        return confirm && confirm->isEnabled();
    };
    if (!co_await m_driver.until(isChecked, u"the dialog shows the change and its effects"_s))
        co_return false;
    co_await m_driver.settle();
    // Queen 0.15 deletes the stored message with its dead letter, so there the dialog proposes to keep it.
    if (m_driver.shown<QCheckBox>("sendKeep")->isChecked()) {
        if (!co_await m_driver.clickButton("sendKeep"))
            co_return false;
        if (!co_await m_driver.until(isChecked, u"it shows the effects of deleting the original too"_s))
            co_return false;
    }
    co_await m_driver.screenshot(u"republish"_s);
    m_announced += announcedForAudit("sendEffects");
    const QString headline = m_driver.text("sendSummary");
    if (!m_driver.check(headline == u"1 message: DLQ of orders → orders", u"it is headed “%1”"_s.arg(headline)))
        co_return false;
    const QString id = m_driver.shown("sendDialog")->findChild<QLabel *>("sendTransactionId"_L1)->text();
    if (!co_await m_driver.confirm("sendConfirm"))
        co_return false;
    const auto isSent = [this] {
        return m_driver.shown("verdictBanner") && m_office.workspace().current()->letters().total() < m_before.billing;
    };
    if (!co_await m_driver.until(isSent, u"the result is shown, and the message has left the list"_s))
        co_return false;
    const auto sent = m_office.practiceBroker()->messages(incidentQueue);
    co_return m_driver.check(sent.size() == 1 && sent.front().transactionId == id,
                             u"the broker has it once, under the ID that the review states"_s);
}

QCoro::Task<bool> Incident::applyToSimilar()
{
    Driver::say(u"Apply the fix to the rest"_s);
    const QString offer = u"Apply to %L1 similar message"_s.arg(similar());
    const auto isOffered = [this, offer] {
        const auto *next = m_driver.shown<QPlainTextEdit>("payloadEditor");
        return m_driver.text("fixOfferApply").startsWith(offer) && next && next->toPlainText().contains(brokenLine);
    };
    if (!co_await m_driver.until(isOffered,
                                 u"the next message is shown, and the fix is still offered for %1"_s.arg(similar())))
        co_return false;
    co_await m_driver.screenshot(u"republished"_s);
    if (!co_await m_driver.clickButton("fixOfferApply"))
        co_return false;
    const auto hasPassed = [this] {
        return m_driver.text("dryRunResult").contains(u": %L1 ready"_s.arg(similar()))
            && m_driver.text("planSummary") == u"%L1 messages: DLQ of orders → orders"_s.arg(similar())
            && m_driver.text("fixSummary").contains(u"/version: 7 → 3, only where it is 7"_s)
            && m_driver.shown("planSampleDiff");
    };
    if (!co_await m_driver.until(hasPassed, u"the same review shows the fix, a sample and a passed dry run"_s))
        co_return false;
    co_await m_driver.screenshot(u"review"_s);
    Driver::say(u"review_words: %1"_s.arg(wordsIn(*m_driver.shown("planDialog"))));
    m_announced += announcedForAudit("planEffects");
    co_return co_await m_driver.confirm("planConfirm");
}

QCoro::Task<bool> Incident::verify()
{
    Driver::say(u"Verify"_s);
    const QString clean = u"%L1 republished · Held (observed) · checked"_s.arg(similar());
    const auto isClean = [this, clean] { return m_driver.text("runCardText").startsWith(clean); };
    if (!co_await m_driver.until(isClean, u"the card says “%1 …”"_s.arg(clean))) {
        Driver::say(u"  It says: "_s + m_driver.text("runCardText"));
        co_return false;
    }
    const auto isGone = [this, left = m_before.billing - m_expected.size()] {
        return m_driver.text("groupsAmount").contains(u" %L1 messages"_s.arg(left))
            && m_office.workspace().current()->letters().rowCount() == left;
    };
    if (!co_await m_driver.until(isGone, u"the causes and the list show the remaining messages"_s))
        co_return false;
    co_await m_driver.screenshot(u"verified"_s);
    co_return true;
}

bool Incident::checkBroker()
{
    QByteArrayList arrived;
    for (const auto &message : m_office.practiceBroker()->messages(incidentQueue))
        arrived.append(message.payload);
    std::ranges::sort(arrived);
    const DeadLetters after = deadLetters();
    const qsizetype count = m_expected.size();
    const auto checks
        = {m_driver.check(arrived == m_expected,
                          u"%1 messages arrived once each, with version 3 and all other bytes as listed"_s.arg(count)),
           m_driver.check(after.billing == m_before.billing - count
                              && after.broken.size() == m_before.broken.size() - count - m_announced,
                          u"their dead letters are gone"_s),
           m_driver.check(after.others == m_before.others,
                          u"the %1 dead letters with other causes are untouched"_s.arg(m_before.others.size())),
           m_driver.check(after.audit == m_before.audit - m_announced,
                          u"audit lost %1 dead letters, as the dialogs announced"_s.arg(m_announced))};
    return std::ranges::all_of(checks, std::identity());
}

bool Incident::report(int clicks, int dialogs)
{
    qsizetype items = 0; // with those that this broker hides
    for (const QAction *menu : m_office.window().menuBar()->actions())
        items += std::ranges::count(menu->menu()->actions(), false, &QAction::isSeparator);
    Driver::say(u"menu_items: %1"_s.arg(items));
    Driver::say(u"incident_clicks: %1"_s.arg(clicks));
    Driver::say(u"incident_dialogs: %1"_s.arg(dialogs));
    Driver::say(u"visible_rows: %1"_s.arg(m_rows));
    Driver::say(u"editor_lines: %1"_s.arg(m_lines));
    const QSize size = m_driver.window().size();
    const auto checks = {m_driver.check(size.boundedTo(windowSize) == size,
                                        u"the window (%1×%2) fits a laptop"_s.arg(size.width()).arg(size.height())),
                         m_driver.check(items <= 45, u"at most 45 menu items"_s),
                         m_driver.check(clicks <= mostClicks, u"at most %1 clicks"_s.arg(mostClicks)),
                         m_driver.check(dialogs <= mostDialogs, u"at most %1 dialogs"_s.arg(mostDialogs)),
                         m_driver.check(m_rows >= fewestRows, u"at least %1 rows"_s.arg(fewestRows)),
                         m_driver.check(m_lines >= fewestLines, u"at least %1 editor lines"_s.arg(fewestLines))};
    return std::ranges::all_of(checks, std::identity());
}

Incident::DeadLetters Incident::deadLetters() const
{
    const practice::PracticeBroker &broker = *m_office.practiceBroker();
    DeadLetters letters;
    letters.billing = broker.deadLetters(incidentQueue, incidentGroup);
    letters.audit = broker.deadLetters(incidentQueue, u"audit"_s);
    for (const QByteArray &payload : broker.deadPayloads(incidentQueue))
        (repaired(payload) == payload ? letters.others : letters.broken).append(payload);
    std::ranges::sort(letters.broken);
    std::ranges::sort(letters.others);
    return letters;
}

int Incident::announcedForAudit(const char *effects) const
{
    static const QRegularExpression count(u"^Also deletes .*\\baudit \\(([\\d,]+)\\)"_s,
                                          QRegularExpression::MultilineOption);
    const auto *view = m_driver.shown<EffectsView>(effects);
    return view ? count.match(view->lines().join(u'\n')).captured(1).remove(u',').toInt() : 0;
}

void Incident::measureRoom()
{
    const auto *table = m_driver.shown<QTableView>("letterTable");
    const auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
    m_rows = table ? wholeRows(*table) : 0;
    m_lines = editor ? wholeLines(*editor) : 0;
}

} // namespace dlo::tour
