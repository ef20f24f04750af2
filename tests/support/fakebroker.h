// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/progress/progressreader.h"
#include "support/script.h"

#include <QHash>
#include <QMultiHash>
#include <QSet>
#include <QStringList>

namespace dlo::test {

/*! A broker without a network. Left alone it is a small world that works: letters() pages through setLetters(),
   remove() and replay() take letters away (a second time they are Gone), push() keeps what it was given and knows
   duplicates. Every call has a Script, with which a test can answer otherwise, hold answers back and let them go in any
   order.

    \code
    FakeBroker broker;
    broker.setLetters({sampleLetter(1), sampleLetter(2)});
    broker.pushes.failNext({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
    broker.removes.hold();            // ... later: broker.removes.release();
    \endcode */
class FakeBroker : public Broker,
                   public Replayer,
                   public Purger,
                   public QueueMover,
                   public PolicyEditor,
                   public CurlExporter
{
    Q_OBJECT
public:
    explicit FakeBroker(QObject *parent = nullptr);
    ~FakeBroker() override;

    Script<BrokerInfo> probes;
    Script<std::vector<Queue>> queueLists;
    Script<std::vector<ConsumerGroup>> groupLists;
    Script<LetterPage, LetterQuery, LetterCursor> pages;
    Script<DeadLetter, DeadLetter> detailReads;
    Script<PushReceipt, PushItem> pushes;
    //! Lease::reserve(); Held by default.
    Script<Reservation, DeadLetter> reservations;
    Script<RemoveReceipt, DeadLetter> removes; //!< Lease::settle()
    Script<ReplayReceipt, DeadLetter, std::optional<Destination>> replays;
    Script<PurgeReceipt, QString, std::optional<QString>> purges;
    Script<std::vector<DepthReading>> depths;
    //! Left alone a move runs and has moved nothing; it is told of, and stopped when asked to.
    Script<MoveTask, MoveRequest> moveStarts;
    Script<MoveTask, MoveTask> moveReads;
    Script<std::vector<MoveTask>, QString> moveLists;
    Script<MoveTask, MoveTask> moveStops;
    Script<bool, QString, std::optional<RedrivePolicy>> policies;

    //! Answers of the calls that do not wait. Defaults: addressable, refuses nothing, "curl <what> <row id>".
    std::function<Permission(const DeadLetter &)> addressableAnswer;
    PayloadCheck payloadCheckAnswer;
    std::function<QString(CurlOf, const DeadLetter &)> curlAnswer;
    Normaliser normaliserAnswer; //!< empty, as of a broker that keeps bytes
    //! For dedupWindow(), which answers at once; an hour where there is none.
    QHash<QString, std::chrono::seconds> dedupWindows;
    std::function<std::shared_ptr<ActionPreview>()> previewAnswer;
    //! Empty: the copies have passed once their groups have no lag or, with DLQs of their own, their queue is empty.
    std::function<Result<ConsumerProgress>(const DestinationCopies &, ProgressHistory &, EpochMs)> progressAnswer;
    ProgressForecast forecastAnswer;
    QJsonObject baselineAnswer; //!< empty: none is needed
    bool isVolatile = false;

    //! Every ability given, Queen 1.6 by name. setInfo() emits infoChanged().
    void setInfo(BrokerInfo info);
    void setQueues(std::vector<Queue> queues) { m_queues = std::move(queues); }
    void setGroups(std::vector<ConsumerGroup> groups) { m_groups = std::move(groups); }
    //! Newest first, as they are to be listed. Whoever reads on page by page meanwhile is left none out, whatever is
    //! taken away.
    void setLetters(std::vector<DeadLetter> letters);
    [[nodiscard]] const std::vector<DeadLetter> &lettersThere() const { return m_letters; }
    void setPageSize(qsizetype size) { m_pageSize = size; }
    //! What was pushed and stored, in order.
    [[nodiscard]] const std::vector<PushItem> &stored() const { return m_stored; }
    //! What it does when it is left alone, for a test that answers something else.
    PushReceipt store(const PushItem &item);
    bool take(const LetterKey &key); //!< false: it was not there
    ReplayReceipt putBack(const DeadLetter &letter, const std::optional<Destination> &to);
    PurgeReceipt sweep(const QString &queue, const std::optional<QString> &group);
    [[nodiscard]] bool isThere(const LetterKey &key) const { return m_placeOf.contains(key); }
    //! Lets every held call go and holds no more.
    void openAll();
    [[nodiscard]] bool isClosed() const override { return m_closed; }
    //! Leases and readers that were handed out and are not destroyed yet.
    [[nodiscard]] int leasesOpen() const { return int(m_leases.use_count()) - 1; }
    [[nodiscard]] int readersOpen() const { return int(m_readers.use_count()) - 1; }
    //! The letters given to Lease::release(), in order.
    [[nodiscard]] const std::vector<LetterKey> &released() const { return m_released; }

    //! What a reader and a lease call.
    QCoro::Task<Result<LetterPage>> letters(LetterQuery query, LetterCursor cursor);
    QCoro::Task<Result<RemoveReceipt>> remove(DeadLetter letter);

    QCoro::Task<Result<BrokerInfo>> probe() override;
    const BrokerInfo &info() const override { return m_info; }
    QCoro::Task<Result<std::vector<Queue>>> queues() override;
    QCoro::Task<Result<std::vector<ConsumerGroup>>> groups() override;
    std::shared_ptr<LetterReader> read(LetterQuery query, ReadAhead ahead) override;
    QCoro::Task<Result<DeadLetter>> details(DeadLetter letter) override;
    QCoro::Task<Result<PushReceipt>> push(PushItem item) override;
    std::shared_ptr<Lease> lease() override;
    std::shared_ptr<ProgressReader> progressReader() override;
    std::shared_ptr<FailureFinder> failureFinder() override;
    QString replayTransactionId(const LetterKey &letter) const override;
    Replayer *replayer() override { return this; }
    Purger *purger() override { return this; }
    QueueMover *mover() override { return this; }
    PolicyEditor *policyEditor() override { return this; }
    const CurlExporter *curlExporter() const override { return this; }
    QCoro::Task<Result<ReplayReceipt>> replay(DeadLetter letter, std::optional<Destination> to) override;
    QCoro::Task<Result<PurgeReceipt>> purge(QString queue, std::optional<QString> group) override;
    QCoro::Task<Result<MoveTask>> startMove(MoveRequest request) override;
    QCoro::Task<Result<MoveTask>> move(MoveTask task) override;
    QCoro::Task<Result<std::vector<MoveTask>>> moves(QString queue) override;
    QCoro::Task<Result<MoveTask>> cancelMove(MoveTask task) override;
    QCoro::Task<Result<void>> setPolicy(QString queue, std::optional<RedrivePolicy> policy) override;
    QCoro::Task<std::optional<std::chrono::seconds>> dedupWindow(QString queue) override;
    std::shared_ptr<ActionPreview> preview() override { return previewAnswer ? previewAnswer() : nullptr; }
    QCoro::Task<Result<std::vector<DepthReading>>> depth() override;
    Permission addressable(const DeadLetter &letter) const override { return addressableAnswer(letter); }
    PayloadCheck payloadCheck() const override { return payloadCheckAnswer; }
    Normaliser normaliser() const override { return normaliserAnswer; }
    QString curl(CurlOf what, const DeadLetter &letter) const override { return curlAnswer(what, letter); }
    //! Waiting and later calls give Cancelled.
    void close() override;

private:
    class ScriptedLease;

    std::vector<Gate *> gates();
    LetterPage page(const LetterQuery &query, const LetterCursor &cursor) const;
    std::vector<DepthReading> count() const;
    MoveTask beginMove(const MoveRequest &request);

    BrokerInfo m_info;
    std::vector<Queue> m_queues;
    std::vector<ConsumerGroup> m_groups;
    std::vector<DeadLetter> m_letters;
    std::vector<qint64> m_places; //!< of each of m_letters in the list as it was set: what a cursor's offset counts
    QMultiHash<LetterKey, qint64> m_placeOf;
    std::vector<PushItem> m_stored;
    std::vector<MoveTask> m_moves; //!< newest first
    QSet<QStringList> m_storedIds; //!< queue, partition, transaction id
    std::vector<LetterKey> m_released;
    std::shared_ptr<int> m_leases = std::make_shared<int>(); //!< each lease has a copy
    std::shared_ptr<int> m_readers = std::make_shared<int>(); //!< each reader has a copy
    qsizetype m_pageSize = 100;
    bool m_closed = false;
};

//! Letter \a number of a made-up queue; equal numbers give equal letters. Fails at 2026-11-29T09:00:00Z plus number
//! seconds.
[[nodiscard]] DeadLetter sampleLetter(int number, const QString &queue = QStringLiteral("orders"),
                                      const QString &group = QStringLiteral("billing"));

} // namespace dlo::test
