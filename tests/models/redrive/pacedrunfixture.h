// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/pacing/runpacer.h"
#include "runnerfixture.h"

#include <QDateTime>

namespace dlo::test::redrive {

using namespace std::chrono_literals;

//! Paced runs against a consumer that takes each copy at once, by a clock that the test moves.
class PacedRunFixture : protected RunnerFixture
{
protected:
    using State = RedriveRunner::State;

    std::function<bool(int order)> m_accepts;
    QList<int> m_processed;
    QHash<int, int> m_sends; //!< by order
    int m_failures = 0;

    //! Orders 1 to \a count, spread over so many \a partitions.
    void fill(int count, int partitions = 7)
    {
        setUp(0);
        refreeze(m_plan.letters, [&](auto &list) {
            for (int order = 1; order <= count; ++order) {
                DeadLetter &letter = list.emplace_back(sampleLetter(order));
                letter.address.partition = QString::number(order % partitions);
                letter.address.partitionId = u"p%1"_s.arg(order % partitions);
                letter.payload = Slice::of(QByteArray::number(order));
            }
        });
        m_broker->setLetters(thawed(m_plan.letters));
        m_broker->setQueues({{.name = u"orders"_s}});
        setLag(0);
        m_broker->replays.always([this](const DeadLetter &letter, const std::optional<Destination> &to) {
            const ReplayReceipt receipt = m_broker->putBack(letter, to);
            const int order = letter.payload.view().toInt();
            if (receipt.status == ReplayStatus::Gone)
                return receipt;
            ++m_sends[order];
            if (m_accepts(order))
                m_processed += order;
            else
                addDeadLetter(letter, receipt.newTransactionId);
            return receipt;
        });
        m_plan.pace = {.keepOrder = true, .failureLimit = FailureLimit(), .isPaced = true};
        m_accepts = [](int) { return true; };
        m_processed.clear();
        m_sends.clear();
        m_failures = 0;
    }
    void setLag(qint64 lag) { m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = lag}}); }
    void addDeadLetter(DeadLetter letter, const QString &transactionId)
    {
        auto letters = m_broker->lettersThere();
        letter.rowId = u"again-%1"_s.arg(++m_failures);
        letter.messageId = u"message-"_s + transactionId;
        letter.transactionId = transactionId;
        letter.failedAt = letter.enqueuedAt = QDateTime::currentMSecsSinceEpoch() + m_failures;
        letters.insert(letters.begin(), letter);
        m_broker->setLetters(letters);
    }
    void addHealthyGroup()
    {
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = 0},
                             {.name = u"mail"_s, .queue = u"orders"_s, .lag = 0}});
    }
    //! Somebody else sends the \a orders, and they fail again. \a send returns the copy's transaction ID.
    void redriveElsewhere(const QList<int> &orders, const std::function<QString(DeadLetter &)> &send)
    {
        for (const int order : orders) {
            auto letters = m_broker->lettersThere();
            const auto found
                = std::ranges::find(letters, order, [](auto &each) { return each.payload.view().toInt(); });
            DeadLetter letter = *found;
            letters.erase(found);
            m_broker->setLetters(letters);
            const QString id = send(letter);
            addDeadLetter(letter, id);
        }
    }
    static QString replayed(const DeadLetter &letter) { return u"dlq:"_s + letter.rowId; }
    void startChecked(const QueueAnswers &answers = {})
    {
        start();
        checkRestWith([this] { return m_broker.get(); }, answers);
    }
    [[nodiscard]] QStringList reviewed(const FindingType &type) const
    {
        Preflight preflight(m_plan, origin, *m_journal);
        preflight.setBroker(m_broker.get());
        const auto ended = preflight.runToEnd();
        std::ignore = QTest::qWaitFor([&ended] { return ended.isReady(); }, tryTimeout());
        const Finding *found = preflight.report().findings.find(type);
        return found ? QStringList{found->text()} : QStringList();
    }
    void failAfter(qsizetype processed)
    {
        m_accepts = [this, processed](int) { return m_processed.size() < processed; };
    }
    void recover()
    {
        m_accepts = [](int) { return true; };
    }
    void start(qint64 run = 1)
    {
        makeManual().setRun(run);
        m_runner->start();
    }
    //! Time passes only while the run waits, so that a slow machine changes nothing.
    [[nodiscard]] bool runsUntil(const std::function<bool()> &condition)
    {
        return QTest::qWaitFor(
            [&] {
                const RunPacer &pacer = m_runner->pacer();
                if (condition())
                    return true;
                if (const auto due = m_runner->retries().due())
                    m_clock->advance(std::chrono::milliseconds(std::max<EpochMs>(*due - m_clock->wallClock(), 1000)));
                else if (m_runner->state() == State::Watching && pacer.phase() == RunPacer::Phase::Waiting)
                    m_clock->advance(std::max<RedriveClock::Time>(pacer.due() - m_clock->now(), 0s));
                else if (m_runner->state() == State::Running && pacer.perSecond())
                    m_clock->advance(200ms);
                return false;
            },
            tryTimeout());
    }
    [[nodiscard]] bool runsUntil(State state)
    {
        return runsUntil([this, state] { return m_runner->state() == state; });
    }
    //! Each of the \a count orders once, and those of a partition in their order.
    [[nodiscard]] bool areAllProcessed(int count, int partitions = 7) const
    {
        QHash<int, int> latest;
        const auto isNext = [&](int order) { return std::exchange(latest[order % partitions], order) < order; };
        return m_processed.size() == count && std::ranges::all_of(m_processed, isNext)
            && m_broker->lettersThere().empty();
    }
};

} // namespace dlo::test::redrive
