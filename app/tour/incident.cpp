// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tour/incident.h"

#include "application.h"
#include "messages/list/lettertablemodel.h"
#include "practice/fulfilmentorders.h"
#include "practice/practicebroker.h"
#include "triage/workspace/workspace.h"
#include "tour/driver.h"
#include "tour/effortcounter.h"
#include "views/overview/depth/depthpane.h"
#include "views/review/send/preflightpanel.h"
#include "views/window/mainwindow.h"
#include "views/window/menus.h"
#include "triage/watch/overviewsource.h"

#include <QAbstractTextDocumentLayout>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTableView>
#include <QTextBlock>
#include <QMenuBar>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::tour {

namespace {

constexpr int mostClicks = 4;
constexpr int mostDialogs = 1;
constexpr int mostReviewWords = 70;
constexpr int fewestRows = 15;
constexpr int fewestLines = 25;

constexpr QLatin1StringView incidentQueue(practice::fulfilment::queue);

QByteArray withIsoDate(const QByteArray &payload)
{
    static const QRegularExpression time(uR"( (\d\d:\d\d:\d\d) UTC)"_s);
    return QString::fromUtf8(payload).replace(time, uR"(T\1Z)"_s).toUtf8();
}

//! Only a total in euros has a point.
QByteArray withCents(const QByteArray &payload)
{
    return QByteArray(payload).replace('.', "");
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

QCoro::Task<> Incident::run()
{
    co_await openPractice();
    co_await showOverview();
    const EffortCounter effort;
    co_await selectQueue();
    co_await findSuggestion();
    co_await reviewSuggestion();
    co_await verify();
    co_await m_driver.screenshot(u"verified"_s);
    co_await m_driver.endUnless(report(effort.clicks(), effort.dialogs()));
    co_await repairFromEdit();
}

QCoro::Task<> Incident::openPractice()
{
    Driver::say(u"Open the practice broker"_s);
    co_await m_driver.activate(&m_driver.window());
    co_await m_driver.screenshot(u"start"_s);
    co_await m_driver.clickButton("startPractice");
    const auto isListed = [this] {
        Session *session = m_office.workspace().current();
        return session && session->loader().state() == LetterLoader::State::Complete;
    };
    co_await m_driver.until(isListed, u"its dead letters are listed"_s);
}

QCoro::Task<> Incident::showOverview()
{
    co_await m_driver.clickButton("sidebarOverview");
    const auto namesCause = [this] {
        return Driver::rowWith(m_driver.shown<QTableView>("overviewCauses"), u"/placedAt"_s, {}).row() == 0
            && m_driver.text("overviewDetails").startsWith(u"%L1 "_s.arg(m_office.practiceBroker()->deadLetters()))
            && (!m_office.practiceOptions().hasRoutine || m_driver.text("overviewHeadline").startsWith("5 "_L1));
    };
    co_await m_driver.until(namesCause, u"the overview lists all causes, led by /placedAt"_s);
    auto *source = m_office.window().findChild<OverviewSource *>();
    const auto hasHistory = [source] {
        return std::ranges::all_of(source->overview().rows, [source](const OverviewRow &row) {
            const DepthCurve curve = source->curve(row);
            return row.depth.value_or(0) == 0
                || (!curve.runs.empty() && curve.runs.front().front().origin == DepthOrigin::Rebuilt);
        });
    };
    co_await m_driver.until(hasHistory, u"it has rebuilt the past of every DLQ"_s);
    const auto isStacked = [this] { return !m_driver.shown<DepthPane>("overviewChart")->shownCauses().empty(); };
    co_await m_driver.until(isStacked, u"its chart is stacked by cause"_s);
    co_await m_driver.screenshot(u"overview"_s);
}

QCoro::Task<> Incident::selectQueue()
{
    Driver::say(u"Find the cause"_s);
    auto *tree = m_driver.shown<QAbstractItemView>("connectionTree");
    const auto queue = [tree] { return Driver::rowWith(tree, incidentQueue, tree->model()->index(0, 0)); };
    co_await m_driver.until([queue] { return queue().isValid(); }, u"the tree shows %1"_s.arg(incidentQueue));
    Driver::click(*tree, queue());
    const int count = m_office.practiceBroker()->deadLetters(incidentQueue);
    const auto isListed = [this, count] {
        const LetterLoader &loader = m_office.workspace().current()->loader();
        const QModelIndex cause = Driver::rowWith(m_driver.shown<QTableView>("groupsTable"), u"/placedAt"_s, {});
        return loader.query().queue == incidentQueue && loader.state() == LetterLoader::State::Complete
            && m_driver.text("groupsAmount").contains(u"5 causes, %L1 messages"_s.arg(count)) && cause.row() == 0;
    };
    co_await m_driver.until(isListed, u"its %1 dead letters have five causes, led by /placedAt"_s.arg(count));
    const auto isStacked = [this] { return m_driver.shown<DepthPane>("depthPane")->shownCauses().size() == 5; };
    co_await m_driver.until(isStacked, u"the chart is stacked by these causes"_s);
    co_await m_driver.screenshot(u"queue"_s);
}

QCoro::Task<> Incident::selectCause(QLatin1StringView field, QByteArray (*repair)(const QByteArray &))
{
    const QByteArrayList dead = deadPayloads();
    m_remaining.clear();
    for (const QByteArray &payload : dead) {
        const QByteArray result = repair(payload);
        (result == payload ? m_remaining : m_repaired).append(result);
    }
    std::ranges::sort(m_repaired);
    m_count = dead.size() - m_remaining.size();

    auto *causes = m_driver.shown<QTableView>("groupsTable");
    const QModelIndex cause = Driver::rowWith(causes, field, {});
    co_await m_driver.require(cause.isValid(), u"one cause names %1"_s.arg(field));
    causes->scrollTo(cause);
    Driver::click(*causes, cause);
    const auto isShown = [this, field, repair] {
        const auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
        const QByteArray text = editor && !editor->isReadOnly() ? editor->toPlainText().toUtf8() : QByteArray();
        return m_office.workspace().current()->letters().rowCount() == m_count
            && m_driver.text("letterError").startsWith(field) && repair(text) != text;
    };
    co_await m_driver.until(isShown, u"its %1 messages are listed, and the oldest is open"_s.arg(m_count));
}

bool Incident::isOffered() const
{
    return m_driver.text("fixReviewAll").contains(u" %L1…"_s.arg(m_count));
}

QCoro::Task<> Incident::findSuggestion()
{
    co_await selectCause("/placedAt"_L1, &withIsoDate);
    const auto isSuggested = [this] {
        const QString title = m_driver.text("fixTitle");
        return isOffered() && title.startsWith("Suggested fix"_L1) && title.contains("/placedAt"_L1)
            && !m_driver.text("fixEvidence").isEmpty();
    };
    co_await m_driver.until(isSuggested, u"a fix is suggested for all of them, with its evidence"_s);
    co_await m_driver.screenshot(u"fix"_s);
    Driver::say(u"  It says: "_s + m_driver.text("fixEvidence"));
    measureRoom();
}

QCoro::Task<> Incident::openReview()
{
    // This broker deletes the stored message with its dead letter, so the review keeps the originals.
    if (m_office.workspace().current()->info().capabilities.removal == RemovalReach::LiveMessage)
        m_remaining = deadPayloads();
    co_await m_driver.clickButton("fixReviewAll");
    const auto isReady = [this] {
        return m_driver.text("dryRunResult").contains(u": %L1 ready"_s.arg(m_count))
            && m_driver.text("planSummary")
            == u"Fix and redrive %L1 messages: DLQ of %2 → %2"_s.arg(m_count).arg(incidentQueue)
            && !m_driver.text("fixSummary").isEmpty() && m_driver.shown("planSampleDiff");
    };
    co_await m_driver.until(isReady, u"the review shows the fix, a sample and the dry run"_s);
}

QCoro::Task<> Incident::reviewSuggestion()
{
    Driver::say(u"Review the suggested fix"_s);
    co_await openReview();
    const auto *preflight = m_driver.shown("planDialog")->findChild<PreflightPanel *>();
    const auto isChecked
        = [preflight] { return preflight->report() && !preflight->report()->findings.contains(finding::liveMessage); };
    co_await m_driver.until(isChecked, u"no stored message will be deleted"_s);
    const qsizetype warnings = preflight->report()->findings.warnings();
    co_await m_driver.screenshot(u"review"_s);
    const qsizetype words = wordsIn(*m_driver.shown("planDialog"));
    Driver::say(u"review_warnings: %1"_s.arg(warnings));
    Driver::say(u"review_words: %1"_s.arg(words));
    const bool isGreen = warnings == 0 && m_driver.text("dryRunResult").startsWith("Dry run passed"_L1);
    co_await m_driver.require(isGreen, u"it is green, with no warning"_s);
    co_await m_driver.require(words <= mostReviewWords, u"at most %1 words"_s.arg(mostReviewWords));
}

QCoro::Task<> Incident::verify()
{
    co_await m_driver.confirm("planConfirm");
    const auto isHeld = [this] {
        const QString card = m_driver.text("runCardText");
        return card.startsWith(u"%L1 republished"_s.arg(m_count)) && card.contains(u" · Held (observed) · checked"_s);
    };
    co_await m_driver.until(isHeld, u"the card says “%1 republished · Held”"_s.arg(m_count), "runCardText");
    const auto isCurrent = [this] {
        const LetterTableModel &list = m_office.workspace().current()->letters();
        return m_driver.textOnAnyTab("groupsAmount").contains(u" %L1 messages"_s.arg(m_remaining.size()))
            && list.total() == m_remaining.size() && list.rowCount() > 0;
    };
    co_await m_driver.until(isCurrent, u"the causes and the list show the remaining messages"_s);
    co_await checkBroker();
}

QCoro::Task<> Incident::checkBroker()
{
    QByteArrayList arrived;
    for (const auto &message : m_office.practiceBroker()->messages(incidentQueue))
        arrived.append(message.payload);
    std::ranges::sort(arrived);
    co_await m_driver.require(
        arrived == m_repaired,
        u"%1 messages arrived once each, repaired, and with all other bytes as listed"_s.arg(m_count));
    co_await m_driver.require(deadPayloads() == m_remaining,
                              u"the %1 remaining dead letters are untouched"_s.arg(m_remaining.size()));
}

QCoro::Task<> Incident::repairFromEdit()
{
    Driver::say(u"Repair a cause from one edit"_s);
    co_await m_driver.activate(&m_driver.window());
    m_driver.clickTab("centreTabs", 0);
    co_await m_driver.settle();
    co_await selectCause("/totalCents"_L1, &withCents);
    co_await m_driver.screenshot(u"cause"_s);
    co_await m_driver.require(!isOffered(), u"nothing is suggested for an amount of money"_s);
    auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
    QTextCursor afterPoint = editor->document()->find(u"."_s);
    afterPoint.clearSelection();
    if (!editor->viewport()->rect().contains(editor->cursorRect(afterPoint)))
        editor->verticalScrollBar()->setValue(afterPoint.block().firstLineNumber());
    Driver::click(*editor->viewport(), editor->cursorRect(afterPoint).center());
    Driver::press(Qt::Key_Backspace);
    co_await m_driver.until([this] { return isOffered(); }, u"changing euros to cents is offered for all"_s);
    co_await m_driver.screenshot(u"edit"_s);
    co_await openReview();
    co_await verify();
}

bool Incident::report(int clicks, int dialogs)
{
    const int items = countCommands(*m_office.window().menuBar());
    Driver::say(u"menu_items: %1"_s.arg(items));
    Driver::say(u"incident_clicks: %1"_s.arg(clicks));
    Driver::say(u"incident_dialogs: %1"_s.arg(dialogs));
    Driver::say(u"visible_rows: %1"_s.arg(m_rows));
    Driver::say(u"editor_lines: %1"_s.arg(m_lines));
    const QSize size = m_driver.window().size();
    const auto checks = {m_driver.check(size.boundedTo(windowSize) == size,
                                        u"the window (%1×%2) fits a laptop"_s.arg(size.width()).arg(size.height())),
                         m_driver.check(items <= maxMenuCommands, u"at most %1 menu commands"_s.arg(maxMenuCommands)),
                         m_driver.check(clicks <= mostClicks, u"at most %1 clicks"_s.arg(mostClicks)),
                         m_driver.check(dialogs <= mostDialogs, u"at most %1 dialog"_s.arg(mostDialogs)),
                         m_driver.check(m_rows >= fewestRows, u"at least %1 rows"_s.arg(fewestRows)),
                         m_driver.check(m_lines >= fewestLines, u"at least %1 editor lines"_s.arg(fewestLines))};
    return std::ranges::all_of(checks, std::identity());
}

QByteArrayList Incident::deadPayloads() const
{
    auto payloads = m_office.practiceBroker()->deadPayloads(incidentQueue);
    std::ranges::sort(payloads);
    return {payloads.begin(), payloads.end()};
}

void Incident::measureRoom()
{
    const auto *table = m_driver.shown<QTableView>("letterTable");
    const auto *editor = m_driver.shown<QPlainTextEdit>("payloadEditor");
    m_rows = table ? wholeRows(*table) : 0;
    m_lines = editor ? wholeLines(*editor) : 0;
}

} // namespace dlo::tour
