// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/entries/removalchecks.h"
#include "redrive/recoverypass.h"

#include <span>

namespace dlo {

/*! Decides which listed messages are originals whose deletes the broker has forgotten. Equal content is not enough,
    because the same job can fail twice. It also takes a doubt about the delete, more such messages than should have
    remained, and evidence that the message is older than the delete. */
class ReturnRule
{
public:
    //! All of one DLQ. They must outlive the rule. \a entries: removalchecks::entriesOf() the whole listing.
    ReturnRule(const Broker &broker, const RecoveryPass::Listing &listing, const std::vector<EntryOfListed> &entries,
               const std::vector<RemovalDoubt> &doubts, std::optional<EpochMs> startedAt);

    [[nodiscard]] const std::vector<JournalEntry> &returned() const { return m_returned; }
    //! Messages that may have returned, but are not proven to, or that it would not be safe to delete.
    [[nodiscard]] qsizetype lookAlikes() const { return m_lookAlikes; }
    //! False if another action has changed the number of such messages during the read.
    [[nodiscard]] bool isConclusive() const { return m_isConclusive; }

private:
    using Entries = std::span<const EntryOfListed>; //!< of one content
    using Listed = RecoveryPass::Listed;

    void noteUndeleted(Entries entries);
    void decide(Entries entries);
    [[nodiscard]] qint64 expectedCount(Entries entries) const;
    [[nodiscard]] bool isOlderThanDelete(const Listed &listed, const JournalEntry &entry) const;
    [[nodiscard]] bool isSafeToDelete(const Listed &listed, const EntryOfListed &known) const;

    const Broker &m_broker;
    const RecoveryPass::Listing &m_listing;
    const std::vector<RemovalDoubt> &m_doubts;
    std::optional<EpochMs> m_startedAt;
    QHash<qint64, qint64> m_undeletedPlaces; //!< by run: of the last message that it began and never deleted
    std::vector<JournalEntry> m_returned;
    qsizetype m_lookAlikes = 0;
    bool m_isConclusive = true;
};

} // namespace dlo
