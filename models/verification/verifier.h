// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/repeatfailures.h"
#include "letters/entrylist.h"
#include "verification/dlqsearch.h"
#include "verification/progressreader.h"
#include "verification/verificationstore.h"

namespace dlo {

/*! Finds out whether redrives have held, and stores the answers and the repeat failures in the journal.

    After load(), a check is readProgress() and then conclude(). The order matters: a copy that is on its way to a DLQ
    is then seen in one place or the other. A caller that reads a DLQ anyway can pass on its messages in between.

    GUI thread. One call at a time, and keep it alive during a call. */
class Verifier
{
public:
    struct Scope
    {
        EpochMs since = 0; //!< copies that were sent earlier are ignored
        std::function<bool(const JournalEntry &)> includes = {}; //!< empty: all. Called on a worker.
        QString origin = {}; //!< if set, redrives from other DLQs only have their repeat failures recorded
        bool rechecksHeld = false; //!< also read the DLQs of redrives that have held
    };

    enum class Reading : std::uint8_t
    {
        None,
        Harmless, //!< where a read has no side effects, or the DLQ is empty
        All,
    };

    struct Redrive
    {
        verificationstore::Record record = {};
        Verification latest = {}; //!< of this check alone, without an earlier doubt
        Verification progress = {};
        std::optional<Verification> route = std::nullopt; //!< whether a failure would reach a DLQ, once looked up
        std::map<QString, DestinationCopies> destinations = {};
        QList<qint64> entries = {};
        qsizetype failures = 0; //!< that this verifier has found
        bool losesFailures = false; //!< a destination does for certain
        bool wasHeld = false; //!< an earlier check has found that. Only a repeat failure changes it.
        bool isChecked = true; //!< by Scope

        //! When the consumers of all destinations were known to have passed the copies.
        [[nodiscard]] std::optional<EpochMs> passedAt() const;
    };

    //! \a brokerKey: JournalEntry::broker.
    Verifier(Journal &journal, QString brokerKey);

    //! Before anything is sent: notes what the DLQs contain, so that a check knows what has arrived since.
    QCoro::Task<> takeBaseline(QPointer<Broker> broker, QSet<failurequeues::Route> routes);
    void removeFromBaseline(const DeadLetter &letter) { m_search->removeFromBaseline(letter); }

    //! Call it once. Copies for which \a isNew is true were sent after the baseline.
    QCoro::Task<Result<void>> load(QPointer<Broker> broker, Scope scope,
                                   std::function<bool(const JournalEntry &)> isNew = {});
    //! These groups must pass the copies in \a destination too.
    void requireGroups(const QString &destination, const QSet<QString> &groups);
    void discardEstimates();

    QCoro::Task<Result<void>> readProgress(QPointer<Broker> broker);
    QCoro::Task<> search(const std::vector<DeadLetter> *page);
    QCoro::Task<> search(EntryList letters);
    //! search() has had every open dead letter of \a dlq, except hidden ones. An empty name stands for all DLQs.
    void noteRead(const QString &dlq, EpochMs beganAt, bool hasHidden);
    QCoro::Task<Result<void>> conclude(QPointer<Broker> broker, Reading reading);

    [[nodiscard]] const std::map<RedriveId, Redrive> &redrives() const { return m_redrives; }
    //! That the copies came from or can fail into, as far as that has been looked up.
    [[nodiscard]] QSet<QString> dlqs() const;
    [[nodiscard]] const std::vector<DlqSearch::Failure> &failures() const { return m_failures; }

    //! Before anything is sent: why \a copies could not be verified, or Reason::None.
    static QCoro::Task<Result<Verification>> predict(QPointer<Broker> broker, std::vector<DestinationCopies> copies);

private:
    struct Read
    {
        EpochMs beganAt = 0;
        Result<void> result = {};
        bool lacksHandled = false;
    };
    struct Target
    {
        DlqSearch::Place place = DlqSearch::Place::OwnDlq;
        std::optional<EpochMs> since = std::nullopt;
    };
    using Targets = std::map<QString, Target>; //!< the queues to search

    [[nodiscard]] QSet<failurequeues::Route> routes() const;
    QCoro::Task<Result<void>> loadOriginals(std::vector<RedriveId> ids);
    QCoro::Task<Result<void>> recordFailures();
    QCoro::Task<Result<void>> checkRoutes(QPointer<Broker> broker);
    [[nodiscard]] Targets targetsOf(const DestinationCopies &copies, bool wasHeld) const;
    void addLogTargets(const DestinationCopies &copies, Targets &targets) const;
    QCoro::Task<> readTargets(QPointer<Broker> broker, Reading reading);
    [[nodiscard]] std::optional<Read> readOf(const QString &queue) const;
    [[nodiscard]] Verification searchResult(RedriveId id, const DestinationCopies &copies) const;
    [[nodiscard]] Verification unreadErrorQueue(const DestinationCopies &copies) const;
    QCoro::Task<Result<Verification>> lostFailures(QPointer<Broker> broker, const Redrive *redrive);
    QCoro::Task<Result<void>> decide(QPointer<Broker> broker, Redrive *redrive, bool hasSearched);
    QCoro::Task<Result<void>> store();
    QCoro::Task<Result<void>> storeError(Error error);

    QPointer<Journal> m_journal;
    QString m_brokerKey;
    Capabilities m_can;
    std::shared_ptr<DlqSearch> m_search = std::make_shared<DlqSearch>();
    std::map<RedriveId, Redrive> m_redrives;
    std::vector<DlqSearch::Failure> m_failures;
    std::vector<repeatfailures::Found> m_unrecorded;
    std::optional<EpochMs> m_baselineAt;
    QHash<QString, qint64> m_baselineDepths;
    QSet<QString> m_consumedTopics;
    bool m_readsAnyOrigin = false; //!< also one that is not known to be a DLQ

    // Of one check:
    EpochMs m_beganAt = 0;
    std::optional<failurequeues::Listing> m_listing;
    QHash<QString, Read> m_reads;
};

} // namespace dlo
