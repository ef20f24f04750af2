// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "fullwindow.h"
#include "redrive/reopening.h"
#include "support/await.h"
#include "views/common/plainlabel.h"
#include "views/messages/message/detailsview.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/list/expirynotice.h"
#include "views/common/text/runtexts.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDateTimeEdit>
#include <QDialog>
#include <QLineEdit>
#include <QMenu>
#include <QScopeGuard>
#include <QToolButton>

#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

namespace {

//! Keeps its letters and marks them.
class MarkingBroker final : public FakeBroker, public Reopener
{
public:
    explicit MarkingBroker(std::vector<DeadLetter> letters)
    {
        BrokerInfo marking = info();
        Capabilities &can = marking.capabilities;
        can.settlement = Settlement::MarkHandled;
        can.removal = RemovalReach::RowOnly;
        can.readsRanges = can.deadLetterQueues = can.numbersPartitions = true;
        setInfo(marking);
        setQueues({{.name = u"orders"_s}, {.name = u"dead"_s, .sources = {u"orders"_s}}});
        setLetters(std::move(letters));
    }

    bool mark(const LetterKey &key, const Handling &handling)
    {
        auto all = lettersThere();
        const bool changed
            = std::exchange(std::ranges::find(all, key, &DeadLetter::key)->handling, handling) != handling;
        setLetters(std::move(all));
        return changed;
    }
    [[nodiscard]] qsizetype handled() const
    {
        return std::ranges::count(lettersThere(), false, [](const DeadLetter &one) { return one.handling.isOpen(); });
    }

    std::shared_ptr<Lease> lease() override
    {
        return makeDirectLease(this, [this](const DeadLetter &letter) { return discard(letter); });
    }
    Reopener *reopener() override { return this; }
    // NOLINTBEGIN(performance-unnecessary-value-param): coroutines
    QCoro::Task<Result<bool>> reopen(LetterKey letter) override
    {
        if (const auto error = reopenErrors.constFind(letter); error != reopenErrors.cend())
            co_return fail(*error);
        co_return mark(letter, {});
    }
    QCoro::Task<Result<RemoveReceipt>> discard(DeadLetter letter)
    {
        mark(letter.key(), {HandledState::Discarded, u"me"_s, 1, {}});
        co_return RemoveReceipt();
    }
    // NOLINTEND(performance-unnecessary-value-param)

    QHash<LetterKey, Error> reopenErrors;
};

std::vector<DeadLetter> keptLetters(int count)
{
    auto letters = sampleLetters(count, u"dead"_s, {});
    for (DeadLetter &letter : letters) {
        letter.sourceQueue = u"orders"_s;
        letter.address.partition = u"2"_s;
    }
    return letters;
}

} // namespace

//! The window on a broker that marks letters instead of deleting them.
class TestHandledStates : public QObject
{
    Q_OBJECT

    std::unique_ptr<FullWindow> m_window;
    Session *m_session = nullptr;
    MarkingBroker *m_broker = nullptr;
    const Handling m_byAda{HandledState::Discarded, u"ada"_s, 1'795'950'000'000, u"<b>test data</b>"_s};

    void open(std::vector<DeadLetter> letters, Environment environment = Environment::Development)
    {
        m_session = m_window->open(m_window->addProfile(u"shop"_s, environment), {});
        auto broker = std::make_unique<MarkingBroker>(std::move(letters));
        m_broker = broker.get();
        m_session->open(std::move(broker));
        QTRY_VERIFY(m_session->isReady() && m_session->queues().size() == 2);
        m_session->loader().load({.queue = u"dead"_s});
    }

    void expectRows(int count)
    {
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_COMPARE(m_session->letters().rowCount(), count);
    }

    void select(int row)
    {
        m_window->table()->selectRow(row);
        const auto *pane = m_window->find<LetterPane>("letterPane");
        QTRY_VERIFY(pane->letter() && pane->letter()->key() == m_session->letters().entry(row).key());
    }

    void click(const char *name)
    {
        QTRY_VERIFY2(m_window->find<QAbstractButton>(name)->isEnabled(), name);
        m_window->find<QAbstractButton>(name)->click();
    }

    void discard(int row)
    {
        select(row);
        m_window->trigger("actionDelete");
        QCOMPARE(m_window->find<QDialog>("deleteDialog")->windowTitle(), u"Discard message"_s);
        m_window->find<QLineEdit>("deleteReason")->setText(u"obsolete"_s);
        click("deleteConfirm");
        QTRY_VERIFY(!m_window->window->findChild<QDialog *>(u"deleteDialog"_s));
    }

    [[nodiscard]] QString stateOf(int row) const
    {
        return m_session->letters().index(row, LetterTableModel::State).data().toString();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }

    void init()
    {
        m_window = std::make_unique<FullWindow>();
        m_window->window->resize(1366, 740);
        m_window->window->show();
    }

    void cleanup() { m_window.reset(); }

    void otherBrokersShowNoneOfIt()
    {
        m_window->open(m_window->addProfile(u"shop"_s), sampleLetters(2));
        QVERIFY(m_window->find<QWidget>("lettersRange")->isHidden());
        QVERIFY(!m_window->find<QAction>("actionReopen")->isVisible());
        QVERIFY(!m_window->find<QAction>("actionReadRange")->isVisible());
        QVERIFY(m_window->table()->isColumnHidden(LetterTableModel::State));
        QCOMPARE(m_window->find<QAbstractButton>("buttonDelete")->text(), u"Delete…"_s);
    }

    void theMenuBarOpensTheChoices()
    {
        open(keptLetters(1));
        expectRows(1);
        QVERIFY(m_window->find<QMenu>("menuLetter")->actions().contains(m_window->find<QAction>("actionReadRange")));
        m_window->trigger("actionReadRange");
        QMenu *choices = m_window->find<QToolButton>("lettersRange")->menu();
        QVERIFY(choices->isVisible());
        QCOMPARE(choices->activeAction(), m_window->find<QAction>("rangeOpen"));
        choices->close();
    }

    void anEmptyListIsNotBeingGrouped()
    {
        open({});
        expectRows(0);
        QTRY_COMPARE(m_window->find<PlainLabel>("groupsEmpty")->fullText(), u"No open dead letters."_s);
    }

    void resultsDoNotSpeakOfDeleting()
    {
        RedriveCounts counts;
        counts.set(RowState::Gone, 2);
        counts.set(RowState::SentNotRemoved, 1);
        QCOMPARE(runtexts::counts(counts, Settlement::MarkHandled), u"2 no longer open · 1 sent, mark not confirmed"_s);
        QCOMPARE(runtexts::counts(counts, Settlement::Delete), u"2 no longer in DLQ · 1 sent, delete not confirmed"_s);
        QCOMPARE(runtexts::outcome(RowState::SentNotRemoved, Settlement::MarkHandled), u"Sent, mark not confirmed"_s);
    }

    void aReviewCallsAHandledRecordNoLongerOpen()
    {
        open(keptLetters(1));
        expectRows(1);
        select(0);
        m_window->trigger("actionDelete");
        m_broker->mark(m_session->letters().entry(0).key(), m_byAda);
        click("preflightRead");
        QTRY_COMPARE(m_window->find<PlainLabel>("dryRunResult")->fullText(), u"Dry run: 1 no longer open"_s);
    }

    void aDiscardLeavesOpenAndChangesStateInAll()
    {
        open(keptLetters(3));
        expectRows(3);
        QCOMPARE(m_window->find<QAbstractButton>("buttonDelete")->text(), u"Discard…"_s);
        discard(0);
        expectRows(2);
        QVERIFY(m_session->loader().tellsAll());

        m_window->trigger("rangeAll");
        expectRows(3);
        QVERIFY(!m_window->table()->isColumnHidden(LetterTableModel::State));
        QVERIFY(!m_session->loader().tellsAll() && !m_session->counts().ofList());
        QCOMPARE(stateOf(1), u"Open"_s);
        discard(1);
        QTRY_COMPARE(stateOf(1), u"Discarded"_s);
        QCOMPARE(m_session->letters().rowCount(), 3);
        QCOMPARE(m_broker->handled(), 2);
    }

    void aColleaguesMarkShowsAndBlocksUntilReopened()
    {
        const auto letters = keptLetters(3);
        open(letters);
        m_window->trigger("rangeAll");
        expectRows(3);
        select(1);
        const auto *reopen = m_window->find<QAction>("actionReopen");
        QVERIFY(reopen->isVisible() && !reopen->isEnabled());

        m_broker->mark(letters[1].key(), m_byAda);
        m_session->refresh();
        const auto *details = m_window->find<DetailsView>("detailsView");
        const auto shown = [details](const QString &name) {
            return details->findChild<PlainLabel *>(name)->fullText().remove(QChar(0x2068)).remove(QChar(0x2069));
        };
        QTRY_COMPARE(shown(u"details_handledBy"_s), u"ada"_s);
        QCOMPARE(shown(u"details_handledReason"_s), m_byAda.reason);
        QCOMPARE(m_session->letters().entry(1).letter().handling, m_byAda);
        QVERIFY(m_session->letters().entry(0).handling().isOpen() && m_session->letters().entry(2).handling().isOpen());
        QVERIFY(
            m_session->letters().index(1, LetterTableModel::State).data(Qt::ToolTipRole).toString().contains(u"&lt;b"));
        for (const char *name : {"actionRepublish", "actionDelete"}) {
            QTRY_VERIFY(!m_window->find<QAction>(name)->isEnabled());
            QVERIFY(m_window->find<QAction>(name)->toolTip().contains(u"Reopen it"));
        }

        QTRY_VERIFY(reopen->isEnabled());
        m_window->trigger("actionReopen");
        click("reopenConfirm");
        QTRY_COMPARE(stateOf(1), u"Open"_s);
        QCOMPARE(m_broker->handled(), 0);
        QTRY_VERIFY(m_window->find<QAction>("actionDelete")->isEnabled());
    }

    void productionMustBeUnlockedToReopen()
    {
        auto letters = keptLetters(3);
        letters[0].handling = letters[2].handling = m_byAda;
        open(letters, Environment::Production);
        m_window->trigger("rangeHandled");
        expectRows(2);
        m_window->table()->selectAll();
        const auto *reopen = m_window->find<QAction>("actionReopen");
        QVERIFY(!reopen->isEnabled() && reopen->toolTip().contains(u"read-only"));
        QVERIFY(m_session->writeLock().unlock(u"shop"_s));
        QTRY_VERIFY(reopen->isEnabled());
        m_window->trigger("actionReopen");
        click("reopenConfirm");
        expectRows(0);
        QCOMPARE(m_broker->handled(), 0);
    }

    void reopeningStopsAtAFailureAndItsCountsAddUp()
    {
        auto letters = keptLetters(70);
        for (DeadLetter &letter : letters | std::views::drop(1))
            letter.handling = m_byAda;
        MarkingBroker broker(letters);
        broker.reopenErrors = {{letters[1].key(), {.kind = ErrorKind::NotFound}},
                               {letters[2].key(), {.kind = ErrorKind::Auth}},
                               {letters[3].key(), {.kind = ErrorKind::Timeout, .mayHaveHappened = true}}};
        const auto keyAt = [&](size_t at) { return letters[at].key(); };
        QCOMPARE(await(reopenLetters(&broker, 70, keyAt, [](size_t) { return false; })).notStarted, 70);
        const auto report = await(reopenLetters(&broker, 70, keyAt, [](size_t) { return true; }));
        QCOMPARE(
            (QList{report.reopened, report.alreadyOpen, report.gone, report.failed, report.unknown, report.notStarted}),
            (QList<qint64>{60, 1, 1, 1, 1, 6}));
        QCOMPARE(broker.handled(), 9);
    }

    void aTimeRangeIsReadInTheDisplayZoneAndProvesNothingGone()
    {
        const auto restore = qScopeGuard([zone = DisplayTime::zone()] { DisplayTime::setZone(zone); });
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        open(keptLetters(5)); // failed at 09:00:01 to 09:00:05 UTC
        expectRows(5);
        m_window->trigger("rangeCustom");
        click("rangeUntilUsed");
        const auto enter = [this](const char *name, int second) {
            m_window->find<QDateTimeEdit>(name)->setDate({2026, 11, 29});
            m_window->find<QDateTimeEdit>(name)->setTime({9, 0, second});
        };
        enter("rangeSince", 2);
        enter("rangeUntil", 2);
        QVERIFY(!m_window->find<QWidget>("rangeConfirm")->isEnabled());
        enter("rangeUntil", 4);
        click("rangeConfirm");
        expectRows(2);
        QCOMPARE(m_session->letters().entry(0).failedAt(), sampleLetter(3).failedAt);
        QVERIFY(m_session->loader().hasWholeRange() && !m_session->loader().tellsAll());
        QVERIFY(!m_session->counts().ofList());

        m_window->trigger("rangeHandled");
        expectRows(0);
        QCOMPARE(m_session->loader().query().range.since, sampleLetter(2).failedAt);
        m_window->trigger("rangeOpen");
        m_window->trigger("rangeAnyTime");
        expectRows(5);
    }

    void retentionWarnsOfOpenLettersOnly()
    {
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        auto letters = keptLetters(4);
        letters[0].expiresAt = letters[1].expiresAt = now + 3'600'000;
        letters[1].handling = m_byAda;
        letters[2].expiresAt = now - 1000; // the broker deletes whole segments, later
        open(letters);
        m_window->trigger("rangeAll");
        expectRows(4);
        auto *notice = m_window->find<ExpiryNotice>("lettersExpiry");
        QTRY_COMPARE(notice->watch().figures().letters, 2);
        QVERIFY(notice->isVisible());
        m_window->trigger("rangeHandled");
        expectRows(1);
        QTRY_VERIFY(notice->isHidden());
    }

    void thePartitionIsANumberOrEmpty()
    {
        open(keptLetters(1));
        expectRows(1);
        select(0);
        QTRY_VERIFY(m_window->find<QAction>("actionRepublish")->isEnabled());
        m_window->trigger("actionRepublish");
        auto *partition = m_window->find<QComboBox>("sendPartition");
        click("sendAdvanced");
        QVERIFY(partition->isVisible());
        QCOMPARE(partition->currentText(), u"2"_s);
        partition->setEditText(u"two"_s);
        QVERIFY(m_window->find<PlainLabel>("sendWhyNot")->text().contains(u"partition number"));
        QVERIFY(!m_window->find<QWidget>("sendConfirm")->isEnabled());
        m_window->find<QComboBox>("sendQueue")->setEditText(u"other"_s);
        QCOMPARE(partition->currentText(), QString());
    }
};

QTEST_MAIN(TestHandledStates)
#include "tst_handledstates.moc"
