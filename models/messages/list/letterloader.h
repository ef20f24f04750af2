// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/blocks/blockbuilder.h"
#include "messages/list/lettertablemodel.h"
#include "messages/list/listcache.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <memory>
#include <vector>

namespace dlo {

/*! Reads dead letters of one query from a broker, page by page to the end, into a table model. Starting anew supersedes
   what runs: its late pages are dropped. First load appends while pages come; a refresh collects and then updates in
   one step, so that nothing flickers. Letters that a broker sends although they do not match the query are left out.
   GUI thread. */
class LetterLoader : public QObject
{
    Q_OBJECT
public:
    enum class State : std::uint8_t
    {
        Idle,
        Held, //!< reading does something to the letters, and nobody said yet that it may: see held()
        Loading,
        Complete,
        Stopped,
        Failed
    };

    explicit LetterLoader(LetterTableModel &model, QObject *parent = nullptr);
    ~LetterLoader() override;

    void setBroker(Broker *broker); //!< null: none; supersedes what runs
    void setQueues(std::vector<Queue> queues) { m_queues = std::move(queues); } //!< of the broker, as last read
    [[nodiscard]] const std::vector<Queue> &queues() const { return m_queues; }
    void load(const LetterQuery &query); //!< another query clears the table first, the same one refreshes
    //! For the user's choice of another list: shows its last read if that is cached, and otherwise loads it.
    void select(const LetterQuery &query);
    [[nodiscard]] bool isCached() const { return m_isCached; } //!< the list was not read since select()
    [[nodiscard]] ListCache &cache() { return m_cache; }
    void setRange(const ReadRange &range); //!< load() of the same queue and group
    void refresh();
    void refreshAfterAction(); //!< refresh() to show the effect of an action, see followsAction()
    //! Adds what came since a Complete list was read, by reading only as far as the first page that ends with a known
    //! letter (Capabilities::newestFirst). Finds none that went. The state stays, but for an error.
    //! \a expected: about how many, if that is known.
    QCoro::Task<void> catchUp(qint64 expected = 0);
    void stop(); //!< what was read stays shown
    //! Goes on where stop() or an error interrupted the first reading of a list. What was read is not read again.
    void resume();
    [[nodiscard]] bool canResume() const;
    //! The list was not read to its end, as far as it came.
    [[nodiscard]] bool canHaveMore() const { return m_state == State::Loading || m_pass; }

    //! Why a list is not read unasked.
    enum class Held : std::uint8_t
    {
        Audited, //!< each reading is written down (ReadEffect::Audited)
        Received, //!< it hides letters from others and counts as a delivery (ReadEffect::Received)
        MovesLetters, //!< besides, the broker would move some of them on (LetterReader::next())
        Risky, //!< the broker client sees another risk, which error() names
        Live, //!< they may be no dead letters at all (isLiveQueue())
        UnknownRole, //!< the broker could not tell whether the queue is live (Broker::role())
        NotRequested, //!< see setDeferral()
    };
    [[nodiscard]] Held held() const { return m_held; } //!< of State::Held
    //! The person wants it: what is held is read. Until setBroker() nothing is held any more for the first two reasons.
    void readAllTheSame();
    //! The user has agreed to the side effects of reading, until setBroker().
    void allowReading() { m_mayRead = true; }
    [[nodiscard]] bool isReadingAllowed() const { return m_mayRead; }
    //! While \a isDeferred is true for a query, its first read is held until readAllTheSame() or a later refresh().
    void setDeferral(std::function<bool(const LetterQuery &)> isDeferred) { m_isDeferred = std::move(isDeferred); }
    [[nodiscard]] bool isDeferred() const { return m_state == State::Held && m_held == Held::NotRequested; }
    //! While it is set, a read fails with it and makes no request.
    void setRefusal(std::optional<Error> refusal) { m_refusal = std::move(refusal); }

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const LetterQuery &query() const { return m_query; }
    //! Set in state Failed; what was shown stays shown.
    [[nodiscard]] const Error &error() const { return m_error; }
    [[nodiscard]] qint64 read() const { return m_read; } //!< letters read so far by this run
    //! Of the query in all, as counted by the broker, without those known to be unreadable.
    [[nodiscard]] std::optional<qint64> total() const;
    //! Rows that the broker sent to this run and that cannot be read: they are not shown.
    [[nodiscard]] qint64 unreadable() const { return m_unreadable; }
    [[nodiscard]] EpochMs readAt() const { return m_readAt; } //!< when the list was last complete, 0: never
    [[nodiscard]] EpochMs startedAt() const { return m_startedAt; } //!< when the latest read began, 0: never
    //! The latest read came straight after an action, before consumers could fail what was sent.
    [[nodiscard]] bool followsAction() const { return m_followsAction; }
    //! About how many lie there that this reading could not see, see LetterPage::unseen.
    [[nodiscard]] std::optional<qint64> unseen() const { return m_unseen; }
    [[nodiscard]] const ReadReport &report() const { return m_report; }
    //! The table has every open letter of the queue and no other: one that is missing was not there when it was read.
    [[nodiscard]] bool tellsAll() const { return hasWholeRange() && m_query.range.isDefault(); }
    //! The query includes every open letter of \a queue.
    [[nodiscard]] bool covers(const QString &queue) const
    {
        return !m_query.group && m_query.range.isDefault() && m_query.queue.value_or(queue) == queue;
    }
    [[nodiscard]] bool hasAllOf(const QString &queue) const { return covers(queue) && m_state == State::Complete; }
    //! The table has every letter of the query, whose range may be only a part of the queue.
    [[nodiscard]] bool hasWholeRange() const
    {
        return m_state == State::Complete && m_unreadable == 0 && m_unseen.value_or(0) == 0;
    }
    //! Places in the list, from 1, that the broker answered with an error; see LetterPage::holes.
    [[nodiscard]] const std::vector<qint64> &holes() const { return m_holes; }

    //! Bytes that a list may have in memory; payloads and headers beyond that go into a file (SpillFile) from the next
    //! page on, but for those that came decrypted.
    static constexpr qint64 usualMemoryLimit = qint64(2048) * 1024 * 1024;
    void setMemoryLimit(qint64 bytes) { m_memory->limit = bytes; }
    [[nodiscard]] qint64 spilled() const; //!< bytes in the file, of this run
    //! Payloads beyond the limit stay in memory, because they may have been encrypted at the broker.
    [[nodiscard]] bool keptBeyondLimit() const { return m_memory->isExceeded; }
    //! Why that file could not take what it was given, as the system words it: it stays in memory then.
    [[nodiscard]] QString spillFailure() const;

Q_SIGNALS:
    void changed();

private:
    //! One reading of the list. It outlives stop() and an error only if it can be resumed.
    struct Pass
    {
        std::shared_ptr<LetterReader> reader;
        std::shared_ptr<BlockBuilder> blocks;
        bool refreshing = false;
        bool hasProvisionalRows = false;
        bool resumable = false; //!< a first reading, of which a page has come
        bool running = false; //!< run() has not returned: after stop() it still keeps the page that it waits for
    };

    void start(bool refreshing, bool followsAction = false);
    void changeQuery(const LetterQuery &query);
    void reset(bool followsAction);
    void begin();
    void hold(Held why);
    [[nodiscard]] bool mayBeLive() const;
    QCoro::Task<bool> confirmRole();
    void setState(State state);
    void interrupt(State state, Error error = {});
    void fail(Error error);
    void show();
    void replaceProvisionalRows();
    [[nodiscard]] bool canSpill(const DeadLetter &letter) const;
    QCoro::Task<void> run();
    QCoro::Task<bool> readPages();

    QPointer<LetterTableModel> m_model;
    QPointer<Broker> m_broker;
    std::vector<Queue> m_queues;
    LetterQuery m_query;
    State m_state = State::Idle;
    Error m_error;
    qint64 m_read = 0;
    std::optional<qint64> m_total; //!< as counted by the broker
    qint64 m_unreadable = 0;
    EpochMs m_readAt = 0;
    EpochMs m_startedAt = 0;
    bool m_followsAction = false;
    std::vector<LetterEntry> m_waiting; //!< to be shown
    QTimer m_showTimer;
    std::vector<qint64> m_holes;
    std::shared_ptr<Pass> m_pass;
    std::shared_ptr<BlockMemory> m_memory = std::make_shared<BlockMemory>(usualMemoryLimit); //!< of this run
    quint64 m_generation = 0;
    Held m_held = Held::Audited;
    bool m_mayRead = false; //!< at this broker, although reading has an effect
    bool m_mayMove = false; //!< this list
    bool m_mayBeLive = false; //!< this list
    std::optional<qint64> m_unseen;
    ReadReport m_report;
    ListCache m_cache;
    std::function<bool(const LetterQuery &)> m_isDeferred;
    std::optional<Error> m_refusal;
    bool m_isRequested = false; //!< this list
    bool m_isCached = false;
    bool m_loaded = false; //!< load() was called for this broker
};

} // namespace dlo
