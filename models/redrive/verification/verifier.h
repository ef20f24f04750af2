// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/repeatfailures.h"
#include "messages/list/entrylist.h"
#include "redrive/verification/dlqcheck.h"
#include "redrive/verification/redriveloader.h"

#include <QDateTime>

namespace dlo {

/*! Finds out whether redrives have held, and stores the answers and the repeat failures in the journal. It
    combines the answers of the broker's ProgressReader with a search of the queues that its FailureFinder names.

    After load(), a check is readProgress() and then conclude(). The order matters: a copy that is on its way to a DLQ
    is then seen in one place or the other. A caller that reads a DLQ anyway can pass on its messages in between.

    GUI thread. One call at a time, and keep it alive during a call. */
class Verifier
{
public:
    using Scope = RedriveLoader::Scope;
    using Reading = DlqCheck::Reading;
    using Redrive = TrackedRedrive;

    //! \a brokerKey: JournalEntry::broker.
    Verifier(Journal &journal, QString brokerKey, DlqCheck::Clock now = &QDateTime::currentMSecsSinceEpoch);

    //! Before anything is sent: notes what the DLQs contain, so that a check knows what has arrived since.
    QCoro::Task<> takeBaseline(QPointer<Broker> broker, QSet<failurequeues::Route> routes);
    void removeFromBaseline(const DeadLetter &letter) { m_search->removeFromBaseline(letter); }

    //! Call it once. Copies for which \a isNew is true were sent after the baseline.
    QCoro::Task<Result<void>> load(QPointer<Broker> broker, Scope scope,
                                   std::function<bool(const JournalEntry &)> isNew = {});
    //! These groups must pass the copies in \a destination too.
    void requireGroups(const QString &destination, const QSet<QString> &groups);

    QCoro::Task<Result<void>> readProgress(QPointer<Broker> broker);
    QCoro::Task<> search(const std::vector<DeadLetter> *page);
    QCoro::Task<> search(EntryList letters);
    //! search() has had every open dead letter of \a dlq, except hidden ones. An empty name stands for all DLQs.
    void noteRead(const QString &dlq, EpochMs beganAt, bool hasHidden);
    QCoro::Task<Result<void>> conclude(QPointer<Broker> broker, Reading reading);
    //! In place of a check: records the repeat failures in the DLQs that are harmless to read, and stores no result.
    QCoro::Task<Result<void>> findFailures(QPointer<Broker> broker);

    [[nodiscard]] const std::map<RedriveId, Redrive> &redrives() const { return m_redrives; }
    //! That the copies came from or can fail into, as far as that has been looked up.
    [[nodiscard]] QSet<QString> dlqs() const;
    [[nodiscard]] const std::vector<DlqSearch::Failure> &failures() const { return m_failures; }

private:
    [[nodiscard]] QSet<failurequeues::Route> routes() const;
    QCoro::Task<> updateProgress(ProgressReader *reader, Redrive *redrive, EpochMs readAt);
    QCoro::Task<> visit(std::span<const DeadLetter> letters);
    QCoro::Task<Result<void>> recordFailures();
    QCoro::Task<Result<void>> checkRoutes(QPointer<Broker> broker);
    QCoro::Task<Result<Verification>> lostFailures(const Redrive *redrive);
    void confirmHeld(Redrive &redrive, const Verification &searched) const;
    QCoro::Task<Result<void>> decide(Redrive *redrive, Verification searched);
    QCoro::Task<Result<void>> store();
    QCoro::Task<Result<void>> storeError(Error error);

    QPointer<Journal> m_journal;
    QString m_brokerKey;
    DlqCheck::Clock m_now;
    std::shared_ptr<DlqSearch> m_search = std::make_shared<DlqSearch>();
    FailureFinder::Search m_settings;
    std::unique_ptr<TrackedRedrives> m_tracked = std::make_unique<TrackedRedrives>(); //!< stays where it is in a move
    TrackedRedrives &m_redrives = *m_tracked;
    std::unique_ptr<RedriveLoader> m_loader;
    std::vector<DlqSearch::Failure> m_failures;
    std::vector<repeatfailures::Found> m_unrecorded;

    // Of one check:
    EpochMs m_beganAt = 0;
    std::shared_ptr<FailureFinder> m_finder;
    DlqCheck::Reads m_listed;
    QHash<QStringList, qint64> m_lastEmptied; //!< by DLQs
};

} // namespace dlo
