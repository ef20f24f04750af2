// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/wakeup.h"
#include "support/fakebroker.h"
#include "support/scanning.h"

#include <QTest>
#include <QThread>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class DlqScanTest : public QObject
{
    Q_OBJECT
    using End = DlqScan::End;

    std::vector<Result<LetterPage>> m_pages; //!< served in a cycle
    size_t m_requests = 0;
    Wakeup m_mayAnswer;
    std::weak_ptr<LetterReader> m_reader;

    static LetterPage pageOf(int first, int last, bool hasMore = true)
    {
        LetterPage page{.next = hasMore ? std::optional(LetterCursor()) : std::nullopt};
        for (int number = first; number <= last; ++number)
            page.letters.push_back({.rowId = QString::number(number),
                                    .address = {.queue = u"orders"_s},
                                    .payload = Slice::of('<' + QByteArray::number(number) + '>')});
        return page;
    }
    QCoro::Task<Result<LetterPage>> serve()
    {
        co_await m_mayAnswer;
        co_return std::as_const(m_pages[m_requests++ % m_pages.size()]);
    }
    DlqScan scanOf(DlqScan::Request request = {})
    {
        request.query.queue = u"orders"_s;
        return {[this](const LetterQuery &, ReadAhead) {
                    auto reader = makeCursorReader(this, [this](const LetterCursor &) { return serve(); });
                    m_reader = reader;
                    return reader;
                },
                std::move(request)};
    }

private Q_SLOTS:
    void init()
    {
        m_pages = {pageOf(1, 3), pageOf(3, 6), pageOf(6, 9, false)};
        m_requests = 0;
        m_mayAnswer.open();
    }

    void returnsEachMessageOfTheQueryOnce()
    {
        m_pages[1]->letters.push_back(sampleLetter(1, u"refunds"_s));
        auto scan = scanOf();
        QString rows;
        const auto outcome = await(scan.forEach([&rows](const DeadLetter &letter) { rows += letter.rowId; }));
        QCOMPARE(rows, u"123456789");
        QCOMPARE(outcome.read, 9);
        QVERIFY(outcome.isComplete() && !outcome.error && m_reader.expired());
        QVERIFY(scan.hasReturned(m_pages[0]->letters[0].key()));
    }

    void filtersOnAWorkerAndRepacksTheMatches()
    {
        auto scan = scanOf({.filter = scanFilter([](const LetterEntry &entry) {
                                return !QThread::isMainThread() && entry.rowId() == u"6";
                            })});
        const auto found = scanToEnd(scan);
        QCOMPARE(found.size(), 1U);
        QCOMPARE(found[0].listPosition(), 6U);
        QCOMPARE(found[0].block().size(), 1U);
        QCOMPARE(scan.outcome().read, 9);
        QVERIFY(scan.outcome().isComplete());
    }

    void gapsMakeItIncomplete()
    {
        m_pages[0]->unreadable = m_pages[1]->unreadable = {{.rowId = u"broken"_s}};
        auto unreadable = scanOf();
        QCOMPARE(scanToEnd(unreadable).size(), 9U);
        QCOMPARE(unreadable.outcome().unreadable, 1);

        init();
        auto untested = scanOf({.filter = [](const LetterEntry &) { return DlqScan::Match::Untested; }});
        QVERIFY(scanToEnd(untested).empty());
        QCOMPARE(untested.outcome().untested, 9);

        m_pages[2]->unseen = 4;
        m_pages[2]->report.unseenReason = UnseenReason::HeldByOthers;
        auto unseen = scanOf();
        scanToEnd(unseen);
        QCOMPARE(unseen.outcome().unseen, 4);
        QCOMPARE(unseen.outcome().report.unseenReason, UnseenReason::HeldByOthers);
        for (const DlqScan *scan : {&unreadable, &untested, &unseen})
            QVERIFY(scan->outcome().reachedLastPage() && !scan->outcome().isComplete());
    }

    void endsWithThePageThatReachesALimit()
    {
        const std::vector<std::tuple<DlqScan::Budget, size_t, End>> cases{
            {{.messages = 4}, 6, End::SizeLimit},
            {{.messages = 9}, 9, End::LastPage},
            {{.bytes = 1}, 3, End::SizeLimit},
            {{.deadline = QDeadlineTimer(0)}, 3, End::TimeLimit},
        };
        for (const auto &[budget, count, end] : cases) {
            init();
            auto scan = scanOf({.budget = budget});
            QCOMPARE(scanToEnd(scan).size(), count);
            QCOMPARE(scan.outcome().end, end);
            QCOMPARE(scan.outcome().error.has_value(), end == End::TimeLimit);
            QVERIFY(m_reader.expired());
        }
    }

    void anErrorEndsIt()
    {
        m_pages[1] = fail({.kind = ErrorKind::Forbidden});
        auto scan = scanOf();
        QCOMPARE(scanToEnd(scan).size(), 3U);
        QVERIFY(!await(scan.next()));
        QCOMPARE(scan.outcome().end, End::Failed);
        QCOMPARE(scan.outcome().error->kind, ErrorKind::Forbidden);
        QCOMPARE(m_requests, 2U);
    }

    //! The cycle is longer than the recent keys of a filtered scan, and most of its pages have no match.
    void detectsEndlessPages()
    {
        m_pages.clear();
        for (int first = 0; first < 9000; first += 60)
            m_pages.emplace_back(pageOf(first, first + 59));
        for (const auto &filter : {DlqScan::Filter(), payloadFilter("<7>")}) {
            m_requests = 0;
            auto scan = scanOf({.filter = filter});
            QCOMPARE(scanToEnd(scan).size(), filter ? 1U : 9000U);
            QCOMPARE(scan.outcome().end, End::EndlessPages);
            QCOMPARE(m_requests, m_pages.size() + 101);
        }
    }

    void cancelDoesNotWaitForTheBroker()
    {
        m_mayAnswer = {};
        auto scan = scanOf();
        auto waiting = scan.nextEntries();
        scan.cancel();
        QVERIFY(waiting.isReady() && !await(std::move(waiting)));
        m_mayAnswer.open();
        QTRY_VERIFY(m_reader.expired());
        QCOMPARE(scan.outcome().end, End::Cancelled);
        QCOMPARE(scan.outcome().read, 0);
    }

    void mayBeDestroyedWhileItWaits()
    {
        auto waiting = scanOf().nextEntries();
        await(std::move(waiting));
        QVERIFY(m_reader.expired());
    }

    void isCancelledWhenUnwantedOrWithoutBroker()
    {
        auto unwanted = scanOf({.isWanted = [this] { return m_requests == 0; }});
        QCOMPARE(scanToEnd(unwanted).size(), 3U);
        auto broker = std::make_unique<FakeBroker>();
        DlqScan closed(broker.get(), {});
        broker.reset();
        DlqScan unconnected(broker.get(), {});
        for (DlqScan *scan : {&unwanted, &closed, &unconnected}) {
            QVERIFY(!await(scan->next()));
            QCOMPARE(scan->outcome().end, End::Cancelled);
        }
    }
};

QTEST_GUILESS_MAIN(DlqScanTest)
#include "tst_dlqscan.moc"
