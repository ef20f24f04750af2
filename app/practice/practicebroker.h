// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "practice/practiceoptions.h"

#include <QObject>
#include <QUrl>

#include <chrono>
#include <map>
#include <memory>
#include <vector>

namespace dlo::practice {

/*! The practice broker: a Queen-compatible server with dead letters and living consumers, inside the program, on
   loopback. It follows queen-http.md and queen-cpp-0.15-observed.md. Serves from a thread of its own; this object
   belongs to the caller's. */
class PracticeBroker : public QObject
{
    Q_OBJECT
public:
    explicit PracticeBroker(const Options &options, QObject *parent = nullptr);
    ~PracticeBroker() override;

    //! Begins to listen; false when the port is taken.
    [[nodiscard]] bool start();
    [[nodiscard]] QUrl url() const;
    //! Arms a fault for the next matching request (or for good, for those that say so). Thread-safe.
    void arm(Fault fault, int times = 1, int delayMs = 0);
    void clearFaults();
    //! From now on every request may meet a fault: a cut connection before or after the broker acted, 401, 429, 500,
    //! 503, an unknown outcome, a row that somebody else removed, a push that was repeated on its way, an answer that
    //! is slow or comes after \a patienceMs. Equal seeds and requests meet equal faults.
    void breakAtRandom(quint32 seed, int patienceMs);
    void mend(); //!< no faults at all any more

    //! What a test wants to know; thread-safe snapshots.
    using Headers = std::map<QByteArray, QByteArray>;
    struct StoredMessage
    {
        QString queue, partition, transactionId;
        QByteArray payload; //!< the bytes as pushed (before any rewriting the profile does)
        QByteArray stored; //!< as this generation stores them
        Headers headers = {};
    };
    [[nodiscard]] std::vector<StoredMessage> messages(
        const QString &queue) const; //!< log of accepted pushes and replays, oldest first; without what was seeded or
                                     //!< put in by addDeadLetter()
    [[nodiscard]] int deadLetters(const QString &queue = {}, const QString &group = {}) const;
    //! When the dead letters failed, by queue and consumer group: milliseconds since the epoch, ascending.
    using FailureTimes = std::map<std::pair<QString, QString>, std::vector<qint64>>;
    [[nodiscard]] FailureTimes failureTimes() const;
    [[nodiscard]] int requests() const; //!< served so far
    //! Payloads of the dead letters of \a queue, one for each group's, reprinted where the list reprints them.
    [[nodiscard]] std::vector<QByteArray> deadPayloads(const QString &queue) const;
    //! Payloads of those that somebody else removed (Fault::Gone).
    [[nodiscard]] std::vector<QByteArray> takenPayloads() const;
    //! A row that the broker cannot read: it answers 500 to every list that would have the letter in it.
    void spoil(const QString &transactionId);
    //! Puts a message straight into the dead letters of \a group.
    void addDeadLetter(const QString &queue, const QString &partition, const QString &group,
                       const QString &transactionId, const QByteArray &payload, const QString &error,
                       const Headers &headers = {});
    /*! From Profile::Raft210: from now on, \a group reads only the messages whose payload has this \a text in \a
       member, and addDeadLetter() adds one only for such a payload. Its dead letters are those of the hidden queue
        "QUEUE\x01GROUP", also for the functions here. From Profile::Raft30, they are those of \a queue as well. */
    void filterGroup(const QString &queue, const QString &group, const QString &member, const QString &text);
    /*! From Profile::Raft210: \a queue becomes a reading queue of \a source. It gets all new messages, or with a
        \a member those that have this \a text there. addDeadLetter() for it pushes to its first source. */
    void addReadingQueue(const QString &queue, const QString &source, const QString &member = {},
                         const QString &text = {});
    //! From Profile::Raft27: a dead letter whose body would take all bodies past \a bytes is stored without it. Unlike
    //! Queen's own limits, this never keeps a failure from being filed. 0: no limit.
    void setBodyBudget(qint64 bytes);
    //! Profile::Raft30. The limits also apply to addDeadLetter().
    void setDlqLimits(const DlqLimits &limits);
    //! Profile::Raft30: moves \a queues to a second sub-cluster, which is down until clearFaults().
    void takeDownSubCluster(const QStringList &queues);
    //! Removes the messages of \a queue, as retention does. On Rust brokers their dead letters stay.
    void expireMessages(const QString &queue);
    //! Makes the messages and dead letters of \a queue and its readers older, for example than the deduplication
    //! window.
    void backdate(const QString &queue, std::chrono::seconds by);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace dlo::practice
