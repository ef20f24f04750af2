// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/actionpreview.h"
#include "brokers/broker.h"
#include "brokers/queen/queenfilter.h"
#include "brokers/queen/queenrouting.h"

#include <QHash>
#include <QPointer>

#include <map>
#include <set>

namespace dlo::queen {

//! What only 2.x adds to a preview: reading queues, filters, and payloads that it lists as strings.
class QueenPreview final : public ActionPreview
{
public:
    explicit QueenPreview(Broker *broker);

    QCoro::Task<Result<void>> addPush(PreviewedPush push) override;
    QCoro::Task<Result<void>> addReplay(PreviewedPush copy) override;
    void addRoute(quint32 row, const Address &from) override;
    void addRemoval(const QString & /*queue*/) override { }
    QCoro::Task<Findings> finish(Pace pace) override;
    [[nodiscard]] QMap<Reader, Finding::Rows> filteredReceivers(const QString &queue) const override;
    [[nodiscard]] bool isFedBy(const QString &queue, const QString &source) const override
    {
        return queue == source || upstreamOf(m_readers, queue).contains(source);
    }

private:
    //! A consumer group that has a filter, or consumes a reading queue.
    struct Receiver
    {
        ConsumerGroup group = {};
        QStringList upstream = {}; //!< upstreamOf() its queue
        QMap<QString, Finding::Rows> reached = {}; //!< by destination: the copies that may match
        Finding::Rows missed = {}; //!< the copies that are meant for it, and may not match
    };
    //! From addPush() or addReplay() until addRoute().
    struct Tested
    {
        QString destination = {};
        bool isEdited = false;
        QString partition = {};
        std::vector<Match> matches = {}; //!< for each Receiver
    };

    QCoro::Task<> readRouting();
    [[nodiscard]] std::vector<Match> test(const PushItem &copy) const;
    [[nodiscard]] Match reaches(const QString &queue, const PushItem &copy, const jsonread::JsonValue *payload,
                                int depth = 0) const;
    [[nodiscard]] QString conditionOf(const Receiver &receiver) const;

    QPointer<Broker> m_broker;
    bool m_hasRouting;
    bool m_queuesRequested = false;
    bool m_lookupFailed = false;
    ReadingQueues m_readers;
    std::map<QString, Filter> m_filters; //!< by condition
    std::vector<Receiver> m_receivers;
    std::set<QString> m_readWhole; //!< the queues that have a group without a filter
    std::set<QString> m_destinations;
    QHash<quint32, Tested> m_tested; //!< by row
    Finding::Rows m_quotedPayloads;
};

} // namespace dlo::queen
