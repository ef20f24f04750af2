// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/destinationcopies.h"
#include "brokers/progress/failurequeues.h"

#include <map>

namespace dlo {

/*! Knows where a copy can be after it has failed again, and reads those queues. This class serves brokers whose
    messages leave a queue when they are consumed; others override what differs.

    One finder serves one check. GUI thread; keep it alive during a call. It may outlive the broker. */
class FailureFinder
{
public:
    //! What is known about a queue that is searched.
    enum class Place : std::uint8_t
    {
        OwnDlq, //!< a copy can fail into it, so a message of unknown origin may be one
        OtherDlq, //!< or a topic that is named like one, and that no group consumes
        Candidate, //!< it only has the name of an error queue
        Destination,
    };
    using Offsets = std::vector<qint64>; //!< by partition
    struct Target
    {
        Place place = Place::OwnDlq;
        std::optional<EpochMs> since = std::nullopt; //!< older messages may be skipped
        QSet<QString> partitions = {}; //!< of the copies
        Offsets firstOffsets = {}; //!< if set, they take the place of \c since
    };
    using Targets = std::map<QString, Target>; //!< by queue

    struct Search
    {
        EpochMs sentAt = 0; //!< the earliest time, by the broker's clock, at which a copy can have been sent
        bool hasHeld = false; //!< an earlier search was complete, so only new failures in the DLQs matter
        bool takesAnyOrigin = false; //!< read the queue that the copies came from, even if it is not known as a DLQ
        //! For a canary: when the queues were counted before anything was sent, and their depths.
        std::optional<EpochMs> baselineAt = std::nullopt;
        QHash<QString, qint64> baselineDepths = {};
        QHash<QString, Offsets> baselineOffsets = {}; //!< endOffsets() of each destination
    };
    enum class Restart : std::uint8_t
    {
        NothingLost,
        Unknown,
        MayHaveLostCopies,
    };
    //! The size of a DLQ, which shows a paced run whether anything has arrived.
    struct Level
    {
        //! Including those that this program holds, and handled ones. Empty: only a read can tell, and is cheap.
        std::optional<qint64> messages = std::nullopt;
        Offsets ends = {}; //!< of a log
        EpochMs lagMs = 0; //!< \c messages may be this old
    };
    using Visit = std::function<void(const DeadLetter &)>; //!< called on a worker

    explicit FailureFinder(Broker &broker);
    virtual ~FailureFinder() = default;

    //! Looks up the queues. Only isVolatile() and what follows it work without it.
    virtual QCoro::Task<Result<void>> load(QSet<failurequeues::Route> routes);
    [[nodiscard]] const failurequeues::Listing &listing() const { return m_listing; }

    [[nodiscard]] const BrokerClock &clock() const { return m_clock; }

    //! The DLQs of the destination, and those that the copies came from.
    [[nodiscard]] virtual QStringList dlqsOf(const DestinationCopies &copies, bool takesAnyOrigin) const;
    //! A failure in the destination is lost for certain, so repairing the route later proves nothing.
    [[nodiscard]] bool losesFailures(const DestinationCopies &copies) const;
    //! Whether a DLQ is known to keep a message that fails in the destination.
    QCoro::Task<Result<bool>> keepsFailures(const DestinationCopies *copies);

    [[nodiscard]] virtual Targets targetsOf(const DestinationCopies &copies, const Search &search) const;
    //! A queue that may hold failed copies, but is not read because it may be live. Empty: none.
    [[nodiscard]] virtual QString unreadErrorQueue(const DestinationCopies &copies, const Search &search) const;
    [[nodiscard]] bool isInListOfAll(const QString &queue) const;
    //! Reading \a queue now has no side effects. \a isDue: the copies have left their destination.
    [[nodiscard]] bool isHarmlessToRead(const QString &queue, bool isDue) const;

    //! Where the next messages of a log will be written. Empty if that is unknown.
    virtual QCoro::Task<Offsets> endOffsets(QString queue);
    virtual QCoro::Task<Result<Level>> levelOf(QString dlq);
    //! ErrorCode::NotSeen if a message that may be a copy was hidden.
    virtual QCoro::Task<Result<void>> read(QString queue, Target target, Visit visit);
    //! The caller has listed the open dead letters of \a queue, with the result \a listed. Reads what that has missed.
    virtual QCoro::Task<Result<void>> completeRead(QString queue, Target target, Visit visit, Result<void> listed);

    //! A restart of the broker can lose messages, and bring back deleted ones.
    [[nodiscard]] virtual bool isVolatile() const { return false; }
    virtual QCoro::Task<Restart> restartSince(const DestinationCopies *copies);
    //! The latest time, by this computer's clock, at which one of its servers can have started. Empty: not known.
    virtual QCoro::Task<std::optional<EpochMs>> startedAt();
    //! Whether a confirmed copy of \a letter outlasts a restart.
    [[nodiscard]] virtual bool isPersistent(const DeadLetter & /*letter*/) const { return true; }
    //! Messages for which this is true are listed in the order of their arrival.
    [[nodiscard]] virtual bool keepsItsPlace(const DeadLetter & /*letter*/) const { return false; }

protected:
    [[nodiscard]] QPointer<Broker> broker() const { return m_broker; }

private:
    //! How far back a DLQ is read, by the broker's clock.
    [[nodiscard]] EpochMs earliestFailure(const DestinationCopies &copies, const Search &search) const;

    QPointer<Broker> m_broker;
    Capabilities m_can;
    BrokerClock m_clock;
    failurequeues::Listing m_listing;
    QHash<QString, bool> m_mayDropFailures; //!< by destination
};

} // namespace dlo
