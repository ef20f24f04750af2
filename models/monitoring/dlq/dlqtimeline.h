// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/capabilities.h"
#include "monitoring/depth/failurehistory.h"
#include "monitoring/dlq/failurerecords.h"
#include "monitoring/dlq/knowncauses.h"

namespace dlo {

//! Combines the reads of one DLQ with the journal, so that each message counts once. For a worker.
class DlqTimeline
{
public:
    static constexpr size_t maxDeparted = 200'000;
    static constexpr size_t maxSaved = 100'000; //!< of the present and of the departed, the newest

    struct Built
    {
        FailureHistory history = {};
        CauseTraits traits = {};
    };

    //! Where the next read continues.
    struct Bookmark
    {
        QByteArray position = {}; //!< LogPosition::token()
        std::optional<qint64> depth = std::nullopt; //!< DlqRead::coveredDepth
        EpochMs wholeAt = 0; //!< DlqRead::startedAt of the last read of everything
        bool hasHandled = false; //!< there was a read with Extent::Handled
    };
    //! The consumer groups of each message that has failed in several, by FailureRecord::address.
    using SharedMessages = QHash<quint64, QStringList>;

    void setIdentity(Identity identity) { m_identity = identity; }
    void apply(DlqRead read);
    void addRemovals(const JournalRemovals &removals);
    void clearRemovals() { m_journal = {}; }
    void forgetMaskedTexts(); //!< the masking rules have changed

    //! By consumer group; the empty name stands for the queue. Has only what was read. Times are by this computer's
    //! clock.
    [[nodiscard]] std::map<QString, Built> build(const BrokerClock &clock = {}) const;
    [[nodiscard]] const std::shared_ptr<const FailureRecords> &records() const { return m_records; } //!< sorted
    [[nodiscard]] const Bookmark &bookmark() const { return m_bookmark; }
    [[nodiscard]] SharedMessages sharedMessages() const;

    //! Leaves out the journal's part, and what has left before \a keptSince. Empty: nothing can or may be stored.
    [[nodiscard]] QByteArray save(EpochMs keptSince) const;
    //! Empty if \a bytes are damaged, or later than \a now.
    [[nodiscard]] static std::optional<DlqTimeline> load(const QByteArray &bytes, EpochMs now);

private:
    void store(FailureRecords records);
    void noteCoverage(const DlqRead &read);
    void dropSurplus(FailureRecords &earlier, const DlqRead &read);
    [[nodiscard]] FailureRecords withRemovals() const;

    Identity m_identity = Identity::Weak;
    std::shared_ptr<const FailureRecords> m_records = std::make_shared<FailureRecords>();
    JournalRemovals m_journal;
    QHash<QString, bool> m_isComplete; //!< by DlqRead::group
    QSet<QString> m_groups{QString()};
    Bookmark m_bookmark;
    EpochMs m_startedAt = 0;
    EpochMs m_readAt = 0;
};

} // namespace dlo
